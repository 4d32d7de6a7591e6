/** The result of `diagnose`, from which every output is rendered. */
import type { Step } from '../advice/step';
import type { Gates } from '../kubernetes/gates';
import type { Diagnostic, Location, Sentence } from '../manifest/diagnostic';
import type { ReportExitCode } from '../manifest/exit-code';
import type { Fact } from '../prove/evidence';

/** The first word of a set. */
export const STATES = ['LOSES', 'STUCK', 'UNDECIDED', 'HELD', 'MOVES', 'SETTLED'] as const;
export type State = (typeof STATES)[number];

/** The states that keep the exit code from 0. */
export const TROUBLED: readonly State[] = ['LOSES', 'STUCK', 'UNDECIDED'];

/** Quoted from an object. */
export interface Evidence {
  /** Such as `Pod db-2`. */
  readonly object: string;
  /** The reason of an event, a condition or a container state. */
  readonly reason: string;
  readonly message: string;
}

/** One step of a repair in the JSON format. `first` comes before `command` or `missing`. */
export interface RepairStep {
  /** A command. The user replaces words in capitals, such as `IMAGE`. */
  readonly command?: string;
  /** Something that no command creates, such as `a node with 2 cpu left`. */
  readonly missing?: Sentence;
  /** A precondition for the user to check. */
  readonly first?: Sentence;
  /** The side effects of the command, such as `the rollout then restarts db-0`. */
  readonly cost?: Sentence;
}

/** The change that `--then` makes to a set. */
export interface SetChange {
  /** In words, the most important first. */
  readonly changes: readonly Sentence[];
  /** The API server's messages if it refuses the change, so that the set stays as it was. */
  readonly refused: readonly string[];
}

/** `unknown`: the input does not show it. */
export type PromiseVerdict = 'holds' | 'broken' | 'unknown';

/** Whether one stated guarantee or guard holds now. */
export interface PromiseCheck {
  /** Such as `stated/survives` or `guard/order`. */
  readonly id: string;
  /** Such as `survives the loss of a zone`. */
  readonly promise: string;
  readonly verdict: PromiseVerdict;
  readonly why: Sentence;
  /** For a guarantee about outages: the facts of `prove`, for the running objects. */
  readonly evidence?: readonly Fact[];
  /** The steps that restore a broken promise, in this order. */
  readonly steps: readonly RepairStep[];
}

export interface SetDiagnosis {
  readonly name: string;
  readonly namespace: string;
  readonly where: Location;
  readonly state: State;
  /** Follows the name of the set: `waits for db-2, whose image cannot be pulled`. */
  readonly what: Sentence;
  /** One sentence each. */
  readonly why: readonly Sentence[];
  /** With `--then`: the change that was applied before the diagnosis. */
  readonly then?: SetChange;
  readonly evidence: readonly Evidence[];
  /** The repair, in this order. Empty if the set needs none, or if no known step helps. */
  readonly steps: readonly RepairStep[];
  /** Absent if the workload states no guarantee, and asks for no guard. */
  readonly promises?: readonly PromiseCheck[];
  /** The states that were explored for the diagnosis and the repair. */
  readonly proof: {
    readonly states: number;
    /** False if there are too many orders of events, so that only the most ordinary one was followed. */
    readonly everyOrder: boolean;
    /**
     * Present if the steps are proved: all are commands without a guess, the set settles after them in every order of
     * events, and a pod is ready with the template that it then has.
     */
    readonly repairs?: true;
  };
}

/** A Deployment, DaemonSet, Job or single pod, a CronJob or PVC in trouble, or the subject of a pasted message. Its future is not explored. */
export interface WorkloadDiagnosis extends Omit<SetDiagnosis, 'proof'> {
  readonly kind: string;
  /** The name of the `StatefulDatabase` that wrote it, if the input has that set. */
  readonly partOf?: string;
}

/** The part of a diagnosis that says how a workload is. */
export type Findings = Pick<SetDiagnosis, 'state' | 'what'> &
  Partial<Pick<SetDiagnosis, 'why' | 'evidence' | 'proof'>> & {
    readonly steps?: readonly Step[];
    /** The pods whose trouble these findings name. */
    readonly described?: readonly string[];
  };

export const repairSteps = (steps: readonly Step[] = []): RepairStep[] =>
  steps.map(({ first, words, commands, cost }) => ({
    ...(first !== undefined && { first }),
    ...(commands === undefined ? { missing: words } : { command: commands.join(' && ') }),
    ...(cost !== undefined && { cost }),
  }));

/** Objects that could change the diagnosis, and how to get them. */
export interface Missing {
  readonly kinds: readonly string[];
  /** The assumption that `diagnose` makes without them. */
  readonly assumed: string;
  readonly command: string;
}

/** The lines of one file that mean nothing to `diagnose`, and have no word of a warning or an error. */
export interface Unread {
  /** The first one. */
  readonly where: Location;
  readonly lines: number;
}

export interface Diagnosis {
  readonly formatVersion: '1.0';
  readonly tool: { readonly name: 'cdk8s-stateful'; readonly version: string };
  readonly kubernetes: string;
  readonly featureGates: Gates;
  readonly sets: readonly SetDiagnosis[];
  readonly workloads: readonly WorkloadDiagnosis[];
  readonly missing: readonly Missing[];
  readonly unread: readonly Unread[];
  readonly diagnostics: readonly Diagnostic[];
  /**
   * 0 nothing is stuck or about to lose data, 1 something is, or a promise is broken, 2 unreadable input, 3 undecided. Computed once, before
   * rendering.
   */
  readonly exitCode: ReportExitCode;
}
