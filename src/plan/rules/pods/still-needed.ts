/**
 * An object is deleted that pods still need: pods of another unit, or any pods if it is the Secret of an operator. The
 * row belongs to the deleted object, because the pods may be in a unit that the change does not touch.
 */
import { unique } from '../../../manifest/grouped';
import { isObject, type Json } from '../../../manifest/json';
import { kindAndName } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { podSpec } from '../../../manifest/workloads';
import { secretsMadeBy, secretsOwnedBy } from '../../../prove/rules/made-secrets';
import { latestOf } from '../../apply/applied';
import type { ObjectChange } from '../../changes/object-change';
import { CONFIG_KINDS } from '../../live/borrowed';
import { hasNeed, hasNewMaker, isMet, keysIn, type Need } from '../../references/needs';
import type { Consequence } from '../../report';
import { breaks, detail, detailIf, listed, warning } from '../details';

const NEEDED_KINDS = ['ConfigMap', 'Secret', 'ServiceAccount', 'PersistentVolumeClaim'];

/** Jobs and bare Pods do not start again. */
const RESTARTING = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob'];

export function stillNeeded(change: ObjectChange): Consequence[] {
  return [...deletedObjects(change).flatMap((object) => describeNeed(object, change) ?? []), ...lostKeys(change)];
}

/** A ConfigMap or Secret loses a key that pods in an untouched unit name. */
function lostKeys({ applied: { before, outcome }, surroundings: { live } }: ObjectChange): Consequence[] {
  if (outcome !== 'configured' || !before || !CONFIG_KINDS.includes(before.kind)) return [];
  const [madeSecret] = secretsMadeBy(before);
  const { kind, name } = madeSecret === undefined ? before : { kind: 'Secret', name: madeSecret };
  const lost = (keysIn(before) ?? []).filter((key) => !isMet({ kind, name, key }, before.namespace, live.after));
  if (lost.length === 0) return [];
  const details = live.after.mentioning(RESTARTING, before.namespace, name).flatMap((workload) => {
    const keys = live.isPlanned(workload)
      ? []
      : lost.filter((key) => hasNeed(podSpec(workload.raw), { kind, name, key }));
    return detailIf(
      keys.length > 0,
      'missing',
      `${listed(keys)}: no pod of ${kindAndName(workload)} starts without this key`,
    );
  });
  return details.length === 0 ? [] : [breaks('missing-configuration', details)];
}

/** The object itself, or the Secrets that it owned. */
function deletedObjects({ applied, surroundings: { pruned } }: ObjectChange): Need[] {
  const { before, outcome } = applied;
  if (before === undefined) return [];
  const isDeleted = outcome === 'left' && pruned.isPruned(applied);
  if (NEEDED_KINDS.some((kind) => isKind(before, kind))) return isDeleted ? [before] : [];
  // External Secrets also deletes the Secret of a former target (externalsecret_controller.go:deleteOrphanedSecrets).
  if (!isDeleted && !(outcome === 'configured' && before.kind === 'ExternalSecret')) return [];
  return secretsOwnedBy(before).map((name) => ({ kind: 'Secret', name }));
}

function describeNeed(needed: Need, { applied, surroundings }: ObjectChange): Consequence | undefined {
  const { live, results } = surroundings;
  const owner = latestOf(applied);
  const { namespace } = owner;
  const { kind, name } = needed;
  if (isMet(needed, namespace, live.after)) return undefined;
  if (kind === 'Secret' && hasNewMaker(results, namespace, name)) return undefined;
  const withOwner = applied.outcome === 'left' ? ' with it' : '';
  const deletion = needed === owner ? 'it is deleted' : `Secret ${name} is deleted${withOwner}`;
  const advice = detail('instead', `keep it until nothing names ${name} any more`);

  const users = live.after
    .mentioning(RESTARTING, namespace, name)
    // The workloads of the same unit report an ordinary object in their own rows.
    .filter((workload) => needed !== owner || !live.isInUnit(workload))
    .filter((workload) => hasNeed(podSpec(workload.raw), needed));
  if (users.length > 0) {
    const cause = `${deletion}, and no pod of ${listed(unique(users.map(kindAndName)))} starts again`;
    return breaks('missing-configuration', [detail('missing', cause), advice]);
  }
  // The chart of a release that does not change is not rendered.
  const release = live.after
    .mentioning(['HelmRelease'], namespace, name)
    .find((candidate) => !surroundings.otherUnits.hasUnit(candidate) && namesObject(candidate.raw.spec, needed));
  if (release === undefined) return undefined;
  return warning('missing-configuration', [
    detail('missing', `${deletion}, and ${kindAndName(release)} still names it`),
    advice,
  ]);
}

/** Whether values have the name at or just below a key for that kind, such as `existingSecret` or `secretRef.name`. */
function namesObject(value: Json | undefined, needed: Need, path: readonly string[] = []): boolean {
  if (Array.isArray(value)) return value.some((item) => namesObject(item, needed, path));
  if (isObject(value)) return Object.entries(value).some(([key, inner]) => namesObject(inner, needed, [...path, key]));
  const word = needed.kind === 'PersistentVolumeClaim' ? 'PVC' : needed.kind.toLowerCase();
  return value === needed.name && path.slice(-2).some((key) => key.toLowerCase().includes(word));
}
