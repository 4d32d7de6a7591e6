/** Objects whose deletion takes others along, also those of other units: Namespaces, definitions and appliers. */
import type { ObjectChange } from './context';
import type { WrittenObject } from '../../manifest/objects';
import { isKind, isOwn } from '../../manifest/registered';
import { list, number, numberIf, object, text } from '../../manifest/values';
import { RESOURCES } from '../../operators';
import { identityOf } from '../apply';
import { againstRecreation, causeOf, deletesIt, keeping, kept, recreationText } from '../consequences/deletion';
import { detail, detailIf, listed } from '../consequences/rule';
import { ownedBy } from '../operators/owned';
import type { Consequence, Detail } from '../report';
import type { Side } from '../storage';
import { isDeletedWithClaim } from '../storage/volumes';

export const isDefinition = (written: WrittenObject): boolean => isKind(written, 'CustomResourceDefinition');

/** Kinds that have data, or whose pods have. */
const WITH_DATA = ['PersistentVolumeClaim', 'StatefulSet', ...new Set(RESOURCES.map(({ kind }) => kind))];

const titleOf = ({ kind, name }: WrittenObject): string => `${kind} ${name}`;

/** The objects of the repository that go with it. Those of a pruned Namespace's own unit have their own rows. */
function contentsOf({ applied, storage, surroundings: { sync, otherUnits } }: ObjectChange): WrittenObject[] {
  const old = applied.old!;
  // If another unit had it too, that unit and its neighbours may be in another cluster.
  const isShared = otherUnits.before(old.kind).some((each) => identityOf(each) === identityOf(old));
  const own = sync.results.flatMap((each) => each.old ?? []);
  const ofKind = (kind: string): WrittenObject[] => [
    ...own.filter((each) => each.kind === kind),
    ...(isShared ? [] : otherUnits.before(kind)),
  ];
  if (isDefinition(old)) {
    const spec = object(old.raw, 'spec');
    const group = `${text(spec, 'group')}/`;
    return ofKind(text(object(spec, 'names'), 'kind')).filter(({ apiVersion }) => apiVersion.startsWith(group));
  }
  const reported = new Set(storage.pruned.isPruned(applied) ? own.filter(isOwn) : []);
  return WITH_DATA.flatMap(ofKind).filter((each) => each.namespace === old.name && !reported.has(each));
}

/** The claims of a set's templates that lose their data with the Namespace. */
function claimsOfSet(set: WrittenObject, storage: Side): string[] {
  const spec = object(set.raw, 'spec');
  const [first, replicas] = [number(object(spec, 'ordinals'), 'start'), numberIf(spec, 'replicas') ?? 1];
  const ordinals = replicas > 1 ? `${first} to -${first + replicas - 1}` : first;
  return list(spec, 'volumeClaimTemplates')
    .filter((raw) => isDeletedWithClaim({ ...set, raw }, { persistentVolumes: [] }, storage.storageClasses))
    .map((raw) => `${text(object(raw, 'metadata'), 'name')}-${set.name}-${ordinals}`);
}

function lossOf(written: WrittenObject, storage: Side): string | undefined {
  if (isKind(written, 'PersistentVolumeClaim')) {
    const loses = isDeletedWithClaim(written, storage, storage.storageClasses);
    return loses ? `claim ${written.name} is deleted with its data` : undefined;
  }
  const claims = isKind(written, 'StatefulSet') ? claimsOfSet(written, storage) : [];
  const loss =
    claims.length > 0
      ? `its claims ${listed(claims)} are deleted with their data`
      : ownedBy(written, storage.storageClasses)?.loss;
  return loss && `${titleOf(written)}: ${loss}`;
}

/** Further losses are only counted. */
const MOST_LOSSES = 5;

function lossDetails(losses: readonly string[]): Detail[] {
  const more = losses.length - MOST_LOSSES;
  return [...losses.slice(0, MOST_LOSSES), ...(more > 0 ? [`and those of ${more} more objects`] : [])].map((loss) =>
    detail('data', loss),
  );
}

