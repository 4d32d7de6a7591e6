import type { Step } from '../../advice/step';
import type { Sentence } from '../../manifest/diagnostic';
import type { Kinds } from '../../prove/verdict/kinds';
import type { Declared } from '../live/declared';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';
import type { PromiseVerdict } from '../report';
import type { Fact } from '../../prove/evidence';

/** A running StatefulSet, as the API server has it and as `prove` reads it. */
export interface Promiser extends Declared {
  readonly live: LiveObjects;
  readonly workload: Workload;
  readonly kinds: Kinds;
}

export interface PromiseStep extends Step {
  /** Present if it is a part of the move of a pod to another node or zone. */
  readonly moves?: true;
}

export interface Check {
  readonly verdict: PromiseVerdict;
  readonly why: Sentence;
  readonly steps?: readonly PromiseStep[];
  /** The facts of `prove`, for the running objects. */
  readonly evidence?: readonly Fact[];
}

export const holds = (why: Sentence): Check => ({ verdict: 'holds', why });
export const broken = (why: Sentence, steps: readonly Step[] = []): Check => ({ verdict: 'broken', why, steps });
export const unknown = (why: Sentence): Check => ({ verdict: 'unknown', why });

/** @param objects such as `PodDisruptionBudgets` */
export const lacks = (objects: string): Check => unknown(`the input does not show the ${objects}`);

/** The worst of several conditions. If all hold, the words of the last one. */
export function allOf(...checks: readonly (Check | undefined)[]): Check {
  const made = checks.flatMap((check) => check ?? []);
  const failed = made.filter(({ verdict }) => verdict === 'broken');
  if (failed.length === 0) return made.find(({ verdict }) => verdict === 'unknown') ?? made.at(-1)!;
  return broken(
    failed.map(({ why }) => why).join('; '),
    failed.flatMap(({ steps = [] }) => steps),
  );
}
