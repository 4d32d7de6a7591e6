/** The figures of single events that the manual and `prove` quote. Each stays until its test runs again. */
import { readFileSync } from 'fs';
import { join } from 'path';
import { unique } from '../../src/manifest/grouped';
import type { Observation } from '../../test/nodes/record';
import { ROOT } from '../files';
import type { Run } from '../suites/runs';

export const MEASUREMENTS = 'test/measurements.json';

export interface QuotedEvent extends Pick<
  Observation,
  'table' | 'server' | 'event' | 'pause' | 'lost' | 'recoveryPoint' | 'isByHand' | 'hasFailed'
> {
  readonly version: string;
}

export interface Measurements {
  /** The servers that have passed an event on real nodes, with any release. */
  readonly started: readonly string[];
  /** The latest run of each quoted event, the oldest first. */
  readonly events: readonly QuotedEvent[];
  /** For each server, the cells of the table of edits that passed in their latest run. */
  readonly edits: { readonly [server: string]: readonly string[] };
}

/** The event of `engine.suite.ts` that each column of the table of downtimes shows. */
export const DOWNTIMES: Readonly<Record<string, string>> = {
  'a rolling update': 'the library is updated from the last release',
  "the primary's or leader's node is lost": 'the leader loses power while the others lag behind slow links',
  'all nodes lose power, and restart': 'all lose power',
};

/** The events on which the table of losses of `prove` rests: see src/prove/losses/evidence.ts. */
export const LOSS_EVENTS = {
  pod: 'the pod of the leader is deleted',
  node: 'the leader loses power',
  volume: 'a volume is lost while another server is behind',
};
export const FAILOVER_LOSS_EVENTS = {
  pod: 'the primary is killed, and starts again',
  node: 'the node of the primary is lost',
  volume: 'the primary is killed, and its volume is lost',
};

export const OUTAGE_EVENTS = {
  zone: 'the zone of the leader is switched off',
  dumps: 'the cluster is lost, and the last dump is restored',
  continuous: 'the cluster is lost, and the continuous backups are restored',
};

/** Each kind of counterexample about a majority or a standby, by its scenarios. */
export const COUNTEREXAMPLES = {
  'update': /^availability\/\w+ in roll-image/,
  'rollback': /^availability\/\w+ in rollback/,
  'scale-down': /^availability\/\w+ in (?:scale-down|rescale)/,
};

export const isEvent = (event: string, name: string): boolean =>
  event === name || event.startsWith(`${name} while the others`);

function isQuoted({ table, event }: Observation): boolean {
  if (table === 'counterexamples') return Object.values(COUNTEREXAMPLES).some((kind) => kind.test(event));
  const names = [DOWNTIMES, LOSS_EVENTS, FAILOVER_LOSS_EVENTS].flatMap((events) => Object.values(events));
  return table === 'anomalies' || table === 'outages' || names.some((name) => isEvent(event, name));
}

export const committedMeasurements = (): Measurements => JSON.parse(readFileSync(join(ROOT, MEASUREMENTS), 'utf8'));

function withObservation(before: Measurements, observation: Observation, version: string): Measurements {
  const { table, server, event, pause, lost, recoveryPoint, isByHand, hasFailed, cells = [] } = observation;
  const isOther = (each: QuotedEvent): boolean => each.server !== server || each.event !== event;
  const otherCells = (before.edits[server] ?? []).filter((cell) => !cells.includes(cell));
  return {
    started: unique([...before.started, ...(hasFailed ? [] : [server])]).sort(),
    events: isQuoted(observation)
      ? [
          ...before.events.filter(isOther),
          { table, server, event, version, pause, lost, recoveryPoint, isByHand, hasFailed },
        ]
      : before.events,
    edits:
      cells.length === 0
        ? before.edits
        : { ...before.edits, [server]: [...otherCells, ...(hasFailed ? [] : cells)].sort() },
  };
}

/** @param runs the oldest first */
export function measurementsAfter(committed: Measurements, runs: readonly Run[]): Measurements {
  let measurements = committed;
  for (const { version, observations } of runs) {
    for (const observation of observations) measurements = withObservation(measurements, observation, version);
  }
  return measurements;
}

/** JSON with one line for each event and each server, so that a diff shows what was measured again. */
export function measurementsText({ started, events, edits }: Measurements): string {
  const lines = (items: readonly string[]): string => items.map((item) => `    ${item}`).join(',\n');
  const ofEdits = Object.entries(edits).map(([server, cells]) => `${JSON.stringify(server)}: ${JSON.stringify(cells)}`);
  return `{
  "started": ${JSON.stringify(started)},
  "events": [\n${lines(events.map((event) => JSON.stringify(event)))}\n  ],
  "edits": {\n${lines(ofEdits)}\n  }
}
`;
}
