/** The mistakes that the facts in src/images describe, as edits that both a manifest and a program can have. */
import type { Engine } from '../../src/images';

export interface Choices {
  readonly version?: string;
  readonly settings?: { readonly [name: string]: string };
  readonly variables?: { readonly [name: string]: string };
  readonly graceSeconds?: number;
  readonly storageClass?: string;
  readonly user?: number;
  readonly hasNoClaim?: true;
}

export interface Mistake {
  /** Absent if the mistake is in a new database. */
  readonly before?: Choices;
  readonly after: Choices;
  /** An option that makes a cluster of the plain manifest's servers. */
  readonly clusterOption?: string;
  /** By mode, or for `all`: the reason why it does no harm to the construct's servers. */
  readonly harmless?: { readonly [mode: string]: string };
}

const setting = (name: string, value: string): Choices =>
  /^[A-Z_]+$/.test(name) ? { variables: { [name]: value } } : { settings: { [name]: value } };
const set = (name: string, value: string): Mistake => ({ before: {}, after: setting(name, value) });
const changed = (name: string, from: string, to: string): Mistake => ({
  before: setting(name, from),
  after: setting(name, to),
});
const upgraded = (from: string, to: string): Mistake => ({ before: { version: from }, after: { version: to } });
const inCluster = (mistake: Mistake, clusterOption: string): Mistake => ({ ...mistake, clusterOption });

const OVERRIDDEN = 'the start script overrides it';
const SERVER_ID = inCluster(set('server_id', '1'), 'log_bin');
const INNODB = [changed('innodb_page_size', '16384', '8192'), changed('lower_case_table_names', '0', '1')];
const BUFFER_POOL = [set('innodb_buffer_pool_size', '4G')];
const SEARCH_HEAP = (name: string) => [set(name, '-Xmx4g')];

/** By the name of an engine, or for `all`. A text is the reason why no program of that engine has the mistake. */
type Mistakes = { readonly [engine: string]: readonly Mistake[] | string };

const nowhere = (why: string): Mistakes => ({ all: why });
const DESCRIPTION = nowhere('it only identifies the server, or qualifies another fact');
const WRITTEN = nowhere('the construct writes that part of the pod, and has no property for it');
const MEMBERS = nowhere('test/edits has the scale-down of each engine, whose scripts may remove members themselves');

