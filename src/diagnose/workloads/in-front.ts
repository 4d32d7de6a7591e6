import { objectName } from '../../manifest/metadata';
import { causeOf, contextOf } from '../causes';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

/** Causes that say no more than that a container runs and is not ready. */
export const SYMPTOMS = ['young', 'probe', 'locked', 'init'];

/** Whether a pod has a cause that no other pod explains. */
export const hasOwnFault = (live: LiveObjects, workload: Workload): boolean =>
  workload.pods.some((pod) => {
    const cause = causeOf(contextOf(live, workload, objectName(pod), pod));
    return cause !== undefined && cause.movesUntil === undefined && !SYMPTOMS.includes(cause.id);
  });

/** Puts a fault of a whole StatefulSet in the first line. The steps for mere symptoms go, since that fault explains them. */
export function inFront(
  live: LiveObjects,
  workload: Workload,
  found: Findings,
  { what, why = [], steps = [], evidence = [] }: Omit<Findings, 'state'>,
): Findings {
  return {
    state: 'STUCK',
    what,
    why: [
      ...why,
      ...(found.state === 'SETTLED' ? [] : [`it also ${found.what}`]),
      ...(hasOwnFault(live, workload) ? (found.why ?? []) : []),
    ],
    evidence: [...evidence, ...(found.evidence ?? [])],
    steps: [...steps, ...(hasOwnFault(live, workload) ? (found.steps ?? []) : [])],
    described: found.described,
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}
