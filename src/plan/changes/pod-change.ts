/** The pods of a workload of any kind before and after a change, and the findings of `prove` that the change brings. */
import { same } from '../../manifest/compare';
import { podOf } from '../../prove/rules/pods';
import { type Subject, subjectOf } from '../../subject';
import { type Diagnostic, failsOn } from '../../manifest/diagnostic';
import { isMarker } from '../../manifest/guards/recognize';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { allContainers, isWorkload, podSpec } from '../../manifest/workloads';
import type { RunQuery } from '../../prove/question';
import { GUARANTEES } from '../../prove/question/guarantees';
import { STATIC_RULES } from '../../prove/rules';
import { checkWorkload, isAboutStart } from '../../prove/verdict/pod-start';
import { acceptedBy } from '../../prove/verdict/accept';
import { renderCell } from '../../prove/verdict/decision';
import { kindsOf } from '../../prove/verdict/kinds';
import { type Pods, workloadPods } from '../../subject/pods';
import { identityOf, latestOf } from '../apply/applied';
import type { ClusterState } from '../live';
import { CONFIG_KINDS } from '../live/borrowed';
import type { Change } from '../rules/rule';
import { configReferences } from '../../subject/names/references';
import type { ObjectChange } from './object-change';
import type { Surroundings } from './surroundings';
import { isDatabase } from '../../subject/database';

export interface PodChange {
  /** Absent for a new workload. */
  readonly before?: Pods;
  readonly after: Pods;
  /** The findings that the old version does not have. If it has one too, something outside of the files mends it. */
  readonly newFindings: readonly Diagnostic[];
  /** Errors about the start that the old version has with other values: the change edits a fault, and it stays. */
  readonly editedFaults: readonly Diagnostic[];
}

/** Undefined if the object creates no more pods, or if nothing changes for them. */
export const podChangeOf = perObject((change: Change): PodChange | undefined => {
  if (change.kind === 'other') return workloadChange(change);
  if (change.kind === 'absent' || change.kind === 'removed' || change.kind === 'refused') return undefined;
  const { after, surroundings, manifest } = change;
  if (change.kind === 'unchanged' && !isSetAffected(after, surroundings)) return undefined;
  const accepted = acceptedBy(after, []).reasons;
  const isOpen = ({ rule }: Diagnostic) => !accepted.has(rule);
  const newSet = asProved(after, manifest, withoutLeftMarkers(surroundings));
  const findings = checkSet(newSet).filter(isOpen);
  if (change.kind === 'created') {
    const refuted = newlyRefuted(undefined, newSet.subject, surroundings).filter(isOpen);
    return { after, newFindings: [...findings, ...refuted], editedFaults: [] };
  }
  const oldSet = asProved(change.before, change.applied.before ?? manifest, surroundings.before);
  const pods = compareFindings(change.before, after, findings.length === 0 ? [] : checkSet(oldSet), findings);
  const refuted = newlyRefuted(oldSet.subject, newSet.subject, surroundings).filter(isOpen);
  return { ...pods, newFindings: [...pods.newFindings, ...refuted] };
});

/** Whether the unit changes an object that can matter to any set, such as a Service, a budget or a quota. */
const changesSharedObjects = perObject(({ results }: Surroundings) =>
  results.some((applied) => {
    const object = latestOf(applied);
    if (applied.outcome === 'unchanged') return false;
    return applied.outcome !== 'configured' || !['StatefulSet', ...CONFIG_KINDS].includes(object.kind);
  }),
);

const isSetAffected = (set: Subject, surroundings: Surroundings): boolean =>
  changesSharedObjects(surroundings) || readsChangedConfig(set.manifest, surroundings);

export function readsChangedConfig(workload: WrittenObject, { live }: Surroundings): boolean {
  const { namespace } = workload;
  if (!live.changesAny(CONFIG_KINDS, namespace)) return false;
  return configReferences(podSpec(workload.raw)).some(({ kind, name }) => {
    const sourcesIn = (state: ClusterState) => state.sourcesOf(kind, namespace, name).map(({ raw }) => raw);
    return !same(sourcesIn(live.before), sourcesIn(live.after));
  });
}

interface SetInUnit {
  readonly subject: Subject;
  readonly manifests: Manifests;
}

const setsByObject = perObject(({ statefulSets }: Manifests) => new Map(statefulSets.map((set) => [set.object, set])));

/** The set as `prove` gets it: as it is written, and as one of the manifests. */
function asProved(planned: Subject, written: WrittenObject, unit: Manifests): SetInUnit {
  const { manifest, kubernetes, cluster, budgets, autoscaler } = planned;
  const known = setsByObject(unit).get(manifest.object);
  if (known !== undefined) {
    // Budgets and autoscalers may have been pruned, and decide the traits of the set.
    const isAsPlanned = autoscaler === undefined && budgets.length === 0;
    const subject = isAsPlanned ? { ...planned, manifest: known } : subjectOf(known, kubernetes, unit, cluster);
    return { subject, manifests: unit };
  }
  // The unit has the old version of a refused set.
  const set = { ...manifest, raw: written.raw };
  const others = unit.statefulSets.filter((other) => identityOf(other) !== identityOf(set));
  const manifests = { ...unit, statefulSets: [...others, set] };
  return { subject: subjectOf(set, kubernetes, manifests, cluster), manifests };
}

/** The objects that only the old manifests have, and that the cluster keeps or the tool prunes. */
export const leftBehind = perObject(
  ({ results }: Surroundings): ReadonlySet<WrittenObject> =>
    new Set(results.flatMap(({ outcome, before }) => (outcome === 'left' ? before! : []))),
);

