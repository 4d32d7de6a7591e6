/** The keys of ConfigMaps that order migrations and rollouts. Nobody may add one by hand. */
import { readOnlyStep } from './advice';
import type { Cause, ExistingPod } from './cause';
import { kubectl } from '../../advice/kubectl';
import { CURRENT_MIGRATION_VARIABLE, MIGRATED_VARIABLE, MIGRATION_LOCK_VARIABLE } from '../../manifest/annotations';
import type { JsonObject } from '../../manifest/json';
import { labelsOf } from '../../manifest/metadata';
import { containersInStartOrder, podSpec } from '../../manifest/workloads';
import type { Evidence } from '../report';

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

/** The Job of the migration writes the key. A key that is added by hand would start the pod on the old tables. */
function awaited({ workload }: ExistingPod, configMap: string, evidence: readonly Evidence[]): Cause {
  const pods = '--selector=app.kubernetes.io/name=migration';
  return {
    id: 'configuration',
    stage: 'start',
    which: 'whose migration has not succeeded yet',
    why: `its Job then writes a key of the ConfigMap ${configMap}; do not add that by hand`,
    evidence,
    look: readOnlyStep(kubectl(workload, ['logs', pods, '--container=migrate', '--prefix', '--ignore-errors'])),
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
