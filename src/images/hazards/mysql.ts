/**
 * The system variables of MySQL and MariaDB. Defaults of sessions are missing where the scripts override them:
 * constructs/engines/mysql/own-session.sh.
 */
import { type Hazard, type HazardTable, isLimitBelow, matches, needing, unless, type ValueTest } from './hazard';
import { type Assignment, withUnderscores } from '../parameters/dialect';
import { parseInteger } from '../parameters/mysql';

/** An option without a value is switched on. */
const isOn = matches(/^(on|true|1|)$/);
const isOff = matches(/^(off|false|no|0+)$/);
const isNotOne: ValueTest = (value) => parseInteger(value) !== 1;
const isBelow = (least: number): ValueTest => isLimitBelow(least, parseInteger);

/** Names whose `skip` is no modifier. */
const WHOLE_NAMES = /^skip_(grant_tables|networking|replica_start|slave_start)$/;

/** https://dev.mysql.com/doc/refman/8.4/en/option-modifiers.html */
function normalize(assignment: Assignment): Assignment[] {
  const [written, value] = withUnderscores(assignment);
  const name = written.replace(/^loose_/, '');
  const [, modifier, plain] = /^(skip|disable|enable)_(.+)$/.exec(name) ?? [];
  if (modifier === undefined || WHOLE_NAMES.test(name)) return [[name, value]];
  // Only the value 0 reverses a modifier.
  return [[plain, (modifier === 'enable') === (value !== '0') ? 'ON' : 'OFF']];
}

const UNFLUSHED = 'commits are acknowledged before they are on the disk, so a power cut loses the last of them';

const DURABILITY: readonly Hazard[] = [
  {
    names: 'innodb_flush_log_at_trx_commit',
    risks: ['unwritten'],
    when: matches(/^\+?0+$/),
    needs: ['isOwn'],
    harm: UNFLUSHED,
  },
  {
    names: 'innodb_flush_log_at_trx_commit',
    risks: ['unsynced'],
    when: matches(/^\+?0*2$/),
    needs: ['isOwn'],
    harm: UNFLUSHED,
  },
  {
    names: 'sync_binlog',
    risks: ['unsynced'],
    when: isNotOne,
    needs: ['isOwn'],
    harm: 'after a power cut, the binary log can lack commits that the tables or the replicas have',
    advice: 'write 1',
  },
  {
    names: 'innodb_doublewrite',
    risks: ['corrupts'],
    when: matches(/^(off|false|no|0|detect_only)$/),
    harm: 'a power cut can leave torn pages that no recovery repairs',
  },
  {
    names: 'innodb_flush_method',
    risks: ['corrupts', 'unsynced'],
    when: matches(/^(nosync|littlesync|2|3)$/),
    harm: 'files are not synced, so a power cut can corrupt the database',
  },
  {
    names: 'debug_no_sync',
    risks: ['corrupts', 'unsynced'],
    when: isOn,
    harm: 'files are not synced, so a power cut can corrupt the database',
  },
  {
    names: 'innodb_force_recovery',
    risks: ['corrupts'],
    when: isBelow(Infinity),
    harm: 'InnoDB skips parts of its recovery and may refuse writes, and from 4 on it can corrupt its files',
    advice: 'set it only while you rescue data, after a copy of the volume',
  },
  {
    names: '(default|enforce)_storage_engine',
    risks: ['unreplicated', 'unsynced', 'noBackups'],
    when: unless(/^(innodb)?$/),
    needs: ['isOwn'],
    harm: 'only tables of InnoDB are consistent in a backup, and replicated by a group or by Galera',
  },
  {
    names: 'datadir innodb_(data_home_dir|log_group_home_dir|undo_directory)',
    risks: ['corrupts'],
    when: matches(/^\/(tmp|dev\/shm|run)(\/|$)/),
    needs: ['isOwn'],
    harm: 'that directory is lost with the pod',
  },
];

