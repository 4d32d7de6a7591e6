/** The answers of table.ts for the objects of one unit. */
import { syncOptionsOf } from './conditions';
import { type Deletion, type Fate, fateOf } from './fate';
import { applierChain, ownerOf, titleOf, withReason } from './names';
import { type Latest, type Removal, removalOf, uninstall } from './removal';
import { controllerOf, decide, type Decision } from './table';
import { failureOf, type ForcedRecreation, forcedRecreationOf, type Mark, markFor } from './update';
import { type Applier, isSuspended } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';
import { identify } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import type { Applied } from '../apply/applied';

/** Absent on a side that lacks the unit, or if the tool is not known. */
export interface Appliers {
  readonly before?: Applier;
  readonly after?: Applier;
}

/** The object is deleted and created again: because its unit is installed again, or because of a mark. */
export type Recreation =
  | (Deletion & { readonly kind: 'reinstall'; readonly cause: Sentence })
  | (ForcedRecreation & { readonly kind: 'forced' });

export interface Sync {
  readonly appliers: Appliers;
  /** The answers of the API server to the requests that the tool makes. */
  readonly results: readonly Applied[];
  /** Undefined for an object of the new manifests. */
  readonly fateOf: (applied: Applied) => Fate | undefined;
  readonly recreationOf: (applied: Applied) => Recreation | undefined;
  /** Present if the tool does not apply the change. */
  readonly skipOf: (applied: Applied) => Mark | undefined;
  /** Present if the tool itself refuses the object, and for one of its objects if it refuses the whole unit. */
  readonly conflictOf: (applied: Applied) => Decision<'reconfigured' | 'synced'> | undefined;
  /** The effect of a refused object on the others. Undefined if the tool is not known. */
  readonly afterRefusal?: Sentence;
}

export interface Repository {
  readonly latest: Latest;
  /** The other unit that gets the object by this change. */
  readonly receiverOf: (object: WrittenObject) => object | undefined;
}

const isChanged = ({ outcome }: Applied): boolean => outcome === 'configured' || outcome === 'refused';

/** @param answers the answers of the API server, if the tool sent every object */
export function syncOf(appliers: Appliers, answers: readonly Applied[], repository: Repository): Sync {
  const { before, after } = appliers;
  const applier = after ?? before;
  const removal = before && removalIn(appliers, repository.latest);
  // The tool that has applied an object deletes it, with the settings that it has by then.
  const deleter = removal === undefined && before !== undefined && after?.tool === before.tool ? after : before;
  const isInstall = before === undefined || removal?.kind === 'uninstall';
  const results = answers.map((applied) => {
    if (applier && applied.before && isChanged(applied) && markFor('drops', applied, applier)) return asLeft(applied);
    return applied.changesImmutable && !isSent(applied) ? asAccepted(applied) : applied;
  });
  const failure =
    after && decide(isInstall && after.release ? 'install' : 'refused', controllerOf(after), { applier: after });
  const remediation =
    failure?.effect === 'uninstalls' && results.some(fails)
      ? uninstall(after!, withReason(`the ${isInstall ? 'install' : 'upgrade'} fails`, failure.reason), failure)
      : undefined;
  // Hooks and replacements are part of every sync, also if only another object changes.
  const syncsAll = once(
    () =>
      applier !== undefined &&
      results.some(({ outcome }) => outcome !== 'unchanged') &&
      !syncOptionsOf(applier).includes('ApplyOutOfSyncOnly=true'),
  );
  const conflict = after && decide('reconfigured', controllerOf(after), { applier: after, former: before });
  const shared = conflict?.effect === 'fails' ? results.find((applied) => applied.before && applied.after) : undefined;

  function isSent(applied: Applied): boolean {
    const isSkipped = markFor('skips', applied, applier) && !markFor('recreates', applied, applier);
    return !isSkipped && reinstallOf(applied.before, deleter, removal) === undefined;
  }

  function fails(applied: Applied): boolean {
    return applied.outcome === 'refused' && !(applied.changesImmutable && markFor('recreates', applied, applier));
  }

  return {
    appliers,
    results,
    fateOf: perObject((applied: Applied): Fate | undefined => {
      if (applied.outcome !== 'left') return undefined;
      if (remediation === undefined || isInstall) return fateOfLeft(applied.before!, deleter, removal, repository);
      return { isDeleted: false, because: `the failed upgrade of ${ownerOf(after!)} leaves it behind` };
    }),
    recreationOf: perObject((applied: Applied) => {
      if ((applied.before ?? applied.madeBy) === undefined || applied.after === undefined) return undefined;
      const forced = isChanged(applied) || syncsAll() ? forcedRecreationOf(applied, applier) : undefined;
      // A remediation uninstalls by the manifest of the attempt that has failed.
      return (
        reinstallOf(applied.before, deleter, removal) ??
        reinstallOf(applied.after, after, remediation) ??
        (forced && { ...forced, kind: 'forced' as const })
      );
    }),
    skipOf: (applied) =>
      isChanged(applied) ? (suspensionOf(applier) ?? markFor('skips', applied, applier)) : undefined,
    conflictOf: (applied) => {
      if (applied === shared) return conflict;
      return isChanged(applied) ? failureOf(applied, applier) : undefined;
    },
    afterRefusal: failure?.rest,
  };
}

