/** The checks of the level baseline (pod-security-admission, policy/check_*.go), in the order of upstream. */
import { containersThat, counted, has, inOrder, named, quoted, settersOf } from './pod';
import type { Check, CheckedPod, Objection, PodContainer } from './pod';
import type { JsonObject } from '../../manifest/json';
import { list, object, text, texts } from '../values';

const APP_ARMOR_ANNOTATION = 'container.apparmor.security.beta.kubernetes.io/';

function appArmor({ annotations, spec }: CheckedPod): Objection | undefined {
  const profileOf = (security: JsonObject) => text(object(security, 'appArmorProfile'), 'type');
  const setters = settersOf(
    spec,
    (security) => has(security, 'appArmorProfile') && !['RuntimeDefault', 'Localhost'].includes(profileOf(security)),
  );
  const annotated = Object.entries(annotations)
    .filter(([key]) => key.startsWith(APP_ARMOR_ANNOTATION))
    .filter(([, value]) => !/^(?:$|runtime\/default$|localhost\/)/.test(String(value)))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort();
  const who = [
    ...(setters === undefined ? [] : [setters.who]),
    ...(annotated.length === 0 ? [] : [counted('annotation', annotated)]),
  ];
  if (who.length === 0) return undefined;
  const values = [...inOrder((setters?.securities ?? []).map(profileOf)), ...annotated];
  return {
    reason: counted('forbidden AppArmor profile', values),
    detail: `${who.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`,
    path: setters?.path ?? [],
  };
}

const DEFAULT_CAPABILITIES = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];

/** Objects to added capabilities that are not in the list. */
export function addedCapabilities(spec: JsonObject, allowed: readonly string[]): Objection | undefined {
  const others = ({ security }: PodContainer) =>
    texts(object(security, 'capabilities'), 'add').filter((capability) => !allowed.includes(capability));
  return containersThat(
    spec,
    (container) => others(container).length > 0,
    (found) =>
      `${named(found)} must not include ${quoted(inOrder(found.flatMap(others)))} in securityContext.capabilities.add`,
  );
}

function hostNamespaces({ spec }: CheckedPod): Objection | undefined {
  const found = ['hostNetwork', 'hostPID', 'hostIPC'].filter((field) => spec[field] === true);
  return found.length === 0
    ? undefined
    : { detail: found.map((field) => `${field}=true`).join(', '), path: [found[0]] };
}

function hostPaths({ spec }: CheckedPod): Objection | undefined {
  const volumes = list(spec, 'volumes');
  const found = volumes.filter((volume) => has(volume, 'hostPath'));
  return found.length === 0
    ? undefined
    : {
        detail: `${counted('volume', found)} ${quoted(found.map((volume) => text(volume, 'name')))}`,
        path: ['volumes', volumes.indexOf(found[0])],
      };
}

export const uses = (found: readonly unknown[]): string => (found.length === 1 ? 'uses' : 'use');

function hostPorts({ spec }: CheckedPod): Objection | undefined {
  const portsOf = ({ container }: PodContainer) =>
    list(container, 'ports').flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  return containersThat(
    spec,
    (container) => portsOf(container).length > 0,
    (found) => {
      const ports = inOrder(found.flatMap(portsOf));
      return `${named(found)} ${uses(found)} ${counted('hostPort', ports)} ${ports.join(', ')}`;
    },
  );
}

function hostsOfHandlers({ spec }: CheckedPod): Objection | undefined {
  const hostsOf = ({ container }: PodContainer) =>
    [
      ...['livenessProbe', 'readinessProbe', 'startupProbe'].map((probe) => object(container, probe)),
      ...['postStart', 'preStop'].map((hook) => object(object(container, 'lifecycle'), hook)),
    ]
      .flatMap((handler) => ['httpGet', 'tcpSocket'].map((action) => text(object(handler, action), 'host')))
      .filter((host) => host !== '');
  return containersThat(
    spec,
    (container) => hostsOf(container).length > 0,
    (found) => {
      const hosts = inOrder(found.flatMap(hostsOf));
      const names = inOrder(found.map(({ name }) => name));
      return `${counted('container', names)} ${quoted(names)} ${uses(names)} ${counted('probe or lifecycle host', hosts)} ${quoted(hosts)}`;
    },
  );
}

const privileged = ({ spec }: CheckedPod): Objection | undefined =>
  containersThat(
    spec,
    ({ security }) => security.privileged === true,
    (found) => `${named(found)} must not set securityContext.privileged=true`,
  );

export function procMount({ spec }: CheckedPod): Objection | undefined {
  const typeOf = ({ security }: PodContainer) => text(security, 'procMount');
  return containersThat(
    spec,
    (container) => !['', 'Default'].includes(typeOf(container)),
    (found) => `${named(found)} must not set securityContext.procMount to ${quoted(inOrder(found.map(typeOf)))}`,
  );
}

