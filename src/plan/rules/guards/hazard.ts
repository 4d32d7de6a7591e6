import type { Subject } from '../../../subject';
import type { Detail } from '../../report';

/** The two versions of a StatefulSet that has the label of the order guard. */
export interface Versions {
  readonly before: Subject;
  readonly after: Subject;
}

export interface Hazard {
  readonly fails: boolean;
  readonly details: readonly Detail[];
}
