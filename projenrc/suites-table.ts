import { type Suite, SUITES } from './suites';

const TABLE = /^\| suite \| when \|.*\n(?:\|.*\n)*/m;

function rowOf({ name, when, minutes, needs, checks, hasOutsideData }: Suite): string {
  return `| \`${name}\` | ${when} | ${minutes} | ${[...needs, ...hasOutsideData ? ['outside data'] : []].join(', ')} | ${checks} |\n`;
}

/** test/README.md with the present table of suites. */
export function withSuitesTable(page: string): string {
  if (!TABLE.test(page)) throw new Error('test/README.md has no table that begins with "| suite | when |"');
  return page.replace(TABLE, () => `| suite | when | minutes | needs | what it checks |\n|---|---|---|---|---|\n${SUITES.map(rowOf).join('')}`);
}
