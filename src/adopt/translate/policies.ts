/** The NetworkPolicies of a release that the program has in another form. */
import { apiObject, type ProgramPart } from './workload';
import { typed } from '../../manifest/api/typed';
import { isObject, type Json } from '../../manifest/json';
import { withMetadata } from '../../manifest/metadata';
import { selects } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';
import { unlessEmpty } from '../program/code';
import { isOwnerKey } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';
import { rulesOf } from './clients';

/**
 * Some charts select their pods by the labels of Helm. The new pods lack these labels, so they would be open to
 * everybody, or closed to everybody in a namespace that denies by default. The program has such a policy without them.
 *
 * @param database the name of a StatefulDatabase. Its own policy replaces the policy of that name, but not its egress.
 */
export function keptPolicies({ objects, sets, ledger }: Release, database?: string): ProgramPart {
  const taken = objects.filter(({ kind, name, raw }) => {
    if (kind !== 'NetworkPolicy') return false;
    const selector = typed(raw, 'NetworkPolicy').spec?.podSelector ?? {};
    const isByHelm = Object.keys(selector.matchLabels ?? {}).some(isOwnerKey);
    return name === database || (isByHelm && sets.some((set) => selects(selector, podLabels(set.raw))));
  });
  const statements = taken.flatMap((policy) => {
    const { spec = {} } = typed(policy.raw, 'NetworkPolicy');
    if (policy.name !== database) {
      const words = 'it selects the new pods, which lack the labels of Helm';
      ledger.mark(policy, ['spec', 'podSelector'], 'replaced', words);
      return apiObject({ ...policy.raw, spec: withoutOwnerLabels(spec) });
    }
    ledger.mark(policy, ['spec', 'ingress'], 'replaced', 'the database has its peers in clients and metricsClients');
    if (rulesOf(spec, 'Egress') === undefined) return [];
    const egress = withoutOwnerLabels({ podSelector: spec.podSelector, policyTypes: ['Egress'], egress: spec.egress });
    return apiObject({ ...withMetadata(policy.raw, { name: `${database}-egress` }), spec: egress });
  });
  return { statements, taken };
}

/** Only in selectors that have other labels, too: an empty one would select all pods. */
function withoutOwnerLabels(value: Json | undefined, field = ''): Json | undefined {
  if (Array.isArray(value)) return value.map((item) => withoutOwnerLabels(item)!);
  if (!isObject(value)) return value;
  if (field === 'matchLabels') return unlessEmpty(without(value, Object.keys(value).filter(isOwnerKey))) ?? value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutOwnerLabels(item, key)]));
}
