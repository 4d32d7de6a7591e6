/** Custom resources that are created, removed or renamed. */
import { claimDetails } from './changed';
import { claimsText, ownedBy } from './owned';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { isOwn } from '../../../manifest/registered';
import { claimGroupsOf, resourceOf } from '../../../operators';
import { mayHoldData } from '../../../operators/guesses';
import { type Applied, latestOf } from '../../apply/applied';
import { deletionDetails, keptObject, waysToKeep } from '../lifecycle/deletion';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';
import type { Deletion } from '../../tools/fate';

const typeOf = ({ apiVersion, kind }: WrittenObject): string => `${apiVersion.split('/')[0]} ${kind}`;

const newAndLeft = perObject((results: readonly Applied[]) =>
  Map.groupBy(
    results.filter(({ outcome }) => outcome === 'created' || outcome === 'left'),
    (applied) => `${applied.outcome} ${typeOf(latestOf(applied))}`,
  ),
);

/** The new object of the same kind and name in another namespace, or the only new one for the only removed one. */
function successorOf(before: WrittenObject, results: readonly Applied[]): WrittenObject | undefined {
  const created = newAndLeft(results).get(`${'created'} ${typeOf(before)}`) ?? [];
  const left = newAndLeft(results).get(`${'left'} ${typeOf(before)}`) ?? [];
  const found = created.find((applied) => applied.after!.name === before.name);
  return (found ?? (created.length === 1 && left.length === 1 ? created[0] : undefined))?.after;
}

const titleOf = ({ kind, name, namespace }: WrittenObject, before: WrittenObject): string =>
  `${kind} ${name}${namespace === before.namespace ? '' : ` in ${namespace}`}`;

const effectOf = (deletion: Deletion): Detail[] => [...deletionDetails(deletion, { suffix: '' })];

/** A resource that leaves the manifests, and not the cluster. */
export function keptResource({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const fate = storage.pruned.isPruned(applied) ? undefined : sync.fateOf(applied);
  const owned = fate && ownedBy(applied.before!, storage.before.storageClasses);
  if (fate === undefined || fate.isDeleted || owned === undefined) return undefined;
  return keptObject(fate, { effect: 'it stays', hasData: owned.loss !== undefined });
}

export function removedResource({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const { before } = applied;
  const deletion = storage.pruned.deletionOf(applied);
  if (before === undefined || isOwn(before) || deletion === undefined) return undefined;
  const successor = successorOf(before, surroundings.results);
  const resource = resourceOf(before);
  if (resource === undefined) return mayHoldData(before) ? removedUnknown(before, successor, deletion) : undefined;
  const owned = ownedBy(before, storage.before.storageClasses)!;
  const isRestored = successor !== undefined && resource.isRestored?.(successor.raw) === true;
  const hadClaims = [owned.lost, owned.released, owned.kept].some(({ length }) => length > 0);
  const isEmptied = successor !== undefined && hadClaims && !isRestored;
  // A mark does not keep it if its Namespace is deleted.
  const canMark = deletion.cause !== undefined && storage.pruned.namespaceOf(before) === undefined;
  const keep = (resource.contents ?? resource.claims)?.keep;
  const details = effectOf(deletion);
  if (resource.removal !== undefined) details.push(detail('then', resource.removal.says));
  details.push(...claimDetails(resource, owned, true));
  let advice = keep ?? 'keep it, or take a backup first';
  if (successor !== undefined && hadClaims) {
    const title = titleOf(successor, before);
    const start = isRestored ? 'has only what it can copy or restore when it starts' : 'starts empty';
    details.push(detail('new', `${title} ${start}`));
    advice = `keep ${before.name} until ${title} has its data, and remove it in a later merge`;
  }
  if (owned.loss !== undefined || isEmptied) details.push(detail('instead', advice));
  if (owned.loss !== undefined && canMark) details.push(...waysToKeep(deletion, [before]));
  if (owned.loss !== undefined) return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details };
  if (isEmptied) return { rule: 'renamed', headline: 'RENAMED', fails: true, details };
  return { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

function removedUnknown(before: WrittenObject, successor: WrittenObject | undefined, deletion: Deletion): Consequence {
  let question = 'whether its operator deletes data with it';
  if (successor !== undefined) question += `, and whether the new ${titleOf(successor, before)} gets them`;
  return warning('removed', [...effectOf(deletion), detail('not known', question)]);
}

export function createdResource({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const { results } = surroundings;
  const { after, outcome } = applied;
  const resource = outcome === 'created' ? resourceOf(after!) : undefined;
  const claims = resource === undefined ? [] : claimGroupsOf(resource, after!.raw).flatMap(({ names }) => names);
  if (claims.length === 0) return undefined;
  const left = newAndLeft(results).get(`left ${typeOf(after!)}`) ?? [];
  // `removedResource` reports it with the object that it replaces.
  const replaces = left.some(
    (result) => storage.pruned.isPruned(result) && successorOf(result.before!, results) === after,
  );
  if (replaces) return undefined;
  return {
    rule: 'created',
    headline: 'CREATED',
    fails: false,
    details: [detail('claims', `${resource!.operator} creates ${claimsText(resource!, claims)}`)],
  };
}
