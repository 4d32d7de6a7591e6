/** docs/reference/edits.md */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { outcome, versionsOf } from './outcome';
import { OPTIONS, PROPERTIES } from './rows';
import { groupedBy } from '../../src/manifest/grouped';
import { ENGINES } from '../engines';
import type { Descriptor } from '../engines/shared/descriptor';
import { samplesOf } from '../engines/shared/releases';
import { recordedRuns, type Run } from '../nodes/record';
import { frozenText } from '../released/frozen';

export const PAGE = 'docs/reference/edits.md';
export const COLUMNS = ['added', 'changed', 'removed'] as const;

/** The rows for an update of this library from a release. */
const LIBRARY_ROWS = new Map(['1.0.0', '1.1.0'].map((release) => [`cdk8s-stateful@${release}`, release]));

const INTRODUCTION = `# What happens if I change this

The answer of \`plan\` to [sample edits](../../test/edits/rows.ts) of a \`StatefulDatabase\` with three servers, from \`npm run generate -- edits\`.
**Bold** answers [have run](#runs) on real nodes, with one of the engines in their line.

- *nothing*: the manifests stay the same. *live*: no server restarts. *rolls*: they restart one at a time.
- *next restart*: servers keep the old file until the restart that \`plan\` prints.
- A rule, such as \`rejected\`: \`plan\` stops the merge, and prints what to do.
- A dash: it does not apply, or synthesis refuses it.

\`replicas\` goes to five and back, \`databases\` gets another name, and \`version\` stays within its major version.
\`databases\` has \`accounts: {}\`. [Without that](../how-to/declare-databases-and-roles.md#without-a-further-pod), *live* becomes *rolls*.
`;

const RUNS = `## Runs

\`npm run suite -- edits\` merges while a client writes, compares the restarts with the answer, and reads each server. Cells with the same answer share a merge.
`;

const line = (...cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;

/** The rows of an engine. */
export const namesOf = ({ name }: Descriptor): string[] => [
  ...Object.keys(PROPERTIES),
  ...Object.keys(OPTIONS[name]![1]),
  ...LIBRARY_ROWS.keys(),
];

/** The answers of `plan` in one row. */
export function answersOf(engine: Descriptor, name: string): string[] {
  const release = LIBRARY_ROWS.get(name);
  if (release !== undefined) {
    const [sample] = samplesOf(engine, release);
    return ['-', sample ? outcome(frozenText(sample.file), sample.synthesize()) : '-', '-'];
  }
  return versionsOf(engine, name).map(([old, written]) => outcome(old, written));
}

/** The same, as the page has them. */
export function answersOn({ title }: Descriptor, name: string): string[] {
  return (
    readFileSync(join(__dirname, '../..', PAGE), 'utf8')
      .replaceAll('**', '')
      .split('\n')
      .map((each) => each.slice(2, -2).split(' | '))
      .find(
        ([names, engines]) =>
          names.split(', ').includes(`\`${name}\``) &&
          engines.split(', ').some((each) => [title, 'others', 'all'].includes(each)),
      )
      ?.slice(2) ?? []
  );
}

/** One line for the engines that agree. The largest group is not listed if it has most of them. */
function linesOf(name: string, runs: readonly Run[], source: typeof answersOf): string[] {
  const engines = ENGINES.filter((engine) => namesOf(engine).includes(name));
  const groups = [...groupedBy(engines, (engine) => source(engine, name).join())].sort(
    ([, a], [, b]) => a.length - b.length,
  );
  return groups.map(([answers, own]) => {
    const titles =
      own.length <= ENGINES.length / 2
        ? own.map(({ title }) => title).join(', ')
        : groups.length > 1
          ? 'others'
          : 'all';
    const hasRun = (column: string) =>
      runs.some(
        ({ server, cells, error }) =>
          error === undefined &&
          cells?.includes(`${name} ${column}`) &&
          own.some(({ title }) => server.startsWith(title)),
      );
    return line(
      titles,
      ...answers
        .split(',')
        .map((answer, index) => (answer !== '-' && hasRun(COLUMNS[index]) ? `**${answer}**` : answer)),
    );
  });
}

function runsTable(runs: readonly Run[]): string[] {
  return [
    line('server', 'passed', 'longest pause', 'writes acknowledged', 'lost'),
    '|---|---|---|---|---|',
    ...[...groupedBy(runs, ({ server, event }) => server + (event.startsWith('failover') ? ' with failover' : ''))]
      .sort()
      .map(([server, own]) => {
        const passed = own.filter(({ error }) => error === undefined);
        const sum = (key: 'answered' | 'lost') => own.reduce((total, run) => total + (run[key] ?? 0), 0);
        return line(
          server,
          `${passed.length} of ${own.length}`,
          `${Math.max(0, ...passed.map(({ pause = 0 }) => pause)).toFixed(0)} s`,
          sum('answered'),
          sum('lost'),
        );
      }),
  ];
}

/** @param source `answersOn` takes no time, and is enough for new runs */
export function editsPage(source = answersOf): string {
  const runs = recordedRuns();
  const edits = runs.filter(({ table }) => table === 'edits');
  const names = [...new Set(ENGINES.flatMap(namesOf))].sort(
    (a, b) => Number(LIBRARY_ROWS.has(a)) - Number(LIBRARY_ROWS.has(b)) || (a < b ? -1 : 1),
  );
  // Properties with the same lines share them.
  const lines = [...groupedBy(names, (name) => linesOf(name, runs, source).join('\n'))].flatMap(([text, own]) =>
    text.split('\n').map((each) => `| ${own.map((name) => `\`${name}\``).join(', ')} ${each}`),
  );
  return [
    INTRODUCTION,
    line('property, or option of the engine', 'engines', ...COLUMNS),
    '|---|---|---|---|---|',
    ...lines,
    '',
    RUNS,
    ...runsTable(edits),
    '',
  ].join('\n');
}
