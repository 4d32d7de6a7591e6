/** PostgreSQL restores continuous backups in the init container of its first pod, and has no Job for that. */
import { readOnlyStep } from './advice';
import type { Cause, CauseRule, ExistingPod } from './cause';
import { kubectl } from '../../advice/kubectl';
import { isServerSet } from '../live/own-pods';
import { isReady, liveContainers } from '../live/pod';
import { readDatabase } from '../../subject/database';

const CONTAINER = 'prepare';

/** Undefined unless the set may be restoring. Only the log tells that from a wait for a lost primary. */
export function continuousRestore({ live, workload }: ExistingPod, set: string): Cause | undefined {
  const { namespace } = workload;
  const source = readDatabase(live.find('StatefulSet', set, namespace) ?? {})?.continuousSource;
  const [first, second] = [0, 1].map((ordinal) => live.find('Pod', `${set}-${ordinal}`, namespace));
  if (source === undefined || first === undefined || (second !== undefined && isReady(second))) return undefined;
  if (!liveContainers(first).some(({ name, runsSince }) => name === CONTAINER && runsSince !== undefined)) {
    return undefined;
  }
  return {
    id: 'init',
    stage: 'start',
    which: `which waits until ${set} is restored from ${source.place}`,
    why: `the log of ${set}-0 shows how far it is; no client gets in before the end, so create no Secret by hand`,
    evidence: [],
    isUndecided: true,
    look: readOnlyStep(kubectl(workload, ['logs', `${set}-0`, '-c', CONTAINER])),
  };
}

export const serverAwaitsRestore: CauseRule = (context) =>
  isServerSet(context.workload) ? continuousRestore(context, context.workload.name) : undefined;
