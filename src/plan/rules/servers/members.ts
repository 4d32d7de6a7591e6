import { EXISTING, ruleForRun } from '../rule';
import type { Step } from '../../../advice/step';
import { type Engine, engineOf } from '../../../images';
import { commandLine } from '../../../images/container';
import type { Manifests } from '../../../manifest/objects';
import { lastListed } from '../../../prove/rules/members';
import { serversOf } from '../../../prove/rules/servers';
import type { Subject } from '../../../subject';
import { shrinksTo } from '../../changes/own-database';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { handsOver, hasOwnScaleDown, stepBeforeScaleDown } from '../database/own-scale-down';
import { claimsStay, detail, listPods, ordinalClaims } from '../details';

/** The number of voters, if some of them are removed. With `majority-of-first-3`, db-3 and later pods do not vote. */
function votersIfRemoved(set: Subject, { replicas }: Subject, manifests: Manifests): number | undefined {
  const allVote = serversOf(set, manifests).some(({ engine, settings }) =>
    engine.votesWith?.setting.test(settings.everything),
  );
  const voters = set.quorum ?? (allVote ? set.replicas : 0);
  return replicas < voters ? voters : undefined;
}

/** The step before members are removed. Undefined if none is known to be necessary. */
function firstStep(set: Subject, voters: number | undefined): Step | undefined {
  const engine = engineIn(set);
  const words = voters === undefined ? engine?.moveData : (engine?.leave ?? 'remove them as members, one by one');
  return words === undefined ? undefined : { words };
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
  const { name, before, after, run } = change;
  if (after.replicas === 0 || after.replicas >= before.replicas) return undefined;
  const restarts = run.deleted.some((ordinal) => ordinal < after.start + after.replicas);
  if (shrinksTo(after, before.replicas, after.replicas)) {
    return restarts || !shrinksTo(before, before.replicas, after.replicas) ? IN_TWO_MERGES : undefined;
  }
  if (restarts && hasOwnScaleDown(after)) return IN_TWO_MERGES;
  if ((lastListed(before) ?? Infinity) < after.start + after.replicas) return undefined;
  const voters = votersIfRemoved(before, after, change.surroundings.before);
  const first = stepBeforeScaleDown(before, after.replicas) ?? firstStep(before, voters);
  if (first === undefined) return undefined;
  const removed = run.deleted.filter((ordinal) => ordinal >= after.start + after.replicas);
  const order = after.parallel && removed.length > 1 ? ' together (Parallel)' : ', one at a time';
  const claims = ordinalClaims(change, run.claimsLeft);
  const forClaims = engineIn(before)?.rejoins ? 'one may have the last writes' : 'delete before scaling up again';
  return {
    rule: 'quorum',
    headline: voters === undefined ? 'BREAKS' : 'QUORUM',
    fails: true,
    details: [
      detail('stops', `${listPods(name, removed)}${removed.length > 1 ? order : ''}`),
      voters === undefined ? detail('data', 'data that no other member has is lost') : votes(voters, change),
      recipe('first', [first]),
      ...claimsStay(claims, { suffix: `; ${forClaims}` }),
    ],
  };
});

/** Until they are removed from the cluster, stopped members still count towards the majority. */
function votes(voters: number, { before, after }: { before: Subject; after: Subject }): Detail {
  const { replicas } = after;
  const majority = Math.floor(voters / 2) + 1;
  const spare = replicas - majority;
  const counts = `still ${voters} members, majority ${majority}, running ${replicas}`;
  if (spare < 0) return detail('votes', `${counts}: writes ${handsOver(before) ? 'pause' : 'stop'}`);
  if (spare === 0) return detail('votes', `${counts}: one more restart stops writes`);
  return detail('votes', `${counts}: ${spare} more may stop`);
}
