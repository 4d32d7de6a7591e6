/** Services and budgets that no longer select the pods of a StatefulSet. */
import type { LabelSelector } from '../../../manifest/api/types';
import { ruleFor } from '../rule';
import { typed } from '../../../manifest/api/typed';
import { groupedBy } from '../../../manifest/grouped';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { isKind } from '../../../manifest/registered';
import { selects, serviceSelector, serviceSelects } from '../../../manifest/selector';
import { selectorIndex } from '../../../manifest/selector-index';
import { podLabels } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import { POD_NAME_LABEL } from '../../../subject/surroundings';
import { type Applied, latestOf } from '../../apply/applied';
import type { Detail } from '../../report';
import { detail, detailIf, listed } from '../details';
import type { RefusedSet, UnchangedSet, UpdatedSet } from '../../changes/set-change';

type Staying = UpdatedSet | UnchangedSet | RefusedSet;

/** Kinds of changes after which the set still runs, so that the objects around it matter. */
const STAYING = ['updated', 'unchanged', 'refused'] as const;

export const lostSelectors = ruleFor(STAYING, (change) => {
  const lost = lostServices(change.before, change.after);
  const others = [...stillHeadless(change), ...lostBudgets(change)];
  if (lost.length > 0) {
    return { rule: 'service', headline: 'BREAKS', fails: true, details: [...describeLost(lost, change), ...others] };
  }
  return others.length === 0 ? undefined : { rule: 'around', headline: 'CHANGES', fails: false, details: others };
});

function describeLost(services: readonly string[], change: Staying): Detail[] {
  if (change.kind !== 'refused') return [detail('service', `${listed(services)}: it selects no new pod`)];
  // A refused set keeps its labels, while the Service gets its new selector.
  const labels = changedLabels(change);
  return [
    detail('service', `${listed(services)}: it is changed although the set is refused, and then selects no pod`),
    ...detailIf(labels.length > 0, 'instead', `leave labels that change out of the selectors: ${listed(labels)}`),
  ];
}

/** Labels that the selector of the set has with another value. */
const changedLabels = ({ differences }: RefusedSet): string[] =>
  differences
    .filter(({ before, after }) => before !== undefined && after !== undefined)
    .filter(({ path }) => path[0] === 'spec' && path[1] === 'selector')
    .flatMap(({ path }) => path[3] ?? []);

/** All sets of a namespace share its list of Services, so each index is built once. */
const serviceIndex = perObject((services: Subject['services']) => ({
  byName: new Map(services.map((service) => [service.name, service.object])),
  selecting: selectorIndex(services, ({ object: { spec } }) => serviceSelector(spec.selector)),
}));

function lostServices(before: Subject, after: Subject): string[] {
  const newServices = serviceIndex(after.services).byName;
  // A Service may be narrowed to the first pod, by the label that the controller adds.
  const labels = { ...podLabels(after), [POD_NAME_LABEL]: `${after.name}-${after.start}` };
  const isLost = (name: string) =>
    newServices.has(name) && !serviceSelects(newServices.get(name)!.spec.selector, labels);
  const oldServices = serviceIndex(before.services).selecting(podLabels(before));
  return oldServices.map(({ name }) => name).filter(isLost);
}

const clusterIp = (service: WrittenObject | undefined) => typed(service?.raw, 'Service').spec?.clusterIP;

function dropsNone({ before, after, outcome }: Applied): boolean {
  if (outcome === 'refused' || after === undefined || !isKind(after, 'Service')) return false;
  return clusterIp(before) === 'None' && !clusterIp(after);
}

/** The Services whose manifests drop `clusterIP: None`, by namespace. */
const droppingNone = perObject((results: readonly Applied[]) =>
  groupedBy(results.filter(dropsNone).map(latestOf), ({ namespace }) => namespace),
);

/** `clusterIP: None` cannot be removed: the Service stays headless, and the API server reports no error. */
const stillHeadless = ({ surroundings: { results }, namespace }: Staying): Detail[] =>
  (droppingNone(results).get(namespace) ?? []).map(({ name }) =>
    detail(
      'unchanged',
      `Service ${name} stays headless: the API server keeps its clusterIP. For one address, add another Service`,
    ),
  );

/** Budgets that no longer protect the pods. */
function lostBudgets({ before, after }: Staying): Detail[] {
  const protects = (selector: LabelSelector | undefined, set: Subject): boolean => selects(selector, podLabels(set));
  const lost = before.budgets.filter(
    ({ name, object: { spec } }) =>
      protects(spec.selector, before) && !after.budgets.some((budget) => budget.name === name),
  );
  if (lost.length === 0) return [];
  return [
    detail('budget', `${listed(lost.map(({ name }) => name))} no longer counts these pods: a drain may evict them`),
  ];
}
