/** A scale-down of a program of which no fact says how its members leave. */
import { engineIn } from './members';
import { podText } from '../../../prove/rules/pod-text';
import type { UpdatedSet } from '../../changes/set-change';
import { detail, warning } from '../details';
import { EXISTING, ruleFor } from '../rule';
import { isDatabase } from '../../../subject/database';

/** Where members are known to vote, the rule `members` has the answer. */
export function mayRemoveMembers({
  before,
  after,
  surroundings,
}: Pick<UpdatedSet, 'before' | 'after' | 'surroundings'>): boolean {
  if (after.replicas === 0 || after.replicas >= before.replicas || before.claims.length === 0) return false;
  const engine = engineIn(before);
  if (before.quorum !== undefined || engine?.leavesFreely || (engine && isDatabase(before))) return false;
  const { text, isWhole } = podText(before, surroundings.before);
  const areSeparate = isWhole && engine?.replicates?.test(text) === false;
  return !areSeparate;
}

export const likelyMembers = ruleFor(EXISTING, (change) => {
  const { before } = change;
  // Standbys name their primary, which does not wait for them.
  if (!before.names.usesPeers || engineIn(before)?.oneWriter || !mayRemoveMembers(change)) return undefined;
  return warning('members', [
    detail('members', 'the pods name each other, so those that stay may still count the others: writes can then stop'),
    detail(
      'first',
      "see in the program's manual whether members have to be removed, or their data moved, before they stop",
    ),
  ]);
});
