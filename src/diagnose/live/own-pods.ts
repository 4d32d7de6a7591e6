/** Recognizes the pods that a `StatefulDatabase` has brought. */
import { createdAt } from './metadata';
import type { LiveObjects } from './objects';
import { hasEnded, liveContainers, podPhase } from './pod';
import { secondsIn } from './time';
import type { Workload } from './workload';
import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import type { ContainerStateTerminated } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf } from '../../manifest/metadata';
import { readDatabase } from '../../subject/database';
import { databaseOfTask, roleOf, ROLES } from '../../subject/database/parts';

/** The init container in which a migration waits for its turn. */
export const MIGRATION_GATE = 'wait';

export function isServerSet({ object: set = {}, pods }: Workload): boolean {
  return readDatabase(set) !== undefined || SCRIPTS_ANNOTATION in annotationsOf(pods[0]);
}

export const isOwnWorkload = (workload: Workload): boolean =>
  isServerSet(workload) || databaseOfTask(workload.pods[0] ?? {}) !== undefined;

/** The name of the database to which a Deployment or Job belongs, if the input has its set. */
export function databaseAround(live: LiveObjects, { object = {}, pods, namespace }: Workload): string | undefined {
  const labelled = pods[0] ?? object;
  const set = ROLES.has(roleOf(labelled)) ? databaseOfTask(labelled) : undefined;
  return set && readDatabase(live.find('StatefulSet', set, namespace) ?? {}) && set;
}

/** Seconds by which the same failure may come later in the next attempt. */
const MARGIN = 30;

/** Whether an attempt that began at this time has got past the point at which the one before has failed. */
export function hasOutlasted({ now }: LiveObjects, since: number, failed: ContainerStateTerminated): boolean {
  return now - since > secondsIn(failed.finishedAt) - secondsIn(failed.startedAt) + MARGIN;
}

/** The last failed pod of a Job of a database, unless a later one has got further. */
export function lastFailedAttempt(live: LiveObjects, workload: Workload): JsonObject | undefined {
  const { kind, pods } = workload;
  if (kind !== 'Job' || !isOwnWorkload(workload) || pods.some((pod) => podPhase(pod) === 'Succeeded')) return undefined;
  const [failed] = pods.filter(hasEnded).sort((a, b) => createdAt(b) - createdAt(a));
  const failure = failed && liveContainers(failed).find(({ ended }) => ended?.exitCode)?.ended;
  if (failure === undefined) return undefined;
  const hasProgress = pods.some((pod) => !hasEnded(pod) && hasOutlasted(live, createdAt(pod), failure));
  return hasProgress ? undefined : failed;
}
