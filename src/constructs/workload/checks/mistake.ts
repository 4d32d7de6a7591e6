import * as kplus from '../../kplus';
import { VolumeClaimTemplate } from '../../storage/volume-claim-template';
import { explain } from '../../validation/refuse';
import { DisruptionBudget } from '../options/disruption-budget';
import { StatefulWorkloadProps } from '../options/stateful-workload-props';

/** A workload at synthesis, when all containers, claims and labels have been added. */
export interface FinishedWorkload {
  readonly workload: kplus.Workload;
  readonly replicas?: number;
  readonly hasAutoscaler: boolean;
  readonly claims: readonly VolumeClaimTemplate[];
  readonly budget: DisruptionBudget;
  readonly props: StatefulWorkloadProps;
}

/** A reason to end the synthesis. */
export interface Mistake {
  /** The id by which the author can accept it. Absent if it is never intended. */
  readonly rule?: string;
  readonly message: string;
}

export function mistake(wrong: string, why: string, instead: string): Mistake {
  return { message: explain(wrong, why, instead) };
}

/** A mistake that may be intended. */
export function acceptableMistake(rule: string, wrong: string, why: string, instead: string): Mistake {
  return { rule, message: explain(wrong, why, `${instead}, or accept it with accept('${rule}', reason)`) };
}
