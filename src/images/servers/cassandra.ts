/** Cassandra, and ScyllaDB, which has its tools and ports. */
import { bitnami } from './bitnami';
import { READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { linear } from '../../manifest/linear';

const DECOMMISSION = 'nodetool decommission on each, one by one';
const DOCKER = 'github.com/docker-library/cassandra';

const RING = {
  source: `${DOCKER}: EXPOSE`,
  probes: [
    { matches: linear(/\bnodetool\b[^]*\b(status|info)\b/), model: READY_SELF, why: 'it asks for its own state' },
  ],
  keepsData: true,
  clientPorts: { client: 9042 },
  memberPorts: { internode: 7000, encryptedInternode: 7001 },
  leave: DECOMMISSION,
  leaveCommand: linear(/nodetool\b[^;&|]*\bdecommission/),
  moveData: DECOMMISSION,
  lastingSettings: [
    {
      what: 'the cluster name',
      name: /^CASSANDRA_CLUSTER_NAME$|^SCYLLADB_CLUSTER_NAME$|(?:^|\.)cluster[_-]name$/,
      ifChanged: 'refused',
      unset: 'Test Cluster',
      why:
        'the cluster name is stored in the data, and the server refuses another:' +
        ' "Saved cluster name != configured name"',
      instead: 'keep the cluster name',
      source: 'github.com/apache/cassandra, SystemKeyspace.java: checkHealth',
    },
    {
      what: 'encryption between nodes',
      name: /(?:^|\.)internode_encryption$|^CASSANDRA_INTERNODE_ENCRYPTION$/,
      ifChanged: 'splits',
      switchesEncryption: true,
      unset: 'none',
      unless: /\boptional:\s*true\b/,
      instead: 'write optional: true beside it for the first rollout, and take that away with a second one',
      source: 'cassandra.apache.org/doc, "Security": server_encryption_options.optional',
    },
  ],
} satisfies Partial<Engine>;

export const SCYLLADB: Engine = {
  name: 'scylladb',
  imageNames: ['scylla', 'scylladb', 'scylla-enterprise'],
  ...RING,
  upgrades: {
    formatParts: { 0: 2 },
    up: {
      from: {
        '5.2': '5.1',
        '5.4': '5.2',
        '6.0': '5.4',
        '6.1': '6.0',
        '6.2': '6.1',
        '2025.1': '6.2',
        '2025.2': '2025.1',
        '2025.3': '2025.2',
        '2025.4': '2025.1',
        '2026.1': '2025.1',
        '2026.2': '2026.1',
      },
      otherwise: 'ScyllaDB supports no upgrade that skips this many releases',
    },
    down: 'the older server cannot read the SSTables of the newer one',
    source: 'docs.scylladb.com/stable/versioning/upgrade-policy.html, and the upgrade guide of each release',
  },
  memory: [{ settings: ['--memory'], source: 'docs.scylladb.com, "ScyllaDB Memory Usage"' }],
};

export const CASSANDRA: Engine = {
  name: 'cassandra',
  imageNames: ['cassandra'],
  ...RING,
  upgrades: {
    formatParts: { 0: 1 },
    up: {
      from: { '3.0': '2.1', '4.0': '3.0', '5.0': '4.0' },
      otherwise: 'the new server cannot read SSTables that are more than one major version old',
    },
    end: 'nodetool upgradesstables',
    down: 'the older server cannot read the SSTables of the newer one',
    source: 'github.com/apache/cassandra, NEWS.txt',
  },
  onFileShares: {
    why: 'all members then share one slow device, and the entry point changes the owner of its directory',
    source: `docs.datastax.com, "Production deployment planning"; ${DOCKER}, docker-entrypoint.sh`,
  },
  memory: [{ settings: ['MAX_HEAP_SIZE'], isHeap: true, source: 'github.com/apache/cassandra, conf/cassandra-env.sh' }],
  slowCommands: {
    names: ['nodetool', 'cqlsh'],
    why: 'a Java machine or Python',
    source: 'github.com/apache/cassandra, bin/nodetool; the script cqlsh',
  },
  images: [
    bitnami('cassandra'),
    {
      repository: /^library\/cassandra$/,
      example: 'cassandra:5.0',
      source: `${DOCKER}: VOLUME and useradd`,
      user: 999,
      startsAsRoot: true,
      configuration: '/etc/cassandra',
      folders: [{ path: '/var/lib/cassandra', volume: '/var/lib/cassandra' }],
      writes: [
        { path: '/tmp', what: 'temporary files', movedBy: ['TMPDIR'], source: `${DOCKER}, docker-entrypoint.sh` },
        {
          path: '/etc/cassandra',
          what: 'its addresses',
          hasFiles: true,
          changesAll: true,
          movedBy: ['CASSANDRA_CONF'],
          source: `${DOCKER}, docker-entrypoint.sh: _sed-in-place`,
        },
      ],
    },
  ],
};
