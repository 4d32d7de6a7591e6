/**
 * https://www.postgresql.org/docs/current/runtime-config.html. Timeouts and other defaults of sessions are missing where
 * the scripts override them: constructs/engines/postgresql/server/own-session.sh.
 */
import { type Hazard, type HazardTable, isLimitBelow, matches, needing, unless, type ValueTest } from './hazard';
import { withUnderscores } from '../parameters/dialect';
import { isFalse, parseNumber } from '../parameters/postgresql';

const isTrue = matches(/^(on|t|tr|tru|true|y|ye|yes|1)$/);
const isNotEmpty = unless(/^$/);

/** A `ValueTest` gets the units of sizes in lower case. */
const inUnit =
  (unit?: string) =>
  (value: string): number =>
    parseNumber(
      value.replace(/[kmgt]?b$/, (size) => (size === 'kb' ? 'kB' : size.toUpperCase())),
      unit,
    );

const isBelow =
  (least: number, unit?: string): ValueTest =>
  (value) =>
    inUnit(unit)(value) >= 0 && inUnit(unit)(value) < least;

const isOffOrAbove =
  (most: number, unit: string): ValueTest =>
  (value) =>
    inUnit(unit)(value) === 0 || inUnit(unit)(value) > most;

const DURABILITY: readonly Hazard[] = [
  {
    names: 'fsync',
    risks: ['corrupts', 'unsynced'],
    when: isFalse,
    harm: 'a power cut or a crash of the node can corrupt the whole database',
  },
  {
    names: 'full_page_writes',
    risks: ['corrupts'],
    when: isFalse,
    harm: 'a power cut can leave torn pages that no recovery repairs, and pg_rewind refuses to run',
    advice: "leave full_page_writes out. For less WAL, set wal_compression to 'on'",
  },
  {
    names: 'synchronous_commit',
    risks: ['unwritten', 'unreplicated'],
    when: isFalse,
    needs: ['isOwn'],
    harm: 'a crash or a failover loses the last acknowledged commits',
    advice: 'leave synchronous_commit out, and use SET LOCAL in the transactions that may be lost',
  },
  {
    names: 'synchronous_commit',
    risks: ['unreplicated'],
    when: matches(/^local$/),
    needs: ['hasFailover', 'hasReplicas'],
    harm: 'commits wait for no standby, so a failover loses the last acknowledged commits',
  },
  {
    names: 'synchronous_commit',
    risks: ['unsynced'],
    when: matches(/^remote_write$/),
    needs: ['hasFailover', 'hasReplicas'],
    harm: 'the standby answers before it has flushed a commit, so a failover after a power cut can lose that commit',
  },
  {
    names: 'data_sync_retry',
    risks: ['corrupts'],
    when: isTrue,
    harm: 'Linux drops the pages of a failed fsync, so the retry succeeds although the data are lost',
  },
  {
    names: 'zero_damaged_pages ignore_checksum_failure ignore_invalid_pages',
    risks: ['corrupts'],
    when: isTrue,
    harm: 'the server goes on past damaged pages, so lost or wrong rows spread without an error',
    advice: 'set it only while you rescue data, after a copy of the volume',
  },
  {
    names: 'session_replication_role',
    risks: ['noBackups'],
    when: matches(/^replica$/),
    harm: 'no session checks foreign keys or fires triggers, and a dump with orphaned rows cannot be restored',
    advice: 'use SET in the session that needs it',
  },
  {
    names: 'autovacuum track_counts',
    when: isFalse,
    needs: ['isOwn'],
    harm: 'tables are vacuumed only to prevent a wraparound, so dead rows fill the volume',
    advice: 'leave it out, and set autovacuum_enabled on single tables',
  },
  {
    names: 'data_directory',
    risks: ['unknown'],
    needs: ['isOwn'],
    harm: 'the scripts create, copy and back up the directory PGDATA, and no other',
  },
];

