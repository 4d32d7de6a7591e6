import { EXPORTER_ACCOUNT, OWN_ACCOUNTS } from './protocol';
import { DatabaseTask } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { scratchOptions } from '../../toolkit/dumps/backup-task';

/** The programs and statements in which MariaDB and MySQL differ, as values of scripts. */
export type Dialect = {
  readonly server: string;
  readonly client: string;
  /** The program that creates a data folder, and its options. */
  readonly install: string;
  readonly install_options: string;
  /** Creates the account of the exporter. */
  readonly create_exporter: string;
};

/** The same for replication, in which the releases of MySQL differ too. */
export type ReplicaDialect = {
  readonly dump: string;
  /** The option with which a dump has the statement that sets its position in the binary log. */
  readonly position_option: string;
  /** The beginning of the statement that points a replica to its primary. */
  readonly change: string;
  /** The prefix of the options of that statement. */
  readonly source: string;
  /** Its option for sending a password without TLS. */
  readonly public_key: string;
  /** Its option for connecting again without end. MySQL 8.4 gives up after ten attempts. */
  readonly retries: string;
  /** The threads that have to stop for that statement. Empty for all. */
  readonly threads: string;
  /** The word in START, STOP and SHOW STATUS. */
  readonly replica: string;
};

export const MARIADB_DIALECT: Dialect = {
  server: 'mariadbd',
  client: 'mariadb',
  install: 'mariadb-install-db',
  install_options: '--auth-root-authentication-method=normal --skip-test-db',
  create_exporter:
    `CREATE USER IF NOT EXISTS ${EXPORTER_ACCOUNT} IDENTIFIED VIA unix_socket; ` +
    `GRANT SLAVE MONITOR ON *.* TO ${EXPORTER_ACCOUNT}`,
};

export const MYSQL_DIALECT: Dialect = {
  server: 'mysqld',
  client: 'mysql',
  install: 'mysqld',
  install_options: '--initialize-insecure',
  create_exporter:
    `CREATE USER IF NOT EXISTS ${EXPORTER_ACCOUNT} IDENTIFIED WITH auth_socket; ` +
    `GRANT REPLICATION CLIENT ON *.* TO ${EXPORTER_ACCOUNT}`,
};

/** MariaDB has kept the words that MySQL had before 8.0.26. */
const OLD_WORDS = { position_option: '--master-data', change: 'CHANGE MASTER TO', source: 'MASTER', replica: 'SLAVE' };
const NEW_WORDS = {
  position_option: '--source-data',
  change: 'CHANGE REPLICATION SOURCE TO',
  source: 'SOURCE',
  replica: 'REPLICA',
};

export const MARIADB_REPLICA: ReplicaDialect = {
  dump: 'mariadb-dump',
  ...OLD_WORDS,
  public_key: '',
  retries: '',
  threads: '',
};

export function mysqlReplica(version: string): ReplicaDialect {
  const words = /^(?:5\.|8\.0\.(?:1?\d|2[0-5])\b)/.test(version) ? OLD_WORDS : NEW_WORDS;
  return {
    dump: 'mysqldump',
    ...words,
    public_key: version.startsWith('5.') ? '' : `, GET_${words.source}_PUBLIC_KEY = 1`,
    retries: `, ${words.source}_RETRY_COUNT = 0`,
    threads: 'IO_THREAD',
  };
}

/** The settings that decide whether a server accepts a dump. */
const DUMP_SETTINGS = /^(lower.case.table.names|innodb.(page.size|strict.mode|default.row.format)|plugin.load.*)$/;

export function verifyTask(dialect: Dialect, configuration?: { readonly [name: string]: string }): DatabaseTask {
  const { create_exporter: _exporter, ...programs } = dialect;
  const text = script('mysql/verify.sh', { ...programs, ...OWN_ACCOUNTS });
  return { command: ['bash', '-c', text, 'bash', ...scratchOptions(configuration, DUMP_SETTINGS)] };
}
