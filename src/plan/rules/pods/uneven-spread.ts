/**
 * A scale-down after which the volumes may break a required spread. Under OrderedReady the first pods were placed
 * alone, and so keep it. Under Parallel any ordinals can share a zone, and a volume ties its pod to that zone.
 */
import { HOSTNAME } from '../../../environment/profile';
import { selects } from '../../../manifest/selector';
import { podLabels, podOf } from '../../../prove/rules/pods';
import { detail, warning } from '../details';
import { EXISTING, ruleFor } from '../rule';
import { inConstructWords } from '../../../subject/database/advice';

const USUAL_ZONES = 3;

export const unevenSpread = ruleFor(EXISTING, ({ before, after }) => {
  if (!before.parallel || after.replicas >= before.replicas) return undefined;
  if (after.claims.every(({ accessModes }) => /RWX|ROX/.test(accessModes))) return undefined;
  for (const constraint of podOf(after).topologySpreadConstraints ?? []) {
    const { topologyKey, maxSkew, whenUnsatisfiable, labelSelector } = constraint;
    if (whenUnsatisfiable !== 'DoNotSchedule' || topologyKey === HOSTNAME) continue;
    if (!selects(labelSelector, podLabels(after))) continue;
    const { nodes } = after.cluster;
    const zones = nodes ? new Set(nodes.flatMap(({ labels }) => labels[topologyKey] ?? [])).size : USUAL_ZONES;
    if (!canExceed(maxSkew, zones, before.replicas, after.replicas)) continue;
    return warning('spread', [
      detail(
        'spread',
        `under Parallel, the volumes that stay can be uneven over ${topologyKey}:` +
          ` a pod that is replaced then exceeds maxSkew ${maxSkew}, and stays Pending`,
      ),
      detail(
        'first',
        inConstructWords(
          after,
          `check where the ${after.replicas} pods that stay run, or write whenUnsatisfiable: ScheduleAnyway`,
        ),
      ),
    ]);
  }
  return undefined;
});

/** At worst, the pods were as uneven as allowed, and those of the emptiest zone go. */
function canExceed(maxSkew: number, zones: number, from: number, to: number): boolean {
  if (zones < 2 || to <= maxSkew) return false;
  // A zone without a pod has none to lose.
  const fewest = Math.max(1, Math.ceil((from - (zones - 1) * maxSkew) / zones));
  const most = Math.min(fewest + maxSkew, from - (zones - 1) * fewest);
  return most - Math.max(0, fewest - (from - to)) > maxSkew;
}
