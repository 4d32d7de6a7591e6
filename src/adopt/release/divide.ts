/**
 * Divides the old objects that the new program does not replace. The objects of the database leave their owner (a Helm
 * release, an Application or a Kustomization) together with the StatefulSets. The rest, such as an application, stays.
 */
import { serviceSpec } from './fields';
import { chartOf, instanceOf, maySelect, nameLabelOf } from './labels';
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
import { secretOf } from '../../plan/references/needs';

export interface Parts {
  /** The objects that leave the old owner with the sets, and those without an owner that the sets need. */
  readonly others: readonly WrittenObject[];
  /** The objects that the old owner goes on to deploy, such as an application. Empty for a release of its own. */
  readonly rest: readonly WrittenObject[];
  /** All that the old pods, the new pods and `others` name, also if the input lacks it. */
  readonly named: readonly Reference[];
}

/** @param replaced the old objects that have a counterpart among the new ones */
export function divideRelease(
  release: Release,
  replaced: readonly WrittenObject[],
  newObjects: readonly JsonObject[],
): Parts {
  const { all, sets } = release;
  const candidates = all.filter((object) => !replaced.includes(object) && !sets.includes(object));
  const ofSameOwner = candidates.filter((object) => hasSameOwner(object, release) && !isTransient(object, release));
  const unowned = candidates.filter((object) => !ofSameOwner.includes(object) && markedOwnerOf(object) === undefined);
  const ofDatabase = [...selectDatabase(release, ofSameOwner), ...selectUnlabelled(release, unowned)];

  const references = findReferences(release, ofDatabase, newObjects);
  const secretMakers = ofSameOwner.filter((object) => references.some((secret) => makesSecret(object, secret)));
  const named = [...references, ...secretMakers];

  // An object of the application's own chart stays there, also if the database names it.
  const movable = [...unowned, ...ofSameOwner.filter((object) => !isOfAnotherChart(object, sets[0]))];
  const dependencies = movable.filter((object) => isAmong(object, named));
  const others = candidates.filter((object) => ofDatabase.includes(object) || dependencies.includes(object));
  return { others, rest: ofSameOwner.filter((object) => !others.includes(object)), named };
}

/** The Secrets, ConfigMaps and other objects that the database needs, and that the new program does not create. */
function findReferences(
  { sets, namespace }: Release,
  ofDatabase: readonly WrittenObject[],
  newObjects: readonly JsonObject[],
): Reference[] {
  const references = distinct([
    ...sets.flatMap(({ raw }) => namedBy(raw, namespace)),
    ...newObjects.flatMap((raw) => namedBy(raw, namespace)).filter(({ isOptional }) => !isOptional),
    ...ofDatabase.flatMap((object) => namedBy(object.raw, object.namespace)),
  ]);
  return references.filter(
    ({ kind, name }) => !newObjects.some((raw) => raw.kind === kind && objectName(raw) === name),
  );
}

/** Those objects of the owner that belong to the database. If the owner deploys nothing else, that is all of them. */
function selectDatabase(release: Release, ofSameOwner: readonly WrittenObject[]): readonly WrittenObject[] {
  const { sets, owner } = release;
  const chart = chartOf(sets[0]);
  const application = ofSameOwner.filter((object) => isOfApplication(object, release));
  const mayApplyAnything = owner?.tool === 'Flux Kustomization' && chart === undefined;
  if (application.length === 0 && !mayApplyAnything) return ofSameOwner;

  const isOfChart = (object: WrittenObject): boolean => chartOf(object) === chart;
  const hasOwnChart = chart !== undefined && !application.some(isOfChart);
  const remaining = ofSameOwner.filter((object) => !application.includes(object));
  return remaining.filter((object) => (hasOwnChart && isOfChart(object)) || sets.some((set) => belongsTo(object, set)));
}

/** Hand-written manifests have no label `app.kubernetes.io/instance`, so only selectors tie an object to a set. */
function selectUnlabelled({ sets }: Release, unowned: readonly WrittenObject[]): WrittenObject[] {
  if (instanceOf(sets[0]) !== undefined) return [];
  return unowned.filter((object) => instanceOf(object) === undefined && sets.some((set) => appliesTo(object, set)));
}

function isOfApplication(object: WrittenObject, release: Release): boolean {
  const [set] = release.sets;
  if (isOfAnotherChart(object, set)) return true;
  // Bitnami's charts have Deployments of their own, such as exporters.
  if (release.bitnami && chartOf(object) === chartOf(set) && nameLabelOf(object) === nameLabelOf(set)) return false;
  return isOfOtherPods(object, release);
}

const isOfAnotherChart = (object: WrittenObject, set: WrittenObject): boolean =>
  chartOf(object) !== undefined && chartOf(object) !== chartOf(set);

/** By its selector, or by its labels for name and component. A NetworkPolicy may select the whole namespace. */
function belongsTo(object: WrittenObject, set: WrittenObject): boolean {
  if (object.kind !== 'NetworkPolicy' && appliesTo(object, set)) return true;
  const name = nameLabelOf(set);
  return name !== undefined && nameLabelOf(object) === name && componentOf(object) === componentOf(set);
}

const componentOf = ({ raw }: WrittenObject): string | undefined =>
  labelsOf(raw)['app.kubernetes.io/component'] ?? labelsOf(raw).component;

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
export function podSelector(raw: JsonObject): LabelSelector | undefined {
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

/** A custom resource, such as an ExternalSecret, that takes this Secret along when it is deleted. */
const makesSecret = (object: WrittenObject, { kind, name, namespace }: Reference): boolean =>
  kind === 'Secret' &&
  /Secret|^Certificate$/.test(object.kind) &&
  object.kind !== 'Secret' &&
  object.namespace === namespace &&
  secretOf(object) === name;
