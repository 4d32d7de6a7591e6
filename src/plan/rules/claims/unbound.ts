/** New claims that never get a volume. */
import { isPlaceholder } from '../../../admission/placeholder';
import { unique } from '../../../manifest/grouped';
import { allStrings, isObject, type Json } from '../../../manifest/json';
import { mayHoldData } from '../../../operators/guesses';
import type { ObjectChange } from '../../changes/object-change';
import { claimSpec, classNameOf, volumeSpec } from '../../../manifest/claims';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { findResult } from '../../apply/neighbours';
import type { ClusterState } from '../../live';
import { isMet } from '../../references/needs';
import type { Consequence } from '../../report';
import { detail, listed, warning } from '../details';
import { volumeOf, whyUnfit } from '../../storage/volumes';
import type { Rule } from '../rule';

export function unbound(change: ObjectChange): Consequence | undefined {
  const { after: claim, outcome } = change.applied;
  if (outcome !== 'created' || claim === undefined || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const why = whyPending(claim, change);
  if (why === undefined) return undefined;
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [detail('stuck', `${claim.name} gets no volume: ${why}`)],
  };
}

function whyPending(claim: WrittenObject, { storage, surroundings }: ObjectChange): string | undefined {
  const volume = volumeOf(claim, storage.after);
  // Kubernetes does not check a volume that is reserved for a claim.
  if (volume !== undefined) return volumeSpec(volume.raw).claimRef ? undefined : whyUnfit(volume, claim);
  const { volumeName } = claimSpec(claim.raw);
  const kind = volumeName ? 'PersistentVolume' : 'StorageClass';
  const name = volumeName || classNameOf(claim.raw) || '';
  const needed = findResult(surroundings.results, kind, '', name);
  return needed !== undefined && surroundings.pruned.isPruned(needed) ? `${kind} ${name} is pruned` : undefined;
}

/** The classes that a claim, the claim templates of a set, or the fields of a custom resource name. */
function classesIn(value: Json | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(classesIn);
  if (!isObject(value) || value.volumeName) return [];
  return Object.entries(value).flatMap(([field, inner]) =>
    /^storageClass(?:Name)?$/.test(field) && typeof inner === 'string' ? inner : classesIn(inner),
  );
}

/** A class that one of these named before the change exists, although a chart or the cluster has made it. */
const CLASS_USERS = ['PersistentVolumeClaim', 'StatefulSet', 'HelmRelease', 'Cluster'];

/** A class is deleted that is still named, or a new name is not among the classes of the repository. */
export const unknownClasses: Rule = ({ applied, surroundings: { live, cluster } }) => {
  const { before, after, outcome } = applied;
  const users = (state: ClusterState, name: string, kinds = CLASS_USERS) =>
    state.mentioning(kinds, undefined, name).filter(({ raw }) => allStrings(raw.spec).includes(name));
  const isMissing = (name: string) => !isMet({ kind: 'StorageClass', name }, '', live.after);
  if (before && !after && isKind(before, 'StorageClass') && isMissing(before.name)) {
    const titles = users(live.after, before.name)
      .filter(({ raw }) => classesIn(raw.spec).includes(before.name))
      .filter(({ kind, namespace, name }) => live.before.find(kind, namespace, name))
      .map(kindAndName);
    if (titles.length === 0) return undefined;
    return warning('stuck', [
      detail('class', `${before.name} is deleted, so ${listed(titles)} cannot get new or larger volumes`),
    ]);
  }
  if (!after || outcome === 'unchanged' || !(CLASS_USERS.includes(after.kind) || mayHoldData(after))) return undefined;
  const known = ['', '-', ...classesIn(before?.raw.spec), ...cluster.storageClasses.map(({ name }) => name)];
  const unknown = unique(classesIn(after.raw.spec)).filter((name) => {
    if (known.includes(name) || isPlaceholder(name) || !isMissing(name)) return false;
    return users(live.before, name).length + users(live.after, name, ['PersistentVolume']).length === 0;
  });
  const declared = unknown.length === 0 ? [] : live.after.mentioning(['StorageClass'], '', '');
  if (declared.length === 0) return undefined;
  return warning('stuck', [
    detail('class', `no manifest that was read has StorageClass ${listed(unknown)}: without it, PVCs stay Pending`),
    detail(
      'first',
      `check that the cluster has it. The manifests that were read have ${listed(unique(declared.map(({ name }) => name)))}`,
    ),
  ]);
};