/** The details on the deletion of the object, and on the ways to prevent it. Undefined if it is not deleted. */
function deletionOf(
  { applied, surroundings: { sync } }: ObjectChange,
  rest: string,
): { readonly effect: Detail[]; readonly advice: Detail[] } | undefined {
  const [fate, recreation] = [sync.fateOf(applied), sync.recreationOf(applied)];
  if (recreation !== undefined) {
    const effect = [detail('sync', recreationText(recreation, `deletes it${rest}`))];
    return { effect, advice: againstRecreation(recreation, applied.old!) };
  }
  return fate?.isDeleted
    ? { effect: [detail('effect', deletesIt(fate, rest)), ...causeOf(fate)], advice: keeping(fate, [applied.old!]) }
    : undefined;
}

/** The manifests do not show everything that would be lost, so even a row that does not fail is about data. */
const AT_RISK = { rule: 'data-loss', headline: 'REMOVED', fails: false } as const;

function keptContainer({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const fate = sync.fateOf(applied);
  return fate === undefined || fate.isDeleted ? undefined : kept(fate, 'it stays', true);
}

export function removedContainer(change: ObjectChange): Consequence | undefined {
  const {
    applied,
    storage,
    surroundings: { otherUnits },
  } = change;
  const { old } = applied;
  if (old === undefined || !(isDefinition(old) || isKind(old, 'Namespace'))) return undefined;
  const deletion = deletionOf(
    change,
    isDefinition(old)
      ? ' with every object of its kind in the cluster'
      : ' with everything in it, also with claims that these manifests do not have',
  );
  if (deletion === undefined) return keptContainer(change);
  const contents = contentsOf(change);
  const volumes = {
    ...storage.before,
    persistentVolumes: [...storage.before.persistentVolumes, ...otherUnits.before('PersistentVolume')],
    storageClasses: [...storage.before.storageClasses, ...otherUnits.before('StorageClass')],
  };
  const losses = [...new Set(contents.flatMap((each) => lossOf(each, volumes) ?? []))];
  if (losses.length > 0) {
    const details = [...deletion.effect, ...lossDetails(losses), ...deletion.advice];
    return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details };
  }
  // Its lost claims have the row (data.ts).
  if (storage.claims.some(({ written, losesData }) => losesData && storage.pruned.namespaceOf(written) === applied)) {
    return undefined;
  }
  const declared = stillDeclared(change, contents);
  const details = [...deletion.effect, ...detailIf(declared.length > 0, 'deleted', listed(declared.map(titleOf)))];
  return declared.length > 0
    ? { rule: 'removed', headline: 'BREAKS', fails: true, details: [...details, ...deletion.advice] }
    : { ...AT_RISK, details };
}

/** The objects that the repository has after the change, although they are deleted. */
function stillDeclared({ surroundings: { sync, otherUnits } }: ObjectChange, all: WrittenObject[]): WrittenObject[] {
  const kinds = [...new Set(all.map(({ kind }) => kind))];
  const after = new Set(
    [...sync.results.flatMap((each) => each.new ?? []), ...kinds.flatMap(otherUnits.after)].map(identityOf),
  );
  return all.filter((each) => after.has(identityOf(each)));
}

const APPLIERS: { readonly [type: string]: string } = {
  'helm.toolkit.fluxcd.io HelmRelease': 'Flux uninstalls its release, with the claims that the chart has',
  'kustomize.toolkit.fluxcd.io Kustomization': 'Flux deletes its objects if it prunes, claims too',
  'argoproj.io Application': 'Argo CD deletes its objects if it has the resources finalizer, claims too',
  'argoproj.io ApplicationSet': 'Argo CD deletes its Applications, and by default their objects, claims too',
};

/** An applier that moves to another parent, or whose objects are not in the plan, as if its chart was not fetched. */
export function removedApplier(change: ObjectChange): Consequence | undefined {
  const {
    applied,
    surroundings: { otherUnits, sync },
  } = change;
  const { old } = applied;
  const effect = old && APPLIERS[`${old.apiVersion.split('/')[0]} ${old.kind}`];
  if (effect === undefined) return undefined;
  const fate = sync.fateOf(applied);
  if (fate?.isDeleted === false && fate.isMoved && fate.unless !== undefined) {
    return kept({ ...fate, unless: `${fate.unless}, and ${effect}` }, 'it stays', true);
  }
  const deletion = otherUnits.hasUnit(old!) ? undefined : deletionOf(change, '');
  return deletion && { ...AT_RISK, details: [...deletion.effect, detail('data', `${effect}. They were not read`)] };
}