/** @param stored the version of the object whose marks count */
function reinstallOf(stored?: WrittenObject, applier?: Applier, removal?: Removal): Recreation | undefined {
  const fate = stored && removal?.kind === 'uninstall' ? fateOf(stored.raw, applier, removal) : undefined;
  return fate?.isDeleted ? { ...fate, kind: 'reinstall', cause: fate.cause! } : undefined;
}

function removalIn({ before, after }: Appliers, latest: Latest): Removal | undefined {
  const removal = removalOf(before!, after, latest);
  const from = before?.release;
  const to = after?.release;
  // Another applier upgrades the same release.
  const isTakenOver = from !== undefined && from.name === to?.name && from.storageNamespace === to.storageNamespace;
  return removal?.kind === 'abandonment' && isTakenOver ? undefined : removal;
}

function fateOfLeft(
  object: WrittenObject,
  applier: Applier | undefined,
  removal: Removal | undefined,
  { receiverOf }: Repository,
): Fate {
  const fate = fateOf(object.raw, applier, removal);
  // Argo CD and Flux do not prune an object that another unit has applied first. Helm deletes it all the same.
  const isCertain = fate.isDeleted && (removal !== undefined || applier?.release !== undefined);
  if (isCertain || receiverOf(object) === undefined) return fate;
  const unless = 'if one tool prunes here before the other one applies there, it is deleted';
  return { isDeleted: false, isMoved: true, because: 'another unit has it now', ...(fate.isDeleted && { unless }) };
}

/** For an update that the tool never sends: it skips the object, or creates it anew. */
function asAccepted({ changesImmutable: _immutable, methodRefusal: _method, ...refused }: Applied): Applied {
  return { ...refused, outcome: 'configured', storedAfter: refused.requested, errors: [] };
}

/** For an object that the tool no longer counts among the manifests. */
const asLeft = ({ before, storedBefore }: Applied): Applied => ({
  before,
  storedBefore,
  storedAfter: storedBefore,
  outcome: 'left',
  errors: [],
  warnings: [],
});

function suspensionOf(applier: Applier | undefined): Mark | undefined {
  if (applier === undefined || !isSuspended(applier)) return undefined;
  return { actor: 'Flux', reason: `${titleOf(applier)} is suspended; all this happens once it is resumed` };
}

/** Finds the new version of an applier among the appliers of all units, and among their ancestors. */
export function latestIn(units: readonly Appliers[]): Latest {
  const keyOf = ({ object }: Applier): string => JSON.stringify(identify(object));
  const byKey = once(() =>
    Map.groupBy(
      units.flatMap((unit) => (unit.after ? applierChain(unit.after) : [])),
      keyOf,
    ),
  );
  // Several clusters can have an applier of the same name. The path of an old file begins with its revision.
  return (before) =>
    byKey()
      .get(keyOf(before))
      ?.find(({ where }) => before.where.file.endsWith(where.file)) ?? before;
}
