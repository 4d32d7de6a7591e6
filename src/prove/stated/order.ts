/** `starts in order`, `updates in order` and `scales down in order`. */
import { type Counted, type Description, exceptions, ifOnDelete, named, scaledTo, UPDATES } from './description';
import { takenByUpdate } from './fewest-ready';
import { EDIT_REPLICAS } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { STALE_CACHES } from '../caveats/events';
import { takesUnreadyFirst } from '../caveats/exceptions';
import { MOST_EXPLORED } from '../question/cutoffs/replicas';
import { edit, type Scenario } from '../question/scenarios';

export const STARTS_IN_ORDER: Description = {
  trials: () => ['bootstrap', 'scale-up', 'restart-all'].map(named),
  worseEnd: 'minReplicas',
  caveats: () => exceptions(STALE_CACHES),
  helpedBy: ['policy'],
};

/** Whether each sync replaces at most one pod, and waits for the availability of the pods above it (rollingUpdate). */
function walksDown(set: Traits): boolean {
  const { parallel, problem } = set;
  if (problem.recreates || takenByUpdate(set) > 1) return false;
  return !parallel || (problem.maxUnavailable === 0 && (problem.healthIsAvailability || !problem.minReady));
}

const FROM_THE_TOP: Counted = {
  holds: true,
  why: 'the controller replaces one pod, below those that are updated and available',
};

export const UPDATES_IN_ORDER: Description = {
  trials: (_, set) => UPDATES.map((trial) => (walksDown(set) ? { ...trial, counted: FROM_THE_TOP } : trial)),
  worseEnd: 'maxReplicas',
  whySwitchedOff: (_, subject) => ifOnDelete(subject),
  caveats: (_, subject) => exceptions(STALE_CACHES, takesUnreadyFirst(subject) && 'unready pods'),
  helpedBy: ['rolling', 'noMinReady', 'guard', 'policy'],
};

/** It names only the two highest ordinals, so the cut-off of replicas applies. */
const TWO_FEWER: Scenario = {
  name: 'scale-down',
  title: 'two replicas are removed',
  change: ({ replicas }) => ({ edits: [edit(EDIT_REPLICAS, replicas - 2)] }),
};

export const SCALES_DOWN_IN_ORDER: Description = {
  // It takes two pods to show an order.
  trials(_, { replicas }) {
    if (replicas > MOST_EXPLORED) return [TWO_FEWER];
    return [replicas > 2 ? scaledTo(replicas - 2) : scaledTo(replicas + 2, replicas)];
  },
  worseEnd: 'minReplicas',
  caveats: (_, { parallel, scaling }) => [
    ...exceptions(STALE_CACHES, parallel && 'unready pods', parallel && 'a scale-down to zero'),
    ...(parallel && scaling?.toZero
      ? [{ effect: 'no tick', words: `${scaling.toZero} scales to zero, which has no order under Parallel` } as const]
      : []),
  ],
  helpedBy: ['guard', 'rolling', 'policy'],
};
