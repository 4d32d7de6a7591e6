/** A guarded update and a drain take turns, by minReadySeconds or by the policy that holds the budget. */
import type { Hazard, Versions } from './hazard';
import { POLICIES_RELEASE } from '../../../manifest/guards/names';
import type { Subject } from '../../../subject';
import { detail } from '../details';

const takesTurns = ({ isBudgetHeld, problem, guards }: Subject): boolean =>
  isBudgetHeld || (problem.minReady && guards.order !== 'off');

/** So a cluster with the policies of 1.7.0 keeps its minReadySeconds until it has the present policies. */
export function lostTurns({ before, after }: Versions): Hazard | undefined {
  if (!takesTurns(before) || takesTurns(after) || after.replicas < 2 || after.budgets.length === 0) return undefined;
  const cause = before.problem.minReady ? 'without minReadySeconds, ' : '';
  return {
    fails: before.problem.minReady,
    details: [
      detail(
        'loses',
        `${cause}a drain and an update can each stop a pod in the same moment, unless the cluster has the policies of ${POLICIES_RELEASE}`,
      ),
      detail(
        'instead',
        `apply those policies first. If they are apart from these files, then write guardPolicies: ${POLICIES_RELEASE} in the cluster profile`,
      ),
    ],
  };
}
