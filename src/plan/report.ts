import type { Step } from '../advice/step';
import type { Gates } from '../kubernetes/gates';
import type { Diagnostic, Location, Sentence } from '../manifest/diagnostic';
import type { ReportExitCode } from '../manifest/exit-code';
import type { Cell } from '../prove/report';

/** One cause of a refusal, as the API server gives it. */
export interface PlanError {
  /** The path of the field, such as `spec.serviceName`. Empty if the server names none. */
  readonly field: string;
  /** Such as `FieldValueInvalid`, or `BadRequest` for an object that does not fit its kind. */
  readonly reason: string;
  readonly message: Sentence;
}

/** In the API server's words. */
export const errorText = ({ field, message }: PlanError): Sentence => (field === '' ? message : `${field}: ${message}`);

/** The result of `kubectl apply` for an object. It is `left` as it is if only the old manifests have it. */
export type Outcome = 'created' | 'configured' | 'unchanged' | 'refused' | 'left';

/** The effects of a change on data that a claim gives access to. */
export type DataOutcome =
  /** The same pods, or others, still use them. */
  | 'kept'
  /** The workload that mounted them goes on with another, empty volume. */
  | 'emptied'
  /** They are deleted with their claim. */
  | 'deleted'
  /** Nothing mounts them any more, and they still exist. */
  | 'orphaned';

/** An object other than a StatefulSet. */
export interface ObjectPlan {
  /** The unit that it belongs to, such as a folder. Absent if there is only one unit. */
  readonly unit?: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly outcome: Outcome;
  readonly errors: readonly PlanError[];
  /** Steps that make the same change after a refusal, one after the other. */
  readonly instead?: readonly Sentence[];
  /** Absent if the change has no consequences for the object. So are `changes` and `consequences`. */
  readonly where?: Location;
  readonly changes?: readonly Sentence[];
  readonly consequences?: readonly Consequence[];
  /** How running pods are replaced. Absent if they are not. */
  readonly restarts?: 'RollingUpdate' | 'Recreate';
  /** As for a set. */
  readonly unknownForData?: SetPlan['unknownForData'];
  readonly start?: SetPlan['start'];
  readonly internal?: SetPlan['internal'];
  /** The name of the `StatefulDatabase` that wrote it. The row of that set also has its routine consequences. */
  readonly partOf?: string;
  /** Only for a claim. */
  readonly data?: DataOutcome;
  /** The object is new, changed or removed, but the effects are not all known: its kind or a field is not modelled. */
  readonly unchecked?: true;
  /** Beside `unchecked`: the schema of the custom resource is known, and was checked. */
  readonly hasSchema?: true;
}

/**
 * The first word of a set's entry shows its most important consequence. The worst headline comes first. A `WARNING` is
 * a likely accident that the manifests do not decide: it fails only on request. Its first detail is the cause.
 */
export const HEADLINES = [
  'REJECTED',
  'DATA LOSS',
  'BREAKS',
  'STUCK',
  'QUORUM',
  'RENAMED',
  'WARNING',
  'REMOVED',
  'ROLLS',
  'SCALES',
  'WAITS',
  'CREATED',
  'CHANGES',
] as const;
export type Headline = (typeof HEADLINES)[number];

/** A labelled explanation, such as `restarts`: `db-2, db-1, db-0`. Several lines are steps, one after the other. */
export interface Detail {
  readonly label: string;
  readonly lines: readonly Sentence[];
  /** The steps as lines for a shell. Steps without a command, such as the merge, are comments. */
  readonly commands?: readonly string[];
  /** In no JSON output. */
  readonly internal?: {
    /** One for each line, with its own commands. */
    readonly steps?: readonly Step[];
    /** For a detail that says that something stays: its lines if the Namespace goes, such as `data-db-0 is deleted`. */
    readonly ifDeleted?: readonly Sentence[];
    /** The PVCs that it names as staying. */
    readonly claims?: readonly string[];
  };
}

export const stepsOf = ({ lines, internal }: Detail): readonly Step[] =>
  internal?.steps ?? lines.map((words) => ({ words }));

