/** MySQL, its fork MariaDB, and both with Galera. */
import { bitnami, passwordOfBitnami } from './bitnami';
import { READY_PEERS } from '../../cluster/problem';
import type { Engine, LastingSetting } from '../engine';
import { ALWAYS } from '../fact';
import type { VersionFacts } from '../image';

const REPLICATION =
  /replicat|replica_|slave|master|source_host|gtid|xtrabackup|mariabackup|\bclone\b|wsrep|galera|innodb.?cluster/i;

const MOVED_BY = ['datadir', 'DB_DATA_DIR'];
const NEW_SET = 'keep it, or dump the data and restore them into a new StatefulSet';

const LASTING: readonly LastingSetting[] = [
  {
    what: 'users, passwords and database',
    name: /^(?:MYSQL|MARIADB)_(?:ROOT_)?(?:PASSWORD|USER|DATABASE)$/,
    ifChanged: 'ignored',
    unset: '',
    instead: 'change it with SQL too (ALTER USER, CREATE DATABASE), before clients get the new value',
    source: 'github.com/docker-library/docs, mysql and mariadb: Environment Variables',
  },
  {
    what: 'innodb_page_size',
    name: /(?:^|\.)innodb[_-]page[_-]size$/,
    ifChanged: 'refused',
    why: 'the data files have pages of the old size, and the server refuses another',
    instead: NEW_SET,
    source: 'dev.mysql.com, "InnoDB Startup Options"',
  },
  {
    what: 'lower_case_table_names',
    name: /(?:^|\.)lower[_-]case[_-]table[_-]names$/,
    ifChanged: 'refused',
    why: 'the data have the old value: "Different lower_case_table_names settings for server and data dictionary"',
    instead: NEW_SET,
    source: 'dev.mysql.com, "Identifier Case Sensitivity"',
  },
];

const INNODB = {
  programs: ['mysqld', 'mariadbd'],
  clientPorts: { client: 3306 },
  listens: {
    settings: ['port', '-P', 'MYSQL_TCP_PORT', 'MYSQL_PORT_NUMBER', 'MARIADB_PORT_NUMBER'],
    also: [4444, 4567, 4568, 33060, 33061, 33062],
    source: 'mysqld --verbose --help: port, mysqlx-port and admin-port; the ports of Galera',
  },
  preconditions: [
    {
      // The my.cnf of MySQL's image names a user.
      if: /^\S*mariadb:(?:1[1-9]|latest|lts)/,
      unless: /^(?:user|u\w*)=/m,
      isSetByEntryPoint: true,
      isOnlyForRoot: true,
      effect: 'refuses to run as root',
      why: 'the command skips the entry point of the image, which creates the database and changes to the user of the server',
      instead: 'move the words of command to the start of args',
      source: 'sql/mysqld.cc: check_user',
    },
  ],
  keepsData: true,
  memory: [{ settings: ['innodb_buffer_pool_size'], source: 'mysqld --verbose --help: innodb-buffer-pool-size' }],
  ipv6: { settings: ['bind_address'], instead: '--bind-address=*', source: 'mysqld --verbose --help: bind-address' },
  onFileShares: {
    why: 'InnoDB relies on file locks, and the entry point changes the owner of its directory',
    source: 'MariaDB/mariadb-docker#153 and Azure/AKS#3073; docker-library/mysql, docker-entrypoint.sh',
  },
} satisfies Partial<Engine>;

const SINGLE_PRIMARY = {
  ...INNODB,
  probes: [],
  replicates: REPLICATION,
  quorum: { if: /group.replication.group.seeds|wsrep.cluster.address/i },
  oneWriter: true,
  lastingSettings: LASTING,
  memberId: {
    settings: ['server_id'],
    if: /log.bin|gtid|relay.log/i,
    from: 'ordinal + 1',
    why: 'a replica stops when its source has the same server id',
    source: 'the error of mysqld 8.4, "source and replica have equal MySQL server ids"',
  },
  shutdown: {
    seconds: 30,
    otherwise: 'it is killed in the middle of its shutdown, and replays its log at the next start',
    source: 'dev.mysql.com, "The Server Shutdown Process"',
  },
} satisfies Partial<Engine>;