const REPLICATION: readonly Hazard[] = [
  {
    names: 'binlog_(do|ignore)_db replicate_(wild_)?(do|ignore|rewrite)_(db|table)',
    risks: ['unreplicated', 'noBackups'],
    harm: 'the other servers then lack writes, and backups read from any server',
  },
  {
    names: '(replica|slave)_skip_errors',
    risks: ['unreplicated', 'noBackups'],
    when: unless(/^(off)?$/),
    harm: 'a replica skips the writes that fail, and backups read from any server',
  },
  {
    names: '(replica|slave)_exec_mode binlog_error_action',
    risks: ['unreplicated', 'noBackups'],
    when: matches(/^i/),
    harm: 'the servers can diverge without an error, and backups read from any server',
  },
  {
    names: 'binlog_format wsrep_forced_binlog_format',
    risks: ['unreplicated'],
    when: matches(/^(s|1$)/),
    harm: 'a statement can change other rows on a replica than on the primary',
    advice: 'write ROW',
  },
  { names: 'skip_(replica|slave)_start', when: isOn, harm: 'a replica that restarts does not follow its primary' },
  {
    names: 'autocommit',
    risks: ['unknown'],
    when: isOff,
    harm: 'the statements by which a server joins or copies another server may never be committed',
    advice: "switch autocommit off in the application's driver",
  },
  {
    names: 'binlog_expire_logs_seconds',
    when: isBelow(600),
    harm: 'a server that restarts can miss a binary log, and then needs a full copy',
    advice: 'write at least 600',
  },
];

const MEMBERSHIP = 'the scripts that start the cluster and replace its primary rely on the value of the library';

const FAILOVER: readonly Hazard[] = [
  {
    names: 'wsrep_on',
    risks: ['unreplicated', 'noBackups'],
    when: isOff,
    harm: 'each server keeps its writes to itself',
    advice: 'write wsrep_on=ON',
  },
  {
    names: 'wsrep_provider',
    risks: ['unreplicated', 'noBackups'],
    when: matches(/^(none)?$/),
    harm: 'each server keeps its writes to itself',
  },
  {
    names: 'wsrep_osu_method',
    risks: ['unreplicated'],
    when: matches(/^(r|1$)/),
    harm: 'migrations and new users reach only one server',
    advice: 'use SET in the session that needs it',
  },
  {
    names: 'wsrep_provider_options',
    risks: ['unreplicated'],
    when: matches(/pc\.(ignore_sb|ignore_quorum|bootstrap) *= *(true|yes|on|1)/),
    harm: 'a server without a majority goes on taking writes, so the data can split',
    advice: 'leave pc.ignore_sb, pc.ignore_quorum and pc.bootstrap out',
  },
  {
    names: 'group_replication_bootstrap_group wsrep_new_cluster',
    risks: ['unreplicated'],
    when: isOn,
    harm: 'each server can start a cluster of its own, so the data can split',
  },
  { names: 'group_replication_start_on_boot wsrep_desync', risks: ['unknown'], when: isOn, harm: MEMBERSHIP },
  {
    names: 'group_replication_(single_primary_mode|unreachable_majority_timeout)',
    risks: ['unknown'],
    when: isOff,
    harm: MEMBERSHIP,
  },
  {
    names: 'group_replication_force_members wsrep_(cluster_address|node_address|start_position)',
    risks: ['unknown'],
    harm: MEMBERSHIP,
  },
  {
    names: 'group_replication_member_expel_timeout',
    when: (value) => parseInteger(value) > 60,
    harm: 'a lost primary is replaced only after that many seconds',
  },
  {
    names: 'binlog_format',
    risks: ['unreplicated'],
    when: unless(/^(r|2$)/),
    harm: 'a group and Galera replicate only rows',
    advice: 'write ROW',
  },
  {
    names: 'wsrep_max_ws_rows',
    risks: ['noBackups'],
    when: isBelow(1_000_000),
    harm: 'a restore inserts many rows in each transaction, and fails at this limit',
  },
];