const BACKUPS: readonly Hazard[] = [
  {
    names: 'archive_mode',
    risks: ['noBackups'],
    when: isFalse,
    needs: ['archivesWal'],
    harm: 'no WAL is archived, so no later point in time can be restored',
  },
  {
    names: 'archive_mode',
    risks: ['noBackups'],
    when: isTrue,
    needs: ['archivesWal', 'hasFailover', 'hasReplicas'],
    harm: 'standbys archive nothing, so a failover can leave a gap in the archived WAL',
  },
  {
    names: 'archive_command',
    risks: ['noBackups'],
    when: unless(/\/(pgbackrest-push|archive)\.sh %p/),
    needs: ['archivesWal'],
    harm: 'it replaces the command that archives the WAL, so no later point in time can be restored',
  },
  {
    names: 'archive_library',
    risks: ['noBackups'],
    when: isNotEmpty,
    needs: ['archivesWal'],
    harm: 'it stops the command that archives the WAL, so no later point in time can be restored',
  },
  {
    names: 'archive_timeout',
    when: isOffOrAbove(300, 's'),
    needs: ['archivesWal'],
    harm: 'a quiet database keeps its last commits out of the archive for longer, and loses them with its volumes',
    advice: 'leave archive_timeout out, or write a time of at most 5min',
  },
  {
    names: 'client_encoding',
    risks: ['noBackups'],
    when: unless(/^(utf[-_]?8|unicode|sql_ascii)$/),
    needs: ['isOwn'],
    harm: 'dumps use that encoding, and fail at the first character that it lacks',
    advice: "set it for the application's role, with ALTER ROLE",
  },
];

const REPLICATION: readonly Hazard[] = [
  {
    names: 'default_transaction_isolation',
    when: matches(/^serializable$/),
    needs: ['hasReplicas'],
    harm: 'a standby refuses serializable transactions, so queries through the read-only Service fail',
    advice: "set it for the application's role, with ALTER ROLE",
  },
  {
    names: 'hot_standby',
    risks: ['noFailover'],
    when: isFalse,
    needs: ['hasReplicas'],
    harm: 'standbys accept no connection, and never become ready',
  },
  {
    names: 'max_standby_(streaming|archive)_delay',
    risks: ['noFailover'],
    when: matches(/^-/),
    needs: ['hasReplicas'],
    harm: 'one query on a standby can stop its replay forever, which fills its volume and holds up its promotion',
    advice: 'write the time that your longest query needs',
  },
  {
    names: 'recovery_min_apply_delay',
    when: isLimitBelow(Infinity, inUnit('ms')),
    needs: ['hasReplicas'],
    harm: 'it delays all standbys, so none has the latest commits for its readers or for a takeover',
  },
  {
    names: 'recovery_target(_lsn|_name|_time|_xid)? promote_trigger_file',
    when: isNotEmpty,
    needs: ['hasReplicas'],
    harm: 'standbys can stop following the primary',
    advice: 'leave it out. To restore a point in time, use initialData',
  },
  {
    names: 'primary_slot_name',
    when: isNotEmpty,
    needs: ['hasReplicas'],
    harm: 'nothing creates that slot, and only one standby could use it',
  },
  {
    names: 'wal_(sender|receiver)_timeout tcp_user_timeout',
    risks: ['unreplicated'],
    when: isLimitBelow(2000, inUnit('ms')),
    needs: ['hasReplicas'],
    harm: 'a short stall disconnects the standbys, and commits are then only on the primary',
    advice: 'write at least 2s. A number without a unit means milliseconds',
  },
  {
    names: 'wal_sender_timeout',
    when: isOffOrAbove(60_000, 'ms'),
    needs: ['hasFailover', 'hasReplicas'],
    harm: 'when the node of the synchronous standby is lost, commits can hang for minutes',
    advice: 'leave wal_sender_timeout out. A subscriber can set it in the options of its connection',
  },
  {
    names: 'wal_retrieve_retry_interval',
    risks: ['unreplicated'],
    when: isOffOrAbove(60_000, 'ms'),
    needs: ['hasReplicas'],
    harm: 'a standby waits that long before it reconnects, and commits are meanwhile only on the primary',
  },
  {
    names: 'max_slot_wal_keep_size',
    when: matches(/^-/),
    needs: ['isOwn'],
    harm: 'a slot without a reader keeps WAL until the volume is full, which stops the primary',
    advice: 'write a size that the volume has room for',
  },
  {
    names: 'update_process_title',
    when: isFalse,
    needs: ['hasFailover', 'hasReplicas'],
    harm: 'a standby that needs WAL which the primary has removed is not noticed, and not rebuilt',
  },
];

