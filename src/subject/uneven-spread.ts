/**
 * A scale-down after which the volumes may break a required spread. Under OrderedReady the first pods were placed
 * alone, and so keep it. Under Parallel any ordinals can share a zone, and a volume ties its pod to that zone.
 */
import type { Subject } from '.';
import { hardSpreads } from '../environment/placement/topology';
import { HOSTNAME } from '../environment/profile';
import type { TopologySpreadConstraint } from '../manifest/api/types';
import { selects } from '../manifest/selector';

const USUAL_ZONES = 3;

export function spreadAtRisk(
  { claims, manifest, cluster: { nodes } }: Subject,
  from: number,
  to: number,
): TopologySpreadConstraint | undefined {
  if (claims.every(({ accessModes }) => /RWX|ROX/.test(accessModes))) return undefined;
  const { spec, metadata } = manifest.object.spec.template;
  return hardSpreads(spec).find(({ topologyKey, maxSkew, labelSelector }) => {
    if (topologyKey === HOSTNAME || !selects(labelSelector, metadata?.labels)) return false;
    const zones = nodes ? new Set(nodes.flatMap(({ labels }) => labels[topologyKey] ?? [])).size : USUAL_ZONES;
    return canExceed(maxSkew, zones, from, to);
  });
}

/** At worst, the pods were as uneven as allowed, and those of the emptiest zone go. */
function canExceed(maxSkew: number, zones: number, from: number, to: number): boolean {
  if (zones < 2 || to <= maxSkew) return false;
  // A zone without a pod has none to lose.
  const fewest = Math.max(1, Math.ceil((from - (zones - 1) * maxSkew) / zones));
  const most = Math.min(fewest + maxSkew, from - (zones - 1) * fewest);
  return most - Math.max(0, fewest - (from - to)) > maxSkew;
}
