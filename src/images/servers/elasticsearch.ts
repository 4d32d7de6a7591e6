/** Elasticsearch, and its fork OpenSearch. */
import { bitnami } from './bitnami';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine, LastingSetting } from '../engine';
import { ALWAYS } from '../fact';
import type { WrittenFolder } from '../image';
import { linear } from '../../manifest/linear';

const ALL_AT_ONCE = 'scale the StatefulSet to 0, merge, and scale it up again, so that all members restart together';
const ROLES = '^(?:node\\.roles|(?:ELASTICSEARCH|OPENSEARCH)_NODE_ROLES)=';

const CLUSTER_NAME: LastingSetting = {
  what: 'the cluster name',
  name: /^cluster\.name$|^(?:ELASTICSEARCH|OPENSEARCH)_CLUSTER_NAME$/,
  ifChanged: 'splits',
  instead: `keep the name; or ${ALL_AT_ONCE}`,
  source: 'TransportService.java, handshake: "remote cluster name [..] does not match local cluster name [..]"',
};

const COMMON = {
  // The healthcheck.sh of Bitnami's image asks with local=true.
  source: 'Elasticsearch 7 and 8, ClusterStateHealth: health is a read of the master unless local=true',
  quorum: ALWAYS,
  clientPorts: { client: 9200 },
  memberPorts: { transport: 9300 },
  withoutPeers: [
    { if: /^discovery\.type=single-node$/m, why: 'a single node waits for nobody' },
    {
      if: new RegExp(`^node\\.master=false$|${ROLES}(?!.*\\b(?:master|cluster_manager)\\b)`, 'm'),
      why: 'its masters are in another StatefulSet',
    },
  ],
  probes: [
    {
      matches: linear(/_cluster\/health\S*wait_for_status=/),
      checksAnswer: true,
      model: READY_MAJORITY,
      why: 'without an elected master the status is red',
    },
    {
      matches: linear(/_cluster\/health\S*\blocal=true\b/),
      model: READY_SELF,
      why: 'with local=true the node answers by itself',
    },
    {
      matches: /(_cluster\/health|_cat\/(?:health|master))/,
      checksAnswer: true,
      model: READY_MAJORITY,
      why: 'it needs an elected master',
    },
  ],
  // A node with discovery.type single-node joins no cluster.
  replicates: /^(?![^]*discovery\.type[^]{1,30}single-node)/,
  memberId: {
    settings: ['node.name'],
    if: /^cluster\.initial_(?:master|cluster_manager)_nodes=/m,
    from: 'name',
    why: 'the first election needs each listed name exactly once, so no master is elected',
    source: 'ClusterBootstrapService.java: "requirement [..] matches multiple nodes"',
  },
  nodeNames: {
    variables: ['ELASTICSEARCH_CLUSTER_MASTER_HOSTS', 'OPENSEARCH_CLUSTER_MASTER_HOSTS'],
    source: 'github.com/bitnami/containers, libelasticsearch.sh: they become cluster.initial_master_nodes',
  },
  shutdown: {
    seconds: 30,
    otherwise: 'it is killed before its shards are synced, and recovers them from the translog at the next start',
    source: 'a node flushes its shards when it stops',
  },
  keepsData: true,
  withoutData: new RegExp(`${ROLES}(?!.*(?:master|cluster_manager|data))`, 'm'),
  leave: 'POST _cluster/voting_config_exclusions, and move their shards away',
  moveData: 'exclude them (cluster.routing.allocation.exclude._name), and wait until they hold no shard',
  onFileShares: {
    why: 'Lucene relies on file locks, which NFS before 4.1 lacks, and a node that gets no lock does not start',
    source: 'elastic/cloud-on-k8s#6912 and elastic/helm-charts#359',
  },
  memory: [
    {
      settings: ['ELASTICSEARCH_HEAP_SIZE', 'OPENSEARCH_HEAP_SIZE'],
      isHeap: true,
      source: 'github.com/bitnami/charts, elasticsearch and opensearch: heapSize',
    },
  ],
  mapCount: {
    least: 262144,
    // A single node skips the bootstrap checks.
    unless: /discovery\.type\W{1,5}single-node|allow_mmap\W{1,5}false/,
    instead: { name: 'node.store.allow_mmap', value: 'false' },
    source: 'the bootstrap check "max virtual memory areas vm.max_map_count [65530] is too low"',
  },
} satisfies Partial<Engine>;

const writes = (home: string): WrittenFolder[] => [
  {
    path: '/tmp',
    what: 'temporary files',
    movedBy: ['ES_TMPDIR', 'OPENSEARCH_TMPDIR'],
    source: 'elastic/elasticsearch#71157',
  },
  { path: `${home}/logs`, what: 'the log of the garbage collector', source: 'elastic/elasticsearch#71157' },
  {
    path: `${home}/config`,
    what: 'its keystore',
    hasFiles: true,
    movedBy: ['ES_PATH_CONF', 'OPENSEARCH_PATH_CONF'],
    source: 'elastic/elasticsearch#71157',
  },
];