/** The ids of all consequences. Users accept them by these names, also in the settings file. */
export const PLAN_RULES = [
  'rejected',
  'recreated',
  'data-loss',
  'new-volume',
  'engine-version',
  'engine-setting',
  'file-owner',
  'taken-claim',
  'failover',
  'missing-configuration',
  'lost-items',
  'defaults',
  'accounts-deployment',
  'parameters',
  'pooler',
  'metrics',
  'service',
  'stuck',
  'quorum',
  'members',
  'spread',
  'first-pods',
  'renamed',
  'moved',
  'other-database',
  'removed',
  'way',
  'rollout',
  'scaling',
  'waiting',
  'created',
  'claim-policy',
  'growth',
  'configuration',
  'around',
  'image',
  'operator',
  'certificates',
  'collation',
  'accounts',
  'rotation',
  'backup-path',
  'continuous-backups',
  'dumps',
  'initial-data',
  'platform',
  'network-policy',
  'substitution',
  'migration',
  'losses',
  'protection',
  'volume-backups',
  'follows',
  'guards',
  'protected',
  'stated',
  'malformed',
  'start',
  'finding',
] as const;

/** One consequence of a change for a set. */
export interface Consequence {
  /** Such as `quorum`. `--accept quorum` accepts it for every set, `--accept etcd/quorum` for one. */
  readonly rule: (typeof PLAN_RULES)[number];
  readonly headline: Headline;
  /** Whether it fails the run unless it is accepted. */
  readonly fails: boolean;
  readonly details: readonly Detail[];
  /** Present if the API server refuses the change, and this comes after the steps that replace it. */
  readonly afterSteps?: true;
  /** The reason for which the user accepts it, and the place in the settings file if it comes from there. */
  readonly accepted?: string;
  readonly acceptedAt?: Location;
  /** In no JSON output. */
  readonly internal?: {
    /** The scripts of a StatefulDatabase apply the changed files, and keep the data. */
    readonly isKnown?: true;
    /** Pods with PVCs are removed, and no rule knows what that means to their program. */
    readonly mayRemoveMembers?: true;
    /** The steps that replace the refused change deal with it. */
    readonly isInSteps?: true;
    /** For the heading of a comment, after the name of the database: `loses its backups`. */
    readonly summary?: string;
    /** The claims that it names as left behind. */
    readonly claims?: readonly string[];
  };
}

export const failsRun = ({ fails, accepted }: Consequence): boolean => fails && accepted === undefined;

/** Whether a reviewer has to read it: it fails, would fail if it were not accepted, or is a warning. */
export const isSerious = ({ fails, headline }: Consequence): boolean => fails || headline === 'WARNING';

/** The effects on one StatefulSet and its pods. */
export interface SetPlan {
  readonly unit?: string;
  readonly name: string;
  readonly namespace: string;
  readonly where: Location;
  readonly outcome: Outcome;
  readonly accepted: boolean;
  readonly errors: readonly PlanError[];
  /** The API server's warnings. */
  readonly warnings: readonly Sentence[];
  /** `metadata.generation` after the change, from 1 for a new object. It is 1 if the API server sees no change. */
  readonly generation: number;
  readonly replicas: { readonly old: number; readonly new: number };
  /** Whether an existing pod is replaced. */
  readonly rollout: boolean;
  /** Pods in the order in which the controller deletes and creates them. A pod can occur more than once. */
  readonly deleted: readonly string[];
  readonly created: readonly string[];
  /** True if the controller acts on several pods at once, so that other orders are possible. */
  readonly unordered?: true;
  /** The names of the ControllerRevisions in the end. Absent if there is no set. */
  readonly revisions?: { readonly current: string; readonly update: string };
  readonly claims: {
    readonly created: readonly string[];
    readonly deleted: readonly string[];
    readonly left: readonly string[];
  };
  /** Whether the set reaches its spec, provided that every pod that can start does. */
  readonly end: 'settled' | 'stuck';
  /** Wanted pods that are not ready in the end. */
  readonly notReady: readonly string[];
  /** For a refused set: the pods and claims of the rest of the change, after the steps that replace it. */
  readonly afterSteps?: Pick<SetPlan, 'deleted' | 'created' | 'claims'>;
  /** The changes in words, the most important first. */
  readonly changes: readonly Sentence[];
  readonly consequences: readonly Consequence[];
  /** The changed parts whose effect on the data in its volumes is not known, such as `image`. Absent without any. */
  readonly unknownForData?: readonly Sentence[];
  /** Whether its next pods start. Absent if neither they nor the objects that they need change. */
  readonly start?: 'starts' | 'cannot start' | 'not known';
  /**
   * Verdicts on guarantees while the change is applied, from any state of the old set, and while it is reverted. For a
   * refused set, they are about deleting and recreating it. Empty if no pod or claim is affected.
   */
  readonly verdicts: readonly Cell[];
  /** In no JSON output. */
  readonly internal?: {
    /** The pods run a known database. */
    readonly isDatabase?: true;
    /** The row belongs to a `StatefulDatabase` whose manifests carry its properties. */
    readonly isInOwnWords?: true;
    /** The library wrote the pods, and its tests start them. Texts raise no doubt about that start. */
    readonly isTested?: true;
    /** The object declares a unit, as a HelmRelease does. */
    readonly appliesOthers?: true;
    /** Another namespace has an object of this kind and name. */
    readonly needsNamespace?: true;
    /** Another unit has an object of this kind, namespace and name. */
    readonly needsUnit?: true;
  };
}