const SESSIONS: readonly Hazard[] = [
  {
    names: '(super_|innodb_|transaction_|tx_)?read_only',
    risks: ['unknown'],
    when: isOn,
    harm: 'it also holds on the primary, where passwords, migrations and restores have to write',
    advice: 'leave it out, and give the application Access.READ_ONLY',
  },
  {
    names: 'sql_mode',
    when: matches(/pad_char_to_full_length|empty_string_is_null|oracle/),
    harm: 'that mode changes the answers of system tables, on which accounts, restores and a group rely',
    advice: "set PAD_CHAR_TO_FULL_LENGTH, EMPTY_STRING_IS_NULL or ORACLE only in the application's sessions",
  },
  {
    names: 'offline_mode skip_networking',
    risks: ['unknown'],
    when: isOn,
    harm: 'the pods can be ready while no client gets in',
  },
  { names: 'skip_grant_tables', when: isOn, harm: 'no password is checked, and no account can be changed' },
  {
    names: 'bind_address',
    risks: ['unknown'],
    when: matches(/^(127\.[\d.]+|localhost|::1)$/),
    harm: 'the pods can be ready while no replica or backup gets in',
  },
  {
    names: 'port',
    risks: ['unknown'],
    when: unless(/^330[67]$/),
    harm: 'the Services, the replicas and the backups use the port of the library',
  },
  {
    names: 'default_password_lifetime',
    risks: ['unknown'],
    when: isBelow(Infinity),
    harm: 'the passwords of replication and backups expire too, after that many days',
    advice: 'use ALTER USER ... PASSWORD EXPIRE INTERVAL for the accounts of people',
  },
  {
    names: 'max_execution_time',
    risks: ['noBackups'],
    when: isBelow(Infinity),
    images: /:(5\.7|8\.[01])\b/,
    harm: 'the mysqldump of this release cannot lift it, so backups fail once a table takes that long',
    advice: "use SET in the application's sessions, or MySQL 8.4",
  },
  {
    names: 'max_execution_time',
    when: isBelow(1000),
    harm: 'it can end the queries of probes and health checks',
    advice: 'write at least 1000, which means milliseconds',
  },
  {
    names: 'max_statement_time',
    when: isLimitBelow(1),
    harm: 'it can end the queries of probes and health checks',
    advice: 'write at least 1, which means seconds',
  },
  {
    names: 'wait_timeout net_(read|write)_timeout idle_(readonly_)?transaction_timeout',
    // mariadb-dump cannot change these for its session. With 10, it broke off while a new replica loaded the time zones.
    when: isBelow(30),
    harm: 'a dump or the copy of a server breaks off when it waits that many seconds for its disk',
    advice: 'write at least 30',
  },
  {
    names: 'max_join_size',
    risks: ['noBackups'],
    when: isBelow(2 ** 32 - 1),
    harm: 'a dump can fail once a table has more rows than that',
    advice: "use SET in the application's sessions",
  },
  {
    names: 'max_user_connections',
    when: isBelow(5),
    harm: 'it also limits the accounts of probes, replication and backups, which need several connections',
    advice: 'write at least 5',
  },
  {
    names: 'max_allowed_packet',
    risks: ['noBackups'],
    when: isBelow(2 ** 21),
    harm: 'the statements of a dump can be longer, so its restore fails',
    advice: 'write at least 2M',
  },
];

/** MariaDB runs without the performance schema, and each server of Galera may have the same id. */
const GROUP: readonly Hazard[] = [
  {
    names: 'gtid_mode log_bin log_(replica|slave)_updates performance_schema',
    risks: ['unreplicated'],
    when: isOff,
    harm: 'a group cannot run without it',
  },
  { names: 'server_id', risks: ['unknown'], harm: 'all servers get that id, so they do not recognize each other' },
];

export const MARIADB_HAZARDS: HazardTable = {
  normalize,
  hazards: [
    ...DURABILITY,
    ...needing(['hasReplicas'], REPLICATION),
    ...needing(['hasFailover'], FAILOVER),
    ...needing(['isOwn'], SESSIONS),
  ],
};

export const MYSQL_HAZARDS: HazardTable = {
  normalize,
  hazards: [...MARIADB_HAZARDS.hazards, ...needing(['hasFailover'], GROUP)],
};
