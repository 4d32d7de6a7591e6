import { violationsOf } from '../../src/admission/pod-security';
import type { JsonObject } from '../../src/manifest/json';

/** Goal: the answers of k8s.io/pod-security-admission v0.37.0 (policy/check_*.go), level by level and version by version. */

const answers = (spec: JsonObject, level: string, version = 'latest', annotations: JsonObject = {}): string[] =>
  violationsOf({ annotations, spec }, level, version, 37).map(({ text }) => text);

const SECURE = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  seccompProfile: { type: 'RuntimeDefault' },
};
/** A pod with one container that passes the level restricted, except for the given fields. */
const pod = (security: JsonObject = {}, container: JsonObject = {}, spec: JsonObject = {}): JsonObject => ({
  containers: [{ name: 'a', securityContext: { ...SECURE, ...security }, ...container }],
  ...spec,
});

it('takes a pod that has all that is demanded, and any pod where nothing is', () => {
  expect(answers(pod(), 'restricted')).toEqual([]);
  expect(answers(pod({ privileged: true }), 'privileged')).toEqual([]);
  expect(answers(pod({ privileged: true }), '')).toEqual([]);
});

it.each<[string, JsonObject, string]>([
  [
    'a privileged container',
    pod({ privileged: true }),
    'privileged (container "a" must not set securityContext.privileged=true)',
  ],
  [
    'host namespaces',
    pod({}, {}, { hostNetwork: true, hostPID: true }),
    'host namespaces (hostNetwork=true, hostPID=true)',
  ],
  [
    'a folder of the node',
    pod({}, {}, { volumes: [{ name: 'v', hostPath: { path: '/' } }] }),
    'hostPath volumes (volume "v")',
  ],
  [
    'a port of the node',
    pod(
      {},
      {
        ports: [
          { containerPort: 1, hostPort: 80 },
          { containerPort: 2, hostPort: 443 },
        ],
      },
    ),
    'hostPort (container "a" uses hostPorts 443, 80)',
  ],
  [
    'capabilities',
    pod({ capabilities: { add: ['NET_RAW', 'CHOWN'] } }),
    'non-default capabilities (container "a" must not include "NET_RAW" in securityContext.capabilities.add)',
  ],
  [
    'sysctls',
    pod({}, {}, { securityContext: { sysctls: [{ name: 'a' }, { name: 'b' }] } }),
    'forbidden sysctls (a, b)',
  ],
  [
    'SELinux',
    pod({ seLinuxOptions: { type: 'x', user: 'u' } }),
    'seLinuxOptions (container "a" set forbidden securityContext.seLinuxOptions: type "x"; user may not be set)',
  ],
  [
    'seccomp',
    pod({ seccompProfile: { type: 'Unconfined' } }),
    'seccompProfile (container "a" must not set securityContext.seccompProfile.type to "Unconfined")',
  ],
  [
    'procMount',
    pod({ procMount: 'Unmasked' }),
    'procMount (container "a" must not set securityContext.procMount to "Unmasked")',
  ],
  [
    'AppArmor',
    pod({ appArmorProfile: { type: 'Unconfined' } }),
    'forbidden AppArmor profile (container "a" must not set AppArmor profile type to "Unconfined")',
  ],
  [
    'a probe of another host',
    pod({}, { readinessProbe: { tcpSocket: { host: '10.0.0.1' } } }),
    'probe or lifecycle host (container "a" uses probe or lifecycle host "10.0.0.1")',
  ],
  [
    'Windows',
    pod({ windowsOptions: { hostProcess: true } }),
    'hostProcess (container "a" must not set securityContext.windowsOptions.hostProcess=true)',
  ],
])('baseline forbids %s', (_, spec, text) => {
  expect(answers(spec, 'baseline')).toEqual([text]);
});

it('restricted demands what is not written, of the pod or of each container', () => {
  expect(answers({ initContainers: [{ name: 'i' }], containers: [{ name: 'a' }] }, 'restricted')).toEqual([
    'allowPrivilegeEscalation != false (containers "i", "a" must set securityContext.allowPrivilegeEscalation=false)',
    'unrestricted capabilities (containers "i", "a" must set securityContext.capabilities.drop=["ALL"])',
    'runAsNonRoot != true (pod or containers "i", "a" must set securityContext.runAsNonRoot=true)',
    'seccompProfile (pod or containers "i", "a" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
  ]);
  const { runAsNonRoot, seccompProfile, ...ofContainer } = SECURE;
  expect(
    answers(
      { securityContext: { runAsNonRoot, seccompProfile }, containers: [{ name: 'a', securityContext: ofContainer }] },
      'restricted',
    ),
  ).toEqual([]);
});

it.each<[string, JsonObject, string]>([
  ['root', pod({ runAsUser: 0 }), 'runAsUser=0 (container "a" must not set runAsUser=0)'],
  [
    'other volumes',
    pod(
      {},
      {},
      {
        volumes: [
          { name: 'v', nfs: { server: 's' } },
          { name: 'c', configMap: {} },
        ],
      },
    ),
    'restricted volume types (volume "v" uses restricted volume type "nfs")',
  ],
  [
    'a folder of the node, once',
    pod({}, {}, { volumes: [{ name: 'v', hostPath: { path: '/' } }] }),
    'restricted volume types (volume "v" uses restricted volume type "hostPath")',
  ],
  [
    'capabilities that baseline allows',
    pod({ capabilities: { drop: ['ALL'], add: ['CHOWN'] } }),
    'unrestricted capabilities (container "a" must not include "CHOWN" in securityContext.capabilities.add)',
  ],
])('restricted forbids %s', (_, spec, text) => {
  expect(answers(spec, 'restricted')).toEqual([text]);
});

it('knows from which version on a check counts, and what the API server does not know yet', () => {
  const keepalive = pod({}, {}, { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_keepalive_time' }] } });
  expect(answers(keepalive, 'baseline', 'v1.28')).toEqual(['forbidden sysctls (net.ipv4.tcp_keepalive_time)']);
  expect(answers(keepalive, 'baseline', 'v1.29')).toEqual([]);
  expect(answers(keepalive, 'baseline', 'v1.99')).toEqual([]);
  const inUserNamespace = pod({ runAsUser: 0, runAsNonRoot: false }, {}, { hostUsers: false });
  expect(answers(inUserNamespace, 'restricted', 'v1.34')).toHaveLength(2);
  expect(answers(inUserNamespace, 'restricted', 'v1.35')).toEqual([]);
  expect(
    violationsOf(
      { annotations: {}, spec: pod({}, { livenessProbe: { httpGet: { host: 'h' } } }) },
      'baseline',
      'latest',
      33,
    ),
  ).toEqual([]);
});
