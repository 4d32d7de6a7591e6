/**
 * The amounts that one pod of a set, with its claims, uses of a ResourceQuota: pkg/quota/v1/evaluator/core/pods.go and
 * persistent_volume_claims.go.
 */
import type { JsonObject } from '../../manifest/json';
import { limitItems, withLimitDefaults } from './limit-defaults';
import { type Cluster, defaultClass } from '../../environment';
import type { Manifests } from '../../manifest/objects';
import { admit } from '../../admission/admit';
import { claimsOfPod, podOf } from '../../admission/derived-objects';
import { requestsOf } from '../../environment/placement/room';
import { typed } from '../../manifest/api/typed';
import type { Container, PodSpec } from '../../manifest/api/types';
import { claimSpec, classNameOf } from '../../manifest/claims';
import { quantityOf } from '../../manifest/quantity';
import type { Subject } from '../../subject';

const ONE = 1_000_000_000n;
/** The resources whose limits a quota can count. */
const MEASURED = ['cpu', 'memory', 'ephemeral-storage'];

/** Amounts by their names in a quota, in units of 10^-9. */
export type Needs = ReadonlyMap<string, bigint>;

/** Empty where the API server rejects the pod, which another rule reports. */
export function needsOf(subject: Subject, manifests: Manifests): Needs {
  const pod = madePod(subject);
  return pod === undefined
    ? new Map()
    : new Map([
        ...podNeeds(withLimitDefaults(pod, limitItems(manifests, subject.namespace))),
        ...claimNeeds(claimsOfPod(subject.manifest.object, subject.start), subject.cluster),
      ]);
}

/** @param pod a spec with the defaults of a Pod */
export function podNeeds(pod: PodSpec): Needs {
  const requests = [...requestsOf(pod)];
  const limits = [...requestsOf(askingForLimits(pod))].filter(([resource]) => MEASURED.includes(resource));
  return new Map([
    ['pods', ONE],
    ['count/pods', ONE],
    ...requests.filter(([resource]) => !resource.includes('/')),
    ...requests.map(([resource, amount]) => [`requests.${resource}`, amount] as const),
    ...limits.map(([resource, amount]) => [`limits.${resource}`, amount] as const),
  ]);
}

/** The first pod, as the API server stores it. */
function madePod({ manifest, kubernetes: { version, gates }, profile, start }: Subject): PodSpec | undefined {
  const pod = podOf(manifest.object, start, '', profile.labelsPodIndex);
  const { defaulted } = admit(version, 'Pod', pod, undefined, { gates });
  return defaulted && typed(defaulted.spec, 'PodSpec');
}

/** Limits are summed like requests (component-helpers, resource/helpers.go:PodLimits). */
function askingForLimits(pod: PodSpec): PodSpec {
  const asking = <T extends Container | PodSpec>(part: T): T => ({
    ...part,
    resources: part.resources && { requests: part.resources.limits ?? {} },
  });
  return { ...asking(pod), containers: pod.containers.map(asking), initContainers: pod.initContainers?.map(asking) };
}

export function claimNeeds(claims: readonly JsonObject[], cluster: Cluster): Map<string, bigint> {
  const needs = new Map<string, bigint>();
  const add = (name: string, amount: bigint) => needs.set(name, (needs.get(name) ?? 0n) + amount);
  for (const claim of claims) {
    const spec = claimSpec(claim);
    const className = classNameOf(claim) ?? defaultClass(cluster)?.name ?? '';
    const storage = quantityOf(spec.resources?.requests?.storage ?? 0).nanos;
    for (const of of ['', ...(className === '' ? [] : [`${className}.storageclass.storage.k8s.io/`])]) {
      add(`${of}persistentvolumeclaims`, ONE);
      add(`${of}requests.storage`, storage);
    }
    add('count/persistentvolumeclaims', ONE);
  }
  return needs;
}
