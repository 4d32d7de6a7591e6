/** The manifests that the steps apply, beside the manifest of the program. */
import { dump } from 'js-yaml';
import { FILES } from './migration';
import { movePods } from './move';
import { scriptFile } from './script';
import { imagesPod, networkTrial, trialPod } from './trial';
import { type JsonObject, objectOrEmpty } from '../../manifest/json';
import { KEEP_MARKS } from '../../manifest/keep-marks';
import { annotationsOf, labelsOf, objectName, withMetadata } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec } from '../../manifest/workloads';
import type { Move } from '../engines/adopter';
import { unlessEmpty } from '../program/code';
import { selectorLabels } from '../release/fields';
import { withPullableImages } from '../release/images';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import type { Translation } from '../translate';

/** The compatible schema quotes `on` and `no`, which Kubernetes reads as booleans. */
export const yaml = (objects: readonly JsonObject[]): string =>
  objects.map((object) => dump(JSON.parse(JSON.stringify(object)), { lineWidth: -1, noRefs: true })).join('---\n');

/** The old objects. Another spelling of a pod template would replace the pods, now or when the old owner returns. */
export function rollbackObjects(release: Release, old: readonly WrittenObject[]): JsonObject[] {
  return old.map((object) => {
    const raw = withMetadata(object.raw, { namespace: release.namespace });
    if (!release.sets.includes(object)) return raw;
    const exact = { ...raw, spec: { ...objectOrEmpty(raw.spec), template: release.templateOf(object) } };
    if (!release.bitnami) return exact;
    return withPullableImages(withMetadata(exact, { labels: { ...labelsOf(raw), ...selectorLabels(raw) } }));
  });
}

/** The annotations that controllers put on a claim. */
const BINDING_ANNOTATIONS = /^(?:pv|volume(?:\.beta)?)\.kubernetes\.io\/(?!storage-class$)/;
const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';

/**
 * The objects for the new owner, without the marks of the old one. A claim gets the marks by which no tool deletes it.
 * A Job has run already.
 */
export const keptObjects = (needed: readonly WrittenObject[]): JsonObject[] =>
  needed.filter(({ kind }) => kind !== 'Secret' && kind !== 'Job').map(forNewOwner);

function forNewOwner({ kind, namespace, raw }: WrittenObject): JsonObject {
  const own = Object.entries(withoutOwner(annotationsOf(raw))).filter(([key]) => !BINDING_ANNOTATIONS.test(key));
  const annotations = Object.fromEntries(own);
  if (kind === 'PersistentVolumeClaim') Object.assign(annotations, KEEP_MARKS.helm, KEEP_MARKS.flux, KEEP_MARKS.argo);
  const object = withMetadata(raw, {
    namespace,
    labels: unlessEmpty(withoutOwner(labelsOf(raw))),
    annotations: unlessEmpty(annotations),
  });
  // The name of a provisioned volume would keep the claim Pending in any other cluster.
  if (BOUND_BY_CONTROLLER in annotationsOf(raw)) {
    return { ...object, spec: without(objectOrEmpty(raw.spec), ['volumeName']) };
  }
  // Another image would restart the pods of other workloads.
  return kind === 'CronJob' ? withPullableImages(object) : object;
}

export const newSets = ({ names }: Translation, newObjects: readonly JsonObject[]): JsonObject[] =>
  names.map((name) => newObjects.find((object) => object.kind === 'StatefulSet' && objectName(object) === name)!);

/** A StatefulWorkload has the labels and ports of the old pods, so it needs no such trial. */
const networkObjects = (translation: Translation, newObjects: readonly JsonObject[]): JsonObject[] => {
  if (translation.construct !== 'StatefulDatabase') return [];
  return networkTrial(translation.moved[0].server, newSets(translation, newObjects)[0]);
};

/** The facts that the pods of trial.yaml show, beside that the new image starts. Each completes "Check". */
export function describeTrials(translation: Translation, newObjects: readonly JsonObject[]): string[] {
  const [first] = translation.moved;
  const { move } = translation.steps.forth;
  const trials: string[] = [];
  if (move && !first.storage.isForOnePod) {
    const folder = first.storage.subPath === undefined ? '' : ` in the subPath ${first.storage.subPath}`;
    trials.push(`that root can move files${folder} and change their owner`);
    if (move.trial) trials.push(move.trial.words);
  }
  if (networkObjects(translation, newObjects).length > 0) {
    trials.push("that the egress and ingress of the cluster's policies allow connections between the new servers");
  }
  return trials;
}

export function podFiles(
  translation: Translation,
  newObjects: readonly JsonObject[],
  back: readonly JsonObject[],
): { [path: string]: string } {
  const { moved, steps } = translation;
  if (moved.length === 0) return {};
  const [{ server, storage }] = moved;
  const sets = newSets(translation, newObjects);
  const image = podSpec(sets[0]).containers[0]?.image ?? '';
  const pods = (move: Move): string => yaml(moved.flatMap((each) => movePods(each.server, each.storage, move, image)));
  return {
    [FILES.run]: scriptFile('steps/run.sh', { namespace: server.namespace }),
    [FILES.images]: yaml([imagesPod(server, [...back, ...newObjects])]),
    [FILES.trial]: yaml([trialPod(server, storage, image, steps), ...networkObjects(translation, newObjects)]),
    ...(steps.forth.move && { [FILES.move]: pods(steps.forth.move) }),
    ...(steps.back.move && { [FILES.moveBack]: pods(steps.back.move) }),
  };
}