/** The compiler asks for each fact. The memory limit is 4 GiB. */
export const MISTAKES: { readonly [Fact in keyof Engine]-?: Mistakes } = {
  keepsData: { all: [{ after: { hasNoClaim: true } }] },
  keepsDataIf: { all: [{ after: { hasNoClaim: true, settings: { appendonly: 'yes' } } }] },
  onFileShares: {
    all: [{ after: { storageClass: 'nfs' } }],
    kafka: [{ after: { storageClass: 'nfs', variables: { KAFKA_LOG_DIRS: '/tmp/kafka-logs' } } }],
  },
  shutdown: { all: [{ before: {}, after: { graceSeconds: 5 } }] },
  needsOwner: {
    all: [{ before: { user: 2000 }, after: { user: 3000 } }],
    mariadb: 'only under Galera, for which test/edits has the row securityContext',
  },
  sortsByCLibrary: { all: [upgraded('17-bookworm', '17-trixie')] },
  upgrades: {
    cassandra: [upgraded('5.0', '4.1')],
    elasticsearch: [upgraded('9.2.3', '9.1.0'), upgraded('8.17.0', '9.2.3')],
    etcd: [upgraded('3.7.1', '3.6.7')],
    mariadb: [upgraded('11.8', '11.4')],
    mongodb: [upgraded('8.0', '7.0'), upgraded('7.0', '8.2')],
    mysql: [upgraded('9.7', '8.4')],
    opensearch: [upgraded('3.4.0', '3.3.0')],
    postgresql: [upgraded('16-trixie', '17-trixie'), upgraded('17-trixie', '16-trixie')],
    rabbitmq: [upgraded('4.3', '4.2'), upgraded('4.1', '4.3')],
  },
  lastingSettings: {
    cassandra: [changed('cluster_name', 'a', 'b')],
    clickhouse: 'it is a variable of the entry point, which addDatabase replaces',
    elasticsearch: [changed('cluster.name', 'a', 'b')],
    etcd: [changed('listen-peer-urls', 'http://0.0.0.0:2380', 'https://0.0.0.0:2380')],
    kafka: [changed('security.inter.broker.protocol', 'PLAINTEXT', 'SSL')],
    mariadb: INNODB,
    mongodb: [changed('replication.replSetName', 'a', 'b'), changed('security.clusterAuthMode', 'keyFile', 'x509')],
    mysql: INNODB,
    opensearch: [changed('cluster.name', 'a', 'b')],
    postgresql: 'they are variables of the entry point, of which synthesis warns',
    rabbitmq: [changed('RABBITMQ_NODENAME', 'a', 'b')],
    valkey: [changed('appendonly', 'no', 'yes')],
    zookeeper: [changed('sslQuorum', 'false', 'true')],
  },
  removedSettings: nowhere('the construct refuses the releases that have them'),
  standbySettings: nowhere('its scripts and Patroni raise the settings of a standby to those of the primary'),
  memory: {
    cassandra: [set('MAX_HEAP_SIZE', '4G')],
    elasticsearch: SEARCH_HEAP('ES_JAVA_OPTS'),
    mariadb: BUFFER_POOL,
    mongodb: [set('storage.wiredTiger.engineConfig.cacheSizeGB', '4')],
    mysql: BUFFER_POOL,
    opensearch: SEARCH_HEAP('OPENSEARCH_JAVA_OPTS'),
    postgresql: [set('shared_buffers', '4GB')],
    valkey: [set('maxmemory', '4gb')],
    zookeeper: [set('ZK_SERVER_HEAP', '4096')],
  },
  defaultHeap: {
    kafka: [set('KAFKA_HEAP_OPTS', '-Xmx4G')],
    zookeeper: 'the construct derives the heap from the limit',
  },
  sharedMemory: { all: [{ ...set('work_mem', '64MB'), harmless: { all: 'the construct mounts a larger /dev/shm' } }] },
  copies: { all: [set('default.replication.factor', '5'), set('min.insync.replicas', '4')] },
  memberId: {
    elasticsearch: [inCluster(set('node.name', 'a'), 'cluster.initial_master_nodes')],
    etcd: [inCluster(set('name', 'a'), 'initial-cluster')],
    kafka: [set('node.id', '1')],
    mariadb: [{ ...SERVER_ID, harmless: { default: 'Galera allows it', asynchronous: OVERRIDDEN } }],
    mysql: [{ ...SERVER_ID, harmless: { asynchronous: OVERRIDDEN } }],
    nats: [inCluster(set('server_name', 'a'), 'jetstream')],
    opensearch: [inCluster(set('node.name', 'a'), 'cluster.initial_master_nodes')],
    rabbitmq: [inCluster(set('RABBITMQ_NODENAME', 'rabbit@a'), 'cluster_formation')],
    zookeeper: OVERRIDDEN,
  },
  listens: { all: [set('port', '7777')], mongodb: [set('net.port', '7777')] },
  refusesDataOf: nowhere('another engine is another selector, which the API server refuses'),
  ipv6: nowhere('no property restricts a Service to IPv6'),
  mode: nowhere('the construct has no Redis cluster'),
  leave: MEMBERS,
  leaveCommand: MEMBERS,
  leavesFreely: MEMBERS,
  moveData: MEMBERS,
  quorum: MEMBERS,
  rejoins: MEMBERS,
  votesWith: MEMBERS,
  allowedCommands: WRITTEN,
  byHand: WRITTEN,
  failsInRecovery: WRITTEN,
  failsOver: WRITTEN,
  formedBy: WRITTEN,
  mapCount: WRITTEN,
  members: WRITTEN,
  nodeNames: WRITTEN,
  oneWriter: WRITTEN,
  preconditions: WRITTEN,
  privateFile: WRITTEN,
  probes: WRITTEN,
  refusedVariables: WRITTEN,
  reloadCertificates: WRITTEN,
  replicates: WRITTEN,
  rewrites: WRITTEN,
  slowCommands: WRITTEN,
  byAddress: DESCRIPTION,
  storesAddresses: WRITTEN,
  peerAddress: WRITTEN,
  mixedSeries: nowhere('only the rules for plain manifests read it'),
  clientPorts: DESCRIPTION,
  imageNames: DESCRIPTION,
  images: DESCRIPTION,
  memberPorts: DESCRIPTION,
  name: DESCRIPTION,
  programs: DESCRIPTION,
  publicVariables: DESCRIPTION,
  recognizedBy: DESCRIPTION,
  source: DESCRIPTION,
  startsLocked: DESCRIPTION,
  withoutData: DESCRIPTION,
  withoutPeers: DESCRIPTION,
};
