/** Errors that a scenario plans with `inject`. The API server answers the next matching writes with them. */
import type { Step, Write } from './trace-format';
import type { Places } from './trace-places';
import {
  ADOPT_POD,
  ALREADY_EXISTS,
  ANY,
  type Answer,
  CONFLICT,
  CREATE_CLAIM,
  CREATE_POD,
  CREATE_REVISION,
  DELETE_POD,
  DELETE_REVISION,
  FAILED,
  INVALID,
  NOT_FOUND,
  type PlannedError,
  RELEASE_POD,
  UPDATE_CLAIM,
  UPDATE_POD,
  UPDATE_REVISION,
  UPDATE_STATUS,
} from '../src/cluster/write';

export interface Plan {
  readonly verb: string;
  readonly kind: string;
  readonly name: string;
  readonly error: string;
  left: number;
}

export class Injections {
  public plans: Plan[] = [];

  /** Handles the actions `inject` and `clearinject`. */
  public plan(step: Step): void {
    if (step.a === 'clearinject') this.plans = [];
    if (step.a === 'inject')
      this.plans.push({
        verb: step.verb ?? '',
        kind: step.kind ?? '',
        name: step.obj ?? '',
        error: step.e ?? '',
        left: step.times || 1,
      });
  }

  /** Counts the planned errors that the recorded writes received. */
  public useUp(writes: readonly Write[]): void {
    for (const write of writes) {
      const plan = this.plans.find(
        ({ verb, kind, name, left }) => left > 0 && fits(verb, write.v) && fits(kind, write.k) && fits(name, write.n),
      );
      // The recorder does not make the adoption of a revision fail.
      if (plan !== undefined && !(write.k === 'cr' && write.v === 'patch')) plan.left--;
    }
  }
}

const fits = (planned: string, actual: string) => planned === '' || planned === actual;

/** The kinds of writes of the model, by the recorder's verb and kind. */
const KINDS: readonly (readonly [verb: string, kind: string, writes: readonly number[]])[] = [
  ['create', 'pod', [CREATE_POD]],
  ['update', 'pod', [UPDATE_POD]],
  ['delete', 'pod', [DELETE_POD]],
  ['patch', 'pod', [ADOPT_POD, RELEASE_POD]],
  ['create', 'pvc', [CREATE_CLAIM]],
  ['update', 'pvc', [UPDATE_CLAIM]],
  ['update', 'status', [UPDATE_STATUS]],
  ['create', 'cr', [CREATE_REVISION]],
  ['update', 'cr', [UPDATE_REVISION]],
  ['delete', 'cr', [DELETE_REVISION]],
];

const ANSWERS: ReadonlyMap<string, Answer> = new Map<string, Answer>([
  ['conflict', CONFLICT],
  ['notfound', NOT_FOUND],
  ['exists', ALREADY_EXISTS],
  ['invalid', INVALID],
]);
/** The object has no number in the model. */
const NO_OBJECT = -2;

/** The plans for the model. A plan with a name and no kind becomes one per kind, because the numbers of objects differ. */
export function plannedErrors(plans: readonly Plan[], places: Places): PlannedError[] {
  return plans
    .filter(({ left }) => left > 0)
    .flatMap(({ verb, kind, name, error, left }) => {
      const fitting = KINDS.filter(([planned, of]) => fits(verb, planned) && fits(kind, of));
      const answer = ANSWERS.get(error) ?? FAILED;
      if (name === '') return [{ kinds: bits(fitting), object: ANY, answer, times: left }];
      return ['pod', 'pvc', 'status', 'cr'].flatMap((of) => {
        const kinds = bits(fitting.filter(([, each]) => each === of));
        return kinds === 0 ? [] : [{ kinds, object: numberOf(of, name, places), answer, times: left }];
      });
    });
}

const bits = (kinds: typeof KINDS): number =>
  kinds.flatMap(([, , writes]) => writes).reduce((all, write) => all | (1 << write), 0);

function numberOf(kind: string, name: string, places: Places): number {
  if (kind === 'pod') return places.numberOf(name) ?? NO_OBJECT;
  if (kind === 'pvc') return places.claimNumbers().get(name) ?? NO_OBJECT;
  return kind === 'status' ? ANY : NO_OBJECT;
}
