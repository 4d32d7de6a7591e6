import type { Model } from './model';
import { when } from './text';
import { VARIABLE_OF } from './variables';
import { votingSlots } from '../../cluster/problem';

/** The guarantees as assertions at the steps that could violate them: the counterparts of prove/question/guarantees. */

const asserted = (id: string, holds: string): string => `${VARIABLE_OF[id]} = ${holds};
assert(${VARIABLE_OF[id]});`;

/** The guarantees of a sync, which compare the states before and after it. */
export function syncGuarantees({ watched, problem, rolls }: Model): string {
  const voters = votingSlots(problem);
  const forEach = (from: string, condition: string, body: string) => `for (i : ${from} .. SLOTS - 1) {
    if
    :: ${condition} ->
       ${body}
    :: else
    fi
  }`;
  // Since 1.37 a Parallel set with a budget replaces outdated pods that are not ready at once.
  const unready =
    problem.parallel && problem.replacesUnavailableFirst && problem.maxUnavailable > 0 ? 'before_ready[i] && ' : '';
  const falls = (id: string) => `${VARIABLE_OF[id]} = 0`;
  return `
  ${when(
    watched.has('order/create'),
    `/* a pod is created only when all lower ones are running, available and not terminating, in the API server and not only in the cache */
  order_create = 1;
  ${forEach(
    '1',
    'before_phase[i] == ABSENT && phase[i] != ABSENT',
    `j = 0;
    do
    :: j < i ->
       if
       :: before_phase[j] == RUNNING && before_available[j] && !before_deleting[j]
       :: else -> ${falls('order/create')}
       fi;
       j++
    :: else -> break
    od`,
  )}
  assert(order_create);`,
  )}
  ${when(
    watched.has('order/terminate'),
    `/* scaling down deletes a pod only when all higher ones are gone */
  order_terminate = 1;
  ${forEach(
    '0',
    'i >= replicas && before_phase[i] != ABSENT && !before_deleting[i] && (phase[i] == ABSENT || deleting[i])' +
      (problem.orderGuard && problem.parallel ? ' && before_ready[i] && replicas > 0' : ''),
    `j = i + 1;
    do
    :: j < SLOTS -> order_terminate = order_terminate && before_phase[j] == ABSENT; j++
    :: else -> break
    od`,
  )}
  assert(order_terminate);`,
  )}
  ${when(
    watched.has('order/update'),
    `/* outdated pods are replaced from the highest down to the partition; new pods below it have the current revision */
  order_update = 1;
  ${when(
    rolls,
    forEach(
      '0',
      'i < replicas && before_phase[i] == ABSENT && phase[i] != ABSENT',
      'order_update = order_update && (on_delete || no_rolling_update_block || i >= partition || revision[i] == before_current_revision)',
    ),
  )}
  ${forEach(
    '0',
    'i < replicas && before_phase[i] != ABSENT && before_phase[i] != FAILED && !before_deleting[i] && (phase[i] == ABSENT || deleting[i])',
    rolls
      ? `order_update = order_update && !on_delete && i >= partition && before_revision[i] != template;
    j = 0;
    do
    :: j < SLOTS ->
       if
       :: ${unready}j > i && j < replicas -> order_update = order_update && before_revision[j] == template && before_available[j] && !before_deleting[j]
       ${when(!problem.parallel, ':: j < i -> order_update = order_update && !before_deleting[j]')}
       :: else
       fi;
       j++
    :: else -> break
    od`
      : falls('order/update'),
  )}
  assert(order_update);`,
  )}
  ${when(
    watched.has('availability/quorum'),
    `/* a sync that makes pods unready leaves a ready majority */
  n = 0;
  k = 0;
  for (j : 0 .. ${voters === problem.slots ? 'SLOTS' : voters} - 1) {
    n = n + (before_ready[j] && !ready[j]);
    k = k + ready[j]
  }
  availability_quorum = (n == 0 || 2 * k > ${Math.min(problem.peers, voters)});
  assert(availability_quorum);`,
  )}
  ${when(
    watched.has('availability/standby'),
    `/* of three or more ordinals, a sync that makes pods unready leaves two ready, if two are wanted */
  n = 0;
  k = 0;
  for (j : 0 .. SLOTS - 1) {
    n = n + (before_ready[j] && !ready[j]);
    k = k + ready[j]
  }
  ${asserted('availability/standby', '(SLOTS < 3 || replicas < 2 || n == 0 || k >= 2)')}`,
  )}
  skip`;
}

/** At the start of a process: no other process of its ordinal runs, and its claims are its own. */
export const startGuarantees = ({ watched, problem, leftovers }: Model): string => `
  ${when(
    watched.has('identity/at-most-one') && leftovers,
    `/* no other process of this ordinal runs */
  ${asserted('identity/at-most-one', '!leftover[p]')}`,
  )}
  ${when(
    watched.has('storage/sticky') && problem.claims > 0,
    `/* its claims are bound */
  storage_sticky = 1;
  for (k : p * CLAIMS .. p * CLAIMS + CLAIMS - 1) { storage_sticky = storage_sticky && claim[k] == CLAIM_BOUND }
  assert(storage_sticky);`,
  )}`;

/** At the deletion of a claim, the only loss of data: the policy allows it, and the ordinal is not wanted. */
export const collectGuarantees = ({ watched, owners }: Model): string =>
  when(
    watched.has('storage/kept') && owners,
    `/* a claim with data is deleted only if the retention policy says so and the ordinal is not wanted */
  ${asserted('storage/kept', '(!claim_data[c] || claim_owner[c] == OWNER_SET || (when_scaled_delete && p >= replicas))')}`,
  );

/** At the removal of a claim: no pod with a node uses it. */
export const protectGuarantees = ({ watched }: Model): string =>
  when(watched.has('storage/sticky'), asserted('storage/sticky', '(phase[p] <= PENDING)'));
