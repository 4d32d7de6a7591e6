/** A container and its volumes as properties of cdk8s-plus. What has no property is left to patches.ts. */
import { enumMember, nonEmpty, resources, seccompProfile, seconds, size } from './properties';
import { anyOf } from '../../base/patterns';
import type {
  ConfigMapVolumeSource,
  Container,
  ContainerPort,
  EnvFromSource,
  EnvVar,
  LifecycleHandler,
  PodSpec,
  Probe,
  SecretVolumeSource,
  SecurityContext,
  Volume,
  VolumeMount,
} from '../../manifest/api/types';
import type { Json } from '../../manifest/json';
import { allContainers } from '../../manifest/workloads';
import { call, CHART, Code, octal, type Props, unlessEmpty, type Value } from '../program/code';
import { portNumber } from '../program/patches';

/** Gives the constant for an existing Secret or ConfigMap, and declares it at its first use. */
export type ExistingObject = (kind: 'Secret' | 'ConfigMap', name: string) => Code;

export function containerProps(container: Container, pod: PodSpec, existing: ExistingObject): Props {
  const distinct = distinctPorts(pod);
  return {
    name: container.name,
    image: container.image ?? '',
    imagePullPolicy: enumMember('kplus.ImagePullPolicy', container.imagePullPolicy),
    command: nonEmpty(container.command),
    args: nonEmpty(container.args),
    workingDir: container.workingDir,
    ports: nonEmpty(
      (container.ports ?? [])
        .filter((port) => distinct.includes(port))
        .map((port) => ({
          name: port.name,
          number: port.containerPort,
          protocol: enumMember('kplus.Protocol', port.protocol),
          hostPort: port.hostPort,
        })),
    ),
    envVariables: unlessEmpty(
      Object.fromEntries((container.env ?? []).map((variable) => [variable.name, variableCode(variable, existing)])),
    ),
    envFrom: nonEmpty(container.envFrom?.map((source) => envFromCode(source, existing))),
    resources: resources(container),
    securityContext: securityContext(container.securityContext ?? {}),
    startup: probeCode(container, container.startupProbe),
    readiness: probeCode(container, container.readinessProbe),
    liveness: probeCode(container, container.livenessProbe),
    lifecycle: unlessEmpty({
      postStart: actionCode('kplus.Handler', container, container.lifecycle?.postStart),
      preStop: actionCode('kplus.Handler', container, container.lifecycle?.preStop),
    }),
  };
}

function envFromCode({ secretRef, configMapRef, prefix }: EnvFromSource, existing: ExistingObject): Code {
  if (secretRef) return call('kplus.Env.fromSecret', existing('Secret', secretRef.name ?? ''));
  return call('kplus.Env.fromConfigMap', existing('ConfigMap', configMapRef?.name ?? ''), prefix);
}

/** The constructs refuse a second port with the same number or name, which Kubernetes accepts. */
export function distinctPorts(pod: PodSpec): ContainerPort[] {
  const ports = allContainers(pod).flatMap((container) => container.ports ?? []);
  const collide = (a: ContainerPort, b: ContainerPort): boolean =>
    a.containerPort === b.containerPort || (a.name !== undefined && a.name === b.name);
  return ports.filter((port, index) => ports.findIndex((other) => collide(port, other)) === index);
}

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
function variableCode(variable: EnvVar, existing: ExistingObject): Code {
  const from = variable.valueFrom ?? {};
  const secret = from.secretKeyRef;
  const configMap = from.configMapKeyRef;
  const options = unlessEmpty({ optional: (secret ?? configMap)?.optional });
  if (secret) {
    return call(
      'kplus.EnvValue.fromSecretValue',
      { secret: existing('Secret', secret.name ?? ''), key: secret.key },
      options,
    );
  }
  if (configMap) {
    return call('kplus.EnvValue.fromConfigMap', existing('ConfigMap', configMap.name ?? ''), configMap.key, options);
  }
  const field = enumMember('kplus.EnvFieldPaths', FIELDS.get(from.fieldRef?.fieldPath ?? ''));
  return field ? call('kplus.EnvValue.fromFieldRef', field) : call('kplus.EnvValue.fromValue', variable.value ?? '');
}

/**
 * The names in capabilities(7) that charts ask for. cdk8s-plus takes no other spelling, such as `all` or `CAP_CHOWN`.
 */
