/** The facts on which a stated guarantee rests, as reports have them. ./facts establishes them. */
import type { Sentence } from '../manifest/diagnostic';

export type FactName =
  | 'replicas'
  | 'placement'
  | 'volumes'
  | 'settings'
  | 'copies'
  | 'failover'
  | 'clients'
  | 'backups'
  | 'store'
  | 'evictions'
  | 'moves'
  | 'deadline'
  | 'controller';

/**
 * - `read`: the named objects show it. It counts for the guarantee, or against it.
 * - `assumed`: no manifest can show it. It is printed beside the tick.
 * - `unknown`: a value, a setting or an object cannot be interpreted. The guarantee is undecided.
 */
type FactState = 'read' | 'assumed' | 'unknown';

export interface Fact {
  readonly name: FactName;
  readonly state: FactState;
  /** Present if it is read, and refutes the guarantee. */
  readonly isAgainst?: true;
  readonly text: Sentence;
  /** The objects that were read, such as `StatefulSet db`. */
  readonly objects: readonly string[];
}
