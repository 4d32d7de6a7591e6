/** A container and its volumes as properties of cdk8s-plus. What has no property is left to patches.ts. */
import { member, nonEmpty, resources, seccompProfile, seconds, size } from './properties';
import type { Json, JsonObject } from '../../manifest/objects';
import { list, numberIf, object, objectIf, text, textIf, texts } from '../../manifest/values';
import { anyOf } from '../engines/shared/patterns';
import { call, CHART, type Code, octal, type Props, unlessEmpty, type Value } from '../program/code';
import { portNumber } from '../program/patches';

/** Gives the constant for an existing Secret or ConfigMap, and declares it at its first use. */
export type Existing = (kind: 'Secret' | 'ConfigMap', name: string) => Code;

export function containerProps(container: JsonObject, pod: JsonObject, existing: Existing): Props {
  const hooks = object(container, 'lifecycle');
  return {
    name: text(container, 'name'),
    image: text(container, 'image'),
    imagePullPolicy: member('kplus.ImagePullPolicy', container.imagePullPolicy),
    command: nonEmpty(texts(container, 'command')),
    args: nonEmpty(texts(container, 'args')),
    workingDir: textIf(container, 'workingDir'),
    ports: nonEmpty(
      list(container, 'ports')
        .filter((port) => distinctPorts(pod).includes(port))
        .map((port) => ({
          name: textIf(port, 'name'),
          number: numberIf(port, 'containerPort'),
          protocol: member('kplus.Protocol', port.protocol),
          hostPort: numberIf(port, 'hostPort'),
        })),
    ),
    envVariables: unlessEmpty(
      Object.fromEntries(list(container, 'env').map((each) => [text(each, 'name'), variable(each, existing)])),
    ),
    envFrom: nonEmpty(
      list(container, 'envFrom').map((each) =>
        each.secretRef === undefined
          ? call(
              'kplus.Env.fromConfigMap',
              existing('ConfigMap', text(object(each, 'configMapRef'), 'name')),
              textIf(each, 'prefix'),
            )
          : call('kplus.Env.fromSecret', existing('Secret', text(object(each, 'secretRef'), 'name'))),
      ),
    ),
    resources: resources(container),
    securityContext: securityContext(object(container, 'securityContext')),
    startup: probe(container, 'startupProbe'),
    readiness: probe(container, 'readinessProbe'),
    liveness: probe(container, 'livenessProbe'),
    lifecycle: unlessEmpty({
      postStart: action('kplus.Handler', container, object(hooks, 'postStart'), {}),
      preStop: action('kplus.Handler', container, object(hooks, 'preStop'), {}),
    }),
  };
}

/** The constructs refuse a second port with the same number or name, which Kubernetes accepts. */
export const distinctPorts = (pod: JsonObject): JsonObject[] =>
  ['containers', 'initContainers']
    .flatMap((field) => list(pod, field))
    .flatMap((container) => list(container, 'ports'))
    .filter(
      (port, index, all) =>
        all.findIndex(
          (each) => each.containerPort === port.containerPort || (port.name !== undefined && each.name === port.name),
        ) === index,
    );

const FIELDS = new Map([
  ['metadata.name', 'POD_NAME'],
  ['metadata.namespace', 'POD_NAMESPACE'],
  ['metadata.uid', 'POD_UID'],
  ['status.podIP', 'POD_IP'],
  ['status.podIPs', 'POD_IPS'],
  ['status.hostIP', 'NODE_IP'],
  ['spec.nodeName', 'NODE_NAME'],
  ['spec.serviceAccountName', 'SERVICE_ACCOUNT_NAME'],
]);

/** A source without a property gets an empty value, so that the variable keeps its place for a patch. */
function variable(written: JsonObject, existing: Existing): Code {
  const from = object(written, 'valueFrom');
  const [secret, configMap] = [objectIf(from, 'secretKeyRef'), objectIf(from, 'configMapKeyRef')];
  const options = unlessEmpty({ optional: (secret ?? configMap)?.optional as Value });
  if (secret) {
    return call(
      'kplus.EnvValue.fromSecretValue',
      { secret: existing('Secret', text(secret, 'name')), key: text(secret, 'key') },
      options,
    );
  }
  if (configMap) {
    return call(
      'kplus.EnvValue.fromConfigMap',
      existing('ConfigMap', text(configMap, 'name')),
      text(configMap, 'key'),
      options,
    );
  }
  const field = member('kplus.EnvFieldPaths', FIELDS.get(text(object(from, 'fieldRef'), 'fieldPath')));
  return field ? call('kplus.EnvValue.fromFieldRef', field) : call('kplus.EnvValue.fromValue', text(written, 'value'));
}

