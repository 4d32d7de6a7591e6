import type { LossTable } from './loss-table';
import type { Exploration, Stopped } from './search/outcome';
import type { Timeline } from './timeline';
import type { Gates } from '../kubernetes/gates';
import type { Diagnostic, FailOn, Location, Sentence, Severity } from '../manifest/diagnostic';
import type { Aside } from '../subject/chosen';
import type { Fact } from './evidence';

export type { Aside, Exploration, Stopped };

/**
 * The answer for one guarantee in one scenario.
 *
 * - `PROVED`: every reachable state was explored, none violates it, and the witnesses show that the proof is not
 *   vacuous.
 * - `REFUTED`: there is a counterexample, the shortest.
 * - `BOUNDED`: a limit was reached before the frontier was empty. Not a proof.
 * - `VACUOUS`: nothing violates it, but no step put it to the test. Not a proof.
 * - `NOT MODELLED`: a stated or named guarantee cannot be decided, for example because it does not apply.
 * - `INVALID`: the API server would reject the object.
 */
export type Verdict = (typeof VERDICTS)[number];
export const VERDICTS = ['PROVED', 'REFUTED', 'BOUNDED', 'VACUOUS', 'NOT MODELLED', 'INVALID'] as const;

/**
 * Something that must be reachable for a proof not to be vacuous: "a pod was created behind a predecessor", "the fault
 * fired".
 */
export interface Witness {
  readonly name: string;
  readonly reached: boolean;
}

/** A run of the model that breaks a guarantee. */
export interface Counterexample {
  /** The violation at the end of the run, as one sentence. */
  readonly ending: Sentence;
  /** Whether the run ends in a state or a loop that it never leaves. */
  readonly stuck: boolean;
  /** The message that kubectl repeats at the end of the run, if the set is stuck. */
  readonly kubectlSays?: string;
  /** The command that repairs a running cluster, if there is one. */
  readonly remedy?: string;
  readonly timeline: Timeline;
  /** In the JSON of a large run: the number of steps, if the timeline is left empty. */
  readonly omittedSteps?: number;
  /** The argument of `replay --token` that reproduces the run. */
  readonly token?: string;
}

/** The scenario of a cell that is proved for every replica count at once. */
export const EVERY_COUNT = 'every replica count';
/** The scenario of a cell that is decided by reading the manifest. */
export const STATIC = 'static';

/** The answer for one guarantee in one scenario. */
export type Cell = ProvedCell | RefutedCell | OpenCell | InvalidCell;

/** Neither proved nor refuted. */
export type OpenCell = BoundedCell | VacuousCell | NotModelledCell;

export const isOpen = (cell: Cell): cell is OpenCell =>
  cell.verdict === 'BOUNDED' || cell.verdict === 'VACUOUS' || cell.verdict === 'NOT MODELLED';

/** Whether a refutation fails no run, because no manifest avoids it and nobody has asked for its guarantee. */
export const isExcused = ({ everySet, isNamed }: Cell): boolean => everySet === true && !isNamed;

interface CommonFields<V extends Verdict> {
  readonly guarantee: string;
  /** The scenario's name, EVERY_COUNT, STATIC, or `all` for a set that no scenario tests. */
  readonly scenario: string;
  readonly verdict: V;
  /** The statement with its bounds, as one sentence. */
  readonly claim: Sentence;
  /** Only refutations differ in severity. */
  readonly severity: V extends 'REFUTED' ? Severity : 'error';
  readonly witnesses: readonly Witness[];
}

/** Fields that only some cells have. The others declare them absent, so that any cell can be asked for them. */
type OwnField = 'exploration' | 'bounded' | 'counterexample' | 'diagnostic' | 'everySet' | 'isNamed' | keyof Accepted;
type CellOf<V extends Verdict, Own> = CommonFields<V> &
  Own & { readonly [field in Exclude<OwnField, keyof Own>]?: undefined };

export type ProvedCell = CellOf<
  'PROVED',
  {
    /** Absent for a static rule, and for a stated guarantee that counting proves. */
    readonly exploration?: Exploration;
  }
