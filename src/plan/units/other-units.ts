/** The rest of the repository, as one unit sees it. */
import { isDefaultClass } from '../../environment';
import { same } from '../../manifest/compare';
import { identify } from '../../manifest/metadata';
import { identityOf } from '../apply/applied';
import type { FindClass } from '../apply/bound-claims';
import { latestIn, type Repository } from '../tools';
import { addedObjects, mayHandOver, mayShareCluster } from './moves';
import type { PlanUnit } from './unit';
import { groupedByAll } from '../../manifest/grouped';
import { allObjects, kindAndName, type WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { readContinuousUpload, readUpload, type Upload, uploadsIn } from '../../prove/rules/uploads';
import { STORE_PREFIX } from '../../subject/dumps';

/**
 * Finds the objects of a kind in the units that the change does not touch. With a word, such as a name, it may skip
 * units whose files lack it. It skips the units of other clusters, unless `inAllClusters` is set.
 */
export type Untouched = (kind: string, word?: string, inAllClusters?: boolean) => readonly WrittenObject[];

export interface OtherUnits extends Repository {
  readonly receiverOf: (object: WrittenObject) => PlanUnit | undefined;
  /** Whether the unit itself gets this object from one of them (moves.ts). */
  readonly isReceived: (object: WrittenObject) => boolean;
  /** Their objects of one kind before the change, and after it. */
  readonly before: (kind: string) => readonly WrittenObject[];
  readonly after: (kind: string) => readonly WrittenObject[];
  /** Finds a class among the new manifests of the unit itself, or else of the others. */
  readonly findClass: FindClass;
  /** Whether the objects of this HelmRelease, Kustomization, Application or ApplicationSet are in the plan. */
  readonly hasUnit: (applier: WrittenObject) => boolean;
  /** Their uploads of backups, also from other clusters: these can share an object store. */
  readonly uploads: (version: 'before' | 'after') => readonly Upload[];
}

function indexByKind(units: readonly PlanUnit[], version: 'before' | 'after') {
  const entries = units.flatMap((unit) => allObjects(unit[version].manifests).map((object) => ({ unit, object })));
  return Map.groupBy(entries, ({ object }) => object.kind);
}

/** Such as `HelmRelease db`, for the appliers of the units, and the parents of the old ones. */
function applierTitles(units: readonly PlanUnit[]): ReadonlySet<string> {
  const appliers = units.flatMap(({ before, after }) => [before.applier, before.applier?.parent, after.applier]);
  return new Set(
    appliers.filter((applier) => applier !== undefined).map(({ object }) => kindAndName(identify(object))),
  );
}

/** Namesakes that differ belong to several clusters, such as two overlays, so none of them is certain. */
export function onlyVersion(namesakes: readonly WrittenObject[]): WrittenObject | undefined {
  const [first, ...others] = namesakes;
  return others.every(({ raw }) => same(raw, first.raw)) ? first : undefined;
}

function readUntouchedUploads(untouched: Untouched): Upload[] {
  const findSecret = (namespace: string, name: string): WrittenObject | undefined =>
    onlyVersion(
      untouched('Secret', name, true).filter((secret) => secret.namespace === namespace && secret.name === name),
    );
  return [
    ...untouched('CronJob', STORE_PREFIX, true).flatMap((cronJob) => readUpload(cronJob, findSecret) ?? []),
    ...untouched('StatefulSet', 'pgbackrest', true).flatMap((set) => readContinuousUpload(set) ?? []),
  ];
}

export function otherUnitsIn(units: readonly PlanUnit[], untouched: Untouched): (unit: PlanUnit) => OtherUnits {
  const latest = latestIn(units.map(({ before, after }) => ({ before: before.applier, after: after.applier })));
  const unitsByAddedObject = once(() => groupedByAll(units, addedObjects));
  const byKind = { before: once(() => indexByKind(units, 'before')), after: once(() => indexByKind(units, 'after')) };
  const appliers = once(() => applierTitles(units));
  const untouchedUploads = once(() => readUntouchedUploads(untouched));

  function objectsBeside(unit: PlanUnit, version: 'before' | 'after', kind: string): WrittenObject[] {
    const entries = byKind[version]().get(kind) ?? [];
    const planned = entries.filter((entry) => mayShareCluster(entry.unit, unit)).map(({ object }) => object);
    return [...planned, ...untouched(kind)];
  }

  return (unit) => ({
    latest,
    receiverOf: (object) =>
      unitsByAddedObject()
        .get(identityOf(object))
        ?.find((receiver) => mayHandOver(unit, receiver)),
    isReceived: (object) => unit.received?.has(identityOf(object)) ?? false,
    before: (kind) => objectsBeside(unit, 'before', kind),
    after: (kind) => objectsBeside(unit, 'after', kind),
    findClass(name) {
      const isMeant = (object: WrittenObject) =>
        name === undefined ? isDefaultClass(object.raw) : object.name === name;
      const own = unit.after.manifests.storageClasses.find(isMeant);
      return own ?? onlyVersion(objectsBeside(unit, 'after', 'StorageClass').filter(isMeant));
    },
    hasUnit: (applier) => appliers().has(kindAndName(applier)),
    uploads(version) {
      const planned = units.filter((other) => other !== unit).flatMap((other) => uploadsIn(other[version].manifests));
      return [...planned, ...untouchedUploads()];
    },
  });
}
