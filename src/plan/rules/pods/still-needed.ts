/**
 * An object is deleted that pods still need: pods of another unit, or any pods if it is the Secret of an operator. The
 * row is that of the deleted object, because the pods may be in a unit that the change does not touch.
 */
import { unique } from '../../../manifest/grouped';
import { isObject, type Json } from '../../../manifest/json';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { podSpec, podTemplate } from '../../../manifest/workloads';
import { keysMadeBy, secretsMadeBy, secretsOwnedBy } from '../../../prove/rules/made-secrets';
import { keysOf } from '../../../subject/names/configs';
import { latestOf } from '../../apply/applied';
import { configReferences } from '../../changes/configs';
import type { ObjectChange } from '../../changes/object-change';
import { CONFIG_KINDS } from '../../live/borrowed';
import type { Consequence, Detail } from '../../report';
import { detail, listed, warning } from '../details';
import { hasNewMaker, neededWithClaims } from './needs';

type Needed = Pick<WrittenObject, 'kind' | 'name'>;

const NEEDED_KINDS = ['ConfigMap', 'Secret', 'ServiceAccount', 'PersistentVolumeClaim'];

/** Jobs and bare Pods do not start again. */
const RESTARTING = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob'];

export function stillNeeded(change: ObjectChange): Consequence[] {
  return deletedObjects(change).flatMap((object) => describeNeed(object, change) ?? []);
}

/** A ConfigMap or Secret loses a key that pods in an untouched unit name. */
export function lostKeys({ applied, surroundings: { live } }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (outcome !== 'configured' || !before || !after || !CONFIG_KINDS.includes(after.kind)) return undefined;
  const [madeSecret] = secretsMadeBy(after);
  const { kind, name } = madeSecret === undefined ? after : { kind: 'Secret', name: madeSecret };
  const keysIn = madeSecret === undefined ? keysOf : keysMadeBy;
  const lost = (keysIn(before) ?? []).filter((key) => keysIn(after)?.includes(key) === false);
  if (lost.length === 0 || live.after.sourcesOf(kind, after.namespace, name).length > 1) return undefined;

  const details: Detail[] = [];
  for (const workload of live.after.mentioning(RESTARTING, after.namespace, name)) {
    if (live.isPlanned(workload)) continue;
    const keys = configReferences(podSpec(workload.raw))
      .filter((reference) => reference.kind === kind && reference.name === name && !reference.isOptional)
      .flatMap(({ required = [] }) => required.filter((key) => lost.includes(key)));
    if (keys.length === 0) continue;
    details.push(
      detail('missing', `${listed(unique(keys))}: no pod of ${kindAndName(workload)} starts without this key`),
    );
  }
  return details.length === 0 ? undefined : { rule: 'missing-configuration', headline: 'BREAKS', fails: true, details };
}

/** The object itself, or the Secrets that it owned. */
function deletedObjects({ applied, surroundings: { pruned } }: ObjectChange): Needed[] {
  const { before, outcome } = applied;
  if (before === undefined) return [];
  const isDeleted = outcome === 'left' && pruned.isPruned(applied);
  if (NEEDED_KINDS.some((kind) => isKind(before, kind))) return isDeleted ? [before] : [];
  // External Secrets also deletes the Secret of a former target (externalsecret_controller.go:deleteOrphanedSecrets).
  if (!isDeleted && !(outcome === 'configured' && before.kind === 'ExternalSecret')) return [];
  return secretsOwnedBy(before).map((name) => ({ kind: 'Secret', name }));
}

function describeNeed(needed: Needed, { applied, surroundings }: ObjectChange): Consequence | undefined {
  const { live, results } = surroundings;
  const owner = latestOf(applied);
  const { namespace } = owner;
  const { kind, name } = needed;
  if (live.after.sourcesOf(kind, namespace, name).length > 0) return undefined;
  if (kind === 'Secret' && hasNewMaker(results, namespace, name)) return undefined;
  const withOwner = applied.outcome === 'left' ? ' with it' : '';
  const deletion = needed === owner ? 'it is deleted' : `Secret ${name} is deleted${withOwner}`;
  const advice = detail('instead', `keep it until nothing names ${name} any more`);

  const users = live.after
    .mentioning(RESTARTING, namespace, name)
    // The workloads of the same unit report an ordinary object in their own rows.
    .filter((workload) => needed !== owner || !live.isInUnit(workload))
    .filter((workload) => needs(workload, needed));
  if (users.length > 0) {
    const cause = `${deletion}, and no pod of ${listed(unique(users.map(kindAndName)))} starts again`;
    return {
      rule: 'missing-configuration',
      headline: 'BREAKS',
      fails: true,
      details: [detail('missing', cause), advice],
    };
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

function needs({ raw }: WrittenObject, { kind, name }: Needed): boolean {
  return neededWithClaims(podTemplate(raw)).some((object) => object.kind === kind && object.name === name);
}

/** Whether values have the name at or just below a key for that kind, such as `existingSecret` or `secretRef.name`. */
function namesObject(value: Json | undefined, needed: Needed, path: readonly string[] = []): boolean {
  if (Array.isArray(value)) return value.some((item) => namesObject(item, needed, path));
  if (isObject(value)) return Object.entries(value).some(([key, inner]) => namesObject(inner, needed, [...path, key]));
  const word = needed.kind === 'PersistentVolumeClaim' ? 'claim' : needed.kind.toLowerCase();
  return value === needed.name && path.slice(-2).some((key) => key.toLowerCase().includes(word));
}
