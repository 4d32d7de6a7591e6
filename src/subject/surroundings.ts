import {
  MAX_UNAVAILABLE,
  MAX_UNAVAILABLE_PERCENT,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  type Names,
  NAMES_NEVER,
  NAMES_PUBLISHED,
  NAMES_WHEN_READY,
  NO_BUDGET,
  type Problem,
  SEVERAL_BUDGETS,
} from '../cluster/problem';
import type { LabelSelector } from '../manifest/api/types';
import { nearby } from '../manifest/nearby';
import type {
  HorizontalPodAutoscaler,
  ManifestObject,
  Manifests,
  PodDisruptionBudget,
  Service,
  StatefulSet,
  WrittenObject,
} from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { scales } from '../manifest/scale-target';
import { serviceSelector, serviceSelects } from '../manifest/selector';
import { labelIndex, selectorIndex } from '../manifest/selector-index';
import { podLabels } from '../manifest/workloads';

/** The objects around a set that affect its pods: Services, budgets and an autoscaler. */
export interface Surroundings {
  readonly services: readonly ManifestObject<Service>[];
  readonly budgets: readonly ManifestObject<PodDisruptionBudget>[];
  readonly autoscaler?: ManifestObject<HorizontalPodAutoscaler>;
  /**
   * Whether one of the budgets also counts pods of another workload, so that this set alone does not decide evictions.
   */
  readonly sharesBudget: boolean;
  /** Whether a budget allows no eviction while a CronJob has a pod. The model has no such pods. */
  readonly isBlockedByCronJob: boolean;
}

const templateLabels = (set: ManifestObject<StatefulSet>) => set.object.spec.template.metadata?.labels;

/** Whether a Service has no virtual address, so that its name resolves to the addresses of the pods. */
export const isHeadless = ({ object: { spec } }: ManifestObject<Service>): boolean =>
  spec.type === 'ClusterIP' && spec.clusterIP === 'None';

const budgetIndex = perObject(({ disruptionBudgets }: Manifests) =>
  selectorIndex(disruptionBudgets, ({ object: { spec } }) => spec.selector),
);

const serviceIndex = perObject(({ services }: Manifests) =>
  selectorIndex(services, ({ object: { spec } }) => serviceSelector(spec.selector)),
);

export const servicesSelecting = (set: ManifestObject<StatefulSet>, manifests: Manifests): ManifestObject<Service>[] =>
  serviceIndex(nearby(manifests, set.namespace))(templateLabels(set));

/** The objects with `spec.template`, also custom resources, by the labels of their pods. */
const workloadIndex = perObject(({ statefulSets, others }: Manifests) => {
  const workloads = [...statefulSets, ...others]
    .filter(({ kind, hasTemplate }) => hasTemplate !== false && kind !== 'Pod' && kind !== 'CronJob')
    .filter(({ raw }) => Object.keys(podLabels(raw)).length > 0);
  return labelIndex(workloads, ({ raw }) => podLabels(raw));
});

const cronJobIndex = perObject(({ others }: Manifests) =>
  labelIndex(
    others.filter(({ kind }) => kind === 'CronJob'),
    ({ raw }) => podLabels(raw),
  ),
);

const barePodIndex = perObject(({ others }: Manifests) =>
  labelIndex(
    others.filter(({ kind }) => kind === 'Pod'),
    ({ raw }) => podLabels(raw),
  ),
);

/** The objects of one namespace whose pods a selector selects: workloads, custom resources, CronJobs and bare Pods. */
export const podOwnersSelected = (near: Manifests, selector: LabelSelector | undefined): WrittenObject[] =>
  [workloadIndex, cronJobIndex, barePodIndex].flatMap((index) => index(near)(selector));

/** Whether a budget asks the controller of each pod for its replicas (disruption/disruption.go:getExpectedPodCount). */
export const needsScale = ({ maxUnavailable, minAvailable }: PodDisruptionBudget['spec']): boolean =>
  maxUnavailable !== undefined || typeof minAvailable === 'string';

/** Whether a Service selects the pods of this set, and as far as the files show no others. */
export const selectsOnly = (
  set: ManifestObject<StatefulSet>,
  manifests: Manifests,
  selector: Service['spec']['selector'],
): boolean =>
  serviceSelects(selector, templateLabels(set)) &&
  workloadIndex(nearby(manifests, set.namespace))(serviceSelector(selector)).every((workload) => workload === set);

