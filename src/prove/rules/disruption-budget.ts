import { flow } from './flow';
import { found, hasServices, metadataYaml, maxReplicas } from './pods';
import type { StaticRule } from './rule';
import { othersSelected } from './workloads';
import { plural } from '../../base/format';
import { repositoryOf } from '../../images/reference';
import type { Diagnostic } from '../../manifest/diagnostic';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, PodDisruptionBudget, StatefulSet } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { selects } from '../../manifest/selector';
import type { Subject } from '../../subject';
import { needsScale, surroundingsOf } from '../../subject/surroundings';

const id = 'hygiene/disruption-budget';
type Budget = ManifestObject<PodDisruptionBudget>;

export const disruptionBudget: StaticRule = {
  id,
  title: 'exactly one PodDisruptionBudget selects the pods, and it allows evictions',
  aboutService: true,
  check: (subject, manifests) => {
    const { budgets } = subject;
    if (budgets.length === 0)
      return maxReplicas(subject, manifests) < 2
        ? unguardedTogether(subject, manifests)
        : unguarded(subject, manifests);
    if (budgets.length > 1) return [several(subject, budgets)];
    return blocks(subject, budgets[0], manifests)
      ? [blocked(subject, budgets[0])]
      : withoutScale(subject, budgets[0], manifests);
  },
};

/** Without a Service among the files, the budget may be in another file as well. */
function unguarded(subject: Subject, manifests: Manifests): Diagnostic[] {
  const idle = idleBudget(subject, manifests);
  if (idle !== undefined) return [misses(subject, idle)];
  // For members that vote, availability/quorum reports the same, with an example.
  if (subject.quorum !== undefined && subject.quorum > 2) return [];
  return hasServices(subject, manifests) ? [missing(subject)] : [];
}

/** A budget that selects no pods, and that is meant for this set: by its name, or because there is no other set. */
function idleBudget(subject: Subject, manifests: Manifests): Budget | undefined {
  const { statefulSets, disruptionBudgets } = nearby(manifests, subject.namespace);
  const isOnly = !statefulSets.some((set) => set !== subject.manifest);
  return disruptionBudgets.find(
    ({ name, object: { spec } }) =>
      (isOnly || name.startsWith(subject.name)) && othersSelected(subject, manifests, spec.selector).length === 0,
  );
}

function misses(subject: Subject, budget: Budget): Diagnostic {
  return {
    rule: id,
    severity: 'warning',
    message:
      `PodDisruptionBudget ${budget.name} selects neither the pods of StatefulSet ${subject.name} nor the pods` +
      ' of any other workload given',
    reason: 'drains of several nodes, as in an upgrade of the cluster, may take away all members at once',
    advice: `write selector: ${flow(subject.manifest.object.spec.selector)}`,
    where: budget.at('spec', 'selector'),
  };
}

const clusterKey = ({ object: { spec } }: ManifestObject<StatefulSet>): string =>
  `${spec.serviceName} ${repositoryOf(spec.template.spec.containers[0]?.image ?? '')}`;

const singlePodSets = perObject(({ statefulSets }: Manifests) =>
  Map.groupBy(
    statefulSets.filter(({ object }) => object.spec.replicas === 1),
    clusterKey,
  ),
);

/** Sets of one pod with the same program and governing Service are one cluster. The first gets the finding. */
function unguardedTogether(subject: Subject, manifests: Manifests): Diagnostic[] {
  const near = nearby(manifests, subject.namespace);
  const sets = singlePodSets(near).get(clusterKey(subject.manifest)) ?? [];
  if (sets.length < 2 || sets[0].name !== subject.name) return [];
  const { serviceName } = subject.manifest.object.spec;
  const matchLabels = subject.services.find(({ name }) => name === serviceName)?.object.spec.selector;
  if (matchLabels === undefined || Object.keys(matchLabels).length === 0) return [];
  const isUnguarded = (set: ManifestObject<StatefulSet>): boolean =>
    selects({ matchLabels }, set.object.spec.template.metadata?.labels ?? {}) &&
    surroundingsOf(set, manifests).budgets.length === 0;
  if (!sets.every(isUnguarded)) return [];
  const finding = missing(subject, serviceName, flow({ matchLabels }));
  return [
    { ...finding, message: `${finding.message} and ${plural(sets.length - 1, 'other')} behind Service ${serviceName}` },
  ];
}

const WITHOUT_SCALE = ['Job', 'CronJob', 'DaemonSet'];

