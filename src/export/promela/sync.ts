import { syncGuarantees } from './guarantees';
import { type Model, varies } from './model';
import { written } from './replicas';
import { when } from './text';
import { comparesPods, hasConflicts, hasFaults, refuses } from './variables';
import * as f from '../../cluster/fields';

/** The rolling update and the status: cluster/statefulset.ts and status.ts. */
export function updates(model: Model): string {
  const { problem, rolls } = model;
  return `
${when(
  rolls,
  `
/* Deletes an outdated pod. One that is already gone counts as deleted. */
inline delete_outdated(p) {
  ${when(
    problem.parallel && refuses(model),
    `/* this sync has already deleted a failed pod: this is the same write again */
  if
  :: seen_phase[p] == FAILED -> NOT_REFUSED
  :: else
  fi;`,
  )}
  ${written(
    model,
    `delete_pod(p);
  if
  :: answer == DONE || answer == NOT_FOUND -> deleted++
  :: else -> result = ERROR
  fi`,
  )}
}
${
  problem.maxUnavailable > 0
    ? withinBudget(model)
    : `
/* From the highest ordinal down to the partition: replace the first outdated pod, or wait for the first unhealthy one. */
inline rolling_update() {
  i = seen_replicas;
  result = GO;
  do
  :: i > seen_partition ->
     i--;
     if
     :: REVISION_AT(i) != seen_template && !seen_deleting[i] -> delete_outdated(i); break
     :: !(REVISION_AT(i) != seen_template && !seen_deleting[i]) && !HEALTHY(i) -> break
     :: else
     fi
  :: else -> break
  od;
  outcome = result
}`
}`,
)}
${when(model.status, status(model))}
`;
}

function withinBudget({ problem }: Model): string {
  const { maxUnavailable, maxUnavailableIsPercent } = problem;
  const budgeted = problem.budgetsFromPartition ? '(seen_replicas - seen_partition)' : 'seen_replicas';
  const part = `${maxUnavailable} * ${budgeted} / 100`;
  const unavailableFirst = problem.parallel && problem.replacesUnavailableFirst;
  const budget = maxUnavailableIsPercent ? `(${part} < 1 -> 1 : ${part})` : String(maxUnavailable);
  return `
/* Deletes outdated pods from the highest ordinal down to the partition, as long as fewer than maxUnavailable are unavailable. */
inline rolling_update() {
  budget_left = (seen_no_rolling_update_block -> 1 : ${budget});
  j = ${problem.budgetsFromPartition ? 'seen_partition' : 0};
  do
  :: j < seen_replicas -> budget_left = (HEALTHY(j) -> budget_left : budget_left - 1); j++
  :: else -> break
  od;
  i = seen_replicas;
  result = GO;
  ${when(
    unavailableFirst,
    `/* from 1.37: first all unavailable pods, without regard to the budget */
  do
  :: i > seen_partition && result == GO ->
     i--;
     if
     :: REVISION_AT(i) == seen_template || seen_deleting[i] || HEALTHY(i)
     :: else -> delete_outdated(i)
     fi
  :: else -> break
  od;
  i = seen_replicas;`,
  )}
  do
  :: i > seen_partition && budget_left > 0 && result == GO ->
     i--;
     if
     :: REVISION_AT(i) == seen_template || seen_deleting[i]${unavailableFirst ? ' || !HEALTHY(i)' : ''}
     :: else -> delete_outdated(i); budget_left--
     fi
  :: else -> break
  od;
  outcome = result
}`;
}

