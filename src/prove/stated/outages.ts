/** The guarantees about a lost node, zone or cluster, and about node upgrades. ../outages decides them without a search. */
import { type Description, exceptions } from './description';
import { LEFT_UNEVEN, PLACED_EARLIER } from '../caveats/events';
import type { Place } from '../../environment/outages/ground';
import type { Stated } from '../../manifest/stated';
import { nodeUpgrades } from '../outages/node-upgrades';
import { afterLoss, readyNeed, scalesDownEvenly } from '../outages/ready-after-loss';
import { losesAtMost } from '../outages/recovery-point';
import { survives } from '../outages/survives';

/** The lines about pods name no other outage. */
export const lostPlace = ({ outage }: Stated): Place => (outage === 'zone' ? 'zone' : 'node');

const DIRECT = { trials: () => [], worseEnd: 'minReplicas' } as const;

const ABOUT_PLACES: Description = {
  ...DIRECT,
  caveats: (stated, subject) =>
    exceptions(
      PLACED_EARLIER,
      subject.placement.spread.length > 0 && !scalesDownEvenly(subject, lostPlace(stated)) && LEFT_UNEVEN,
    ),
  helpedBy: ['nodesApart', 'zoneSpread', 'moreReplicas'],
};

export const READY_AFTER_LOSS: Description = {
  ...ABOUT_PLACES,
  answer: (stated, subject, manifests) =>
    afterLoss(readyNeed(stated.pods!, subject), lostPlace(stated), subject, manifests),
};

export const SURVIVES: Description = {
  ...ABOUT_PLACES,
  answer: (stated, subject, manifests) => survives(lostPlace(stated), subject, manifests),
};

export const NODE_UPGRADES_FINISH: Description = {
  ...DIRECT,
  answer: (_, subject, manifests) => nodeUpgrades(subject, manifests),
  helpedBy: ['budget'],
};

export const LOSES_AT_MOST: Description = {
  ...DIRECT,
  answer: ({ seconds, outage }, subject, manifests) => losesAtMost(seconds!, outage!, subject, manifests),
  helpedBy: [],
};