/** disruption/disruption.go:getExpectedScale fails for such a pod, and failSafe then allows no disruption. */
function withoutScale(subject: Subject, budget: Budget, manifests: Manifests): Diagnostic[] {
  const { spec } = budget.object;
  if (!needsScale(spec)) return [];
  const others = othersSelected(subject, manifests, spec.selector).filter(({ kind }) => WITHOUT_SCALE.includes(kind));
  if (others.length === 0) return [];
  const other = `${others[0].kind} ${others[0].name}`;
  const own = subject.manifest.object.spec.selector;
  const isNarrow = !others.some(({ labels }) => selects(own, labels));
  return [
    {
      rule: id,
      severity: 'warning',
      message:
        `PodDisruptionBudget ${budget.name} of StatefulSet ${subject.name} also selects the pods of ${other},` +
        ' and allows no eviction while one of them exists',
      reason: 'their controller "does not implement the scale subresource", so a drain waits, even for a completed pod',
      advice: isNarrow
        ? `write selector: ${flow(own)} in the PodDisruptionBudget`
        : `give the pods of ${other} labels that the PodDisruptionBudget does not select`,
      where: budget.at('spec', 'selector'),
    },
  ];
}

function missing(
  subject: Subject,
  name = subject.name,
  selector = flow(subject.manifest.object.spec.selector),
): Diagnostic {
  return found(id, subject, ['metadata', 'name'], {
    severity: 'warning',
    message: `no PodDisruptionBudget among the files given selects the pods of StatefulSet ${subject.name}`,
    reason: 'drains of several nodes, as in an upgrade of the cluster, may take away all members at once',
    advice:
      `add {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: ${metadataYaml(subject, name)},` +
      ` spec: {maxUnavailable: 1, selector: ${selector}}}`,
  });
}

/** registry/core/pod/storage/eviction.go:EvictionREST.Create. */
function several(subject: Subject, budgets: readonly Budget[]): Diagnostic {
  const names = budgets.map(({ name }) => name).join(' and ');
  return {
    rule: id,
    severity: 'error',
    message: `the pods of StatefulSet ${subject.name} have more than one PodDisruptionBudget: ${names}`,
    reason: 'the API server answers every eviction of such a pod with an error, so no node with one can be drained',
    advice: howToUnblock(budgets),
    where: budgets[1].at('spec', 'selector'),
  };
}

/** The number of a budget, and its field. */
function limitOf({ object: { spec } }: Budget): { readonly field: string; readonly limit?: number | string } {
  const field = spec.maxUnavailable !== undefined ? 'maxUnavailable' : 'minAvailable';
  const limit = spec[field];
  return { field, ...(limit === undefined ? {} : { limit }) };
}

/** Why a budget allows no eviction. */
export function whyBlocked(budget: Budget): string {
  const { field, limit } = limitOf(budget);
  if (limit === undefined) return 'it has neither minAvailable nor maxUnavailable';
  const isRounded = field === 'minAvailable' && typeof limit === 'string' && limit !== '100%';
  return `${field} is ${limit}${isRounded ? ', which is rounded up to all pods' : ''}`;
}

/** The change after which these budgets allow an eviction. */
export function howToUnblock(budgets: readonly Budget[]): string {
  if (budgets.length > 1) return 'keep one of them, or let their selectors exclude each other';
  const { field, limit } = limitOf(budgets[0]);
  return `write maxUnavailable: 1${limit === undefined ? '' : ` instead of ${field}: ${limit}`}`;
}

function blocked(subject: Subject, budget: Budget): Diagnostic {
  return {
    rule: id,
    severity: 'warning',
    message:
      `PodDisruptionBudget ${budget.name} never lets a pod of StatefulSet ${subject.name} go:` +
      ` ${whyBlocked(budget)}`,
    reason: 'a drain of any node with such a pod waits until the pod is deleted by hand',
    advice: howToUnblock([budget]),
    where: budget.at('spec', limitOf(budget).field),
  };
}

/**
 * Whether no disruption is allowed even when all pods are healthy. Percentages are rounded up, and a budget without a
 * number expects no pods and allows nothing (disruption/disruption.go:getExpectedPodCount, updatePdbStatus).
 */
function blocks(subject: Subject, { object: { spec } }: Budget, manifests: Manifests): boolean {
  const expected = expectedPods(subject, spec.selector, manifests);
  if (expected === 0) return false;
  if (spec.maxUnavailable !== undefined) return scaled(spec.maxUnavailable, 100) === 0;
  if (spec.minAvailable === undefined) return true;
  return spec.minAvailable === '100%' || (Number.isFinite(expected) && scaled(spec.minAvailable, expected) >= expected);
}

/** The budget may count other pods too. Where their number is unknown, it is unlimited. */
function expectedPods(
  subject: Subject,
  selector: PodDisruptionBudget['spec']['selector'],
  manifests: Manifests,
): number {
  return othersSelected(subject, manifests, selector).reduce(
    (sum, { replicas = Infinity }) => sum + replicas,
    maxReplicas(subject, manifests),
  );
}

/** A number, or a percentage of the expected pods, rounded up. The API server accepts nothing else. */
const scaled = (limit: number | string, expected: number): number =>
  typeof limit === 'number' ? limit : Math.ceil((Number.parseInt(limit, 10) * expected) / 100);
