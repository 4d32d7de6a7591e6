/**
 * Services that lose their pods, and Ingresses that lose their Service. StatefulSets have their own rule for the first.
 */
import type { ObjectChange } from './context';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { serviceSelects } from '../../manifest/selector';
import { list, object, objectIf, pairs, same, text } from '../../manifest/values';
import { type Applied, isSet } from '../apply';
import { detail, listed } from '../consequences/rule';
import { allIn, inEffect, isAnyChanged, latestOf, named } from '../neighbours';
import type { Consequence } from '../report';
import { WORKLOADS, isWorkload, labelsOf } from '../storage/workloads';

const selectorOf = perObject(({ raw }: WrittenObject) => Object.fromEntries(pairs(object(raw, 'spec'), 'selector')));

const isSelected = (service: WrittenObject, workload: WrittenObject | undefined): boolean =>
  workload !== undefined && serviceSelects(selectorOf(service), labelsOf(workload));

/** Workloads whose pods get other labels, or go. */
const relabelled = perObject((results: readonly Applied[]) =>
  results.filter(
    ({ old, new: written, outcome }) =>
      old !== undefined &&
      outcome !== 'unchanged' &&
      isWorkload(old) &&
      (written === undefined || !same(labelsOf(old), labelsOf(written))),
  ),
);

export function lostPods({
  applied,
  storage,
  surroundings: { results, pruned },
}: ObjectChange): Consequence | undefined {
  const { old, new: written, outcome } = applied;
  if (old === undefined || written === undefined || outcome === 'refused' || !isKind(written, 'Service')) {
    return undefined;
  }
  // Without a selector, something else writes the endpoints.
  if (Object.keys(selectorOf(written)).length === 0) return undefined;
  const { namespace } = written;
  const isSame = same(selectorOf(old), selectorOf(written));
  const goesOn = (workload: Applied): boolean =>
    !pruned.isPruned(workload) || storage.dataOf(workload)?.successor !== undefined;
  const former = allIn(isSame ? relabelled(results) : results, namespace, WORKLOADS).filter(
    (each) => !isSet(each) && isSelected(old, each.old) && goesOn(each),
  );
  const selects = (each: Applied): boolean => !pruned.isPruned(each) && isSelected(written, inEffect(each));
  if (former.length === 0 || former.some(selects) || allIn(results, namespace, WORKLOADS).some(selects)) {
    return undefined;
  }
  const names = listed(former.map(latestOf).map(({ kind, name }) => `${kind} ${name}`));
  const isRefused = former.some((each) => each.outcome === 'refused' && isSelected(written, each.new));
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
function backendsOf({ raw }: WrittenObject): JsonObject[] {
  const spec = object(raw, 'spec');
  const paths = list(spec, 'rules').flatMap((rule) => list(object(rule, 'http'), 'paths'));
  return [object(spec, 'defaultBackend'), ...paths.map((path) => object(path, 'backend'))]
    .map((backend) => objectIf(backend, 'service'))
    .filter((service) => service !== undefined);
}

/** The port that a backend names, if the Service lacks it. */
function missingPort(backend: JsonObject, service: WrittenObject | undefined): string | undefined {
  const spec = object(service?.raw ?? {}, 'spec');
  if (service === undefined || text(spec, 'type') === 'ExternalName') return undefined;
  const { name, number } = object(backend, 'port');
  const isThere = list(spec, 'ports').some((port) => (name === undefined ? port.port === number : port.name === name));
  return isThere ? undefined : String(name ?? number);
}

/** Services that the manifests do not have are taken to exist. */
export function lostBackends({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { old, new: written, outcome } = applied;
  if (written === undefined || outcome === 'refused' || !isKind(written, 'Ingress')) return undefined;
  if (outcome === 'unchanged' && !isAnyChanged(results, written.namespace, ['Service'])) return undefined;
  const lost = backendsOf(written).flatMap((backend) => {
    const name = text(backend, 'name');
    const service = named(results, 'Service', written.namespace, name);
    if (service === undefined) return [];
    if (pruned.isPruned(service)) return [`Service ${name}, once it is pruned`];
    const port = missingPort(backend, service.new);
    const wasMissing =
      old !== undefined &&
      missingPort(backend, service.old) !== undefined &&
      backendsOf(old).some((each) => same(each, backend));
    return port === undefined || wasMissing ? [] : [`port ${port}, which Service ${name} does not have`];
  });
  return lost.length === 0
    ? undefined
    : {
        rule: 'service',
        headline: 'BREAKS',
        fails: true,
        details: [...new Set(lost)].map((each) => detail('service', `requests fail that go to ${each}`)),
      };
}