const officialImage = (source: string): VersionFacts & { readonly source: string } => ({
  source: `${source}: VOLUME and useradd`,
  user: 999,
  startsAsRoot: true,
  configuredBy: /--defaults-(?:extra-)?file/,
  folders: [{ path: '/var/lib/mysql', volume: '/var/lib/mysql', movedBy: ['datadir'] }],
  writes: [
    { path: '/var/run/mysqld', what: 'its socket and lock file', movedBy: ['socket'], source: `${source}: Dockerfile` },
    { path: '/tmp', what: 'temporary files', movedBy: ['tmpdir', 'TMPDIR'], source: 'mysqld --verbose --help: tmpdir' },
  ],
});

const NO_PASSWORD = 'Database is uninitialized and password option is not specified';
const PASSWORDS = ['MYSQL_ROOT_PASSWORD', 'MYSQL_ALLOW_EMPTY_PASSWORD', 'MYSQL_RANDOM_ROOT_PASSWORD'];

export const MYSQL: Engine = {
  name: 'mysql',
  imageNames: ['mysql', 'mysql-server', 'percona', 'percona-server'],
  ...SINGLE_PRIMARY,
  refusesDataOf: {
    engine: 'mariadb',
    since: '10.2',
    why: 'MySQL cannot read the files of MariaDB',
    source: 'MariaDB has a redo log of its own from 10.2 on',
  },
  failsInRecovery: /^tcp |^exec [^]*\b(?:mysqladmin|mysql)\s/,
  upgrades: {
    // Error MY-013171: up to 8.0.34 also between patch releases.
    formatParts: { '0': 2, '8.0': 3, '8.0.35': 2 },
    up: {
      from: { '5.6': '5.5', '5.7': '5.6', '8.0': '5.7', '8.1': '8.0', '9.0': '8.4', '26.7': '9.7' },
      otherwise: 'the new server does not start with data from before the last LTS series',
    },
    down: 'the older server refuses the data: "Downgrade is not supported"',
    source: 'dev.mysql.com, "Upgrade Paths" (8.0, 9.7 and 26.10) and "Downgrading MySQL" (8.0 and 8.4)',
  },
  reloadCertificates: {
    command: 'ALTER INSTANCE RELOAD TLS',
    matches: /RELOAD TLS/i,
    source: 'the help tables of MySQL 8.4: ALTER INSTANCE',
  },
  images: [
    bitnami('mysql', { movedBy: MOVED_BY, requires: [passwordOfBitnami('MYSQL_ROOT_PASSWORD')] }),
    {
      repository: /^library\/mysql$/,
      example: 'mysql:8.4.3',
      ...officialImage('github.com/docker-library/mysql'),
      // sql/sql_initialize.cc: from 8.0 on, it ignores lost+found.
      wantsEmpty: {
        why: 'mysqld --initialize refuses a directory that is not empty',
        unless: /ignore[-_]db[-_]dirs?\W{1,5}lost\+found/,
      },
      since: { 8: { wantsEmpty: undefined } },
      requires: [
        {
          oneOf: PASSWORDS,
          error: NO_PASSWORD,
          source: 'github.com/docker-library/mysql, docker-entrypoint.sh: docker_verify_minimum_env',
        },
      ],
      refusesValues: [
        {
          variable: 'MYSQL_USER',
          value: /^root$/,
          why: 'the entry point creates a regular user of that name, and root exists already',
          instead: 'remove MYSQL_USER and MYSQL_PASSWORD, or name another user',
          source: 'github.com/docker-library/mysql, docker-entrypoint.sh: docker_verify_minimum_env',
        },
      ],
      ignores: {
        variables: {
          MARIADB_DATABASE: 'MYSQL_DATABASE',
          MARIADB_USER: 'MYSQL_USER',
          MARIADB_PASSWORD: 'MYSQL_PASSWORD',
        },
        source: 'github.com/docker-library/mysql, docker-entrypoint.sh: docker_setup_env',
      },
      amd64Only: {
        before: '8.0.29',
        except: /^8\..*-oracle/,
        source: 'github.com/docker-library/official-images, the history of library/mysql',
      },
    },
    {
      repository: /^library\/percona$/,
      example: 'percona:8.0',
      source: 'github.com/docker-library/official-images, library/percona',
      folders: [],
      amd64Only: { source: 'github.com/docker-library/official-images, library/percona' },
    },
  ],
};

