import { flow } from './flow';
import { found, hasServices, metadataYaml, maxReplicas } from './pods';
import type { StaticRule } from './rule';
import { othersSelected } from './workloads';
import type { Diagnostic } from '../../manifest/diagnostic';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, PodDisruptionBudget } from '../../manifest/objects';
import type { Subject } from '../../subject';

const id = 'hygiene/disruption-budget';
type Budget = ManifestObject<PodDisruptionBudget>;

export const disruptionBudget: StaticRule = {
  id,
  title: 'exactly one PodDisruptionBudget selects the pods, and it allows evictions',
  aboutService: true,
  check: (subject, manifests) => {
    const { budgets } = subject;
    if (budgets.length === 0) return maxReplicas(subject, manifests) < 2 ? [] : unguarded(subject, manifests);
    if (budgets.length > 1) return [several(subject, budgets)];
    return blocks(subject, budgets[0], manifests) ? [blocked(subject, budgets[0])] : [];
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
      `PodDisruptionBudget ${budget.name} selects neither the pods of StatefulSet ${subject.name} nor those of` +
      ' any other workload given',
    reason: 'drains of several nodes, as in an upgrade of the cluster, may take away all members at once',
    advice: `write selector: ${flow(subject.manifest.object.spec.selector)}`,
    where: budget.at('spec', 'selector'),
  };
}

function missing(subject: Subject): Diagnostic {
  const selector = flow(subject.manifest.object.spec.selector);
  return found(id, subject, ['metadata', 'name'], {
    severity: 'warning',
    message: `no PodDisruptionBudget among the files given selects the pods of StatefulSet ${subject.name}`,
    reason: 'drains of several nodes, as in an upgrade of the cluster, may take away all members at once',
    advice:
      `add {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: ${metadataYaml(subject, subject.name)},` +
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
