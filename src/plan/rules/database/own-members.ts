/** Edits of a StatefulDatabase after which new servers do not join the running ones. */
import { ruleFor } from '../rule';
import { kubectl } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import type { Subject } from '../../../subject';
import { ownEngineOf } from '../../../subject/database';
import { databaseFacts, type Edit } from '../../changes/own-database';
import { mixesRevisions } from '../../changes/set-change';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { detail, listed, podNames } from '../details';

export const addsServers = ({ before, after }: Edit): boolean =>
  before.replicas > 0 && after.replicas > before.replicas;

export const MERGE: Step = { words: 'merge, and wait until it is applied' };

export function fullStop(set: Subject): Step {
  const pods = podNames(set);
  // Without the controllers, a broker would wait five minutes to hand over its partitions.
  const grace = ownEngineOf(set) === 'kafka' ? ' --grace-period=30' : '';
  return {
    words: `delete ${listed(pods)} at once (the database stops until the new pods are ready)`,
    commands: [kubectl(set, `delete pod ${pods.join(' ')}${grace}`)],
  };
}

/** The steps for an edit after which old and new servers cannot run side by side. */
export function stepsWithoutMixing(change: Edit): Detail {
  if (addsServers(change))
    return detail('instead', 'merge the rest first, and raise replicas when all servers are ready with it');
  return recipe('instead', [MERGE, fullStop(change.after)]);
}

function switchedPassword(change: Edit): Consequence | undefined {
  const before = databaseFacts(change).before.authentication;
  const after = databaseFacts(change).after.authentication;
  const isSwitched = before !== undefined && after !== undefined && before !== after;
  if (!isSwitched || !mixesRevisions(change)) return undefined;
  return {
    rule: 'accounts',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('members', 'servers with and without a password refuse each other: the rollout stops'),
      stepsWithoutMixing(change),
    ],
  };
}

function otherFixedOptions(change: Edit): Consequence | undefined {
  const before = databaseFacts(change).before.fixedOptions;
  const after = databaseFacts(change).after.fixedOptions;
  const optionOf = (line: string): string => line.split('=')[0];
  const changed = after.filter((line) => before.some((old) => optionOf(old) === optionOf(line) && old !== line));
  const options = changed.map(optionOf).join(' and ');
  if (changed.length === 0) return undefined;
  return {
    rule: 'engine-setting',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail('members', `${options}: old and new members do not agree on the names, so new ones fail or count twice`),
      detail('instead', `keep ${options}, or restore a backup into a new database`),
    ],
  };
}

function secondFounding(change: Edit): Consequence | undefined {
  const option = databaseFacts(change).after.foundingOption;
  if (option === undefined || !addsServers(change)) return undefined;
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', 'new servers wait to bootstrap a cluster, and do not join the one that runs'),
      detail('instead', `add ${option}: true to the options of the engine`),
    ],
  };
}

function joiningByHand(change: Edit): Consequence | undefined {
  const steps = databaseFacts(change).after.joiningSteps;
  const { before, after } = change;
  if (steps.length === 0 || !addsServers(change)) return undefined;
  const pods = podNames(after).slice(before.replicas);
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', 'new servers wait until they are members'),
      detail('instead', 'merge', ...steps.flatMap((step) => pods.map((pod) => step.replaceAll('POD', pod)))),
    ],
  };
}

export const ownMembers = ruleFor(
  ['updated'],
  (change) => otherFixedOptions(change) ?? switchedPassword(change) ?? secondFounding(change) ?? joiningByHand(change),
);
