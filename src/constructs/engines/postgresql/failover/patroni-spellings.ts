import { isFalse } from '../../../../images/parameters/postgresql';
import { parametersOf } from '../../../../images/parameters/table';
import { warn } from '../../../validation/refuse';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { PostgresqlOptions } from '../options';

/** parse_bool in patroni/utils.py takes only whole words. */
const SHORTENED_BOOLEAN = /^(of|t|tr|tru|f|fa|fal|fals|y|ye|n)$/i;

/**
 * Warns of names and values that PostgreSQL would take, and Patroni leaves out.
 *
 * @param shared the names that reach Patroni's store, if they are in lower case
 */
export function warnOfSpellings(
  workload: StatefulWorkload,
  { version, parameters = {} }: PostgresqlOptions,
  shared: readonly string[],
): void {
  const known = parametersOf('postgresql', `postgres:${version}`);
  const why = 'with failover, the servers run without a parameter in that spelling';
  for (const [written, value] of Object.entries(parameters)) {
    const name = written.toLowerCase().replaceAll('-', '_');
    if (name !== written && (shared.includes(name) || (written.includes('-') && known?.has(name)))) {
      warn(workload, `a parameter has the name ${written}`, why, `Write ${name}`);
    }
    if (known?.get(name)?.type === 'bool' && SHORTENED_BOOLEAN.test(value)) {
      warn(workload, `${name} is '${value}'`, why, `Write '${isFalse(value) ? 'off' : 'on'}'`);
    }
  }
}
