/** The lag of a PostgreSQL that follows another. The refusals of its leader say why it does not follow. */
import { inFront } from './in-front';
import { FOLLOWER_MAX_LAG, FOLLOWING_ANNOTATION, readFollows, takesNoWrites } from '../../manifest/follows';
import { annotationOf } from '../../manifest/metadata';
import { durationText } from '../../manifest/stated';
import type { LiveObjects } from '../live/objects';
import { hasPatroni, isPatroniPrimary, isStandbyCluster, timeOfInput } from '../live/patroni';

import type { Workload } from '../live/workload';
import type { Findings } from '../report';

/** In seconds. The leader reports every 20. */
const OLDEST_REPORT = 120;

export function withFollower(live: LiveObjects, workload: Workload, found: Findings): Findings {
  if (live.applied.length > 0 || !hasPatroni(workload)) return found;
  const raw = workload.object ?? {};
  const follows = readFollows(raw);
  if (!takesNoWrites({ raw })) {
    if (!isStandbyCluster(live, workload) || found.state !== 'SETTLED') return found;
    if (follows.takeover !== undefined)
      return { ...found, state: 'MOVES', what: 'waits for its takeover, and takes no writes yet' };
    return inFront(live, workload, found, {
      what: 'takes no writes, because it is still a follower',
      why: [
        'a takeover ends within a minute, if its former source follows it. The removal of follows alone promotes nobody',
      ],
      steps: [
        { words: 'let the former source follow this database. If that is lost, write takeover: Takeover.AFTER_LOSS' },
      ],
    });
  }
  const source = follows.database ?? follows.place;
  const report = workload.pods.filter(isPatroniPrimary).map((pod) => annotationOf(pod, FOLLOWING_ANNOTATION))[0];
  const [at, lag] =
    /^at=(\d+) lag=(\d+)$/
      .exec(report ?? '')
      ?.slice(1)
      .map(Number) ?? [];
  const isKnown = at !== undefined && timeOfInput(live, workload) - at < OLDEST_REPORT;
  const what = isKnown
    ? `is ${lag === 0 ? '0 seconds' : durationText(lag)} behind ${source}`
    : `has not said lately how far it is behind ${source}`;
  if (found.state !== 'SETTLED') return { ...found, why: [...(found.why ?? []), `it ${what}`] };
  const state = !isKnown ? 'UNDECIDED' : lag > FOLLOWER_MAX_LAG ? 'MOVES' : 'SETTLED';
  return { ...found, state, what: `has all pods ready, and ${what}` };
}
