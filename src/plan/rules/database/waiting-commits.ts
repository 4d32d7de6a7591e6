/** A PostgreSQL whose primary could commit alone gets commits that wait for a standby. */
import { ruleFor } from '../rule';
import { readForm } from '../../../prove/losses/forms';
import { detail } from '../details';

const MANUAL = 'https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/on-call.md#commits-wait';

export const waitingCommits = ruleFor(['updated'], ({ before, after, surroundings }) => {
  const [old, next] = [readForm(before, surroundings.before), readForm(after, surroundings.after)];
  if (before.replicas === 0 || old === undefined || old.needsStandby || !next?.needsStandby) return undefined;
  return {
    rule: 'protection',
    headline: 'CHANGES',
    fails: false,
    details: [
      detail(
        'commits',
        'once a standby is synchronous, the primary no longer commits alone: without a standby, commits wait',
      ),
      detail('see', `how to go on with one server, in ${MANUAL}`),
    ],
  };
});
