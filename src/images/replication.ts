/** The known servers that replicate and fail over by themselves, and the settings that make their pods one cluster. */

export interface Replicator {
  /** The engine of a `StatefulDatabase` that keeps writes in the same way, or `raft` or `ranges`. */
  readonly like: string;
  /** Matches `Settings.everything`. Without a match, nothing shows that the pods know each other. */
  readonly joinedBy: RegExp;
  /** A switch that has to match too. */
  readonly switchedOnBy?: RegExp;
  /** A fixed list of voters: the name of its setting, and a part that each entry has once. */
  readonly voters?: { readonly setting: RegExp; readonly entry: RegExp };
  /** Matches settings by which some members do not vote or lead. */
  readonly unequal?: RegExp;
  /** Matches settings by which the server keeps the copies of a shard in different zones. */
  readonly zoneAware?: RegExp;
  /** The members that choose a leader, if they can run outside of the StatefulSet. */
  readonly electors?: string;
}

const MYSQL_CLUSTER = /group.replication.group.seeds|wsrep.cluster.address|GALERA_CLUSTER_ADDRESS/i;
const SEARCH = {
  joinedBy: /discovery.seed.hosts|_CLUSTER_HOSTS=/i,
  zoneAware: /awareness.attributes/i,
  electors: 'the master nodes',
};
const CASSANDRA = { like: 'cassandra', joinedBy: /seeds/i };
const GALERA = { like: 'mariadb', joinedBy: MYSQL_CLUSTER, unequal: /pc\.weight/ };

/** By the name in `ENGINES`. */
export const REPLICATORS: ReadonlyMap<string, Replicator> = new Map<string, Replicator>([
  ['cassandra', CASSANDRA],
  ['cockroachdb', { like: 'ranges', joinedBy: /--join\b/, zoneAware: /--locality\b/ }],
  ['consul', { like: 'raft', joinedBy: /retry.join/ }],
  ['elasticsearch', { like: 'elasticsearch', ...SEARCH }],
  [
    'etcd',
    {
      like: 'etcd',
      joinedBy: /initial.cluster[= :]|discovery.srv/i,
      voters: { setting: /initial.cluster$/i, entry: /=/g },
    },
  ],
  ['galera', GALERA],
  [
    'kafka',
    {
      like: 'kafka',
      joinedBy: /quorum.(?:voters|bootstrap)|zookeeper.connect/i,
      voters: { setting: /quorum.voters$/i, entry: /@/g },
      zoneAware: /broker.rack/i,
      electors: 'the controllers of Kafka',
    },
  ],
  ['mariadb', { ...GALERA, switchedOnBy: /wsrep.on\b/i }],
  ['mariadb-galera', GALERA],
  [
    'mongodb',
    {
      like: 'mongodb',
      joinedBy: /replSet|replica.set.name/i,
      unequal: /arbiterOnly|addArb|(?:priority|votes)\W{1,4}0\b/,
    },
  ],
  ['mysql', { like: 'mysql', joinedBy: MYSQL_CLUSTER }],
  ['nats', { like: 'nats', joinedBy: /\broutes\b/, zoneAware: /unique_tag/ }],
  ['opensearch', { like: 'opensearch', ...SEARCH }],
  ['patroni', { like: 'postgresql', joinedBy: /^/, electors: 'the store in which Patroni keeps its lock' }],
  ['rabbitmq', { like: 'rabbitmq', joinedBy: /cluster_formation/ }],
  ['redis', { like: 'redis', joinedBy: /sentinel/i }],
  ['redis-cluster', { like: 'redis', joinedBy: /^/ }],
  ['scylladb', CASSANDRA],
  [
    'zookeeper',
    {
      like: 'zookeeper',
      joinedBy: /^(?:ZOO_SERVERS|ZOOKEEPER_SERVERS|server\.\d+)=/m,
      voters: { setting: /^(?:ZOO_SERVERS|ZOOKEEPER_SERVERS|server\.\d+)$/, entry: /:\d{1,5}:\d/g },
      unequal: /:observer\b|\bweight\.\d/,
    },
  ],
]);
