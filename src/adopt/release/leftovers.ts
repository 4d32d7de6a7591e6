/** Says of each old object that the new program does not have whether it must stay, and why. */
import { type Parts, podSelector } from './divide';
import { titleOf } from './ledger';
import { isAmong, namedBy } from './references';
import type { Release } from './release';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';

export interface Leftover {
  readonly object: string;
  /** Whether it has to stay. */
  readonly isNeeded: boolean;
  readonly words: string;
}

/** The command that prints all live objects that `adopt` reads. */
export const LIVE_INPUT =
  'kubectl get all,configmap,secret,pvc,pdb,networkpolicy,serviceaccount,role,rolebinding -o yaml';

/** @param sets the new sets */
export function leftoverOf(
  object: WrittenObject,
  release: Release,
  parts: Parts,
  sets: readonly JsonObject[],
): Leftover {
  const leftover = (isNeeded: boolean, words: string): Leftover => ({ object: titleOf(object), isNeeded, words });
  const isNamedBy = (raw: JsonObject): boolean => isAmong(object, namedBy(raw, release.namespace));
  if (sets.some(isNamedBy)) return leftover(true, 'the new pods use it');
  const user = [...parts.others, ...parts.rest].find(({ raw }) => isNamedBy(raw));
  if (user !== undefined) return leftover(true, `${titleOf(user)} uses it`);
  if (object.kind === 'Secret') {
    return leftover(true, 'the new pods do not use it, but clients may, and it may have the only copy of a password');
  }
  if (object.kind === 'PersistentVolumeClaim') return leftover(true, 'no new pod mounts it, but it may have data');
  if (release.sets.some(({ raw }) => isNamedBy(raw))) return leftover(false, 'only the old pods use it');

  if (object.kind === 'NetworkPolicy' || object.kind === 'PodDisruptionBudget') {
    const selector = podSelector(object.raw) ?? {};
    const covers = (set: JsonObject): boolean => selects(selector, podLabels(set));
    if (sets.some(covers)) return leftover(true, 'it selects the new pods, too');
    if (release.sets.some(({ raw }) => covers(raw))) return leftover(false, 'it selects only old pods');
  }
  return leftover(true, 'it stays as it is, and was not checked against the new pods');
}

/** The objects that the pods name and that do not move: the input lacks them, or they stay with their owner. */
export const foreignLeftovers = ({ all }: Release, { named, others }: Parts): Leftover[] =>
  named
    .filter((reference) => !reference.isOptional && !isAmong(reference, others))
    .map((reference) => ({
      object: titleOf(reference),
      isNeeded: true,
      words: isAmong(reference, all)
        ? 'pods use it, and it stays with its owner'
        : 'pods use it, and the input lacks it. If the old owner made it, keep a copy',
    }));

/**
 * Objects that the input lacks, and that the steps would break or overwrite.
 *
 * @param added the new objects that replace none
 */
export function reportMissingObjects(release: Release, added: readonly JsonObject[]): string[] {
  if (release.bitnami === undefined) return [];
  const named = release.sets.flatMap(({ raw }) => namedBy(raw, release.namespace)).map(titleOf);
  const missing = added
    .map((object) => `${object.kind} ${objectName(object)}`)
    .filter((title) => named.includes(title));
  if (!release.objects.some(({ kind }) => kind === 'Service')) missing.unshift('Service');
  return missing.map(
    (what) =>
      `The input has no ${what}, so the steps could neither keep nor restore it. ` +
      `Run adopt again with the whole release: helm get manifest RELEASE, or ${LIVE_INPUT}`,
  );
}
