/**
 * What each edit of rows.ts does to a running database, and why. The answers are model-labelled, from the scripts, the
 * rules of the API server and the runs on real nodes. Nothing generates this file: if `plan` disagrees, find out which
 * of the two is wrong.
 */
import type { PLAN_RULES } from '../../src/plan/report';
import type { Descriptor } from '../engines/shared/descriptor';

export const COLUMNS = ['added', 'changed', 'removed'] as const;

/** docs/reference/edits.md explains them. A rule in backticks stops the merge. */
export type Answer = '-' | 'nothing' | 'live' | 'rolls' | 'next restart' | `\`${(typeof PLAN_RULES)[number]}\``;

export interface Expectation {
  readonly names: readonly string[];
  /** @default - those that have the row, and that no other expectation for it names */
  readonly engines?: readonly Descriptor['name'][];
  readonly answers: readonly [added: Answer, changed: Answer, removed: Answer];
  readonly reason: string;
  /** The page leaves it out. */
  readonly isDeprecated?: true;
}

export const EXPECTATIONS: readonly Expectation[] = [
  {
    names: ['accounts'],
    answers: ['live', 'live', 'live'],
    reason: 'Only the Deployment that manages the passwords and the certificate changes.',
  },
  {
    names: [
      'antiAffinity',
      'exporterImage',
      'image',
      'imagePullSecretNames',
      'labels',
      'priorityClassName',
      'probeTimeout',
      'proxyImage',
      'resources',
      'terminationGracePeriod',
      'tlsSecretKeys',
      'topologySpreadConstraints',
    ],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: 'They are part of the pod template.',
  },
  {
    names: ['upgradeFrom'],
    answers: ['rolls', '-', 'rolls'],
    reason: 'The pods get other containers or volumes.',
  },
  {
    names: ['asynchronous', 'sentinel', 'standalone'],
    answers: ['`rejected`', '-', '`rejected`'],
    reason: 'The two modes differ in `podManagementPolicy`, which is immutable.',
  },
  {
    names: ['authentication'],
    answers: ['`accounts`', '-', '`accounts`'],
    reason: 'Servers with and without a password refuse each other, so all have to stop.',
  },
  {
    names: ['backups', 'evictableJobs', 'initialData'],
    engines: ['clickhouse', 'kafka'],
    answers: ['-', '-', '-'],
    reason: 'These engines have no backups.',
  },
  {
    names: ['backups', 'initialData'],
    engines: ['postgresql'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'The first of them with a bucket adds pgBackRest.',
  },
  {
    names: ['backups', 'initialData'],
    engines: ['elasticsearch', 'opensearch'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'The servers mount the PVC of the snapshots.',
  },
  {
    names: ['backupImage', 'backups', 'initialData', 'repairSchedule'],
    answers: ['live', 'live', 'live'],
    reason: 'Only a CronJob or a Job changes.',
  },
  {
    names: ['cacheMemory'],
    answers: ['`rejected`', 'rolls', '`rejected`'],
    reason: 'A cache has no volumeClaimTemplate, and those are immutable. A new pod starts empty.',
  },
  {
    names: ['claim', 'claimName', 'logStorage', 'matchLabels', 'service', 'storageClassName'],
    answers: ['`rejected`', '`rejected`', '`rejected`'],
    reason: 'The volumeClaimTemplates, the selector and `serviceName` are immutable.',
  },
  {
    names: ['persistentVolumeClaimRetentionPolicy'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'Without `backups`, a policy that deletes PVCs removes the bootstrap marker.',
  },
  {
    names: ['clients', 'clientServices', 'metricsClients'],
    answers: ['live', 'live', 'live'],
    reason: 'The pod template stays the same.',
  },
  {
    names: ['parameters'],
    answers: ['live', 'live', 'live'],
    reason: 'The servers reload most of them. [The others](engines/postgresql.md#change-parameters) roll.',
  },
  {
    names: ['configuration'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: 'The pod template has the settings, or their checksum.',
  },
  {
    names: ['configurationLines'],
    answers: ['rolls', 'next restart', 'rolls'],
    reason: 'The lines are a mounted file, which the server reads when it starts.',
  },
  {
    names: ['credentials'],
    engines: ['etcd', 'zookeeper'],
    answers: ['-', '-', '-'],
    reason: 'These engines have no passwords to generate.',
  },
  {
    names: ['credentials'],
    answers: ['-', '`accounts`', '-'],
    reason: 'The other servers keep the old passwords, so the new Secret has to have the same ones.',
  },
  {
    names: ['addDatabase'],
    answers: ['live', '`accounts`', 'live'],
    reason: 'Running servers apply the declarations. Another name is an empty database.',
  },
  {
    names: ['addDatabase'],
    engines: ['kafka'],
    answers: ['live', '`accounts`', '`accounts`'],
    reason: 'With your own passwords and certificate, no Deployment is left that locks the last role.',
  },
  {
    names: ['databases'],
    answers: ['rolls', '`accounts`', 'rolls'],
    reason: 'The pod template has the logins. Under another name, the application does not find its data.',
  },
  {
    names: ['clientServicesByName', 'defaultDeny', 'disruptionBudget', 'evictableJobs', 'repair'],
    answers: ['live', '-', 'live'],
    reason: 'Only objects beside the StatefulSet change.',
  },
  {
    names: ['guards'],
    answers: ['live', '-', 'live'],
    reason:
      'Only the marker and the metadata of the StatefulSet change. Deletion protection stays until you release it.',
  },
  {
    names: ['defaults'],
    answers: ['nothing', '-', 'nothing'],
    reason: 'It selects nothing.',
    isDeprecated: true,
  },
  {
    names: ['mayStartEmpty'],
    answers: ['rolls', '-', 'rolls'],
    reason: 'The pods mount the bootstrap marker.',
  },
  {
    names: ['domain'],
    answers: ['`engine-setting`', '`engine-setting`', '`engine-setting`'],
    reason: 'The Sentinels would know one server under two names, and count it twice.',
  },
  {
    names: ['failover', 'serviceAccount', 'zones'],
    engines: ['postgresql'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: "They are part of Patroni's pod template.",
  },
  {
    names: ['initialStorage'],
    answers: ['live', '`rejected`', 'live'],
    reason: 'It keeps the size in the immutable volumeClaimTemplate while the PVCs grow.',
  },
  {
    names: ['maxStorage'],
    answers: ['rolls', 'live', '`missing-configuration`'],
    reason:
      'The pods get a sidecar and a ServiceAccount. A removal prunes that account, but the pods keep its name: `plan` prints the line to add.',
  },
  {
    names: ['maxStorage'],
    engines: ['postgresql'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'The pods get a sidecar. They have a ServiceAccount anyway, for Patroni.',
  },
  {
    names: ['isFormed'],
    answers: ['live', '-', 'live'],
    reason: 'It matters only to a server that starts without data.',
  },
  {
    names: ['kubernetes'],
    answers: ['nothing', 'nothing', 'nothing'],
    reason: 'The versions of the sample have all fields that the manifests use.',
  },
  {
    names: ['metrics'],
    engines: ['clickhouse', 'etcd', 'rabbitmq'],
    answers: ['live', '-', 'live'],
    reason: 'The servers always serve metrics, so only a Service is added.',
  },
  { names: ['metrics'], answers: ['rolls', '-', 'rolls'], reason: 'The pods get an exporter or a setting.' },
  { names: ['name'], answers: ['-', '`renamed`', '-'], reason: 'Another name is a new StatefulSet with empty PVCs.' },
  {
    names: ['podManagementPolicy'],
    engines: ['zookeeper'],
    answers: ['-', '`rejected`', '-'],
    reason: 'The field is immutable.',
  },
  {
    names: ['podManagementPolicy'],
    answers: ['-', '-', '-'],
    reason: 'The servers need each other to become ready, so synthesis refuses `OrderedReady`.',
  },
  {
    names: ['primaryName'],
    answers: ['`engine-setting`', '`engine-setting`', '`engine-setting`'],
    reason: 'A restarted Sentinel has the old name in its file, and does not start.',
  },
  {
    names: ['replicas'],
    engines: ['mariadb', 'mongodb', 'mysql', 'postgresql', 'valkey'],
    answers: ['live', '-', 'live'],
    reason: 'Servers join and leave by themselves.',
  },
  {
    names: ['replicas'],
    engines: ['etcd'],
    answers: ['`stuck`', '-', 'live'],
    reason: 'A new server waits until you add it as a member. The remaining servers remove those that left.',
  },
  {
    names: ['replicas'],
    engines: ['zookeeper'],
    answers: ['`engine-setting`', '-', '`quorum`'],
    reason:
      'The start script refuses a longer list of members. With a shorter one, the first restart leaves two of five voters.',
  },
  {
    names: ['replicas'],
    engines: ['elasticsearch', 'opensearch', 'kafka'],
    answers: ['live', '-', '`quorum`'],
    reason: 'New servers join by themselves. Those that leave have data that you have to move first.',
  },
  {
    names: ['replicas'],
    engines: ['cassandra', 'nats', 'rabbitmq'],
    answers: ['live', '-', '`quorum`'],
    reason: 'New servers join by themselves. Those that leave stay members until you remove them.',
  },
  {
    names: ['replicas'],
    engines: ['clickhouse'],
    answers: ['live', '-', 'live'],
    reason: 'Only the first three servers vote, and each reloads the list of replicas.',
  },
  {
    names: ['initialData'],
    engines: ['etcd'],
    answers: ['rolls', 'live', 'rolls'],
    reason: 'An init container receives the backup.',
  },
  {
    names: ['initialData'],
    engines: ['zookeeper'],
    answers: ['live', 'live', 'live'],
    reason: 'It matters only to a server that starts without data.',
  },
  {
    names: ['rootSecretName'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: 'The container that removes members logs in with this Secret.',
  },
  {
    names: ['securityContext'],
    engines: ['mariadb', 'mongodb', 'postgresql'],
    answers: ['`file-owner`', '`file-owner`', '`file-owner`'],
    reason: 'The server has to own its files, and `fsGroup` changes only their group.',
  },
  {
    names: ['securityContext'],
    engines: ['mysql', 'opensearch'],
    answers: ['`platform`', 'rolls', 'rolls'],
    reason:
      'The official image works only with its own user. If the pods run with another one, something outside of the manifests allows that.',
  },
  {
    names: ['securityContext'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: '`fsGroup` gives the new user access to the files.',
  },
  {
    names: ['serviceAccount'],
    answers: ['rolls', 'rolls', 'live'],
    reason: 'After a removal the pods keep the old account: the API server has copied its name to a second field.',
  },
  {
    names: ['shellImage'],
    engines: ['elasticsearch', 'opensearch'],
    answers: ['live', 'live', 'live'],
    reason: 'Only the backups use it.',
  },
  { names: ['shellImage'], answers: ['rolls', 'rolls', 'rolls'], reason: 'An init container of the servers uses it.' },
  {
    names: ['startupTimeout'],
    engines: ['cassandra', 'elasticsearch', 'opensearch', 'kafka', 'rabbitmq'],
    answers: ['nothing', 'nothing', 'nothing'],
    reason: 'These servers have no startup probe.',
  },
  {
    names: ['startupTimeout'],
    answers: ['rolls', 'rolls', 'rolls'],
    reason: 'The startup probe is part of the pod template.',
  },
  {
    names: ['storage'],
    answers: ['-', '`rejected`', '-'],
    reason: 'The volumeClaimTemplate is immutable. [Grow the PVCs](../how-to/grow-claims.md) with `initialStorage`.',
  },
  {
    names: ['superuserAccess'],
    answers: ['`accounts`', 'live', 'live'],
    reason: '`false` locks out clients that log in as the superuser. Running servers reload the rules.',
  },
  {
    names: ['tls'],
    engines: ['mysql', 'mariadb', 'mongodb', 'rabbitmq'],
    answers: ['`certificates`', '-', 'rolls'],
    reason:
      'The servers can get TLS one by one, because they go on accepting connections without it. The way back needs a stop.',
  },
  {
    names: ['tls'],
    engines: ['elasticsearch', 'opensearch', 'kafka'],
    answers: ['-', '-', '-'],
    reason: 'Their passwords need a certificate.',
  },
  {
    names: ['tls'],
    engines: ['postgresql', 'valkey', 'redis'],
    answers: ['rolls', '-', 'rolls'],
    reason: 'Replication goes on while only some servers have a certificate.',
  },
  {
    names: ['tls'],
    engines: ['etcd'],
    answers: ['`engine-setting`', '-', '`certificates`'],
    reason: 'The URLs of the members, with their scheme, are part of the data.',
  },
  {
    names: ['tls'],
    answers: ['`certificates`', '-', '`certificates`'],
    reason: 'Servers with and without TLS cannot reach each other, so all have to stop.',
  },
  {
    names: ['tlsSecretName'],
    answers: ['`certificates`', 'rolls', '`certificates`'],
    reason: 'The certificate that the database issues has another CA than yours, so all servers have to stop.',
  },
  {
    names: ['updateStrategy'],
    answers: ['`rejected`', 'live', 'live'],
    reason: 'The live object keeps its default `rollingUpdate` block, which `OnDelete` forbids.',
  },
  { names: ['version'], answers: ['-', 'rolls', '-'], reason: 'The image changes, and the format of the data stays.' },
  {
    names: ['zones'],
    engines: ['cassandra'],
    answers: ['`engine-setting`', '-', '`engine-setting`'],
    reason: 'A server with data cannot change its rack.',
  },
  {
    names: ['zones'],
    engines: ['elasticsearch', 'opensearch', 'kafka'],
    answers: ['rolls', '-', '`missing-configuration`'],
    reason:
      'The pods get an init container and a ServiceAccount. A removal prunes that account, but the pods keep its name.',
  },
  { names: ['zones'], answers: ['-', '-', '-'], reason: 'The sample does not place copies by zone.' },
];

/** An expectation for this engine wins over an expectation for all engines. */
export function findExpectation(engine: Descriptor, name: string): Expectation {
  const candidates = EXPECTATIONS.filter(({ names }) => names.includes(name));
  const specific = candidates.find(({ engines }) => engines?.includes(engine.name));
  const found = specific ?? candidates.find(({ engines }) => engines === undefined);
  if (found === undefined) throw new Error(`expected.ts does not say what ${name} does to ${engine.title}`);
  return found;
}
