/** The runs of a CronJob, from its status and from the Jobs that are still there. Times are in seconds since the epoch. */
import { createdAt, ownersOf } from './metadata';
import type { LiveObjects } from './objects';
import { conditionOf } from './status';
import { secondsIn } from './time';
import { typed } from '../../manifest/api/typed';
import type { WrittenObject } from '../../manifest/objects';
import { databaseOfTask, roleOf } from '../../subject/database/parts';

export interface Run {
  readonly job: string;
  readonly begin: number;
  /** NaN unless it has succeeded. */
  readonly end: number;
  readonly isActive: boolean;
}

/** Also those that somebody has started by hand. The earliest comes first. */
export function runsOf(live: LiveObjects, cronJob: WrittenObject): Run[] {
  const database = databaseOfTask(cronJob.raw);
  const isOwn = ({ raw }: WrittenObject): boolean =>
    (database !== undefined && databaseOfTask(raw, roleOf(cronJob.raw)) === database) ||
    ownersOf(raw).some(({ kind, name }) => kind === 'CronJob' && name === cronJob.name);
  return live
    .ofKind('Job', cronJob.namespace)
    .filter(isOwn)
    .map(({ name, raw }): Run => {
      const { startTime, completionTime } = typed(raw, 'Job').status ?? {};
      const [isComplete, hasFailed] = ['Complete', 'Failed'].map((type) => conditionOf(raw, type)?.status === 'True');
      const begin = secondsIn(startTime) || createdAt(raw);
      return {
        job: name,
        begin,
        end: isComplete ? secondsIn(completionTime) || begin : NaN,
        isActive: !isComplete && !hasFailed,
      };
    })
    .sort((a, b) => a.begin - b.begin);
}

/**
 * The time of the last run that succeeded, or -Infinity. A dump has the data of its beginning, and a CronJob keeps only
 * the end.
 */
export function lastSuccess(live: LiveObjects, cronJob: WrittenObject): number {
  const good = runsOf(live, cronJob).filter(({ end }) => Number.isFinite(end));
  const { lastSuccessfulTime, lastScheduleTime } = typed(cronJob.raw, 'CronJob').status ?? {};
  const [recorded, scheduledAt] = [secondsIn(lastSuccessfulTime), secondsIn(lastScheduleTime)];
  const isOfDeletedJob = !good.some(({ end }) => end >= recorded);
  const ofRecord = isOfDeletedJob ? [scheduledAt <= recorded ? scheduledAt : recorded] : [];
  return Math.max(...[...good.map(({ begin }) => begin), ...ofRecord].filter(Number.isFinite));
}
