/**
 * The evidence that each stated guarantee needs: scenarios, unless counting decides them. Written independently of the
 * prover, from the tables in docs/reference/guarantees/stated.md.
 */
import { allowedEvictions } from './stated';
import type { Undisturbed } from './scenarios';
import {
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  type EditKind,
  type Problem,
  READY_MAJORITY,
  READY_SELF,
  SEVERAL_BUDGETS,
} from '../cluster/problem';
import type { Stated, SearchedId } from '../manifest/stated';

/** One size of a StatefulSet. The certificate is trusted for the fields that the manifest does not have. */
export interface Sized extends Undisturbed, Pick<Problem, 'budget' | 'budgetAmount' | 'readiness'> {
  readonly quorum?: number;
  readonly minReplicas: number | null;
}

export interface Need {
  readonly scenario: string;
  /** The edit that happens beside the drains, in both orders. */
  readonly beside?: EditKind;
  readonly isCounted?: boolean;
}

const all = (scenarios: readonly string[], isCounted = false): Need[] =>
  scenarios.map((scenario) => ({ scenario, isCounted }));

const stopsYoung = (set: Sized): boolean =>
  set.parallel && set.minReady && set.maxUnavailable > 0 && set.replacesUnavailableFirst;

const rollouts = (set: Sized): string[] => [
  'roll-image',
  'bad-roll-then-fix',
  'rollback',
  ...(stopsYoung(set) ? ['roll-young'] : []),
  ...(set.recreates ? [] : ['canary']),
];

function atOnce({ recreates, replicas, maxUnavailable, maxUnavailableIsPercent }: Sized): number {
  if (recreates) return replicas;
  return Math.max(1, maxUnavailableIsPercent ? Math.floor((replicas * maxUnavailable) / 100) : maxUnavailable);
}

/** With fewer, the remaining pods may lose their readiness too. */
const ifSteady = ({ readiness, peers }: Sized, left: number): number =>
  readiness === READY_SELF || (readiness === READY_MAJORITY && left > peers / 2) ? left : 0;

function leftByUpdate(set: Sized, down: number, changes: number): number {
  const left = set.replicas - atOnce(set);
  if (set.onDelete) return 0;
  if (!set.parallel || set.orderGuard || set.recreates) return left;
  if (stopsYoung(set)) return 0;
  if (set.maxUnavailable === 0) return ifSteady(set, set.replicas - changes - down);
  return set.budgetsFromPartition ? ifSteady(set, left - down) : left;
}

const leftByScaleDown = (set: Sized, size: number, down: number): number =>
  set.parallel && (!set.orderGuard || set.scalesDownFirst) ? ifSteady(set, size - down) : size;

const leftByDrain = (set: Sized, replicas: number): number =>
  set.budget === SEVERAL_BUDGETS
    ? replicas
    : replicas - Math.max(0, Math.min(replicas, allowedEvictions({ ...set, replicas })));

function readyPods({ pods = 0, during = [] }: Stated, set: Sized): Need[] {
  const { replicas, faults, minReplicas, quorum = 0 } = set;
  const lowest = minReplicas ?? Math.max(pods, quorum && Math.floor(quorum / 2) + 1);
  const [smallest, spare] = [
    Math.min(lowest, minReplicas === null ? replicas - 1 : replicas),
    Math.max(lowest, pods + 1),
  ];
  const [updates, scales, drains] = (['update', 'scale-down', 'drain'] as const).map((each) => during.includes(each));
  const need = (scenario: string, left: number, beside?: EditKind): Need => ({
    scenario,
    beside,
    isCounted: (set.readiness === READY_MAJORITY ? ifSteady(set, left) : left) >= pods,
  });
  const drained = (size: number, left: (down: number) => number): number =>
    Math.min(leftByDrain(set, size), left(replicas - leftByDrain(set, size)));
  return [
    ...(updates ? rollouts(set).map((name) => need(name, leftByUpdate(set, faults, name === 'rollback' ? 2 : 1))) : []),
    ...(scales ? [need('scale-down', leftByScaleDown(set, smallest, faults))] : []),
    ...(drains ? [need('drain-each-node', leftByDrain(set, replicas))] : []),
    ...(drains && updates
      ? [
          need(
            'drain-each-node',
            drained(replicas, (down) => leftByUpdate(set, down, 1)),
            EDIT_TEMPLATE,
          ),
        ]
      : []),
    ...(drains && scales && spare < replicas
      ? [
          need(
            'drain-each-node',
            drained(spare, (down) => leftByScaleDown(set, spare, down)),
            EDIT_REPLICAS,
          ),
        ]
      : []),
  ];
}

function canary({ pods = 0 }: Stated, { replicas, partition, minReplicas, onDelete }: Sized): Need[] {
  const reached = replicas - partition;
  const mayComplete = partition > 0 && minReplicas !== null && minReplicas <= reached;
  return [
    ...all(['roll-image', 'bad-roll-then-fix'], !onDelete && reached <= pods),
    ...all(mayComplete ? ['autoscale'] : []),
  ];
}

function orderOfUpdates(_: Stated, set: Sized): Need[] {
  const waitsAbove = set.maxUnavailable === 0 && (set.healthIsAvailability || !set.minReady);
  const isCounted = !set.onDelete && !set.recreates && atOnce(set) === 1 && (!set.parallel || waitsAbove);
  // No step tests the order where no pod has another above it.
  return all(isCounted || set.replicas - set.partition > 1 ? rollouts(set) : ['canary'], isCounted);
}

export const NEEDS: { readonly [id in SearchedId]: (stated: Stated, set: Sized) => Need[] } = {
  'stated/starts-in-order': (_, { replicas }) =>
    all(replicas > 1 ? ['bootstrap', 'scale-up', 'restart-all'] : ['scale-up']),
  'stated/updates-in-order': orderOfUpdates,
  'stated/scales-down-in-order': () => all(['scale-down']),
  'stated/at-least-ready': readyPods,
  'stated/keeps-volumes': (_, { whenScaledDelete, whenDeletedDelete }) =>
    all(
      ['scale-down', 'roll-image', 'delete-and-recreate', 'delete-foreground'],
      !whenScaledDelete && !whenDeletedDelete,
    ),
  'stated/updates-at-most': canary,
  'stated/starts-from-nothing': () => all(['placement', 'bootstrap', 'restart-all']),
};
