import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CLAIMS } from './claims';
import { CONTROLLER } from './controller';
import { DEFAULTS } from './defaults';
import { OTHER_KINDS } from './other-kinds';
import { OWNERSHIP } from './ownership';
import { PODS } from './pods';
import type { Mutant } from './program';
import type { Comparison } from './recordings';
import { rollouts, traces, verdicts } from './recordings';
import { REVISIONS } from './revisions';
import { SETS } from './sets';
import { STATUS } from './status';
import { EVENT_SWITCHES, SWITCHES } from './switches';
import { WORDS } from './words';

/** A comparison with recordings, and the mutants that it must detect. */
export interface Trial {
  readonly of: string;
  readonly comparison: () => Comparison;
  readonly mutants: readonly Mutant[];
}

export const TRIALS: readonly Trial[] = [
  {
    of: 'the controller, by traces',
    comparison: traces,
    mutants: [...CONTROLLER, ...STATUS, ...CLAIMS, ...OWNERSHIP, ...REVISIONS, ...SWITCHES],
  },
  { of: 'its events, by rollouts', comparison: rollouts, mutants: EVENT_SWITCHES },
  {
    of: 'the admission, by verdicts',
    comparison: verdicts,
    mutants: [...SETS, ...PODS, ...OTHER_KINDS, ...WORDS, ...DEFAULTS],
  },
];

export const WITNESS_FILE = join(__dirname, 'witnesses.json');

/** A recording that detects each mutant, by rule. `npm run conformance -- mutants --update` writes the file. */
export const WITNESSES: { readonly [rule: string]: string } = existsSync(WITNESS_FILE)
  ? JSON.parse(readFileSync(WITNESS_FILE, 'utf8'))
  : {};