/** Skips the check for pods in a user namespace: their root user has no rights on the node. */
export const unlessInUserNamespace =
  (check: Check['find']): Check['find'] =>
  (pod, minor) =>
    pod.spec.hostUsers === false ? undefined : check(pod, minor);

const seLinux =
  (types: readonly string[]) =>
  ({ spec }: CheckedPod): Objection | undefined => {
    const optionsOf = (security: JsonObject) => object(security, 'seLinuxOptions');
    const typeOf = (security: JsonObject) => text(optionsOf(security), 'type');
    const isSetIn = (field: string) => (security: JsonObject) => text(optionsOf(security), field) !== '';
    const isBadType = (security: JsonObject) => !['', ...types].includes(typeOf(security));
    const setters = settersOf(
      spec,
      (security) => isBadType(security) || isSetIn('user')(security) || isSetIn('role')(security),
    );
    if (setters === undefined) return undefined;
    const badTypes = inOrder(setters.securities.filter(isBadType).map(typeOf));
    const what = [
      ...(badTypes.length === 0 ? [] : [`${counted('type', badTypes)} ${quoted(badTypes)}`]),
      ...['user', 'role']
        .filter((field) => setters.securities.some(isSetIn(field)))
        .map((field) => `${field} may not be set`),
    ];
    return {
      detail: `${setters.who} set forbidden securityContext.seLinuxOptions: ${what.join('; ')}`,
      path: setters.path,
    };
  };

const SELINUX_TYPES = ['container_t', 'container_init_t', 'container_kvm_t'];

const seccompTypeOf = (security: JsonObject): string => text(object(security, 'seccompProfile'), 'type');
const isBadSeccomp = (security: JsonObject): boolean =>
  has(security, 'seccompProfile') && !['RuntimeDefault', 'Localhost'].includes(seccompTypeOf(security));

export function seccomp({ spec }: CheckedPod): Objection | undefined {
  const setters = settersOf(spec, isBadSeccomp);
  return (
    setters && {
      detail: `${setters.who} must not set securityContext.seccompProfile.type to ${quoted(inOrder(setters.securities.map(seccompTypeOf)))}`,
      path: setters.path,
    }
  );
}

/** The allowed kernel parameters, by the version that first allows them. */
const SYSCTLS: readonly (readonly [since: number, names: readonly string[]])[] = [
  [
    0,
    [
      'kernel.shm_rmid_forced',
      'net.ipv4.ip_local_port_range',
      'net.ipv4.tcp_syncookies',
      'net.ipv4.ping_group_range',
      'net.ipv4.ip_unprivileged_port_start',
    ],
  ],
  [27, ['net.ipv4.ip_local_reserved_ports']],
  [
    29,
    [
      'net.ipv4.tcp_keepalive_time',
      'net.ipv4.tcp_fin_timeout',
      'net.ipv4.tcp_keepalive_intvl',
      'net.ipv4.tcp_keepalive_probes',
    ],
  ],
  [32, ['net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem']],
  [37, ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat']],
];

function sysctls({ spec }: CheckedPod, minor: number): Objection | undefined {
  const allowed = SYSCTLS.flatMap(([since, names]) => (minor >= since ? names : []));
  const found = list(object(spec, 'securityContext'), 'sysctls')
    .map((each) => text(each, 'name'))
    .filter((name) => !allowed.includes(name));
  return found.length === 0 ? undefined : { detail: found.join(', '), path: ['securityContext', 'sysctls'] };
}

function hostProcess({ spec }: CheckedPod): Objection | undefined {
  const setters = settersOf(spec, (security) => object(security, 'windowsOptions').hostProcess === true);
  return (
    setters && {
      detail: `${setters.who} must not set securityContext.windowsOptions.hostProcess=true`,
      path: setters.path,
    }
  );
}

export const BASELINE: readonly Check[] = [
  { reason: 'forbidden AppArmor profile', find: appArmor },
  {
    reason: 'non-default capabilities',
    find: ({ spec }) => addedCapabilities(spec, DEFAULT_CAPABILITIES),
    stricterFrom: 22,
  },
  { reason: 'host namespaces', find: hostNamespaces },
  { reason: 'hostPath volumes', find: hostPaths, stricterFrom: 0 },
  { reason: 'hostPort', find: hostPorts },
  { reason: 'probe or lifecycle host', find: hostsOfHandlers, since: 34 },
  { reason: 'privileged', find: privileged },
  { reason: 'procMount', find: procMount, until: 35 },
  { reason: 'procMount', find: unlessInUserNamespace(procMount), since: 35, stricterFrom: 35 },
  { reason: 'seLinuxOptions', find: seLinux(SELINUX_TYPES), until: 31 },
  { reason: 'seLinuxOptions', find: seLinux([...SELINUX_TYPES, 'container_engine_t']), since: 31 },
  { reason: 'seccompProfile', find: seccomp, since: 19, stricterFrom: 19 },
  { reason: 'forbidden sysctls', find: sysctls },
  { reason: 'hostProcess', find: hostProcess },
];
