/** The caveats that leave no tick. */
import { type Caveat, caveatIf } from './caveat';
import { DRAIN_ENDS, DRAIN_SPARES, NODE_UPGRADES } from './conditions/condition';
import { serviceOfReadyPeers } from './conditions/namespace';
import { areProved, strandsPod } from './events';
import { mayLackRoomToGrow } from './room-to-grow';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import { STATED_IDS } from '../../manifest/stated';
import type { Subject } from '../../subject';
import { SHARED } from '../question/guarantees/availability';
import type { Cell, DataFate } from '../report';
import { mayStopAll } from '../facts/evictions';

/** The findings of the rules and the scenarios about a StatefulSet. */
export interface Found {
  readonly cells: readonly Cell[];
  /** Whether a rule has found something that may keep the pods from starting. */
  readonly mayNotStart?: boolean;
  readonly data?: DataFate;
  /** The finding because of which nothing was explored. */
  readonly obstacle?: Diagnostic;
}

const STARTS = 'stated/starts-from-nothing';

const NEED_PODS = [
  STARTS,
  NODE_UPGRADES,
  'placement/schedulable',
  'storage/binds',
  'network/peers',
  'boot/completes',
  'boot/restarts',
  'rollout/converges',
  'rollout/recovers',
];

const doubtsNewPods = ({ guarantee, scenario, verdict }: Cell): boolean =>
  ['placement/schedulable', 'storage/binds'].includes(guarantee) &&
  ['placement', 'scale-up'].includes(scenario) &&
  verdict !== 'PROVED';

export function doubtsOf(
  subject: Subject,
  manifests: Manifests,
  { cells, mayNotStart, data, obstacle }: Found,
): Caveat[] {
  const isLost = data === 'lost' || data === 'claim not mounted';
  const [leftOut] = subject.notDecided;
  const hasService = areProved(cells.filter(({ guarantee }) => guarantee === 'network/governing-service'));
  const lacksRoom = mayLackRoomToGrow(subject, manifests) || cells.some(doubtsNewPods);
  const restarts = areProved(cells.filter(({ guarantee }) => guarantee === 'boot/restarts'));
  return [
    ...caveatIf('no tick', STATED_IDS, obstacle?.message, { doubtsRun: () => true }),
    ...caveatIf(
      'no tick',
      STATED_IDS.filter((id) => id !== STARTS),
      cells.some(strandsPod) && 'a pod gets no node or no volume',
      { doubtsRun: () => true },
    ),
    // Readers take a guarantee about PVCs for a guarantee about data.
    ...caveatIf(
      'no tick',
      ['storage/sticky', 'storage/single-writer', 'storage/kept', ...(isLost ? ['stated/keeps-volumes'] : [])],
      (isLost || data === 'not known') && `the data ${isLost ? 'are not' : 'may not be'} on the PVCs`,
    ),
    ...caveatIf('no tick', NEED_PODS, mayNotStart && 'another finding may keep the pods from starting'),
    ...caveatIf(
      'no tick',
      [...NEED_PODS, ...DRAIN_ENDS, ...DRAIN_SPARES],
      leftOut && `the model leaves out ${leftOut}`,
    ),
    ...caveatIf(
      'no tick',
      ['network/peers'],
      (!hasService || serviceOfReadyPeers(subject) !== undefined) && 'no Service is known to lead to all peers',
    ),
    ...caveatIf('no tick', ['drain stated/at-least-ready'], subject.sharesBudget && SHARED, {
      doubtsRun: ({ scenario }) => scenario === 'drain-each-node',
    }),
    ...caveatIf('no tick', [NODE_UPGRADES], subject.sharesBudget && SHARED),
    ...caveatIf('no tick', [NODE_UPGRADES], mayStopAll(subject) && !restarts && NO_RESTART),
    ...caveatIf('no tick', ['scale-up rollout/converges'], lacksRoom && NO_ROOM_TO_GROW, { limit: {} }),
    // This caveat takes no tick away: it is about counterexamples alone.
    ...caveatIf('no tick', [], lacksRoom && 'it breaks with more pods, for which the cluster may lack room', {
      doubtsRun: ({ addsPods = false }) => addsPods,
    }),
  ];
}

const NO_RESTART = 'drains can stop the pods that the other pods need, and a restart of all pods is not proved';
const NO_ROOM_TO_GROW = 'the nodes, volumes or quota may have no room for two more pods';
