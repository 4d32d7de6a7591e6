import { bitnami } from './bitnami';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import type { DataFolder, VersionFacts } from '../image';

const MOVED_BY = ['--dbpath', 'storage.dbPath'];

/** docker-entrypoint.sh of the official image has both defaults of mongod. */
const dbPath = (isVolume: boolean): DataFolder => ({
  path: '/data/db',
  ...(isVolume && { volume: '/data/db' }),
  movedBy: MOVED_BY,
  otherwise: {
    when: 'for a config server',
    if: /^configsvr=|^sharding\.clusterRole=configsvr/m,
    path: '/data/configdb',
  },
});

const MONGOD: Pick<VersionFacts, 'configuredBy' | 'writes'> = {
  configuredBy: /--config\b|(?:^|\s)-f\s/,
  writes: [
    {
      path: '/tmp',
      what: 'its socket',
      movedBy: [
        '--unixSocketPrefix',
        '--nounixsocket',
        'net.unixDomainSocket.pathPrefix',
        'net.unixDomainSocket.enabled',
      ],
      source: 'mongod --help: unixSocketPrefix',
    },
  ],
};

export const MONGODB: Engine = {
  name: 'mongodb',
  peerAddress: {
    settings: /MONGODB_ADVERTISED_HOSTNAME/,
    source: 'rs.conf(): the configuration of a replica set has the host of each member',
  },
  needsOwner: ALWAYS,
  imageNames: ['mongo', 'mongodb', 'mongodb-community-server', 'percona-server-mongodb'],
  programs: ['mongod'],
  quorum: { if: /--replSet\b|^MONGODB_REPLICA_SET_NAME=./m },
  clientPorts: { client: 27017 },
  listens: {
    settings: ['--port', 'net.port', 'MONGODB_PORT_NUMBER'],
    also: [27018, 27019],
    source: 'mongod --help: port, shardsvr and configsvr',
  },
  formedBy: {
    if: /^(?:replSet|replication\.replSetName)=/m,
    unless: /^\S*bitnami/,
    command: 'rs.initiate()',
    matches: /initiate|sidecar/i,
    source: 'mongodb.com/docs, "Deploy a Self-Managed Replica Set"',
  },
  probes: [],
  replicates: /replSet|replica.?set|configsvr|shardsvr/i,
  shutdown: {
    seconds: 30,
    otherwise: 'it is killed in the middle of its last checkpoint, and replays its journal at the next start',
    source: 'a member steps down and writes a checkpoint when it stops',
  },
  preconditions: [
    {
      unless: /bind_?ip|--config\b| -f |^\S*:(?:2|3\.[0-4])\b/i,
      isSetByEntryPoint: true,
      effect: 'listens on localhost only',
      why: 'the command skips the entry point of the image, which adds --bind_ip_all, so no other pod reaches it',
      instead: 'add --bind_ip_all',
      source: 'mongod --help: bind_ip is localhost by default',
    },
  ],
  keepsData: true,
  withoutData: /^\S+ (?:\S*\/)?mongos\b|^MONGODB_(?:REPLICA_SET|SHARDING)_MODE=(?:arbiter|mongos)$/m,
  oneWriter: true,
  leave: 'rs.remove() on the primary, one by one',
  leaveCommand: /rs\.remove\(/,
  failsInRecovery: /^tcp |^exec [^]*(?:\bmongo(?:sh)?\s|\/dev\/tcp\/)/,
  upgrades: {
    formatParts: { 0: 2, 5: 1, 8: 2 },
    up: {
      from: {
        '3.6': '3.4',
        '4.0': '3.6',
        '4.2': '4.0',
        '4.4': '4.2',
        '5.0': '4.4',
        '6.0': '5.0',
        '7.0': '6.0',
        '8.0': '7.0',
        '8.2': '8.0',
      },
      otherwise: 'the new server refuses data whose feature compatibility version is older than the release before it',
    },
    end: 'setFeatureCompatibilityVersion',
    down: 'the older server refuses the data unless setFeatureCompatibilityVersion was lowered first',
    source: 'mongodb.com/docs, release-notes: 8.0-upgrade-replica-set, 8.2-upgrade-replica-set and 8.3-downgrade',
  },
  lastingSettings: [
    {
      what: 'users, passwords and database',
      name: /^MONGO(?:_INITDB_(?:ROOT_(?:USERNAME|PASSWORD)|DATABASE)|DB_(?:ROOT_)?(?:USERNAMES?|USER|PASSWORDS?))$/,
      ifChanged: 'ignored',
      unset: '',
      instead: 'change it in the server too (db.changeUserPassword), before clients get the new value',
      source: 'github.com/docker-library/docs, mongo: Environment Variables; bitnami/containers, mongodb, README',
    },
    {
      what: 'the name of the replica set',
      name: /(?:^|\.)replSet(?:Name)?$|^MONGODB_REPLICA_SET_NAME$/,
      ifChanged: 'refused',
      why: 'the data have the old name of the replica set, and members with another name do not elect a primary',
      instead: 'keep the name',
      source: 'ReplicationCoordinatorImpl: "Local replica set configuration document reports set name of .."',
    },
    {
      what: 'tlsMode',
      name: /(?:^|\.)tlsMode$|(?:^|\.)tls\.mode$/,
      ifChanged: 'splits',
      unset: 'disabled',
      steps: ['disabled', 'allowTLS', 'preferTLS', 'requireTLS'],
      switchesEncryption: true,
      instead: 'go through allowTLS and preferTLS, each with a rollout of its own',
      source: 'mongodb.com, "Upgrade a Cluster to Use TLS/SSL"',
    },
    {
      what: 'clusterAuthMode',
      name: /(?:^|\.)clusterAuthMode$/,
      ifChanged: 'splits',
      unset: 'keyFile',
      steps: ['keyFile', 'sendKeyFile', 'sendX509', 'x509'],
      instead: 'go through sendKeyFile and sendX509, each with a rollout of its own',
      source: 'mongodb.com, "Upgrade from Keyfile Authentication to x.509 Authentication"',
    },
  ],
  onFileShares: {
    why: 'WiredTiger cannot open its files on some shares, and fails with "Operation not permitted"',
    source: 'bitnami/charts#3106 and kubernetes/kubernetes#73412 (Azure Files)',
  },
  memory: [
    {
      settings: ['--wiredTigerCacheSizeGB', 'storage.wiredTiger.engineConfig.cacheSizeGB'],
      unit: '1g',
      source: 'github.com/mongodb/mongo, wiredtiger_global_options.idl',
    },
  ],
  slowCommands: {
    names: ['mongosh'],
    why: 'Node.js with the whole shell',
    source: 'github.com/mongodb-js/mongosh, packages/cli-repl/bin/mongosh.js',
  },
  ipv6: {
    settings: ['--bind_ip', 'net.bindIp'],
    needs: /--ipv6\b|^net\.ipv6=true$|^MONGODB_ENABLE_IPV6=(?:yes|true)$/m,
    instead: '--ipv6 --bind_ip_all',
    source: 'github.com/mongodb/mongo, server_options_nongeneral.idl; net.ipv6: "disabled by default"',
  },
  privateFile: {
    what: 'key file',
    settings: ['--keyFile', 'security.keyFile'],
    // With this option, Percona's server allows the group of a file that belongs to root.
    unless: /relaxPermChecks/,
    error: 'permissions on the key file are too open',
    source: 'mongodb/mongo and percona/percona-server-mongodb, src/mongo/db/auth/security_file.cpp: readSecurityFile',
  },
  reloadCertificates: {
    command: 'db.rotateCertificates()',
    matches: /rotateCertificates/,
    source: 'mongodb.com/docs/manual/reference/method/db.rotateCertificates: from 5.0 on',
  },
  images: [
    bitnami('mongodb', {
      folder: 'mongodb/data/db',
      movedBy: MOVED_BY,
      amd64Only: { source: 'bitnami/containers#40947' },
    }),
    {
      repository: /^library\/mongo$/,
      example: 'mongo:8.0',
      source: 'github.com/docker-library/mongo: VOLUME, useradd and docker-entrypoint.sh',
      ...MONGOD,
      user: 999,
      startsAsRoot: true,
      folders: [dbPath(true)],
    },
    {
      repository: /^percona\/percona-server-mongodb$/,
      example: 'percona/percona-server-mongodb:8.0',
      source: 'github.com/percona/percona-docker, percona-server-mongodb-8.0: VOLUME and USER',
      ...MONGOD,
      user: 1001,
      folders: [dbPath(true)],
    },
    {
      repository: /^mongodb\/mongodb-community-server$/,
      example: 'mongodb/mongodb-community-server:8.0-ubi9',
      source: 'mongodb.com/docs, mongod: the default of --dbpath',
      ...MONGOD,
      folders: [dbPath(false)],
    },
  ],
};
