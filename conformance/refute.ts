/**
 * `refute [--seed N] [--cases N] [--checker COMMAND] [--control COMMAND]` looks for false ticks on a real control plane:
 * see README.md. The checker runs as a command, and only after the play.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { dump } from 'js-yaml';
import { concluded } from './recordings';
import { playAll } from './refuter/cluster';
import { Answer, falseTicks, refutations } from './refuter/judge';
import { Violation } from './refuter/play';
import { draftOf, GUARDED, traitsOf } from './refuter/traits';

/** The cases that share a control plane. More would starve on two cores, and look stuck. */
const AT_ONCE = 40;
/** Larger explorations take minutes. They stay undecided, so they give no tick to refute. */
const MAX_STATES = 100_000;
const FOLDER = 'dist/refuter';

interface Case {
  readonly name: string;
  readonly traits: readonly string[];
}

interface Result extends Case {
  readonly violations: readonly Violation[];
  readonly answer: Answer;
  readonly wrong: readonly string[];
}

const fileOf = ({ name }: Case): string => `${FOLDER}/${name}.yaml`;
const titleOf = (each: Case): string => `${fileOf(each)} (${each.traits.join(', ')})`;

function outputOf(command: string): string {
  const { stdout, stderr } = spawnSync(command, { shell: true, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (stdout === '') throw new Error(`${command} gave no answer. Has \`npm run compile\` run?\n${stderr}`);
  return stdout;
}

const answerOf = (checker: string, each: Case): Answer =>
  JSON.parse(outputOf(`${checker} prove ${fileOf(each)} --output json --max-states ${MAX_STATES}`)).sets[0];

async function* resultsOf(checker: string, cases: readonly Case[]): AsyncGenerator<Result> {
  const policies = outputOf(`${checker} explain guards`);
  for (let first = 0; first < cases.length; first += AT_ONCE) {
    const batch = cases.slice(first, first + AT_ONCE);
    console.error(`Playing cases ${first + 1} to ${first + batch.length} of ${cases.length}.`);
    const drafts = batch.map(({ name, traits }) => draftOf(name, traits));
    for (const [index, violations] of (await playAll(drafts, policies)).entries()) {
      const each = batch[index];
      const documents = drafts[index].objects.map((object) => dump(object, { noRefs: true, flowLevel: 5 }));
      writeFileSync(fileOf(each), [...documents, ...(each.traits.includes(GUARDED) ? [policies] : [])].join('---\n'));
      const answer = answerOf(checker, each);
      yield { ...each, violations, answer, wrong: falseTicks(answer, violations) };
    }
  }
}

/** Plays the case without each of its traits, and then with only the traits that the false tick has needed. */
async function shrink(checker: string, found: Result): Promise<Case> {
  const { name, traits } = found;
  const repeats = ({ wrong }: Result): boolean => wrong.includes(found.wrong[0]);
  const smaller = traits.map((trait, index) => ({
    name: `${name}-without-${index}`,
    traits: traits.filter((each) => each !== trait),
  }));
  const repeating: Case[] = [];
  for await (const result of resultsOf(checker, smaller)) if (repeats(result)) repeating.push(result);
  if (repeating.length > 1) {
    const needed = traits.filter((trait) => repeating.every((each) => each.traits.includes(trait)));
    for await (const result of resultsOf(checker, [{ name: `${name}-shrunk`, traits: needed }]))
      if (repeats(result)) return result;
  }
  return repeating[0] ?? found;
}

async function main(): Promise<number> {
  const text = { type: 'string' } as const;
  const { values } = parseArgs({ options: { seed: text, cases: text, checker: text, control: text } });
  const { seed = '1', cases: count = `${AT_ONCE}`, checker = 'node lib/cli/index.js', control } = values;
  if (!/^\d+ \d+$/.test(`${seed} ${count}`)) throw new Error('--seed and --cases take whole numbers.');
  const seeds = Array.from({ length: Number(count) }, (_, index) => Number(seed) + index);
  const cases = seeds.map((each) => ({ name: `case-${each}`, traits: traitsOf(each) }));
  mkdirSync(FOLDER, { recursive: true });
  const mismatches: Result[] = [];
  const seen: boolean[] = [];
  for await (const result of resultsOf(checker, cases)) {
    const refuted = refutations(result.answer, result.violations);
    const ofControl = control === undefined ? [] : falseTicks(answerOf(control, result), result.violations);
    const lines = [
      ...result.wrong.map((line) => `FALSE TICK  ${line}`),
      ...ofControl.map((line) => `control     ${line}`),
      ...[...refuted].flatMap(([id, isSeen]) => (isSeen ? [] : [`not seen    the counterexample of ${id}`])),
    ];
    if (lines.length > 0) console.log([titleOf(result), ...lines].join('\n  '));
    if (result.wrong.length > 0) mismatches.push(result);
    seen.push(...refuted.values());
  }
  console.log(`The plays broke ${seen.filter(Boolean).length} of the ${seen.length} guarantees that fail a run.`);
  if (mismatches.length > 0)
    console.log(`The first mismatch, shrunk: ${titleOf(await shrink(checker, mismatches[0]))}`);
  return concluded(cases.length, mismatches.length);
}

main().then(
  (code) => process.exit(code),
  ({ message }) => {
    console.error(message);
    process.exit(2);
  },
);
