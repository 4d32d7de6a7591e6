/**
 * Services that lose their pods, and Ingresses that lose their Service. StatefulSets have their own rule for the first.
 */
import { same } from '../../../manifest/compare';
import type { ObjectChange } from '../../changes/object-change';
import { typed } from '../../../manifest/api/typed';
import type { IngressServiceBackend, StringMap } from '../../../manifest/api/types';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { isKind } from '../../../manifest/registered';
import { serviceSelects } from '../../../manifest/selector';
import { isWorkload, podLabels, WORKLOAD_KINDS } from '../../../manifest/workloads';
import { type Applied, inEffect, isSet, latestOf } from '../../apply/applied';
import { findResult, isAnyChanged, resultsOfKinds } from '../../apply/neighbours';
import type { Consequence } from '../../report';
import { detail, listed } from '../details';

const selectorOf = ({ raw }: WrittenObject): StringMap => typed(raw, 'Service').spec?.selector ?? {};

const isSelected = (service: WrittenObject, workload: WrittenObject | undefined): boolean =>
  workload !== undefined && serviceSelects(selectorOf(service), podLabels(workload.raw));

/** Workloads whose pods get other labels, or go. */
const relabelled = perObject((results: readonly Applied[]) =>
  results.filter(
    ({ before, after, outcome }) =>
      before !== undefined &&
      outcome !== 'unchanged' &&
      isWorkload(before) &&
      (after === undefined || !same(podLabels(before.raw), podLabels(after.raw))),
  ),
);

export function lostPods({
  applied,
  storage,
  surroundings: { results, pruned },
}: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (before === undefined || after === undefined || outcome === 'refused' || !isKind(after, 'Service')) {
    return undefined;
  }
  // Without a selector, something else writes the endpoints.
  if (Object.keys(selectorOf(after)).length === 0) return undefined;
  const { namespace } = after;
  const isSame = same(selectorOf(before), selectorOf(after));
  const goesOn = (workload: Applied): boolean =>
    !pruned.isPruned(workload) || storage.dataOf(workload)?.successor !== undefined;
  const former = resultsOfKinds(isSame ? relabelled(results) : results, namespace, WORKLOAD_KINDS).filter(
    (result) => !isSet(result) && isSelected(before, result.before) && goesOn(result),
  );
  const selects = (result: Applied): boolean => !pruned.isPruned(result) && isSelected(after, inEffect(result));
  if (former.length === 0 || former.some(selects) || resultsOfKinds(results, namespace, WORKLOAD_KINDS).some(selects)) {
    return undefined;
  }
  const names = listed(former.map(latestOf).map(kindAndName));
  const isRefused = former.some((result) => result.outcome === 'refused' && isSelected(after, result.after));
  return {
    rule: 'service',
    headline: 'BREAKS',
    fails: true,
    details: isRefused
      ? [detail('service', `it selects no pod as long as ${names} is refused`)]
      : [
          detail('service', `it selects no pod any more; before, it selected those of ${names}`),
          detail('instead', 'write the same labels in its selector and in the template of the pods'),
        ],
  };
}

/** The `service` of each backend. */
function backendsOf({ raw }: WrittenObject): IngressServiceBackend[] {
  const { defaultBackend, rules = [] } = typed(raw.spec, 'IngressSpec');
  const backends = rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
  return [defaultBackend, ...backends].flatMap((backend) => backend?.service ?? []);
}

/** The port that a backend names, if the Service lacks it. */
function missingPort(backend: IngressServiceBackend, service: WrittenObject | undefined): string | undefined {
  if (service === undefined) return undefined;
  const { type, ports = [] } = typed(service.raw.spec, 'ServiceSpec');
  const { name, number } = backend.port ?? {};
  const isThere = ports.some((port) => (name === undefined ? port.port === number : port.name === name));
  return isThere || type === 'ExternalName' ? undefined : String(name ?? number);
}

/** Services that the manifests do not have are taken to exist. */
export function lostBackends({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (after === undefined || outcome === 'refused' || !isKind(after, 'Ingress')) return undefined;
  if (outcome === 'unchanged' && !isAnyChanged(results, after.namespace, ['Service'])) return undefined;
  const lost = backendsOf(after).flatMap((backend) => {
    const { name } = backend;
    const service = findResult(results, 'Service', after.namespace, name);
    if (service === undefined) return [];
    if (pruned.isPruned(service)) return [`Service ${name}, once it is pruned`];
    const port = missingPort(backend, service.after);
    const wasMissing =
      before !== undefined &&
      missingPort(backend, service.before) !== undefined &&
      backendsOf(before).some((ingressServiceBackend) => same(ingressServiceBackend, backend));
    return port === undefined || wasMissing ? [] : [`port ${port}, which Service ${name} does not have`];
  });
  if (lost.length === 0) return undefined;
  return {
    rule: 'service',
    headline: 'BREAKS',
    fails: true,
    details: [...new Set(lost)].map((each) => detail('service', `requests fail that go to ${each}`)),
  };
}
