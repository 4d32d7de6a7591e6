/** The answers of table.ts for the objects of one unit. */
import { settingOf, syncOptionsOf } from './conditions';
import { type Deletion, type Fate, fateOf } from './fate';
import { lineOf, namedBy, ownerOf, titleOf, withReason } from './names';
import { type Latest, type Removal, removalOf, uninstall } from './removal';
import { type Decision, controllerOf, decide } from './table';
import { type ForcedRecreation, type Mark, failureOf, forcedRecreationOf, markFor } from './update';
import type { Applier } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';
import { groupedBy } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import type { Applied } from '../apply';

/** Absent on a side that lacks the unit, or if the tool is not known. */
export interface Appliers {
  readonly old?: Applier;
  readonly new?: Applier;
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
  /** Present if the tool sends the whole object, as `kubectl replace` does. */
  readonly replacementOf: (applied: Applied) => Mark | undefined;
  /** Present if the tool itself refuses the object, and for one of its objects if it refuses the whole unit. */
  readonly conflictOf: (applied: Applied) => Decision<'reconfigured' | 'synced'> | undefined;
  /** The effect of a refused object on the others. Undefined if the tool is not known. */
  readonly afterRefusal?: Sentence;
}

export interface Repository {
  readonly latest: Latest;
  /** Whether another unit gets the object by this change. */
  readonly isElsewhere: (written: WrittenObject) => boolean;
}

const isChanged = ({ outcome }: Applied): boolean => outcome === 'configured' || outcome === 'refused';

/** @param answers those to `kubectl apply` */
export function syncOf(appliers: Appliers, answers: readonly Applied[], repository: Repository): Sync {
  const { old, new: now } = appliers;
  const applier = now ?? old;
  const removal = old && removalIn(appliers, repository.latest);
  // The tool that has applied an object deletes it, with the settings that it has by then.
  const deleter = removal === undefined && old !== undefined && now?.tool === old.tool ? now : old;
  const isInstall = old === undefined || removal?.kind === 'uninstall';
  const results = answers.map((each) => {
    if (applier && each.old && isChanged(each) && markFor('drops', each, applier)) return asLeft(each);
    return each.changesImmutable && !isSent(each) ? asAccepted(each) : each;
  });
  const failure = now && decide(isInstall && now.release ? 'install' : 'refused', controllerOf(now), { applier: now });
  const remediation =
    failure?.effect === 'uninstalls' && results.some(fails)
      ? uninstall(now!, withReason(`the ${isInstall ? 'install' : 'upgrade'} fails`, failure.reason), failure)
      : undefined;
  // Hooks and replacements are part of every sync, also if only another object changes.
  const syncsAll = once(
    () =>
      applier !== undefined &&
      results.some(({ outcome }) => outcome !== 'unchanged') &&
      !syncOptionsOf(applier).includes('ApplyOutOfSyncOnly=true'),
  );
  const conflict = now && decide('reconfigured', controllerOf(now), { applier: now, former: old });
  const shared = conflict?.effect === 'fails' ? results.find((each) => each.old && each.new) : undefined;

  function isSent(applied: Applied): boolean {
    const isSkipped = markFor('skips', applied, applier) && !markFor('recreates', applied, applier);
    return !isSkipped && reinstallOf(applied.old, deleter, removal) === undefined;
  }

  function fails(applied: Applied): boolean {
    return applied.outcome === 'refused' && !(applied.changesImmutable && markFor('recreates', applied, applier));
  }

  return {
    appliers,
    results,
    fateOf: perObject((applied: Applied): Fate | undefined => {
      if (applied.outcome !== 'left') return undefined;
      return remediation === undefined || isInstall
        ? fateOfLeft(applied.old!, deleter, removal, repository)
        : { isDeleted: false, because: `the failed upgrade of ${ownerOf(now!)} leaves it behind` };
    }),
    recreationOf: perObject((applied: Applied) => {
      if ((applied.old ?? applied.madeBy) === undefined || applied.new === undefined) return undefined;
      const forced = isChanged(applied) || syncsAll() ? forcedRecreationOf(applied, applier) : undefined;
      // A remediation uninstalls by the manifest of the attempt that has failed.
      return (
        reinstallOf(applied.old, deleter, removal) ??
        reinstallOf(applied.new, now, remediation) ??
        (forced && { ...forced, kind: 'forced' as const })
      );
    }),
    skipOf: (applied) =>
      isChanged(applied) ? (suspensionOf(applier) ?? markFor('skips', applied, applier)) : undefined,
    replacementOf: (applied) => (isChanged(applied) ? markFor('replaces', applied, applier) : undefined),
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

function removalIn({ old, new: now }: Appliers, latest: Latest): Removal | undefined {
  const removal = removalOf(old!, now, latest);
  const [from, to] = [old?.release, now?.release];
  // Another applier upgrades the same release.
  const isTakenOver = from !== undefined && from.name === to?.name && from.storageNamespace === to.storageNamespace;
  return removal?.kind === 'abandonment' && isTakenOver ? undefined : removal;
}

function fateOfLeft(
  written: WrittenObject,
  applier: Applier | undefined,
  removal: Removal | undefined,
  { isElsewhere }: Repository,
): Fate {
  const fate = fateOf(written.raw, applier, removal);
  // Argo CD and Flux do not prune an object that another unit has applied first. Helm deletes it all the same.
  const isCertain = fate.isDeleted && (removal !== undefined || applier?.release !== undefined);
  if (isCertain || !isElsewhere(written)) return fate;
  const unless = 'if one tool prunes here before the other one applies there, it is deleted';
  return { isDeleted: false, isMoved: true, because: 'another unit has it now', ...(fate.isDeleted && { unless }) };
}

/** For an update that the tool never sends: it skips the object, or creates it anew. */
function asAccepted({ changesImmutable: _, ...refused }: Applied): Applied {
  return { ...refused, outcome: 'configured', after: refused.asked, errors: [] };
}

/** For an object that the tool no longer counts among the manifests. */
const asLeft = ({ old, before }: Applied): Applied => ({
  old,
  before,
  after: before,
  outcome: 'left',
  errors: [],
  warnings: [],
});

const suspensionOf = (applier: Applier | undefined): Mark | undefined =>
  applier !== undefined && settingOf(applier, 'spec.suspend') === true
    ? { actor: 'Flux', reason: `${titleOf(applier)} is suspended; all this happens once it is resumed` }
    : undefined;

/** Finds the new version of an applier among those of all units, and among their ancestors. */
export function latestIn(units: readonly Appliers[]): Latest {
  const keyOf = ({ object }: Applier): string => JSON.stringify(namedBy(object));
  const byKey = once(() =>
    groupedBy(
      units.flatMap((unit) => (unit.new ? lineOf(unit.new) : [])),
      keyOf,
    ),
  );
  // Several clusters can have an applier of the same name. The path of an old file begins with its revision.
  return (old) =>
    byKey()
      .get(keyOf(old))
      ?.find(({ where }) => old.where.file.endsWith(where.file)) ?? old;
}
