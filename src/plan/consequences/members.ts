import { EXISTING, claimNames, detail, detailIf, podNames, ruleForRun, stay } from './rule';
import { type Engine, engineOf } from '../../images';
import { commandLine } from '../../images/container';
import { lastListed } from '../../prove/rules/members';
import type { Subject } from '../../subject';
import { shrinksTo } from '../own-database';
import type { Consequence, Detail } from '../report';

/** The number of voters, if some of them are removed. With `majority-of-first-3`, db-3 and later pods do not vote. */
const votersIfRemoved = ({ quorum }: Subject, { replicas }: Subject): number | undefined =>
  quorum !== undefined && replicas < quorum ? quorum : undefined;

/** The step before members are removed. Undefined if none is known to be necessary. */
function firstStep(set: Subject, voters: number | undefined): string | undefined {
  const engine = engineIn(set);
  return voters === undefined ? engine?.moveData : (engine?.leave ?? 'remove them as members, one by one');
}

/** The first known engine among the containers of a pod. */
export function engineIn(set: Subject): Engine | undefined {
  for (const container of set.manifest.object.spec.template.spec.containers) {
    const engine = engineOf(container);
    if (engine !== undefined) return engine.mode?.option.test(commandLine(container)) ? engine.mode.engine : engine;
  }
  return undefined;
}

const IN_TWO_MERGES: Consequence = {
  rule: 'quorum',
  headline: 'QUORUM',
  fails: true,
  details: [
    detail('members', 'the servers that leave hand over to those that stay, which this change replaces too'),
    detail('instead', 'merge the rest first, and lower replicas when all servers are ready with it'),
  ],
};

/** A scale-down removes members that their cluster still counts on, or that hold data of their own. */
export const members = ruleForRun(EXISTING, (change) => {
  const { name, old, new: wanted, run } = change;
  if (wanted.replicas === 0 || wanted.replicas >= old.replicas) return undefined;
  if (shrinksTo(wanted, old.replicas, wanted.replicas)) {
    const restarts = run.deleted.some((ordinal) => ordinal < wanted.start + wanted.replicas);
    return restarts || !shrinksTo(old, old.replicas, wanted.replicas) ? IN_TWO_MERGES : undefined;
  }
  if ((lastListed(old) ?? Infinity) < wanted.start + wanted.replicas) return undefined;
  const voters = votersIfRemoved(old, wanted);
  const first = firstStep(old, voters);
  if (first === undefined) return undefined;
  const removed = run.deleted.filter((ordinal) => ordinal >= wanted.start + wanted.replicas);
  const order = wanted.parallel && removed.length > 1 ? ' together (Parallel)' : ', one at a time';
  const claims = claimNames(change, run.claimsLeft);
  const forClaims = engineIn(old)?.rejoins ? 'one may have the last writes' : 'delete before scaling up again';
  return {
    rule: 'quorum',
    headline: voters === undefined ? 'BREAKS' : 'QUORUM',
    fails: true,
    details: [
      detail('stops', `${podNames(name, removed)}${removed.length > 1 ? order : ''}`),
      voters === undefined ? detail('data', 'data that no other member has is lost') : votes(voters, wanted),
      detail('first', first),
      ...detailIf(claims.length > 0, 'claims', `${stay(claims)}; ${forClaims}`),
    ],
  };
});

/** Until they are removed from the cluster, stopped members still count towards the majority. */
function votes(voters: number, { replicas }: Subject): Detail {
  const majority = Math.floor(voters / 2) + 1;
  const spare = replicas - majority;
  const after = spare < 0 ? 'writes stop' : spare === 0 ? 'one more restart stops writes' : `${spare} more may stop`;
  return detail('votes', `still ${voters} members, majority ${majority}, running ${replicas}: ${after}`);
}