>;

export interface Accepted {
  /** The author's reason for accepting the finding. */
  readonly accepted: string;
  /** The place of the acceptance, if it is not in the manifest. */
  readonly acceptedAt?: Location;
}

export type RefutedCell = RefutedByReading | RefutedByRun;

/** Refuted by a static rule, without a run to show. */
export type RefutedByReading = CellOf<'REFUTED', Partial<Accepted> & { readonly diagnostic: Diagnostic }>;

export type RefutedByRun = CellOf<
  'REFUTED',
  Partial<Accepted> & {
    readonly exploration: Exploration;
    /** Present if fewer replicas were explored than the set has, as in a BoundedCell. */
    readonly bounded?: Sentence;
    readonly counterexample: Counterexample;
    readonly diagnostic: Diagnostic;
    /** Every set of this kind has this limit, whatever its manifest. */
    readonly everySet?: true;
    /** Beside it: the user has named the guarantee, so this limit counts all the same. */
    readonly isNamed?: true;
  }
>;

export type BoundedCell = CellOf<
  'BOUNDED',
  {
    readonly exploration: Exploration;
    /** A limit besides the number of states, such as that fewer replicas were explored. */
    readonly bounded?: Sentence;
    /** For texts only: see `INTERNAL` in report/json.ts. */
    readonly internal?: {
      /** Fewer replicas were explored, because all of them need more memory than the run may take. */
      readonly outOfMemory?: true;
      /** The most replicas that the model holds, if the set has more. */
      readonly mostReplicas?: number;
      /** The largest number of replicas that was explored completely. */
      readonly provedReplicas?: number;
    };
  }
>;

export type VacuousCell = CellOf<
  'VACUOUS',
  {
    /** Absent if no scenario tests the guarantee. */
    readonly exploration?: Exploration;
  }
>;

export type NotModelledCell = CellOf<'NOT MODELLED', object>;

/** The API server's refusal of a set. */
export type InvalidCell = CellOf<'INVALID', { readonly diagnostic: Diagnostic }>;

/** An accepted finding that has no cell, such as one of hygiene. */
export interface AcceptedFinding extends Diagnostic, Accepted {}

/**
 * Whether the data of a set outlive its pods, as far as the manifests show.
 *
 * - `lost`: a known server writes into its pod, or to the node on which it happens to run.
 * - `claim not mounted`: no running container mounts one of the claims.
 * - `not known`: a known server has a lasting volume, and the manifests do not show that it writes there.
 * - `unknown program`: all claims are mounted, by programs whose folders nobody has described.
 * - `no loss found`: all claims are mounted, and known servers write to lasting volumes.
 */
export type DataFate = 'lost' | 'claim not mounted' | 'not known' | 'unknown program' | 'no loss found';

/** The headings of a summary, in its order. */
export const TOPICS = ['stated', 'order', 'identity', 'storage', 'start', 'rollout', 'drain'] as const;
export type Topic = (typeof TOPICS)[number];

/**
 * - `proved`: no run breaks it, and some run tested it.
 * - `off`: the manifest does without the guarantee.
 * - `limit`: there is a counterexample that does not fail the run. The text says what to do.
 * - `unknown`: the same, but it is not known whether the real servers do as badly as their readiness model. Or it
 *   is proved in the model, and holds only under a condition that the model leaves out.
 */
export const STATUSES = ['proved', 'off', 'limit', 'unknown'] as const;
export type Status = (typeof STATUSES)[number];

