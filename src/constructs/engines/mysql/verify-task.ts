import { Dialect } from './dialects';
import { OWN_ACCOUNTS } from './protocol';
import { DatabaseTask } from '../../model/contract/database-task';
import { script } from '../../scripts/script';
import { scratchOptions } from '../../toolkit/dumps/scratch-options';

/** The settings that decide whether a server accepts a dump. */
const DUMP_SETTINGS = /^(lower.case.table.names|innodb.(page.size|strict.mode|default.row.format)|plugin.load.*)$/;

export function verifyTask(dialect: Dialect, configuration?: { readonly [name: string]: string }): DatabaseTask {
  const { create_exporter: _exporter, ...programs } = dialect;
  const text = script('mysql/verify.sh', { ...programs, ...OWN_ACCOUNTS });
  return { command: ['bash', '-c', text, 'bash', ...scratchOptions(configuration, DUMP_SETTINGS)] };
}
