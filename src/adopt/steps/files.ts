/** The manifests that the steps apply, beside that of the program. */
import { dump } from 'js-yaml';
import { FILES, selectorOf } from './migration';
import { movePods } from './move';
import { scriptFile } from './script';
import { imagesPod, networkTrial, trialPod } from './trial';
import { KEEP_MARKS } from '../../manifest/keep-marks';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, podOf, text } from '../../manifest/values';
import type { Move } from '../engines/adopter';
import { unlessEmpty } from '../program/code';
import { withPullableImages } from '../release/images';
import { annotationsOf, labelsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import type { Translation } from '../translate';
import { nameOf } from '../translate/workload';

/** The compatible schema quotes `on` and `no`, which Kubernetes reads as booleans. */
export const yaml = (objects: readonly JsonObject[]): string =>
  objects.map((each) => dump(JSON.parse(JSON.stringify(each)), { lineWidth: -1, noRefs: true })).join('---\n');

/** The old objects. A set whose pods have not restarted must not restart in a rollback either. */
export const backObjects = (release: Release, old: readonly WrittenObject[]): JsonObject[] =>
  old.map((each) => {
    const raw = { ...each.raw, metadata: { ...object(each.raw, 'metadata'), namespace: release.namespace } };
    if (!release.sets.includes(each)) return raw;
    const labels = { ...labelsOf(each), ...selectorOf(raw) };
    return release.bitnami
      ? withPullableImages({ ...raw, metadata: { ...raw.metadata, labels } })
      : { ...raw, spec: { ...object(raw, 'spec'), template: release.templateOf(each) } };
  });

/** The annotations that controllers put on a claim. */
const OF_BINDING = /^(?:pv|volume(?:\.beta)?)\.kubernetes\.io\/(?!storage-class$)/;
const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';

/**
 * The objects for the new owner, without the marks of the old one. A claim gets the marks by which no tool deletes it.
 * A Job has run already.
 */
export const keptObjects = (needed: readonly WrittenObject[]): JsonObject[] =>
  needed
    .filter(({ kind }) => kind !== 'Secret' && kind !== 'Job')
    .map((each) => {
      const own = Object.entries(withoutOwner(annotationsOf(each))).filter(([key]) => !OF_BINDING.test(key));
      const marks = each.kind === 'PersistentVolumeClaim' && {
        ...KEEP_MARKS.helm,
        ...KEEP_MARKS.flux,
        ...KEEP_MARKS.argo,
      };
      const metadata = {
        ...object(each.raw, 'metadata'),
        namespace: each.namespace,
        labels: unlessEmpty(withoutOwner(labelsOf(each))),
        annotations: unlessEmpty({ ...Object.fromEntries(own), ...marks }),
      };
      // The name of a provisioned volume would keep the claim Pending in any other cluster.
      const binding = BOUND_BY_CONTROLLER in annotationsOf(each) && {
        spec: without(object(each.raw, 'spec'), ['volumeName']),
      };
      const raw = { ...each.raw, metadata, ...binding };
      // Another image would restart the pods of other workloads.
      return each.kind === 'CronJob' ? withPullableImages(raw) : raw;
    });

export const setsOf = ({ names }: Translation, written: readonly JsonObject[]): JsonObject[] =>
  names.map((name) => written.find((each) => each.kind === 'StatefulSet' && nameOf(each) === name)!);

/** A StatefulWorkload has the labels and ports of the old pods, so it needs no such trial. */
const networkObjects = (translation: Translation, written: readonly JsonObject[]): JsonObject[] =>
  translation.construct === 'StatefulDatabase'
    ? networkTrial(translation.moved[0].server, setsOf(translation, written)[0], written)
    : [];

/** See `Migration.tried`. */
export function triedBy(translation: Translation, written: readonly JsonObject[]): string[] {
  const {
    moved: [first],
    steps: {
      forth: { move },
    },
  } = translation;
  const folder = first?.storage.subPath === undefined ? '' : ` in the subPath ${first.storage.subPath}`;
  return [
    ...(move === undefined || first.storage.isForOnePod
      ? []
      : [`that root can move files${folder} and change their owner`, ...(move.trial ? [move.trial.words] : [])]),
    ...(networkObjects(translation, written).length === 0
      ? []
      : ["that the egress and ingress of the cluster's policies allow connections between the new servers"]),
  ];
}

export function podFiles(
  translation: Translation,
  written: readonly JsonObject[],
  back: readonly JsonObject[],
): { [path: string]: string } {
  const { moved, steps } = translation;
  if (moved.length === 0) return {};
  const [{ server, storage }] = moved;
  const sets = setsOf(translation, written);
  const image = text(list(podOf(sets[0]), 'containers')[0], 'image');
  const pods = (move: Move): string => yaml(moved.flatMap((each) => movePods(each.server, each.storage, move, image)));
  return {
    [FILES.run]: scriptFile('steps/run.sh', { namespace: server.namespace }),
    [FILES.images]: yaml([imagesPod(server, [...back, ...written])]),
    [FILES.trial]: yaml([trialPod(server, storage, image, steps), ...networkObjects(translation, written)]),
    ...(steps.forth.move && { [FILES.move]: pods(steps.forth.move) }),
    ...(steps.back.move && { [FILES.moveBack]: pods(steps.back.move) }),
  };
}
