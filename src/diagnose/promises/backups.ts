/** Whether the newest backup or archived WAL of a running database is as recent as a guarantee needs. */
import { broken, type Check, holds, lacks, type Promiser, unknown } from './check';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { BACKUP_STATE_ANNOTATION, REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { typed } from '../../manifest/api/typed';
import { objectOrEmpty } from '../../manifest/json';
import { annotationOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { LastCopy } from '../../prove/losses/last-copy';
import { readRefusal } from '../../refusals/read';
import { databaseOf } from '../../subject/database';
import { databaseOfTask } from '../../subject/database/parts';
import { helperPods } from '../../subject/pod-groups';
import { readOnlyStep } from '../causes/advice';
import { PATIENCE } from '../live/clock';
import { createdAt, ownersOf } from '../live/metadata';
import { isPatroniPrimary } from '../live/patroni';
import { isReady } from '../live/pod';
import { conditionOf } from '../live/status';
import { durationText, secondsIn } from '../live/time';

/** @param seconds the time of writes that may be lost */
export function backupCheck(set: Promiser, copy: LastCopy, seconds: number): Check {
  if (databaseOf(set.subject)?.continuousBackups) return continuous(set, copy, seconds);
  if (copy.piece === 'backup') return scheduled(set, 'backup', seconds);
  const upload = cronJobOf(set, 'archive') && scheduled(set, 'archive', seconds);
  return upload?.verdict === 'broken' ? upload : unknown('no object shows which WAL the archive has');
}

const cronJobOf = ({ subject, manifests }: Promiser, wanted: string): WrittenObject | undefined =>
  helperPods(subject, manifests).find(({ role, written }) => role === wanted && written.kind === 'CronJob')?.written;

/** The time of the last run that succeeded. A dump has the data of its beginning, and a CronJob keeps only the end. */
function lastSuccess({ live, subject }: Promiser, cronJob: WrittenObject, role: string): number {
  const isOwn = ({ raw }: WrittenObject): boolean =>
    databaseOfTask(raw, role) === subject.name ||
    ownersOf(raw).some(({ kind, name }) => kind === 'CronJob' && name === cronJob.name);
  const begins = live
    .ofKind('Job', subject.namespace)
    .filter((job) => isOwn(job) && conditionOf(job.raw, 'Complete')?.status === 'True')
    .map(({ raw }) => ({
      begin: timeIn(raw.status, 'startTime') || createdAt(raw),
      end: timeIn(raw.status, 'completionTime'),
    }));
  const recorded = timeIn(cronJob.raw.status, 'lastSuccessfulTime');
  const isOfDeletedJob = !begins.some(({ end }) => end >= recorded);
  const scheduledAt = timeIn(cronJob.raw.status, 'lastScheduleTime');
  const ofRecord = isOfDeletedJob ? [scheduledAt <= recorded ? scheduledAt : recorded] : [];
  return Math.max(...[...begins.map(({ begin }) => begin), ...ofRecord].filter(Number.isFinite));
}

function timeIn(status: WrittenObject['raw'][string], field: string): number {
  const time = objectOrEmpty(status)[field];
  return secondsIn(typeof time === 'string' ? time : '');
}

function runSteps({ live, subject }: Promiser, { name }: WrittenObject): Step[] {
  // The manual names its Job `-now`, and a failed Job keeps its name.
  const isFree = (job: string): boolean => live.find('Job', job, subject.namespace) === undefined;
  let job = `${name}-now`;
  for (let count = 2; !isFree(job); count++) job = `${name}-now-${count}`;
  const commands = [
    kubectl(subject, ['create', 'job', `--from=cronjob/${name}`, job]),
    kubectl(subject, ['wait', `job/${job}`, '--for=condition=Complete', '--timeout=24h']),
  ];
  return [{ commands, cost: 'if the Job fails, the wait does not end: stop it, and run diagnose again' }];
}

function scheduled(set: Promiser, role: string, seconds: number): Check {
  const cronJob = cronJobOf(set, role);
  if (cronJob === undefined) return lacks('CronJobs');
  const last = lastSuccess(set, cronJob, role);
  if (!Number.isFinite(last)) return broken(`no run of CronJob ${cronJob.name} has succeeded`, runSteps(set, cronJob));
  const words = `the last good run of CronJob ${cronJob.name} is ${durationText(set.live.now - last)} old`;
  return set.live.now - last > seconds ? broken(words, runSteps(set, cronJob)) : holds(words);
}

export function resumeSteps(set: Promiser): Step[] {
  const cronJob = cronJobOf(set, 'backup');
  if (cronJob === undefined || typed(cronJob.raw, 'CronJob').spec?.suspend !== true) return [];
  const patch = ['patch', 'cronjob', cronJob.name, '--type=merge', '-p', '{"spec":{"suspend":false}}'];
  return [
    {
      first: 'make sure that nobody has suspended it on purpose',
      commands: [kubectl(cronJob, patch)],
      cost: 'the backups run again',
    },
  ];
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
