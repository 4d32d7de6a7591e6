/** The table of losses of a `StatefulDatabase`, as reports have it. */
import type { Sentence } from '../manifest/diagnostic';

/** The likeliest first. */
export const LOSSES = ['pod', 'node', 'volume', 'zone', 'cluster'] as const;
export type Loss = (typeof LOSSES)[number];

/** The fate of acknowledged writes in the worst case, the best first. */
export const FATES = ['kept', 'latest lost', 'lost since backup', 'all lost'] as const;
export type Fate = (typeof FATES)[number];

/**
 * The evidence for a cell.
 *
 * - `search`: the library's tests run the scripts of this form through all orders of faults.
 * - `record`: real servers of this form have been through the event.
 * - `reasoning`: neither. It follows from the manifests and from the documentation of the server.
 */
export type Basis = 'search' | 'record' | 'reasoning';

export interface Outcome {
  readonly writes: Fate;
  /** The reason for a loss, or the condition under which writes are kept. */
  readonly why?: Sentence;
  /** The property that keeps more writes. */
  readonly better?: Sentence;
  /** Whether somebody has to act before the database is whole and takes writes. */
  readonly acts: 'nobody' | 'you';
  readonly recovery: Sentence;
}

/** An outcome with the place that has the newest writes after it. */
export interface Kept extends Outcome {
  readonly keptBy: 'copies' | 'volume' | 'backups';
}

export interface LossRow extends Outcome {
  readonly basis: { readonly writes: Basis; readonly acts: Basis };
}

export type LossTable = { readonly [loss in Loss]: LossRow };

export const lossText = (loss: Loss): string => (loss === 'cluster' ? 'the cluster' : `a ${loss}`);
