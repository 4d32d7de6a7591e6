/** Edits of a StatefulDatabase after which new servers do not join the running ones. */
import { detail, listed, ruleFor } from './rule';
import { kubectl } from '../../advice/kubectl';
import {
  AUTHENTICATION_ANNOTATION,
  FIXED_OPTIONS_ANNOTATION,
  FOUNDING_ANNOTATION,
  JOINING_ANNOTATION,
} from '../../manifest/annotations';
import { type Edit, stated } from '../own-database';
import { recipe } from '../recipes/steps';
import type { Consequence, Detail } from '../report';
import { ordinalsOf } from '../run';

const addsServers = ({ old, new: wanted }: Edit): boolean => old.replicas > 0 && wanted.replicas > old.replicas;

/** The steps for an edit after which old and new servers cannot run side by side. */
export function allAtOnce({ name, old, new: wanted }: Edit): Detail {
  const pods = ordinalsOf(old).map((ordinal) => `${name}-${ordinal}`);
  return recipe('instead', [
    { words: 'merge, and wait until it is applied' },
    {
      words: `delete ${listed(pods)} at once (the database stops until the new pods are ready)`,
      commands: [kubectl(wanted, `delete pod ${pods.join(' ')}`)],
    },
  ]);
}

function switchedPassword(change: Edit): Consequence | undefined {
  const [[before], [after]] = stated(change, AUTHENTICATION_ANNOTATION);
  const isSwitched = before !== undefined && after !== undefined && before !== after;
  return !isSwitched || Math.min(change.old.replicas, change.new.replicas) < 2
    ? undefined
    : {
        rule: 'accounts',
        headline: 'BREAKS',
        fails: true,
        details: [
          detail('members', 'servers with and without a password refuse each other: the rollout stops'),
          allAtOnce(change),
        ],
      };
}

function otherFixedOptions(change: Edit): Consequence | undefined {
  const [before, after] = stated(change, FIXED_OPTIONS_ANNOTATION);
  const optionOf = (line: string): string => line.split('=')[0];
  const changed = after.filter((line) => before.some((old) => optionOf(old) === optionOf(line) && old !== line));
  const options = changed.map(optionOf).join(' and ');
  return changed.length === 0
    ? undefined
    : {
        rule: 'engine-setting',
        headline: 'BREAKS',
        fails: true,
        details: [
          detail(
            'members',
            `${options}: old and new members do not agree on the names, so new ones fail or count twice`,
          ),
          detail('instead', `keep ${options}, or restore a backup into a new database`),
        ],
      };
}

function secondFounding(change: Edit): Consequence | undefined {
  const [, [option]] = stated(change, FOUNDING_ANNOTATION);
  return option === undefined || !addsServers(change)
    ? undefined
    : {
        rule: 'stuck',
        headline: 'STUCK',
        fails: true,
        details: [
          detail('stuck', 'new servers wait to found a cluster, and do not join the one that runs'),
          detail('instead', `add ${option}: true to the options of the engine`),
        ],
      };
}

function joiningByHand(change: Edit): Consequence | undefined {
  const [, steps] = stated(change, JOINING_ANNOTATION);
  const { name, old, new: wanted } = change;
  if (steps.length === 0 || !addsServers(change)) return undefined;
  const pods = ordinalsOf(wanted)
    .slice(old.replicas)
    .map((ordinal) => `${name}-${ordinal}`);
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
