/** The time at which the input was taken. No object states it, and it decides whether a pod is slow or stuck. */
import { conditionOf, seconds } from './metadata';
import { secondsIn } from './time';
import type { Json, JsonObject } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { number } from '../../manifest/values';

/** An unfinished step counts as stuck after this many seconds. */
export const PATIENCE = 300;

/** The time of the run. All times are in seconds since the epoch. */
export interface Clock {
  readonly now: number;
  /** Whether the input comes from a pipe, so that kubectl has probably just printed it. */
  readonly isPiped: boolean;
}

export interface Present {
  /** The time of the input. */
  readonly now: number;
  /** The latest time that it may have been. Later than `now` for a file that does not show its time. */
  readonly atMost: number;
}

/** Fields with past times. deletionTimestamp is missing because it is the end of a grace period. */
const TIMES = new Set([
  'creationTimestamp',
  'lastTimestamp',
  'lastObservedTime',
  'eventTime',
  'lastHeartbeatTime',
  'lastTransitionTime',
  'lastUpdateTime',
  'startTime',
  'startedAt',
  'finishedAt',
  'time',
]);

/** The latest past time in an object, or 0. */
export function latestIn(value: Json | undefined): number {
  if (typeof value !== 'object' || value === null) return 0;
  const deleted = isObject(value)
    ? seconds(value, 'deletionTimestamp') - number(value, 'deletionGracePeriodSeconds')
    : 0;
  return Object.entries(value).reduce(
    (latest, [name, part]: [string, Json | undefined]) => {
      const time = typeof part === 'string' && TIMES.has(name) ? secondsIn(part) : latestIn(part);
      return time > latest ? time : latest;
    },
    isObject(value) && value.deletionGracePeriodSeconds !== undefined && deleted > 0 ? deleted : 0,
  );
}

/** A kubelet reports at least every five minutes (nodeStatusReportFrequency), so a ready node dates the input. */
function hasHeartbeat(whole: JsonObject): boolean {
  const ready = whole.kind === 'Node' ? conditionOf(whole, 'Ready') : undefined;
  return ready?.status === 'True' && Number.isFinite(seconds(ready, 'lastHeartbeatTime'));
}

/** @param takenAt the time of the input, if its reader knows it */
export function presentOf(objects: readonly JsonObject[], clock?: Clock, takenAt?: number): Present {
  const latest = objects.reduce((most, each) => Math.max(most, latestIn(each)), takenAt ?? 0);
  const byInput = { now: latest, atMost: latest };
  if (clock === undefined || takenAt !== undefined) return byInput;
  const now = Math.max(latest, clock.now);
  const isDated = objects.some(hasHeartbeat);
  if (!clock.isPiped) return isDated ? byInput : { now: latest, atMost: now };
  // Heartbeats that are long past show a recording, as in `cat live.yaml | ...`.
  return isDated && now - latest > 2 * PATIENCE ? byInput : { now, atMost: now };
}
