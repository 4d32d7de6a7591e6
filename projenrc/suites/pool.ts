/** The long tests that are not in the gate. They take turns, one file at a time. */
import { SUITES } from './gate';
import { filesMatching, nameOf, type Part, SERVERS, type Step, stepsOf, wholeFilesOf } from './part';
import type { Run } from './runs';
import { globsOfTestsWith } from '../files';

/** Each line has the date of a step's last run, and the step. */
export const TURNS = 'test/pool.txt';

const IN_SUITES = new Set(SUITES.flatMap(({ parts }) => wholeFilesOf(parts)));

const outsideOfSuites = (glob: string): string[] => filesMatching([glob]).filter((file) => !IN_SUITES.has(file));

const LIVES = filesMatching(['lives/*.suite.ts']);
const COMPILED = outsideOfSuites('@(adopt|package)/**/*.suite.ts');
const ALL_PROGRAMS: Part['needs'] = [...SERVERS, 'argocd', 'busybox', 'flux', 'helm', 'redis'];

export const POOL: readonly Part[] = [
  {
    // A new file `*.suite.ts` lands here, unless a suite takes it.
    name: 'servers',
    needs: ALL_PROGRAMS,
    files: outsideOfSuites('**/*.suite.ts').filter((file) => ![...LIVES, ...COMPILED].includes(file)),
    isByFile: true,
  },
  { name: 'compiled', needs: ALL_PROGRAMS, files: COMPILED, isCompiled: true, isByFile: true, testMinutes: 60 },
  { name: 'lives', needs: ['nodes', 'go'], files: LIVES, isByFile: true, testMinutes: 120 },
  {
    name: 'thorough',
    needs: [],
    files: [...outsideOfSuites('**/*.thorough.ts'), ...globsOfTestsWith(/\/breadth'/)],
    env: { THOROUGH: 'true' },
    isByFile: true,
  },
  {
    name: 'three-faults',
    needs: ['namespaces', 'python'],
    files: ['durability/*.suite.ts'],
    env: { FAULTS: '3' },
    isByFile: true,
    isOffline: true,
    testMinutes: 60,
  },
];

/** Sorts before each date. */
export const NEVER = '0000-00-00';

export interface Turn {
  readonly step: Step;
  /** The end of its last run, in ISO 8601, whether the run passed or failed. */
  readonly date: string;
}

/**
 * All steps of the pool, the longest-waiting first.
 *
 * @param committed the text of `TURNS`
 * @param runs the runs in this clone
 */
export function turnsOf(committed: string, runs: readonly Run[]): Turn[] {
  const lines = [...committed.matchAll(/^(\S+) (.+?)\r?$/gm)].map(([, date, step]) => ({ date, step }));
  const known = [...lines, ...runs].sort((a, b) => a.date.localeCompare(b.date));
  const dates = new Map(known.map(({ step, date }) => [step, date]));
  return POOL.flatMap(stepsOf)
    .map((step) => ({ step, date: dates.get(nameOf(step)) ?? NEVER }))
    .sort((a, b) => a.date.localeCompare(b.date));
}

export const turnsText = (turns: readonly Turn[]): string =>
  turns.map(({ step, date }) => `${date.slice(0, NEVER.length)} ${nameOf(step)}\n`).join('');