/** `orders`, or `production/orders` if another namespace has that name too. */
export const qualifiedName = ({
  name,
  namespace,
  internal,
}: Pick<Affected, 'name' | 'namespace' | 'internal'>): string =>
  internal?.needsNamespace ? `${namespace}/${name}` : name;

/** An object with consequences, of any kind. Outputs show all of them alike. */
export type Affected = Pick<
  SetPlan,
  'unit' | 'name' | 'namespace' | 'where' | 'changes' | 'consequences' | 'internal'
> & {
  /** Absent for a StatefulSet. */
  readonly kind?: string;
};

const hasConsequences = (object: ObjectPlan): object is ObjectPlan & Affected =>
  object.where !== undefined && object.changes !== undefined && object.consequences !== undefined;

const hasOwnRow = ({ partOf, consequences = [] }: ObjectPlan): boolean =>
  partOf === undefined || consequences.some(isSerious);

/** The sets first. */
export const affectedBy = ({ sets, objects }: Pick<Plan, 'sets' | 'objects'>): Affected[] =>
  [...sets, ...objects.filter(hasConsequences).filter(hasOwnRow)].filter(({ consequences }) => consequences.length > 0);

/** A file, a release or a part of one that the change touches, and whose effects the plan does not show. */
export interface NotChecked {
  /** Such as a path, or `HelmRelease apps/db`. */
  readonly name: string;
  /** Completes "because". */
  readonly reason: Sentence;
  /** The step by which it would be checked. */
  readonly advice: Sentence;
  readonly where: Location;
  /** Present if `--fetch` would open it. */
  readonly needsFetch?: true;
  /** The objects that declare it, such as `OCIRepository db`. */
  readonly objects?: readonly string[];
  /** In no JSON output. Present for a file that a unit which was not opened may read. */
  readonly internal?: { readonly isUnopened: true };
}

export interface ChangedFile {
  /** From the folder that is compared. */
  readonly path: string;
  /** It is `not checked` if any unit that it reaches is not checked in full. */
  readonly status: 'judged' | 'no input' | 'not checked';
}

/** The result of a run of `plan`. Every output is rendered from this record alone. */
export interface Plan {
  readonly formatVersion: '1.0';
  readonly tool: { readonly name: 'cdk8s-stateful'; readonly version: string };
  readonly kubernetes: string;
  readonly featureGates: Gates;
  /** Whether the API server accepts everything. */
  readonly accepted: boolean;
  readonly sets: readonly SetPlan[];
  readonly objects: readonly ObjectPlan[];
  /** The number of objects whose effects are known, and of those that are `unchecked`. StatefulSets are included. */
  readonly coverage: { readonly checked: number; readonly unchecked: number };
  /** Every file that differs between the versions. Absent if two single files are compared. */
  readonly files?: readonly ChangedFile[];
  /** Absent if there is nothing of the kind. */
  readonly notChecked?: readonly NotChecked[];
  readonly diagnostics: readonly Diagnostic[];
  /**
   * 0 nothing fails, 1 something that is not accepted, 2 unreadable input, 3 inconclusive. Computed once, before
   * rendering.
   */
  readonly exitCode: ReportExitCode;
  /** In no JSON output. Present if the messages of commits were read for acceptances. */
  readonly internal?: { readonly readsCommits: true };
}
