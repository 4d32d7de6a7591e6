import { bitnami, passwordOfBitnami } from './bitnami';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';
import type { ImageFacts } from '../image';
import { linear } from '../../manifest/linear';

const MOVED_BY = ['-D', 'data_directory', 'PGDATA'];
const DOCKER = 'github.com/docker-library/postgres';

/** PostGIS, pgvector and TimescaleDB build on the official image. */
const OFFICIAL: ImageFacts = {
  repository: /^(?:library\/postgres|pgvector\/pgvector|timescale\/timescaledb)$/,
  example: 'postgres:17.2-bookworm',
  source: `${DOCKER}: VOLUME, PGDATA and useradd; pull request 1259 for 18`,
  user: 999,
  alpineUser: 70,
  startsAsRoot: true,
  configuredBy: /config[_-]file/,
  wantsEmpty: { why: 'initdb refuses a directory that is not empty', variable: 'PGDATA' },
  privateFolder: {
    startedBy: linear(/(?:^|[\r\n;&]|\s-\w*c|\bexec|\bgosu \S+)\s*(?:\S*\/bin\/)?(?:postgres(?:\s|$)|pg_ctl\s)/),
    error: 'data directory has invalid permissions',
    source: 'src/backend/utils/init/miscinit.c: checkDataDir; docker-entrypoint.sh: docker_create_db_directories',
  },
  folders: [{ path: '/var/lib/postgresql/data', volume: '/var/lib/postgresql/data', movedBy: MOVED_BY }],
  writes: [
    {
      path: '/var/run/postgresql',
      what: 'its socket and lock file',
      movedBy: ['unix_socket_directories', '-k'],
      source: `${DOCKER}, docker-entrypoint.sh: docker_create_db_directories`,
    },
  ],
  requires: [
    {
      oneOf: ['POSTGRES_PASSWORD'],
      unless: /^POSTGRES_HOST_AUTH_METHOD=trust$/m,
      error: 'Database is uninitialized and superuser password is not specified',
      source: `${DOCKER}, docker-entrypoint.sh: docker_verify_minimum_env`,
    },
  ],
  movingTag: {
    matches: /^(?:(?:docker\.io\/)?library\/)?postgres:\d+$/,
    why:
      'the tag moves to the next release, which sorts text differently:' +
      ' queries with existing indexes then miss rows',
    suffix: 'trixie',
    source: 'wiki.postgresql.org/wiki/Locale_data_changes: text is sorted by the C library of the image',
  },
  since: {
    18: {
      refuses: '/var/lib/postgresql/data',
      folders: [{ path: '/var/lib/postgresql/{major}/docker', volume: '/var/lib/postgresql', movedBy: MOVED_BY }],
    },
  },
};

