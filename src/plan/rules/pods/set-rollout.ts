/** Rollouts: the pods that are replaced, those that wait for it, and rollouts that never end. */
import { restartsTogether } from './restarts-together';
import { unprobed } from '../../../prove/rules/readiness-probe';
import { engineIn } from '../servers/members';
import { ruleForRun } from '../rule';
import { isPlaceholder } from '../../../admission/placeholder';
import { kubectl } from '../../../advice/kubectl';
import { READY_ORDINAL_0, READY_PREDECESSOR } from '../../../cluster/problem';
import { refusedPods } from '../../../prove/rules/refused-pods';
import type { Subject } from '../../../subject';
import { isInPodTemplate, isOnlyFormatting } from '../../changes/differences';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, listPods, warning } from '../details';
import { hasOrdinal, isRollout, ordinalsOf, type Run } from '../../controller/run';
import type { UpdatedSet } from '../../changes/set-change';
import { isPublicValue } from '../../../manifest/secrets/public-values';

/** The API server accepts the change, but its rollout does not end. */
export const stuckSet = ruleForRun(['created', 'updated'], ({ name, after, run, noNode }) => {
  if (run.isSettled || noNode !== undefined) return undefined;
  const refused = refusedPods(after)?.diagnostic;
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', `at ${listPods(name, run.notReady.slice(-1))}: nothing more happens, and no error is reported`),
      ...(refused === undefined ? [] : [detail('why', refused.message), detail('instead', refused.advice ?? '')]),
    ],
  };
});

/** The rollout ends only if something outside of the files corrects the pods, as a tool does with placeholders. */
export const refusedAsBefore = ruleForRun(['updated'], ({ after, run }) => {
  const refused = run.isSettled && run.created.length > 0 ? refusedPods(after) : undefined;
  if (refused === undefined || refused.causes.every(({ value }) => isPlaceholder(value))) return undefined;
  const { message, advice = '' } = refused.diagnostic;
  return warning('stuck', [detail('as before', message), detail('instead', advice)]);
});

/** A new pod finds no node, so the rollout ends with it. */
export const pendingPods = ruleForRun(['created', 'updated'], ({ name, run, noNode }) => {
  if (noNode === undefined) return undefined;
  const { why, instead, unplaced, mayBeLater } = noNode;
  const stopped = run.created.filter((ordinal) => unplaced.includes(ordinal));
  const isDown = stopped.some((ordinal) => run.deleted.includes(ordinal));
  const [finds, stays] = stopped.length > 1 ? ['find', 'stay'] : ['finds', 'stays'];
  const orLater = mayBeLater ? ' or a later pod' : '';
  const down = isDown ? ` and ${stays} down` : '';
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', `at ${listPods(name, stopped)}${orLater}, which ${finds} no node${down}`),
      detail('why', why),
      ...detailIf(instead !== '', 'instead', instead),
    ],
  };
});

export const setRollout = ruleForRun(['updated'], (change) => {
  const { name, before, after, run, differences } = change;
  // The steps name the pods.
  if (change.isByHand) return undefined;
  if (change.noNode !== undefined) return untilStuck(change, change.noNode.unplaced);
  const isNewTemplate = differences.some(isInPodTemplate);
  const replaced = run.deleted.filter((ordinal) => hasOrdinal(after, ordinal));
  if (!isRollout(after, run)) return isNewTemplate ? waiting(after) : undefined;
  const kept = ordinalsOf(after).filter((ordinal) => hasOrdinal(before, ordinal) && !replaced.includes(ordinal));
  return {
    rule: 'rollout',
    headline: 'ROLLS',
    fails: false,
    details: [
      detail('restarts', `${listPods(name, replaced)}${orderText(after, replaced)}${effectOnClients(after, replaced)}`),
      ...detailIf(
        kept.length > 0,
        'keeps',
        `${listPods(name, kept)} at the old revision (partition ${after.partition})`,
      ),
      ...detailIf(
        replaced.length > 1 &&
          !after.problem.recreates &&
          !after.problem.minReady &&
          unprobed(after, change.surroundings.after).length > 0,
        'caution',
        'without a readiness probe, the next pod stops as soon as the new container runs',
      ),
      ...restartsTogether(change),
      ...onlyFormatting(change),
      ...ifPodsFail(change),
    ],
  };
});