function status(model: Model): string {
  const { problem, rolls, staleSet, waits, queue } = model;
  const fresh = staleSet ? 'SET_IS_FRESH' : 'true';
  const tried = `if
  ${when(refuses(model), ':: written == refused -> was_refused = 1; result = ERROR')}
  ${when(hasConflicts(model), `:: ${refuses(model) ? 'written != refused && ' : ''}conflicts && (changed${queue ? ' || !was_queued' : ''}) -> result = ERROR`)}
  :: else ->
     if
     :: counted_current < 0 || !${fresh} -> result = ERROR
     :: else ->
        ${when(rolls, 'current_revision = next_revision;')}
        ${when(varies(model, f.CURRENT_REPLICAS), 'current_replicas = counted_current;')}
        ${when(waits, 'unseen_set = 1;')}
        ${when(queue, 'queued = 1;')}
        skip
     fi
  fi`;
  return `
/* Counts the pods as the sync found them. The update is complete when the set has exactly the wanted pods, all updated and ready. */
inline write_status() {
  result = GO;
  if
  :: deleted == 0 && !seen_no_rolling_update_block && seen_template == seen_current_revision
  :: else ->
     counted = 0;
     counted_ready = 0;
     counted_current = 0;
     counted_updated = 0;
     for (j : 0 .. SLOTS - 1) {
       if
       :: seen_phase[j] == ABSENT
       :: else ->
          counted++;
          counted_ready = counted_ready + (seen_ready[j] && seen_phase[j] == RUNNING);
          counted_current = counted_current + (!seen_deleting[j]${rolls ? ' && seen_revision[j] == seen_current_revision' : ''});
          counted_updated = counted_updated + (!seen_deleting[j]${rolls ? ' && seen_revision[j] == seen_template' : ''})
       fi
     }
     counted_current = counted_current - deleted;
     next_revision = seen_current_revision;
     if
     :: ${problem.completesEveryUpdate ? '' : '!seen_on_delete && '}counted_updated == seen_replicas && counted_ready == seen_replicas && counted == seen_replicas ->
        next_revision = seen_template;
        counted_current = counted_updated
     :: else
     fi;
     if
     :: counted_current >= 0 && next_revision == seen_current_revision && (!seen_no_rolling_update_block || counted_current == seen_current_replicas)
     :: else ->
        ${written(
          model,
          `${when(hasFaults(model), 'written++;')}
        ${tried}`,
        )}
     fi
  fi
}`;
}

/** One sync, from the cached state to its writes. */
export function sync(model: Model): string {
  const { problem, rolls, owners, claimsGo, waits, queue, status: hasStatus } = model;
  const condemnedFirst = problem.parallel && problem.scalesDownFirst;
  return `
/* ---- the controller: one sync ---- */

/* Stores the state before the sync. */
inline remember() {
  ${when(
    comparesPods(model),
    `for (j : 0 .. SLOTS - 1) {
    before_phase[j] = phase[j];
    before_ready[j] = ready[j];
    ${when(problem.minReady, 'before_available[j] = available[j];')}
    before_deleting[j] = deleting[j];
    ${when(rolls, 'before_revision[j] = revision[j];')}
    skip
  }
  ${when(rolls, 'before_current_revision = current_revision;')}`,
  )}
  ${when(
    problem.claims > 0,
    `for (j : 0 .. SLOTS * CLAIMS - 1) {
    before_claim[j] = claim[j];
    ${when(claimsGo, 'before_claim_deleting[j] = claim_deleting[j];')}
    ${when(owners, 'before_claim_owner[j] = claim_owner[j];')}
    skip
  }`,
  )}
  skip
}

inline sync() {
  remember();
  outcome = GO;
  result = GO;
  ${when(hasStatus, 'deleted = 0;')}
  ${when(hasFaults(model), 'allowed = limit;\nwritten = 0;\nnoted = 0;')}
  ${when(refuses(model), 'was_refused = 0;')}
  ${when(hasConflicts(model), `changed = 0;\n${when(queue, 'was_queued = queued;')}`)}
  ${when(queue, 'queued = 0;')}
  ${when(
    waits,
    `/* the cache does not show the controller's own writes yet, so the sync only retries later */
  last = unseen_set;
  for (j : 0 .. SLOTS - 1) { last = last || unseen_pod[j] }
  if
  :: last -> outcome = ERROR
  :: else ->`,
  )}
  ${when(!condemnedFirst, 'walk_replicas();')}
  ${when(
    owners,
    `if
  :: outcome == GO -> walk_claims_of_condemned()
  :: else
  fi;`,
  )}
  if
  :: outcome == GO -> walk_condemned()
  :: else
  fi;
  ${when(
    condemnedFirst,
    `if
  :: outcome == GO -> walk_replicas()
  :: else
  fi;`,
  )}
  ${when(
    rolls,
    `if
  :: outcome == GO && !seen_on_delete -> rolling_update()
  :: else
  fi;`,
  )}
  ${when(
    hasStatus,
    `if
  :: outcome == CUT
  :: else ->
     write_status();
     outcome = (result == GO -> outcome : result)
  fi;`,
  )}
  skip
  ${when(waits, 'fi;')}
  ${when(
    queue,
    `if
  :: outcome == ERROR -> queued = 1
  :: else
  fi`,
  )}
  ${syncGuarantees(model)}
}
`;
}