export const POSTGRESQL: Engine = {
  name: 'postgresql',
  imageNames: ['postgres', 'postgresql', 'postgis', 'pgvector', 'timescaledb'],
  programs: ['postgres'],
  source: 'postgresql.org/docs, pg_isready: the port opens at once, and pg_isready fails during recovery',
  probes: [],
  clientPorts: { client: 5432 },
  listens: { settings: ['port', '-p', 'PGPORT', 'POSTGRESQL_PORT_NUMBER'], source: 'postgres --help: -p' },
  preconditions: [
    {
      isSetByEntryPoint: true,
      isOnlyForRoot: true,
      effect: 'refuses to run as root',
      why: 'the command skips the entry point of the image, which creates the database and changes to the user of the server',
      instead: 'move the words of command to the start of args',
      source: 'src/backend/main/main.c: check_root',
    },
  ],
  replicates: /replicat|basebackup|primary_conninfo|standby|repmgr|patroni|stolon|pgpool|pgautofailover|citus/i,
  keepsData: true,
  needsOwner: ALWAYS,
  oneWriter: true,
  failsInRecovery: /^exec [^]*\b(?:pg_isready|psql)\b/,
  shutdown: {
    seconds: 30,
    otherwise: 'it is killed in the middle of its shutdown, and replays its log at the next start',
    source: 'postgresql.org/docs, "Starting the Database Server": even 90 seconds may not be enough',
  },
  upgrades: {
    formatParts: { 0: 2, 10: 1 },
    up: {
      otherwise: 'the new server refuses the old data: "database files are incompatible with server"',
      instead: 'pg_dumpall and restore into a new StatefulSet, or run pg_upgrade on the volumes',
    },
    down: 'the old server refuses the new data: "database files are incompatible with server"',
    source: 'the error of the server; the file PG_VERSION in the data directory',
  },
  sortsByCLibrary: {
    why: 'queries with existing indexes can miss rows, and unique indexes accept duplicates',
    mend: 'reindexdb --all, and from 15 on ALTER DATABASE ... REFRESH COLLATION VERSION for each database',
    unless: /--(?:no-locale|(?:locale|lc-collate)[= ](?:C|POSIX)(?![\w.])|locale-provider[= ]builtin)/,
    source: 'wiki.postgresql.org/wiki/Locale_data_changes; postgresql.org/docs, ALTER COLLATION, Notes',
  },
  standbySettings: {
    names: [
      'max_connections',
      'max_worker_processes',
      'max_wal_senders',
      'max_prepared_transactions',
      'max_locks_per_transaction',
    ],
    // The start script of `Engine.postgresql` reads them from the copied data.
    unless: /pg_controldata/,
    source: 'postgresql.org/docs, "Hot Standby", Administrator\'s Overview',
  },
  lastingSettings: [
    {
      what: 'user, password, database and the options of initdb',
      name: /^POSTGRES(?:QL)?_(?:POSTGRES_PASSWORD|PASSWORD|USER|USERNAME|DB|DATABASE|INITDB_ARGS)$/,
      ifChanged: 'ignored',
      unset: '',
      instead: 'change it with SQL too (ALTER ROLE, CREATE DATABASE), before clients get the new value',
      source: 'github.com/docker-library/docs, postgres: Environment Variables; bitnami/containers, postgresql, README',
    },
  ],
  onFileShares: {
    why: 'it must own its directory and set its mode, and most shares refuse chown or chmod, so that initdb fails',
    source: `${DOCKER}, issues 235 (Azure Files) and 792 (NFS)`,
  },
  memory: [{ settings: ['shared_buffers'], unit: '8k', source: 'postgres --describe-config: shared_buffers' }],
  sharedMemory: {
    above: [
      // A parallel hash join may take twice as much in each of three processes.
      { settings: ['work_mem'], unit: '1k', value: '10M' },
      { settings: ['maintenance_work_mem'], unit: '1k', value: '64M' },
      { settings: ['max_parallel_workers_per_gather'], value: '7' },
      // A server for tables that are large enough to be read in parallel.
      { settings: ['shared_buffers'], unit: '8k', value: '1G' },
    ],
    unless: /^dynamic_shared_memory_type=(?:mmap|sysv)|^max_parallel_workers(?:_per_gather)?=0$/m,
    why: 'parallel queries and index builds fail with "could not resize shared memory segment"',
    source: 'github.com/docker-library/docs, postgres: Caveats',
  },
  ipv6: {
    settings: ['listen_addresses'],
    instead: 'listen_addresses=*',
    source: 'postgres --describe-config: listen_addresses',
  },
  privateFile: {
    what: 'TLS key',
    settings: ['ssl_key_file', 'POSTGRESQL_TLS_KEY_FILE'],
    if: /^(?:ssl|POSTGRESQL_ENABLE_TLS)=(?:on|true|yes|1)$/im,
    allowsGroup: true,
    error: 'private key file has group or world access',
    source: 'src/backend/libpq/be-secure-common.c: check_ssl_key_file_permissions',
  },
  reloadCertificates: {
    command: 'SELECT pg_reload_conf()',
    matches: /pg_reload_conf|pg_ctl\b.{0,80}reload/,
    source: 'postgres --describe-config: ssl_cert_file has the context sighup',
  },
  images: [
    bitnami('postgresql', {
      movedBy: MOVED_BY,
      onlyItsOwn: 'Bitnami keeps postgresql.conf outside of the data, and other images do not start without it',
      requires: [passwordOfBitnami('POSTGRESQL_PASSWORD', 'POSTGRES_PASSWORD')],
    }),
    OFFICIAL,
    {
      ...OFFICIAL,
      repository: /^postgis\/postgis$/,
      example: 'postgis/postgis:17-3.5',
      amd64Only: { source: 'github.com/postgis/docker-postgis, README: Supported architecture' },
    },
  ],
};
