/**
 * The fate of the data of each claim. Claims of claim templates are followed by the StatefulSet controller instead
 * (run.ts).
 */
import { type Pruned, prunedIn } from './pruning';
import { successorOf } from './successor';
import { type Volumes, dataOfClaim, isBlank, isDeletedWithClaim } from './volumes';
import { type Mount, claimNamed, isWorkload, mountsOf } from './workloads';
import { groupedBy } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { isKind } from '../../manifest/registered';
import { object, text } from '../../manifest/values';
import type { Applied } from '../apply';
import { latestOf } from '../neighbours';
import type { DataOutcome } from '../report';
import type { Sync } from '../tools';

/** A claim of the old manifests. */
export interface Claim {
  readonly applied: Applied;
  readonly written: WrittenObject;
  /** Whether it is deleted, by tools that prune or with its Namespace. */
  readonly isGone: boolean;
  /** Whether its data are deleted with it. */
  readonly losesData: boolean;
}

/** A claim gives way to something else at the same path. */
export interface Replacement {
  /** Absent if the old manifests only name it. */
  readonly claim?: Claim;
  readonly before: Mount;
  readonly after: Mount;
  /** The new volume may have been prepared: it is not among the manifests either, or is filled from elsewhere. */
  readonly mayBeCopy: boolean;
  /** Whether the old manifests have the claim that is mounted now. */
  readonly isExisting: boolean;
}

/** The effects on the data of one workload. */
export interface WorkloadData {
  readonly workload: Applied;
  /** The workload after the change. Absent if it is removed. */
  readonly successor?: Applied;
  /** The claims that it mounted. */
  readonly used: readonly Claim[];
  readonly replaced: readonly Replacement[];
  /** Claims that it mounted, and that no pod mounts any more or that are deleted. */
  readonly left: readonly Claim[];
  /** Deleted claims that its new pods still ask for. */
  readonly missing: readonly Claim[];
}

export interface Storage {
  readonly pruned: Pruned;
  readonly claims: readonly Claim[];
  readonly workloads: readonly WorkloadData[];
  readonly claimOf: (applied: Applied) => Claim | undefined;
  /** Undefined if the data of the workload cannot change. */
  readonly dataOf: (workload: Applied) => WorkloadData | undefined;
  /** The entries of `workloads` that mounted the claim. */
  readonly usersOf: (claim: Claim) => readonly WorkloadData[];
  readonly outcomeOf: (claim: Applied) => DataOutcome | undefined;
  readonly before: Side;
  readonly after: Side;
}

/** The storage of one side of the change. */
export interface Side extends Volumes {
  readonly claims: readonly WrittenObject[];
  readonly storageClasses: readonly WrittenObject[];
}

function sideOf(results: readonly Applied[], pick: (applied: Applied) => WrittenObject | undefined): Side {
  const ofKind = (kind: string): WrittenObject[] =>
    results.flatMap((each) => {
      const written = isKind((each.new ?? each.old)!, kind) ? pick(each) : undefined;
      return written === undefined ? [] : [written];
    });
  return {
    claims: ofKind('PersistentVolumeClaim'),
    persistentVolumes: ofKind('PersistentVolume'),
    storageClasses: ofKind('StorageClass'),
  };
}

export function storageOf(sync: Sync): Storage {
  const { results } = sync;
  const pruned = prunedIn(sync);
  const before = sideOf(results, ({ old }) => old);
  // A refused object stays as it was, and a claim that only gets the name of its volume keeps its data.
  const after = sideOf(results, (each) =>
    each.outcome === 'refused' || each.pins !== undefined
      ? (each.old ?? each.new)
      : (each.new ?? (pruned.isPruned(each) ? undefined : each.old)),
  );
  // Tools apply before they prune, so a reclaim policy of the same change counts.
  const policies = new Map(
    after.persistentVolumes.map(({ name, raw }) => [name, object(raw, 'spec').persistentVolumeReclaimPolicy]),
  );
  const withPolicies = {
    persistentVolumes: before.persistentVolumes.map((each) =>
      !policies.has(each.name)
        ? each
        : {
            ...each,
            raw: {
              ...each.raw,
              spec: { ...object(each.raw, 'spec'), persistentVolumeReclaimPolicy: policies.get(each.name) },
            },
          },
    ),
  };
  const claims = results.flatMap((each): Claim[] => {
    const { old } = each;
    if (old === undefined || !isKind(old, 'PersistentVolumeClaim')) return [];
    const isGone = pruned.isPruned(each);
    const losesData = isGone && isDeletedWithClaim(old, withPolicies, before.storageClasses);
    return [{ applied: each, written: old, isGone, losesData }];
  });
  const workloads = results.filter((each) => isWorkload((each.new ?? each.old)!));
  const mounted = once(
    () => new Set(workloads.flatMap((each) => newMounts(each, pruned, after)).map(({ data }) => data)),
  );
  const isMounted = ({ written }: Claim): boolean => mounted().has(dataOfClaim(written, before));
  const losing = new Set(claims.filter(({ isGone }) => isGone).map(({ written }) => written.namespace));
  // Other workloads are not parsed.
  const concerned = workloads.filter(
    ({ old, outcome }) => old !== undefined && (outcome !== 'unchanged' || losing.has(old.namespace)),
  );
  const byManifest = new Map(claims.map((claim) => [claim.written, claim]));
  const context = { sync, pruned, before, after, byManifest, isMounted };
  const data = concerned.map((each) => dataOf(each, workloads, context));
  const byWorkload = new Map(data.map((each) => [each.workload, each]));
  const users = groupedBy(
    data.flatMap((each) => each.used.map((claim) => ({ claim, each }))),
    ({ claim }) => claim,
  );
  const claimOf = ({ old }: Applied): Claim | undefined => old && byManifest.get(old);
  const replaced = new Set(data.flatMap((each) => each.replaced.map(({ claim }) => claim)));
  const left = new Set(data.flatMap((each) => each.left));
  return {
    pruned,
    claims,
    workloads: data,
    before,
    after,
    claimOf,
    dataOf: (workload) => byWorkload.get(workload),
    usersOf: (claim) => (users.get(claim) ?? []).map(({ each }) => each),
    outcomeOf: (applied) => {
      const claim = claimOf(applied);
      if (claim === undefined) return undefined;
      if (sync.recreationOf(applied) !== undefined) {
        return isDeletedWithClaim(claim.written, before, before.storageClasses) ? 'deleted' : 'emptied';
      }
      if (replaced.has(claim)) return 'emptied';
      if (!claim.isGone && !left.has(claim)) return 'kept';
      if (isMounted(claim) && !claim.losesData) return 'kept';
      return claim.losesData ? 'deleted' : 'orphaned';
    },
  };
}

