/** The scenarios that test a stated guarantee. src/verify/stated.ts derives them independently. */
import { fewDrained, fewerNodes, isUnrestricted, mostEvicted } from './fewer';
import { edit, type Scenario, SCENARIOS } from './scenarios';
import { EDIT_DRAIN_ANY_NODE, EDIT_REPLICAS, EDIT_TEMPLATE, type Problem } from '../../cluster/problem';
import type { Operation, Stated } from '../../manifest/stated';
import type { Traits } from '../../subject/traits';

const named = (name: string): Scenario => SCENARIOS.find((scenario) => scenario.name === name)!;

const UPDATES = ['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary'].map(named);

/** The ordinary scenario lets five pods stand for all. */
const WHOLE_ROLLBACK: Scenario = {
  ...named('rollback'),
  change: () => ({ templates: 2, edits: [edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 0)] }),
};

const scaledTo = (...counts: readonly number[]): Scenario => ({
  name: 'scale-down',
  title: `the StatefulSet is scaled to ${counts.join(', and then to ')}`,
  isExact: true,
  change: ({ replicas }) => ({
    slots: Math.max(replicas, ...counts),
    edits: counts.map((count) => edit(EDIT_REPLICAS, count)),
  }),
});

/** Enough drains to take one pod more than the budget allows, or than the guarantee can spare. */
function drained(set: Traits, pods: number): Partial<Problem> {
  const [allowed, spare] = [Math.max(0, mostEvicted(set.problem)), Math.max(0, set.replicas - pods)];
  const fewer = allowed === 1 && spare > 0 ? fewDrained(set) : {};
  return {
    nodes: true,
    placement: isUnrestricted(set.placement) ? fewerNodes(set.placement, 2) : set.placement,
    ...fewer,
    statedPods: fewer.replicas === undefined ? pods : fewer.replicas - 1,
    faults: 0,
    edits: Array.from({ length: Math.min(allowed, spare) + 1 }, () => edit(EDIT_DRAIN_ANY_NODE)),
  };
}

/** The lowest size to which a guarantee of so many ready pods covers a scale-down. */
export const lowestSize = (pods: number, { quorum, autoscales }: Traits): number =>
  autoscales?.minReplicas ?? Math.max(pods, quorum === undefined ? 0 : Math.floor(quorum / 2) + 1);

function disruptions(operation: Operation, pods: number, traits: Traits): Scenario[] {
  const { replicas, autoscales } = traits;
  if (operation === 'update') return UPDATES.map((each) => (each.name === 'rollback' ? WHOLE_ROLLBACK : each));
  if (operation === 'drain') return [{ ...named('drain-each-node'), change: (set) => drained(set, pods) }];
  const lowest = lowestSize(pods, traits);
  if (lowest < replicas) return [scaledTo(lowest)];
  return [autoscales === undefined ? scaledTo(replicas - 1) : scaledTo(replicas + 1, replicas)];
}

function scenariosOf({ id, pods = 0, during = [] }: Stated, set: Traits): Scenario[] {
  const { replicas } = set;
  switch (id) {
    case 'stated/starts-in-order':
      return ['bootstrap', 'scale-up', 'restart-all'].map(named);
    case 'stated/updates-in-order':
      return UPDATES;
    case 'stated/scales-down-in-order':
      // It takes two pods to show an order.
      return [replicas > 2 ? scaledTo(replicas - 2) : scaledTo(replicas + 2, replicas)];
    case 'stated/at-least-ready':
      return during.flatMap((operation) => disruptions(operation, pods, set));
    case 'stated/keeps-volumes':
      return [
        replicas > 2 ? named('scale-down') : scaledTo(replicas - 1),
        ...['roll-image', 'delete-and-recreate', 'delete-foreground'].map(named),
      ];
    case 'stated/updates-at-most':
      return ['roll-image', 'bad-roll-then-fix'].map(named);
    case 'stated/starts-from-nothing':
      return ['placement', 'bootstrap', 'restart-all'].map((name) => ({ ...named(name), converges: id }));
  }
}

export function statedScenarios(stated: Stated, set: Traits): Scenario[] {
  const { id, pods: statedPods } = stated;
  return scenariosOf(stated, set)
    .filter(({ concerns, excludes }) => concerns?.(set) !== false && excludes?.(set) === undefined)
    .map((scenario): Scenario => ({
      ...scenario,
      tests: [id],
      ...(statedPods !== undefined && {
        isExact: true,
        change: (each, faults) => ({ statedPods, ...scenario.change(each, faults) }),
      }),
    }));
}
