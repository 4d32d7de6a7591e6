/** A quota that the PVCs of the namespace pass when each has reached its limit. */
import { claimsOf, id } from './shared';
import { typed } from '../../../manifest/api/typed';
import type { Diagnostic } from '../../../manifest/diagnostic';
import { deepMerge, type JsonObject } from '../../../manifest/json';
import { objectName } from '../../../manifest/metadata';
import { nearby } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import { quantityText } from '../../../manifest/quantity';
import { claimTemplates } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { claimOfPod, type GrowthLimits, growthLimits } from '../../../subject/growth';
import { hardLimits, quotasFor } from '../quota';
import { claimNeeds } from '../quota-needs';

/** By name, each PVC that the files write or their StatefulSets create, in its largest size. */
function grownClaims(subject: Subject, manifests: Manifests): Map<string, JsonObject> {
  const near = nearby(manifests, subject.namespace);
  const claims = new Map<string, JsonObject>(near.claims.map(({ name, raw }) => [name, raw]));
  for (const set of near.statefulSets) {
    const { replicas = 1, ordinals } = typed(set.raw, 'StatefulSet').spec ?? {};
    const volumes = growthLimits(set, manifests);
    for (let at = 0; at < (set.name === subject.name ? subject.replicas : replicas); at++) {
      const pod = `${set.name}-${(ordinals?.start ?? 0) + at}`;
      for (const template of claimTemplates(set.raw)) {
        const name = `${objectName(template)}-${pod}`;
        if (!claims.has(name)) claims.set(name, template);
      }
      for (const volume of volumes) {
        const name = claimOfPod(volume, pod);
        const grown = { spec: { resources: { requests: { storage: volume.maxStorage ?? 0 } } } };
        claims.set(name, deepMerge(claims.get(name) ?? {}, grown));
      }
    }
  }
  return claims;
}

export function smallQuotas(volumes: readonly GrowthLimits[], subject: Subject, manifests: Manifests): Diagnostic[] {
  const quotas = quotasFor(subject, manifests);
  if (quotas.length === 0) return [];
  const claims = grownClaims(subject, manifests);
  const own = claimsOf(volumes, subject).map((name): JsonObject => claims.get(name) ?? {});
  const [ownNeeds, needs] = [own, [...claims.values()]].map((some) => claimNeeds(some, subject.cluster));
  return quotas.flatMap((quota) =>
    hardLimits(quota).flatMap(([resource, hard]): Diagnostic[] => {
      const nanos = needs.get(resource) ?? 0n;
      if (!resource.endsWith('requests.storage') || !ownNeeds.get(resource) || nanos <= hard.nanos) return [];
      const needed = quantityText({ nanos, format: 'BinarySI' });
      const company = nanos === ownNeeds.get(resource) ? 'together' : 'with the other PVCs of the files,';
      return [
        {
          rule: id,
          severity: 'warning',
          message:
            `ResourceQuota ${quota.name} can stop the PVCs of StatefulSet ${subject.name} before maxStorage:` +
            ` ${resource} is ${quantityText(hard)}, and ${company} they can ask for ${needed}`,
          reason: 'the API server refuses each step that would pass the quota',
          advice: `raise ${resource} to ${needed} and what the rest of the namespace takes, or lower maxStorage`,
          where: quota.at('spec', 'hard', resource),
        },
      ];
    }),
  );
}
