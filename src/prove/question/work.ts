/**
 * The bound of work for a set that cannot be proved. Work is counted in words of states and not in time, so the same
 * input gives the same report.
 */
import { modelOf } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';

/** The default limit of states for one scenario of one set: a few seconds of work. */
export const MAX_STATES = 1_000_000;

/** The work for one state. The time to take its steps grows about as its row does. */
export const workOf = (problem: Problem): number => modelOf(problem).layout.words;

/** The work of a search that can no longer prove its set: about a second, or more with a higher limit of states. */
export const spareWork = (maxStates: number): number => Math.max(maxStates, MAX_STATES) / 2;
