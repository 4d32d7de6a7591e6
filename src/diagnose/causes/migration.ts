/** Migrations that wait, and pods that wait for one. Keys of ConfigMaps order them, and nobody may add one by hand. */
import { manualRemedy, readOnlyStep } from './advice';
import type { Cause, CauseRule, ExistingPod } from './cause';
import { awaitedRestore } from './database';
import { kubectl } from '../../advice/kubectl';
import { CURRENT_MIGRATION_VARIABLE, MIGRATED_VARIABLE, MIGRATION_LOCK_VARIABLE } from '../../manifest/annotations';
import type { JsonObject } from '../../manifest/json';
import { labelsOf } from '../../manifest/metadata';
import { containersInStartOrder, podSpec } from '../../manifest/workloads';
import { MIGRATION_GATE } from '../live/own-pods';
import { hasEnded, liveContainers } from '../live/pod';
import type { Evidence } from '../report';
import { databaseOfTask } from '../../subject/database/parts';
import { RECENT } from '../live/clock';
import { createdAt } from '../live/metadata';

/** Undefined if the pod needs this ConfigMap for something else than a migration. */
export function migrationCause(
  context: ExistingPod,
  configMap: string,
  evidence: readonly Evidence[],
): Cause | undefined {
  const variables = variablesFrom(context.pod, configMap);
  if (variables.some((name) => name.startsWith(MIGRATED_VARIABLE))) return awaited(context, configMap, evidence);
  if (variables.includes(CURRENT_MIGRATION_VARIABLE)) return reverted(context, evidence);
  if (variables.includes(MIGRATION_LOCK_VARIABLE)) return withoutLock(context, evidence);
  return undefined;
}

function variablesFrom(pod: JsonObject, configMap: string): string[] {
  return containersInStartOrder(podSpec(pod))
    .flatMap((container) => container.env ?? [])
    .filter((variable) => variable.valueFrom?.configMapKeyRef?.name === configMap)
    .map((variable) => variable.name);
}

const isRunning = (pod: JsonObject): boolean =>
  !hasEnded(pod) && liveContainers(pod).some(({ runsSince }) => runsSince !== undefined);

export const migrationAwaitsRestore: CauseRule = (context) => {
  const set = databaseOfTask(context.pod, 'migration');
  const gate = liveContainers(context.pod).find(({ name }) => name === MIGRATION_GATE);
  return set === undefined || gate?.runsSince === undefined ? undefined : awaitedRestore(context, set);
};

/** The backup has a diagnosis of its own. */
export const migrationBesideBackup: CauseRule = ({ live, workload, pod }) => {
  const set = databaseOfTask(pod, 'migration');
  if (set === undefined) return undefined;
  const step = liveContainers(pod).find(({ isInit, runsSince }) => isInit && runsSince !== undefined);
  const backup = live
    .ofKind('Pod', workload.namespace)
    .find(({ raw }) => databaseOfTask(raw, 'backup') === set && isRunning(raw));
  if (step === undefined || backup === undefined) return undefined;
  const known = { id: 'backup', stage: 'start', evidence: [] } as const;
  if (step.name === MIGRATION_GATE) {
    return {
      ...known,
      which: `whose migration waits for the backup in the pod ${backup.name}`,
      why: 'a migration that began now could block the queries of the application until the dump ends',
      movesUntil: live.now,
    };
  }
  return {
    ...known,
    which: `whose migration runs beside the backup in the pod ${backup.name}`,
    why: 'a change of a table waits for the lock of the dump, and queries of that table wait behind it',
    isUndecided: true,
    remedy: manualRemedy(
      'wait for the backup; if the application hangs, delete the Job of the backup, and back up later',
    ),
  };
};

/** The pods of the migrations that write this ConfigMap: migrations/record-migration.sh. */
function migrationPods({ live, workload }: ExistingPod, configMap: string): JsonObject[] {
  const pods = live.ofKind('Pod', workload.namespace).map(({ raw }) => raw);
  return pods.filter((pod) => {
    const variables = podSpec(pod).containers.flatMap(({ env = [] }) => env);
    return variables.some(({ name, value }) => name === 'CONFIG_MAP' && value === configMap);
  });
}

/** Leaves out the pods of earlier migrations, which ended before the waiting pod was applied. */
const latestAttempts = (pods: readonly JsonObject[], waiting: ExistingPod): JsonObject[] =>
  pods.filter((pod) => !hasEnded(pod) || createdAt(pod) > createdAt(waiting.pod) - RECENT);

/** The Job of the migration writes the key. A key that is added by hand would start the pod on the old tables. */
function awaited(context: ExistingPod, configMap: string, evidence: readonly Evidence[]): Cause {
  for (const pod of migrationPods(context, configMap)) {
    const cause = migrationAwaitsRestore({ ...context, pod }) ?? migrationBesideBackup({ ...context, pod });
    if (cause !== undefined) return { ...cause, evidence };
  }
  const pods = '--selector=app.kubernetes.io/name=migration';
  return {
    id: 'configuration',
    stage: 'start',
    which: 'whose migration has not succeeded yet',
    why: `its Job then writes a key of the ConfigMap ${configMap}; do not add that by hand`,
    evidence,
    awaits: latestAttempts(migrationPods(context, configMap), context),
    look: readOnlyStep(kubectl(context.workload, ['logs', pods, '--container=migrate', '--prefix', '--ignore-errors'])),
  };
}

/** Each apply replaces the keys of the current migrations. A key that is added by hand would run a reverted one. */
function reverted({ workload, pod }: ExistingPod, evidence: readonly Evidence[]): Cause {
  const command = kubectl(workload, ['delete', 'job', labelsOf(pod)['job-name'] ?? workload.name]);
  return {
    id: 'configuration',
    stage: 'start',
    which: 'whose migration was reverted or replaced',
    why: 'it runs only if its commit is applied again',
    evidence,
    remedy: { steps: [{ commands: [command], cost: 'changes no data' }], changes: 'cause' },
  };
}

/** A pod takes the lock only once. A key that is added by hand would run two migrations at the same time. */
function withoutLock({ workload, name }: ExistingPod, evidence: readonly Evidence[]): Cause {
  const command = kubectl(workload, ['delete', 'pod', name]);
  return {
    id: 'configuration',
    stage: 'start',
    which: 'whose migration lost the lock of its database before it began',
    why: 'only a new pod of the Job waits for the lock again',
    evidence,
    remedy: { steps: [{ commands: [command], cost: 'changes no data' }], changes: 'pod' },
  };
}
