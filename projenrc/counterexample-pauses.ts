/** The pauses that the suite `counterexamples` has measured, for the list of a pass and for its page. */
import { markdownTable } from './markdown-table';
import { groupedBy } from '../src/manifest/grouped';
import type { Run } from '../test/nodes/record';

/** Each kind of counterexample about a majority or a standby, by its scenarios. */
const KINDS = {
  'update': /^availability\/\w+ in roll-image/,
  'rollback': /^availability\/\w+ in rollback/,
  'scale-down': /^availability\/\w+ in (?:scale-down|rescale)/,
};

/** For each server, the latest run of each kind that passed. */
function latestRuns(record: readonly Run[]): [server: string, runs: (Run | undefined)[]][] {
  const passed = record.filter(({ table, error }) => table === 'counterexamples' && error === undefined);
  return [...groupedBy(passed, ({ server }) => server)]
    .sort(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([server, own]) => [
      server,
      Object.values(KINDS).map((kind) => own.filter(({ event }) => kind.test(event)).at(-1)),
    ]);
}

const pauseOf = ({ pause = 0, isByHand }: Run): string =>
  isByHand ? 'until the pod was back' : `for ${Math.ceil(pause)} s`;

export function pausesTable(record: readonly Run[]): string {
  const head = [
    'server',
    'an update while a pod is down',
    'a rollback during an update',
    'a scale-down to two while a pod is down',
  ];
  const rows = latestRuns(record).map(([server, runs]) => [
    server,
    ...runs.map((run) => (run ? pauseOf(run) : 'not run')),
  ]);
  return markdownTable(head, rows);
}

/** A part of src/images/started.ts. */
export function pausesCode(record: readonly Run[]): string {
  const entries = latestRuns(record).flatMap(([server, [update, , scaleDown]]) =>
    Object.entries({ update, 'scale-down': scaleDown }).map(([occasion, run]) =>
      run ? `  ['${server.split(' ')[0].toLowerCase()} ${occasion}', '${pauseOf(run)}'],\n` : '',
    ),
  );
  return `/** By engine and change: how long three servers took no write, while one was down. */
export const PAUSES: ReadonlyMap<string, string> = new Map([
${entries.join('')}]);
`;
}
