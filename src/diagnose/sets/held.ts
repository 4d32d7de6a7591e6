/** Sets that match their spec, although an update or a larger volume is still due. */
import { outdatedPods } from './awaited-pod';
import type { Future, Situation } from './future';
import { proofOf } from './future';
import { contextIn } from './obstacles';
import type { Goal } from './repair';
import { repairFrom, restartsOf } from './repair';
import { typed } from '../../manifest/api/typed';
import { claimSpec } from '../../manifest/claims';
import { objectName } from '../../manifest/metadata';
import { podSpec } from '../../manifest/workloads';
import { namesText } from '../causes/advice';
import { isLate } from '../causes/cause';
import { NO_TEMPLATE } from '../live/pod';
import type { LiveSet } from '../live/set';
import { conditionOf } from '../live/status';
import { claimsOfPod } from '../live/storage';
import { secondsIn } from '../live/time';
import type { Findings } from '../report';
import { dataProblem } from '../workloads/undo';

/** @param situation the set at rest */
type Hold = (set: LiveSet, situation: Situation, future: Future, isGoal: Goal) => Findings | undefined;

/** The partition or the update strategy leaves pods at an old template. */
const heldUpdate: Hold = (set, situation, future, isGoal) => {
  const held = outdatedPods(situation, situation.rows[0]);
  if (held.length === 0) return undefined;
  const { onDelete, partition, replicas } = set.subject;
  const { operator, template = NO_TEMPLATE } = set.workload;
  const pods = `${namesText(held)} ${held.length === 1 ? 'has' : 'have'} the old template`;
  const known = {
    state: 'HELD',
    what: onDelete ? `is updated by hand (OnDelete): ${pods}` : `is held at partition ${partition}: ${pods}`,
    proof: proofOf(future),
  } as const;
  const why = onDelete
    ? 'with updateStrategy OnDelete, a pod gets the new template when it is deleted'
    : 'pods below the partition keep their template' +
      `${partition < replicas ? '' : ', and all pods of this StatefulSet are below it'}`;
  if (operator !== undefined) {
    const steps = [
      {
        words:
          `see the status of ${operator.title}, and the log of its operator,` +
          ' which replaces the pods in its own order',
      },
    ];
    return { ...known, why: [why], steps };
  }
  const problem =
    set.subject.claims.length === 0 ? undefined : dataProblem(podSpec(set.podObjects.get(held[0])), template);
  if (problem !== undefined) {
    return {
      ...known,
      why: [why, `do not go on: with the new image, ${problem.why}`],
      steps: [{ words: problem.instead }],
    };
  }
  const isUpdated = (row: Int32Array): boolean => isGoal(row) && outdatedPods(situation, row).length === 0;
  const repair = repairFrom(set, situation, future, isUpdated);
  return { ...known, ...repair, why: [why, ...repair.why] };
};

/** Some drivers grow a file system only when they mount it. */
const heldResize: Hold = (set, situation, future, isGoal) => {
  const pending = situation.model.pods.flatMap((pod) => {
    const context = contextIn(set, pod);
    return claimsOfPod(context).flatMap((claim) => {
      const condition = conditionOf(claim, 'FileSystemResizePending');
      const isDue = condition?.status === 'True' && isLate(context, secondsIn(condition.lastTransitionTime));
      return isDue && context.pod !== undefined ? [{ pod, claim, condition }] : [];
    });
  });
  if (pending.length === 0) return undefined;
  const pods = [...new Set(pending.map(({ pod }) => pod))];
  const [{ claim, condition }] = pending;
  const has = typed(claim, 'PersistentVolumeClaim').status?.capacity?.storage ?? '';
  const wanted = claimSpec(claim).resources?.requests?.storage ?? '';
  return {
    state: 'HELD',
    what: `waits for a restart of ${namesText(pods)} to grow the file system${
      wanted === has || wanted === '' ? '' : ` from ${has} to ${wanted}`
    }`,
    evidence: [
      {
        object: `PersistentVolumeClaim ${objectName(claim)}`,
        reason: 'FileSystemResizePending',
        message: condition.message ?? '',
      },
    ],
    ...restartsOf(set, situation, future, pods.reverse(), isGoal),
  };
};

export const held: Hold = (...asked) => heldUpdate(...asked) ?? heldResize(...asked);
