/**
 * Options and programs that a release no longer has. The options of MySQL and PostgreSQL are the differences between
 * the lists that real servers print (`mysqld --verbose --help`, `postgres --describe-config`), without names that
 * clients have too. test/engines/dropped-options.suite.ts gives each option to a real server.
 */
import type { Engine } from './engine';
import type { Fact } from './fact';
import { repositoryOf, versionOf } from './reference';
import { compared, parsed } from './versions';

export interface DroppedOptions {
  readonly engine: string;
  /** The first release that is known to refuse them. */
  readonly since: string;
  readonly names: readonly string[];
}

const dropped = (engine: string, since: string, names: string): DroppedOptions => ({
  engine,
  since,
  names: names.split(/\s+/),
});

export const DROPPED_OPTIONS: readonly DroppedOptions[] = [
  dropped(
    'mysql',
    '8.0',
    `date_format datetime_format des_key_file ignore_builtin_innodb ignore_db_dir innodb_checksums innodb_file_format
    innodb_file_format_check innodb_file_format_max innodb_large_prefix innodb_locks_unsafe_for_binlog
    innodb_stats_sample_pages innodb_support_xa innodb_undo_logs log_builtin_as_identified_by_password log_warnings
    max_tmp_tables multi_range_count old_passwords query_cache_limit query_cache_min_res_unit query_cache_size
    query_cache_type query_cache_wlock_invalidate show_compatibility_56 sync_frm temp_pool time_format`,
  ),
  dropped(
    'mysql',
    '8.0.33',
    `internal_tmp_disk_storage_engine log_syslog log_syslog_facility log_syslog_include_pid log_syslog_tag
    metadata_locks_cache_size metadata_locks_hash_instances myisam_repair_threads`,
  ),
  dropped(
    'mysql',
    '8.4',
    `abort_slave_event_count admin_ssl avoid_temporal_upgrade binlog_transaction_dependency_tracking
    character_set_client_handshake skip_character_set_client_handshake default_authentication_plugin
    disconnect_slave_event_count expire_logs_days log_bin_use_v1_row_events master_info_file master_info_repository
    no_dd_upgrade old_style_user_limits relay_log_info_file relay_log_info_repository show_old_temporals
    skip_host_cache slave_rows_search_algorithms transaction_write_set_extraction`,
  ),
  dropped('mysql', '9.0', 'mysql_native_password'),
  dropped(
    'mysql',
    '9.7',
    `innodb_log_file_size innodb_log_files_in_group innodb_undo_tablespaces mysql_native_password_proxy_users
    replica_parallel_type slave_parallel_type temptable_use_mmap`,
  ),
  dropped('postgresql', '13', 'wal_keep_segments'),
  dropped('postgresql', '14', 'operator_precedence_warning vacuum_cleanup_index_scale_factor'),
  dropped('postgresql', '15', 'stats_temp_directory'),
  dropped('postgresql', '16', 'force_parallel_mode promote_trigger_file vacuum_defer_cleanup_age'),
  dropped('postgresql', '17', 'db_user_namespace old_snapshot_threshold trace_recovery_messages'),
  dropped('mongodb', '4.2', '--smallfiles --noprealloc'),
  dropped('mongodb', '7.0', '--journal --nojournal storage.journal.enabled'),
  dropped('etcd', '3.6', '--enable-v2 --proxy'),
];

export const SUCCESSORS: ReadonlyMap<string, string> = new Map([
  ['default_authentication_plugin', 'mysql_native_password=ON, which only 8.4 has,'],
  ['expire_logs_days', 'binlog_expire_logs_seconds'],
  ['skip_host_cache', 'host_cache_size=0'],
  ['innodb_log_file_size', 'innodb_redo_log_capacity'],
  ['wal_keep_segments', 'wal_keep_size'],
]);

interface RenamedPrograms extends Fact {
  readonly repository: RegExp;
  readonly since: string;
  readonly names: readonly (readonly [old: string, successor: string])[];
}

const RENAMED_PROGRAMS: readonly RenamedPrograms[] = [
  {
    repository: /^library\/mariadb$/,
    since: '11',
    names: [
      ['mysql', 'mariadb'],
      ['mysqladmin', 'mariadb-admin'],
      ['mysqld', 'mariadbd'],
      ['mysqldump', 'mariadb-dump'],
      ['mysql_upgrade', 'mariadb-upgrade'],
    ],
    source: 'mariadb-operator/mariadb-operator#163',
  },
  {
    repository: /^(?:library\/mongo|bitnami(?:legacy)?\/mongodb)$/,
    since: '6',
    names: [['mongo', 'mongosh']],
    source: 'the packages of MongoDB have no legacy shell from 6.0 on',
  },
];

/** False for a tag such as `latest`, of which a node may have any release. */
export function isAtLeast(image: string, release: string): boolean {
  const version = versionOf(image);
  return version !== undefined && compared(version, parsed(release)) >= 0;
}

export const droppedOptionsOf = ({ name }: Engine, image: string): string[] =>
  DROPPED_OPTIONS.filter(({ engine, since }) => engine === name && isAtLeast(image, since)).flatMap(
    ({ names }) => names,
  );

export const renamedProgramsOf = (image: string): RenamedPrograms['names'] =>
  RENAMED_PROGRAMS.find(({ repository, since }) => repository.test(repositoryOf(image)) && isAtLeast(image, since))
    ?.names ?? [];
