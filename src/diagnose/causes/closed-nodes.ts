/** Nodes that a pod could use if they were not cordoned, tainted or down. */
import { manualRemedy, templateChange, templatePatch, thenDelete } from './advice';
import type { ExistingPod, Explained, Remedy } from './cause';
import { CLUSTER, kubectl } from '../../advice/kubectl';
import { anyOf } from '../../base/patterns';
import { isSelected } from '../../environment/placement/node-selection';
import { untolerated } from '../../environment/placement/tolerations';
import type { Taint } from '../../environment/profile';
import type { PodSpec } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { podSpec } from '../../manifest/workloads';
import { isApplied } from '../live/objects';
import { nodeNameOf } from '../live/pod';
import { asClusterNode, isCordoned, isNodeDown, nodesReaching, nodeAffinityTerms, volumesOfPod } from '../live/storage';
import { linear } from '../../manifest/linear';

export const isPlacedAlike = (template: PodSpec, spec: PodSpec): boolean =>
  same(template.nodeSelector, spec.nodeSelector) &&
  same(template.affinity, spec.affinity) &&
  same(template.topologySpreadConstraints, spec.topologySpreadConstraints) &&
  (template.tolerations ?? []).every((wanted) => spec.tolerations?.some((own) => same(own, wanted)));

/** The nodes that reach the pod's volumes, match its selector, and have no pod that it avoids. */
export function candidatesOf(context: ExistingPod, message: string): JsonObject[] {
  const spec = podSpec(context.pod);
  const taken = /anti-affinity/.test(message) ? context.workload.pods.map(nodeNameOf) : [];
  return nodesReaching(context).filter(
    (node) => isSelected(spec, asClusterNode(node)) && !taken.includes(objectName(node)),
  );
}

const CORDON = 'node.kubernetes.io/unschedulable';

const taintOn = (node: JsonObject, spec: PodSpec): Taint | undefined =>
  untolerated(
    spec,
    asClusterNode(node).taints.filter(({ key }) => key !== CORDON),
  );

const isOpen = (node: JsonObject, spec: PodSpec): boolean =>
  !isCordoned(node) && !isNodeDown(node) && taintOn(node, spec) === undefined;

/** Whether a node has opened since the scheduler's message, so that it is about to try again. */
export function isOpenNow(context: ExistingPod, message: string): boolean {
  const { live, pod } = context;
  const open = candidatesOf(context, message).filter((node) => isOpen(node, podSpec(pod)));
  const cordoned = Number(linear(/(\d+) node\(s\) were unschedulable/).exec(message)?.[1]);
  const isUncordoned = live.ofKind('Node').filter(({ raw }) => isCordoned(raw)).length < cordoned;
  const isComplete = live.ofKind('Node').length >= Number(/^0\/(\d+)/.exec(message)?.[1]);
  return open.some((node) => (isUncordoned && isComplete) || isApplied(live, 'Node', objectName(node)));
}

const PRESSURE = /^node\.kubernetes\.io\/(disk|memory|pid)-pressure$/;

const SCARCE: Record<string, string> = { disk: 'disk space', memory: 'memory', pid: 'process ids' };

const DOWN = /^node\.kubernetes\.io\/(?:not-ready|unreachable|network-unavailable|out-of-service)$/;
/** An autoscaler or the provider is removing the node. */
const LEAVING = anyOf(
  /^(?:ToBeDeletedByClusterAutoscaler|karpenter\.sh\/disrupt|aws-node-termination-handler\/)/,
  /impending-node-termination|cloudprovider\.kubernetes\.io\/shutdown/,
);
/** Taints that Kubernetes, a provider or an add-on sets. It would set them again, or needs them to protect the node. */
const MANAGED = anyOf(
  /^CriticalAddonsOnly$|spot|preemptible/i,
  /(?:^|\.)(?:kubernetes\.io|k8s\.io|azure\.com|google\.com|gke\.io)\//,
  /(?:^|\.)(?:amazonaws\.com|karpenter\.sh|nvidia\.com|cilium\.io|aws\.com)\//,
);

const taintText = ({ key, value }: Taint): string => (value === '' ? key : `${key}=${value}`);
const isManaged = (taint: Taint): boolean => MANAGED.test(taintText(taint));

/**
 * @param certainty `certain` answers only if all nodes that the pod could use are closed, or if one is merely cordoned.
 * `possible` answers from the message alone, when it has no other reason.
 */
