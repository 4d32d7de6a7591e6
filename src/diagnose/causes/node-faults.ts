/** Faults of the node that a pod is on. The same pod works elsewhere. */
import { podDeletion, manualRemedy, templateChange, templatePatch } from './advice';
import type { Cause, ExistingPod, Remedy } from './cause';
import { CLUSTER, kubectl } from '../../advice/kubectl';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { podSpec } from '../../manifest/workloads';
import type { LiveObjects } from '../live/objects';
import type { LiveContainer } from '../live/pod';
import { findContainer, nodeNameOf, revisionOfPod } from '../live/pod';
import { isCordoned, isNodeDown, nodesReaching, volumesOfPod } from '../live/storage';
import type { Workload } from '../live/workload';
import { readyByRevision } from '../live/workload';

/**
 * Moves a pod that has not started to another node, if the input shows that one can take it.
 *
 * @param repair the thing that the node lacks
 */
export function offTheNode(context: ExistingPod, repair: string): Remedy {
  const { pod, workload, name, claims, live } = context;
  const node = nodeNameOf(pod);
  const hasOther = nodesReaching(context).some(
    (object) => objectName(object) !== node && !isCordoned(object) && !isNodeDown(object),
  );
  const knowsVolumes = volumesOfPod(context).length === claims.length;
  const keepsApart =
    podSpec(pod).affinity?.podAntiAffinity !== undefined && live.ofKind('Node').length <= workload.pods.length;
  const mayMove = hasOther && knowsVolumes && !keepsApart && ['StatefulSet', 'Deployment'].includes(workload.kind);
  if (!mayMove || workload.isSketch) {
    return manualRemedy(`${repair} on ${node || 'its node'}; the kubelet retries by itself`);
  }
  const cordon = {
    commands: [kubectl(CLUSTER, ['cordon', node])],
    cost: `${node} gets no new pods; uncordon it when it has ${repair}`,
  };
  return {
    steps: [cordon, podDeletion(workload, name, `${name} has not started; it moves to another node`)],
    changes: 'pod',
  };
}

export function fullDisk(context: ExistingPod): Pick<Cause, 'id' | 'which' | 'remedy'> {
  const node = nodeNameOf(context.pod) || 'its node';
  return {
    id: 'node-disk',
    which: `whose container cannot be created: the disk of ${node} is full`,
    remedy: offTheNode(context, 'free disk space'),
  };
}

const ARCHITECTURE = 'kubernetes.io/arch';

export const architectureOf = ({ live }: Pick<ExistingPod, 'live'>, pod: JsonObject): string | undefined =>
  labelsOf(live.find('Node', nodeNameOf(pod)) ?? {})[ARCHITECTURE];

/** The architectures on which a pod of the same template is ready. */
export const workingArchitectures = ({ live, workload, pod }: ExistingPod): readonly string[] =>
  architecturesIn(live)(workload).get(revisionOfPod(pod)) ?? [];

const architecturesIn = perObject((live: LiveObjects) =>
  perObject((workload: Workload) => {
    const distinct = (pods: readonly JsonObject[]): string[] => [
      ...new Set(pods.flatMap((pod) => architectureOf({ live }, pod) ?? [])),
    ];
    return new Map([...readyByRevision(workload)].map(([revision, pods]) => [revision, distinct(pods)]));
  }),
);

/** For an image that does not run on the processor of the pod's node. */
export function architectureRemedy(context: ExistingPod, { name, image }: LiveContainer): Partial<Cause> {
  const own = architectureOf(context, context.pod);
  const working = workingArchitectures(context).find((each) => each !== own);
  const isMovable =
    working !== undefined && nodesReaching(context).some((node) => labelsOf(node)[ARCHITECTURE] === working);
  const built = `an image that is built for ${own ?? 'the node'}`;
  const spec = podSpec(context.pod);
  return {
    remedy: templateChange(
      context.workload,
      isMovable
        ? {
            words: `nodeSelector ${ARCHITECTURE}: ${working}, or ${built}`,
            command: templatePatch({ nodeSelector: { [ARCHITECTURE]: working } }),
            cost: `keeps the pods on ${working} nodes, until there is ${built}`,
          }
        : { words: built },
    ),
    persistsIn: (template) =>
      findContainer(template, name)?.image === image &&
      same(template.nodeSelector, spec.nodeSelector) &&
      same(template.affinity, spec.affinity),
    ...(working === undefined && { prefersUndo: true }),
  };
}
