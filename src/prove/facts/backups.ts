/** When the last usable backup can be from: the schedule on the real calendar, and what the controller does with it. */
import { inManifests } from './copies';
import { against, assumed, type Finder, type Finding, type Question, read, unknown } from './fact';
import { configMapsOf, missingAmong } from './settings';
import { typed } from '../../manifest/api/typed';
import { kindAndName, type Manifests } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { durationText } from '../../manifest/stated';
import { allContainers } from '../../manifest/workloads';
import { helperPods, type PodGroup, type PodTemplate } from '../../subject/pod-groups';
import { lastCopyAfter, outcomeAfter } from '../losses';
import { readForm } from '../losses/forms';
import { backupCronJob, type LastCopy } from '../losses/last-copy';
import { pauseAcross, shortestPause } from '../losses/schedule';
import { STATIC_RULES } from '../rules';
import type { PodRule } from '../rules/pod-rule';

/** The schedules of Velero, K8up, VolSync, Kasten and Stash, which back up volumes from outside. */
const BACKUP_TOOLS = /^(?:velero\.io|k8up\.io|volsync\.backube|config\.kio\.kasten\.io|stash\.appscode\.com)\//;

const otherBackup = perObject(({ others }: Manifests) =>
  others.find(({ apiVersion }) => BACKUP_TOOLS.test(apiVersion)),
);

/** The controller looks every ten seconds, so it can miss a shorter deadline (cronjob_controllerv2.go). */
const LEAST_DEADLINE = 10;

export function idleJobs({ title, written }: PodTemplate): Finding[] {
  const { suspend, parallelism, completions } = typed(written.raw, 'CronJob').spec!.jobTemplate.spec ?? {};
  const advice = 'remove suspend, parallelism and completions from its jobTemplate';
  return suspend || parallelism === 0 || completions === 0
    ? [against(`the Jobs of ${title} start no pod`, advice, [written])]
    : [];
}

export function lateStart({ title, written }: PodTemplate): Finding[] {
  const { startingDeadlineSeconds = Infinity } = typed(written.raw, 'CronJob').spec!;
  return startingDeadlineSeconds < LEAST_DEADLINE
    ? [unknown(`the controller can miss the startingDeadlineSeconds of ${title}`, 'remove that field', [written])]
    : [];
}

/** Whether the Jobs of the CronJob can run. `diagnose` sees their results instead. */
function obstaclesOf(pods: PodGroup, { subject, manifests }: Question): Finding[] {
  const { title, written, spec } = pods;
  const idle = idleJobs(pods);
  if (idle.length > 0 || subject.running) return idle;
  const errors = STATIC_RULES.filter((rule): rule is PodRule => 'checkPods' in rule)
    .flatMap((rule) => rule.checkPods(pods, subject, manifests))
    .filter(({ severity }) => severity === 'error');
  return [
    ...errors.map(({ rule }) =>
      against(`no backup is taken as long as ${title} breaks ${rule}`, 'mend that finding', [written]),
    ),
    ...missingAmong(configMapsOf(spec, allContainers(spec)), subject, manifests).map((name) =>
      unknown(`${title} reads the ConfigMap ${name}, which is not among the files`, 'give the checker that file too', [
        written,
      ]),
    ),
    ...lateStart(pods),
  ];
}

/**
 * The time that one dump may take. The newest dump is as old as its own time and the longer of a pause and the next
 * dump, because a running dump delays the next one. A dump that is stopped or left out must not happen at all.
 */
export function timeForDump({ written }: PodTemplate, pause: number, allowed: number): number {
  const { schedule, concurrencyPolicy, startingDeadlineSeconds, jobTemplate } = typed(written.raw, 'CronJob').spec!;
  const mayOverlap = concurrencyPolicy !== 'Replace' && (startingDeadlineSeconds ?? Infinity) >= pause;
  return Math.min(
    allowed - pause,
    Math.floor(allowed / 2),
    mayOverlap ? Infinity : shortestPause(schedule),
    jobTemplate.spec?.activeDeadlineSeconds ?? Infinity,
  );
}

/** The controller makes up for no run of the old schedule. */
export function acrossChange(
  subject: Pick<Question['subject'], 'inherited'>,
  { written }: PodTemplate,
  allowed: number,
): Finding[] {
  const old = subject.inherited?.schedule;
  const pause = old && pauseAcross(old, typed(written.raw, 'CronJob').spec!, allowed);
  if (pause === undefined) return [];
  const why = `up to ${durationText(pause)} can pass between the last backup of the old schedule and the first backup of the new schedule`;
  return [
    against(why, `after the merge, run kubectl create job --from=cronjob/${written.name} ${written.name}-now`, [
      written,
    ]),
  ];
}

function inTime(question: Question, copy: LastCopy, cronJob: PodGroup): Finding[] {
  const { stated, subject, manifests } = question;
  const allowed = stated.seconds!;
  const isDump = copy.piece === 'backup';
  const { noBackups } = readForm(subject, manifests)!;
  const margin = isDump ? timeForDump(cronJob, copy.seconds, allowed) : allowed - copy.seconds;
  return [
    ...(noBackups
      ? [against(`no backup can be relied on, because ${noBackups.why}`, noBackups.better, [subject.manifest])]
      : []),
    ...obstaclesOf(cronJob, question),
    ...(isDump ? acrossChange(subject, cronJob, allowed) : []),
    { ...read(copy.why, [subject.manifest, cronJob.written]), figures: { seconds: copy.seconds } },
    assumed(`each ${copy.piece} is there within ${durationText(margin)}`),
  ];
}

function tooLate({ stated, subject, manifests }: Question, copy: LastCopy | undefined): Finding {
  const outcome = outcomeAfter(stated.outage!, subject, manifests)!;
  const { writes, why, keptBy } = outcome;
  const sources = [subject.manifest];
  const tool = otherBackup(manifests);
  if (keptBy === 'backups' && stated.seconds! > 0 && tool !== undefined)
    return unknown(
      `the backups of the database do not keep the line, and the checker does not know ${kindAndName(tool)}`,
      'write backups: Backups.toBucket(bucket), or remove the line',
      [tool],
    );
  if (writes === 'all lost' || (stated.seconds === 0 && keptBy !== 'backups'))
    return against(
      `${writes === 'all lost' ? 'all' : 'the latest'} writes can be lost, because ${why}`,
      inManifests(outcome),
      sources,
    );
  if (keptBy !== 'backups')
    return unknown(
      `${why}, and nothing limits how many writes that concerns`,
      'add backups to a bucket that run more often than the line says',
      sources,
    );
  const time = Number.isFinite(copy!.seconds) ? ', and that takes time too' : '';
  return against(`the database is restored from its backups: ${copy!.why}${time}`, copy!.better, sources);
}

export const backups: Finder = (question) => {
  const { stated, subject, manifests } = question;
  const cronJob = backupCronJob(helperPods(subject, manifests));
  const { copy, isNeeded } = lastCopyAfter(stated.outage!, subject, manifests);
  if (cronJob !== undefined && isNeeded && typed(cronJob.written.raw, 'CronJob').spec?.suspend)
    return [against(`${cronJob.title} is suspended`, 'let it run', [cronJob.written])];
  return copy !== undefined && copy.seconds < stated.seconds!
    ? inTime(question, copy, cronJob!)
    : [tooLate(question, copy)];
};
