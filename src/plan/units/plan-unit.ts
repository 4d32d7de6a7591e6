/** Plans the change of one unit: the objects that are applied together, such as a folder or a release. */
import type { LiveCluster, SyncedUnit } from '../live';
import { borrowObjects, withBorrowed } from '../live/borrowed';
import { prunedIn } from '../storage/pruning';
import { resolveApiVersions } from './api-versions';
import { nameClash } from './namesakes';
import type { OtherUnits } from './other-units';
import { type PlanUnit, withUnitName } from './unit';
import { admitted } from '../../admission/admitted';
import { clusterOf } from '../../environment';
import type { Kubernetes } from '../../environment/kubernetes';
import type { ClusterProfile } from '../../environment/profile';
import type { Diagnostic } from '../../manifest/diagnostic';
import { deepMerge } from '../../manifest/json';
import { NO_OBJECTS } from '../../manifest/nearby';
import type { WrittenManifests } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { scalingOf } from '../../manifest/scaling';
import { declaredReplicas, hasReplicasField } from '../../manifest/workloads';
import type { Explorations } from '../../prove/verdict/explorations';
import { type AppliedManifests, applyManifests, type Drift } from '../apply';
import { isSet } from '../apply/applied';
import type { Schemas } from '../apply/custom';
import { manifestsAfter, manifestsBefore } from '../apply/state';
import type { ObjectChange } from '../changes/object-change';
import { type SetChange, setChangeOf } from '../changes/set-change';
import { tooManyReplicas } from '../controller/too-many-replicas';
import { stepsForObject } from '../recipes/object';
import type { Plan } from '../report';
import { withClosedStages } from '../rows/closed-stages';
import { planObject } from '../rows/object-plan';
import { planSet } from '../rows/set-plan';
import { storageOf } from '../storage';
import { syncOf } from '../tools';
import { withParts } from '../rows/database/parts';
import { withDeletionProtection } from '../tools/protected';
import { hasAdmissionPolicies } from '../../subject/guards';

interface UnitContext {
  readonly kubernetes: Kubernetes;
  readonly schemas: Schemas;
  readonly profile: ClusterProfile | undefined;
  readonly explorations: Explorations;
  readonly otherUnits: OtherUnits;
}

interface UnitPlan extends Pick<Plan, 'sets' | 'objects' | 'diagnostics'> {
  /** False if a set has more ordinals than the model holds. */
  readonly isWhole: boolean;
}

/** A unit with the answers of the API server, and the reactions of its tool. */
export interface AppliedUnit extends SyncedUnit, Pick<AppliedManifests, 'tryManifest'> {
  readonly context: UnitContext;
  readonly diagnostics: readonly Diagnostic[];
}

export function applyUnit(unit: PlanUnit, context: UnitContext): AppliedUnit {
  const { kubernetes, schemas, otherUnits } = context;
  const { before, after, unserved, diagnostics } = resolveApiVersions(unit.before, unit.after);
  const appliers = { before: unit.before.applier, after: unit.after.applier };
  const { results, tryManifest } = applyManifests(before, after, {
    ...kubernetes,
    unserved,
    schemas,
    applier: appliers.after,
    formerApplier: appliers.before,
    applicationSets: () => otherUnits.after('ApplicationSet'),
    findClass: otherUnits.findClass,
    drift: autoscalerDrift(before, kubernetes),
  });
  const asked = syncOf(appliers, results, otherUnits);
  const sync = hasAdmissionPolicies(kubernetes)
    ? withDeletionProtection(asked, Boolean(context.profile?.guardPolicies))
    : asked;
  return { unit, context, sync, pruned: prunedIn(sync), tryManifest, diagnostics };
}

export function planUnit(appliedUnit: AppliedUnit, live: LiveCluster): UnitPlan {
  const { unit, sync, pruned, tryManifest, diagnostics } = appliedUnit;
  const { kubernetes, profile, explorations, otherUnits } = appliedUnit.context;
  const { results } = sync;
  const borrowed = {
    before: borrowObjects(results, live, 'before', otherUnits.findClass),
    after: borrowObjects(results, live, 'after', otherUnits.findClass),
  };
  const before = withBorrowed(manifestsBefore(results, kubernetes), borrowed.before);
  const after = withBorrowed(manifestsAfter(results, kubernetes), borrowed.after);
  const cluster = clusterOf(profile, after);
  const storage = storageOf(sync, pruned, borrowed);
  const surroundings = {
    kubernetes,
    cluster,
    before,
    after,
    results,
    pruned,
    sync,
    otherUnits,
    live,
    storage,
    tryManifest,
    explorations,
  };

  const oversized: Diagnostic[] = [];
  const sets: SetChange[] = [];
  for (const applied of results.filter(isSet)) {
    const warning = tooManyReplicas(applied);
    if (warning === undefined) sets.push(setChangeOf(applied, surroundings, explorations));
    else oversized.push(warning);
  }
  const objects = results
    .filter((applied) => !isSet(applied))
    .map((applied): ObjectChange => {
      const steps = stepsForObject(applied, sets, surroundings);
      return { kind: 'other', applied, storage, surroundings, steps };
    });
  const rows = {
    sets: sets.map((change) => withUnitName(planSet(change, nameClash(change.applied, unit)), unit)),
    objects: objects.map((change) => withUnitName(planObject(change, nameClash(change.applied, unit)), unit)),
  };
  return {
    ...withClosedStages(withParts(rows, sets, objects), { sets, objects }, surroundings),
    diagnostics: [...diagnostics, ...oversized],
    isWhole: oversized.length === 0 && sets.every((change) => change.kind === 'absent' || change.run !== undefined),
  };
}

/** If the manifest leaves `replicas` to an autoscaler, the set runs at least the autoscaler's minimum. */
function autoscalerDrift(manifests: WrittenManifests, kubernetes: Kubernetes): Drift {
  const { autoscalers, others } = manifests;
  const around = admitted({ ...NO_OBJECTS, autoscalers, others }, kubernetes).manifests;
  return (set, stored) => {
    if (!isKind(set, 'StatefulSet') || hasReplicasField(set.raw)) return stored;
    const autoscaler = scalingOf(set, around);
    if (autoscaler === undefined) return stored;
    const replicas = Math.max(declaredReplicas(stored) ?? 0, autoscaler.minReplicas);
    return deepMerge(stored, { spec: { replicas } });
  };
}