/** The part of a rollout before the pod that finds no node, and the pods that it never reaches. */
function untilStuck(change: UpdatedSet & { readonly run: Run }, unplaced: readonly number[]): Consequence | undefined {
  const { name, before, after, run, differences } = change;
  if (!differences.some(isInPodTemplate)) return undefined;
  const both = ordinalsOf(after).filter((ordinal) => hasOrdinal(before, ordinal));
  const restarted = run.deleted.filter((ordinal) => both.includes(ordinal) && !unplaced.includes(ordinal));
  const kept = both.filter((ordinal) => !run.deleted.includes(ordinal));
  const details = [
    ...detailIf(restarted.length > 0, 'restarts', `${listPods(name, restarted)} before that`),
    ...detailIf(kept.length > 0, 'keeps', `${listPods(name, kept)} at the old revision`),
  ];
  return details.length === 0 ? undefined : { rule: 'rollout', headline: 'ROLLS', fails: false, details };
}

function orderText({ parallel, problem }: Subject, replaced: readonly number[]): string {
  if (replaced.length < 2) return '';
  if (problem.recreates) return ', all at once';
  const most = problem.maxUnavailable;
  if (most > 1) return `, up to ${most}${problem.maxUnavailableIsPercent ? ' %' : ''} at a time`;
  return parallel && most === 1 ? ', one at a time if all are available' : ', one at a time';
}

/** The effect on clients of the set. */
function effectOnClients(wanted: Subject, replaced: readonly number[]): string {
  const { name, start, replicas, readiness } = wanted;
  if (replicas === 1) return `; nothing serves while ${name}-${start} restarts`;
  if (wanted.problem.recreates) return '; nothing serves until new pods are ready';
  if (!replaced.includes(start)) return '';
  if ([READY_ORDINAL_0, READY_PREDECESSOR].includes(readiness.model)) {
    return `; writes pause while ${name}-${start} restarts`;
  }
  return engineIn(wanted)?.oneWriter === true ? '; writes pause while the primary restarts' : '';
}

/** Explains a rollout that changes nothing for the pods: the controller compares templates byte by byte. */
function onlyFormatting({ differences }: UpdatedSet): Detail[] {
  const inTemplate = differences.filter(isInPodTemplate);
  if (!inTemplate.every(isOnlyFormatting)) return [];
  const fields = inTemplate.map(({ path, before, after }) =>
    [before, after].every((value) => typeof value === 'object' || isPublicValue(path, value))
      ? `${path.at(-1)} ${valueText(before)} and ${valueText(after)}`
      : path.at(-1),
  );
  return [detail('why', `the new pods are the same, but Kubernetes compares templates as text: ${fields.join(', ')}`)];
}

function valueText(value: unknown): string {
  if (value === undefined) return 'none';
  if (typeof value === 'string') return value;
  return JSON.stringify(value);
}

/** Ordinarily, a rollout stops at the first new pod that does not become ready. Here, several go down. */
function ifPodsFail({ name, namespace, bad }: UpdatedSet): Detail[] {
  if (bad === undefined || bad.notReady.length < 2) return [];
  const pods = bad.afterRevert.map((ordinal) => `${name}-${ordinal}`).join(' ');
  const repair = pods === '' ? '' : `, and run: ${kubectl({ namespace }, `delete pod ${pods}`)}`;
  return [detail('if bad', `${listPods(name, bad.notReady)} are down together, until you revert the change${repair}`)];
}

/** A new template that no pod gets before the user acts. */
function waiting(wanted: Subject): Consequence | undefined {
  const { onDelete, partition, replicas } = wanted;
  if (replicas === 0 || (!onDelete && partition === 0)) return undefined;
  const why = onDelete
    ? 'no pod restarts by itself (OnDelete): each gets the new template when it is deleted'
    : `no pod restarts before partition ${partition} is lowered`;
  return { rule: 'waiting', headline: 'WAITS', fails: false, details: [detail('restarts', why)] };
}
