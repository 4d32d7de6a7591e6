/** Servers of which a few facts are known. */
import { READY_MAJORITY } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import { linear } from '../../manifest/linear';

/** For `replicates`: the free edition always runs as a single server. */
const ENTERPRISE_ONLY = /enterprise|datacenter/i;

const DOCKERFILE = 'its Dockerfile: VOLUME, USER and the options of CMD';
const history = (name: string): string => `github.com/docker-library/official-images, the history of library/${name}`;

export const PROGRAMS: readonly Engine[] = [
  {
    name: 'alertmanager',
    imageNames: ['alertmanager'],
    leavesFreely: true,
    images: [
      {
        repository: /^(?:prom|prometheus)\/alertmanager$/,
        example: 'prom/alertmanager:v0.27.0',
        source: DOCKERFILE,
        user: 65534,
        folders: [{ path: '/alertmanager', volume: '/alertmanager', movedBy: ['--storage.path'] }],
      },
    ],
  },
  {
    name: 'consul',
    imageNames: ['consul', 'consul-enterprise'],
    // So only a command that checks the answer counts.
    source: 'developer.hashicorp.com/consul/api-docs/status: without a leader the answer is empty, with status 200',
    quorum: ALWAYS,
    probes: [
      {
        matches: /^exec [^]*(\/v1\/status\/leader)\b/,
        checksAnswer: true,
        model: READY_MAJORITY,
        why: 'it needs a leader',
      },
    ],
    memberId: {
      settings: ['-node', 'node_name'],
      from: 'name',
      why: 'an agent cannot join a cluster that has a node of its name',
      source: 'developer.hashicorp.com/consul/docs/reference/agent/configuration-file/node: node_name must be unique',
    },
    leave: 'consul leave on each, one by one',
    keepsDataIf: {
      if: /^server=true$/m,
      unless: /^dev=/m,
      source: 'developer.hashicorp.com/consul/commands/agent: -data-dir must be durable, above all for servers',
    },
    images: [
      {
        repository: /^(?:library\/|hashicorp\/)?consul$/,
        example: 'hashicorp/consul:1.20',
        source: 'github.com/hashicorp/docker-consul: VOLUME, and the entry point, which sets -data-dir',
        configuredBy: /-config-(?:dir|file)/,
        folders: [{ path: '/consul/data', volume: '/consul/data', movedBy: ['-data-dir', 'data_dir'] }],
      },
    ],
  },
  {
    name: 'couchdb',
    imageNames: ['couchdb'],
    keepsData: true,
    images: [
      {
        repository: /^(?:library\/|apache\/)?couchdb$/,
        example: 'couchdb:3.4',
        source: DOCKERFILE,
        configuration: '/opt/couchdb/etc',
        folders: [{ path: '/opt/couchdb/data', volume: '/opt/couchdb/data', movedBy: ['database_dir'] }],
        writes: [
          {
            path: '/opt/couchdb/etc/local.d',
            what: 'docker.ini',
            source: 'github.com/apache/couchdb-docker, docker-entrypoint.sh',
          },
        ],
        since: {
          3: {
            requires: [
              {
                oneOf: ['COUCHDB_PASSWORD'],
                unless: /\[admins\]/,
                error: 'CouchDB 3.0+ will no longer run in "Admin Party" mode',
                source: 'github.com/apache/couchdb-docker, docker-entrypoint.sh',
              },
            ],
          },
        },
      },
    ],
  },
  {
    name: 'grafana',
    imageNames: ['grafana', 'grafana-oss', 'grafana-enterprise'],
    leavesFreely: true,
    source: 'grafana.com/docs, "Set up Grafana for high availability": the servers share a database',
    replicates: /GF_DATABASE_|\[database\]/,
    lastingSettings: [
      {
        what: 'the administrator',
        name: /^GF_SECURITY_ADMIN_(?:USER|PASSWORD)$/,
        ifChanged: 'ignored',
        unset: '',
        instead: 'change it in Grafana too (grafana cli admin reset-admin-password)',
        source: 'grafana.com/docs, "Configure Grafana": admin_user and admin_password are set once on first run',
      },
    ],
    images: [
      {
        repository: /^grafana\/grafana(?:-oss|-enterprise)?$/,
        example: 'grafana/grafana:11.2.0',
        source: DOCKERFILE,
        user: 472,
        configuration: '/etc/grafana/grafana.ini',
        folders: [
          {
            path: '/var/lib/grafana',
            movedBy: ['GF_PATHS_DATA'],
            argument: /cfg:(?:default\.)?paths\.data=(\S+)/,
          },
        ],
      },
    ],
  },
  {
    name: 'influxdb',
    imageNames: ['influxdb'],
    programs: ['influxd', 'influxdb3'],
    keepsData: true,
    // From 3 on, the data are in a folder only with the object store `file`.
    withoutData: /(?:--object-store[= ]|^INFLUXDB3_OBJECT_STORE=)(?!file\b)/m,
    replicates: ENTERPRISE_ONLY,
    lastingSettings: [
      {
        what: 'user, password, organization, bucket and token',
        name: /^DOCKER_INFLUXDB_INIT_(?:USERNAME|PASSWORD|ORG|BUCKET|ADMIN_TOKEN|RETENTION)$/,
        ifChanged: 'ignored',
        unset: '',
        instead: 'change it in the server too (influx user password), before clients get the new value',
        source: 'github.com/docker-library/docs, influxdb: "Automated Setup"',
      },
    ],
    images: [
      {
        repository: /^library\/influxdb$/,
        example: 'influxdb:2.7',
        source: 'github.com/influxdata/influxdata-docker: 1 up to 1.10 and 2 start as root',
        configuration: '/etc/influxdb',
        folders: [{ path: '/var/lib/influxdb', volume: '/var/lib/influxdb', movedBy: ['INFLUXDB_DATA_DIR'] }],
        since: {
          2: {
            configuration: '/etc/influxdb2',
            folders: [
              {
                path: '/var/lib/influxdb2',
                volume: '/var/lib/influxdb2',
                movedBy: ['engine-path', 'bolt-path', 'INFLUXD_ENGINE_PATH', 'INFLUXD_BOLT_PATH'],
              },
            ],
          },
          3: {
            configuration: undefined,
            user: 1500,
            folders: [{ path: '', movedBy: ['--data-dir', 'INFLUXDB3_DATA_DIR'] }],
          },
        },
      },
    ],
  },
  {
    name: 'jenkins',
    imageNames: ['jenkins'],
    replicates: ENTERPRISE_ONLY,
    images: [
      {
        repository: /^jenkins\/jenkins$/,
        example: 'jenkins/jenkins:2.504.1',
        source: DOCKERFILE,
        user: 1000,
        folders: [{ path: '/var/jenkins_home', volume: '/var/jenkins_home', movedBy: ['JENKINS_HOME'] }],
      },
    ],
  },
  {
    name: 'meilisearch',
    imageNames: ['meilisearch'],
    upgrades: {
      formatParts: { 0: 2 },
      up: {
        otherwise: 'the new server refuses the database of another minor version as incompatible',
        unless: /(?:dumpless.upgrade|upgrade.db)=(?!false)/i,
        instead: 'import a dump into an empty volume; or take a snapshot, and tell the server to upgrade its database',
      },
      down: 'the older server refuses the database as incompatible',
      source: 'the error of the server, "Your database version is incompatible with your current engine version"',
    },
  },
  {
    name: 'memcached',
    imageNames: ['memcached'],
    leavesFreely: true,
    clientPorts: { client: 11211 },
    memory: [{ settings: ['-m', '--memory-limit'], unit: '1m', source: 'github.com/docker-library/docs, memcached' }],
    ipv6: {
      settings: ['-l', '--listen'],
      instead: '--listen=::',
      source: 'github.com/memcached/memcached, memcached.c: usage and server_sockets',
    },
  },
  {
    name: 'mssql',
    imageNames: ['mssql', 'mssql-server'],
    clientPorts: { client: 1433 },
    keepsData: true,
    memory: [
      {
        settings: ['MSSQL_MEMORY_LIMIT_MB'],
        unit: '1m',
        source: 'learn.microsoft.com/sql/linux/sql-server-linux-configure-environment-variables',
      },
    ],
    images: [
      {
        repository: /^mssql\/(?:rhel\/)?server$/,
        example: 'mcr.microsoft.com/mssql/server:2022-CU16-ubuntu-22.04',
        source: 'the default directory of the server',
        folders: [{ path: '/var/opt/mssql' }],
        requires: [
          {
            oneOf: ['ACCEPT_EULA'],
            value: 'Y',
            unless: /accepteula/i,
            error: 'The SQL Server End-User License Agreement (EULA) must be accepted',
            source: 'the error of the server',
          },
          {
            oneOf: ['MSSQL_SA_PASSWORD', 'SA_PASSWORD'],
            error: 'Unable to set system administrator password',
            source: 'the error of the server',
          },
        ],
        amd64Only: { source: 'microsoft/mssql-docker#921' },
      },
    ],
  },
  {
    name: 'neo4j',
    imageNames: ['neo4j'],
    keepsData: true,
    lastingSettings: [
      {
        what: 'the password',
        name: /^NEO4J_AUTH$/,
        ifChanged: 'ignored',
        unset: '',
        instead: 'change it in the server too (ALTER CURRENT USER SET PASSWORD), before clients get the new value',
        source: 'neo4j.com/docs/operations-manual, "Docker": NEO4J_AUTH has no effect on existing data',
      },
    ],
    memory: [
      {
        settings: [
          'NEO4J_server_memory_heap_max__size',
          'NEO4J_dbms_memory_heap_max__size',
          'server.memory.heap.max_size',
        ],
        isHeap: true,
        source: 'github.com/neo4j/docker-neo4j: the entry points and their tests',
      },
      {
        settings: [
          'NEO4J_server_memory_pagecache_size',
          'NEO4J_dbms_memory_pagecache_size',
          'server.memory.pagecache.size',
        ],
        source: 'github.com/neo4j/docker-neo4j: the entry points and their tests',
      },
    ],
    slowCommands: {
      names: ['cypher-shell'],
      why: 'a Java machine',
      source: 'github.com/neo4j/neo4j, community/cypher-shell: Main.java',
    },
    // The official image writes NEO4J_PORT into neo4j.conf as the setting PORT. From 5 on it refuses unknown settings.
    refusedVariables: [
      {
        image: /^(?:docker\.io\/)?(?:library\/)?neo4j(?::(?![1-4](?:[.-]|$|@))|$)/,
        name: 'NEO4J_PORT',
        why: 'the image takes it for a setting called PORT, which there is not, and the server exits',
        unless: 'NEO4J_server_config_strict__validation_enabled',
        source: 'github.com/neo4j/docker-neo4j, docker-image-src/5/coredb/docker-entrypoint.sh',
      },
    ],
    images: [
      {
        repository: /^library\/neo4j$/,
        example: 'neo4j:5.23.0',
        source: DOCKERFILE,
        configuration: '/conf',
        folders: [
          {
            path: '/data',
            volume: '/data',
            movedBy: ['NEO4J_server_directories_data', 'NEO4J_dbms_directories_data'],
          },
        ],
        amd64Only: { before: '4.4', source: history('neo4j') },
      },
    ],
  },
  {
    name: 'nexus',
    imageNames: ['nexus3'],
    replicates: ENTERPRISE_ONLY,
    images: [
      {
        repository: /^sonatype\/nexus3$/,
        example: 'sonatype/nexus3:3.80.0',
        source: DOCKERFILE,
        user: 200,
        folders: [{ path: '/nexus-data', volume: '/nexus-data', movedBy: ['NEXUS_DATA'] }],
      },
    ],
  },
  {
    name: 'prometheus',
    imageNames: ['prometheus'],
    leavesFreely: true,
    keepsData: true,
    // An agent passes its samples on.
    withoutData: linear(/--agent\b|--enable-feature[= ]\S*\bagent\b/),
    onFileShares: {
      why: 'its storage needs a POSIX file system, and may become corrupt beyond repair on another',
      source: 'github.com/prometheus/prometheus, docs/storage.md: NFS, including EFS, is not supported',
    },
    images: [
      {
        repository: /^(?:prom|prometheus)\/prometheus$/,
        example: 'quay.io/prometheus/prometheus:v2.54.1',
        source: DOCKERFILE,
        user: 65534,
        workingDir: '/prometheus',
        folders: [{ path: '.', volume: '/prometheus', movedBy: ['--storage.tsdb.path', '--storage.agent.path'] }],
      },
    ],
  },
  {
    name: 'pulsar',
    imageNames: ['pulsar', 'pulsar-all'],
    nodeNames: {
      variables: ['ZOOKEEPER_SERVERS'],
      source: 'github.com/apache/pulsar, generate-zookeeper-config.sh: it adds the domain of the pod',
    },
    slowCommands: {
      names: ['pulsar-admin', 'pulsar-client'],
      why: 'a Java machine',
      source: 'github.com/apache/pulsar, bin/pulsar-admin',
    },
  },
  {
    name: 'qdrant',
    imageNames: ['qdrant'],
    keepsData: true,
    images: [
      {
        repository: /^(?:qdrant\/)?qdrant\/qdrant$/,
        example: 'qdrant/qdrant:v1.15.3',
        source: 'github.com/qdrant/qdrant: WORKDIR in its Dockerfile; qdrant.tech/documentation, Configuration',
        workingDir: '/qdrant',
        configuration: '/qdrant/config',
        configuredBy: /--config-path/,
        folders: [{ path: 'storage', movedBy: ['QDRANT__STORAGE__STORAGE_PATH', 'storage.storage_path'] }],
      },
    ],
  },
  {
    name: 'solr',
    imageNames: ['solr'],
    keepsData: true,
    memory: [{ settings: ['SOLR_HEAP'], isHeap: true, source: 'github.com/apache/solr, solr/bin/solr.in.sh' }],
    images: [
      {
        repository: /^library\/solr$/,
        example: 'solr:9.8',
        source: DOCKERFILE,
        folders: [],
        since: { 8: { user: 8983, folders: [{ path: '/var/solr', volume: '/var/solr', movedBy: ['SOLR_HOME'] }] } },
      },
    ],
  },
  {
    name: 'sonarqube',
    imageNames: ['sonarqube'],
    replicates: ENTERPRISE_ONLY,
    mapCount: {
      least: 524288,
      // With its embedded database it skips the checks of its Elasticsearch.
      if: /^(?:SONAR(?:QUBE)?_JDBC_URL|sonar\.jdbc\.url)=/m,
      unless: /^SONAR_ES_BOOTSTRAP_CHECKS_DISABLE=true$|allow_mmap\W{1,5}false/m,
      instead: { name: 'SONAR_ES_BOOTSTRAP_CHECKS_DISABLE', value: 'true' },
      source: 'github.com/docker-library/docs, sonarqube: Docker Host Requirements',
    },
    images: [
      {
        repository: /^library\/sonarqube$/,
        example: 'sonarqube:10.7-community',
        source: DOCKERFILE,
        user: 1000,
        folders: [{ path: '/opt/sonarqube/data', volume: '/opt/sonarqube/data', movedBy: ['SONAR_PATH_DATA'] }],
        amd64Only: { before: '9.9', source: history('sonarqube') },
      },
    ],
  },
  {
    name: 'vault',
    imageNames: ['vault', 'vault-enterprise', 'openbao'],
    byHand: {
      event: 'a Vault server restarts',
      effect: 'it is sealed, and not ready',
      action: 'vault operator unseal in each pod, or configure auto-unseal',
      unless: /\bseal\s+\\*"|VAULT_SEAL_TYPE|(?:^|[\s"])-dev\b/,
      source: 'developer.hashicorp.com/vault/docs/concepts/seal; hashicorp/vault-helm#854',
    },
    startsLocked: true,
    peerAddress: {
      settings: /(?:VAULT_|BAO_)?CLUSTER_ADDR/i,
      if: /storage\W{1,9}raft\b/,
      source: 'hashicorp/vault#8162',
    },
    votesWith: {
      setting: /^(?:\w+=)?[ \t]*(?:ha_)?storage\s+"?raft\b|"(?:ha_)?storage"\s*:\s*\{\s*"raft"/m,
      source: 'the help of vault operator raft remove-peer',
    },
    lastingSettings: [
      {
        what: 'the storage backend',
        name: /^storage$/,
        compares: /\w+/,
        ifChanged: 'refused',
        why: 'one backend does not read the data of another, so the server starts empty and not initialized',
        instead: 'stop the server, and copy the data with operator migrate first',
        source: 'the help of vault operator migrate',
      },
    ],
    memberId: {
      settings: ['VAULT_RAFT_NODE_ID', 'node_id'],
      from: 'name',
      why: 'Raft takes them for one server, and none can join',
      source: 'developer.hashicorp.com/vault/docs/configuration/storage/raft: node_id; hashicorp/vault#10620',
    },
    reloadCertificates: {
      command: 'kill -HUP',
      matches: /HUP\b/,
      source: 'developer.hashicorp.com/vault/docs/configuration/listener/tcp: tls_cert_file reloads on SIGHUP',
    },
  },
];