/** A marker of deletion protection stays on purpose, and rules/guards reports it. */
const withoutLeftMarkers = perObject((surroundings: Surroundings): Manifests => {
  const unit = afterPruning(surroundings);
  const others = unit.others.filter((object) => !(leftBehind(surroundings).has(object) && isMarker(object)));
  return others.length === unit.others.length ? unit : { ...unit, others };
});

/** The unit once its tool has pruned, and has created again what the API server refuses to update, such as a hook. */
export const afterPruning = perObject(({ after, results, pruned, sync }: Surroundings): Manifests => {
  const removed = results.filter((applied) => applied.outcome === 'left' && pruned.isPruned(applied));
  const gone = new Set(removed.map(latestOf).map(identityOf));
  const recreated = results.filter((applied) => applied.changesImmutable && sync.recreationOf(applied));
  const successors = new Map(recreated.map((applied) => [applied.before, applied.after]));
  if (gone.size + successors.size === 0) return after;
  const stays = (object: WrittenObject) => !gone.has(identityOf(object));
  return {
    ...after,
    statefulSets: after.statefulSets.filter(stays),
    disruptionBudgets: after.disruptionBudgets.filter(stays),
    autoscalers: after.autoscalers.filter(stays),
    others: after.others.filter(stays).map((object) => successors.get(object) ?? object),
  };
});

const checkSet = ({ subject, manifests }: SetInUnit): Diagnostic[] =>
  STATIC_RULES.flatMap(({ check }) => check(subject, manifests));

function workloadChange({ applied, surroundings }: ObjectChange): PodChange | undefined {
  const { kubernetes, cluster } = surroundings;
  const { after: manifest, outcome } = applied;
  if (manifest === undefined || !isWorkload(manifest)) return undefined;
  // Such as a hook for a deletion, which no upgrade runs.
  if (manifest.kind === 'Job' && surroundings.sync.skipOf(applied)) return undefined;
  // The refusal of an invalid object is all that can be said.
  if (outcome === 'refused' && !applied.changesImmutable) return undefined;
  if (outcome === 'unchanged') {
    const startsAgain = !['Job', 'Pod'].includes(manifest.kind);
    if (!startsAgain || !readsChangedConfig(manifest, surroundings)) return undefined;
  }
  const before = applied.before && workloadPods(applied.before, kubernetes, cluster);
  const after = workloadPods(manifest, kubernetes, cluster);
  const accepted = acceptedBy(after, []).reasons;
  const findings = checkWorkload(after, afterPruning(surroundings)).filter(({ rule }) => !accepted.has(rule));
  const oldFindings = before && findings.length > 0 ? checkWorkload(before, surroundings.before) : [];
  return compareFindings(before, after, oldFindings, findings);
}

/** Findings are counted by rule, because their words change with an image's tag. A milder one is no new finding. */
function compareFindings(
  before: Pods | undefined,
  after: Pods,
  oldFindings: readonly Diagnostic[],
  findings: readonly Diagnostic[],
): PodChange {
  const count = (all: readonly Diagnostic[], { rule, severity }: Diagnostic) =>
    all.filter((other) => other.rule === rule && [severity, 'error'].includes(other.severity)).length;
  const oldMessages = new Set(oldFindings.map(({ message }) => message));
  const inOtherWords = findings.filter(({ message }) => !oldMessages.has(message));
  const newFindings = inOtherWords.filter((finding) => count(findings, finding) > count(oldFindings, finding));
  const keepsImages = before !== undefined && same(imagesOf(before), imagesOf(after));
  const editedFaults = inOtherWords.filter(
    (finding) => keepsImages && finding.severity === 'error' && isAboutStart(finding) && !newFindings.includes(finding),
  );
  return { before, after, newFindings, editedFaults };
}

const imagesOf = (pods: Pods): string[] => allContainers(podOf(pods)).map(({ image = '' }) => image);

/** Without faults, to keep a plan fast. */
const QUERY: RunQuery = {
  scenarios: ['placement', 'bootstrap', 'restart-all', 'roll-image', 'rescale-during-termination', 'drain-each-node'],
  guarantees: GUARANTEES.map(({ id }) => id),
  faults: 0,
  maxStates: 50_000,
  reduces: true,
};

/** Everything that decides the explored guarantees, without the exact size of a set with several pods. */
function behaviourOf(set: Subject): string {
  const { problem, replicas, quorum, budgets } = set;
  const { nodeName, nodeSelector, affinity, topologySpreadConstraints } = podOf(set);
  return JSON.stringify([
    { ...problem, slots: 0, replicas: 0, peers: 0, partition: 0 },
    [nodeName, nodeSelector, affinity, topologySpreadConstraints, set.claims.map(({ storageClass }) => storageClass)],
    // A budget can fit one size and not another.
    budgets.length > 0 && !isDatabase(set) ? replicas : replicas > 1,
    quorum !== undefined,
  ]);
}

/** The explored guarantees that the new version breaks by a fault of its manifest, and the old one does not. */
function newlyRefuted(before: Subject | undefined, after: Subject, { explorations }: Surroundings): Diagnostic[] {
  if (before?.replicas === 0 || after.replicas === 0) return [];
  if (before && behaviourOf(before) === behaviourOf(after)) return [];
  const kinds = kindsOf(QUERY, explorations);
  const refuted = (set: Subject): Diagnostic[] =>
    kinds
      .decisions(set)
      .decisions.filter(({ cell }) => cell.verdict === 'REFUTED')
      .flatMap((decision) => renderCell(set, decision, QUERY).diagnostic ?? [])
      .filter((finding) => failsOn('avoidable', finding));
  const byRule = new Map(refuted(after).map((finding) => [finding.rule, finding]));
  if (before && byRule.size > 0) for (const { rule } of refuted(before)) byRule.delete(rule);
  return [...byRule.values()];
}
