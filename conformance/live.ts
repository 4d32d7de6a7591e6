/**
 * Differential fuzzing: runs random scenarios on the real StatefulSet controller and compares the model
 * (src/cluster/statefulset.ts) with it. At the first divergence it stops, shrinks the scenario, prints it and writes it to
 * a file. Needs Go.
 *
 *   npm run -s conformance -- live [--kubernetes 1.34] [--syncs 20000] [--seed 1]
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { knownVersions, versionMeant } from './live-modules';
import type { Random } from './live-recorder';
import { PROFILES, build, recordRandom, retraced, tracesOf } from './live-recorder';
import type { Scenario } from './live-scenario';
import { scenarioOf, scenarioText, shrink } from './live-scenario';
import { runMain } from './recordings';
import type { Trace } from './trace-format';
import type { Outcome } from './traces';
import { compareTrace } from './traces';
import { wholeNumber } from '../src/cli/flags/whole-number';

/** Records scenarios with the controller of a version. */
export interface Recorders {
  readonly random: (version: string, which: Random) => Trace[];
  readonly again: (version: string, scenarios: readonly Scenario[]) => Trace[];
}

export interface Found {
  readonly version: string;
  readonly scenario: Scenario;
  readonly divergence: Divergence;
}

export interface Result {
  readonly compared: number;
  readonly found?: Found;
}

export type Progress = (compared: number, what: string) => void;

/** Scenarios per run of a recorder. */
const BATCH = 10;

/** The same seed and the same versions give the same scenarios. */
export function fuzz(
  versions: readonly string[],
  syncs: number,
  seed: number,
  recorders: Recorders,
  progress: Progress,
): Result {
  let compared = 0;
  for (let batch = 0; compared < syncs; batch++) {
    const turn = batch % versions.length;
    const version = versions[turn];
    // Shift the profiles by one each round, so that every version soon gets every profile.
    const profile = PROFILES[(turn + Math.floor(batch / versions.length)) % PROFILES.length];
    progress(compared, `${version} ${profile}`);
    for (const trace of recorders.random(version, { profile, seed: seed + batch * BATCH, count: BATCH })) {
      const comparison = compare(trace);
      compared += comparison.compared;
      const [first] = comparison.divergences;
      if (first !== undefined) return { compared, found: smallest(version, trace, first, recorders) };
    }
  }
  return { compared };
}

/** The smallest scenario with a divergence of the same kind, or the original if it does not happen again. */
function smallest(version: string, trace: Trace, first: Divergence, { again }: Recorders): Found {
  const ofKind = (recorded: Trace) => compare(recorded).divergences.find(({ kind }) => kind === first.kind);
  const shows = (candidates: readonly Scenario[]) =>
    again(version, candidates).map((recorded) => ofKind(recorded) !== undefined);
  const scenario = shrink(scenarioOf(trace), shows);
  const divergence = ofKind(again(version, [scenario])[0]);
  return divergence === undefined
    ? { version, scenario: scenarioOf(trace), divergence: first }
    : { version, scenario, divergence };
}

const OPTIONS = {
  kubernetes: { type: 'string' },
  syncs: { type: 'string', default: '20000' },
  seed: { type: 'string', default: '1' },
} as const;

function main(args: readonly string[]): number {
  const { values } = parseArgs({ args: [...args], options: OPTIONS });
  const versions = values.kubernetes === undefined ? knownVersions() : [versionMeant(values.kubernetes)];
  const syncs = wholeNumber('--syncs', values.syncs, 1);
  const seed = wholeNumber('--seed', values.seed, 0);
  const programs = new Map(
    versions.map((version) => {
      showProgress(`building ${version}`);
      return [version, build(version)];
    }),
  );
  const recorders: Recorders = {
    random: (version, which) => tracesOf(recordRandom(programs.get(version)!, which)),
    again: (version, scenarios) => retraced(programs.get(version)!, scenarios),
  };
  const { compared, found } = fuzz(versions, syncs, seed, recorders, (sofar, what) =>
    showProgress(`${sofar} of ${syncs} syncs, ${what}`),
  );
  showProgress('');
  if (found !== undefined) report(found);
  console.log(`${compared} compared, ${found === undefined ? 0 : 1} mismatches`);
  return found === undefined ? 0 : 1;
}

function report({ version, scenario, divergence }: Found): void {
  const text = scenarioText({ ...scenario, doc: `${version}: ${divergence.kind}, step ${divergence.step}` });
  const file = join('.cache', 'live', `${scenario.name}-${version}.json`);
  mkdirSync(join('.cache', 'live'), { recursive: true });
  writeFileSync(file, text);
  console.log(
    `${text}Kubernetes ${version}, step ${divergence.step} of ${scenario.name}, which is also in ${file}\n${divergence.report}`,
  );
}

/** Each message replaces the one before. Without a terminal there are none. */
function showProgress(what: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${what}`);
}

export interface Divergence {
  /** The number of the step in the trace, from 0. */
  readonly step: number;
  /** The aspect that differs. Two divergences of the same kind probably have the same cause. */
  readonly kind: string;
  readonly report: string;
}

export interface Comparison {
  /** The number of syncs. */
  readonly compared: number;
  readonly divergences: readonly Divergence[];
}

export function compare(trace: Trace): Comparison {
  const outcomes = outcomesOf(trace);
  const compared = trace.steps.filter(({ a }) => a === 'sync').length;
  if (outcomes instanceof Error)
    return { compared, divergences: [{ step: trace.steps.length - 1, kind: 'error', report: outcomes.message }] };
  const differing = outcomes.filter(({ differences }) => differences.length > 0);
  return {
    compared,
    divergences: differing.map((outcome) => ({ step: outcome.step, kind: kindOf(outcome), report: reportOf(outcome) })),
  };
}

/** An error of the comparison counts as a divergence too, so that its scenario can be shrunk. */
function outcomesOf(trace: Trace): Outcome[] | Error {
  try {
    return compareTrace(trace);
  } catch (error) {
    return error as Error;
  }
}

/** The aspect that differs; for writes, also verb and object kind of the first difference. */
function kindOf({ differences: [{ aspect, theirs, ours }] }: Outcome): string {
  if (aspect !== 'writes') return aspect;
  const [their, our] = [theirs.split('; '), ours.split('; ')];
  const first = their.findIndex((write, index) => write !== our[index]);
  const at = first === -1 ? their.length : first;
  return `writes: ${verbAndKind(their[at])} against ${verbAndKind(our[at])}`;
}

/** `create pod` for `create pod web-1 of template 0`. */
const verbAndKind = (write = '') =>
  write
    .split(' ')
    .slice(0, write.startsWith('claim') ? 1 : 2)
    .join(' ') || 'nothing';

const reportOf = ({ differences }: Outcome) =>
  differences
    .map(({ aspect, theirs, ours }) => `  ${aspect}\n    Kubernetes: ${theirs}\n    we:         ${ours}`)
    .join('\n');

if (require.main === module) runMain(main);
