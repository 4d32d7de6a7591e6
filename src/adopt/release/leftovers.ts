/** Divides the objects that the program does not have: those of the database, and the rest of the release. */
import { annotationsOf, chartOf, instanceOf, labelsOf, maySelect, nameLabelOf, podLabelsOf } from './labels';
import { titleOf } from './ledger';
import { isSameOwner, markedOwnerOf } from './owner';
import { distinct, isAmong, namedBy, type Reference } from './references';
import type { Release } from './release';
import type { JsonObject, LabelSelector, WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { list, object, objectIf, podOf } from '../../manifest/values';
import { secretOf } from '../../plan/rules/pods/needs';
import { nameOf } from '../translate/workload';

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
  const [spec, labels] = [object(raw, 'spec'), podLabelsOf(set.raw)];
  const [selector, target] = [object(spec, 'selector'), object(spec, 'scaleTargetRef')];
  if (kind === 'Service') return maySelect(selector, set);
  if (kind === 'NetworkPolicy') return selects(object(spec, 'podSelector') as LabelSelector, labels);
  if (kind === 'PodDisruptionBudget') return spec.selector !== undefined && selects(selector as LabelSelector, labels);
  return (
    (target.kind === set.kind && target.name === set.name) ||
    list(raw, 'subjects').some(
      (each) => each.kind === 'ServiceAccount' && each.name === podOf(set.raw).serviceAccountName,
    )
  );
}

/** Whether an object is of the same release, Application or Kustomization as the sets. */
function isMate(each: WrittenObject, { owner, sets: [set] }: Release): boolean {
  const marked = markedOwnerOf(each);
  if (marked !== undefined) return isSameOwner(marked, owner);
  if (markedOwnerOf(set) !== undefined) return chartOf(each) !== undefined && instanceOf(each) === instanceOf(set);
  // A rendering has only the objects of its release, and not all of them have labels.
  if (owner !== undefined) return (instanceOf(each) ?? owner.name) === owner.name;
  return instanceOf(set) !== undefined && instanceOf(each) === instanceOf(set);
}

/** Another workload, or the Service of one that the input lacks. */
const isOfOtherPods = (each: WrittenObject, { sets }: Release): boolean =>
  ['Deployment', 'DaemonSet', 'StatefulSet'].includes(each.kind) ||
  (each.kind === 'Service' &&
    objectIf(object(each.raw, 'spec'), 'selector') !== undefined &&
    !sets.some((set) => appliesTo(each, set)));

/** Hooks exist only while Helm works. The controller makes the claims of a template. */
function isTransient(each: WrittenObject, { all }: Release): boolean {
  if (annotationsOf(each)['helm.sh/hook'] !== undefined) return true;
  return (
    each.kind === 'PersistentVolumeClaim' &&
    all.some(({ raw, name }) =>
      list(object(raw, 'spec'), 'volumeClaimTemplates').some(
        (template) => each.name.replace(/-\d+$/, '') === `${nameOf(template)}-${name}`,
      ),
    )
  );
}

/** @returns whether an object of the release is a part of the database, by its labels and its selector */
function databaseTest(release: Release, mates: readonly WrittenObject[]): (each: WrittenObject) => boolean {
  const {
    sets,
    sets: [set],
    owner,
    bitnami,
  } = release;
  const isOfChart = (each: WrittenObject): boolean => chartOf(each) === chartOf(set);
  // Bitnami's charts have Deployments of their own, such as exporters.
  const application = mates.filter(
    (each) =>
      (chartOf(each) ?? chartOf(set)) !== chartOf(set) ||
      (isOfOtherPods(each, release) && !(bitnami && isOfChart(each) && nameLabelOf(each) === nameLabelOf(set))),
  );
  // A Kustomization may apply anything.
  const isOneUnit = owner?.tool !== 'Flux Kustomization' || chartOf(set) !== undefined;
  if (application.length === 0 && isOneUnit) return () => true;
  const hasOwnChart = chartOf(set) !== undefined && !application.some(isOfChart);
  const component = (each: WrittenObject): unknown =>
    labelsOf(each)['app.kubernetes.io/component'] ?? labelsOf(each).component;
  return (each) =>
    !application.includes(each) &&
    ((hasOwnChart && isOfChart(each)) ||
      sets.some(
        (own) =>
          (each.kind !== 'NetworkPolicy' && appliesTo(each, own)) ||
          (nameLabelOf(own) !== undefined &&
            nameLabelOf(each) === nameLabelOf(own) &&
            component(each) === component(own)),
      ));
}

