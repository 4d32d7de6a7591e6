/** The guarantees about a lost node, zone or cluster, and about node upgrades: the facts that each of them needs. */
import { type Description, exceptions } from './description';
import type { Stated } from '../../manifest/stated';
import type { Subject } from '../../subject';
import { fewestPods, scalesDownEvenly } from '../../subject/fullest';
import { LEFT_UNEVEN, PLACED_EARLIER } from '../caveats/events';
import { lostPlace, type Question } from '../facts/fact';
import { outcomeAfter } from '../losses';
import type { FactName } from '../evidence';

const DIRECT = { trials: () => [], worseEnd: 'minReplicas' } as const;

const ofThePast = (stated: Stated, subject: Subject) =>
  exceptions(
    PLACED_EARLIER,
    subject.placement.spread.length > 0 && !scalesDownEvenly(subject, lostPlace(stated)) && LEFT_UNEVEN,
  );

const PLACING = ['nodesApart', 'zoneSpread', 'waitForPods', 'moreReplicas'] as const;

/** Fewer pods after the same outage, and then the pods after the loss of a node. */
function withFewerPods(
  { pods = Infinity, outage }: Stated,
  subject: Subject,
  lost: (line: Stated) => number,
): Stated[] {
  return [outage!, ...(outage === 'zone' ? ['node' as const] : [])].flatMap((each) => {
    const one: Stated = { id: 'stated/ready-after-loss', pods: 1, outage: each };
    const left = Math.min(fewestPods(subject) - lost(one), each === outage ? pods - 1 : pods);
    return left >= 1 ? [{ ...one, pods: left }] : [];
  });
}

export const READY_AFTER_LOSS: Description = {
  ...DIRECT,
  needs: () => ['replicas', 'placement'],
  caveats: ofThePast,
  helpedBy: PLACING,
  weaker: withFewerPods,
};

export const SURVIVES: Description = {
  ...DIRECT,
  needs: () => ['replicas', 'placement', 'failover', 'copies', 'volumes', 'settings', 'clients'],
  caveats: ofThePast,
  helpedBy: PLACING,
  weaker(stated, subject, lost) {
    const counts = withFewerPods(stated, subject, lost);
    const ofNode: Stated[] = stated.outage === 'zone' ? [{ ...stated, outage: 'node' }] : [];
    const isSame = ({ outage }: Stated): boolean => outage === stated.outage;
    return [...counts.filter(isSame), ...ofNode, ...counts.filter((each) => !isSame(each))];
  },
};

export const NODE_UPGRADES_FINISH: Description = {
  ...DIRECT,
  needs: () => ['evictions', 'moves', 'deadline', 'volumes'],
  caveats: (stated, subject) =>
    subject.placement.spread.length > 0 ? ofThePast({ ...stated, outage: 'zone' }, subject) : [],
  helpedBy: ['budget'],
};

/** Another server, the volume or a backup keeps the writes. */
function needsOfRecoveryPoint({ stated: { outage }, subject, manifests }: Question): FactName[] {
  const outcome = outcomeAfter(outage!, subject, manifests);
  if (outcome === undefined) return ['copies'];
  if (outcome.writes !== 'kept') return ['settings', 'store', 'backups'];
  const needsPlaces = outcome.keptBy === 'copies' && outage !== 'volume';
  return ['settings', 'copies', 'volumes', ...(needsPlaces ? (['placement'] as const) : [])];
}

const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];
/** Each leaves time for the backup itself after a usual schedule. */
const USUAL_TIMES = [
  2 * MINUTE,
  5 * MINUTE,
  15 * MINUTE,
  HOUR,
  2 * HOUR,
  8 * HOUR,
  14 * HOUR,
  26 * HOUR,
  50 * HOUR,
  8 * DAY,
  15 * DAY,
  32 * DAY,
];

export const LOSES_AT_MOST: Description = {
  ...DIRECT,
  needs: needsOfRecoveryPoint,
  restsOnServers: true,
  caveats: (stated, subject) =>
    subject.replicas > 1 && (stated.outage === 'node' || stated.outage === 'zone') ? ofThePast(stated, subject) : [],
  helpedBy: [],
  weaker: (stated) => [
    ...USUAL_TIMES.filter((seconds) => seconds > stated.seconds!).map((seconds) => ({ ...stated, seconds })),
    ...(['zone', 'node', 'volume'] as const)
      .slice(['cluster', 'zone', 'node', 'volume'].indexOf(stated.outage!))
      .map((outage) => ({ ...stated, outage })),
  ],
};
