/** Containers that were killed lately, and run again. No cause names them, and the same load kills them again. */
import { STALLED_VOLUME } from '../../refusals/servers';
import { readRefusal } from '../../refusals/read';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import type { Sentence } from '../../manifest/diagnostic';
import { objectName, annotationOf } from '../../manifest/metadata';
import { causeOf, contextOf } from '../causes';
import type { ExistingPod } from '../causes/cause';
import { cacheRemedy } from '../causes/full-cache';
import { PATIENCE } from '../live/clock';
import type { LiveObjects } from '../live/objects';
import { isServerSet } from '../live/own-pods';
import { containerText, type LiveContainer, liveContainers } from '../live/pod';
import { durationText, secondsIn } from '../live/time';
import type { Workload } from '../live/workload';
import { type Findings, TROUBLED } from '../report';

interface Kill {
  /** Such as `the container server of db-1 ran out of memory`. */
  readonly what: Sentence;
  /** In seconds. */
  readonly age: number;
  /** For a `StatefulDatabase`. */
  readonly remedy: Sentence;
}

/** The API server keeps events for an hour (--event-ttl). */
const MAX_AGE = 3600;
const MAX_KILLS = 5;

/** The causes that are about a kill. */
const EXPLAINED = ['memory', 'probe-kill', 'probe-port', 'probe-program', 'probe-password'];

export function withKills(live: LiveObjects, workload: Workload, found: Findings): Findings {
  if (live.applied.length > 0) return found;
  const kills = workload.pods.flatMap((pod) => killsIn({ ...contextOf(live, workload, objectName(pod), pod), pod }));
  if (kills.length === 0) return found;
  kills.sort((a, b) => a.age - b.age);
  const notes = kills.slice(0, MAX_KILLS).map(({ what, age }) => `${what} ${durationText(age)} ago`);
  const noted = { ...found, why: [...(found.why ?? []), ...notes] };
  const [latest] = kills;
  if (!isServerSet(workload) || latest.age > 2 * PATIENCE) return noted;
  const steps = [...(found.steps ?? []), { words: latest.remedy }];
  if (TROUBLED.includes(found.state)) return { ...noted, steps };
  return { ...noted, state: 'UNDECIDED', what: `${found.what}, but a container was killed and may be again`, steps };
}

function killsIn(context: ExistingPod): Kill[] {
  const kills = liveContainers(context.pod).flatMap((container) => lastKill(context, container) ?? []);
  const recent = kills.filter(({ age }) => age < MAX_AGE);
  return recent.length > 0 && EXPLAINED.includes(causeOf(context)?.id ?? '') ? [] : recent;
}

/** The server was killed for its volume first. */
const hasStalled = ({ pod }: ExistingPod, { ended }: LiveContainer): boolean =>
  [annotationOf(pod, REFUSAL_ANNOTATION), ended?.message].some(
    (text) => readRefusal(text ?? '')?.id === STALLED_VOLUME,
  );

function lastKill(context: ExistingPod, container: LiveContainer): Kill | undefined {
  const { live, name, events } = context;
  const subject = `the ${containerText(container)} of ${name}`;
  if (container.ended?.reason === 'OOMKilled') {
    return {
      what: `${subject} ran out of memory (OOMKilled)`,
      age: live.now - secondsIn(container.ended.finishedAt),
      remedy:
        cacheRemedy(container) ??
        'more memory for that container; the memory of the server is in resources of the StatefulDatabase',
    };
  }
  const own = events.filter((event) => container.name === '' || event.container === container.name);
  const kill = own.find(({ message }) => message.includes('failed liveness probe'));
  if (kill === undefined || hasStalled(context, container)) return undefined;
  return {
    what: `${subject} was killed by its livenessProbe`,
    age: live.now - kill.last,
    remedy: 'if the server was only busy, raise probeTimeout in the StatefulDatabase, or remove its CPU limit',
  };
}
