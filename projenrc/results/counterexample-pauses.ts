/** The pauses that the tests of counterexamples have measured, for the list of a pass and for its page. */
import { COUNTEREXAMPLES, type Measurements, type QuotedEvent } from './measurements';
import { byServer } from './result-tables';
import { markdownTable } from '../markdown-table';

/** For each server, the latest event of each kind that passed. */
function latestEvents({ events }: Measurements): [server: string, events: (QuotedEvent | undefined)[]][] {
  const passed = events.filter(({ table, hasFailed }) => table === 'counterexamples' && !hasFailed);
  return byServer(passed).map(([server, own]) => [
    server,
    Object.values(COUNTEREXAMPLES).map((kind) => own.filter(({ event }) => kind.test(event)).at(-1)),
  ]);
}

const pauseOf = ({ pause = 0, isByHand }: QuotedEvent): string =>
  isByHand ? 'until the pod was back' : `for ${Math.ceil(pause)} s`;

export function pausesTable(measurements: Measurements): string {
  const head = [
    'server',
    'an update while a pod is down',
    'a rollback during an update',
    'a scale-down to two while a pod is down',
  ];
  const rows = latestEvents(measurements).map(([server, events]) => [
    server,
    ...events.map((event) => (event ? pauseOf(event) : 'not run')),
  ]);
  return markdownTable(head, rows);
}

/** A part of src/images/started.ts. */
export function pausesCode(measurements: Measurements): string {
  const entries = latestEvents(measurements).flatMap(([server, [update, , scaleDown]]) =>
    Object.entries({ update, 'scale-down': scaleDown }).map(([occasion, event]) =>
      event ? `  ['${server.split(' ')[0].toLowerCase()} ${occasion}', '${pauseOf(event)}'],\n` : '',
    ),
  );
  return `/** By engine and change: how long three servers took no write, while one was down. */
export const PAUSES: ReadonlyMap<string, string> = new Map([
${entries.join('')}]);
`;
}
