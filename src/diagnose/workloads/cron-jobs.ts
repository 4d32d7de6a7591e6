/** CronJobs whose runs have stopped. No pod shows that, because failed Jobs expire, and a Job that hangs is ready. */
import { kubectl, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import type { WrittenObject } from '../../manifest/objects';
import { allContainers, declaredReplicas, podSpec } from '../../manifest/workloads';
import { longestPause } from '../../prove/losses/schedule';
import { databaseOfTask } from '../../subject/database/parts';
import { readOnlyStep } from '../causes/advice';
import { lastSuccess, type Run, runsOf } from '../live/cron-runs';
import { createdAt, isTerminating } from '../live/metadata';
import { isApplied, type LiveObjects } from '../live/objects';
import { durationText, secondsIn } from '../live/time';
import type { Findings } from '../report';

const [HOUR, DAY] = [3600, 86_400];

export function runNowStep(live: LiveObjects, cronJob: WrittenObject): Step {
  const { name, namespace } = cronJob;
  // The manual names its Job `-now`, and a failed Job keeps its name.
  const isFree = (job: string): boolean => live.find('Job', job, namespace) === undefined;
  let job = `${name}-now`;
  for (let count = 2; !isFree(job); count++) job = `${name}-now-${count}`;
  const commands = [
    kubectl(cronJob, ['create', 'job', `--from=cronjob/${name}`, job]),
    kubectl(cronJob, ['wait', `job/${job}`, '--for=condition=Complete', '--timeout=24h']),
  ];
  return { commands, cost: 'if the Job fails, the wait does not end: stop it, and run diagnose again' };
}

export const resumeStep = (cronJob: WrittenObject): Step => ({
  first: 'make sure that nobody has suspended it on purpose',
  commands: [patched(cronJob, 'cronjob', cronJob.name, { spec: { suspend: false } })],
  cost: 'it runs again, and may start a missed run at once',
});

type ActiveRun = Pick<Run, 'job' | 'begin'>;

/** A CronJob, and the times by which it is judged. */
interface History {
  readonly live: LiveObjects;
  readonly cronJob: WrittenObject;
  /** The longest time between two runs of its schedule. */
  readonly period: number;
  /** The time without a good run that is no fault. */
  readonly allowed: number;
  readonly active?: ActiveRun;
  /** NaN if it never was. */
  readonly scheduledAt: number;
  readonly hasSucceeded: boolean;
  /** The last good run, or else the creation. */
  readonly goodAt: number;
}

/** Undefined while its runs go on. */
export function stoppedRuns(live: LiveObjects, cronJob: WrittenObject): Findings | undefined {
  const { spec, status } = typed(cronJob.raw, 'CronJob');
  const period = longestPause(spec?.schedule ?? '', spec?.timeZone);
  const created = createdAt(cronJob.raw);
  if (!Number.isFinite(period + created) || isTerminating(cronJob.raw) || isApplied(live, 'CronJob', cronJob.name))
    return undefined;
  const runs = runsOf(live, cronJob);
  const succeededAt = lastSuccess(live, cronJob);
  const longestRun = Math.max(0, ...runs.map(({ begin, end }) => end - begin || 0));
  const scheduledAt = secondsIn(status?.lastScheduleTime);
  const scheduled = (status?.active ?? []).flatMap(({ name }) => name ?? []);
  // For an input without Jobs.
  const unlisted = runs.length === 0 && scheduled.length > 0 ? { job: scheduled[0], begin: scheduledAt } : undefined;
  const history: History = {
    live,
    cronJob,
    period,
    // One run may fail, unless the next one is more than a day away.
    allowed: period + Math.min(period, DAY) + HOUR + 2 * longestRun,
    active: runs.find(({ isActive }) => isActive) ?? unlisted,
    scheduledAt,
    hasSucceeded: Number.isFinite(succeededAt),
    goodAt: Number.isFinite(succeededAt) ? succeededAt : created,
  };
  if (spec?.suspend) return suspended(history);
  const { active, goodAt, allowed } = history;
  // A good run by hand does not start the schedule again.
  const isBlocked = spec?.concurrencyPolicy === 'Forbid' && active !== undefined && scheduled.includes(active.job);
  if (live.now - goodAt <= allowed && !isBlocked) return undefined;
  return active ? withActiveRun(history, active) : withoutActiveRun(history);
}

const lastGoodRun = ({ live, hasSucceeded, goodAt }: History): string =>
  hasSucceeded
    ? `its last good run is ${durationText(live.now - goodAt)} old`
    : `no run has succeeded since its creation ${durationText(live.now - goodAt)} ago`;

const scheduleText = ({ period }: History): string =>
  `its schedule asks for a run at least every ${durationText(period)}`;

const BACKUP_WORDS = /back-?up|dump|snapshot|restic|kopia|borg|barman|wal-g/i;

function isBackup({ name, raw }: WrittenObject): boolean {
  const words = allContainers(podSpec(raw)).flatMap(({ image = '', command = [], args = [] }) => [
    image,
    ...command,
    ...args,
  ]);
  return BACKUP_WORDS.test([name, ...words].join(' '));
}

/** People suspend CronJobs on purpose, also as templates for runs by hand. Only backups that are overdue fail. */
function suspended(history: History): Findings | undefined {
  const { live, cronJob, period, allowed, scheduledAt, goodAt } = history;
  const database = databaseOfTask(cronJob.raw);
  const isStopped = declaredReplicas(live.find('StatefulSet', database ?? '', cronJob.namespace) ?? {}) === 0;
  const hasRun = Number.isFinite(scheduledAt);
  if (isStopped || (!hasRun && live.now - goodAt < period)) return undefined;
  const isNeeded = database !== undefined || (hasRun && isBackup(cronJob));
  return {
    state: isNeeded && live.now - goodAt > allowed ? 'STUCK' : 'HELD',
    what: `is suspended, and ${lastGoodRun(history)}`,
    steps: [resumeStep(cronJob)],
  };
}

function withActiveRun(history: History, { job, begin }: ActiveRun): Findings | undefined {
  const { live, cronJob, allowed, goodAt } = history;
  const { concurrencyPolicy } = typed(cronJob.raw, 'CronJob').spec!;
  const why = [scheduleText(history)];
  const log = readOnlyStep(kubectl(cronJob, ['logs', `job/${job}`, '--all-containers', '--tail=20']));
  if (live.now - begin > allowed) {
    const forbids = concurrencyPolicy === 'Forbid' ? ', and concurrencyPolicy Forbid lets no other start' : '';
    return {
      state: 'STUCK',
      what: `has stopped: its Job ${job} has run for ${durationText(live.now - begin)}${forbids}`,
      why: [`${lastGoodRun(history)}, and ${why[0]}`],
      steps: [
        log,
        { commands: [kubectl(cronJob, ['delete', 'job', job])], cost: 'ends that run unfinished, and deletes its log' },
        { words: 'write activeDeadlineSeconds in the jobTemplate, so that a run that hangs ends by itself' },
      ],
    };
  }
  if (begin - goodAt <= allowed) return undefined;
  if (concurrencyPolicy === 'Replace') {
    why.push('with concurrencyPolicy Replace, each run ends the one before, even if that has not finished');
    return { state: 'STUCK', what: `does not finish its runs: ${lastGoodRun(history)}`, why, steps: [log] };
  }
  return { state: 'UNDECIDED', what: `runs ${job} now, but ${lastGoodRun(history)}`, why, steps: [log] };
}

function withoutActiveRun(history: History): Findings {
  const { live, cronJob, allowed, scheduledAt, hasSucceeded, goodAt } = history;
  const why = [scheduleText(history)];
  if (live.now - scheduledAt <= allowed) {
    const what = hasSucceeded ? `has not succeeded for ${durationText(live.now - goodAt)}` : 'has never succeeded';
    why.push('it starts its Jobs, and they fail or are deleted. A run by hand shows why');
    return { state: 'STUCK', what, why, steps: [runNowStep(live, cronJob)] };
  }
  return {
    state: 'STUCK',
    what: Number.isFinite(scheduledAt)
      ? `has started no Job for ${durationText(live.now - scheduledAt)}`
      : `has never started a Job in ${durationText(live.now - createdAt(cronJob.raw))}`,
    why: [...why, 'a quota or a policy may refuse its Jobs, or its startingDeadlineSeconds may be too short'],
    steps: [readOnlyStep(kubectl(cronJob, ['describe', 'cronjob', cronJob.name])), runNowStep(live, cronJob)],
  };
}
