/** The step that takes back an update, and the check that the data allow it. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import type { UpgradeProblem } from '../../images/upgrades';
import { upgradeProblem } from '../../images/upgrades';
import type { PodSpec } from '../../manifest/api/types';
import { containersInStartOrder } from '../../manifest/workloads';
import { inWords } from '../causes/advice';
import type { Cause } from '../causes/cause';
import type { Revision } from '../live/history';
import { findContainer } from '../live/pod';
import type { Workload } from '../live/workload';
import { targetOf } from '../live/workload';

/** Why the servers of one template cannot use the data of another's. */
export const dataProblem = (from: PodSpec, to: PodSpec): UpgradeProblem | undefined =>
  containersInStartOrder(to)
    .map((container) => upgradeProblem(findContainer(from, container.name)?.image ?? '', container.image ?? ''))
    .find((problem) => problem !== undefined);

/** Causes of a server that has run, so that it may have written to its data. */
const HAS_RUN = ['crash', 'memory', 'probe', 'probe-kill', 'probe-port'];

export interface Undo {
  readonly cause: Cause;
  /** The pod that has the cause, and its spec. */
  readonly pod: string;
  readonly from: PodSpec;
  /** The revision to go back to, and its spec. */
  readonly revision: string;
  readonly to: PodSpec;
  /** The revisions of the workload, the latest first. */
  readonly revisions: readonly Revision[];
}

export function undoStep(workload: Workload, { cause, pod, from, revision, to, revisions }: Undo): Step {
  const problem = HAS_RUN.includes(cause.id) ? dataProblem(from, to) : undefined;
  const checks = [
    ...(cause.id === 'probe' ? [`the update is the cause, and ${pod} is not still starting or catching up`] : []),
    ...(problem === undefined ? [] : [`${pod} has not converted its data, or else ${problem.why}`]),
  ];
  const first = checks.length === 0 ? {} : { first: `make sure in the log that ${checks.join('; and that ')}` };
  if (workload.operator !== undefined) return { ...first, words: inWords(workload, 'take back the last change') };
  const number = revisions.find(({ name }) => name === revision)?.number;
  const which = number === undefined || revisions[1]?.name === revision ? [] : [`--to-revision=${number}`];
  return {
    ...first,
    commands: [kubectl(workload, ['rollout', 'undo', targetOf(workload), ...which])],
    cost: 'takes back the update; no ready pod is restarted',
  };
}
