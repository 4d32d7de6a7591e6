/** Tells an object that does not exist from an object that the input leaves out. */
import { uidOf } from './metadata';
import type { LiveObjects } from './objects';

const hasWhole = (live: LiveObjects, kind: string): boolean => live.ofKind(kind).some(({ raw }) => uidOf(raw) !== '');

/** Whether the input seems to come from the command of the manual, of any release. Each StatefulSet has a revision. */
const isListing = (live: LiveObjects): boolean =>
  live.ofKind('ControllerRevision').length > 0 && live.ofKind('ServiceAccount').length > 0;

/** Whether the command also asked for what the promises need. Each namespace has the ConfigMap kube-root-ca.crt. */
export const asksForPromises = (live: LiveObjects): boolean =>
  isListing(live) &&
  (live.ofKind('ConfigMap').length > 0 || live.forbidden.some((each) => each.startsWith('validating')));

/** Whether the input has all objects of a kind in the namespace. It is for the kinds that each release has asked for. */
export function listsAll(live: LiveObjects, kind: string): boolean {
  if (live.forbidden.includes(`${kind.toLowerCase()}s`)) return false;
  return isListing(live) || hasWhole(live, kind);
}

/** The absence of a StatefulSet is a finding, so another StatefulSet in the input is not enough. */
export const listsSets = (live: LiveObjects): boolean => isListing(live) && listsAll(live, 'StatefulSet');

/** A user who gets the nodes, and no error about the policies, has got all policies. */
export function listsPolicies(live: LiveObjects): boolean {
  if (live.forbidden.some((resource) => resource.startsWith('validatingadmissionpolic'))) return false;
  const hasBoth = ['Policy', 'PolicyBinding'].every((kind) => live.ofKind(`ValidatingAdmission${kind}`).length > 0);
  return hasBoth || (asksForPromises(live) && hasWhole(live, 'Node'));
}

/** The absence of a Service is a finding, so a part of a listing is not enough. Each namespace has the account `default`. */
export const listsServices = (live: LiveObjects): boolean =>
  listsAll(live, 'Service') &&
  (live.ofKind('Service').length > 1 || (isListing(live) && live.find('ServiceAccount', 'default') !== undefined));
