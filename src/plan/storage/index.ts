/**
 * The fate of the data of each claim. Claims of claim templates are followed by the StatefulSet controller instead
 * (controller/run.ts).
 */
import { type Pruned } from './pruning';
import { dataOfClaim, isDeletedWithClaim, type StorageObjects } from './volumes';
import { type Claim, followData, type WorkloadData } from './workload-data';
import { claimNamed, claimNamesOf, type Mount, mountsOf } from './mounts';
import { volumeSpec } from '../../manifest/claims';
import { groupedByAll } from '../../manifest/grouped';
import { deepMerge } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { isKind } from '../../manifest/registered';
import { isWorkload } from '../../manifest/workloads';
import { type Applied, latestOf } from '../apply/applied';
import type { DataOutcome } from '../report';
import type { Sync } from '../tools';

export interface Storage {
  readonly pruned: Pruned;
  readonly claims: readonly Claim[];
  readonly workloads: readonly WorkloadData[];
  readonly claimOf: (applied: Applied) => Claim | undefined;
  /** Undefined if the data of the workload cannot change. */
  readonly dataOf: (workload: Applied) => WorkloadData | undefined;
  /** The entries of `workloads` that mounted the claim. */
  readonly usersOf: (claim: Claim) => readonly WorkloadData[];
  /** Whether any pod mounts this PVC after the change, or its volume under another name. */
  readonly isStillMounted: (namespace: string, name: string) => boolean;
  readonly outcomeOf: (claim: Applied) => DataOutcome | undefined;
  readonly before: StorageObjects;
  readonly after: StorageObjects;
}

function storageObjects(
  results: readonly Applied[],
  borrowed: StorageObjects,
  pick: (applied: Applied) => WrittenObject | undefined,
): StorageObjects {
  const ofKind = (kind: string) =>
    results.filter((applied) => isKind(latestOf(applied), kind)).flatMap((applied) => pick(applied) ?? []);
  return {
    claims: [...ofKind('PersistentVolumeClaim'), ...borrowed.claims],
    persistentVolumes: [...ofKind('PersistentVolume'), ...borrowed.persistentVolumes],
    storageClasses: [...ofKind('StorageClass'), ...borrowed.storageClasses],
  };
}

/** A refused object stays as it was, and a claim that only gets the name of its volume keeps its data. */
function manifestAfter(applied: Applied, pruned: Pruned): WrittenObject | undefined {
  if (applied.outcome === 'refused' || applied.pins !== undefined) return applied.before ?? applied.after;
  return applied.after ?? (pruned.isPruned(applied) ? undefined : applied.before);
}

/** The old objects at the moment of pruning. Tools apply before they prune, so a new reclaim policy counts. */
function withNewPolicies(before: StorageObjects, after: StorageObjects): StorageObjects {
  const newVolumes = new Map(after.persistentVolumes.map((volume) => [volume.name, volume]));
  const persistentVolumes = before.persistentVolumes.map((volume) => {
    const { persistentVolumeReclaimPolicy } = volumeSpec((newVolumes.get(volume.name) ?? volume).raw);
    return { ...volume, raw: deepMerge(volume.raw, { spec: { persistentVolumeReclaimPolicy } }) };
  });
  return { ...before, persistentVolumes };
}

function oldClaims(results: readonly Applied[], pruned: Pruned, atPruning: StorageObjects): Claim[] {
  return results.flatMap((applied) => {
    const manifest = applied.before;
    if (manifest === undefined || !isKind(manifest, 'PersistentVolumeClaim')) return [];
    const isGone = pruned.isPruned(applied);
    return { applied, manifest, isGone, losesData: isGone && isDeletedWithClaim(manifest, atPruning) };
  });
}

/** The old workloads that change, or whose namespace loses a claim. The others need not be parsed. */
function affectedWorkloads(workloads: readonly Applied[], claims: readonly Claim[]): Applied[] {
  const namespaces = new Set(claims.filter(({ isGone }) => isGone).map(({ manifest }) => manifest.namespace));
  return workloads.filter(
    ({ before, outcome }) => before && (outcome !== 'unchanged' || namespaces.has(before.namespace)),
  );
}

/** @param borrowed the objects of other units that this one names */
export function storageOf(sync: Sync, pruned: Pruned, borrowed: Pick<Storage, 'before' | 'after'>): Storage {
  const { results } = sync;
  const before = storageObjects(results, borrowed.before, (applied) => applied.before);
  const after = storageObjects(results, borrowed.after, (applied) => manifestAfter(applied, pruned));
  const claims = oldClaims(results, pruned, withNewPolicies(before, after));
  const byManifest = new Map(claims.map((claim) => [claim.manifest, claim]));
  const claimOf = (applied: Applied) => applied.before && byManifest.get(applied.before);

  const allWorkloads = results.filter((applied) => isWorkload(latestOf(applied)));
  const mountedData = once(() => {
    const mounts = allWorkloads.flatMap((workload) => newMounts(workload, pruned, after));
    return new Set(mounts.map(({ data }) => data));
  });
  const isMounted = ({ manifest }: Claim) => mountedData().has(dataOfClaim(manifest, before));
  const mountedNames = once(() => {
    const remaining = allWorkloads.filter((workload) => workload.after !== undefined || !pruned.isPruned(workload));
    return new Set(remaining.map(latestOf).flatMap((workload) => qualifiedClaimNames(workload, after)));
  });
  function isStillMounted(namespace: string, name: string): boolean {
    const claim = byManifest.get(claimNamed(before.claims, namespace, name)!);
    return mountedNames().has(`${namespace}/${name}`) || (claim !== undefined && isMounted(claim));
  }
  const context = { sync, pruned, before, after, byManifest, isMounted };
  const workloads = affectedWorkloads(allWorkloads, claims).map((workload) =>
    followData(workload, allWorkloads, context),
  );
  const byWorkload = new Map(workloads.map((data) => [data.workload.before, data]));
  const users = groupedByAll(workloads, ({ used }) => used);
  const replaced = new Set(workloads.flatMap((data) => data.replaced).map(({ claim }) => claim));
  const left = new Set(workloads.flatMap((data) => data.left));

  function outcomeOf(applied: Applied): DataOutcome | undefined {
    const claim = claimOf(applied);
    if (claim === undefined) return undefined;
    if (sync.recreationOf(applied)) return isDeletedWithClaim(claim.manifest, before) ? 'deleted' : 'emptied';
    if (replaced.has(claim)) return 'emptied';
    if (claim.losesData) return 'deleted';
    if (!claim.isGone && !left.has(claim)) return 'kept';
    return isMounted(claim) ? 'kept' : 'orphaned';
  }

  return {
    pruned,
    claims,
    workloads,
    before,
    after,
    claimOf,
    dataOf: (workload) => byWorkload.get(workload.before),
    usersOf: (claim) => users.get(claim) ?? [],
    isStillMounted,
    outcomeOf,
  };
}

/** The mounts of its pods after the change. For a refused change, those after the steps that replace it. */
function newMounts(workload: Applied, pruned: Pruned, storage: StorageObjects): Mount[] {
  if (workload.after === undefined && pruned.isPruned(workload)) return [];
  return mountsOf(latestOf(workload), storage);
}

const qualifiedClaimNames = (workload: WrittenObject, storage: StorageObjects): string[] =>
  mountsOf(workload, storage)
    .flatMap((mount) => claimNamesOf(mount, workload))
    .map((name) => `${workload.namespace}/${name}`);