const STATE_TRANSFER = {
  why: 'a member that needs a full state transfer (SST) may not get it from a member of the other series, and the rollout then stops',
  first: 'raise gcache.size, so that a restarted member needs only the writes that it has missed',
  source: 'bitnami/charts#29306; mariadb-operator/mariadb-operator#953',
};

export const MARIADB: Engine = {
  name: 'mariadb',
  mixedSeries: { if: /wsrep[_-](?:provider|cluster[_-]address)/, ...STATE_TRANSFER },
  needsOwner: { if: /wsrep[_-](?:provider|cluster[_-]address)/ },
  imageNames: ['mariadb'],
  refusesDataOf: {
    engine: 'mysql',
    since: '8.0',
    why: 'MariaDB cannot read the files of MySQL 8 or later',
    source: 'MySQL 8 keeps its tables in a data dictionary, which MariaDB lacks',
  },
  ...SINGLE_PRIMARY,
  failsInRecovery: /^tcp |^exec [^]*(?:\b(?:mysqladmin|mysql|mariadb-admin|mariadb)\s|\bhealthcheck\.sh\b)/,
  upgrades: {
    formatParts: { 0: 2 },
    down: 'the older server can refuse the data: "Unsupported redo log format"',
    source: 'mariadb.com/docs, "Downgrading between Major Versions of MariaDB"',
  },
  reloadCertificates: {
    command: 'FLUSH SSL',
    matches: /FLUSH[ -](?:LOCAL )?SSL/i,
    source: 'the help tables of MariaDB, fill_help_tables.sql: FLUSH SSL, from 10.4 on',
  },
  images: [
    bitnami('mariadb', { movedBy: MOVED_BY, requires: [passwordOfBitnami('MARIADB_ROOT_PASSWORD')] }),
    {
      repository: /^library\/mariadb$/,
      example: 'mariadb:11.4',
      ...officialImage('github.com/MariaDB/mariadb-docker'),
      requires: [
        {
          oneOf: [
            'MARIADB_ROOT_PASSWORD',
            'MARIADB_ROOT_PASSWORD_HASH',
            'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD',
            'MARIADB_RANDOM_ROOT_PASSWORD',
            ...PASSWORDS,
          ],
          error: NO_PASSWORD,
          source: 'github.com/MariaDB/mariadb-docker, docker-entrypoint.sh: docker_verify_minimum_env',
        },
      ],
    },
  ],
};

export const GALERA: Engine = {
  name: 'galera',
  needsOwner: ALWAYS,
  mixedSeries: STATE_TRANSFER,
  imageNames: ['mysql-galera', 'percona-xtradb-cluster'],
  ...INNODB,
  quorum: ALWAYS,
  probes: [],
  byHand: {
    event: 'all members of a Galera cluster crash',
    effect: 'none of them starts',
    action: 'set safe_to_bootstrap: 1 in grastate.dat of the one with the highest seqno',
    source: 'galeracluster.com, "Restarting the Cluster"',
  },
};

export const MARIADB_GALERA: Engine = {
  ...GALERA,
  name: 'mariadb-galera',
  imageNames: ['mariadb-galera'],
  source: 'github.com/bitnami/charts, mariadb-galera, README: the node with safe_to_bootstrap starts first',
  probes: [
    {
      matches: /\b(mysqladmin|mariadb-admin|mysql|mariadb|healthcheck\.sh|tcp 3306)\b/,
      model: READY_PEERS,
      why: 'after a stop of all nodes only the last one to stop starts by itself',
    },
  ],
  images: [bitnami('mariadb-galera', { folder: 'mariadb/data', movedBy: MOVED_BY })],
};