export function closedNodes(
  context: ExistingPod,
  message: string,
  certainty: 'certain' | 'possible',
): Explained | undefined {
  if (!/unschedulable|taint/.test(message)) return undefined;
  const spec = podSpec(context.pod);
  const candidates = candidatesOf(context, message);
  const closed = candidates.filter((node) => !isOpen(node, spec));
  const on = (node: JsonObject): string => describeNeed(context, message, objectName(node));
  const cordoned = closed.find((node) => !isNodeDown(node) && taintOn(node, spec) === undefined);
  if (cordoned !== undefined) {
    const step = {
      commands: [kubectl(CLUSTER, ['uncordon', objectName(cordoned)])],
      cost: `${objectName(cordoned)} takes pods again, which ends a maintenance that somebody may have begun`,
    };
    return { which: `${on(cordoned)} is cordoned`, remedy: { steps: [step], changes: 'cause' } };
  }
  if (closed.length > 0 && closed.length === candidates.length) {
    const rank = (node: JsonObject): number =>
      Number(isManaged(taintOn(node, spec) ?? UNKNOWN)) + Number(/^node-role\./.test(taintOn(node, spec)?.key ?? ''));
    const node = closed.reduce((best, object) => (rank(object) < rank(best) ? object : best));
    return tainted(context, on(node), taintOn(node, spec) ?? UNKNOWN, objectName(node));
  }
  const isAlone = !/Insufficient|Too many|affinity rules|topology spread|free ports|persistent volumes to bind/.test(
    message,
  );
  // With nodes in the input, no candidate means that the selector is the cause.
  const hasNodes = context.live.ofKind('Node').length > 0;
  return hasNodes || (certainty === 'certain' && !isAlone) ? undefined : byMessage(context, message);
}

/** Says why no other node will do. A volume can have a node affinity that many nodes match. */
function describeNeed(context: ExistingPod, message: string, node: string): string {
  const spec = podSpec(context.pod);
  const reached = nodesReaching(context);
  const reachesOpenNode = reached.some((object) => isOpen(object, spec));
  if (reachesOpenNode && /anti-affinity/.test(message)) return `whose anti-affinity leaves it only ${node}, which`;
  const reachesAll = reached.length > 1 && reached.length === context.live.ofKind('Node').length;
  const hasAffinity = volumesOfPod(context).some((volume) => nodeAffinityTerms(volume).length > 0);
  const isTied = hasAffinity && !reachesOpenNode && !reachesAll;
  return isTied ? `whose volume ties it to ${node}, which` : `which needs ${node}, a node that`;
}

/** Stands for the taint of a node that is down, before the node controller sets it. */
const UNKNOWN: Taint = { key: 'node.kubernetes.io/not-ready', value: '', effect: 'NoSchedule' };

function byMessage(context: ExistingPod, message: string): Explained | undefined {
  if (/were unschedulable/.test(message)) {
    return {
      which: 'which needs a node that is cordoned',
      remedy: manualRemedy('uncordon that node when its maintenance is over'),
    };
  }
  const taints = [...message.matchAll(linear(/taint \{([^:}]+): ?([^}]*)\}/g))].map(([, key, value]) => ({
    key,
    value,
    effect: '',
  }));
  // Every cluster with a control plane node has its taint in the message.
  const taint = taints.find(({ key }) => !key.startsWith('node-role.'));
  if (taint === undefined && /affinity|selector/.test(message)) return undefined;
  return tainted(context, 'which needs a node that', taint ?? taints[0] ?? { key: '', value: '', effect: '' });
}

function tainted(context: ExistingPod, which: string, taint: Taint, node?: string): Explained {
  const name = node ?? 'that node';
  const pressure = PRESSURE.exec(taint.key)?.[1];
  if (pressure !== undefined) {
    return {
      which: `${which} is under ${pressure} pressure`,
      remedy: manualRemedy(`free ${SCARCE[pressure]} on ${name}; its kubelet then takes the taint off by itself`),
    };
  }
  if (DOWN.test(taint.key)) return { which: `${which} is not ready`, remedy: manualRemedy(`bring ${name} back`) };
  if (LEAVING.test(taint.key)) {
    return { which: `${which} is being removed`, remedy: manualRemedy(`a node in the place of ${name}`) };
  }
  const known = {
    which: `${which} has ${taint.key === '' ? 'a taint' : `the taint ${taintText(taint)}`}`,
    persistsIn: (template: PodSpec) => isPlacedAlike(template, podSpec(context.pod)),
  };
  if (node !== undefined && !isManaged(taint)) {
    const step = {
      first: `make sure that ${node} is not reserved for other pods`,
      commands: [kubectl(CLUSTER, ['taint', 'nodes', node, `${taint.key}:${taint.effect}-`])],
      cost: `every pod may then be scheduled to ${node}`,
    };
    return { ...known, remedy: { steps: [step], changes: 'cause' }, prefersUndo: true };
  }
  if (/spot|preemptible/i.test(taintText(taint))) {
    const why = 'the provider marks spot nodes with it, and can take them away at any time: leave the taint on';
    return { ...known, why, remedy: toleration(context, taint), prefersUndo: true };
  }
  return {
    ...known,
    ...(isManaged(taint) && { why: 'the taint belongs to Kubernetes or the provider: leave it on' }),
    remedy: manualRemedy(`a node without this taint; or a toleration for it${thenDelete(context)}`),
    prefersUndo: true,
  };
}

/** A patch replaces the whole list of tolerations, so the command needs the tolerations of the template. */
function toleration({ workload }: ExistingPod, { key }: Taint): Remedy {
  const tolerations = [...(workload.template?.tolerations ?? []), { key, operator: 'Exists' }];
  const remedy = templateChange(workload, {
    words: 'a toleration for this taint',
    ...(workload.template !== undefined && { command: templatePatch({ tolerations }) }),
    cost: 'its pods can then be stopped without notice',
  });
  const first =
    'make sure that it may run on spot nodes; if not, it needs a node without this taint, and no other step';
  return { ...remedy, steps: [{ first, ...remedy.steps[0] }] };
}