export const ELASTICSEARCH: Engine = {
  name: 'elasticsearch',
  imageNames: ['elasticsearch', 'elasticsearch-oss'],
  ...COMMON,
  lastingSettings: [
    CLUSTER_NAME,
    {
      what: 'TLS between nodes',
      name: /^xpack\.security\.transport\.ssl\.enabled$/,
      ifChanged: 'splits',
      unset: 'false',
      // Bitnami's image then sets it.
      unless: /^ELASTICSEARCH_ENABLE_SECURITY=(?:1|yes|true)$/m,
      instead: ALL_AT_ONCE,
      source: 'elastic.co, "Set up basic security for the Elastic Stack": it takes a full cluster restart',
    },
  ],
  upgrades: {
    formatParts: { 0: 3 },
    up: {
      from: { 6: '5.6', 7: '6.7', 7.1: '6.8', 8: '7.17', 9: '8.18', 9.1: '8.19' },
      otherwise: 'the new server cannot join the old ones; from 8.0 on it says "cannot upgrade a node directly"',
    },
    down: 'the older server refuses the data: "cannot downgrade a node"',
    source: 'NodeMetadata.java; elastic.co, "Upgrade Elasticsearch"; elastic/docs-content#2296',
  },
  images: [
    bitnami('elasticsearch', { movedBy: ['ELASTICSEARCH_DATA_DIR_LIST', 'path.data'] }),
    {
      repository: /^(?:library\/|elasticsearch\/)?elasticsearch(?:-oss)?$/,
      example: 'docker.elastic.co/elasticsearch/elasticsearch:8.15.0',
      source: 'elastic.co, "Install Elasticsearch with Docker"',
      user: 1000,
      configuration: '/usr/share/elasticsearch/config',
      folders: [{ path: '/usr/share/elasticsearch/data', movedBy: ['path.data'] }],
      writes: writes('/usr/share/elasticsearch'),
      ignores: {
        variables: { OPENSEARCH_JAVA_OPTS: 'ES_JAVA_OPTS', OPENSEARCH_PATH_CONF: 'ES_PATH_CONF' },
        source: 'bin/elasticsearch-env',
      },
      amd64Only: {
        before: '7.8',
        source: 'github.com/docker-library/official-images, the history of library/elasticsearch',
      },
    },
  ],
};

export const OPENSEARCH: Engine = {
  name: 'opensearch',
  imageNames: ['opensearch'],
  ...COMMON,
  lastingSettings: [
    CLUSTER_NAME,
    {
      what: 'the security plugin',
      name: /^plugins\.security\.disabled$|^DISABLE_SECURITY_PLUGIN$/,
      ifChanged: 'splits',
      unset: 'false',
      unless: /ssl_dual_mode_enabled["']?\s*[=:]\s*["']?true/,
      instead: ALL_AT_ONCE,
      source: 'docs.opensearch.org, "Disabling and enabling the Security plugin": it takes a full cluster restart',
    },
  ],
  upgrades: {
    formatParts: { 0: 3 },
    up: {
      from: { 2: '1.0', 3: '2.0' },
      otherwise: 'the new server refuses data that is more than one major version old',
    },
    down: 'the older server refuses the data: "cannot downgrade a node"',
    source: 'the same checks as in Elasticsearch 7',
  },
  images: [
    bitnami('opensearch', { movedBy: ['OPENSEARCH_DATA_DIR_LIST', 'path.data'] }),
    {
      repository: /^opensearchproject\/opensearch$/,
      example: 'opensearchproject/opensearch:2.19.1',
      source: 'docs.opensearch.org, "Docker": the volumes of its compose file',
      user: 1000,
      configuration: '/usr/share/opensearch/config',
      folders: [{ path: '/usr/share/opensearch/data', movedBy: ['path.data'] }],
      writes: writes('/usr/share/opensearch'),
      ignores: {
        variables: { ES_JAVA_OPTS: 'OPENSEARCH_JAVA_OPTS', ES_PATH_CONF: 'OPENSEARCH_PATH_CONF' },
        source: 'opensearch-project/helm-charts#38',
      },
      since: {
        2.12: {
          requires: [
            {
              oneOf: ['OPENSEARCH_INITIAL_ADMIN_PASSWORD'],
              // The installer also stops if the configuration has settings of the plugin.
              unless: /^DISABLE_(?:SECURITY_PLUGIN|INSTALL_DEMO_CONFIG)=true$|^plugins\.security\./m,
              error: 'No custom admin password found',
              source: 'the installer of the demo configuration, which the entry point runs',
            },
          ],
        },
      },
    },
  ],
};
