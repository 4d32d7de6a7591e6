/** Changes of objects that the pods depend on: configuration, Services and budgets. */
import { type Rule, detail, detailIf, listed, ruleFor, ruleForRun } from './rule';
import { groupedBy } from '../../manifest/grouped';
import type { LabelSelector, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { selects, serviceSelector, serviceSelects } from '../../manifest/selector';
import { selectorIndex } from '../../manifest/selector-index';
import { object, podOf, text } from '../../manifest/values';
import type { Subject } from '../../subject';
import { POD_NAME_LABEL } from '../../subject/surroundings';
import type { Applied } from '../apply';
import { type Templates, changedConfiguration, laterWave, missingConfiguration, refusedByNamespace } from '../needs';
import { restart } from '../recipes/steps';
import type { Detail } from '../report';
import { isRollout } from '../run';
import { withoutIgnored } from './lasting-settings';
import type { CreatedSet, RefusedSet, UnchangedSet, UpdatedSet } from '../set-change';
import { templateOf } from '../storage/workloads';

type Staying = UpdatedSet | UnchangedSet | RefusedSet;

/** Kinds of changes after which the set still runs, so that the objects around it matter. */
const STAYING = ['updated', 'unchanged', 'refused'] as const;

/** The requested template is there once the user has made a new set. */
const wantedBy = (change: Staying | CreatedSet): Subject =>
  change.kind === 'refused' ? (change.afterSteps?.new ?? change.new) : change.new;

const templatesOf = (change: Staying | CreatedSet): Templates => ({
  namespace: change.namespace,
  old: 'old' in change ? templateOf('StatefulSet', change.old.manifest.raw) : undefined,
  new: templateOf('StatefulSet', wantedBy(change).manifest.raw),
  starts: (change.run?.created.length ?? 0) > 0,
});

const missing = ruleFor([...STAYING, 'created'], (change) =>
  missingConfiguration(templatesOf(change), change.surroundings),
);

export const podSecurity = ruleFor(['created', 'updated', 'unchanged'], (change) =>
  refusedByNamespace(templatesOf(change), change.surroundings),
);

export const syncOrder = ruleFor(['created', 'updated'], (change) =>
  laterWave(change.written, templatesOf(change), change.surroundings),
);

const changed = ruleForRun(STAYING, (change) => {
  const { namespace, new: wanted, run, written, surroundings } = change;
  return changedConfiguration(
    {
      namespace,
      pod: podOf(withoutIgnored(wantedBy(change))),
      rolls: isRollout(wanted, run),
      restart: restart(wanted),
      annotations: object(object(written.raw, 'metadata'), 'annotations'),
    },
    surroundings,
  );
});

/** If something is missing, a restart is no remedy for other changes. */
export const configuration: Rule = (change) => missing(change) ?? changed(change);

const podLabels = (set: Subject) => set.manifest.object.spec.template.metadata?.labels ?? {};

/** Services and budgets that do not select the pods any more. */
export const reach = ruleFor(STAYING, (change) => {
  const { old, new: wanted } = change;
  const lost = lostServices(old, wanted);
  const others = [...stillHeadless(change), ...lostBudgets(change)];
  if (lost.length + others.length === 0) return undefined;
  const isLost = lost.length > 0;
  // A refused set keeps its labels, while the Service gets its new selector.
  const isRefused = change.kind === 'refused';
  const why = isRefused
    ? 'it is changed although the set is refused, and then selects no pod'
    : 'it selects no new pod';
  const labels = isRefused ? changedLabels(change) : [];
  return {
    rule: isLost ? 'service' : 'around',
    headline: isLost ? 'BREAKS' : 'CHANGES',
    fails: isLost,
    details: [
      ...detailIf(isLost, 'service', `${listed(lost)}: ${why}`),
      ...detailIf(
        isLost && labels.length > 0,
        'instead',
        `leave labels that change out of the selectors: ${listed(labels)}`,
      ),
      ...others,
    ],
  };
});

/** Labels that the selector of the set has with another value. */
const changedLabels = ({ differences }: RefusedSet): string[] =>
  differences.flatMap(({ path: [spec, selector, , label], from, to }) =>
    spec === 'spec' && selector === 'selector' && label !== undefined && from !== undefined && to !== undefined
      ? [label]
      : [],
  );

/** All sets of a namespace share its list of Services, so each index is built once. */
const indexOf = perObject((services: Subject['services']) => ({
  byName: new Map(services.map((each) => [each.name, each.object])),
  selecting: selectorIndex(services, ({ object: { spec } }) => serviceSelector(spec.selector)),
}));

function lostServices(old: Subject, wanted: Subject): string[] {
  const now = indexOf(wanted.services).byName;
  const {
    name: set,
    object: {
      spec: { ordinals },
    },
  } = wanted.manifest;
  // A Service may be narrowed to the first pod, by the label that the controller adds.
  const labels = { ...podLabels(wanted), [POD_NAME_LABEL]: `${set}-${ordinals?.start ?? 0}` };
  const isLost = (name: string): boolean => now.has(name) && !serviceSelects(now.get(name)!.spec.selector, labels);
  return indexOf(old.services)
    .selecting(podLabels(old))
    .map(({ name }) => name)
    .filter(isLost);
}

const clusterIp = ({ raw }: WrittenObject): string => text(object(raw, 'spec'), 'clusterIP');

/** The Services whose manifests drop `clusterIP: None`, by namespace. */
const droppingNone = perObject((results: readonly Applied[]) =>
  groupedBy(
    results.flatMap(({ old, new: written, outcome }) =>
      outcome !== 'refused' &&
      old &&
      written &&
      isKind(written, 'Service') &&
      clusterIp(old) === 'None' &&
      clusterIp(written) === ''
        ? [written]
        : [],
    ),
    ({ namespace }) => namespace,
  ),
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
function lostBudgets({ old, new: wanted }: Staying): Detail[] {
  const protects = (selector: LabelSelector | undefined, set: Subject): boolean => selects(selector, podLabels(set));
  const lost = old.budgets.filter(
    ({ name, object: { spec } }) => protects(spec.selector, old) && !wanted.budgets.some((each) => each.name === name),
  );
  return lost.length === 0
    ? []
    : [detail('budget', `${listed(lost.map(({ name }) => name))} no longer counts these pods: a drain may evict them`)];
}
