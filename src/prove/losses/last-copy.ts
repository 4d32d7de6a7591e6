/** The age of the newest backup in the worst case, before the time that the copy itself takes. */
import type { Backups } from './backups';
import type { Form } from './forms';
import { longestPause } from './schedule';
import { typed } from '../../manifest/api/typed';
import type { Sentence } from '../../manifest/diagnostic';
import { durationText } from '../../manifest/stated';
import type { PodGroup } from '../../subject/pod-groups';

export interface LastCopy {
  /** Infinite if no copy is sure to be made. */
  readonly seconds: number;
  readonly why: Sentence;
  readonly better: Sentence;
  readonly store: 'the bucket' | 'the PVC of the backups';
  readonly piece: 'backup' | 'WAL segment';
}

const cronJobWith = (helpers: readonly PodGroup[], wanted: string): PodGroup | undefined =>
  helpers.find(({ role, written }) => role === wanted && written.kind === 'CronJob');

export const backupCronJob = (helpers: readonly PodGroup[]): PodGroup | undefined => cronJobWith(helpers, 'backup');

function cronOf(helpers: readonly PodGroup[], wanted: string) {
  const found = cronJobWith(helpers, wanted);
  return found && { title: found.title, ...typed(found.written.raw, 'CronJob').spec! };
}

/** @param takesClaims whether the PVCs of the backups and of the archive may be lost too */
export function lastCopyOf(form: Form, backups: Backups, helpers: readonly PodGroup[], takesClaims: boolean): LastCopy {
  const { archive, isUploaded } = backups;
  const isInClaim = !isUploaded || (archive === 'claim' && !takesClaims);
  const store = isInClaim ? 'the PVC of the backups' : 'the bucket';
  const backup = cronOf(helpers, 'backup');
  if (backup === undefined || backup.suspend) {
    const why = backup === undefined ? 'no CronJob takes a backup' : `${backup.title} is suspended`;
    return { seconds: Infinity, why, better: 'let the CronJob of the backups run', store, piece: 'backup' };
  }
  const pause = longestPause(backup.schedule, backup.timeZone);
  const shorter = `shorten the schedule of backups${form.canArchive ? ', or take continuous backups' : ''}`;
  const better = Number.isFinite(pause) ? shorter : 'correct the schedule of backups, or its timeZone';
  const ofSchedule = Number.isFinite(pause)
    ? `leaves up to ${durationText(pause)} between two backups`
    : 'has no day, or no known time zone';
  const dump = { seconds: pause, why: `the schedule "${backup.schedule}" ${ofSchedule}`, better, store } as const;
  const usesWal = archive !== undefined && !(archive === 'claim' && takesClaims);
  if (!usesWal || !Number.isFinite(pause)) return { ...dump, piece: 'backup' };

  const { archiveTimeout = 0 } = form;
  const upload = archive === 'object store' ? cronOf(helpers, 'archive') : undefined;
  const seconds = archiveTimeout + (upload === undefined ? 0 : longestPause(upload.schedule, upload.timeZone));
  const ofWal = { store, piece: 'WAL segment', better: 'write a shorter archive_timeout in parameters' } as const;
  if (archiveTimeout === 0)
    return { ...ofWal, seconds: Infinity, why: 'without archive_timeout, a WAL segment waits until it is full' };
  return { ...ofWal, seconds, why: `a commit waits up to ${durationText(seconds)} until its WAL segment is archived` };
}
