import type { Applied } from '../apply/applied';
import type { Surroundings } from './surroundings';
import type { Stages } from '../recipes/steps';
import type { Storage } from '../storage';

/** One object that is no StatefulSet, with everything that its consequences depend on. */
export interface ObjectChange {
  readonly kind: 'other';
  readonly applied: Applied;
  readonly storage: Storage;
  readonly surroundings: Surroundings;
  /** Steps that make the same change if the API server refuses it. */
  readonly steps: Stages;
}
