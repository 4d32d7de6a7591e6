import type { SuiteResult } from './suite-results';
import { type Suite, SUITES } from './suites';

const TABLE = /^\| suite \| when \|.*\n(?:\|.*\n)*/m;
const HEAD =
  '| suite | when | planned minutes | last whole run | needs | what it checks |\n|---|---|---|---|---|---|\n';

function cellOf(last: SuiteResult | undefined): string {
  if (last === undefined) return 'never';
  const result = last.result === 'passed' ? 'passed' : '**failed**';
  return `${result}, ${last.date.slice(0, 10)}, ${last.commit}, ${last.minutes} min`;
}

function rowOf({ name, when, minutes, needs, checks, hasOutsideData }: Suite, results: readonly SuiteResult[]): string {
  const last = results.find(({ suite }) => suite === name);
  const needed = hasOutsideData ? [...needs, 'outside data'] : needs;
  return `| \`${name}\` | ${when} | ${minutes} | ${cellOf(last)} | ${needed.join(', ')} | ${checks} |\n`;
}

/** test/README.md with the present table of suites. */
export function withSuitesTable(page: string, results: readonly SuiteResult[]): string {
  if (!TABLE.test(page)) throw new Error('test/README.md has no table that begins with "| suite | when |"');
  return page.replace(TABLE, () => HEAD + SUITES.map((suite) => rowOf(suite, results)).join(''));
}