/** Those of capabilities(7) that charts ask for. cdk8s-plus takes no other spelling, such as `all` or `CAP_CHOWN`. */
const CAPABILITIES = anyOf(
  /^(?:ALL|AUDIT_WRITE|CHOWN|DAC_(?:OVERRIDE|READ_SEARCH)|FOWNER|FSETID|IPC_LOCK|KILL|MKNOD)$/,
  /^(?:NET_(?:ADMIN|BIND_SERVICE|RAW)|SET(?:GID|UID|FCAP|PCAP)|SYS_(?:ADMIN|CHROOT|NICE|PTRACE|RESOURCE|TIME))$/,
);

function securityContext(context: JsonObject): Props | undefined {
  const capabilities = (field: string): Value => {
    const names = texts(object(context, 'capabilities'), field);
    return names.every((each) => CAPABILITIES.test(each))
      ? nonEmpty(names.map((each) => member('kplus.Capability', each)))
      : undefined;
  };
  return unlessEmpty({
    user: numberIf(context, 'runAsUser'),
    group: numberIf(context, 'runAsGroup'),
    ensureNonRoot: context.runAsNonRoot as Value,
    privileged: context.privileged as Value,
    readOnlyRootFilesystem: context.readOnlyRootFilesystem as Value,
    allowPrivilegeEscalation: context.allowPrivilegeEscalation as Value,
    capabilities: unlessEmpty({ add: capabilities('add'), drop: capabilities('drop') }),
    seccompProfile: seccompProfile(context),
  });
}

function probe(container: JsonObject, field: string): Code | undefined {
  const written = object(container, field);
  return action('kplus.Probe', container, written, {
    scheme: member('kplus.ConnectionScheme', object(written, 'httpGet').scheme),
    initialDelaySeconds: seconds(written.initialDelaySeconds),
    periodSeconds: seconds(written.periodSeconds),
    timeoutSeconds: seconds(written.timeoutSeconds),
    successThreshold: numberIf(written, 'successThreshold') || undefined,
    failureThreshold: numberIf(written, 'failureThreshold') || undefined,
  });
}

function action(type: string, container: JsonObject, written: JsonObject, options: Props): Code | undefined {
  if (written.exec) return call(`${type}.fromCommand`, texts(object(written, 'exec'), 'command'), unlessEmpty(options));
  const port = portNumber(container, (objectIf(written, 'httpGet') ?? object(written, 'tcpSocket')).port);
  if (typeof port !== 'number') return undefined;
  return written.httpGet
    ? call(`${type}.fromHttpGet`, textIf(object(written, 'httpGet'), 'path') ?? '/', { port, ...options })
    : call(`${type}.fromTcpSocket`, { port, ...options });
}

export const mountOptions = (mount: JsonObject): Props | undefined =>
  unlessEmpty({
    subPath: textIf(mount, 'subPath'),
    subPathExpr: textIf(mount, 'subPathExpr'),
    readOnly: mount.readOnly as Value,
    propagation: member('kplus.MountPropagation', mount.mountPropagation),
  });

/** A kind of volume without a property is an empty folder here, until its patch replaces the source. */
export function volumeCode(volume: JsonObject, id: string, existing: Existing): Code {
  const name = text(volume, 'name');
  const mode = (value: Json | undefined): Value => (typeof value === 'number' ? octal(value) : undefined);
  const files = (source: JsonObject): Props => ({
    name,
    defaultMode: mode(source.defaultMode),
    optional: source.optional as Value,
    items: unlessEmpty(
      Object.fromEntries(
        list(source, 'items').map((item) => [text(item, 'key'), { path: text(item, 'path'), mode: mode(item.mode) }]),
      ),
    ),
  });
  const [configMap, secret, claim, hostPath] = ['configMap', 'secret', 'persistentVolumeClaim', 'hostPath'].map(
    (kind) => objectIf(volume, kind),
  );
  if (configMap) {
    return call(
      'kplus.Volume.fromConfigMap',
      CHART,
      id,
      existing('ConfigMap', text(configMap, 'name')),
      files(configMap),
    );
  }
  if (secret) {
    return call('kplus.Volume.fromSecret', CHART, id, existing('Secret', text(secret, 'secretName')), files(secret));
  }
  if (claim) {
    const known = call('kplus.PersistentVolumeClaim.fromClaimName', CHART, `${id}-claim`, text(claim, 'claimName'));
    return call('kplus.Volume.fromPersistentVolumeClaim', CHART, id, known, {
      name,
      readOnly: claim.readOnly as Value,
    });
  }
  if (hostPath) {
    return call('kplus.Volume.fromHostPath', CHART, id, name, {
      path: text(hostPath, 'path'),
      type: member('kplus.HostPathVolumeType', hostPath.type),
    });
  }
  const { medium, sizeLimit } = object(volume, 'emptyDir');
  return call(
    'kplus.Volume.fromEmptyDir',
    CHART,
    id,
    name,
    unlessEmpty({
      medium: medium === 'Memory' ? member('kplus.EmptyDirMedium', medium) : undefined,
      sizeLimit: /^\d+[MG]i$/.test(String(sizeLimit)) ? size(sizeLimit) : undefined,
    }),
  );
}
