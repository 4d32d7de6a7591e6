/** Divides the objects that the program does not have: those of the database, and the rest of the release. */
import { serviceSpec } from './fields';
import { chartOf, instanceOf, maySelect, nameLabelOf } from './labels';
import { titleOf } from './ledger';
import { isSameOwner, markedOwnerOf } from './owner';
import { distinct, isAmong, namedBy, type Reference } from './references';
import type { Release } from './release';
import { typed } from '../../manifest/api/typed';
import type { LabelSelector } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { claimTemplates, podLabels, podSpec } from '../../manifest/workloads';
import { secretOf } from '../../plan/rules/pods/needs';

export interface Leftover {
  readonly object: string;
  /** Whether it has to stay. */
  readonly isNeeded: boolean;
  readonly words: string;
}

export interface Parts {
  /** The objects that leave the old owner with the sets, and those without an owner that the sets need. */
  readonly others: readonly WrittenObject[];
  /** The objects that the old owner goes on to deploy, such as an application. Empty for a release of its own. */
  readonly rest: readonly WrittenObject[];
  /** All that the old pods, the new pods and `others` name, also if the input lacks it. */
  readonly named: readonly Reference[];
}

/** The command that prints all live objects that `adopt` reads. */
export const LIVE_INPUT =
  'kubectl get all,configmap,secret,pvc,pdb,networkpolicy,serviceaccount,role,rolebinding -o yaml';

/** Whether an object is a Service, NetworkPolicy, budget or autoscaler of a set, or a binding of its account. */
function appliesTo({ kind, raw, namespace }: WrittenObject, set: WrittenObject): boolean {
  if (namespace !== set.namespace) return false;
  if (kind === 'Service') return maySelect(raw, set.raw);
  if (kind === 'NetworkPolicy') return selects(podSelector(raw) ?? {}, podLabels(set.raw));
  if (kind === 'PodDisruptionBudget') return selects(podSelector(raw), podLabels(set.raw));
  const target = typed(raw, 'HorizontalPodAutoscaler').spec?.scaleTargetRef;
  if (target?.kind === set.kind && target.name === set.name) return true;
  const { serviceAccountName } = podSpec(set.raw);
  const { subjects = [] } = typed(raw, 'RoleBinding');
  return subjects.some((subject) => subject.kind === 'ServiceAccount' && subject.name === serviceAccountName);
}

/** The selector of a NetworkPolicy or a PodDisruptionBudget. */
function podSelector(raw: JsonObject): LabelSelector | undefined {
  if (raw.kind === 'NetworkPolicy') return typed(raw, 'NetworkPolicy').spec?.podSelector;
  return typed(raw, 'PodDisruptionBudget').spec?.selector;
}

/** Whether an object is of the same release, Application or Kustomization as the sets. */
function hasSameOwner(object: WrittenObject, { owner, sets: [set] }: Release): boolean {
  const marked = markedOwnerOf(object);
  if (marked !== undefined) return isSameOwner(marked, owner);
  if (markedOwnerOf(set) !== undefined) return chartOf(object) !== undefined && instanceOf(object) === instanceOf(set);
  // A rendering has only the objects of its release, and not all of them have labels.
  if (owner !== undefined) return (instanceOf(object) ?? owner.name) === owner.name;
  return instanceOf(set) !== undefined && instanceOf(object) === instanceOf(set);
}

/** Another workload, or the Service of one that the input lacks. */
const isOfOtherPods = (object: WrittenObject, { sets }: Release): boolean =>
  ['Deployment', 'DaemonSet', 'StatefulSet'].includes(object.kind) ||
  (object.kind === 'Service' &&
    serviceSpec(object.raw).selector !== undefined &&
    !sets.some((set) => appliesTo(object, set)));

/** Hooks exist only while Helm works. The controller makes the claims of a template. */
function isTransient(object: WrittenObject, { all }: Release): boolean {
  if (annotationsOf(object.raw)['helm.sh/hook'] !== undefined) return true;
  return (
    object.kind === 'PersistentVolumeClaim' &&
    all.some(({ raw, name }) =>
      claimTemplates(raw).some((template) => object.name.replace(/-\d+$/, '') === `${objectName(template)}-${name}`),
    )
  );
}

