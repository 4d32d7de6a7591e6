/** The answer about a stated guarantee that needs no search. */
import type { Placement, Sentence } from '../../manifest/diagnostic';

/** The numbers from which `verify` repeats a proof. */
export interface Figures {
  /** The most pods that one node or zone has. */
  readonly lost?: number;
  /** Present if a spread of so many pods gives that number. */
  readonly spread?: { readonly pods: number; readonly maxSkew: number; readonly domains: number };
  /** The age of the newest write that is kept, in the worst case. */
  readonly seconds?: number;
}

export interface Holds {
  readonly verdict: 'holds';
  readonly why: Sentence;
  /** The words beside the tick. */
  readonly assumes?: readonly Sentence[];
  /** Present if it follows from the behaviour of the servers, and not from the rules of Kubernetes. */
  readonly restsOnServers?: true;
  readonly figures: Figures;
}

export type DirectAnswer =
  | Holds
  | { readonly verdict: 'breaks'; readonly why: Sentence; readonly advice?: Sentence; readonly placement?: Placement }
  | { readonly verdict: 'undecided'; readonly why: Sentence };

export const breaks = (why: Sentence, advice?: Sentence, placement?: Placement): DirectAnswer => ({
  verdict: 'breaks',
  why,
  advice,
  placement,
});
export const undecided = (why: Sentence): DirectAnswer => ({ verdict: 'undecided', why });
