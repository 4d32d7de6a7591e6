/** Whether the newest backup or archived WAL of a running database is as recent as a guarantee needs. */
import { broken, type Check, holds, lacks, type Promiser, unknown } from './check';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { BACKUP_STATE_ANNOTATION, REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import { annotationOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { LastCopy } from '../../prove/losses/last-copy';
import { readRefusal } from '../../refusals/read';
import { databaseOf } from '../../subject/database';
import { helperPods } from '../../subject/pod-groups';
import { readOnlyStep } from '../causes/advice';
import { PATIENCE } from '../live/clock';
import { lastSuccess } from '../live/cron-runs';
import { isPatroniPrimary } from '../live/patroni';
import { isReady } from '../live/pod';
import { durationText } from '../live/time';
import { resumeStep, runNowStep } from '../workloads/cron-jobs';
import type { LiveObjects } from '../live/objects';

/** @param seconds the time of writes that may be lost */
export function backupCheck(set: Promiser, copy: LastCopy, seconds: number): Check {
  if (databaseOf(set.subject)?.continuousBackups) return continuous(set, copy, seconds);
  if (copy.piece === 'backup') return scheduled(set, 'backup', seconds);
  const upload = cronJobOf(set, 'archive') && scheduled(set, 'archive', seconds);
  return upload?.verdict === 'broken' ? upload : unknown('no object shows which WAL the archive has');
}

const cronJobOf = ({ subject, manifests }: Promiser, wanted: string): WrittenObject | undefined =>
  helperPods(subject, manifests).find(({ role, written }) => role === wanted && written.kind === 'CronJob')?.written;

function scheduled(set: Promiser, role: string, seconds: number): Check {
  const cronJob = cronJobOf(set, role);
  return cronJob === undefined ? lacks('CronJobs') : lastRunCheck(set.live, cronJob, seconds);
}

export function lastRunCheck(live: LiveObjects, cronJob: WrittenObject, seconds: number): Check {
  const last = lastSuccess(live, cronJob);
  if (!Number.isFinite(last))
    return broken(`no run of CronJob ${cronJob.name} has succeeded`, [runNowStep(live, cronJob)]);
  const words = `the last good run of CronJob ${cronJob.name} is ${durationText(live.now - last)} old`;
  return live.now - last > seconds ? broken(words, [runNowStep(live, cronJob)]) : holds(words);
}

export function resumeSteps(set: Promiser): Step[] {
  const cronJob = cronJobOf(set, 'backup');
  if (cronJob === undefined || typed(cronJob.raw, 'CronJob').spec?.suspend !== true) return [];
  return [resumeStep(cronJob)];
}

/** The primary renews its report each minute, in watch-member.sh. */
function continuous({ live, workload }: Promiser, copy: LastCopy, seconds: number): Check {
  const primary = workload.pods.filter(isReady).find(isPatroniPrimary);
  if (primary === undefined) return unknown('no primary is ready, and only the primary reports on its backups');
  const name = objectName(primary);
  const look = [
    readOnlyStep(kubectl(workload, ['logs', name, '-c', 'postgresql', '--tail=100'])),
    {
      words:
        'correct the Bucket, its Secret or the permissions of its key, as the log says. The primary tries again by itself',
    },
  ];
  const refusal = readRefusal(annotationOf(primary, REFUSAL_ANNOTATION) ?? '');
  if (refusal?.id === 'continuous-backup-needed')
    return broken('the bucket lacks a backup or WAL that a restore needs', [
      { words: `wait for the backup that ${name} is taking` },
    ]);

  const report = annotationOf(primary, BACKUP_STATE_ANNOTATION) ?? '';
  const [at, backup, waiting] = ['at', 'backup', 'waiting'].map((key) =>
    Number(new RegExp(`\\b${key}=(\\d+)`).exec(report)?.[1]),
  );
  if (!(live.now - at < PATIENCE))
    return unknown(`${name} has no recent report on its backups, which servers write from release 1.7.0 on`);
  // A segment is closed at most `copy.seconds` after its first commit.
  const behind = (waiting > 0 ? at - waiting : 0) + copy.seconds;
  const wal =
    waiting > 0
      ? `WAL has waited for the bucket for ${durationText(at - waiting)}`
      : 'the bucket has each finished WAL segment';
  if (behind > seconds) return broken(`${wal}, so up to ${durationText(behind)} of writes would be lost`, look);
  if (refusal?.id === 'continuous-backup-fails')
    return unknown(`${name} cannot use the bucket, so it is not known what a restore would find`);
  if (!(backup > 0)) return unknown(`${name} has not seen a backup in the bucket yet`);
  return holds(`the last good backup is ${durationText(live.now - backup)} old, and ${wal}`);
}
