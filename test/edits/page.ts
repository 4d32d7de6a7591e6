/** docs/reference/edits.md */
import { outcomesOf } from './outcome';
import { OPTIONS, PROPERTIES } from './rows';
import { groupedBy } from '../../src/manifest/grouped';
import { ENGINES } from '../engines';
import type { Descriptor } from '../engines/shared/descriptor';

export const PAGE = 'docs/reference/edits.md';

const INTRODUCTION = `# What happens if I change this

The answer of \`plan\` when a property of a running \`StatefulDatabase\` with three servers is added, changed or removed.
\`npm run generate -- edits\` writes this page from [sample values](../../test/edits/rows.ts); run \`plan\` for your own.

| answer | meaning |
|---|---|
| nothing | the manifests stay the same |
| live | no server restarts |
| next restart | running servers keep the old file, and \`plan\` prints the command that restarts them |
| rolls | the servers restart one at a time, with [this pause of writes](engines.md) |
| a rule, such as \`rejected\` | \`plan\` stops the merge, and prints the steps or the way around |
| - | it does not apply, or synthesis refuses it |

For \`replicas\`, "added" is two more servers and "removed" two fewer. For \`databases\`, "changed" is another name. For \`version\`, it stays within one major
version. Few of these edits are tested on running servers: [those of PostgreSQL](../../test/engines/postgresql/edits.suite.ts), and new accounts.
`;

const line = (...cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const HEAD = [line('property', 'engines', 'added', 'changed', 'removed'), '|---|---|---|---|---|'];

/** The outcomes of one property or option, in the engines that have it. */
export const outcomesIn = (engine: Descriptor, name: string, isOption: boolean): string => {
  const rows: { readonly [name: string]: any } = isOption ? OPTIONS[engine.name]![1] : PROPERTIES;
  return outcomesOf({ engine, name, row: rows[name], isOption }).join(' | ');
};

/** One line for the engines that agree. The largest group is not listed if it has most of them. */
function linesOf(name: string, engines: readonly Descriptor[], isOption: boolean): string[] {
  const groups = [...groupedBy(engines, (engine) => outcomesIn(engine, name, isOption))].sort(([, a], [, b]) => a.length - b.length);
  return groups.map(([outcomes, own]) => {
    const names = own.length <= ENGINES.length / 2 ? own.map(({ title }) => title).join(', ') : groups.length > 1 ? 'others' : 'all';
    return line(`\`${name}\``, names, outcomes);
  });
}

export function editsPage(): string {
  const optionsOf = ({ name }: Descriptor): string[] => Object.keys(OPTIONS[name]![1]);
  const options = [...new Set(ENGINES.flatMap(optionsOf))].sort();
  return [
    INTRODUCTION,
    '## Properties of the database\n',
    ...HEAD,
    ...Object.keys(PROPERTIES).flatMap((name) => linesOf(name, ENGINES, false)),
    '\n## Options of the engines\n',
    ...HEAD,
    ...options.flatMap((name) => linesOf(name, ENGINES.filter((engine) => optionsOf(engine).includes(name)), true)),
    '',
  ].join('\n');
}
