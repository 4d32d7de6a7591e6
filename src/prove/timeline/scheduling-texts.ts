import { versionIn } from '../../kubernetes/version';

/** The filters of the scheduler, in their order (scheduler/apis/config/v1/default_plugins.go:getDefaultPlugins). */
export const FILTERS = [
  'cordon',
  'taint',
  'selector',
  'port',
  'room',
  'volume',
  'free volume',
  'spread label',
  'spread',
  'apart',
] as const;
export type Filter = (typeof FILTERS)[number];

/** Why the scheduler rejects a node: the first filter that fails, which may give several reasons. */
export interface Objection {
  readonly filter: Filter;
  /** In the filter's wording. */
  readonly reasons: readonly string[];
  /** Whether removing pods of a lower priority could help (Unschedulable, not UnschedulableAndUnresolvable). */
  readonly preemptable: boolean;
  /** An explanation that can follow the node's name in parentheses. */
  readonly meaning: string;
  /** The kubectl command that shows details. */
  readonly look: string;
}

const NODES = 'describe nodes';
const PODS = 'get pods -o wide';
const VOLUMES = 'get pvc,pv';

const final = (filter: Filter, reason: string, meaning: string, look: string): Objection => ({
  filter,
  reasons: [reason],
  preemptable: false,
  meaning,
  look,
});
const whilePodsAreThere = (filter: Filter, reason: string, meaning: string, look: string): Objection => ({
  filter,
  reasons: [reason],
  preemptable: true,
  meaning,
  look,
});

/** nodeunschedulable. */
export const CORDONED = final('cordon', 'node(s) were unschedulable', 'cordoned', 'get nodes');
/** tainttoleration. */
export const tainted = ({ namesTaints }: Wording, key: string, value: string): Objection =>
  final(
    'taint',
    namesTaints ? `node(s) had untolerated taint {${key}: ${value}}` : 'node(s) had untolerated taint(s)',
    `tainted ${key}${value === '' ? '' : `=${value}`}, which the pod does not tolerate`,
    NODES,
  );
