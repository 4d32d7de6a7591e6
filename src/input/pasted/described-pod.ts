/**
 * The spec and the status of a pod, from its description or the description of a pod template (kubectl/pkg/describe).
 */
import {
  type Field,
  findField,
  type Fields,
  parseFields,
  parsePairs,
  subfields,
  fieldValue,
  valuesByKey,
} from './fields';
import { dateField } from './times';
import type { JsonObject } from '../../manifest/json';
import { linear } from '../../manifest/linear';

const linesBelow = (fields: Fields, key: string): string[] => findField(fields, key).below.map((line) => line.trim());

/** Leaves out empty texts and lists, as the API does. */
export function omitEmpty(object: JsonObject): JsonObject {
  const isEmpty = (value: unknown) =>
    value === undefined || value === '' || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(object).filter(([, value]) => !isEmpty(value)));
}

const parsePort = (word: string): string | number => (/^\d+$/.test(word) ? Number(word) : word);

/**
 * Such as `http-get http://:80/ready delay=0s timeout=1s period=10s #success=1 #failure=3`. The words of a command
 * cannot be told apart in a description, so such a probe gets no handler.
 */
function parseProbe(value: string): JsonObject | undefined {
  if (value === '') return undefined;
  const timing = value.slice(value.lastIndexOf('delay='));
  const count = (name: string): number => Number(new RegExp(`${name}=(\\d+)`).exec(timing)?.[1] ?? 0);
  const httpGet = /^http-get (?<scheme>https?):\/\/[^:\s]*:(?<port>[\w-]+)(?<path>\S*)/.exec(value);
  const { scheme, port, path } = httpGet?.groups ?? {};
  const socket = /^tcp-socket \S*:([\w-]+)/.exec(value)?.[1];
  return {
    ...(port !== undefined && { httpGet: { path, port: parsePort(port), scheme: scheme.toUpperCase() } }),
    ...(socket !== undefined && { tcpSocket: { port: parsePort(socket) } }),
    initialDelaySeconds: count('delay'),
    timeoutSeconds: count('timeout'),
    periodSeconds: count('period'),
    failureThreshold: count('#failure'),
  };
}

function parseVariable({ key: name, value }: Field): JsonObject {
  const valueFrom = linear(/^<set to the key '(?<key>.*)' (?:in|of) (?<kind>secret|config map) '(?<holder>.*)'>/).exec(
    value,
  );
  const { key, kind, holder } = valueFrom?.groups ?? {};
  if (key === undefined) return { name, value };
  const reference = { name: holder, key, optional: value.endsWith('true') };
  return { name, valueFrom: { [kind === 'secret' ? 'secretKeyRef' : 'configMapKeyRef']: reference } };
}

function parseContainer(name: string, fields: Fields): JsonObject {
  const ports = [
    ...`${fieldValue(fields, 'Port')}${fieldValue(fields, 'Ports')}`.matchAll(linear(/(\d+)\/\w+(?: \((\S+)\))?/g)),
  ];
  return omitEmpty({
    name,
    image: fieldValue(fields, 'Image'),
    command: linesBelow(fields, 'Command'),
    args: linesBelow(fields, 'Args'),
    ports: ports.map(([, port, portName]) => omitEmpty({ containerPort: Number(port), name: portName })),
    resources: {
      limits: valuesByKey(subfields(fields, 'Limits')),
      requests: valuesByKey(subfields(fields, 'Requests')),
    },
    env: subfields(fields, 'Environment').map(parseVariable),
    livenessProbe: parseProbe(fieldValue(fields, 'Liveness')),
    readinessProbe: parseProbe(fieldValue(fields, 'Readiness')),
    startupProbe: parseProbe(fieldValue(fields, 'Startup')),
  });
}

function parseVolume({ key: name, below: lines }: Field): JsonObject {
  const fields = parseFields(lines);
  const optional = fieldValue(fields, 'Optional') === 'true';
  switch (fieldValue(fields, 'Type').split(' ')[0]) {
    case 'PersistentVolumeClaim':
      return { name, persistentVolumeClaim: { claimName: fieldValue(fields, 'ClaimName') } };
    case 'Secret':
      return { name, secret: { secretName: fieldValue(fields, 'SecretName'), optional } };
    case 'ConfigMap':
      return { name, configMap: { name: fieldValue(fields, 'Name'), optional } };
    default:
      return { name };
  }
}

