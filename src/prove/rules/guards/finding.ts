import type { Diagnostic } from '../../../manifest/diagnostic';
import type { Subject } from '../../../subject';
import { type GuardState, type GuardStates, isByDefault } from '../../../subject/guards';

/** Without `where`, it is at the name of the StatefulSet. */
export type GuardFinding = Omit<Diagnostic, 'rule'>;

export const ORDER_GUARD = 'the order guard';
export const PROTECTION = 'the deletion protection';

/** A guard that nobody has asked for, and that is not in force, counts as off. */
export const stateOf = ({ guards, manifest }: Subject, guard: keyof GuardStates): GuardState =>
  guards[guard] !== 'on' && isByDefault(manifest, guard) ? 'off' : guards[guard];

export const titleOf = (guard: string, { name }: Subject): string => `${guard} of StatefulSet ${name}`;
