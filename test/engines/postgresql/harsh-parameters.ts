/** Generates a harsh value for each parameter that a running server can reload, from its own pg_settings. */
import { findHazards } from '../../../src/images/hazards';

export const LIST_SETTINGS = `SELECT json_agg(json_build_array(name, vartype, setting, enumvals, min_val))
  FROM pg_settings WHERE context NOT IN ('internal', 'postmaster')`;

type Setting = [name: string, type: string, value: string, values: string[] | null, least: string | null];

/** These only flood the log, need files, or describe the present transaction. */
const LEFT_OUT =
  /^(debug_print|log_|trace_|jit_(debug|dump|prof)|ssl|send_abort|transaction_(iso|read|def)|sync_replication_slots)/;

/** Parameters whose type does not tell a harsh value. */
const CHOSEN = {
  // These two get a warning for the application's sake, and have to leave failover and backups working.
  default_transaction_isolation: 'serializable',
  default_transaction_read_only: 'on',
  search_path: 'nowhere',
  datestyle: 'German, DMY',
  timezone: 'Pacific/Kiritimati',
  extra_float_digits: '-15',
  temp_file_limit: '4MB',
  work_mem: '64kB',
  maintenance_work_mem: '1MB',
  restrict_nonsystem_relation_kind: 'view',
  application_name: 'other',
};

function candidatesFor([name, type, value, values, least]: Setting): string[] {
  if (type === 'bool') return [value === 'on' ? 'off' : 'on'];
  if (type === 'enum') return values!.filter((each) => each !== value);
  if (!name.endsWith('_timeout') || name === 'archive_timeout') return [];
  return [1, 30, 1000, 2000].filter((each) => each >= Number(least)).map(String);
}

/** @param answer the answer of the server to LIST_SETTINGS */
export function harshParameters(answer: string): { [name: string]: string } {
  const setup = { isOwn: true, hasReplicas: true, hasFailover: true, archivesWal: true };
  const settings = (JSON.parse(answer) as Setting[]).filter(([name]) => !LEFT_OUT.test(name));
  const generated = settings.flatMap((setting) => {
    const assignments = candidatesFor(setting).map((value) => [setting[0], value] as const);
    return assignments.filter((each) => findHazards('postgresql', [each], setup).length === 0).slice(0, 1);
  });
  return { ...Object.fromEntries(generated), ...CHOSEN };
}

/** The variable with which a test's own psql works on such a server. */
export const MILD_SESSION = `PGOPTIONS='${[
  'statement_timeout=0',
  'lock_timeout=0',
  'transaction_timeout=0',
  'idle_session_timeout=0',
  'idle_in_transaction_session_timeout=0',
  'default_transaction_read_only=off',
  'default_transaction_isolation=read\\ committed',
  'client_min_messages=error',
  'search_path=public',
]
  .map((setting) => `-c ${setting}`)
  .join(' ')}'`;
