/**
 * Some charts select their pods by the labels of Helm in a NetworkPolicy. The new pods lack these labels, so they would
 * be open to everybody, or closed to everybody in a namespace that denies by default. The program has such a policy
 * without them.
 */
import { isOfHelm, withoutHelm } from './helm';
import { podLabelsOf } from './labels';
import type { Release } from './release';
import { apiObject, type Written } from './workload';
import { isObject, type Json, type JsonObject, type LabelSelector } from '../manifest/objects';
import { selects } from '../manifest/selector';
import { list, object } from '../manifest/values';

/** @param memberPorts ports at which the new servers have to reach each other, and the old ones did not */
export function keptPolicies({ objects, sets, account }: Release, memberPorts: readonly number[] = []): Written {
  const taken = objects.filter(({ kind, raw }) => {
    const selector = object(object(raw, 'spec'), 'podSelector');
    return kind === 'NetworkPolicy' && sets.some((set) => selects(selector as LabelSelector, podLabelsOf(set.raw)))
      && (Object.keys(object(selector, 'matchLabels')).some(isOfHelm) || memberPorts.length > 0 && selector.matchLabels !== undefined);
  });
  const statements = taken.map((policy) => {
    account.mark(policy, ['spec', 'podSelector'], 'replaced', 'it selects the new pods, which lack the labels of Helm');
    const spec = withoutHelmLabels(object(policy.raw, 'spec')) as JsonObject;
    const peers = [{ podSelector: spec.podSelector }];
    const ports = memberPorts.map((port) => ({ port }));
    // Without policyTypes, a list of rules for egress would begin to restrict it.
    const more = ports.length === 0
      ? {}
      : { ingress: [...list(spec, 'ingress'), { from: peers, ports }], egress: spec.egress && [...list(spec, 'egress'), { to: peers, ports }] };
    return apiObject({ ...policy.raw, spec: { ...spec, ...more } });
  });
  return { statements, taken };
}

/** Only in selectors that have other labels, too: an empty one would select all pods. */
function withoutHelmLabels(value: Json | undefined, field = ''): Json | undefined {
  if (Array.isArray(value)) return value.map((item) => withoutHelmLabels(item)!);
  if (!isObject(value)) return value;
  if (field === 'matchLabels') return Object.keys(withoutHelm(value)).length > 0 ? withoutHelm(value) : value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutHelmLabels(item, key)]));
}
