import { Duration, Testing } from 'cdk8s';
import { objects, refusals, withWeb } from './support';
import {
  DisruptionBudget,
  GoverningService,
  KubernetesVersion,
  ReadinessModel,
  StatefulWorkload,
  StatefulWorkloadProps,
  UnhealthyPodEvictionPolicy,
  UpdateStrategy,
  WhenUnsatisfiable,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';

const { absolute, percent } = kplus.PercentOrAbsolute;
const rolling = UpdateStrategy.rollingUpdate;

test.each<[string, StatefulWorkloadProps, string]>([
  ['two names', { name: 'a', metadata: { name: 'b' } }, "the name is 'a', but 'b' in metadata: an object has one name"],
  [
    'an invalid name of the governing Service',
    { service: GoverningService.create({ name: 'My_Service' }) },
    "the name of the governing Service is 'My_Service'",
  ],
  [
    'an invalid name of the priority class',
    { priorityClassName: 'High Priority' },
    "priorityClassName is 'High Priority'",
  ],
  ['an invalid name of the runtime class', { runtimeClassName: 'g_visor' }, "runtimeClassName is 'g_visor'"],
  ['an invalid name of the scheduler', { schedulerName: 'a b' }, "schedulerName is 'a b'"],
  ['an invalid condition type in readinessGates', { readinessGates: ['a b'] }, "a readiness gate is 'a b'"],
  ['an invalid label in matchLabels', { matchLabels: { app: 'my shop' } }, "matchLabels['app'] is 'my shop'"],
  [
    'matchLabels with only empty values',
    { matchLabels: { app: '' } },
    'none of the matchLabels has a value: cdk8s-plus drops them',
  ],
  [
    'an invalid label of the pods',
    { podMetadata: { labels: { 'my key': 'x' } } },
    "a key of podMetadata.labels is 'my key'",
  ],
  [
    'a label of the set that is too long',
    { metadata: { labels: { app: 'a'.repeat(64) } } },
    `metadata.labels['app'] is '${'a'.repeat(64)}': the API server rejects it: must be no more than 63`,
  ],
  [
    'a restart policy other than Always',
    { restartPolicy: kplus.RestartPolicy.ON_FAILURE },
    'restartPolicy is OnFailure: the API server accepts only Always in a StatefulSet',
  ],
  ['dns.hostname', { dns: { hostname: 'db' } }, "dns.hostname is 'db': the controller overwrites it in every pod"],
  ['dns.subdomain', { dns: { subdomain: 'db' } }, "dns.subdomain is 'db': the controller overwrites it in every pod"],
  [
    'a DNS policy that cannot resolve the names of the replicas',
    { hostNetwork: true, dns: { policy: kplus.DnsPolicy.CLUSTER_FIRST } },
    'dns.policy is ClusterFirst although hostNetwork is true',
  ],
  ['clients together with isolate', { isolate: true, clients: [] }, 'clients are given although isolate is true'],
  [
    'a fraction of a second for minReady',
    { minReady: Duration.millis(500) },
    'minReady is 500 millis: Kubernetes counts it in whole seconds',
  ],
  [
    'a fraction of a second for terminationGracePeriod',
    { terminationGracePeriod: Duration.millis(1500) },
    'terminationGracePeriod is',
  ],
  ['a negative supplemental group', { supplementalGroups: [-1] }, 'a supplemental group is -1'],
  ['a negative maxUnavailable', { updateStrategy: rolling({ maxUnavailable: absolute(-1) }) }, 'maxUnavailable is -1'],
  [
    'a maxUnavailable above 100%',
    { updateStrategy: rolling({ maxUnavailable: percent(101) }) },
    'maxUnavailable is 101%',
  ],
  ['a maxUnavailable of 0%', { updateStrategy: rolling({ maxUnavailable: percent(0) }) }, 'maxUnavailable is 0'],
  [
    'a fractional maxUnavailable',
    { updateStrategy: rolling({ maxUnavailable: absolute(0.5) }) },
    'maxUnavailable is 0.5',
  ],
  [
    'a fractional percentage for maxUnavailable',
    { updateStrategy: rolling({ maxUnavailable: percent(0.5) }) },
    'maxUnavailable is 0.5%',
  ],
  [
    'a negative disruption budget',
    { disruptionBudget: DisruptionBudget.minAvailable(absolute(-1)) },
    'minAvailable of the PodDisruptionBudget is -1',
  ],
  [
    'a disruption budget above 100%',
    { disruptionBudget: DisruptionBudget.maxUnavailable(percent(200)) },
    'maxUnavailable of the PodDisruptionBudget is 200%',
  ],
  [
    'two topology spread constraints with the same topology',
    { topologySpreadConstraints: [{ topology: kplus.Topology.ZONE }, { topology: kplus.Topology.ZONE, maxSkew: 2 }] },
    'two topologySpreadConstraints have the topology topology.kubernetes.io/zone and DoNotSchedule',
  ],
  [
    'a minDomains of 0',
    { topologySpreadConstraints: [{ topology: kplus.Topology.ZONE, minDomains: 0 }] },
    'minDomains is 0',
  ],
  [
    'minDomains with ScheduleAnyway',
    {
      topologySpreadConstraints: [
        { topology: kplus.Topology.ZONE, minDomains: 2, whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY },
      ],
    },
    'minDomains is given with ScheduleAnyway',
  ],
])('%s is refused', (_, props, message) => {
  expect(() => withWeb(Testing.chart(), props)).toThrow(`test/web: ${message}`);
});

describe('a field that the Kubernetes version drops', () => {
  const maxUnavailable = { updateStrategy: rolling({ maxUnavailable: absolute(2) }) };
  const off = (version: string, gate: string) => KubernetesVersion.of(version, { featureGates: { [gate]: false } });

  test.each<[string, StatefulWorkloadProps, string]>([
    [
      'maxUnavailable before its gate is on by default',
      { ...maxUnavailable, kubernetes: KubernetesVersion.of('1.34.4') },
      'Kubernetes 1.34.4 drops maxUnavailable: its feature gate MaxUnavailableStatefulSet is off, and the API server accepts the object without the field and without a warning. ' +
        'Leave maxUnavailable out, or turn the gate on in API server and controller manager and declare it: ' +
        "KubernetesVersion.of('1.34.4', { featureGates: { MaxUnavailableStatefulSet: true } }).",
    ],
    [
      'maxUnavailable in a later version with the gate off',
      { ...maxUnavailable, kubernetes: KubernetesVersion.of('1.35.4') },
      'Kubernetes 1.35.4 drops maxUnavailable',
    ],
    [
      'Recreate before it has a gate',
      { updateStrategy: UpdateStrategy.recreate(), kubernetes: KubernetesVersion.of('1.36.8') },
      'Kubernetes 1.36.8 does not have the update strategy Recreate',
    ],
    [
      'Recreate with its gate off',
      { updateStrategy: UpdateStrategy.recreate(), kubernetes: KubernetesVersion.of('1.37.3') },
      'Kubernetes 1.37.3 does not have the update strategy Recreate',
    ],
    [
      'the claim retention policy with its gate off',
      { persistentVolumeClaimRetentionPolicy: {}, kubernetes: off('1.28', 'StatefulSetAutoDeletePVC') },
      'Kubernetes 1.28.15 with StatefulSetAutoDeletePVC=false drops persistentVolumeClaimRetentionPolicy',
    ],
    [
      'ordinalsStart with its gate off',
      { ordinalsStart: 1, kubernetes: off('1.30', 'StatefulSetStartOrdinal') },
      'Kubernetes 1.30.14 with StatefulSetStartOrdinal=false drops ordinalsStart',
    ],
  ])('%s is refused', (_, props, message) => {
    expect(() => withWeb(Testing.chart(), props)).toThrow(`test/web: ${message}`);
  });

  test.each<[string, KubernetesVersion | undefined]>([
    ['if its gate is on by default', KubernetesVersion.of('1.35.0')],
    ['if its gate is turned on', KubernetesVersion.of('v1.34', { featureGates: { MaxUnavailableStatefulSet: true } })],
    ['if no version is declared', undefined],
  ])('maxUnavailable is accepted %s', (_, kubernetes) => {
    const chart = Testing.chart();
    withWeb(chart, { ...maxUnavailable, kubernetes });
    expect(objects(chart, 'StatefulSet')[0].spec.updateStrategy.rollingUpdate.maxUnavailable).toBe(2);
  });

  test('a sidecar is refused before Kubernetes 1.29, where it would be an init container that never ends', () => {
    const workload = withWeb(Testing.chart(), { kubernetes: KubernetesVersion.of('1.28') });
    expect(() => workload.addSidecar({ image: 'proxy:1' })).toThrow(
      "test/web: the sidecar 'sidecar-0' needs Kubernetes 1.29, and this is 1.28.15",
    );
  });

  test.each([
    ['1.28.16', {}, 'unknown version of Kubernetes 1.28.16'],
    ['1.34', { featureGates: { NoSuchGate: true } }, 'unrecognized feature gate: NoSuchGate'],
    [
      '1.34',
      { featureGates: { StatefulSetStartOrdinal: false } },
      'unrecognized feature gate: StatefulSetStartOrdinal',
    ],
  ])('Kubernetes %s with %j is refused', (version, options, message) => {
    expect(() => KubernetesVersion.of(version, options)).toThrow(message);
  });

  test('a version is printed with its feature gates', () => {
    expect(`${KubernetesVersion.of('1.34', { featureGates: { MaxUnavailableStatefulSet: true } })}`).toBe(
      '1.34.4 with MaxUnavailableStatefulSet=true',
    );
    expect(KubernetesVersion.of('1.35').version).toBe('1.35.12');
  });
});

describe('containers', () => {
  test('two containers with the same name are refused, also if one is attached, a sidecar or an init container', () => {
    const workload = withWeb(Testing.chart());
    const message =
      "test/web: there are two containers named 'main': the API server rejects a pod with two containers of one name. Give the second another name with the property 'name'.";
    expect(() => workload.addContainer({ image: 'nginx:1.21' })).toThrow(message);
    expect(() => workload.attachContainer(new kplus.Container({ image: 'nginx:1.21' }))).toThrow(message);
    expect(() => workload.addInitContainer({ name: 'main', image: 'nginx:1.21' })).toThrow(message);
    expect(() => workload.addSidecar({ name: 'main', image: 'nginx:1.21' })).toThrow(message);
    expect(workload.containers).toHaveLength(1);
  });

  test('an init container with portNumber is refused, because cdk8s-plus would give it a startup probe', () => {
    expect(() => withWeb(Testing.chart()).addInitContainer({ image: 'nginx:1.21', portNumber: 80 })).toThrow(
      "test/web: init container 'init-0' has a port number",
    );
  });

  test('addContainer refuses a restartPolicy, which belongs to sidecars', () => {
    const container = { name: 'logs', image: 'fluent-bit:3.1', restartPolicy: kplus.ContainerRestartPolicy.ALWAYS };
    expect(() => withWeb(Testing.chart()).addContainer(container)).toThrow(
      "test/web: container 'logs' has a restartPolicy",
    );
  });

  test('a set without containers is refused', () => {
    const chart = Testing.chart();
    new StatefulWorkload(chart, 'web');
    expect(() => Testing.synth(chart)).toThrow(
      '[test/web] there is no container: the API server rejects a pod without one. Add one with addContainer.',
    );
  });

  test.each<[string, kplus.ContainerProps, string]>([
    [
      'a port above 65535',
      { image: 'i', ports: [{ number: 70000 }] },
      "port 70000 of container 'second' is not valid: the API server rejects it: it must be between 1 and 65535, inclusive",
    ],
    [
      'a port name that is too long',
      { image: 'i', ports: [{ number: 81, name: 'a-very-long-port' }] },
      "port a-very-long-port of container 'second' is not valid",
    ],
    [
      'a port that another container uses',
      { image: 'i', ports: [{ number: 80 }] },
      "containers 'main' and 'second' both listen on port 80",
    ],
    [
      'a port name that another container uses',
      { image: 'i', ports: [{ number: 81, name: 'web' }] },
      "containers 'main' and 'second' both have a port named 'web'",
    ],
    [
      'a liveness probe with successThreshold 2',
      { image: 'i', liveness: kplus.Probe.fromCommand(['true'], { successThreshold: 2 }) },
      "the liveness probe of container 'second' has successThreshold 2",
    ],
    [
      'a startup probe with periodSeconds 0',
      { image: 'i', startup: kplus.Probe.fromCommand(['true'], { periodSeconds: Duration.seconds(0) }) },
      "the startup probe of container 'second' has periodSeconds 0: the API server would replace 0 with its default",
    ],
    [
      'a readiness probe with failureThreshold 0',
      { image: 'i', readiness: kplus.Probe.fromCommand(['true'], { failureThreshold: 0 }) },
      "the readiness probe of container 'second' has failureThreshold 0",
    ],
    [
      'a preStop hook that takes the whole grace period',
      { image: 'i', lifecycle: { preStop: kplus.Handler.fromCommand(['sleep', '30']) } },
      "the preStop hook of container 'second' sleeps for 30 seconds, and terminationGracePeriod is 30: the grace period includes the hook",
    ],
  ])('a container with %s is refused', (_, props, message) => {
    const chart = Testing.chart();
    withWeb(chart).addContainer({ name: 'second', ...props });
    expect(() => Testing.synth(chart)).toThrow(`[test/web] ${message}`);
  });

  test('a sidecar with the port of a container is refused, but an init container may have it', () => {
    const chart = Testing.chart();
    const workload = withWeb(chart);
    workload.addInitContainer({ image: 'i', ports: [{ number: 80 }] });
    expect(objects(chart, 'StatefulSet')).toHaveLength(1);
    workload.addSidecar({ name: 'proxy', image: 'i', ports: [{ number: 80 }] });
    expect(() => Testing.synth(chart)).toThrow("[test/web] containers 'main' and 'proxy' both listen on port 80");
  });

  test('one port with two protocols and a readiness probe with successThreshold 2 are accepted', () => {
    const chart = Testing.chart();
    withWeb(chart).addContainer({
      name: 'second',
      image: 'i',
      ports: [{ number: 80, protocol: kplus.Protocol.UDP, name: 'quic' }],
      readiness: kplus.Probe.fromCommand(['true'], { successThreshold: 2 }),
    });
    expect(objects(chart, 'StatefulSet')).toHaveLength(1);
  });
});

test('a container that two sets share is checked against the grace period of each', () => {
  const chart = Testing.chart();
  const container = new kplus.Container({
    image: 'i',
    lifecycle: { preStop: kplus.Handler.fromCommand(['sleep', '40']) },
  });
  new StatefulWorkload(chart, 'patient', { terminationGracePeriod: Duration.minutes(1) }).attachContainer(container);
  new StatefulWorkload(chart, 'hasty').attachContainer(container);
  expect(() => Testing.synth(chart)).toThrow('sleeps for 40 seconds, and terminationGracePeriod is 30');
});

test.each([
  ['sleep', '29'],
  ['sh', '-c', 'sleep 60'],
])('a preStop hook that is shorter than the grace period, or of unknown length, is accepted: %s %s', (...command) => {
  const chart = Testing.chart();
  withWeb(chart).addContainer({
    name: 'second',
    image: 'i',
    lifecycle: { preStop: kplus.Handler.fromCommand(command) },
  });
  expect(objects(chart, 'StatefulSet')).toHaveLength(1);
});

describe('replicas that wait for each other', () => {
  const waiting = (
    replicas: number | undefined,
    readinessModel: ReadinessModel,
    podManagementPolicy?: kplus.PodManagementPolicy,
  ) => {
    const chart = Testing.chart();
    return { chart, workload: withWeb(chart, { replicas, readinessModel, podManagementPolicy }) };
  };

  test.each([
    [ReadinessModel.MAJORITY, 'boot/completes', '3 replicas that are ready only with a majority never start in order'],
    [
      ReadinessModel.PEERS_OF_LAST_RUN,
      'boot/restarts',
      '3 replicas that wait for the peers of their last run never restart in order',
    ],
  ])('%s: replicas are refused under OrderedReady, unless that is accepted', (model, rule, message) => {
    const { chart, workload } = waiting(3, model);
    expect(() => Testing.synth(chart)).toThrow(
      `[test/web] ${message}: the controller creates a pod only when all before it are ready`,
    );
    workload.accept(rule, 'a person starts the second member');
    expect(objects(chart, 'StatefulSet')).toHaveLength(1);
  });

  test.each<[number | undefined, ReadinessModel, kplus.PodManagementPolicy | undefined]>([
    [3, ReadinessModel.MAJORITY, kplus.PodManagementPolicy.PARALLEL],
    [3, ReadinessModel.PEERS_OF_LAST_RUN, kplus.PodManagementPolicy.PARALLEL],
    [3, ReadinessModel.PREDECESSOR, undefined],
    [1, ReadinessModel.MAJORITY, undefined],
    [undefined, ReadinessModel.MAJORITY, undefined],
  ])('%s replicas, %s, %s: are accepted', (replicas, model, policy) => {
    expect(objects(waiting(replicas, model, policy).chart, 'StatefulSet')).toHaveLength(1);
  });
});

test.each<[string, string, { [name: string]: string }, string]>([
  ['an invalid name', 'my files', {}, "the name of the configuration is 'my files'"],
  ['a path as a file name', 'files', { 'conf.d/a.conf': '' }, "the name of a file of 'files' is 'conf.d/a.conf'"],
  [
    'more than 1 MiB',
    'files',
    { a: 'ü'.repeat(524_288), b: 'x' },
    "the files of 'files' have 1048577 bytes: a ConfigMap has room for 1048576",
  ],
])('configuration with %s is refused', (_, name, files, message) => {
  const workload = withWeb(Testing.chart());
  expect(() => workload.addConfigurationFiles(name, files)).toThrow(`test/web: ${message}`);
  expect(workload.addConfigurationFiles('most', { a: 'ü'.repeat(524_288) }).name).toBe('most');
});

test('two volumes with the same mount path are refused', () => {
  const chart = Testing.chart();
  const workload = withWeb(chart);
  workload.containers[0].mount('/usr/share/nginx/html', workload.addConfigurationFiles('pages', {}));
  expect(() => Testing.synth(chart)).toThrow(
    "[test/web] container 'main' mounts two volumes at '/usr/share/nginx/html': the API server rejects the pod",
  );
});

describe('a disruption budget that blocks every eviction', () => {
  test.each<[string, StatefulWorkloadProps]>([
    [
      'maxUnavailable is 0 of 3 replicas',
      { replicas: 3, disruptionBudget: DisruptionBudget.maxUnavailable(absolute(0)) },
    ],
    ['maxUnavailable is 0%', { disruptionBudget: DisruptionBudget.maxUnavailable(percent(0)) }],
    ['minAvailable is 3 of 3 replicas', { replicas: 3, disruptionBudget: DisruptionBudget.minAvailable(absolute(3)) }],
    ['minAvailable is 100%', { disruptionBudget: DisruptionBudget.minAvailable(percent(100)) }],
    [
      'minAvailable is 67% of 3 replicas',
      { replicas: 3, disruptionBudget: DisruptionBudget.minAvailable(percent(67)) },
    ],
    ['minAvailable is 1 of 1 replicas', { replicas: 1, disruptionBudget: DisruptionBudget.minAvailable(absolute(1)) }],
  ])('is refused, unless that is accepted: %s', (description, props) => {
    const chart = Testing.chart();
    const workload = withWeb(chart, props);
    expect(() => Testing.synth(chart)).toThrow(
      `[test/web] the PodDisruptionBudget never lets a pod go: ${description}: a drain of any node`,
    );
    workload.accept('hygiene/disruption-budget', 'we move this database by hand');
    expect(objects(chart, 'PodDisruptionBudget')).toHaveLength(1);
  });

  test.each<[string, StatefulWorkloadProps]>([
    ['one of three pods may be evicted', { replicas: 3, disruptionBudget: DisruptionBudget.minAvailable(percent(66)) }],
    ['the number of replicas is not known', { disruptionBudget: DisruptionBudget.minAvailable(absolute(3)) }],
    ['there are 0 replicas', { replicas: 0, disruptionBudget: DisruptionBudget.minAvailable(absolute(1)) }],
  ])('is not found if %s', (_, props) => {
    const chart = Testing.chart();
    withWeb(chart, props);
    expect(objects(chart, 'PodDisruptionBudget')).toHaveLength(1);
  });
});

test('a disruption budget can have an eviction policy for unhealthy pods', () => {
  const chart = Testing.chart();
  withWeb(chart, {
    disruptionBudget: DisruptionBudget.maxUnavailable(absolute(1), {
      unhealthyPodEvictionPolicy: UnhealthyPodEvictionPolicy.ALWAYS_ALLOW,
    }),
  });
  expect(objects(chart, 'PodDisruptionBudget')[0].spec).toMatchObject({
    maxUnavailable: 1,
    unhealthyPodEvictionPolicy: 'AlwaysAllow',
  });
});

test('podHost refuses an ordinal that the set does not have', () => {
  expect(() => withWeb(Testing.chart(), { ordinalsStart: 2 }).podHost(1)).toThrow(
    'test/web: ordinal 1 has no host name: the ordinals of the replicas begin with 2',
  );
  expect(() => withWeb(Testing.chart()).podHost(0.5)).toThrow('ordinal 0.5 has no host name');
  expect(withWeb(Testing.chart(), { ordinalsStart: 2 }).podHost(2)).toBe('web-2.web-headless');
});

// The constructs have better messages for these mistakes. This test fails if the validation in src/admission accepts
// one of them.
describe('the API server refuses', () => {
  const errorsOf = (edit: (spec: any) => void): string => {
    const chart = Testing.chart();
    withWeb(chart);
    const manifests = Testing.synth(chart);
    edit(manifests.find(({ kind }) => kind === 'StatefulSet').spec);
    return refusals('1.36', manifests).join('\n');
  };
  const zone = (more: object) => ({ topologyKey: 'zone', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...more });
  const spread =
    (...constraints: object[]) =>
    (spec: any) => {
      spec.template.spec.topologySpreadConstraints = constraints;
    };
  const container = (edit: (of: any) => void) => (spec: any) => edit(spec.template.spec.containers[0]);
  const claim = (edit: (of: any) => void) => (spec: any) => edit(spec.volumeClaimTemplates[0].spec);

  test.each<[string, (spec: any) => void, string]>([
    [
      'a pod without containers',
      (spec) => {
        spec.template.spec.containers = [];
      },
      'spec.containers: Required value',
    ],
    [
      'a selector that does not match the pods',
      (spec) => {
        spec.template.metadata.labels = { app: 'other' };
      },
      '`selector` does not match template `labels`',
    ],
    [
      'a restart policy other than Always',
      (spec) => {
        spec.template.spec.restartPolicy = 'Never';
      },
      'supported values: "Always"',
    ],
    [
      'a port above 65535',
      container((of) => {
        of.ports[0].containerPort = 70000;
      }),
      'must be between 1 and 65535',
    ],
    [
      'a liveness probe with successThreshold 2',
      container((of) => {
        of.livenessProbe = { exec: { command: ['true'] }, successThreshold: 2 };
      }),
      'must be 1',
    ],
    [
      'two volumes with the same mount path',
      container((of) => {
        of.volumeMounts.push(of.volumeMounts[0]);
      }),
      'must be unique',
    ],
    [
      'a PVC without an access mode',
      claim((of) => {
        of.accessModes = [];
      }),
      'at least 1 access mode is required',
    ],
    [
      'ReadWriteOncePod with another mode',
      claim((of) => {
        of.accessModes = ['ReadWriteOncePod', 'ReadWriteOnce'];
      }),
      'may not use ReadWriteOncePod with other access modes',
    ],
    [
      'a PVC without storage',
      claim((of) => {
        of.resources.requests.storage = '0';
      }),
      'must be greater than zero',
    ],
    ['maxSkew 0', spread(zone({ maxSkew: 0 })), 'must be greater than zero'],
    ['minDomains 0', spread(zone({ minDomains: 0 })), 'must be greater than zero'],
    [
      'minDomains with ScheduleAnyway',
      spread(zone({ minDomains: 2, whenUnsatisfiable: 'ScheduleAnyway' })),
      'can only use minDomains if whenUnsatisfiable=DoNotSchedule',
    ],
    ['two equal topology spread constraints', spread(zone({}), zone({ maxSkew: 2 })), 'Duplicate value'],
  ])('%s', (_, edit, message) => {
    expect(errorsOf(edit)).toContain(message);
  });
});
