/** Budgets that no longer select the pods of a StatefulSet, and Services that stay headless. */
import type { LabelSelector } from '../../../manifest/api/types';
import { ruleFor } from '../rule';
import { typed } from '../../../manifest/api/typed';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { isKind } from '../../../manifest/registered';
import { selects } from '../../../manifest/selector';
import { podLabels } from '../../../prove/rules/pods';
import type { Subject } from '../../../subject';
import { type Applied, latestOf } from '../../apply/applied';
import type { Detail } from '../../report';
import { detail, listed } from '../details';
import type { RefusedSet, UnchangedSet, UpdatedSet } from '../../changes/set-change';

type Staying = UpdatedSet | UnchangedSet | RefusedSet;

/** Kinds of changes after which the set still runs, so that the objects around it matter. */
const STAYING = ['updated', 'unchanged', 'refused'] as const;

export const lostSelectors = ruleFor(STAYING, (change) => {
  const others = [...stillHeadless(change), ...lostBudgets(change)];

  return others.length === 0 ? undefined : { rule: 'around', headline: 'CHANGES', fails: false, details: others };
});

const clusterIp = (service: WrittenObject | undefined) => typed(service?.raw, 'Service').spec?.clusterIP;

function dropsNone({ before, after, outcome }: Applied): boolean {
  if (outcome === 'refused' || after === undefined || !isKind(after, 'Service')) return false;
  return clusterIp(before) === 'None' && !clusterIp(after);
}

/** The Services whose manifests drop `clusterIP: None`, by namespace. */
const droppingNone = perObject((results: readonly Applied[]) =>
  Map.groupBy(results.filter(dropsNone).map(latestOf), ({ namespace }) => namespace),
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
