/**
 * Objects whose deletion takes other objects along, also objects of other units: Namespaces, definitions and appliers.
 */
import { isDisposable, WITH_DATA } from '../../changes/disposable';
import type { ObjectChange } from '../../changes/object-change';
import { typed } from '../../../manifest/api/typed';
import { classNameOf } from '../../../manifest/claims';
import { objectName } from '../../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { apiGroup, isKind, isOwn } from '../../../manifest/registered';
import { identityOf } from '../../apply/applied';
import { definitionSpec } from '../../apply/custom';
import { againstRecreation, deletionDetails, keptObject, recreationText, waysToKeep } from './deletion';
import { ownedBy } from '../operators/owned';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, listed } from '../details';
import { classRetains, isDeletedWithClaim, type StorageObjects } from '../../storage/volumes';

export const isDefinition = (object: WrittenObject): boolean => isKind(object, 'CustomResourceDefinition');

/** The objects of the repository that go with it. The objects of a pruned Namespace's own unit have their own rows. */
function contentsOf({ applied, storage, surroundings: { sync, otherUnits } }: ObjectChange): WrittenObject[] {
  const before = applied.before!;
  // If another unit had it too, that unit and its neighbours may be in another cluster.
  const isShared = otherUnits.before(before.kind).some((object) => identityOf(object) === identityOf(before));
  const own = sync.results.flatMap((result) => result.before ?? []);
  const ofKind = (kind: string): WrittenObject[] => [
    ...own.filter((object) => object.kind === kind),
    ...(isShared ? [] : otherUnits.before(kind)),
  ];
  if (isDefinition(before)) {
    const { group, names } = definitionSpec(before);
    return ofKind(names.kind).filter(({ apiVersion }) => apiVersion.startsWith(`${group}/`));
  }
  const reported = new Set(storage.pruned.isPruned(applied) ? own.filter(isOwn) : []);
  return WITH_DATA.flatMap(ofKind).filter((object) => object.namespace === before.name && !reported.has(object));
}

/** The claims of a set's templates that lose their data with the Namespace. */
function claimsOfSet(set: WrittenObject, { storageClasses }: StorageObjects): string[] {
  const { ordinals, replicas = 1, volumeClaimTemplates = [] } = typed(set.raw.spec, 'StatefulSetSpec');
  const first = ordinals?.start ?? 0;
  const range = replicas > 1 ? `${first} to -${first + replicas - 1}` : first;
  return volumeClaimTemplates
    .filter((template) => !classRetains(classNameOf(template), storageClasses))
    .map((template) => `${objectName(template)}-${set.name}-${range}`);
}

function lossOf(object: WrittenObject, storage: StorageObjects): string | undefined {
  if (isKind(object, 'PersistentVolumeClaim')) {
    const loses = isDeletedWithClaim(object, storage);
    return loses ? `PVC ${object.name} is deleted with its data` : undefined;
  }
  const claims = isKind(object, 'StatefulSet') ? claimsOfSet(object, storage) : [];
  const loss =
    claims.length > 0
      ? `its PVCs ${listed(claims)} are deleted with their data`
      : ownedBy(object, storage.storageClasses)?.loss;
  return loss && `${kindAndName(object)}: ${loss}`;
}

/** Further losses are only counted. */
const MAX_LOSSES = 5;

function lossDetails(losses: readonly string[]): Detail[] {
  const lines = losses.slice(0, MAX_LOSSES);
  if (losses.length > MAX_LOSSES) lines.push(`and the data of ${losses.length - MAX_LOSSES} more objects`);
  return lines.map((line) => detail('data', line));
}

/** The details on the deletion of the object, and on the ways to prevent it. Undefined if it is not deleted. */
function deletionOf(
  { applied, surroundings: { sync } }: ObjectChange,
  rest: string,
): { readonly effect: Detail[]; readonly advice: Detail[] } | undefined {
  const fate = sync.fateOf(applied);
  const recreation = sync.recreationOf(applied);
  if (recreation !== undefined) {
    const effect = [detail('sync', recreationText(recreation, `deletes it${rest}`))];
    return { effect, advice: againstRecreation(recreation, applied.before!) };
  }
  if (!fate?.isDeleted) return undefined;
  return {
    effect: deletionDetails(fate, { suffix: rest }),
    advice: waysToKeep(fate, [applied.before!]),
  };
}

