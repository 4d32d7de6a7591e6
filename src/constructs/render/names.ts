import { createHash } from 'crypto';
import { ApiObject } from 'cdk8s';
import { editRendered } from './phases';

export const hashOfText = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8);
export const shortHash = (value: unknown): string => hashOfText(JSON.stringify(value));

/**
 * Makes a DNS label from a user's text, such as the name of a database, and a suffix. If the text has to be changed or
 * cut for that, it gets a hash, so that different texts keep different names.
 */
export function labelFrom(text: string, suffix: string, maxLength = 63): string {
  const plain = text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  if (plain === text && text.length + suffix.length < maxLength) return `${text}-${suffix}`;
  const ending = `-${shortHash(text)}-${suffix}`;
  return plain.slice(0, maxLength - ending.length).replace(/-$/, '') + ending;
}

/** The name of a Job is a label of its pods: https://kubernetes.io/docs/concepts/workloads/controllers/job/ */
export const MAX_JOB_NAME = 63;

/**
 * The names of the Jobs of a CronJob have eleven characters more:
 * https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
 */
export const MAX_CRON_JOB_NAME = 52;

/** The name of a Job before `nameJob`, with room for a hyphen and the checksum. */
export const jobStem = (text: string, role: string): string => labelFrom(text, role, MAX_JOB_NAME - 9);

/**
 * Ends the name of a Job with a checksum: a Job is immutable, so a change of its pod has to change its name. Each kind
 * keeps its released checksum, because a Job with another name runs again. A task has a provisional one, which is replaced.
 */
export function nameJob(job: ApiObject, kind: 'task' | 'helper' | 'migration'): void {
  editRendered(job, kind === 'migration' ? 'finish' : 'seal', ({ metadata, spec }) => {
    if (kind === 'task') metadata.name = metadata.name.replace(/[0-9a-f]{8}$/, shortHash(spec.template));
    else metadata.name += `-${shortHash(spec)}`;
  });
}
