/** Names each PVC that a workload mounted and that no pod mounts afterwards, unless another rule has named it. */
import { reportedReplacements } from './lost-claims';
import { unique } from '../../../manifest/grouped';
import { kindAndName } from '../../../manifest/objects';
import { latestOf } from '../../apply/applied';
import type { Consequence } from '../../report';
import { claimNamesOf, type Mount, mountsOf } from '../../storage/mounts';
import { continuesData, type WorkloadData } from '../../storage/workload-data';
import { claimsStay, detail, detailIf, listed, ordinalClaims, warning } from '../details';
import type { Change } from '../rule';

export function unusedClaims(change: Change, others: readonly Consequence[]): Consequence[] {
  const { storage, pruned } = change.surroundings;
  const data = storage.dataOf(change.applied);
  const workload = change.applied.before;
  // A Job ends by itself. A refused StatefulSet is judged again, as it is after the steps that replace the change.
  if (data === undefined || workload === undefined || workload.kind === 'Job' || change.kind === 'refused') return [];
  // The row of a deleted Namespace names all of its PVCs.
  if (pruned.namespaceOf(workload) !== undefined) return [];

  const named = namedClaims(change, data, others);
  const unusedOf = (mount: Mount): string[] =>
    claimNamesOf(mount, workload).filter(
      (name) => !named.has(name) && !storage.isStillMounted(workload.namespace, name),
    );
  // `removedSet` has the claim templates of a removed StatefulSet.
  const mounts = mountsOf(workload, storage.before)
    .filter(({ prefix }) => prefix === undefined || change.kind !== 'removed')
    .filter((mount) => unusedOf(mount).length > 0);
  if (mounts.length === 0) return [];

  const unused = unique(mounts.flatMap(unusedOf));
  const isGone = (name: string): boolean => data.used.some((claim) => claim.isGone && claim.manifest.name === name);
  const [gone, kept] = [unused.filter(isGone), unused.filter((name) => !isGone(name))];
  const fates = [
    ...claimsStay(kept, { suffix: ', unused by the pods of these manifests' }),
    ...detailIf(gone.length > 0, 'claims', `pruned, while the volumes keep the data: ${listed(gone)}`),
  ];
  const successor = data.successor && latestOf(data.successor);
  if (successor === undefined) return [{ rule: 'removed', headline: 'REMOVED', fails: false, details: fates }];

  const newMounts = mountsOf(successor, storage.after);
  const isContinued = (mount: Mount): boolean =>
    successor.namespace === workload.namespace &&
    newMounts.some((next) => continuesData(mount, next, successor.namespace, storage.after));
  const paths = unique(mounts.filter((mount) => !mount.isReadOnly && !isContinued(mount)).map(({ path }) => path));
  if (paths.length === 0) return [{ rule: 'around', headline: 'CHANGES', fails: false, details: fates }];
  return [
    warning('new-volume', [
      detail('data', `${kindAndName(successor)} lacks the data that the old pods wrote to ${listed(paths)}`),
      ...fates,
      detail('first', 'copy the data, unless the program does not need them'),
    ]),
  ];
}

/** The PVCs in the other consequences of this workload, and in the rows of its successor and of deleted PVCs. */
function namedClaims(change: Change, data: WorkloadData, others: readonly Consequence[]): ReadonlySet<string> {
  const parts = [...others, ...others.flatMap(({ details }) => details)];
  return new Set([
    ...parts.flatMap(({ internal }) => internal?.claims ?? []),
    ...data.used.filter(({ losesData }) => losesData).map(({ manifest }) => manifest.name),
    ...reportedReplacements(data).flatMap(({ before }) => before.claim ?? []),
    ...(change.kind === 'updated' ? ordinalClaims(change, change.run?.claimsDeleted ?? []) : []),
  ]);
}
