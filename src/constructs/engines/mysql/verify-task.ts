import { Dialect } from './dialects';
import { OWN_ACCOUNTS } from './protocol';
import { DatabaseTask } from '../database-task';
import { scratchOptions } from '../shared/scratch-options';
import { script } from '../shared/script';

/** The settings that decide whether a server accepts a dump. */
const DUMP_SETTINGS = /^(lower.case.table.names|innodb.(page.size|strict.mode|default.row.format)|plugin.load.*)$/;

export function verifyTask(dialect: Dialect, configuration?: { readonly [name: string]: string }): DatabaseTask {
  const { create_exporter: _exporter, ...programs } = dialect;
  const text = script('mysql/verify.sh', { ...programs, ...OWN_ACCOUNTS });
  return { command: ['bash', '-c', text, 'bash', ...scratchOptions(configuration, DUMP_SETTINGS)] };
}