/** @returns whether an object of the release is a part of the database, by its labels and its selector */
function databaseTest(release: Release, siblings: readonly WrittenObject[]): (object: WrittenObject) => boolean {
  const { sets, owner, bitnami } = release;
  const [set] = sets;
  const isOfChart = (object: WrittenObject): boolean => chartOf(object) === chartOf(set);
  // Bitnami's charts have Deployments of their own, such as exporters.
  const application = siblings.filter(
    (sibling) =>
      (chartOf(sibling) ?? chartOf(set)) !== chartOf(set) ||
      (isOfOtherPods(sibling, release) &&
        !(bitnami && isOfChart(sibling) && nameLabelOf(sibling) === nameLabelOf(set))),
  );
  // A Kustomization may apply anything.
  const isOneUnit = owner?.tool !== 'Flux Kustomization' || chartOf(set) !== undefined;
  if (application.length === 0 && isOneUnit) return () => true;
  const hasOwnChart = chartOf(set) !== undefined && !application.some(isOfChart);
  const component = (object: WrittenObject): unknown =>
    labelsOf(object.raw)['app.kubernetes.io/component'] ?? labelsOf(object.raw).component;
  const belongsTo = (object: WrittenObject, own: WrittenObject): boolean => {
    if (object.kind !== 'NetworkPolicy' && appliesTo(object, own)) return true;
    const name = nameLabelOf(own);
    return name !== undefined && nameLabelOf(object) === name && component(object) === component(own);
  };
  return (object) => {
    if (application.includes(object)) return false;
    return (hasOwnChart && isOfChart(object)) || sets.some((own) => belongsTo(object, own));
  };
}

/** A custom resource, such as an ExternalSecret, that takes this Secret along when it is deleted. */
const makesSecret = (object: WrittenObject, { kind, name, namespace }: Reference): boolean =>
  kind === 'Secret' &&
  /Secret|^Certificate$/.test(object.kind) &&
  object.kind !== 'Secret' &&
  object.namespace === namespace &&
  secretOf(object) === name;

/**
 * @param replaced the old objects that the program replaces
 * @param newObjects the new objects
 */
export function divideRelease(
  release: Release,
  replaced: readonly WrittenObject[],
  newObjects: readonly JsonObject[],
): Parts {
  const { all, sets, namespace } = release;
  const candidates = all.filter((object) => !replaced.includes(object) && !sets.includes(object));
  const siblings = candidates.filter(
    (candidate) => hasSameOwner(candidate, release) && !isTransient(candidate, release),
  );
  const isOfDatabase = databaseTest(release, siblings);
  const unowned = candidates.filter(
    (candidate) => !siblings.includes(candidate) && markedOwnerOf(candidate) === undefined,
  );
  const own = siblings.filter(isOfDatabase);
  if (instanceOf(sets[0]) === undefined) {
    const unlabelled = unowned.filter((object) => instanceOf(object) === undefined);
    own.push(...unlabelled.filter((object) => sets.some((set) => appliesTo(object, set))));
  }
  const direct = distinct([
    ...sets.flatMap(({ raw }) => namedBy(raw, namespace)),
    ...newObjects.flatMap((raw) => namedBy(raw, namespace)).filter(({ isOptional }) => !isOptional),
    ...own.flatMap((object) => namedBy(object.raw, object.namespace)),
  ]).filter(
    (reference) => !newObjects.some((raw) => raw.kind === reference.kind && objectName(raw) === reference.name),
  );
  const named = [...direct, ...siblings.filter((sibling) => direct.some((secret) => makesSecret(sibling, secret)))];
  // An object of the application's own chart stays there, also if the database names it.
  const moves = (object: WrittenObject): boolean =>
    isAmong(object, named) &&
    (siblings.includes(object) ? (chartOf(object) ?? chartOf(sets[0])) === chartOf(sets[0]) : unowned.includes(object));
  const others = candidates.filter((candidate) => own.includes(candidate) || moves(candidate));
  return { others, rest: siblings.filter((sibling) => !others.includes(sibling)), named };
}

/** @param sets the new sets */
export function leftoverOf(each: WrittenObject, release: Release, parts: Parts, sets: readonly JsonObject[]): Leftover {
  const leftover = (isNeeded: boolean, words: string): Leftover => ({ object: titleOf(each), isNeeded, words });
  const isNamedBy = (raw: JsonObject): boolean => isAmong(each, namedBy(raw, release.namespace));
  if (sets.some(isNamedBy)) return leftover(true, 'the new pods use it');
  const user = [...parts.others, ...parts.rest].find(({ raw }) => isNamedBy(raw));
  if (user !== undefined) return leftover(true, `${titleOf(user)} uses it`);
  if (each.kind === 'Secret') {
    return leftover(true, 'the new pods do not use it, but clients may, and it may have the only copy of a password');
  }
  if (each.kind === 'PersistentVolumeClaim') return leftover(true, 'no new pod mounts it, but it may have data');
  if (release.sets.some(({ raw }) => isNamedBy(raw))) return leftover(false, 'only the old pods use it');

  if (each.kind === 'NetworkPolicy' || each.kind === 'PodDisruptionBudget') {
    const selector = podSelector(each.raw) ?? {};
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
