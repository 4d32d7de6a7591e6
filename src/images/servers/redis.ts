/** Redis, and its fork Valkey. */
import { bitnami, passwordOfBitnami } from './bitnami';
import { READY_MAJORITY, READY_ORDINAL_0 } from '../../cluster/problem';
import type { Engine, ProbeRow } from '../engine';
import { ALWAYS } from '../fact';
import type { VersionFacts } from '../image';
import { linear } from '../../manifest/linear';

const RESHARD = 'redis-cli --cluster reshard and del-node, one by one';

const CLUSTER_STATE: ProbeRow = {
  matches: /\b(cluster_state:ok)\b/,
  checksAnswer: true,
  model: READY_MAJORITY,
  why: 'it needs a majority of the masters',
};

const COMMON = {
  programs: ['redis-server', 'valkey-server', 'redis-sentinel', 'valkey-sentinel'],
  clientPorts: { client: 6379, sentinel: 26379 },
  listens: {
    settings: ['port', 'REDIS_PORT_NUMBER', 'VALKEY_PORT_NUMBER'],
    also: [16379, 26379],
    source: 'github.com/redis/redis, redis.conf: port and cluster-port',
  },
  preconditions: [
    {
      if: /^.* --[a-z-]+=/,
      effect: 'has an option of the form --name=value, and does not start',
      why: 'it takes all of that for the name: "Bad directive or wrong number of arguments"',
      instead: 'write the name and the value as two arguments',
      source: 'github.com/redis/redis, src/server.c: main turns the arguments into lines of the configuration',
    },
  ],
  keepsDataIf: {
    if: /^appendonly=yes$/m,
    // Bitnami's charts write it into the configuration of caches too.
    unless: /^\S*bitnami/,
    source: 'github.com/redis/redis, redis.conf: APPEND ONLY MODE, which is off by default',
  },
  lastingSettings: [
    {
      what: 'the append-only file, if it is off',
      name: /^appendonly$/,
      ifChanged: 'refused',
      unset: 'no',
      onlyTo: 'yes',
      // Bitnami's images have it on by default.
      unless: /^\S*bitnami/,
      why:
        'the server then reads only the append-only file, which is empty,' +
        ' and starts without the data of its snapshot',
      instead:
        'run CONFIG SET appendonly yes in each server, wait until its rewrite has ended,' +
        ' and then accept the change',
      source: 'redis.io/docs/management/persistence: how to switch to AOF; redis/redis#12484',
    },
  ],
  memory: [{ settings: ['maxmemory'], source: 'github.com/redis/redis, redis.conf' }],
  ipv6: { settings: ['bind'], instead: 'bind * -::*', source: 'github.com/redis/redis, redis.conf' },
  reloadCertificates: {
    command: 'CONFIG SET tls-cert-file',
    matches: /config set tls-|tls-auto-reload/i,
    source: 'github.com/redis/redis, src/config.c: setting tls-cert-file calls applyTlsCfg',
  },
  rewrites: [
    {
      what: 'the configuration of Sentinel',
      // `redis-sentinel FILE`, `--sentinel FILE`, or `FILE --sentinel`.
      path: /(?<=-sentinel ["']?)\/[^\s"';]+|(?<![^\s"'])\/[^\s"';]+\.conf(?=["']? --sentinel)/,
      why: 'Sentinel saves its state there, and exits: "Sentinel config file is not writable"',
      source: 'github.com/redis/redis, src/sentinel.c: sentinelCheckConfigFile',
    },
    {
      what: 'the list of members of a cluster',
      path: /(?<=--cluster-config-file[= ]["']?)\/[^\s"';]+/,
      why: 'a member of a cluster saves the other members there, and exits if it cannot lock the file',
      source: 'github.com/redis/redis, src/cluster_legacy.c: clusterLockConfig',
    },
  ],
} satisfies Partial<Engine>;

export const REDIS_CLUSTER: Engine = {
  name: 'redis-cluster',
  imageNames: ['redis-cluster', 'valkey-cluster'],
  ...COMMON,
  source: 'redis.io/commands/cluster-info: ok if all slots are served and a majority of the masters can be reached',
  quorum: ALWAYS,
  byAddress: true,
  storesAddresses: {
    file: 'nodes.conf',
    repair: 'CLUSTER MEET',
    // Bitnami's entry point replaces the old addresses in that file, as some start scripts do for each member.
    unless: linear(/cluster\W+meet|bitnami\w*\/(?:redis|valkey)-cluster/i),
    source: 'valkey-io/valkey-operator#275; bitnami/bitnami-docker-redis#146',
  },
  // The port for clients plus 10000.
  memberPorts: { clusterBus: 16379 },
  formedBy: {
    unless: /^\S*bitnami/,
    command: 'redis-cli --cluster create',
    matches: /cluster\W+(?:create|meet)|redis-trib/i,
    source: 'redis-cli --cluster help',
  },
  probes: [CLUSTER_STATE],
  leave: RESHARD,
  leaveCommand: linear(/redis-cli\b[^;&|]*\b(?:del-node|cluster forget)/),
  moveData: RESHARD,
};

const OFFICIAL: VersionFacts = {
  user: 999,
  startsAsRoot: true,
  workingDir: '/data',
  configuredBy: /\.conf\b/,
  folders: [{ path: '.', volume: '/data', movedBy: ['dir'] }],
};

export const REDIS: Engine = {
  name: 'redis',
  imageNames: ['redis', 'valkey', 'redis-stack-server', 'redis-sentinel', 'valkey-sentinel'],
  ...COMMON,
  mode: { option: /\bcluster-enabled\s+yes\b/, engine: REDIS_CLUSTER },
  quorum: { if: /^.*sentinel/ },
  probes: [
    CLUSTER_STATE,
    // Only a replica reports master_link_status.
    {
      matches: /\b(master_link_status:up)\b/,
      checksAnswer: true,
      model: READY_ORDINAL_0,
      why: 'a replica needs its primary, taken to be ordinal 0',
    },
  ],
  replicates: /replica|slaveof|sentinel|cluster-enabled|cluster-/i,
  oneWriter: true,
  leave: 'SENTINEL FAILOVER until the primary is a pod that stays; afterwards SENTINEL RESET in each Sentinel',
  rejoins: true,
  images: [
    bitnami('redis', { movedBy: ['dir'], requires: [passwordOfBitnami('REDIS_PASSWORD')] }),
    bitnami('valkey', { movedBy: ['dir'], requires: [passwordOfBitnami('VALKEY_PASSWORD')] }),
    {
      repository: /^library\/redis$/,
      example: 'redis:8.2',
      source: 'github.com/redis/docker-library-redis: VOLUME, WORKDIR and useradd',
      ...OFFICIAL,
    },
    {
      repository: /^valkey\/valkey$/,
      example: 'valkey/valkey:8.1',
      source: 'github.com/valkey-io/valkey-container: VOLUME, WORKDIR and useradd',
      ...OFFICIAL,
    },
  ],
};