/** Such as `node.kubernetes.io/not-ready:NoExecute op=Exists for 300s`. */
function parseToleration(line: string): JsonObject {
  const taint = /^(?!op=)(?<key>[^=:\s]*)(?:=(?<value>[^:\s]*))?(?::(?<effect>\w+))?/.exec(line.trim());
  const { key, value, effect } = taint?.groups ?? {};
  const seconds = / for (\d+)s/.exec(line)?.[1];
  const operator = line.includes('op=Exists') ? 'Exists' : 'Equal';
  return omitEmpty({ key, value, effect, operator, tolerationSeconds: seconds && Number(seconds) });
}

const parseTolerations = ({ value, below }: Field): JsonObject[] =>
  [value, ...below].filter((line) => line !== '').map(parseToleration);

const containersIn = (fields: Fields, key: string): (readonly [name: string, fields: Fields])[] =>
  subfields(fields, key).map((field) => [field.key, parseFields(field.below)]);

export function parsePodSpec(fields: Fields): JsonObject {
  const containers = containersIn(fields, 'Containers');
  // A description does not mark sidecars. They are the init containers that run beside the others.
  const hasBegun = containers.some(
    ([, container]) =>
      fieldValue(subfields(container, 'State'), 'Reason') !== 'PodInitializing' &&
      fieldValue(container, 'State') !== '',
  );
  const isSidecar = (container: Fields): boolean => hasBegun && fieldValue(container, 'State') !== 'Terminated';
  return omitEmpty({
    nodeName: fieldValue(fields, 'Node').split('/')[0],
    serviceAccountName: fieldValue(fields, 'Service Account'),
    priorityClassName: fieldValue(fields, 'Priority Class Name'),
    nodeSelector: parsePairs(findField(fields, 'Node-Selectors')),
    tolerations: parseTolerations(findField(fields, 'Tolerations')),
    initContainers: containersIn(fields, 'Init Containers').map(([name, container]) => ({
      ...parseContainer(name, container),
      ...(isSidecar(container) && { restartPolicy: 'Always' }),
    })),
    containers: containers.map(([name, container]) => parseContainer(name, container)),
    volumes: subfields(fields, 'Volumes').map(parseVolume),
  });
}

function parseState({ value, below: lines }: Field): JsonObject {
  const fields = parseFields(lines);
  const message = [fieldValue(fields, 'Message'), ...linesBelow(fields, 'Message')].join(' ').trim();
  const reported = omitEmpty({ reason: fieldValue(fields, 'Reason'), message });
  const started = dateField('startedAt', fieldValue(fields, 'Started'));
  if (value === 'Waiting') return { waiting: reported };
  if (value === 'Running') return { running: started };
  const ended = {
    exitCode: Number(fieldValue(fields, 'Exit Code')) || 0,
    ...dateField('finishedAt', fieldValue(fields, 'Finished')),
  };
  return value === 'Terminated' ? { terminated: { ...reported, ...started, ...ended } } : {};
}

export const parseContainerStatus = (name: string, fields: Fields): JsonObject => ({
  name,
  ready: fieldValue(fields, 'Ready') === 'True',
  restartCount: Number(fieldValue(fields, 'Restart Count')) || 0,
  state: parseState(findField(fields, 'State')),
  lastState: parseState(findField(fields, 'Last State')),
});

export function parsePodStatus(fields: Fields): JsonObject {
  const status = fieldValue(fields, 'Status');
  const statusesIn = (key: string): JsonObject[] =>
    containersIn(fields, key)
      .filter(([, container]) => fieldValue(container, 'State') !== '')
      .map(([name, container]) => parseContainerStatus(name, container));
  return omitEmpty({
    phase: status.startsWith('Terminating') ? 'Running' : status,
    reason: fieldValue(fields, 'Reason'),
    message: fieldValue(fields, 'Message'),
    ...dateField('startTime', fieldValue(fields, 'Start Time')),
    conditions: linesBelow(fields, 'Conditions')
      .slice(1)
      .map((line) => line.split(/\s+/))
      .map(([type, is]) => ({ type, status: is })),
    initContainerStatuses: statusesIn('Init Containers'),
    containerStatuses: statusesIn('Containers'),
  });
}
