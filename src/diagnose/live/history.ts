/** The earlier templates of a workload, from its ControllerRevisions or ReplicaSets, or else from its pods. */
import {
  REVISION_LABEL,
  annotationsOf,
  controllerIn,
  createdAt,
  labelsOf,
  nameOf,
  ownersOf,
  refersTo,
  specOf,
  statusOf,
} from './metadata';
import type { LiveObjects } from './objects';
import { revisionOfPod } from './pod';
import type { Workload } from './workload';
import { readyByRevision } from './workload';
import type { JsonObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { number, object, text } from '../../manifest/values';
import type { ExistingPod } from '../causes/cause';

export interface Revision {
  /** As in the label of its pods. */
  readonly name: string;
  /** As for `kubectl rollout undo --to-revision`. */
  readonly number: number;
  /** The spec of its pods. */
  readonly template: JsonObject;
  readonly object: JsonObject;
}

/** The latest first. */
export function revisionsOf(live: LiveObjects, { kind, name, namespace, object: whole }: Workload): Revision[] {
  const isOurs = (raw: JsonObject): boolean => {
    const controller = controllerIn(ownersOf(raw));
    if (controller === undefined) {
      return labelsOf(raw)[REVISION_LABEL] !== undefined && nameOf(raw).startsWith(`${name}-`);
    }
    return refersTo(controller, whole ?? { kind, metadata: { name } });
  };
  return live
    .ofKind(kind === 'Deployment' ? 'ReplicaSet' : 'ControllerRevision', namespace)
    .map(({ raw }) => raw)
    .filter(isOurs)
    .map((raw) => ({
      name: kind === 'StatefulSet' ? nameOf(raw) : revisionOfPod(raw),
      number: number(raw, 'revision') || Number(text(annotationsOf(raw), 'deployment.kubernetes.io/revision')),
      template: specOf(object(specOf(kind === 'Deployment' ? raw : object(raw, 'data')), 'template')),
      object: raw,
    }))
    .sort((a, b) => b.number - a.number);
}

/** One for each revision. */
const oldestReadyPods = perObject((workload: Workload): JsonObject[] =>
  [...readyByRevision(workload).values()].map((pods) => pods.reduce((a, b) => (createdAt(b) < createdAt(a) ? b : a))),
);

/**
 * The template that ran before that of this pod: that of an older pod that is ready, or else the last one that the
 * workload rolled out. A template in between may never have started.
 */
export function templateBefore({ live, workload, pod }: ExistingPod): JsonObject | undefined {
  const own = revisionOfPod(pod);
  const older = oldestReadyPods(workload).find(
    (each) => revisionOfPod(each) !== own && !(createdAt(each) > createdAt(pod)),
  );
  if (older !== undefined) return specOf(older);
  const revisions = revisionsOf(live, workload);
  if (workload.kind !== 'StatefulSet') return revisions[0]?.name === own ? revisions[1]?.template : undefined;
  const current = statusOf(workload.object ?? {}).currentRevision;
  return revisions.find(({ name }) => name === current && name !== own)?.template;
}