/** A custom resource, such as an ExternalSecret, that takes this Secret along when it is deleted. */
const writes = (each: WrittenObject, { kind, name, namespace }: Reference): boolean =>
  kind === 'Secret' &&
  /Secret|^Certificate$/.test(each.kind) &&
  each.kind !== 'Secret' &&
  each.namespace === namespace &&
  secretOf(each) === name;

/**
 * @param taken the old objects that the program replaces
 * @param written the new objects
 */
export function partsOf(release: Release, taken: readonly WrittenObject[], written: readonly JsonObject[]): Parts {
  const { all, sets, namespace } = release;
  const candidates = all.filter((each) => !taken.includes(each) && !sets.includes(each));
  const mates = candidates.filter((each) => isMate(each, release) && !isTransient(each, release));
  const isOfDatabase = databaseTest(release, mates);
  const unowned = candidates.filter((each) => !mates.includes(each) && markedOwnerOf(each) === undefined);
  const own = [
    ...mates.filter(isOfDatabase),
    ...(instanceOf(sets[0]) === undefined
      ? unowned.filter((each) => instanceOf(each) === undefined && sets.some((set) => appliesTo(each, set)))
      : []),
  ];
  const direct = distinct([
    ...sets.flatMap(({ raw }) => namedBy(raw, namespace)),
    ...written.flatMap((raw) => namedBy(raw, namespace)).filter(({ isOptional }) => !isOptional),
    ...own.flatMap((each) => namedBy(each.raw, each.namespace)),
  ]).filter((each) => !written.some((raw) => raw.kind === each.kind && nameOf(raw) === each.name));
  const named = [...direct, ...mates.filter((each) => direct.some((secret) => writes(each, secret)))];
  // An object of the application's own chart stays there, also if the database names it.
  const moves = (each: WrittenObject): boolean =>
    isAmong(each, named) &&
    (mates.includes(each) ? (chartOf(each) ?? chartOf(sets[0])) === chartOf(sets[0]) : unowned.includes(each));
  const others = candidates.filter((each) => own.includes(each) || moves(each));
  return { others, rest: mates.filter((each) => !others.includes(each)), named };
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
  const spec = object(each.raw, 'spec');
  if (each.kind === 'NetworkPolicy' || each.kind === 'PodDisruptionBudget') {
    const selector = (spec.podSelector ?? spec.selector ?? {}) as LabelSelector;
    const covers = (set: JsonObject): boolean => selects(selector, podLabelsOf(set));
    if (sets.some(covers)) return leftover(true, 'it selects the new pods, too');
    if (release.sets.some(({ raw }) => covers(raw))) return leftover(false, 'it selects only old pods');
  }
  return leftover(true, 'it stays as it is, and was not checked against the new pods');
}

/** The objects that the pods name and that do not move: the input lacks them, or they stay with their owner. */
export const foreignLeftovers = ({ all }: Release, { named, others }: Parts): Leftover[] =>
  named
    .filter((each) => !each.isOptional && !isAmong(each, others))
    .map((each) => ({
      object: titleOf(each),
      isNeeded: true,
      words: isAmong(each, all)
        ? 'pods use it, and it stays with its owner'
        : 'pods use it, and the input lacks it. If the old owner made it, keep a copy',
    }));

/**
 * Objects that the input lacks, and that the steps would break or overwrite.
 *
 * @param added the new objects that replace none
 */
export function missingIn(release: Release, added: readonly JsonObject[]): string[] {
  if (release.bitnami === undefined) return [];
  const named = release.sets.flatMap(({ raw }) => namedBy(raw, release.namespace)).map(titleOf);
  const missing = [
    ...(release.objects.some(({ kind }) => kind === 'Service') ? [] : ['Service']),
    ...added.map((each) => `${each.kind} ${nameOf(each)}`).filter((title) => named.includes(title)),
  ];
  return missing.map(
    (what) =>
      `The input has no ${what}, so the steps could neither keep nor restore it. ` +
      `Run adopt again with the whole release: helm get manifest RELEASE, or ${LIVE_INPUT}`,
  );
}
