import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Mutant } from './program';
import { programWith } from './program';
import { readStory } from '../rollout-recording';
import type * as Rollouts from '../rollouts';
import { readTraces } from '../trace-format';
import type * as Traces from '../traces';
import { readVerdicts, type compareVerdicts, type Recorded } from '../verdicts';

const FOLDER = resolve(__dirname, '..');

/** A comparison with the committed recordings that can run with a mutant. */
export interface Comparison {
  readonly recordings: readonly string[];
  /** Loads the program with a mutant or without. The returned function gives the first difference from a recording, if any. */
  readonly with: (mutant?: Mutant) => (recording: string) => string | undefined;
}

function comparison<Program, Recording>(
  entry: string,
  recordings: ReadonlyMap<string, Recording>,
  differenceOf: (program: Program, recording: Recording) => string | undefined,
): Comparison {
  return {
    recordings: [...recordings.keys()],
    with: (mutant) => {
      const program = programWith(entry, mutant) as Program;
      return (name) => differenceOf(program, recordings.get(name)!);
    },
  };
}

const filesIn = (folder: string): string[] =>
  readdirSync(join(FOLDER, folder))
    .sort()
    .map((name) => join(FOLDER, folder, name));

/** The recordings that detect the most mutants come first. */
const FIRST = [
  'canonical-1.34',
  'guards-1.34',
  'guards-1.36',
  'guards-1.28',
  'canonical-1.36',
  'canonical-1.28',
  'random-1.34',
  'random-1.36',
];
const rankOf = (file: string): number =>
  (FIRST.findIndex((name) => file.includes(name)) + FIRST.length + 1) % (FIRST.length + 1);

/** Compares the controller with the committed traces. */
export function traces(): Comparison {
  const files = filesIn('traces').sort((a, b) => rankOf(a) - rankOf(b));
  const recordings = new Map(files.flatMap(readTraces).map((trace) => [`${trace.ver} ${trace.name}`, trace]));
  return comparison('conformance/traces.ts', recordings, ({ compareTrace }: typeof Traces, trace) => {
    const outcome = compareTrace(trace).find(({ differences }) => differences.length > 0);
    return outcome === undefined ? undefined : `step ${outcome.step}: ${outcome.differences[0].aspect}`;
  });
}

/** Compares the controller with its objects and events with the committed stories. */
export function rollouts(): Comparison {
  const files = readdirSync(join(FOLDER, 'rollouts'))
    .sort()
    .flatMap((version) => filesIn(join('rollouts', version)));
  const recordings = new Map(files.map(readStory).map((story) => [story.name, story]));
  return comparison('conformance/rollouts.ts', recordings, ({ compareStory }: typeof Rollouts, story) => {
    const [difference] = compareStory(story).differences;
    return difference === undefined ? undefined : `${difference.row}: ${difference.aspect}`;
  });
}

/** Compares the admission with the committed verdicts. */
export function verdicts(): Comparison {
  const recorded = readVerdicts(join(FOLDER, 'verdicts'));
  const servers = [...new Set(recorded.map(({ server }) => server))];
  const recordings = new Map(
    servers.flatMap((server) =>
      groupsOf(
        server,
        recorded.filter((each) => each.server === server),
      ),
    ),
  );
  return comparison(
    'conformance/verdicts.ts',
    recordings,
    (program: { compareVerdicts: typeof compareVerdicts }, group) => {
      const outcome = program.compareVerdicts(group).find(({ differences }) => differences.length > 0);
      return outcome === undefined ? undefined : outcome.differences[0].aspect;
    },
  );
}

/** Each recording separately, except that the updates of a server stay together, because they need each other's old objects. */
function groupsOf(server: string, recorded: readonly Recorded[]): [string, Recorded[]][] {
  const alone = recorded
    .filter(({ op }) => op !== 'update')
    .map((each): [string, Recorded[]] => [`${server} ${each.id} ${each.what}`, [each]]);
  return [...alone, [`${server} updates`, recorded.filter(({ op }) => op === 'update')]];
}
