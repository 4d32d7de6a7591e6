/** The spec and the status of a pod, from its description or that of a pod template (kubectl/pkg/describe). */
import type { Field } from './fields';
import { fieldOf, fieldsIn, pairsIn, valueOf } from './fields';
import { dateField } from './times';
import type { JsonObject } from '../../manifest/json';

type Fields = readonly Field[];
const below = (fields: Fields, key: string): Field[] => fieldsIn(fieldOf(fields, key).below);
const wordsIn = (fields: Fields, key: string): string[] => fieldOf(fields, key).below.map((line) => line.trim());
const mapIn = (fields: Fields): JsonObject => Object.fromEntries(fields.map(({ key, value }) => [key, value]));

/** Leaves out empty texts and lists, as the API does. */
export const filled = (of: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(of).filter(
      ([, value]) => value !== undefined && value !== '' && !(Array.isArray(value) && value.length === 0),
    ),
  );

const portOf = (word: string): string | number => (/^\d+$/.test(word) ? Number(word) : word);

/** The words of a command cannot be told apart in a description, so such a probe gets no handler. */
function probeOf(value: string): JsonObject | undefined {
  if (value === '') return undefined;
  const count = (name: string): number =>
    Number(new RegExp(`${name}=(\\d+)`).exec(value.slice(value.lastIndexOf('delay=')))?.[1] ?? 0);
  const [, scheme, port, path] = /^http-get (https?):\/\/[^:\s]*:([\w-]+)(\S*)/.exec(value) ?? [];
  const socket = /^tcp-socket \S*:([\w-]+)/.exec(value)?.[1];
  return {
    ...(port !== undefined && { httpGet: { path, port: portOf(port), scheme: scheme.toUpperCase() } }),
    ...(socket !== undefined && { tcpSocket: { port: portOf(socket) } }),
    initialDelaySeconds: count('delay'),
    timeoutSeconds: count('timeout'),
    periodSeconds: count('period'),
    failureThreshold: count('#failure'),
  };
}

function variableOf({ key: name, value }: Field): JsonObject {
  const [, key, kind, holder] = /^<set to the key '(.*)' (?:in|of) (secret|config map) '(.*)'>/.exec(value) ?? [];
  if (key === undefined) return { name, value };
  const reference = { name: holder, key, optional: value.endsWith('true') };
  return { name, valueFrom: { [kind === 'secret' ? 'secretKeyRef' : 'configMapKeyRef']: reference } };
}

function containerOf(name: string, fields: Fields): JsonObject {
  const ports = [...`${valueOf(fields, 'Port')}${valueOf(fields, 'Ports')}`.matchAll(/(\d+)\/\w+(?: \((\S+)\))?/g)];
  return filled({
    name,
    image: valueOf(fields, 'Image'),
    command: wordsIn(fields, 'Command'),
    args: wordsIn(fields, 'Args'),
    ports: ports.map(([, port, called]) => filled({ containerPort: Number(port), name: called })),
    resources: { limits: mapIn(below(fields, 'Limits')), requests: mapIn(below(fields, 'Requests')) },
    env: below(fields, 'Environment').map(variableOf),
    livenessProbe: probeOf(valueOf(fields, 'Liveness')),
    readinessProbe: probeOf(valueOf(fields, 'Readiness')),
    startupProbe: probeOf(valueOf(fields, 'Startup')),
  });
}

function volumeOf({ key: name, below: lines }: Field): JsonObject {
  const fields = fieldsIn(lines);
  const optional = valueOf(fields, 'Optional') === 'true';
  switch (valueOf(fields, 'Type').split(' ')[0]) {
    case 'PersistentVolumeClaim':
      return { name, persistentVolumeClaim: { claimName: valueOf(fields, 'ClaimName') } };
    case 'Secret':
      return { name, secret: { secretName: valueOf(fields, 'SecretName'), optional } };
    case 'ConfigMap':
      return { name, configMap: { name: valueOf(fields, 'Name'), optional } };
    default:
      return { name };
  }
}

