/** Custom resources that are created, removed or renamed. */
import { claimDetails } from './changed';
import { claimsText, ownedBy } from './owned';
import { groupedBy } from '../../manifest/grouped';
import type { Json, WrittenObject } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isOwn } from '../../manifest/registered';
import { claimGroupsOf, resourceOf } from '../../operators';
import type { Applied } from '../apply';
import { causeOf, deletesIt, keeping, kept } from '../consequences/deletion';
import { detail, detailIf } from '../consequences/rule';
import { latestOf } from '../neighbours';
import type { ObjectChange } from '../objects/context';
import type { Consequence, Detail } from '../report';
import type { Deletion } from '../tools/fate';

const typeOf = ({ apiVersion, kind }: WrittenObject): string => `${apiVersion.split('/')[0]} ${kind}`;

const newAndLeft = perObject((results: readonly Applied[]) =>
  groupedBy(
    results.filter(({ outcome }) => outcome === 'created' || outcome === 'left'),
    (each) => `${each.outcome} ${typeOf(latestOf(each))}`,
  ),
);

/** The new object of the same kind and name in another namespace, or the only new one for the only removed one. */
function successorOf(old: WrittenObject, results: readonly Applied[]): WrittenObject | undefined {
  const [created, left] = ['created', 'left'].map(
    (outcome) => newAndLeft(results).get(`${outcome} ${typeOf(old)}`) ?? [],
  );
  const found = created.find((each) => each.new!.name === old.name);
  return (found ?? (created.length === 1 && left.length === 1 ? created[0] : undefined))?.new;
}

const titleOf = ({ kind, name, namespace }: WrittenObject, old: WrittenObject): string =>
  `${kind} ${name}${namespace === old.namespace ? '' : ` in ${namespace}`}`;

const effectOf = (deletion: Deletion): Detail[] => [detail('effect', deletesIt(deletion, '')), ...causeOf(deletion)];

/** A resource that leaves the manifests, and not the cluster. */
export function keptResource({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const fate = storage.pruned.isPruned(applied) ? undefined : sync.fateOf(applied);
  const owned = fate && ownedBy(applied.old!, storage.before.storageClasses);
  if (fate === undefined || fate.isDeleted || owned === undefined) return undefined;
  return kept(fate, 'it stays', owned.loss !== undefined);
}

export function removedResource({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const { old } = applied;
  const deletion = storage.pruned.deletionOf(applied);
  if (old === undefined || isOwn(old) || deletion === undefined) return undefined;
  const successor = successorOf(old, surroundings.results);
  const resource = resourceOf(old);
  if (resource === undefined) return mayHoldData(old) ? removedUnknown(old, successor, deletion) : undefined;
  const owned = ownedBy(old, storage.before.storageClasses)!;
  const isRestored = successor !== undefined && resource.isRestored?.(successor.raw) === true;
  const hadClaims = [owned.lost, owned.released, owned.kept].some(({ length }) => length > 0);
  const isEmptied = successor !== undefined && hadClaims && !isRestored;
  // A mark does not keep it if its Namespace is deleted.
  const canMark = deletion.cause !== undefined && storage.pruned.namespaceOf(old) === undefined;
  const keep = (resource.contents ?? resource.claims)?.keep;
  const details = [
    ...effectOf(deletion),
    ...(resource.removal === undefined ? [] : [detail('then', resource.removal.says)]),
    ...claimDetails(resource, owned, true),
    ...(successor === undefined || !hadClaims
      ? []
      : [
          detail(
            'new',
            `${titleOf(successor, old)} ${
              isRestored ? 'has only what it can copy or restore when it starts' : 'starts empty'
            }`,
          ),
        ]),
    ...detailIf(
      owned.loss !== undefined || isEmptied,
      'instead',
      successor !== undefined && hadClaims
        ? `keep ${old.name} until ${titleOf(successor, old)} has its data, and remove it in a later merge`
        : (keep ?? 'keep it, or take a backup first'),
    ),
    ...(owned.loss !== undefined && canMark ? keeping(deletion, [old]) : []),
  ];
  if (owned.loss !== undefined) return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details };
  return isEmptied
    ? { rule: 'renamed', headline: 'RENAMED', fails: true, details }
    : { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

function removedUnknown(old: WrittenObject, successor: WrittenObject | undefined, deletion: Deletion): Consequence {
  return {
    rule: 'removed',
    headline: 'REMOVED',
    fails: false,
    details: [
      ...effectOf(deletion),
      detail(
        'not known',
        `whether its operator deletes data with it${
          successor === undefined ? '' : `, and whether the new ${titleOf(successor, old)} gets them`
        }`,
      ),
    ],
  };
}

const DATA_KIND = /Bucket|Database|Volume$|Pool$|Filesystem|ObjectStore|Cluster$|Topic$|Queue$/;
const DATA_FIELD = /storage|persist|volumeClaim|pvc/i;

/** The tool decides which objects a release or an Application takes along (tools/table.ts). */
const OF_TOOLS = /(?:fluxcd|argoproj)\.io\//;

/** A guess from the kind and the names of the fields. */
const mayHoldData = (written: WrittenObject): boolean =>
  !OF_TOOLS.test(written.apiVersion) && (DATA_KIND.test(written.kind) || hasDataField(written.raw.spec));

const hasDataField = (value: Json | undefined): boolean =>
  Array.isArray(value)
    ? value.some(hasDataField)
    : isObject(value) && Object.entries(value).some(([name, each]) => DATA_FIELD.test(name) || hasDataField(each));

export function createdResource({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const { results } = surroundings;
  const { new: written, outcome } = applied;
  const resource = outcome === 'created' ? resourceOf(written!) : undefined;
  const claims = resource === undefined ? [] : claimGroupsOf(resource, written!.raw).flatMap(({ names }) => names);
  if (claims.length === 0) return undefined;
  const left = newAndLeft(results).get(`left ${typeOf(written!)}`) ?? [];
  // The object that it replaces has the row.
  const replaces = left.some((each) => storage.pruned.isPruned(each) && successorOf(each.old!, results) === written);
  return replaces
    ? undefined
    : {
        rule: 'created',
        headline: 'CREATED',
        fails: false,
        details: [detail('claims', `${resource!.operator} creates ${claimsText(resource!, claims)}`)],
      };
}
