import * as kplus from '../kplus';

interface Nodes {
  readonly attract?: kplus.LabeledNode;
  readonly tolerate?: kplus.TaintedNode;
}

/** The fields of a pod's spec for the user's choice of nodes. */
export function placement(nodes: Nodes | undefined): Pick<kplus.k8s.PodSpec, 'affinity' | 'tolerations'> {
  // Only `colocate` and `separate` look at the pod.
  const scheduling = new kplus.PodScheduling(undefined as never);
  if (nodes?.attract) scheduling.attract(nodes.attract);
  if (nodes?.tolerate) scheduling.tolerate(nodes.tolerate);
  return scheduling._toKube();
}
