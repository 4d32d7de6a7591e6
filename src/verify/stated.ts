/** The scenarios of stated guarantees, written independently of the prover from docs/reference/guarantees/stated.md. */
import type { Claim, SetFields } from './certificate';
import { type Scenario, SCENARIOS, type Undisturbed } from './scenarios';
import {
  EDIT_DRAIN_ANY_NODE,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  MAX_UNAVAILABLE,
  MAX_UNAVAILABLE_PERCENT,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  NO_BUDGET,
  type Problem,
} from '../cluster/problem';
import { readStated, type Stated } from '../manifest/stated';

const FIVE = 5;

const scaled = ({ replicas }: Undisturbed, ...counts: readonly number[]): Partial<Problem> => ({
  slots: Math.max(replicas, ...counts),
  edits: counts.map((argument) => ({ kind: EDIT_REPLICAS, argument })),
});

function scaleDowns({ id, pods = 0 }: Stated, base: Undisturbed, { minReplicas }: SetFields): Partial<Problem>[] {
  const { replicas, voters } = base;
  if (id === 'stated/keeps-volumes') return [scaled(base, replicas - 1), scaled(base, replicas - 2)];
  if (id === 'stated/scales-down-in-order')
    return [replicas < 3 ? scaled(base, replicas + 2, replicas) : scaled(base, replicas - 2)];
  if (minReplicas !== null)
    return [minReplicas < replicas ? scaled(base, minReplicas) : scaled(base, replicas + 1, replicas)];
  const majority = Math.floor((voters || replicas) / 2) + 1;
  return [pods, Math.max(pods, majority)].map((lowest) => scaled(base, Math.min(lowest, replicas - 1)));
}

export function allowedEvictions({
  budget,
  budgetAmount,
  replicas,
}: Pick<Problem, 'budget' | 'budgetAmount' | 'replicas'>): number {
  if (budget === NO_BUDGET) return replicas;
  const isPercent = budget === MIN_AVAILABLE_PERCENT || budget === MAX_UNAVAILABLE_PERCENT;
  const pods = isPercent ? Math.ceil((replicas * budgetAmount) / 100) : budgetAmount;
  return budget === MIN_AVAILABLE || budget === MIN_AVAILABLE_PERCENT ? replicas - pods : pods;
}

/** A proof needs one drain more than the budget allows evictions. Five pods stand for more if it allows one. */
function drains(
  pods: number,
  base: Undisturbed,
  set: SetFields,
  { verdict }: Claim,
  problem: Problem,
): Partial<Problem> {
  const allowed = allowedEvictions(problem);
  const length = verdict === 'PROVED' ? allowed + 1 : problem.edits.length;
  const isCutOff = verdict === 'PROVED' && base.replicas < set.replicas;
  const isSpared = problem.budget === MAX_UNAVAILABLE && allowed === 1 && pods < set.replicas;
  return {
    nodes: true,
    faults: 0,
    edits: Array.from({ length }, () => ({ kind: EDIT_DRAIN_ANY_NODE, argument: 0 })),
    statedPods: isCutOff ? (isSpared ? FIVE - 1 : Infinity) : pods,
  };
}

/** The drains before or after the other edit. A proof needs as many as the budget allows, or as would break it. */
function drainsBeside(
  { pods = 0, during = [] }: Stated,
  base: Undisturbed,
  set: SetFields,
  { verdict }: Claim,
  problem: Problem,
): Partial<Problem>[] {
  const { replicas, voters } = base;
  const lowest = set.minReplicas === null ? [0, Math.floor((voters || replicas) / 2) + 1] : [set.minReplicas];
  const sizes = during.includes('scale-down') ? lowest.map((size) => Math.max(size, pods + 1)) : [];
  const others = [
    ...(during.includes('update') ? [{ kind: EDIT_TEMPLATE, argument: 1, size: replicas }] : []),
    ...sizes.map((size) => ({ kind: EDIT_REPLICAS, argument: size, size })),
  ];
  return others.flatMap(({ size, ...other }) => {
    const evicted = replicas - size + Math.min(size, allowedEvictions({ ...problem, replicas: size }));
    const length =
      verdict === 'PROVED' ? Math.max(1, Math.min(evicted, replicas - pods + 1)) : problem.edits.length - 1;
    const all = Array.from({ length }, () => ({ kind: EDIT_DRAIN_ANY_NODE, argument: 0 }));
    const common = { nodes: true, faults: 0, templates: other.kind === EDIT_TEMPLATE ? 2 : 1 };
    return [
      { ...common, edits: [...all, other] },
      { ...common, edits: [other, ...all] },
    ];
  });
}

/** The autoscaler goes to its minimum and back during a canary. */
const scaledInCanary = ({ replicas }: Undisturbed, { minReplicas }: SetFields): Partial<Problem> => ({
  templates: 2,
  edits: [
    { kind: EDIT_TEMPLATE, argument: 1 },
    { kind: EDIT_REPLICAS, argument: minReplicas ?? replicas },
    { kind: EDIT_REPLICAS, argument: replicas },
  ],
});

/** It allows no problem unless the manifest states the guarantee. */
export function statedScenario(set: SetFields, claim: Claim, problem: Problem): Scenario | undefined {
  const { scenario, guarantee, verdict } = claim;
  const ordinary = SCENARIOS.get(scenario);
  if (ordinary === undefined) return undefined;
  const lines = readStated(set.stated ?? '').stated.filter(({ id }) => id === guarantee);
  const isDrain = scenario === 'drain-each-node';

  function variants(stated: Stated, base: Undisturbed): readonly Partial<Problem>[] {
    if (isDrain && problem.edits.every(({ kind }) => kind === EDIT_DRAIN_ANY_NODE))
      return [drains(stated.pods ?? 0, base, set, claim, problem)];
    // A guarantee with a number has no cut-off.
    if (stated.pods !== undefined && ![set.replicas, ...others].includes(base.replicas)) return [];
    if (isDrain) return drainsBeside(stated, base, set, claim, problem);
    if (scenario === 'autoscale') return [scaledInCanary(base, set)];
    return scenario === 'scale-down' ? scaleDowns(stated, base, set) : ordinary!.differs(base, set, verdict);
  }

  const others =
    verdict === 'REFUTED' || problem.statedPods !== undefined
      ? [set.minReplicas ?? Math.max(1, set.replicas), set.maxReplicas ?? set.replicas]
      : [];
  return {
    replicas: (replicas, faults) =>
      [replicas, ...others].flatMap((count) => ordinary.replicas?.(count, faults) ?? count),
    differs: (base) =>
      lines.flatMap((stated) => variants(stated, base).map((each) => ({ statedPods: stated.pods, ...each }))),
  };
}
