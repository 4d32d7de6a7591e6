/** The model places one StatefulSet of one size on empty nodes. These conditions name what else takes the room. */
import { type Condition, FITS } from './condition';
import { nodesWithRoom, ownPodsOf } from '../../../environment/placement';
import { capacityOf, podsThatFit } from '../../../environment/placement/capacity';
import { mayRunOn } from '../../../environment/placement/node-selection';
import { requestsOf, roomOn } from '../../../environment/placement/room';
import type { ClusterNode } from '../../../environment';
import type { PodSpec } from '../../../manifest/api/types';
import type { Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { selects } from '../../../manifest/selector';
import { podSpec } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { spreadAtRisk } from '../../../subject/uneven-spread';
import { limitItems, withLimitDefaults } from '../../rules/limit-defaults';
import { podLabels, podOf } from '../../rules/pods';
import { type Workload, workloadsIn } from '../../rules/workloads';

interface Rival extends Workload {
  readonly pod: PodSpec;
  readonly requests: ReadonlyMap<string, bigint>;
}

/** The workloads whose pods stay. */
export const lastingWorkloads = perObject((manifests: Manifests): Rival[] =>
  workloadsIn(manifests)
    .filter(({ kind, replicas }) => !kind.endsWith('Job') && replicas !== 0)
    .map((workload) => {
      const pod = withLimitDefaults(podSpec(workload.written.raw), limitItems(manifests, workload.written.namespace));
      return { ...workload, pod, requests: requestsOf(pod) };
    }),
);

function rivalsOf(subject: Subject, manifests: Manifests): Rival[] {
  if (!subject.hasKnownNodes) return [];
  const nodes = nodesWithRoom(subject);
  return lastingWorkloads(manifests).filter(
    ({ written, pod }) => written !== subject.manifest && nodes.some((node) => mayRunOn(pod, node)),
  );
}

/** A lower bound of the amount that others have to take, so that a pod finds no room. Infinity if a node has no limit. */
function spareAmount(subject: Subject, pod: PodSpec, nodes: readonly ClusterNode[], resource: string): number {
  const { replicas, placement } = subject;
  const request = Number(requestsOf(pod).get(resource));
  const rooms = nodes.map((node) => roomOn(node, pod, placement.apart === 0 ? MOST_ON_NODE : 1));
  const surplus = rooms.reduce((sum, room) => sum + room, 0) - replicas;
  // The first pod of a node is displaced once its slack is taken, and each further pod by one request.
  const slacks = nodes.flatMap(({ allocatable }, at) =>
    rooms[at] === 0 ? [] : Number(allocatable[resource]?.nanos ?? Infinity) - rooms[at] * request,
  );
  const cheapest = slacks.sort((a, b) => a - b).slice(0, Math.ceil((surplus + 1) / Math.max(1, ...rooms)));
  return cheapest.reduce((sum, slack) => sum + slack, 0) + Math.max(0, surplus + 1 - slacks.length) * request;
}

/** The kubelet's default. */
const MOST_ON_NODE = 110;

export const takenRoom: Condition = {
  claims: FITS,
  find(subject, manifests) {
    if (!subject.hasKnownNodes) return undefined;
    const pod = withLimitDefaults(podOf(subject), limitItems(manifests, subject.namespace));
    const nodes = subject.cluster.nodes!.filter((node) => mayRunOn(pod, node));
    const room = nodes.reduce((sum, node) => sum + roomOn(node, pod, subject.replicas), 0);
    if (room < subject.replicas) return 'the nodes have room for the requests that a LimitRange adds';
    const rivals = rivalsOf(subject, manifests);
    for (const [resource, request] of requestsOf(pod)) {
      const users = rivals.filter(({ requests }) => requests.get(resource));
      const taken = users.reduce(
        (sum, { requests, replicas = nodes.length }) => sum + Number(requests.get(resource)) * replicas,
        0,
      );
      if (request > 0n && taken > spareAmount(subject, pod, nodes, resource))
        return `other workloads, such as ${users[0].kind} ${users[0].name}, leave enough ${resource} on the nodes`;
    }
    return undefined;
  },
};

const hostPortsOf = ({ containers, hostNetwork }: PodSpec): number[] =>
  containers.flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort, containerPort }) => hostPort || (hostNetwork ? containerPort : [])),
  );

export const takenNodes: Condition = {
  claims: FITS,
  find(subject, manifests) {
    const ports = hostPortsOf(podOf(subject));
    const repels = ({ pod, written }: Rival): boolean =>
      hostPortsOf(pod).some((port) => ports.includes(port)) ||
      (pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).some(
        ({ labelSelector, namespaces = [written.namespace], namespaceSelector }) =>
          (namespaceSelector !== undefined || namespaces.includes(subject.namespace)) &&
          selects(labelSelector, podLabels(subject)),
      );
    const rival = rivalsOf(subject, manifests).find(repels);
    return (
      rival &&
      `${rival.kind} ${rival.name} leaves enough nodes, because its hostPort or anti-affinity keeps these pods away`
    );
  },
};

export const roomAtMaximum: Condition = {
  claims: ['placement/schedulable', 'storage/binds'],
  find(subject) {
    const { autoscales, replicas, placement, hasKnownNodes, manifest, kubernetes, cluster } = subject;
    const most = autoscales?.maxReplicas ?? 0;
    if (most <= replicas || (!hasKnownNodes && !placement.staticVolumes)) return undefined;
    const capacity = capacityOf(ownPodsOf(manifest, kubernetes), cluster, most, subject);
    if (capacity !== undefined && podsThatFit(capacity) >= most) return undefined;
    return `there are nodes and volumes for the autoscaler's maxReplicas of ${most}`;
  },
};

/** Rollouts are explored without nodes. */
export const unevenVolumes: Condition = {
  claims: ['rollout/converges', 'rollout/recovers'],
  find(subject) {
    const from = Math.max(subject.replicas, subject.autoscales?.maxReplicas ?? 0);
    if (!subject.parallel) return undefined;
    const [constraint] = [from - 1, from - 2, Math.ceil(from / 2)].flatMap(
      (to) => spreadAtRisk(subject, from, to) ?? [],
    );
    return (
      constraint && `no scale-down leaves the volumes too uneven for the required spread over ${constraint.topologyKey}`
    );
  },
};
