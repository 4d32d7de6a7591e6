import type { Cell } from '../report';

/** The subject of a tick: a guarantee, perhaps only in some operations. */
export interface Claim {
  readonly guarantee: string;
  readonly operations?: readonly ('update' | 'scale-down' | 'scale-up' | 'drain')[];
  /** For a stated guarantee: its words. */
  readonly line?: string;
}

/** The parts of a counterexample that decide whether a real cluster has it too. */
export interface RunFacts extends Pick<Cell, 'scenario'> {
  /** Whether it has more pods than the StatefulSet. */
  readonly addsPods?: boolean;
  /** Whether it ends with a pod that waits for a node. */
  readonly waitsForNode?: () => boolean;
}

/** One reason to say less about a StatefulSet than the search has found. */
export interface Caveat {
  /** Ids of guarantees, or stated lines. With an operation in front, as in `drain availability/quorum`, only in that operation. */
  readonly claims: readonly string[];
  /**
   * - `no tick`: the model says nothing about it. The words give the reason.
   * - `condition`: the words complete "only if".
   * - `exception`: the words name an event that breaks it, and that the search leaves out.
   */
  readonly effect: 'no tick' | 'condition' | 'exception';
  readonly words: string;
  /** Present if the list has a line for it: for a likely exception, or for a missing tick that no finding explains. */
  readonly limit?: { readonly removedBy?: string };
  /** Present if some counterexamples of the model depend on it too. */
  readonly doubtsRun?: (run: RunFacts) => boolean;
}

/** The verdict of a claim after the search and the caveats. */
export type Judged =
  | { readonly verdict: 'refuted' }
  /** Without `why`, the cells show the reason. `isShown` if nothing else in a report would. */
  | { readonly verdict: 'undecided'; readonly why?: string; readonly isShown?: boolean }
  | { readonly verdict: 'conditional'; readonly condition: string }
  | { readonly verdict: 'proved'; readonly exceptions: readonly string[]; readonly limits: readonly Caveat[] };

export const affects = ({ claims }: Caveat, { guarantee, line = guarantee, operations = [] }: Claim): boolean =>
  claims.includes(guarantee) ||
  claims.includes(line) ||
  operations.some((operation) => claims.includes(`${operation} ${guarantee}`));

/** The caveat if its words are not false or undefined. */
export const caveatIf = (
  effect: Caveat['effect'],
  claims: readonly string[],
  words: string | false | undefined,
  more: Partial<Caveat> = {},
): Caveat[] => (words ? [{ effect, claims, words, ...more }] : []);
