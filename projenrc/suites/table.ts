import { SUITES } from './gate';
import { markdownTable } from '../markdown-table';

const TABLE = /^\| suite \| planned minutes \|.*\n(?:\|.*\n)*/m;

/** test/README.md with the present table of suites. */
export function withSuitesTable(page: string): string {
  if (!TABLE.test(page)) throw new Error('test/README.md has no table that begins with "| suite | planned minutes |"');
  const rows = SUITES.map(({ name, minutes, checks }) => [`\`${name}\``, minutes, checks]);
  return page.replace(TABLE, () => `${markdownTable(['suite', 'planned minutes', 'what it checks'], rows)}\n`);
}
