import { appendFileSync } from 'node:fs';

/** What one event did to a database. */
export interface Measurement {
  /** The longest time in seconds in which no write was answered. */
  readonly pause?: number;
  readonly calls?: number;
  readonly answered?: number;
  readonly lost?: number;
  /** After a restore: the age in seconds that the oldest lost write had when the cluster was lost. */
  readonly recoveryPoint?: number;
  /** Results of Porcupine: see test/fixture/history.ts. */
  readonly swaps?: string;
  readonly reads?: string;
  /** Whether the database needed a step of its documentation. */
  readonly isByHand?: boolean;
}

export interface Event {
  /** The kind of test, which decides where the manual quotes it: see projenrc/results/measurements.ts. */
  readonly table:
    | 'engine'
    | 'busy'
    | 'disasters'
    | 'failover'
    | 'restarts'
    | 'anomalies'
    | 'edits'
    | 'counterexamples'
    | 'outages';
  /** The engine with the version that runs: 'etcd 3.7.1'. */
  readonly server: string;
  readonly event: string;
  /** The cells of the table of edits that it made, such as `labels added`. */
  readonly cells?: readonly string[];
}

export interface Observation extends Event, Measurement {
  readonly hasFailed?: true;
}

/** Runs an event, and tells `npm run suite` what happened, whether the event passes or fails. */
export async function recorded(
  event: Event,
  run: (measured: (facts: Measurement) => void) => Promise<void>,
): Promise<void> {
  let facts: Measurement & { hasFailed?: true } = {};
  try {
    await run((more) => {
      facts = { ...facts, ...more };
    });
  } catch (error) {
    facts.hasFailed = true;
    throw error;
  } finally {
    const observation: Observation = { ...event, ...facts };
    if (process.env.OBSERVATIONS) appendFileSync(process.env.OBSERVATIONS, `${JSON.stringify(observation)}\n`);
    process.stdout.write(`${event.server}, ${event.event}: ${JSON.stringify(facts)}\n`);
  }
}
