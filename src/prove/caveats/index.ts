/**
 * The one list of caveats of a StatefulSet. In: the set, its manifests, and what the rules and scenarios have found.
 * Out: each reason to say less than the search. ../verdict/judge.ts turns the search and this list into verdicts.
 */
import type { Caveat } from './caveat';
import { conditionsOf } from './conditions';
import { doubtsOf, type Found } from './doubts';
import { exceptionsOf } from './exceptions';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';

export type { Caveat, Found };

export const caveatsOf = (subject: Subject, manifests: Manifests, found: Found): Caveat[] => [
  ...doubtsOf(subject, manifests, found),
  ...conditionsOf(subject, manifests, found.cells),
  ...exceptionsOf(subject),
];
