/** Whether the newest backup of the volumes of a running workload is as recent as a guarantee needs. */
import { lastRunCheck } from './backups';
import { broken, type Check, lacks, unknown } from './check';
import { typed } from '../../manifest/api/typed';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import type { DirectAnswer } from '../../prove/outages/answer';
import { readSidecar, resticJobOf } from '../../subject/volume-backups';
import { listsAll } from '../live/listing';
import type { LiveObjects } from '../live/objects';
import { resumeStep } from '../workloads/cron-jobs';

interface Running {
  readonly live: LiveObjects;
  readonly workload: WrittenObject;
  readonly manifests: Manifests;
}

/** @param answer the answer of `prove`, for the running objects */
export function volumeLossCheck({ live, workload, manifests }: Running, answer: DirectAnswer, seconds = 0): Check {
  const cronJob = resticJobOf(workload, manifests)?.pods.written;
  if (cronJob === undefined && !listsAll(live, 'CronJob')) return lacks('CronJobs');
  if (cronJob === undefined && readSidecar(workload.raw) !== undefined)
    return broken('no CronJob asks the pods for a backup', [{ words: 'apply the manifests again' }]);
  if (answer.verdict === 'holds') return lastRunCheck(live, cronJob!, seconds);
  if (answer.verdict === 'undecided') {
    const age = cronJob === undefined ? '' : `${lastRunCheck(live, cronJob, seconds).why}, and `;
    return unknown(`${age}${answer.why}. To decide it: ${answer.advice}`);
  }
  const isSuspended = cronJob !== undefined && typed(cronJob.raw, 'CronJob').spec?.suspend;
  return broken(answer.why, isSuspended ? [resumeStep(cronJob)] : answer.advice ? [{ words: answer.advice }] : []);
}
