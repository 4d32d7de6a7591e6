/** Edits by which a user can repair a set. Each changes the state as the API server would, or removes a cause. */
import { fieldReader } from './awaited-pod';
import type { Situation } from './future';
import { NEW_TEMPLATE } from './model';
import type { Obstacle } from './obstacles';
import { templateIn } from './obstacles';
import { kubectl, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { deletePod, forceDeletePod, wake } from '../../cluster/apiserver';
import * as f from '../../cluster/fields';
import { put } from '../../cluster/row';
import { setSpec } from '../../manifest/workloads';
import { rowAfter } from '../../prove/search/walk';
import { inWords, manualUnlock, podDeletion, restartsText, wakeUp } from '../causes/advice';
import type { Remedy } from '../causes/cause';
import { keyOfRemedy } from '../causes/cause';
import type { LiveSet } from '../live/set';
import type { Workload } from '../live/workload';
import { undoStep } from '../workloads/undo';

export interface Edit {
  readonly steps: readonly Step[];
  readonly apply: (situation: Situation) => Situation;
  /** Present if the model has the whole effect of the steps. Only such edits can be proved. */
  readonly isExact?: true;
  /** Present if it deletes a pod: the next step waits until the new one is ready. */
  readonly deletes?: true;
  /** Present if it deletes a pod that a later template has repaired. */
  readonly bringsFix?: true;
  /** Present if it takes back the last update. */
  readonly undoes?: true;
  /** Present if it changes the spec of the set. */
  readonly changes?: 'template' | 'strategy';
}

/** The same situation after a write to the API server. */
const afterWrite = (situation: Situation, write: () => void): Situation => ({
  ...situation,
  rows: situation.rows.map((row) => rowAfter(situation.model, row, write)),
});

const withFields = (situation: Situation, ...fields: readonly (readonly [field: number, value: number])[]): Situation =>
  afterWrite(situation, () => {
    for (const [field, value] of fields) put(field, value);
    wake();
  });

export const wakeController = ({ workload }: LiveSet): Edit => ({
  steps: [wakeUp(workload)],
  apply: (situation) => afterWrite(situation, wake),
});

/** One remedy repairs all pods that ask for it. */
export function withRemedy(cause: Obstacle, remedy: Remedy): Edit {
  const isRepaired = (obstacle: Obstacle): boolean =>
    obstacle === cause || (obstacle.remedy !== undefined && keyOfRemedy(obstacle.remedy) === keyOfRemedy(remedy));
  const steps = [...(cause.look === undefined ? [] : [cause.look]), ...remedy.steps];
  if (remedy.changes !== 'template') {
    const apply = (situation: Situation): Situation =>
      afterWrite({ ...situation, causes: situation.causes.filter((obstacle) => !isRepaired(obstacle)) }, () => {
        const removed = remedy.changes === 'pod' ? situation.causes.filter(isRepaired) : [];
        for (const { slot } of removed) forceDeletePod(slot);
        wake();
      });
    return { steps, apply };
  }
  return {
    steps,
    changes: 'template',
    apply: (situation) => {
      const corrected = situation.model.revisions.indexOf(NEW_TEMPLATE);
      // Existing pods keep their template, and the cause with it.
      const causes = situation.causes.flatMap((obstacle) => {
        const revisions = obstacle.blocked.revisions?.filter((revision) => revision !== corrected);
        if (!isRepaired(obstacle)) return [obstacle];
        return revisions === undefined ? [] : [{ ...obstacle, blocked: { ...obstacle.blocked, revisions } }];
      });
      return withFields({ ...situation, causes }, [f.TEMPLATE, corrected]);
    },
  };
}

export function deletionOf({ workload }: LiveSet, situation: Situation, row: Int32Array, slot: number): Edit {
  const value = fieldReader(situation, row);
  const name = situation.model.pods[slot];
  const isWanted = slot < value(f.REPLICAS);
  const cost =
    value(f.ready(slot)) === 1
      ? `${name} is down until it has restarted`
      : `${name} is not ready anyway;` +
        ` ${isWanted ? 'it comes back with the present template' : 'the StatefulSet no longer wants it'}`;
  const lock = isWanted ? manualUnlock(workload) : undefined;
  return {
    steps: [podDeletion(workload, name, cost), ...(lock === undefined ? [] : [{ words: `${name}: ${lock.action}` }])],
    apply: (before) => afterWrite(before, () => deletePod(slot)),
    deletes: true,
    ...(lock === undefined && { isExact: true }),
  };
}

/** If no pod of the present template is ready, goes back to the template that the set had before. */
export function undoRollout(set: LiveSet, situation: Situation, row: Int32Array, cause: Obstacle): Edit | undefined {
  const { model } = situation;
  const value = fieldReader(situation, row);
  const ready = model.pods.flatMap((_, i) => (value(f.ready(i)) === 1 ? [value(f.revision(i))] : []));
  const current = value(f.CURRENT_REVISION);
  const target = ready.includes(current) ? current : (ready[0] ?? current);
  const from = templateIn(set, model.revisions[value(f.TEMPLATE)]);
  const to = templateIn(set, model.revisions[target]);
  const isOwnPod = set.pods.some(
    ({ name, revision }) => name === model.pods[cause.slot] && revision !== set.wantedRevision,
  );
  if (from === undefined || to === undefined || target === value(f.TEMPLATE) || isOwnPod) return undefined;
  if (ready.includes(value(f.TEMPLATE)) || (cause.persistsIn?.(to) ?? true)) return undefined;
  const revision = model.revisions[target];
  const step = undoStep(set.workload, {
    cause,
    pod: model.pods[cause.slot],
    from,
    revision,
    to,
    revisions: set.revisions,
  });
  const isKnown = set.revisions.some(({ name }) => name === revision);
  return {
    steps: [...(cause.look === undefined ? [] : [cause.look]), step],
    changes: 'template',
    undoes: true,
    ...(isKnown &&
      cause.look === undefined &&
      step.first === undefined &&
      step.commands !== undefined && { isExact: true }),
    apply: (before) => {
      const causes = before.causes.filter(
        ({ stage, persistsIn }) => stage !== 'creation' || persistsIn?.(to) !== false,
      );
      return withFields({ ...before, causes }, [f.TEMPLATE, target]);
    },
  };
}

function strategyChange(
  { workload }: LiveSet,
  words: string,
  updateStrategy: object,
  cost: string,
): Pick<Edit, 'steps' | 'changes'> {
  const command = patched(workload, 'statefulset', workload.name, { spec: { updateStrategy } });
  return {
    steps: [workload.operator ? { words: inWords(workload, words) } : { commands: [command], cost }],
    changes: 'strategy',
  };
}

/** A pod below the partition is created from the old template. So is an old pod of a set without `rollingUpdate`. */
export const withPartition = (set: LiveSet, partition: number, cost: string): Edit => ({
  ...strategyChange(set, `the partition ${partition}`, { rollingUpdate: { partition } }, cost),
  ...(set.workload.operator === undefined && { isExact: true }),
  apply: (situation) => withFields(situation, [f.PARTITION, partition], [f.NO_ROLLING_UPDATE_BLOCK, 0]),
});

/** Keeps the controller of a Parallel set from replacing a ready pod while another one is down. */
export const pauseRollout = (set: LiveSet): Edit => ({
  ...strategyChange(
    set,
    'the update strategy OnDelete, for now',
    { type: 'OnDelete', rollingUpdate: null },
    'or the next step would stop a ready pod while another one is down',
  ),
  apply: (situation) => withFields(situation, [f.ON_DELETE, 1]),
});

export const resumeRollout = (set: LiveSet): Edit => ({
  ...strategyChange(
    set,
    'the update strategy RollingUpdate again',
    setSpec(set.object).updateStrategy ?? {},
    restartsText(set.workload),
  ),
  apply: (situation) => withFields(situation, [f.ON_DELETE, 0]),
});

/** The policy of a StatefulSet cannot be changed. */
export function parallelSteps(workload: Workload): Step[] {
  const { namespace, name, operator, object, isSketch } = workload;
  if (operator !== undefined) return [{ words: inWords(workload, 'podManagementPolicy: Parallel') }];
  const orphan =
    object === undefined || isSketch
      ? { words: `delete the StatefulSet ${name} with --cascade=orphan, which keeps its pods and PVCs` }
      : {
          commands: [kubectl({ namespace }, ['delete', 'statefulset', name, '--cascade=orphan'])],
          cost: 'its pods and PVCs stay',
        };
  return [orphan, { words: `apply ${name} again with podManagementPolicy: Parallel` }];
}

/** For members that need each other to become ready, in a set that creates them one after the other. */
export function allAtOnce({ workload }: LiveSet): Edit {
  return {
    steps: parallelSteps(workload),
    changes: 'strategy',
    apply: (situation) => {
      const problem = { ...situation.model.problem, parallel: true };
      return afterWrite({ ...situation, model: { ...situation.model, problem } }, wake);
    },
  };
}
