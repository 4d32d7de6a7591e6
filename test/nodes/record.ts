import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';
import { join } from 'node:path';
import { Cluster } from './cluster';
import { engineDigest } from '../engines/shared/digest';
import { appendLine, LOCAL_RECORD, RECORD } from '../../projenrc/suite-results';

/** What one event did to a database. */
export interface Measurement {
  /** The longest time in seconds in which no write was answered. */
  readonly pause?: number;
  readonly calls?: number;
  readonly answered?: number;
  readonly lost?: number;
  /** Results of Porcupine: see test/fixture/history.ts. */
  readonly swaps?: string;
  readonly reads?: string;
  /** Whether the database needed a step of its documentation. */
  readonly isByHand?: boolean;
}

export interface Event {
  /** The table of test/engines/README.md, or docs/reference/edits.md. */
  readonly table: 'engine' | 'busy' | 'disasters' | 'failover' | 'restarts' | 'anomalies' | 'edits' | 'counterexamples';
  /** The engine with the version that runs: 'etcd 3.7.1'. */
  readonly server: string;
  readonly event: string;
  /** The cells of the table of edits that it made, such as `labels added`. */
  readonly cells?: readonly string[];
}

/** One line of the record. */
export interface Run extends Event, Measurement {
  readonly date: string;
  /** It ends with `-dirty` if `src` or `test` had changes. A rebase replaces it in the history. */
  readonly commit: string;
  /** From `engineDigest`. The pages show a run if test/engines/full-run.json has it. */
  readonly manifests?: string;
  /** Of the last minute. */
  readonly load: number;
  readonly cores: number;
  readonly kubernetes?: string;
  /** The images that were stand-ins. */
  readonly standIns?: readonly string[];
  /** The first line of the error, if it failed. */
  readonly error?: string;
}

const ROOT = join(__dirname, '../..');
const git = (...args: string[]): string => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).trim();

/** The oldest first. */
export const recordedRuns = (): Run[] =>
  readFileSync(join(ROOT, RECORD), 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Run)
    .sort((a, b) => a.date.localeCompare(b.date));

/** Runs an event, and notes it whether it passes or fails. `npm run generate -- results` adds the notes to the record. */
export async function recorded(
  event: Event,
  cluster: Cluster,
  run: (measured: (facts: Measurement) => void) => Promise<void>,
): Promise<void> {
  const commit =
    git('rev-parse', '--short', 'HEAD') + (git('status', '--porcelain', 'src', 'test') === '' ? '' : '-dirty');
  const manifests = engineDigest(event.server);
  let facts: Measurement & { error?: string } = {};
  try {
    await run((more) => {
      facts = { ...facts, ...more };
    });
  } catch (error) {
    const first =
      String(error)
        .split('\n')
        .find((line) => /\w/.test(line.replace('Error:', ''))) ?? 'failed';
    // Without colours, and without the folders of this machine.
    facts.error = first.replace(/\u001b\[\d+m|(?<= )\/\S*\//g, '').slice(0, 200);
    throw error;
  } finally {
    const line: Run = {
      date: new Date().toISOString().slice(0, 16),
      commit,
      ...event,
      manifests,
      ...facts,
      load: Math.round(loadavg()[0]),
      cores: availableParallelism(),
      kubernetes: cluster.version,
      standIns: cluster.standIns,
    };
    appendLine(join(ROOT, LOCAL_RECORD), line);
    process.stdout.write(`${event.server}, ${event.event}: ${JSON.stringify(facts)}\n`);
  }
}
