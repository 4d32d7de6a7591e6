import { STATED } from './stated';
import { DRAINABLE, QUORUM } from './availability';
import { BOOTS, RESTARTS } from './boot';
import type { Guarantee } from './guarantee';
import { AT_MOST_ONE } from './identity';
import { PEERS } from './network';
import { ORDER_CREATE, ORDER_TERMINATE, ORDER_UPDATE } from './order';
import { SCHEDULABLE } from './placement';
import { CONVERGES, RECOVERS } from './rollout';
import { STANDBY } from './standby';
import { BINDS, KEPT, RELEASED, SINGLE_WRITER, STICKY } from './storage';
import type { Traits } from '../../../subject/traits';
import type { Cause } from '../../search/causes';
import type { Monitor } from '../../search/monitor';

/**
 * The explored guarantees, in the order of the report. The file of each has the first part of its id: `storage/kept`
 * is in storage.ts, with its monitor and the explanations of its refutations. `availability/standby` has its own.
 */
export const GUARANTEES: readonly Guarantee[] = [
  AT_MOST_ONE,
  ORDER_CREATE,
  ORDER_TERMINATE,
  ORDER_UPDATE,
  STICKY,
  KEPT,
  SINGLE_WRITER,
  BINDS,
  SCHEDULABLE,
  PEERS,
  BOOTS,
  RESTARTS,
  CONVERGES,
  RECOVERS,
  RELEASED,
  QUORUM,
  STANDBY,
  DRAINABLE,
];

/** With the guarantees that are explored only for a StatefulSet that states them. */
export const EXPLORABLE: readonly Guarantee[] = [...GUARANTEES, ...STATED];

/** The monitors of these guarantees. */
export const monitorsFor = (ids: readonly string[]): Monitor[] =>
  EXPLORABLE.flatMap(({ id, monitor }) => (monitor !== undefined && ids.includes(id) ? [monitor] : []));

/** The guarantee that a stuck run with this cause refutes; undefined for a cause that refutes rollout/converges. */
export const guaranteeOf = (cause: Cause): Guarantee | undefined =>
  GUARANTEES.find((guarantee) => guarantee.cause === cause);

/** The guarantee that any other stuck run refutes. */
export const ENDS_WELL: Guarantee = CONVERGES;

/** The guarantees that apply to a set of this kind. */
export const promisedOf = (set: Traits): Guarantee[] =>
  GUARANTEES.filter(({ notPromised }) => notPromised?.(set) === undefined);