/** The manifests do not show everything that would be lost, so even a row that does not fail is about data. */
const AT_RISK = { rule: 'data-loss', headline: 'REMOVED', fails: false } as const;

function keptWithContents({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const fate = sync.fateOf(applied);
  return fate === undefined || fate.isDeleted ? undefined : keptObject(fate, { effect: 'it stays', hasData: true });
}

export function removedWithContents(change: ObjectChange): Consequence | undefined {
  const { applied, storage } = change;
  const { otherUnits } = change.surroundings;
  const { before } = applied;
  if (before === undefined || !(isDefinition(before) || isKind(before, 'Namespace'))) return undefined;
  const deletion = deletionOf(
    change,
    isDefinition(before)
      ? ' with every object of its kind in the cluster'
      : ' with everything in it, also with PVCs that these manifests do not have',
  );
  if (deletion === undefined) return keptWithContents(change);
  const contents = contentsOf(change);
  const volumes = {
    ...storage.before,
    persistentVolumes: [...storage.before.persistentVolumes, ...otherUnits.before('PersistentVolume')],
    storageClasses: [...storage.before.storageClasses, ...otherUnits.before('StorageClass')],
  };
  const needed = contents.filter((object) => !isDisposable(object, change.surroundings));
  const losses = [...new Set(needed.flatMap((object) => lossOf(object, volumes) ?? []))];
  if (losses.length > 0) {
    const details = [...deletion.effect, ...lossDetails(losses), ...deletion.advice];
    return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details };
  }
  // `lostClaims` reports the claims of the Namespace's own unit.
  if (storage.claims.some(({ manifest, losesData }) => losesData && storage.pruned.namespaceOf(manifest) === applied)) {
    return undefined;
  }
  const declared = stillDeclared(change, contents);
  const details = [...deletion.effect, ...detailIf(declared.length > 0, 'deleted', listed(declared.map(kindAndName)))];
  if (declared.length > 0) {
    return { rule: 'removed', headline: 'BREAKS', fails: true, details: [...details, ...deletion.advice] };
  }
  return { ...AT_RISK, details };
}

/** The objects that the repository has after the change, although they are deleted. */
function stillDeclared({ surroundings: { sync, otherUnits } }: ObjectChange, all: WrittenObject[]): WrittenObject[] {
  const kinds = [...new Set(all.map(({ kind }) => kind))];
  const after = new Set(
    [...sync.results.flatMap((applied) => applied.after ?? []), ...kinds.flatMap(otherUnits.after)].map(identityOf),
  );
  return all.filter((object) => after.has(identityOf(object)));
}

const APPLIERS: { readonly [type: string]: string } = {
  'helm.toolkit.fluxcd.io HelmRelease': 'Flux uninstalls its release, with the PVCs that the chart has',
  'kustomize.toolkit.fluxcd.io Kustomization': 'Flux deletes its objects if it prunes, PVCs too',
  'argoproj.io Application': 'Argo CD deletes its objects if it has the resources finalizer, PVCs too',
  'argoproj.io ApplicationSet': 'Argo CD deletes its Applications, and by default their objects, PVCs too',
};

/** The controller of k3s installs a HelmChart, and `plan` opens none. */
export const appliesOthers = (object: WrittenObject): boolean =>
  [...Object.keys(APPLIERS), 'helm.cattle.io HelmChart', 'helm.cattle.io HelmChartConfig'].includes(
    `${apiGroup(object)} ${object.kind}`,
  );

/** An applier that moves to another parent, or whose objects are not in the plan, as if its chart was not fetched. */
export function removedApplier(change: ObjectChange): Consequence | undefined {
  const { applied } = change;
  const { otherUnits, sync } = change.surroundings;
  const { before } = applied;
  const effect = before && APPLIERS[`${apiGroup(before)} ${before.kind}`];
  if (effect === undefined) return undefined;
  const fate = sync.fateOf(applied);
  if (fate?.isDeleted === false && fate.isMoved && fate.unless !== undefined) {
    return keptObject({ ...fate, unless: `${fate.unless}, and ${effect}` }, { effect: 'it stays', hasData: true });
  }
  const deletion = otherUnits.hasUnit(before!) ? undefined : deletionOf(change, '');
  return deletion && { ...AT_RISK, details: [...deletion.effect, detail('data', `${effect}. They were not read`)] };
}
