/**
 * The cluster of a plan, before and after the merge: the objects of all units once their tools have applied and
 * pruned, the objects of the units that the change does not touch, and the Secrets that operators make of them.
 */
import type { WrittenObject } from '../../manifest/objects';
import { isOwn } from '../../manifest/registered';
import { SECRET_MAKERS, secretsMadeBy } from '../../prove/rules/made-secrets';
import { type Applied, hasNamespace, identityOf, inEffect, latestOf } from '../apply/applied';
import type { Pruned } from '../storage/pruning';
import type { Sync } from '../tools';
import { mayShareCluster } from '../units/moves';
import { onlyVersion, type Untouched } from '../units/other-units';
import type { PlanUnit } from '../units/unit';

/** The objects at one moment, as one unit sees them. The namespace is ignored for kinds without one. */
export interface ClusterState {
  /** The object of the unit itself or of the unit that it moves to, or else the one that the other units agree on. */
  readonly find: (kind: string, namespace: string, name: string) => WrittenObject | undefined;
  /** The objects of that name in all units. For a Secret, also the objects from which an operator makes it. */
  readonly sourcesOf: (kind: string, namespace: string, name: string) => WrittenObject[];
  /** The objects of these kinds in a namespace or in all, at least those that have the word in their manifest. */
  readonly mentioning: (kinds: readonly string[], namespace: string | undefined, word: string) => WrittenObject[];
  /** The custom resources of the units that the change touches. */
  readonly customResources: () => WrittenObject[];
}

export interface LiveCluster {
  readonly before: ClusterState;
  readonly after: ClusterState;
  /** Whether any unit creates, changes or removes an object of these kinds. */
  readonly changesAny: (kinds: readonly string[], namespace: string) => boolean;
  /** Whether any unit deletes this Namespace, also if it is then created again. */
  readonly deletesNamespace: (name: string) => boolean;
  /** Whether this manifest is in a unit that the change touches, so that it has a row of its own. */
  readonly isPlanned: (object: WrittenObject) => boolean;
  /** Whether the unit itself has this manifest. */
  readonly isInUnit: (object: WrittenObject) => boolean;
}

export interface SyncedUnit {
  readonly unit: PlanUnit;
  readonly sync: Sync;
  readonly pruned: Pruned;
}

interface Entry extends SyncedUnit {
  readonly applied: Applied;
}

const scopeKey = (kind: string, namespace: string): string => (hasNamespace(kind) ? `${kind} ${namespace}` : kind);

/** A refused object stays as it was. A new one counts all the same, so that its refusal is reported only once. */
function manifestAfter({ applied, pruned, sync }: Entry): WrittenObject | undefined {
  if (applied.changesImmutable && sync.recreationOf(applied)) return applied.after;
  if (applied.after !== undefined) return inEffect(applied) ?? applied.after;
  const fate = sync.fateOf(applied);
  const isMoved = fate?.isDeleted === false && fate.isMoved;
  return isMoved || pruned.isPruned(applied) ? undefined : applied.before;
}

const isReceived = ({ applied, unit }: Entry): boolean =>
  applied.before === undefined || (unit.received?.has(identityOf(applied.before)) ?? false);

const isDeleted = ({ applied, sync }: Entry): boolean =>
  sync.fateOf(applied)?.isDeleted === true || sync.recreationOf(applied) !== undefined;

export function buildLiveCluster(units: readonly SyncedUnit[], untouched: Untouched): (unit: PlanUnit) => LiveCluster {
  const entries = units.flatMap((synced) => synced.sync.results.map((applied): Entry => ({ ...synced, applied })));
  const scopeOf = ({ applied }: Entry) => scopeKey(latestOf(applied).kind, latestOf(applied).namespace);
  const byScope = Map.groupBy(entries, scopeOf);
  const byName = Map.groupBy(entries, (entry) => `${scopeOf(entry)} ${latestOf(entry.applied).name}`);
  const changedEntries = entries.filter(({ applied }) => applied.outcome !== 'unchanged');
  const changedByScope = Map.groupBy(changedEntries, scopeOf);
  const byKind = Map.groupBy(entries, ({ applied }) => latestOf(applied).kind);
  const customEntries = entries.filter(({ applied }) => !isOwn(latestOf(applied)));
  const untouchedIn = (kind: string, namespace: string | undefined, word: string) =>
    untouched(kind, word).filter(
      (object) => namespace === undefined || scopeKey(kind, object.namespace) === scopeKey(kind, namespace),
    );

  return (unit) => {
    const isVisible = (entry: Entry) => entry.unit === unit || mayShareCluster(entry.unit, unit);
    const entriesNamed = (kind: string, namespace: string, name: string) =>
      byName.get(`${scopeKey(kind, namespace)} ${name}`) ?? [];

    const entriesWith = (object: WrittenObject) =>
      entriesNamed(object.kind, object.namespace, object.name).filter(
        ({ applied }) => applied.before === object || applied.after === object,
      );

    function stateOf(manifestOf: (entry: Entry) => WrittenObject | undefined): ClusterState {
      const objectsOf = (found: readonly Entry[] = []) =>
        found.filter(isVisible).flatMap((entry) => manifestOf(entry) ?? []);
      const named: ClusterState['sourcesOf'] = (kind, namespace, name) => [
        ...objectsOf(entriesNamed(kind, namespace, name)),
        ...untouchedIn(kind, namespace, name).filter((object) => object.name === name),
      ];
      const mentioning: ClusterState['mentioning'] = (kinds, namespace, word) =>
        kinds.flatMap((kind) => [
          ...objectsOf(namespace === undefined ? byKind.get(kind) : byScope.get(scopeKey(kind, namespace))),
          ...untouchedIn(kind, namespace, word),
        ]);
      return {
        mentioning,
        customResources: () => objectsOf(customEntries),
        find(kind, namespace, name) {
          const own = entriesNamed(kind, namespace, name).find((entry) => entry.unit === unit);
          if (own === undefined) return onlyVersion(named(kind, namespace, name));
          const receivers = entriesNamed(kind, namespace, name).filter(isReceived);
          return manifestOf(own) ?? objectsOf(receivers).at(0);
        },
        sourcesOf(kind, namespace, name) {
          const makers = kind === 'Secret' ? mentioning(SECRET_MAKERS, namespace, name) : [];
          return [...named(kind, namespace, name), ...makers.filter((maker) => secretsMadeBy(maker).includes(name))];
        },
      };
    }

    function deletesNamespace(name: string): boolean {
      const declared = entriesNamed('Namespace', '', name).filter((entry) => isVisible(entry) && entry.applied.before);
      const own = declared.find((entry) => entry.unit === unit);
      if (own !== undefined) return isDeleted(own);
      // If several units declare it, they may be for different clusters.
      if (declared.length !== 1 || !isDeleted(declared[0])) return false;
      return untouched('Namespace', name).every((namespace) => namespace.name !== name);
    }

    return {
      deletesNamespace,
      before: stateOf(({ applied }) => applied.before),
      after: stateOf(manifestAfter),
      changesAny: (kinds, namespace) =>
        kinds.some((kind) => changedByScope.get(scopeKey(kind, namespace))?.some(isVisible)),
      isPlanned: (object) => entriesWith(object).length > 0,
      isInUnit: (object) => entriesWith(object).some((entry) => entry.unit === unit),
    };
  };
}