/** The answer about one guarantee, in the user's terms. */
export interface Statement {
  readonly topic: Topic;
  readonly status: Status;
  readonly guarantee: string;
  readonly text: Sentence;
  /** For a limit of a StatefulDatabase: its effect on real servers. Snapshots leave it out, because it is measured anew. */
  readonly measured?: Sentence;
  /** The words after "only if", with which `text` ends. */
  readonly condition?: Sentence;
  /** Words after a tick: what it means in detail, or the guess on which it rests. Snapshots keep the shorter text. */
  readonly detail?: Sentence;
  /** Present for a tick that is read from the manifests, and not explored. */
  readonly isRead?: true;
  /** Present for a stated guarantee that follows from the settings and the behaviour of the servers. It is no proof. */
  readonly restsOnServers?: true;
  /** For a limit: the code that removes it. Snapshots leave it out, because it is no answer. */
  readonly removedBy?: Sentence;
  /** The events that a proof leaves out, because they break the guarantee whatever the manifest says. */
  readonly exceptions?: readonly Sentence[];
  /** For texts only: see `INTERNAL` in report/json.ts. */
  readonly internal?: {
    /** The text without its condition and the names of the set and its pods, for a list about several sets. */
    readonly general: Sentence;
  };
}

/** The proved guarantees and limits of a set. Failures, suggestions and accepted findings are not repeated here. */
export interface Summary {
  /** Present if policies keep the API server from deleting its PVCs. That is read from the manifests, and not explored. */
  readonly deletionProtection?: true;
  /** Present if it has a guard, and only the cluster profile says that the policies are installed. */
  readonly assumesGuardPolicies?: true;
  readonly statements: readonly Statement[];
  /** The states of the explorations that proved something. */
  readonly states: number;
  /** The most faults in a run of a scenario. */
  readonly faults: number;
  /** Present if the nodes are not described: the proofs assume that there are enough. */
  readonly assumesNodes?: true;
  /** Present if not all scenarios were requested. */
  readonly scenarios?: readonly string[];
}

/** The facts on which the verdict about one stated guarantee rests. */
export interface Evidence {
  /** Its line, such as `survives the loss of a zone`. */
  readonly guarantee: string;
  readonly facts: readonly Fact[];
}

/** The report of one StatefulSet. */
export interface SetReport {
  readonly name: string;
  readonly namespace: string;
  /** The folder or file with which the set is applied. Absent if the whole input is applied together. */
  readonly unit?: string;
  /** Present if the set does not count for the exit code. */
  readonly aside?: Aside;
  readonly where: Location;
  readonly replicas: number;
  readonly podManagementPolicy: string;
  /** The readiness model and its source, such as `majority (from the annotation)`. */
  readonly readiness: Sentence;
  /** The modelled cluster, such as `4 nodes in 1 zone (assumed), storage class fast`. Absent for a rejected set. */
  readonly cluster?: Sentence;
  /** The worst verdict, for the summary line. */
  readonly verdict: Verdict;
  readonly cells: readonly Cell[];
  /** Present if nothing was read or explored for a cell: whether only hygiene rules were requested, which never have cells. */
  readonly onlyHygiene?: boolean;
  /** Static findings (hygiene) of this set. */
  readonly diagnostics: readonly Diagnostic[];
  /** Findings without a cell that the author accepts. */
  readonly accepted?: readonly AcceptedFinding[];
  /** Remarks on the proof, such as guarantees that do not apply, scenarios left out, and accepted findings. */
  readonly notes: readonly Sentence[];
  /** The notes that concern the author of the manifest, such as an acceptance that matches nothing. */
  readonly remarks?: readonly Sentence[];
  /** Absent for a rejected set, and in the reports of 1.4.0 and earlier. */
  readonly summary?: Summary;
  /** One entry for each stated guarantee that was checked. Absent without any, and before 2.0.0. */
  readonly evidence?: readonly Evidence[];
  /** Only for a StatefulDatabase with an engine of this library. */
  readonly losses?: LossTable;
  /** For texts only: see `INTERNAL` in report/json.ts. */
  readonly internal?: {
    /** The guarantees that are not promised to this set, each with its reason. They are among the notes, too. */
    readonly notPromised: { readonly [guarantee: string]: Sentence };
    /**
     * The servers whose known preconditions are met. Empty if no image is known, or a script starts it. Absent if a
     * precondition is in doubt, or if its rule was not asked for.
     */
    readonly preconditionsMet?: readonly string[];
    /** Beside it: the containers with any other program. Absent in the shard reports of 1.3.0 and earlier. */
    readonly unknownContainers?: readonly string[];
    /** For an unpatched StatefulDatabase: the server of its series that the tests of this library have started. */
    readonly started?: string;
    /** Present if a rule has found something that may keep the pods from starting. */
    readonly mayNotStart?: true;
    /** Present for a StatefulDatabase that takes no writes without its ordinal 0. */
    readonly needsFirstServer?: true;
    /** Absent in the shard reports of 1.1.0. */
    readonly data?: DataFate;
    /** Fields that affect where pods run, and that the proofs do not cover. They are among the notes, too. */
    readonly notDecided?: readonly Sentence[];
  };
}

