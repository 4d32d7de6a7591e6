/** Sets that only one side has: new ones, removed ones, and those that were renamed. */
import { deletionDetails, keptObject, waysToKeepNamespace } from './deletion';
import type { JsonObject } from '../../../manifest/json';
import { ruleFor, ruleForRun } from '../rule';
import { classNameOf } from '../../../manifest/claims';
import { objectName } from '../../../manifest/metadata';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimTemplates, podSpec } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { type Applied, isSet, latestOf } from '../../apply/applied';
import { isDisposable } from '../../changes/disposable';
import type { Surroundings } from '../../changes/surroundings';
import { stepsToMove } from '../../recipes/moves';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { claimsStay, detail, detailIf, listed, listPods, ordinalClaims, podNames } from '../details';
import { ordinalsOf } from '../../controller/run';
import { classRetains } from '../../storage/volumes';

export const createdSet = ruleForRun(['created'], ({ name, after, run, noNode, surroundings }) => {
  const pods = run.created.filter((ordinal) => !noNode?.unplaced.includes(ordinal));
  const order = after.parallel ? 'together (Parallel)' : 'each once the one before is ready';
  const starts = pods.length === 0 ? 'no pod' : `${listPods(name, pods)}${pods.length > 1 ? `, ${order}` : ''}`;
  const { namespace } = after;
  const mentioned = surroundings.live.after.mentioning(['StatefulSet'], undefined, name);
  const hasNamesake = mentioned.some((other) => other.name === name && other.namespace !== namespace);
  const details = [...detailIf(hasNamesake, 'namespace', namespace), detail('starts', starts)];
  return { rule: 'created', headline: 'CREATED', fails: false, details };
});

const imagesOf = (set: JsonObject | undefined): string =>
  JSON.stringify(podSpec(set).containers.map(({ image = '' }) => image.replace(/@.*|:[^/:]*$/, '')));

const claimTemplatesOf = (set: JsonObject | undefined): string => JSON.stringify(claimTemplates(set).map(objectName));

/** Created and removed sets by their images without tags, which stay if a set is renamed. */
const createdAndRemoved = perObject((results: readonly Applied[]) =>
  Map.groupBy(
    results.filter((applied) => isSet(applied) && ['created', 'left'].includes(applied.outcome)),
    ({ storedAfter }) => imagesOf(storedAfter),
  ),
);

/**
 * The set that was probably renamed to this one. It has the same name in another namespace, or the same claim
 * templates. No other removed or created set may be as similar.
 */
function formerOf(applied: Applied, surroundings: Surroundings): Applied | undefined {
  const { name } = latestOf(applied);
  const alike = createdAndRemoved(surroundings.results).get(imagesOf(applied.storedAfter)) ?? [];
  const templates = claimTemplatesOf(applied.storedAfter);
  const namesakes = alike.filter((set) => latestOf(set).name === name);
  const withSameClaims = alike.filter(({ storedAfter }) => claimTemplatesOf(storedAfter) === templates);
  // Each group includes the new set itself.
  const pairs = [namesakes, withSameClaims].filter((group) => group.length === 2);
  return pairs.flat().find(({ outcome }) => outcome === 'left');
}

/** Whether a new workload takes the place of this removed one, and has the row about its data. */
export const isSucceeded = (removed: Applied, surroundings: Surroundings): boolean =>
  (surroundings.storage.dataOf(removed)?.successor ?? removed) !== removed ||
  (createdAndRemoved(surroundings.results).get(imagesOf(removed.storedAfter)) ?? []).some(
    (set) => set.outcome === 'created' && formerOf(set, surroundings) === removed,
  );

export const renamedSet = ruleFor(['created'], (change) => {
  const { after, name } = change;
  const left = formerOf(change.applied, change.surroundings);
  if (left?.before === undefined) return undefined;
  const former = left.before;
  const hasData = after.claims.length > 0;
  const move = hasData ? stepsToMove(after, change.surroundings.after) : undefined;
  const other = former.name === name ? `the one in namespace ${former.namespace}` : former.name;
  const effect =
    change.surroundings.pruned.deletionOf(left)?.cause === undefined
      ? `a new StatefulSet beside ${other}, which runs on until it is deleted`
      : `a new StatefulSet in the place of ${other}`;
  return {
    rule: 'renamed',
    headline: 'RENAMED',
    fails: hasData && !isDisposable(former, change.surroundings),
    details: [
      detail('effect', hasData ? `${effect}; the new one starts with empty volumes` : effect),
      ...detailIf(
        hasData,
        'instead',
        `keep name and namespace${move ? '' : ', or copy the data before the new StatefulSet is used'}`,
      ),
      ...(move ? [recipe('to move', move)] : []),
    ],
  };
});

const RETAINED = '; their volumes stay (Retain)';

const retainsVolumes = (set: WrittenObject, { before }: Surroundings): boolean =>
  claimTemplates(set.raw).every((template) => classRetains(classNameOf(template), before.storageClasses));

function withItsPods(set: Subject): string {
  if (set.replicas === 0) return '';
  return ` with ${listed(podNames(set))}${set.replicas > 1 ? ', all at once' : ''}`;
}

export const removedSet = ruleFor(['removed'], (change) => {
  const { before, manifest, applied, surroundings } = change;
  const { whenDeletedDelete } = before.problem;
  const fate = surroundings.pruned.deletionOf(applied) ?? surroundings.sync.fateOf(applied)!;
  if (!fate.isDeleted) return keptObject(fate, { effect: 'it runs on', hasData: whenDeletedDelete });

  const effect = deletionDetails(fate, { suffix: withItsPods(before), isRunning: true });
  const removal = (...more: Detail[]): Consequence => ({
    rule: 'removed',
    headline: 'REMOVED',
    fails: false,
    details: [...effect, ...more],
  });
  const loss = (...more: Detail[]): Consequence => ({ ...removal(...more), headline: 'DATA LOSS', fails: true });
  const claims = ordinalClaims(change, ordinalsOf(before));
  if (claims.length === 0) return removal();

  const namespace = surroundings.pruned.namespaceOf(manifest)?.before;
  if (namespace !== undefined) {
    const deleted = `deleted with Namespace ${namespace.name}: ${listed(claims)}`;
    if (retainsVolumes(manifest, surroundings)) return removal(detail('claims', deleted + RETAINED));
    return loss(detail('claims', deleted), ...waysToKeepNamespace(fate, namespace));
  }
  if (!whenDeletedDelete) return removal(...claimsStay(claims));
  return loss(
    detail('claims', `deleted with it (whenDeleted: Delete): ${listed(claims)}`),
    detail('instead', 'merge whenDeleted: Retain first; then remove the StatefulSet'),
  );
});

/** The manifests keep the set, but not its Namespace. */
export const withoutNamespace = ruleFor(['updated', 'unchanged', 'refused'], (change) => {
  const { before, manifest, surroundings } = change;
  const namespace = surroundings.pruned.namespaceOf(manifest);
  if (namespace === undefined) return undefined;
  const deletion = surroundings.pruned.deletionOf(namespace)!;
  const claims = ordinalClaims(change, ordinalsOf(before));
  const loses = claims.length > 0 && !retainsVolumes(manifest, surroundings);
  return {
    rule: 'removed',
    headline: loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [
      ...deletionDetails(deletion, { suffix: ` with Namespace ${manifest.namespace}` }),
      ...detailIf(claims.length > 0, 'claims', `deleted with it: ${listed(claims)}${loses ? '' : RETAINED}`),
      ...waysToKeepNamespace(deletion, namespace.before!),
    ],
  };
});