export const autoscalersOf = (
  set: ManifestObject<StatefulSet>,
  manifests: Manifests,
): ManifestObject<HorizontalPodAutoscaler>[] =>
  nearby(manifests, set.namespace).autoscalers.filter((autoscaler) => scales(autoscaler, set));

/** The Services of its namespace, the budgets that select its pods, and the autoscaler that scales it. */
export function surroundingsOf(set: ManifestObject<StatefulSet>, manifests: Manifests): Surroundings {
  const near = nearby(manifests, set.namespace);
  const [autoscaler] = autoscalersOf(set, manifests);
  const budgets = budgetIndex(near)(templateLabels(set));
  return {
    services: near.services,
    budgets,
    sharesBudget: budgets.some(({ object: { spec } }) =>
      workloadIndex(near)(spec.selector).some(({ kind, name }) => kind !== set.kind || name !== set.name),
    ),
    isBlockedByCronJob: budgets.some(
      ({ object: { spec } }) => needsScale(spec) && cronJobIndex(near)(spec.selector).length > 0,
    ),
    autoscaler,
  };
}

/**
 * Which names of the pods resolve. A governing Service that is not among the files is assumed to be correct; a static
 * rule reports that it is missing.
 */
export function namesIn(set: ManifestObject<StatefulSet>, services: readonly ManifestObject<Service>[]): Names {
  const { serviceName = '' } = set.object.spec;
  if (serviceName === '') return NAMES_NEVER;
  const service = services.find(({ name }) => name === serviceName);
  if (service === undefined) return NAMES_PUBLISHED;
  const { clusterIP, selector, publishNotReadyAddresses } = service.object.spec;
  const hasSelector = selector !== undefined && Object.keys(selector).length > 0;
  // Without a selector, the endpoints are managed externally.
  if (!hasSelector) return NAMES_PUBLISHED;
  if (clusterIP !== 'None' || !serviceSelects(selector, templateLabels(set))) return NAMES_NEVER;
  return publishNotReadyAddresses === true ? NAMES_PUBLISHED : NAMES_WHEN_READY;
}

export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
export const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';

/** Which names resolve if each pod has a Service of its own. Undefined if one has none. */
export function ownServicesIn(
  { name, object: { spec } }: ManifestObject<StatefulSet>,
  services: readonly ManifestObject<Service>[],
): Names | undefined {
  const own = services
    .map(({ object: service }) => service.spec)
    .filter(({ selector }) => selector?.[POD_NAME_LABEL]?.startsWith(`${name}-`));
  const first = spec.ordinals?.start ?? 0;
  const ordinals = own.map(({ selector }) => Number(selector![POD_NAME_LABEL].slice(name.length + 1)));
  const named = new Set(ordinals.filter((ordinal) => ordinal >= first && ordinal < first + spec.replicas));
  if (named.size === 0 || named.size < spec.replicas) return undefined;
  return own.some((service) => service.publishNotReadyAddresses === true) ? NAMES_PUBLISHED : NAMES_WHEN_READY;
}

/**
 * The budget that limits evictions (policy/v1 PodDisruptionBudget). A budget without minAvailable and maxUnavailable
 * allows no eviction, because it expects no pods (disruption.go:updatePdbStatus).
 */
export function budgetIn(
  budgets: readonly ManifestObject<PodDisruptionBudget>[],
): Pick<Problem, 'budget' | 'budgetAmount' | 'evictsUnhealthy'> {
  if (budgets.length > 1) return { budget: SEVERAL_BUDGETS, budgetAmount: 0, evictsUnhealthy: false };
  if (budgets.length === 0) return { budget: NO_BUDGET, budgetAmount: 0, evictsUnhealthy: false };
  const { minAvailable, maxUnavailable, unhealthyPodEvictionPolicy } = budgets[0].object.spec;
  const amount = maxUnavailable ?? minAvailable ?? 0;
  const isPercent = typeof amount === 'string';
  const minimum = isPercent ? MIN_AVAILABLE_PERCENT : MIN_AVAILABLE;
  const maximum = isPercent ? MAX_UNAVAILABLE_PERCENT : MAX_UNAVAILABLE;
  const budget = maxUnavailable === undefined && minAvailable !== undefined ? minimum : maximum;
  return {
    budget,
    budgetAmount: Number.parseInt(String(amount), 10),
    evictsUnhealthy: unhealthyPodEvictionPolicy === 'AlwaysAllow',
  };
}
