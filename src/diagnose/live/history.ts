/** The earlier templates of a workload, from its ControllerRevisions or ReplicaSets, or else from its pods. */
import { REVISION_LABEL, controllerIn, createdAt, ownersOf, refersTo } from './metadata';
import type { LiveObjects } from './objects';
import { revisionOfPod } from './pod';
import { setStatus } from './status';
import type { Workload } from './workload';
import { readyByRevision } from './workload';
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf, objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { podSpec } from '../../manifest/workloads';
import type { ExistingPod } from '../causes/cause';

export interface Revision {
  /** As in the label of its pods. */
  readonly name: string;
  /** As for `kubectl rollout undo --to-revision`. */
  readonly number: number;
  /** The spec of its pods. */
  readonly template: PodSpec;
  readonly object: JsonObject;
}

/** The latest first. */
export function revisionsOf(live: LiveObjects, { kind, name, namespace, object }: Workload): Revision[] {
  const isOurs = (raw: JsonObject): boolean => {
    const controller = controllerIn(ownersOf(raw));
    if (controller === undefined) {
      return labelsOf(raw)[REVISION_LABEL] !== undefined && objectName(raw).startsWith(`${name}-`);
    }
    return refersTo(controller, object ?? { kind, metadata: { name } });
  };
  return live
    .ofKind(kind === 'Deployment' ? 'ReplicaSet' : 'ControllerRevision', namespace)
    .map(({ raw }) => raw)
    .filter(isOurs)
    .map((raw) => ({
      name: kind === 'StatefulSet' ? objectName(raw) : revisionOfPod(raw),
      number:
        typed(raw, 'ControllerRevision').revision ||
        Number(annotationsOf(raw)['deployment.kubernetes.io/revision'] ?? ''),
      template: podSpec(kind === 'Deployment' ? raw : typed(raw, 'ControllerRevision').data),
      object: raw,
    }))
    .sort((a, b) => b.number - a.number);
}

/** One for each revision. */
const oldestReadyPods = perObject((workload: Workload): JsonObject[] =>
  [...readyByRevision(workload).values()].map((pods) => pods.reduce((a, b) => (createdAt(b) < createdAt(a) ? b : a))),
);

/**
 * The template that ran before the template of this pod: the template of an older pod that is ready, or else the last
 * template that the workload rolled out. A template in between may never have started.
 */
export function templateBefore({ live, workload, pod }: ExistingPod): PodSpec | undefined {
  const own = revisionOfPod(pod);
  const older = oldestReadyPods(workload).find(
    (object) => revisionOfPod(object) !== own && !(createdAt(object) > createdAt(pod)),
  );
  if (older !== undefined) return podSpec(older);
  const revisions = revisionsOf(live, workload);
  if (workload.kind !== 'StatefulSet') return revisions[0]?.name === own ? revisions[1]?.template : undefined;
  const current = setStatus(workload.object).currentRevision;
  return revisions.find(({ name }) => name === current && name !== own)?.template;
}
