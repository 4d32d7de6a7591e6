/**
 * The variants that the constructs synthesize by their typed properties, with one to five servers: each engine in each
 * of its modes, and a workload, with each choice of one property that the model reads; and each readiness model.
 * Without a choice, and in zones, the engines also have six to nine servers. Other numbers and most combinations are
 * left out: each choice adds up to half a minute to the generator.
 */
import { Chart, Duration, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import {
  AntiAffinity,
  Claim,
  ClaimRetention,
  Credentials,
  type DatabaseEngine,
  DisruptionBudget,
  Engine,
  GoverningService,
  Guarantee,
  ReadinessModel,
  StatefulDatabase,
  type StatefulDatabaseProps,
  StatefulWorkload,
  type StatefulWorkloadProps,
  UnhealthyPodEvictionPolicy,
  UpdateStrategy,
  Zones,
  GuardPolicies,
} from '../src';

export interface Variant {
  readonly title: string;
  /** Undefined if the construct refuses these properties. */
  readonly objects: () => object[] | undefined;
}

const { DELETE } = ClaimRetention;
const STORAGE = Size.gibibytes(10);

type Choice = Partial<StatefulDatabaseProps & StatefulWorkloadProps>;
type Choices = { readonly [title: string]: Choice };

const POLICIES: Choices = {
  defaults: {},
  Parallel: { podManagementPolicy: kplus.PodManagementPolicy.PARALLEL },
  OrderedReady: { podManagementPolicy: kplus.PodManagementPolicy.ORDERED_READY },
};

/** The properties of both constructs that the model reads. */
const CHOICES: Choices = {
  ...POLICIES,
  'OnDelete': { updateStrategy: UpdateStrategy.onDelete() },
  'RollingUpdate': { updateStrategy: UpdateStrategy.rollingUpdate() },
  'partition 1': { updateStrategy: UpdateStrategy.rollingUpdate({ partition: 1 }) },
  'whenDeleted': { persistentVolumeClaimRetentionPolicy: { whenDeleted: DELETE } },
  'whenScaled': { persistentVolumeClaimRetentionPolicy: { whenScaled: DELETE } },
  'whenDeleted and whenScaled': { persistentVolumeClaimRetentionPolicy: { whenDeleted: DELETE, whenScaled: DELETE } },
  'no budget': { disruptionBudget: DisruptionBudget.none() },
  'a budget': { disruptionBudget: DisruptionBudget.maxUnavailable(kplus.PercentOrAbsolute.absolute(1)) },
  'one available': { disruptionBudget: DisruptionBudget.minAvailable(kplus.PercentOrAbsolute.absolute(1)) },
  'two available': { disruptionBudget: DisruptionBudget.minAvailable(kplus.PercentOrAbsolute.absolute(2)) },
  'unhealthy pods evicted': {
    disruptionBudget: DisruptionBudget.maxUnavailable(kplus.PercentOrAbsolute.absolute(1), {
      unhealthyPodEvictionPolicy: UnhealthyPodEvictionPolicy.ALWAYS_ALLOW,
    }),
  },
  'required anti-affinity': { antiAffinity: AntiAffinity.REQUIRED },
  'preferred anti-affinity': { antiAffinity: AntiAffinity.PREFERRED },
  'no anti-affinity': { antiAffinity: AntiAffinity.NONE },
  'anti-affinity by zone': { antiAffinity: AntiAffinity.requiredBy(kplus.Topology.ZONE) },
  'for a cluster of one node': { antiAffinity: AntiAffinity.NONE, disruptionBudget: DisruptionBudget.none() },
  'spread over nodes': { topologySpreadConstraints: [{ topology: kplus.Topology.HOSTNAME }] },
  'spread over zones': { topologySpreadConstraints: [{ topology: kplus.Topology.ZONE }] },
  'only ready addresses': { service: GoverningService.create({ publishNotReadyAddresses: false }) },
};

const custom = (readinessModel: ReadinessModel, needsMajority: boolean): DatabaseEngine =>
  Engine.custom({
    name: 'server',
    image: 'example.com/server:1',
    ports: { client: 5000 },
    clientPort: 'client',
    dataPath: '/data',
    readiness: kplus.Probe.fromTcpSocket({ port: 5000 }),
    readinessModel,
    needsMajority,
    securityContext: { user: 1000, group: 1000, fsGroup: 1000 },
  });

const ENGINES: { readonly [title: string]: DatabaseEngine } = {
  'postgresql': Engine.postgresql({ version: '17' }),
  'postgresql with its own Patroni': Engine.postgresql({
    version: '17',
    failover: { image: 'example.com/patroni:17' },
  }),
  'postgresql standalone': Engine.postgresql({ version: '17', standalone: true }),
  'valkey': Engine.valkey({ version: '8.1' }),
  'valkey without Sentinel': Engine.valkey({ version: '8.1', sentinel: false }),
  'valkey standalone': Engine.valkey({ version: '8.1', standalone: true }),
  'redis': Engine.redis({ version: '8.2' }),
  'redis without Sentinel': Engine.redis({ version: '8.2', sentinel: false }),
  'zookeeper': Engine.zookeeper(),
  'etcd': Engine.etcd({ version: '3.7.1' }),
  'etcd once formed': Engine.etcd({ version: '3.7.1', isFormed: true }),
  'kafka': Engine.kafka({ version: '4.3.1' }),
  'nats': Engine.nats({ version: '2.14.2' }),
  'rabbitmq': Engine.rabbitmq({ version: '4.1' }),
  'mariadb': Engine.mariadb({ version: '11.8' }),
  'mariadb asynchronous': Engine.mariadb({ version: '11.8', asynchronous: true }),
  'mongodb': Engine.mongodb({ version: '8.0' }),
  'clickhouse': Engine.clickhouse({ version: '25.8' }),
  'mysql': Engine.mysql({ version: '9.7' }),
  'mysql asynchronous': Engine.mysql({ version: '9.7', asynchronous: true }),
  'cassandra': Engine.cassandra({ version: '5.0' }),
  'opensearch': Engine.opensearch({ version: '3.4.0' }),
  'opensearch once formed': Engine.opensearch({ version: '3.4.0', isFormed: true }),
  'elasticsearch': Engine.elasticsearch({ version: '9.2.3' }),
  'elasticsearch once formed': Engine.elasticsearch({ version: '9.2.3', isFormed: true }),
};

/** Undefined if the construct throws. */
function synthesized(add: (chart: Chart) => unknown): object[] | undefined {
  const chart = new Chart(Testing.app(), 'chart');
  try {
    add(chart);
    return Testing.synth(chart);
  } catch {
    return undefined;
  }
}

/** An engine needs the Secrets, or refuses them. */
const database = (props: Omit<StatefulDatabaseProps, 'storage'>, ...stated: Guarantee[]): object[] | undefined => {
  const all = { storage: STORAGE, tlsSecretName: props.engine.supportsTls ? 'tls' : undefined, ...props };
  const add = (secrets: Choice): object[] | undefined =>
    synthesized((chart) => {
      const added = new StatefulDatabase(chart, 'db', { ...secrets, ...all });
      if (props.guards) new GuardPolicies(chart, 'guards');
      if (stated.length > 0) added.require(...stated);
    });
  return add({ credentials: Credentials.fromSecretName('passwords') }) ?? add({});
};

function workload(props: StatefulWorkloadProps, hasClaim: boolean): object[] | undefined {
  const make = (podManagementPolicy?: kplus.PodManagementPolicy): object[] | undefined =>
    synthesized((chart) => {
      const containers = [{ image: 'example.com/db:1', portNumber: 80 }];
      const set = new StatefulWorkload(chart, 'db', { containers, podManagementPolicy, ...props });
      if (hasClaim) set.containers[0].mount('/data', set.addClaim('data', { storage: Size.gibibytes(1) }).volume);
    });
  // Pods that need later ones must start together.
  return make() ?? make(kplus.PodManagementPolicy.PARALLEL);
}

/** With claims that are deleted, the search of a Parallel set of four or five takes up to a minute. */
const replicasFor = ({ persistentVolumeClaimRetentionPolicy: retention }: Choice): number[] =>
  retention === undefined ? [3, 1, 2, 4, 5] : [3, 1, 2];

const each = (
  construct: string,
  choices: Choices,
  make: (props: Choice, replicas: number) => object[] | undefined,
): Variant[] =>
  Object.entries(choices).flatMap(([choice, props]) =>
    replicasFor(props).map((replicas) => ({
      title: `${construct}, ${choice}, ${replicas}`,
      objects: () => make(props, replicas),
    })),
  );

const DATABASE_CHOICES: Choices = {
  ...CHOICES,
  'zones': { zones: Zones.fromPodLabel() },
  'no claim': { claim: Claim.none() },
  'an existing claim': { claim: Claim.existing('data') },
};
const WORKLOAD_CHOICES: Choices = { ...CHOICES, minReady: { minReady: Duration.seconds(10) } };
const IN_THREE_ZONES: Choice = { topologySpreadConstraints: [{ topology: kplus.Topology.ZONE, minDomains: 3 }] };
const AS_IN_README = [Guarantee.atLeastReady(2), Guarantee.keepsVolumes()];
const GUARDED: { readonly [title: string]: readonly Guarantee[] } = {
  'guarded': [],
  'guarded and stated': AS_IN_README,
};
const BOTH = [true, false];

export const constructVariants = (): Variant[] => [
  ...Object.entries(ENGINES).map(([title, engine]) => ({
    title: `${title}, the shortest program`,
    objects: () => synthesized((chart) => new StatefulDatabase(chart, 'db', { engine, replicas: 3, storage: STORAGE })),
  })),
  ...Object.entries(ENGINES).map(([title, engine]) => ({
    title: `${title}, in three zones, 3`,
    objects: () => database({ ...IN_THREE_ZONES, engine, replicas: 3 }),
  })),
  ...Object.entries(ENGINES).flatMap(([title, engine]) =>
    each(title, DATABASE_CHOICES, (props, replicas) => database({ ...props, engine, replicas })),
  ),
  ...Object.entries(ENGINES).flatMap(([title, engine]) =>
    Object.entries(GUARDED).map(([choice, stated]) => ({
      title: `${title}, ${choice}, 3`,
      objects: () => database({ engine, replicas: 3, guards: { order: true } }, ...stated),
    })),
  ),
  ...Object.values(ReadinessModel).flatMap((readinessModel) => [
    ...BOTH.flatMap((hasClaim) =>
      each(
        `workload ${hasClaim ? 'with' : 'without'} a claim, ready by ${readinessModel}`,
        readinessModel === ReadinessModel.SELF ? WORKLOAD_CHOICES : POLICIES,
        (props, replicas) => workload({ ...props, readinessModel, replicas }, hasClaim),
      ),
    ),
    ...BOTH.flatMap((needsMajority) =>
      each(
        `custom ${needsMajority ? 'with' : 'without'} a majority, ready by ${readinessModel}`,
        POLICIES,
        (props, replicas) => database({ ...props, engine: custom(readinessModel, needsMajority), replicas }),
      ),
    ),
  ]),
  ...Object.entries(ENGINES).flatMap(([title, engine]) =>
    ['defaults', 'zones', 'spread over zones'].flatMap((choice) =>
      [6, 7, 8, 9].map((replicas) => ({
        title: `${title}, ${choice}, ${replicas}`,
        objects: () => database({ ...DATABASE_CHOICES[choice], engine, replicas }),
      })),
    ),
  ),
];
