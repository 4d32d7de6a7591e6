/** The rules that keep the pods of a StatefulSet or of its pooler apart, as far as they last. */
import { admitPod, distinctTemplates, ownPodsOf } from '../environment/placement';
import { hasNode } from '../environment/placement/node-mask';
import type { OwnPods } from '../environment/placement/own-pods';
import { type Ground, groundOf, type Place } from '../environment/outages/ground';
import { ZONE_KEYS } from '../environment/profile';
import type { TopologySpreadConstraint } from '../manifest/api/types';
import { nearby } from '../manifest/nearby';
import { kindAndName, type Manifests, type WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { claimsFrom } from '../manifest/template-claims';
import { rawPodTemplate } from '../manifest/workloads';
import type { Subject } from '.';
import type { PodTemplate } from './pod-groups';
import { podOwnersSelected } from './surroundings';

/** Whether its volumes keep each pod on its node or in its zone. */
export function staysIn({ claims, placement: { places, zones } }: Subject, place: Place): boolean {
  const sizeOf = (nodes: number): number =>
    new Set(zones.flatMap((zone, node) => (hasNode(nodes, node) ? [place === 'zone' ? zone : node] : []))).size;
  return claims.length > 0 && places.every((nodes) => sizeOf(nodes) <= 1);
}

type Weakness = (constraint: TopologySpreadConstraint) => string | undefined;

/** A constraint without a selector counts no pods, and still needs nodes with its label. */
function withoutWeakSpreads(own: OwnPods, weakness: Weakness, notes: string[]): OwnPods {
  const topologySpreadConstraints = own.pod.topologySpreadConstraints?.map((constraint) => {
    const why = constraint.whenUnsatisfiable === 'DoNotSchedule' ? weakness(constraint) : undefined;
    if (why === undefined) return constraint;
    notes.push(`the topology spread by ${constraint.topologyKey}, which ${why}`);
    return { ...constraint, labelSelector: undefined, matchLabelKeys: undefined };
  });
  return { ...own, pod: { ...own.pod, topologySpreadConstraints } };
}

/** Other pods can fill the other domains, and so let all of ours into one domain. */
function countsOthers(
  { labelSelector }: TopologySpreadConstraint,
  { kind, name, namespace }: WrittenObject,
  manifests: Manifests,
): string | undefined {
  const other = podOwnersSelected(nearby(manifests, namespace), labelSelector).find(
    (each) => each.kind !== kind || each.name !== name,
  );
  return other && `also counts the pods of ${kindAndName(other)}`;
}

const SKIPS_CORDONED = 'does not count cordoned nodes, because of nodeTaintsPolicy: Honor';

const groundsOf = perObject((_: Subject) => perObject((__: Manifests) => new Map<number, Ground>()));

export function groundOfServers(subject: Subject, manifests: Manifests, pods: number): Ground {
  const grounds = groundsOf(subject)(manifests);
  if (!grounds.has(pods)) grounds.set(pods, findGround(subject, manifests, pods));
  return grounds.get(pods)!;
}

function findGround(subject: Subject, manifests: Manifests, pods: number): Ground {
  const { manifest, kubernetes, cluster } = subject;
  const notes: string[] = [];
  const weakness: Weakness = (constraint) => {
    const stays = staysIn(subject, ZONE_KEYS.includes(constraint.topologyKey) ? 'zone' : 'node');
    if (constraint.nodeTaintsPolicy === 'Honor' && !stays) return SKIPS_CORDONED;
    return countsOthers(constraint, manifest, manifests);
  };
  const own = withoutWeakSpreads(ownPodsOf(manifest, kubernetes), weakness, notes);
  const claims = distinctTemplates(manifest).map((template) => ({ template, isOwn: claimsFrom(manifest, template) }));
  const ground = groundOf(own, claims, cluster, pods);
  return { ...ground, notes: [...notes, ...ground.notes] };
}

/** A rollout of a Deployment adds pods before it removes pods, so only a spread of each revision stays even. */
export function groundOfHelper(
  { written, labels }: PodTemplate,
  replicas: number,
  subject: Subject,
  manifests: Manifests,
): Ground {
  const pod = { metadata: { name: 'pod', labels }, spec: rawPodTemplate(written.raw)?.spec };
  const weakness: Weakness = (constraint) => {
    if (!constraint.matchLabelKeys?.includes('pod-template-hash')) return 'a rollout can leave uneven';
    return constraint.nodeTaintsPolicy === 'Honor' ? SKIPS_CORDONED : countsOthers(constraint, written, manifests);
  };
  const own = withoutWeakSpreads(admitPod(pod, subject.namespace, [], subject.kubernetes), weakness, []);
  return groundOf(own, [], subject.cluster, replicas);
}
