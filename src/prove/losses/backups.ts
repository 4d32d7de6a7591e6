/** The part of a database that is left when all of its servers' volumes are lost. */
import type { Form } from './forms';
import { longestPause } from './schedule';
import type { Outcome } from '../loss-table';
import { scheduleProblem } from '../../admission/cron-schedule';
import { typed } from '../../manifest/api/typed';
import type { Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import { allContainers } from '../../manifest/workloads';
import { readInitialSource } from '../../subject/dumps';
import type { PodGroup } from '../../subject/pod-groups';
import { readDatabase } from '../../subject/database';

export interface Backups {
  readonly schedule: string;
  readonly isUploaded: boolean;
  readonly isVerified: boolean;
  /** Whether `initialData` would import an old dump or server again. */
  readonly hasImport: boolean;
  /** The place of PostgreSQL's write-ahead log. */
  readonly archive?: 'claim' | 'object store' | 'continuous';
}

/** Whether a CronJob is suspended, or has a schedule without any date, such as 31 February. */
export function neverRuns(cronJob: JsonObject): boolean {
  const { suspend, schedule = '' } = typed(cronJob, 'CronJob').spec ?? {};
  // The calendar takes 10 ms, and only these days can be missing from it.
  const mayLackDate = /\b3[01]\b/.test(schedule) && scheduleProblem(schedule) === undefined;
  return suspend === true || (mayLackDate && longestPause(schedule) === Infinity);
}

/** Undefined if no backup is scheduled. */
export function readBackups(servers: PodGroup, helpers: readonly PodGroup[]): Backups | undefined {
  const running = helpers.filter(({ written }) => !neverRuns(written.raw));
  const backup = running.find(({ role }) => role === 'backup');
  const isVerified = running.some(({ role }) => role === 'verify');
  const hasImport = ['dump', 'server'].includes(readInitialSource(helpers)?.kind ?? '');
  // The servers upload their WAL and their first backup without the CronJob.
  if (readDatabase(servers.written.raw)?.continuousBackups)
    return { schedule: '', isUploaded: true, isVerified, hasImport, archive: 'continuous' };
  if (backup === undefined) return undefined;
  const hasArchive = allContainers(servers.spec).some(({ env = [] }) => env.some(({ name }) => name === 'ARCHIVE'));
  const archivePlace = running.some(({ role }) => role === 'archive') ? 'object store' : 'claim';
  return {
    schedule: typed(backup.written.raw, 'CronJob').spec?.schedule ?? '',
    isUploaded: allContainers(backup.spec).some(({ name }) => name === 'upload'),
    isVerified,
    hasImport,
    archive: hasArchive ? archivePlace : undefined,
  };
}

export interface TotalLoss {
  /** The reason why no server has the data. */
  readonly why?: Sentence;
  /** The property with which one would have them. */
  readonly better?: Sentence;
  /** Whether the claims of the backups and of the archive may be lost, too. */
  readonly takesClaims: boolean;
}

export function afterTotalLoss(form: Form, backups: Backups | undefined, loss: TotalLoss): Outcome {
  const because = (reason: Sentence): Sentence => (loss.why === undefined ? reason : `${loss.why}, and ${reason}`);
  const gone = { writes: 'all lost', acts: 'you', recovery: 'start anew' } as const;
  if (form.withoutBackup) return { ...gone, why: because(form.withoutBackup), better: loss.better };
  if (backups === undefined) {
    if (form.isCache) return { ...gone, why: 'it is a cache' };
    return { ...gone, why: because('there is no backup'), better: 'add backups to a bucket' };
  }
  if (loss.takesClaims && !backups.isUploaded) {
    return {
      ...gone,
      why: because('the backups are only in a PVC'),
      better: 'write backups: Backups.toBucket(bucket)',
    };
  }
  if (backups.archive === 'continuous') {
    const why = because('the bucket lacks about the last minute');
    const recovery = describeRestore(backups);
    return { writes: 'latest lost', why, better: loss.better, acts: 'you', recovery };
  }
  if (backups.archive === 'object store' || (backups.archive === 'claim' && !loss.takesClaims)) {
    const why = because('the archive lacks the last minutes');
    const recovery = 'add initialData: InitialData.fromArchive';
    return { writes: 'latest lost', why, better: loss.better, acts: 'you', recovery };
  }
  return {
    writes: 'lost since backup',
    why: because(`backups run at "${backups.schedule}"`),
    better: loss.better ?? adviseNewerCopy(form),
    acts: 'you',
    recovery: describeRestore(backups),
  };
}

function describeRestore({ hasImport, isVerified }: Backups): Sentence {
  const step = hasImport ? 'replace the import in initialData by the backups' : 'add initialData';
  return `${step}, which ${isVerified ? 'verify tries regularly' : 'nothing has tried'}`;
}

function adviseNewerCopy({ canArchive }: Form): Sentence {
  return canArchive
    ? 'write backups: Backups.toBucket(bucket), which is continuous with failover'
    : 'shorten the schedule of backups';
}