/** One part of a run that is shared by several machines. */
export interface Shard {
  /** Counted from 1. */
  readonly number: number;
  readonly of: number;
  /** A digest of the input and the options, equal in all shards of a run. Only `merge` uses it. */
  readonly run: string;
}

/** A shard with what `merge` needs to combine it with the others. */
export interface ShardReport extends Shard {
  readonly failOn: FailOn;
  /** The number of sets in the whole run. */
  readonly sets: number;
  /** The indices of this shard's sets among them. */
  readonly places: readonly number[];
  /** Warnings of acceptances that no set of this shard needed. `merge` keeps those that no shard needed. */
  readonly unused?: readonly Diagnostic[];
  /** The fingerprint of each shape, with the number of states explored. Shards may have shapes in common. */
  readonly shapes: readonly (readonly [string, number])[];
}

/** A run with more sets, or with a set that has more claims, is large. */
export const MOST_SETS = 100;
export const MOST_CLAIMS = 100;

/** A PVC that no known backup covers, and that nobody has declared disposable or backed up elsewhere. */
export interface UncoveredClaim {
  /** Its name, or the names of the PVCs of a volumeClaimTemplate: `data-db-0 to 2`. */
  readonly claim: string;
  readonly namespace: string;
  /** Of each PVC. Absent if the PVC is not among the files. */
  readonly size?: string;
  /** Such as `Deployment web`. Absent if no workload mounts the PVC. */
  readonly workload?: string;
  /** Present if the backups have some of its directories. */
  readonly isPartlyCovered?: true;
}

/** The result of a run of `prove`. Every output is rendered from this record alone. */
export interface Report {
  /** `1.0`, or `1.1` for a large run, whose JSON has shared parts once (report/shared-cells.ts). */
  readonly formatVersion: `1.${number}`;
  readonly tool: { readonly name: 'cdk8s-stateful'; readonly version: string };
  /** The modelled version, such as `1.34.4`. */
  readonly kubernetes: string;
  /** The feature gates that differ from their defaults. */
  readonly featureGates: Gates;
  /** Notes on the whole run, such as the version that was assumed. */
  readonly notes?: readonly Sentence[];
  readonly files: number;
  /** The number of files without objects for a cluster. Absent if there are none. */
  readonly passedOver?: number;
  readonly objects: number;
  /** All explored states. Sets of the same shape are explored once. */
  readonly explored: number;
  /** The number of shapes explored. */
  readonly shapes: number;
  /** The number of questions whose shape was already explored, for this set or another. */
  readonly hits: number;
  /** Present where other machines prove the other sets: see `merge`. */
  readonly shard?: ShardReport;
  readonly sets: readonly SetReport[];
  /** Absent without any, if only some guarantees were asked for, and before 2.0.0. */
  readonly uncoveredClaims?: readonly UncoveredClaim[];
  /** The recovery points of Deployments that hold, each with its assumptions. Absent without any. */
  readonly recoveryPoints?: readonly Sentence[];
  /** Unreadable input, and findings outside of any StatefulSet. */
  readonly diagnostics: readonly Diagnostic[];
  /** 0 proved, 1 refuted, 2 unreadable input, 3 inconclusive. Computed once, before rendering. */
  readonly exitCode: number;
}