/** nodeaffinity. */
export const NOT_SELECTED = final(
  'selector',
  "node(s) didn't match Pod's node affinity/selector",
  'without the labels that nodeSelector or node affinity ask for',
  'get nodes --show-labels',
);
/** nodeports. */
export const NO_FREE_PORT = whilePodsAreThere(
  'port',
  "node(s) didn't have free ports for the requested pod ports",
  'its port is taken by a pod of the set',
  PODS,
);
/** noderesources. `tooSmall`: the request exceeds the whole node. */
export const insufficient = (
  { knowsTooSmallNodes }: Wording,
  resources: readonly string[],
  tooSmall: boolean,
): Objection => ({
  filter: 'room',
  reasons: resources.map((resource) => (resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`)),
  preemptable: !(knowsTooSmallNodes && tooSmall),
  meaning: tooSmall ? `too small even when empty: ${resources.join(', ')}` : `not enough left: ${resources.join(', ')}`,
  look: NODES,
});
/** volumebinding: the volume of a bound claim is elsewhere. */
export const volumeElsewhere = ({ reportsConflict: callsItConflict }: Wording): Objection =>
  final(
    'volume',
    callsItConflict
      ? 'node(s) had volume node affinity conflict'
      : "node(s) didn't match PersistentVolume's node affinity",
    "the pod's volume is in another zone or on another node",
    VOLUMES,
  );
/** volumebinding: a claim that waits for its pod would have no volume here. */
export const NO_VOLUME = final(
  'free volume',
  "node(s) didn't find available persistent volumes to bind",
  'no volume that is free and fits the claim',
  VOLUMES,
);
/** podtopologyspread: the node lacks the label that pods are spread by. */
export const NOT_LABELLED = final(
  'spread label',
  "node(s) didn't match pod topology spread constraints (missing required label)",
  'without the label that pods are spread by',
  'get nodes --show-labels',
);
/** podtopologyspread. */
export const NOT_SPREAD = whilePodsAreThere(
  'spread',
  "node(s) didn't match pod topology spread constraints",
  'more pods there, or in its zone, than maxSkew allows',
  PODS,
);
/** interpodaffinity. */
export const NOT_APART = whilePodsAreThere(
  'apart',
  "node(s) didn't match pod anti-affinity rules",
  'a pod that it must be apart from is there, or in its zone',
  PODS,
);

/** Counts equal reasons, sorted as strings (types.go:FitError.Error). */
function counted(reasons: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts]
    .map(([reason, count]) => `${count} ${reason}`)
    .sort((a, b) => (a < b ? -1 : 1))
    .join(', ');
}

const noneOf = (nodes: number, why: string): string => `0/${nodes} nodes are available: ${why}.`;

/**
 * All pods of a set have the same priority, so none preempts another (preemption.go:Preempt,
 * default_preemption.go:SelectVictimsOnNode).
 */
const preemption = ({ preemptionHasTwoStops }: Wording, objections: readonly Objection[]): string => {
  const outcomes = objections.map(({ preemptable }) =>
    preemptable ? 'No preemption victims found for incoming pod' : 'Preemption is not helpful for scheduling',
  );
  return `preemption: ${noneOf(objections.length, counted(outcomes))}${preemptionHasTwoStops ? '.' : ''}`;
};

/** The scheduler's message for a pod that fits no node, with the reason of each node. */
export function failedScheduling(wording: Wording, objections: readonly Objection[]): string {
  const filters = noneOf(objections.length, counted(objections.flatMap(({ reasons }) => reasons)));
  return (
    `${filters} ${wording.checksResourceClaims ? 'no new claims to deallocate, ' : ''}` +
    `${preemption(wording, objections)}`
  );
}

/** The message for a pod that fails before nodes are considered, such as one with unbound claims. */
export function failedBeforeNodes(wording: Wording, nodes: number, why: string): string {
  const after = wording.checksResourceClaims
    ? 'not found'
    : preemption(wording, Array<Objection>(nodes).fill(NO_VOLUME));
  return `${noneOf(nodes, why)} ${after}`;
}

/**
 * A claim whose class binds immediately, or does not exist, has no volume (volumebinding/volume_binding.go:PreFilter).
 */
export const UNBOUND = 'pod has unbound immediate PersistentVolumeClaims';

/**
 * Differences in the scheduler's messages between Kubernetes 1.28 and 1.37, as switches. File names are below
 * pkg/scheduler/framework. Differences in the events of controller and kubelet are in cluster/profile.ts.
 */
export interface Wording {
  /** In 1.28, a second full stop after the preemption message (types.go:FitError.Error, SeparatorFormat). */
  readonly preemptionHasTwoStops: boolean;
  /**
   * From 1.34, the plugin for resource claims runs before preemption and adds a message; where a pod fails before nodes
   * are considered, it finds no state of its own, and the message is only `not found`
   * (plugins/dynamicresources/dynamicresources.go:PostFilter, gate DynamicResourceAllocation).
   */
  readonly checksResourceClaims: boolean;
  /** Up to 1.33, the message names the taint as `{key: value}` (plugins/tainttoleration/taint_toleration.go:Filter). */
  readonly namesTaints: boolean;
  /**
   * Up to 1.32, `node(s) had volume node affinity conflict` (plugins/volumebinding/binder.go:ErrReasonNodeConflict).
   */
  readonly reportsConflict: boolean;
  /**
   * From 1.34, preemption does not help a request that exceeds the whole node (plugins/noderesources/fit.go:Filter).
   */
  readonly knowsTooSmallNodes: boolean;
}

export function wordingOf(version: string): Wording {
  const { minor } = versionIn(version)!;
  return {
    preemptionHasTwoStops: minor === 28,
    checksResourceClaims: minor >= 34,
    namesTaints: minor <= 33,
    reportsConflict: minor <= 32,
    knowsTooSmallNodes: minor >= 34,
  };
}