const oldMounts = ({ old }: Applied, side: Side): Mount[] =>
  old === undefined ? [] : mountsOf(old, old.raw, side.claims, side);

/** The mounts of its pods after the change. For a refused change, those after the steps that replace it. */
function newMounts(workload: Applied, pruned: Pruned, side: Side): Mount[] {
  const written = workload.new ?? (pruned.isPruned(workload) ? undefined : workload.old);
  return written === undefined ? [] : mountsOf(written, written.raw, side.claims, side);
}

interface Context extends Pick<Storage, 'pruned' | 'before' | 'after'> {
  readonly sync: Sync;
  readonly byManifest: ReadonlyMap<WrittenObject | undefined, Claim>;
  readonly isMounted: (claim: Claim) => boolean;
}

function dataOf(workload: Applied, workloads: readonly Applied[], context: Context): WorkloadData {
  const { sync, pruned, before, after, byManifest, isMounted } = context;
  const fate = sync.fateOf(workload);
  // The new workload lacks the data also if the old one runs on.
  const other = fate?.isDeleted === false && fate.isMoved ? workload : successorOf(workload, workloads);
  const successor = pruned.isPruned(workload) ? other : (other ?? workload);
  const olds = oldMounts(workload, before);
  const news = successor === undefined || successor.outcome === 'left' ? [] : newMounts(successor, pruned, after);
  const claimOf = (mount: Mount): Claim | undefined =>
    byManifest.get(claimNamed(before.claims, workload.old!.namespace, mount.claim));
  const replaced = olds.flatMap((mount): Replacement[] => {
    const claim = claimOf(mount);
    const next =
      news.find((each) => each.path === mount.path && each.container === mount.container) ??
      news.find((each) => each.path === mount.path);
    if ((mount.claim ?? mount.prefix) === undefined || next === undefined) return [];
    if (isSame(mount, next, claimIn(after, successor!, next))) return [];
    // A new set uses a claim that has the name of one of its own.
    if (isOfTemplate(mount.claim, next.prefix) && !claim?.isGone && mount.folder === next.folder) return [];
    // The pods wait for this claim; they get no other volume.
    if (claim?.isGone && next.claim === mount.claim && successor?.new?.namespace === claim.written.namespace) return [];
    const mayBeCopy = claim === undefined && !isEmpty(next, successor!, context);
    const isExisting = claimIn(before, successor!, next) !== undefined;
    return [{ claim, before: mount, after: next, mayBeCopy, isExisting }];
  });
  const used = [...new Set(olds.flatMap((mount) => claimOf(mount) ?? []))];
  const isReplaced = (claim: Claim): boolean => replaced.some((each) => each.claim === claim);
  const isAsked = (claim: Claim): boolean =>
    successor?.new?.namespace === claim.written.namespace && news.some((mount) => mount.claim === claim.written.name);
  return {
    workload,
    ...(successor !== undefined && { successor }),
    used,
    replaced,
    left: used.filter((claim) => !isReplaced(claim) && (claim.losesData || !isMounted(claim))),
    missing: used.filter((claim) => claim.isGone && isAsked(claim)),
  };
}

const claimIn = ({ claims }: Side, workload: Applied, { claim }: Mount): WrittenObject | undefined =>
  claimNamed(claims, latestOf(workload).namespace, claim);

/** Whether the volume is made by this change, or with each pod, and without a source. */
function isEmpty(mount: Mount, workload: Applied, { before, after }: Context): boolean {
  if (mount.claim === undefined) return mount.prefix !== undefined || mount.data === undefined;
  const claim = claimIn(after, workload, mount);
  return claim !== undefined && isBlank(claim.raw) && claimIn(before, workload, mount) === undefined;
}

/** Whether a container finds its data at the same path again, or files that the manifests bring. */
function isSame(before: Mount, now: Mount, claim: WrittenObject | undefined): boolean {
  if (now.isGenerated || (before.data === now.data && before.folder === now.folder)) return true;
  if (isOfTemplate(now.claim, before.prefix)) return before.folder === now.folder;
  return claim !== undefined && isCopy(claim, before.claim);
}

const isOfTemplate = (claim: string | undefined, prefix: string | undefined): boolean =>
  prefix !== undefined && claim?.startsWith(prefix) === true && /^\d+$/.test(claim.slice(prefix.length));

/** Whether the claim begins with the data of the other one. */
function isCopy({ raw }: WrittenObject, from: string | undefined): boolean {
  const sources = ['dataSource', 'dataSourceRef'].map((name) => object(object(raw, 'spec'), name));
  return sources.some((source) => text(source, 'kind') === 'PersistentVolumeClaim' && text(source, 'name') === from);
}