const ACCESS: readonly Hazard[] = [
  {
    names: 'transaction_timeout idle_session_timeout',
    when: isLimitBelow(1000, inUnit('ms')),
    needs: ['isOwn'],
    harm: 'it can end the sessions of probes and backups before they have lifted it',
    advice: 'write at least 1s. A number without a unit means milliseconds',
  },
  {
    names: 'default_transaction_read_only',
    risks: ['unknown'],
    when: isTrue,
    needs: ['isOwn'],
    harm: 'it also holds on the primary, where migrations then fail',
    advice: 'leave it out, and give the application Access.READ_ONLY',
  },
  {
    names: '(pre|post)_auth_delay',
    risks: ['unknown'],
    when: isLimitBelow(Infinity, inUnit('s')),
    needs: ['isOwn'],
    harm: 'it delays each connection, so probes and health checks time out',
  },
  {
    names: 'temp_file_limit',
    when: isBelow(4096, 'kB'),
    needs: ['isOwn'],
    harm: 'the queries of health checks and backups fail as soon as they exceed work_mem',
    advice: 'write at least 4MB. A number without a unit means kB',
  },
  {
    names: 'ignore_system_indexes',
    when: isTrue,
    needs: ['isOwn'],
    harm: 'each query scans the catalogs and gets warnings, which the scripts take for errors',
  },
  {
    names: 'client_min_messages',
    when: matches(/^debug/),
    needs: ['isOwn'],
    harm: 'each new session gets messages, which the scripts take for errors',
    advice: 'use SET in the session that needs it',
  },
  {
    names: 'superuser_reserved_connections',
    risks: ['unknown'],
    when: isBelow(1),
    needs: ['isOwn'],
    harm: 'clients can take all connections, which locks out the health checks and the scripts of the pod',
  },
  {
    names: 'db_user_namespace',
    when: isTrue,
    needs: ['isOwn'],
    harm: 'no existing role can log in under its name',
  },
  ...Object.entries({
    port: /^5432$/,
    listen_addresses: /\*|0\.0\.0\.0|::(,|$)/,
    unix_socket_directories: /\/run\/postgresql/,
  }).map(([names, expected]): Hazard => ({
    names,
    risks: ['unknown'],
    when: unless(expected),
    needs: ['isOwn'],
    harm: 'probes, standbys and backups look for the server at its default address',
  })),
  {
    names: 'hba_file ident_file',
    risks: ['unknown'],
    when: unless(/^\/etc\/postgresql-configuration\//),
    needs: ['isOwn'],
    harm: 'it replaces the rules by which the scripts, the standbys and the backups log in',
    advice: "leave it out, or keep all lines of the library's file in your file",
  },
];

/** CMDLINE_OPTIONS in patroni/postgresql/config.py */
const PATRONI_MINIMUMS = {
  max_connections: 25,
  max_locks_per_transaction: 32,
  max_replication_slots: 4,
  max_wal_senders: 3,
  max_worker_processes: 2,
};

/** transform_postgresql_parameter_value in patroni/postgresql/validator.py */
const PATRONI: readonly Hazard[] = [
  {
    names: `archive_cleanup_command primary_(conninfo|slot_name) promote_trigger_file restore_command
      recovery_(end_command|min_apply_delay|target.*) synchronous_standby_names`,
    harm: 'Patroni manages recovery and replication itself, and ignores this parameter',
  },
  {
    names: 'config_file',
    risks: ['unknown'],
    harm: 'Patroni writes the settings of replication into the postgresql.conf of the data directory',
    advice: 'write the settings of that file as parameters',
  },
  {
    names: '(log|client)_min_messages log_min_error_statement',
    when: matches(/^debug$/),
    harm: 'Patroni does not know that spelling, and leaves the parameter out',
    advice: 'write debug2',
  },
  ...Object.entries(PATRONI_MINIMUMS).map(([names, least]) => ({
    names,
    when: isBelow(least),
    harm: 'Patroni ignores such a low value, and uses its default',
    advice: `write at least ${least}`,
  })),
];

export const POSTGRESQL_HAZARDS: HazardTable = {
  normalize: (assignment) => [withUnderscores(assignment)],
  hazards: [...needing(['hasFailover'], PATRONI), ...DURABILITY, ...BACKUPS, ...REPLICATION, ...ACCESS],
};
