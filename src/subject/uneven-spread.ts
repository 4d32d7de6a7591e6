/**
 * A scale-down after which the volumes may break a required spread. Under OrderedReady the first pods were placed
 * alone, and so keep it. Under Parallel any ordinals can share a zone, and a volume ties its pod to that zone.
 */
import type { Subject } from '.';
import { hasAllNodes } from '../environment/placement/node-mask';
import { mayRunOn } from '../environment/placement/node-selection';
import { hardSpreads, namesAsked } from '../environment/placement/topology';
import { HOSTNAME } from '../environment/profile';
import type { TopologySpreadConstraint } from '../manifest/api/types';
import { selects } from '../manifest/selector';

export const USUAL_ZONES = 3;

export function spreadAtRisk(subject: Subject, from: number, to: number): TopologySpreadConstraint | undefined {
  if (subject.claims.every(({ accessModes }) => /RWX|ROX/.test(accessModes))) return undefined;
  const { spec, metadata } = subject.manifest.object.spec.template;
  return hardSpreads(spec).find(
    ({ topologyKey, maxSkew, labelSelector }) =>
      selects(labelSelector, metadata?.labels) && canExceed(maxSkew, tyingDomains(subject, topologyKey), from, to),
  );
}

/** The number of domains that the pods may use. 0 if their volumes leave them free to move to an emptier domain. */
function tyingDomains({ manifest, cluster, placement }: Subject, topologyKey: string): number {
  const pod = manifest.object.spec.template.spec;
  const nodes = cluster.nodes?.filter((node) => mayRunOn(pod, node));
  if (topologyKey === HOSTNAME) {
    const isTied = placement.places.some((place) => !hasAllNodes(place, placement.eligible));
    return isTied ? (nodes?.length ?? 0) : 0;
  }
  if (nodes === undefined) return new Set(namesAsked(pod, [topologyKey])).size || USUAL_ZONES;
  return new Set(nodes.flatMap(({ labels }) => labels[topologyKey] ?? [])).size;
}

/** At worst, the pods were as uneven as allowed, and the pods of the emptiest zone go. */
function canExceed(maxSkew: number, zones: number, from: number, to: number): boolean {
  if (zones < 2 || to <= maxSkew) return false;
  // A zone without a pod has none to lose.
  const fewest = Math.max(1, Math.ceil((from - (zones - 1) * maxSkew) / zones));
  const most = Math.min(fewest + maxSkew, from - (zones - 1) * fewest);
  return most - Math.max(0, fewest - (from - to)) > maxSkew;
}
