/** The objects of other units that the workloads and claims of one unit name. Rules read them beside its own. */
import type { LiveCluster } from '.';
import { claimSpec, classNameOf } from '../../manifest/claims';
import { unique } from '../../manifest/grouped';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { claimNames, isWorkload, podSpec } from '../../manifest/workloads';
import { SECRET_MAKERS } from '../../prove/rules/made-secrets';
import type { Applied } from '../apply/applied';
import type { FindClass } from '../apply/bound-claims';
import { findResult } from '../apply/neighbours';
import { configReferences } from '../changes/configs';
import type { StorageObjects } from '../storage/volumes';
import { onlyVersion } from '../units/other-units';

export interface Borrowed extends StorageObjects {
  /** ConfigMaps, Secrets, and the objects of which operators make Secrets. */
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

export const withConfigs = (manifests: Manifests, { configs }: Borrowed): Manifests => ({
  ...manifests,
  others: [...manifests.others, ...configs],
});
