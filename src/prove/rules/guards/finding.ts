import type { Diagnostic } from '../../../manifest/diagnostic';
import type { Subject } from '../../../subject';

/** Without `where`, it is at the name of the StatefulSet. */
export type GuardFinding = Omit<Diagnostic, 'rule'>;

export const ORDER_GUARD = 'the order guard';
export const PROTECTION = 'the deletion protection';

export const titleOf = (guard: string, { name }: Subject): string => `${guard} of StatefulSet ${name}`;
