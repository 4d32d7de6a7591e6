/**
 * `refute [--seed N] [--cases N] [--kubernetes VERSION] [--checker COMMAND] [--control COMMAND]` looks for false ticks and
 * false counterexamples on a real control plane: see README.md.
 */
import { parseArgs } from 'node:util';
import { concluded } from './recordings';
import { Checker, fileOf } from './refuter/checker';
import { countsOf } from './refuter/coverage';
import { programsOf } from './refuter/programs';
import { traitsOf } from './refuter/traits';
import { Case, FALSE_TICK, Result, Setting, tryAll } from './refuter/trial';

const USUAL_SEED = 1;
const USUAL_CASES = 40;
/** The cases that share a control plane. The scheduler looks at the nodes of all of them for each pod. */
const AT_ONCE = 50;
/** Nodes and delays are chosen at random, so a mismatch need not show in each play. */
const REPETITIONS = 3;

const titleOf = ({ name, traits }: Case): string => `${fileOf(name)} (${traits.join(', ')})`;

async function resultsOf(
  setting: Setting,
  cases: readonly Case[],
  report?: (result: Result) => void,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let first = 0; first < cases.length; first += AT_ONCE) {
    const batch = cases.slice(first, first + AT_ONCE);
    console.error(`Playing cases ${first + 1} to ${first + batch.length} of ${cases.length}.`);
    await tryAll(setting, batch, (result) => {
      results.push(result);
      report?.(result);
    });
  }
  return results;
}

/** Plays each case several times. Returns the mismatches of all these plays, by the name of the case. */
async function mismatchesOf(setting: Setting, cases: readonly Case[]): Promise<Map<string, string[]>> {
  const copies = cases.flatMap(({ name, traits, suspected }) =>
    Array.from({ length: REPETITIONS }, (_, index) => ({ name: `${name}-again-${index}`, traits, suspected })),
  );
  const mismatches = new Map<string, string[]>(cases.map(({ name }) => [name, []]));
  for (const { name, found } of await resultsOf({ ...setting, control: undefined }, copies))
    mismatches.get(name.replace(/-again-\d+$/, ''))!.push(...found.mismatches);
  return mismatches;
}

/** Plays the case without each of its traits, and then with only the traits that the mismatch has needed. */
async function shrunk(setting: Setting, { name, traits }: Case, mismatch: string): Promise<Case | undefined> {
  const repeating = async (cases: readonly Case[]): Promise<Case[]> => {
    const mismatches = await mismatchesOf(
      setting,
      cases.map((each) => ({ ...each, suspected: [mismatch] })),
    );
    return cases.filter((each) => mismatches.get(each.name)!.includes(mismatch));
  };
  const smaller = await repeating(
    traits.map((trait, index) => ({
      name: `${name}-without-${index}`,
      traits: traits.filter((each) => each !== trait),
    })),
  );
  const needed = traits.filter((trait) => smaller.every((each) => each.traits.includes(trait)));
  const [smallest] = smaller.length > 1 ? await repeating([{ name: `${name}-shrunk`, traits: needed }]) : [];
  const found = smallest ?? smaller.at(0);
  return found && { ...found, name: `${found.name}-again-0` };
}

function print({ found, ofControl, ...each }: Result): void {
  const lines = [
    ...found.mismatches,
    ...found.remarks,
    ...(ofControl?.mismatches ?? []).map((line) => `control: ${line}`),
  ];
  console.log(
    [`${titleOf(each)}: ${found.played.length} played ticks, ${found.replays.length} replays`, ...lines].join('\n  '),
  );
}

/** Returns the kinds of ticks that no case has played. */
function printTotals(results: readonly Result[]): string[] {
  const played = results.flatMap(({ found }) => found.played);
  const inChanges = results.reduce((sum, { found }) => sum + found.playedInChanges, 0);
  const kinds = [...countsOf(played), ['a stated guarantee during a change', inChanges] as const];
  for (const [kind, count] of kinds) console.log(`${`${count}`.padStart(6)} ${kind}`);
  const outcomes = results.flatMap(({ found }) => found.replays.map(({ outcome }) => outcome));
  const counts = [...Map.groupBy(outcomes, (outcome) => outcome)].map(([outcome, all]) => `${all.length} ${outcome}`);
  console.log(`${results.length} cases with ${played.length} played ticks. Replays: ${counts.join(', ') || 'none'}.`);
  return kinds.flatMap(([kind, count]) => (count === 0 ? kind : []));
}

/**
 * A tick is false if a second play contradicts it too. A counterexample is false if no replay breaks its guarantee.
 *
 * @param again the mismatches of all repetitions
 */
function isConfirmed(mismatch: string, again: readonly string[]): boolean {
  const count = again.filter((each) => each === mismatch).length;
  return mismatch.startsWith(FALSE_TICK) ? count > 0 : count >= REPETITIONS;
}

async function main(): Promise<number> {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({
    options: { seed: text, cases: text, kubernetes: text, checker: text, control: text },
  });
  const { seed = `${USUAL_SEED}`, cases: count = `${USUAL_CASES}`, kubernetes } = values;
  if (!/^\d+ \d+$/.test(`${seed} ${count}`)) throw new Error('--seed and --cases take whole numbers.');
  const checker = new Checker(values.checker ?? 'node lib/cli/index.js', kubernetes);
  const control = values.control === undefined ? undefined : new Checker(values.control, kubernetes);
  const programs = programsOf(kubernetes);
  const setting = { checker, control, policies: checker.policies(), programs };
  const seeds = Array.from({ length: Number(count) }, (_, index) => Number(seed) + index);
  const cases = seeds.map((each) => ({ name: `case-${each}`, traits: traitsOf(each) }));
  const results = await resultsOf(setting, cases, print);
  const unplayed = printTotals(results);
  // A few cases cannot have every kind.
  const gaps = cases.length < USUAL_CASES ? [] : unplayed;
  for (const kind of gaps) console.log(`NOT PLAYED: ${kind}`);

  const suspects = results.filter(({ found }) => found.mismatches.length > 0);
  const again = await mismatchesOf(
    setting,
    suspects.map((each) => ({ ...each, suspected: each.found.mismatches })),
  );
  const confirmed = suspects.flatMap((suspect) => {
    const mismatch = suspect.found.mismatches.find((each) => isConfirmed(each, again.get(suspect.name)!));
    console.log(`${mismatch ? 'CONFIRMED' : 'not repeated'}: ${titleOf(suspect)}`);
    return mismatch === undefined ? [] : [{ suspect, mismatch }];
  });
  if (confirmed.length > 0) {
    const [{ suspect, mismatch }] = confirmed;
    console.log(`The first mismatch, shrunk: ${titleOf((await shrunk(setting, suspect, mismatch)) ?? suspect)}`);
  }
  return concluded(results.length, confirmed.length + gaps.length);
}

main().then(
  (code) => process.exit(code),
  ({ message }) => {
    console.error(message);
    process.exit(2);
  },
);
