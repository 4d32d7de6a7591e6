/** The number of pods that fit on a node: scheduler, plugins/noderesources/fit.go and plugins/nodeports. */
import type { ClusterNode } from '..';
import type { Container, PodSpec, ResourceList } from '../../manifest/api/types';
import { quantityOf } from '../../manifest/quantity';

/** Amounts of resources, in units of 10^-9. */
type Amounts = ReadonlyMap<string, bigint>;

/** A Node object has none of a device that it does not list. Other resources that a node does not list are unlimited. */
function allocatableOn({ allocatable, listsDevices }: ClusterNode, wanted: Amounts): ClusterNode['allocatable'] {
  if (!listsDevices) return allocatable;
  const devices = [...wanted.keys()].filter((resource) => resource.includes('/') || isHugePages(resource));
  return { ...Object.fromEntries(devices.map((resource) => [resource, quantityOf(0)])), ...allocatable };
}

export function roomOn(node: ClusterNode, pod: PodSpec, max: number): number {
  const wanted = requestsOf(pod);
  let room = usesHostPorts(pod) ? Math.min(max, 1) : max;
  for (const [resource, { nanos }] of Object.entries(allocatableOn(node, wanted))) {
    const request = resource === 'pods' ? 1n : inUnits(resource, wanted.get(resource) ?? 0n);
    if (request > 0n) room = Math.min(room, Number(inUnits(resource, nanos) / request));
  }
  return room;
}

/**
 * The resources that a node lacks for one more pod beside so many others of the set, and whether even an empty node
 * lacks them (noderesources/fit.go:fitsRequest).
 */
export function lackingOn(
  node: ClusterNode,
  pod: PodSpec,
  others: number,
): { readonly resources: readonly string[]; readonly tooSmall: boolean } {
  const wanted = requestsOf(pod);
  const { pods, ...stated } = allocatableOn(node, wanted);
  const short = (resource: string, nanos: bigint, count: bigint): boolean => {
    const request = inUnits(resource, wanted.get(resource) ?? 0n);
    return request > 0n && request * count > inUnits(resource, nanos);
  };
  const lacking = (count: bigint) =>
    Object.entries(stated)
      .filter(([resource, { nanos }]) => short(resource, nanos, count))
      .map(([resource]) => resource);
  const isFull = pods !== undefined && inUnits('pods', pods.nanos) <= BigInt(others);
  return { resources: [...(isFull ? ['pods'] : []), ...lacking(BigInt(others + 1))], tooSmall: lacking(1n).length > 0 };
}

/** The scheduler counts whole units, for cpu thousandths, rounded up (framework/types.go:Resource.Add). */
function inUnits(resource: string, nanos: bigint): bigint {
  const unit = resource === 'cpu' ? 1_000_000n : 1_000_000_000n;
  return (nanos + unit - 1n) / unit;
}

/** component-helpers, resource/helpers.go:PodRequests. In a stored pod, missing requests already equal the limits. */
export function requestsOf(pod: PodSpec): Amounts {
  const ofPod = podLevelRequests(pod, containerRequests(pod));
  return sum([ofPod, parseAmounts(pod.overhead)]);
}

/**
 * Containers run together; init containers run one after another, beside the sidecars that started before
 * (AggregateContainerRequests, KEP-753).
 */
function containerRequests(pod: PodSpec): Amounts {
  let running = sum(pod.containers.map(requests));
  let sidecars: Amounts = new Map();
  let most: Amounts = new Map();
  for (const container of pod.initContainers ?? []) {
    const own = requests(container);
    if (isSidecar(container)) running = sum([running, own]);
    const together = sum([sidecars, own]);
    if (isSidecar(container)) sidecars = together;
    most = larger(most, together);
  }
  return larger(running, most);
}

/**
 * Resources of the whole pod replace the resources of its containers (PodRequests; defaults:
 * core/v1/defaults.go:defaultPodRequests).
 */
function podLevelRequests({ resources }: PodSpec, ofContainers: Amounts): Amounts {
  if (resources === undefined) return ofContainers;
  const result = new Map(ofContainers);
  for (const [resource, amount] of parseAmounts(resources.limits)) {
    if (isPodLevel(resource) && (!ofContainers.has(resource) || isHugePages(resource))) result.set(resource, amount);
  }
  for (const [resource, amount] of parseAmounts(resources.requests)) {
    if (isPodLevel(resource)) result.set(resource, amount);
  }
  return result;
}

/** IsSupportedPodLevelResource. */
const isPodLevel = (resource: string): boolean => ['cpu', 'memory'].includes(resource) || isHugePages(resource);

/** Huge pages cannot be overcommitted, so the pod's own limit counts (IsOvercommitAllowed). */
const isHugePages = (resource: string): boolean => resource.startsWith('hugepages-');

const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always';

const requests = ({ resources }: Container): Amounts => parseAmounts(resources?.requests);

const parseAmounts = (resources: ResourceList = {}): Amounts =>
  new Map(Object.entries(resources).map(([resource, value]) => [resource, quantityOf(value).nanos]));

function sum(all: readonly Amounts[]): Amounts {
  const result = new Map<string, bigint>();
  for (const amounts of all) {
    for (const [resource, amount] of amounts) result.set(resource, (result.get(resource) ?? 0n) + amount);
  }
  return result;
}

function larger(a: Amounts, b: Amounts): Amounts {
  const result = new Map(a);
  for (const [resource, amount] of b) if (amount > (result.get(resource) ?? 0n)) result.set(resource, amount);
  return result;
}

/**
 * A host port is available once per node, and all pods of a set use the same (scheduler, util/utils.go:GetHostPorts).
 */
export function usesHostPorts({ containers, initContainers = [] }: PodSpec): boolean {
  const running = [...containers, ...initContainers.filter(isSidecar)];
  return running.some(({ ports = [] }) => ports.some(({ hostPort = 0 }) => hostPort > 0));
}
