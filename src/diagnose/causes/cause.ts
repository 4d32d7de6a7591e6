/** Reasons why a pod is not created, started, ready or removed, read from live objects, and the remedies. */
import type { Step } from '../../advice/step';
import type { PodSpec } from '../../manifest/api/types';
import type { Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { PATIENCE } from '../live/clock';
import type { LiveEvent } from '../live/events';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';
import type { Evidence } from '../report';

/** The step in the life of a pod that a cause prevents. */
export type Stage = 'name' | 'old claim' | 'creation' | 'binding' | 'scheduling' | 'start' | 'stop';

export interface Cause {
  /** Such as `image`. */
  readonly id: string;
  readonly stage: Stage;
  /** Completes `waits for db-2, `: such as `whose image server:1.1 is not found`. */
  readonly which: Sentence;
  /** Absent if the evidence explains enough. */
  readonly why?: Sentence;
  readonly evidence: readonly Evidence[];
  /** Present if the input does not show whether the pod gets on by itself. */
  readonly isUndecided?: true;
  /** Present if the pod may only be slow: the time until which it counts as progressing, unless it is undecided. */
  readonly movesUntil?: number;
  /** The pods whose ordinary work ends the cause, such as a migration. The pod progresses while all of them do. */
  readonly awaits?: readonly JsonObject[];
  /** A command that shows more, such as the log. It comes before all other steps, which may discard the log. */
  readonly look?: Step;
  readonly remedy?: Remedy;
  /**
   * Present if the cause lies in the pod's spec: whether a pod of another template has it too. Only such a cause
   * justifies the deletion of a pod, and only if the template has changed so that this is false.
   */
  readonly persistsIn?: (template: PodSpec) => boolean;
  /** Whether it is better to take back the update that brought the cause than to apply the remedy. */
  readonly prefersUndo?: true;
}

/** The part of a cause that one case of a rule decides. The rule adds the rest. */
export type Explained = Pick<Cause, 'which'> & Partial<Cause>;

export interface Remedy {
  readonly steps: readonly Step[];
  /**
   * `cause`: the pod gets on by itself. `template`: only new pods are free of the cause. `pod`: the steps remove the
   * pod, and the cause with it.
   */
  readonly changes: 'cause' | 'template' | 'pod';
  /** Remedies with the same key repair all their pods at once. @default - the steps */
  readonly key?: string;
}

/** One pod that a workload wants or still has, with everything that is known about it. */
export interface PodContext {
  readonly live: LiveObjects;
  readonly workload: Workload;
  readonly name: string;
  /** Absent if the pod does not exist. */
  readonly pod?: JsonObject;
  /** The events about this pod, the latest first. */
  readonly events: readonly LiveEvent[];
  /** The names of the claims that it uses, or will use. */
  readonly claims: readonly string[];
}

/** The same for a pod that exists. */
export interface ExistingPod extends PodContext {
  readonly pod: JsonObject;
}

/** Looks at one pod, and returns the cause if it applies. */
export type CauseRule<Context extends PodContext = ExistingPod> = (context: Context) => Cause | undefined;

/** Whether something has lasted too long. It has if its beginning is not known. */
export const isLate = ({ live }: PodContext, since: number, patience = PATIENCE): boolean =>
  !(live.now - since < patience);

export const quoted = ({ about, reason, message }: LiveEvent): Evidence => ({
  object: `${about.kind} ${about.name}`,
  reason,
  message: message.trim().replace(/\r?\n\s*/g, ' '),
});

export const keyOfRemedy = ({ key, steps }: Remedy): string => key ?? JSON.stringify(steps);

/** Asks the rules in their order, and returns the first answer. */
export function firstAnswer<Args extends unknown[], T>(
  rules: readonly ((...args: Args) => T | undefined)[],
  ...args: Args
): T | undefined {
  for (const rule of rules) {
    const answer = rule(...args);
    if (answer !== undefined) return answer;
  }
  return undefined;
}