const CAPABILITIES = anyOf(
  /^(?:ALL|AUDIT_WRITE|CHOWN|DAC_(?:OVERRIDE|READ_SEARCH)|FOWNER|FSETID|IPC_LOCK|KILL|MKNOD)$/,
  /^(?:NET_(?:ADMIN|BIND_SERVICE|RAW)|SET(?:GID|UID|FCAP|PCAP)|SYS_(?:ADMIN|CHROOT|NICE|PTRACE|RESOURCE|TIME))$/,
);

function securityContext(context: SecurityContext): Props | undefined {
  const capabilities = (field: 'add' | 'drop'): Value => {
    const names = context.capabilities?.[field] ?? [];
    if (!names.every((name) => CAPABILITIES.test(name))) return undefined;
    return nonEmpty(names.map((name) => enumMember('kplus.Capability', name)));
  };
  return unlessEmpty({
    user: context.runAsUser,
    group: context.runAsGroup,
    ensureNonRoot: context.runAsNonRoot,
    privileged: context.privileged,
    readOnlyRootFilesystem: context.readOnlyRootFilesystem,
    allowPrivilegeEscalation: context.allowPrivilegeEscalation,
    capabilities: unlessEmpty({ add: capabilities('add'), drop: capabilities('drop') }),
    seccompProfile: seccompProfile(context),
  });
}

function probeCode(container: Container, probe: Probe = {}): Code | undefined {
  return actionCode('kplus.Probe', container, probe, {
    scheme: enumMember('kplus.ConnectionScheme', probe.httpGet?.scheme),
    initialDelaySeconds: seconds(probe.initialDelaySeconds),
    periodSeconds: seconds(probe.periodSeconds),
    timeoutSeconds: seconds(probe.timeoutSeconds),
    successThreshold: probe.successThreshold || undefined,
    failureThreshold: probe.failureThreshold || undefined,
  });
}

function actionCode(
  type: string,
  container: Container,
  handler: Probe | LifecycleHandler = {},
  options: Props = {},
): Code | undefined {
  const { exec, httpGet, tcpSocket } = handler;
  if (exec) return call(`${type}.fromCommand`, exec.command ?? [], unlessEmpty(options));
  const port = portNumber(container, (httpGet ?? tcpSocket)?.port);
  if (typeof port !== 'number') return undefined;
  if (httpGet) return call(`${type}.fromHttpGet`, httpGet.path ?? '/', { port, ...options });
  return call(`${type}.fromTcpSocket`, { port, ...options });
}

export const mountOptions = (mount: VolumeMount): Props | undefined =>
  unlessEmpty({
    subPath: mount.subPath,
    subPathExpr: mount.subPathExpr,
    readOnly: mount.readOnly,
    propagation: enumMember('kplus.MountPropagation', mount.mountPropagation),
  });

/** A kind of volume without a property is an empty folder here, until its patch replaces the source. */
export function volumeCode(volume: Volume, id: string, existing: ExistingObject): Code {
  const name = volume.name;
  const mode = (value: Json | undefined): Value => (typeof value === 'number' ? octal(value) : undefined);
  const files = (source: ConfigMapVolumeSource | SecretVolumeSource): Props => ({
    name,
    defaultMode: mode(source.defaultMode),
    optional: source.optional,
    items: unlessEmpty(
      Object.fromEntries((source.items ?? []).map((item) => [item.key, { path: item.path, mode: mode(item.mode) }])),
    ),
  });
  const { configMap, secret, persistentVolumeClaim: claim, hostPath } = volume;
  if (configMap) {
    return call('kplus.Volume.fromConfigMap', CHART, id, existing('ConfigMap', configMap.name ?? ''), files(configMap));
  }
  if (secret) {
    return call('kplus.Volume.fromSecret', CHART, id, existing('Secret', secret.secretName ?? ''), files(secret));
  }
  if (claim) {
    const known = call('kplus.PersistentVolumeClaim.fromClaimName', CHART, `${id}-claim`, claim.claimName);
    return call('kplus.Volume.fromPersistentVolumeClaim', CHART, id, known, {
      name,
      readOnly: claim.readOnly,
    });
  }
  if (hostPath) {
    return call('kplus.Volume.fromHostPath', CHART, id, name, {
      path: hostPath.path,
      type: enumMember('kplus.HostPathVolumeType', hostPath.type),
    });
  }
  const { medium, sizeLimit } = volume.emptyDir ?? {};
  return call(
    'kplus.Volume.fromEmptyDir',
    CHART,
    id,
    name,
    unlessEmpty({
      medium: medium === 'Memory' ? enumMember('kplus.EmptyDirMedium', medium) : undefined,
      sizeLimit: /^\d+[MG]i$/.test(String(sizeLimit)) ? size(sizeLimit) : undefined,
    }),
  );
}