/** Such as `node.kubernetes.io/not-ready:NoExecute op=Exists for 300s`. */
function tolerationsIn({ value: first, below: rest }: Field): JsonObject[] {
  return [first, ...rest]
    .filter((line) => line !== '')
    .map((line) => {
      const [, key, value, effect] = /^(?!op=)([^=:\s]*)(?:=([^:\s]*))?(?::(\w+))?/.exec(line.trim()) ?? [];
      const seconds = / for (\d+)s/.exec(line)?.[1];
      const operator = line.includes('op=Exists') ? 'Exists' : 'Equal';
      return filled({
        key,
        value,
        effect,
        operator,
        tolerationSeconds: seconds === undefined ? undefined : Number(seconds),
      });
    });
}

const containersIn = (fields: Fields, key: string): (readonly [name: string, fields: Fields])[] =>
  below(fields, key).map((field) => [field.key, fieldsIn(field.below)]);

export function podSpecOf(fields: Fields): JsonObject {
  const containers = containersIn(fields, 'Containers');
  // A description does not mark sidecars. They are the init containers that run beside the others.
  const hasBegun = containers.some(
    ([, own]) => valueOf(below(own, 'State'), 'Reason') !== 'PodInitializing' && valueOf(own, 'State') !== '',
  );
  const isSidecar = (own: Fields): boolean => hasBegun && valueOf(own, 'State') !== 'Terminated';
  return filled({
    nodeName: valueOf(fields, 'Node').split('/')[0],
    serviceAccountName: valueOf(fields, 'Service Account'),
    priorityClassName: valueOf(fields, 'Priority Class Name'),
    nodeSelector: pairsIn(fieldOf(fields, 'Node-Selectors')),
    tolerations: tolerationsIn(fieldOf(fields, 'Tolerations')),
    initContainers: containersIn(fields, 'Init Containers').map(([name, own]) => ({
      ...containerOf(name, own),
      ...(isSidecar(own) && { restartPolicy: 'Always' }),
    })),
    containers: containers.map(([name, own]) => containerOf(name, own)),
    volumes: below(fields, 'Volumes').map(volumeOf),
  });
}

function stateOf({ value, below: lines }: Field): JsonObject {
  const fields = fieldsIn(lines);
  const message = [valueOf(fields, 'Message'), ...wordsIn(fields, 'Message')].join(' ').trim();
  const reported = filled({ reason: valueOf(fields, 'Reason'), message });
  const started = dateField('startedAt', valueOf(fields, 'Started'));
  if (value === 'Waiting') return { waiting: reported };
  if (value === 'Running') return { running: started };
  const ended = {
    exitCode: Number(valueOf(fields, 'Exit Code')) || 0,
    ...dateField('finishedAt', valueOf(fields, 'Finished')),
  };
  return value === 'Terminated' ? { terminated: { ...reported, ...started, ...ended } } : {};
}

export const containerStatusOf = (name: string, fields: Fields): JsonObject => ({
  name,
  ready: valueOf(fields, 'Ready') === 'True',
  restartCount: Number(valueOf(fields, 'Restart Count')) || 0,
  state: stateOf(fieldOf(fields, 'State')),
  lastState: stateOf(fieldOf(fields, 'Last State')),
});

export function podStatusOf(fields: Fields): JsonObject {
  const status = valueOf(fields, 'Status');
  const statusesIn = (key: string): JsonObject[] =>
    containersIn(fields, key)
      .filter(([, own]) => valueOf(own, 'State') !== '')
      .map(([name, own]) => containerStatusOf(name, own));
  return filled({
    phase: status.startsWith('Terminating') ? 'Running' : status,
    reason: valueOf(fields, 'Reason'),
    message: valueOf(fields, 'Message'),
    ...dateField('startTime', valueOf(fields, 'Start Time')),
    conditions: wordsIn(fields, 'Conditions')
      .slice(1)
      .map((line) => line.split(/\s+/))
      .map(([type, is]) => ({ type, status: is })),
    initContainerStatuses: statusesIn('Init Containers'),
    containerStatuses: statusesIn('Containers'),
  });
}
