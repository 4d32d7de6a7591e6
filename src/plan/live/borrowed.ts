/** The objects of other units that the workloads and claims of one unit name. Rules read them beside its own. */
import type { LiveCluster } from '.';
import { claimSpec, classNameOf, isBlank } from '../../manifest/claims';
import { unique } from '../../manifest/grouped';
import { metadataOf } from '../../manifest/metadata';
import type { Manifests, PersistentVolumeClaim, WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { claimNames, isWorkload, podSpec } from '../../manifest/workloads';
import { SECRET_MAKERS } from '../../prove/rules/made-secrets';
import type { Applied } from '../apply/applied';
import type { FindClass } from '../apply/bound-claims';
import { findResult } from '../apply/neighbours';
import { configReferences } from '../../subject/names/references';
import { withDefaults } from '../apply/state';
import { differencesOf } from '../changes/differences';
import type { StorageObjects } from '../storage/volumes';
import { onlyVersion } from '../units/other-units';

export interface Borrowed extends StorageObjects {
  /** ConfigMaps, Secrets, the objects of which operators make Secrets, and those that restrict pods. */
  readonly configs: readonly WrittenObject[];
}

export const CONFIG_KINDS: readonly string[] = ['ConfigMap', 'Secret', ...SECRET_MAKERS];

/** Only for objects that the change can affect: the others are not parsed. */
export function borrowObjects(
  results: readonly Applied[],
  live: LiveCluster,
  version: 'before' | 'after',
  findClass: FindClass,
): Borrowed {
  const state = live[version];
  const configs: WrittenObject[] = [];
  const claims: WrittenObject[] = [];
  for (const applied of results) {
    const object = applied[version];
    if (object === undefined) continue;
    const isChanged = applied.outcome !== 'unchanged';
    if (isChanged && isKind(object, 'PersistentVolumeClaim')) claims.push(object);
    if (!isWorkload(object) || !(isChanged || live.changesAny(CONFIG_KINDS, object.namespace))) continue;
    const pod = podSpec(object.raw);
    if (isChanged && mayBeRestricted(applied)) {
      const ranges = state.mentioning(['LimitRange'], object.namespace, object.namespace);
      const restrictions = ranges.map(({ kind, namespace, name }) => state.find(kind, namespace, name));
      restrictions.push(state.find('Namespace', '', object.namespace));
      configs.push(...restrictions.filter((each) => each !== undefined));
    }
    // A claim that only the new pods mount may exist already.
    const names = [...claimNames(pod), ...claimNames(podSpec(applied.after?.raw))];
    claims.push(...names.flatMap((name) => state.find('PersistentVolumeClaim', object.namespace, name) ?? []));
    for (const { kind, name } of configReferences(pod)) {
      if (findResult(results, kind, object.namespace, name) !== undefined) continue;
      const source = onlyVersion(state.sourcesOf(kind, object.namespace, name));
      if (source !== undefined) configs.push(source);
    }
  }
  const volumeNames = claims.flatMap(({ raw }) => claimSpec(raw).volumeName || []);
  const classNames = unique(claims.map(({ raw }) => classNameOf(raw)));
  const ofOtherUnits = (objects: readonly WrittenObject[]) =>
    unique(objects).filter((object) => !live.isInUnit(object));
  return {
    configs: ofOtherUnits(configs),
    claims: ofOtherUnits(claims),
    persistentVolumes: ofOtherUnits(volumeNames.flatMap((name) => state.find('PersistentVolume', '', name) ?? [])),
    storageClasses: ofOtherUnits(classNames.flatMap((name) => findClass(name) ?? [])),
  };
}

/** A new image needs no look at the LimitRanges and the Pod Security level, which may take a rendering. */
const mayBeRestricted = ({ before, after }: Applied): boolean =>
  differencesOf(podSpec(before?.raw), podSpec(after?.raw)).some(({ path }) => path.at(-1) !== 'image');

/** Without claims for given volumes, which the rules would miss. */
export function withBorrowed(manifests: Manifests, { configs, claims }: Borrowed): Manifests {
  const provisioned = claims.filter(({ raw }) => isBlank(raw) && classNameOf(raw) !== '');
  const typedClaims = provisioned.map((claim) =>
    withDefaults<PersistentVolumeClaim>(claim, { metadata: metadataOf(claim.raw), spec: claimSpec(claim.raw) }),
  );
  return { ...manifests, claims: [...manifests.claims, ...typedClaims], others: [...manifests.others, ...configs] };
}
