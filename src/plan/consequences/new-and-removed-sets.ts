/** Sets that only one side has: new ones, removed ones, and those that were renamed. */
import { causeOf, deletesIt, keepingNamespace, kept, stopsIt } from './deletion';
import { claimNames, containerObjects, detail, detailIf, listed, podNames, ruleFor, ruleForRun, stay } from './rule';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { list, object, text } from '../../manifest/values';
import type { Applied } from '../apply';
import { isSet } from '../apply';
import { ordinalsOf } from '../run';
import type { CreatedSet, Surroundings } from '../set-change';
import { isDeletedWithClaim } from '../storage/volumes';

export const created = ruleForRun(['created'], ({ name, new: wanted, run, noNode }) => {
  const pods = run.created.filter((ordinal) => !noNode?.unplaced.includes(ordinal));
  const order = wanted.parallel ? 'together (Parallel)' : 'each once the one before is ready';
  const starts = pods.length === 0 ? 'no pod' : `${podNames(name, pods)}${pods.length > 1 ? `, ${order}` : ''}`;
  return { rule: 'created', headline: 'CREATED', fails: false, details: [detail('starts', starts)] };
});

const imagesOf = (set: JsonObject | undefined): string =>
  JSON.stringify(containerObjects(set).map((container) => text(container, 'image').replace(/@.*|:[^/:]*$/, '')));

const claimTemplatesOf = (set: JsonObject | undefined): string =>
  JSON.stringify(
    list(object(set ?? {}, 'spec'), 'volumeClaimTemplates').map((claim) => text(object(claim, 'metadata'), 'name')),
  );

/** Created and removed sets by their images without tags, which stay if a set is renamed. */
const createdAndRemoved = perObject((results: readonly Applied[]) =>
  groupedBy(
    results.filter((each) => isSet(each) && ['created', 'left'].includes(each.outcome)),
    ({ after }) => imagesOf(after),
  ),
);

/**
 * The set that was probably renamed to this one. It has the same name in another namespace, or the same claim
 * templates. No other removed or created set may be as similar.
 */
function formerOf({ applied, name, surroundings: { results } }: CreatedSet): Applied | undefined {
  const alike = createdAndRemoved(results).get(imagesOf(applied.after)) ?? [];
  const isNamesake = ({ old, new: written }: Applied): boolean => (written ?? old)!.name === name;
  const hasSameClaims = ({ after }: Applied): boolean => claimTemplatesOf(after) === claimTemplatesOf(applied.after);
  return [isNamesake, hasSameClaims]
    .map((isSimilar) => alike.filter(isSimilar))
    .filter((similar) => similar.length === 2)
    .flatMap((similar) => similar.filter(({ outcome }) => outcome === 'left'))[0];
}

export const renamed = ruleFor(['created'], (change) => {
  const { new: wanted, name } = change;
  const left = formerOf(change);
  if (left?.old === undefined) return undefined;
  const former = left.old;
  const hasData = wanted.claims.length > 0;
  const other = former.name === name ? `the one in namespace ${former.namespace}` : former.name;
  const effect =
    change.surroundings.pruned.deletionOf(left)?.cause === undefined
      ? `a new set beside ${other}, which runs on until it is deleted`
      : `a new set in the place of ${other}`;
  return {
    rule: 'renamed',
    headline: 'RENAMED',
    fails: hasData,
    details: [
      detail('effect', hasData ? `${effect}; the new one starts with empty volumes` : effect),
      ...detailIf(hasData, 'instead', 'keep name and namespace, or copy the data before the new set is used'),
    ],
  };
});

const RETAINED = '; their volumes stay (Retain)';

const retainsVolumes = (set: WrittenObject, { before: { storageClasses } }: Surroundings): boolean =>
  list(object(set.raw, 'spec'), 'volumeClaimTemplates').every(
    (raw) => !isDeletedWithClaim({ ...set, raw }, { persistentVolumes: [] }, storageClasses),
  );

export const removed = ruleFor(['removed'], (change) => {
  const {
    old,
    name,
    written,
    applied,
    surroundings: { pruned, sync },
  } = change;
  const [fate, deletion] = [sync.fateOf(applied)!, pruned.deletionOf(applied)];
  if (!fate.isDeleted && deletion === undefined) return kept(fate, 'it runs on', old.problem.whenDeletedDelete);
  const claims = claimNames(change, ordinalsOf(old));
  const namespace = pruned.namespaceOf(written)?.old;
  const withNamespace = namespace !== undefined;
  const areDeleted = (old.problem.whenDeletedDelete || withNamespace) && claims.length > 0;
  const loses = areDeleted && !(withNamespace && retainsVolumes(written, change.surroundings));
  const why = withNamespace ? `Namespace ${written.namespace}` : 'it (whenDeleted: Delete)';
  const pods =
    old.replicas === 0 ? '' : ` with ${podNames(name, ordinalsOf(old))}${old.replicas > 1 ? ', all at once' : ''}`;
  return {
    rule: 'removed',
    headline: loses ? 'DATA LOSS' : 'REMOVED',
    fails: loses,
    details: [
      detail('effect', stopsIt(deletion!, pods)),
      ...causeOf(deletion!),
      ...detailIf(
        claims.length > 0,
        'claims',
        areDeleted ? `deleted with ${why}: ${listed(claims)}${loses ? '' : RETAINED}` : stay(claims),
      ),
      ...(loses && withNamespace
        ? keepingNamespace(deletion!, namespace)
        : detailIf(loses, 'instead', 'merge whenDeleted: Retain first; then remove the set')),
    ],
  };
});

/** The manifests keep the set, but not its Namespace. */
export const withoutNamespace = ruleFor(['updated', 'unchanged', 'refused'], (change) => {
  const { old, written, surroundings } = change;
  const namespace = surroundings.pruned.namespaceOf(written);
  if (namespace === undefined) return undefined;
  const deletion = surroundings.pruned.deletionOf(namespace)!;
  const claims = claimNames(change, ordinalsOf(old));
  const loses = claims.length > 0 && !retainsVolumes(written, surroundings);
  return {
    rule: 'removed',
    headline: loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [
      detail('effect', deletesIt(deletion, ` with Namespace ${written.namespace}`)),
      ...causeOf(deletion),
      ...detailIf(claims.length > 0, 'claims', `deleted with it: ${listed(claims)}${loses ? '' : RETAINED}`),
      ...keepingNamespace(deletion, namespace.old!),
    ],
  };
});
