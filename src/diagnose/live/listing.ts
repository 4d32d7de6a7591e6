/** Tells an object that does not exist from an object that the input leaves out. */
import { uidOf } from './metadata';
import type { LiveObjects } from './objects';
import { BINDING_KIND, POLICY_KIND } from '../../manifest/guards/objects';

const hasWhole = (live: LiveObjects, kind: string): boolean => live.ofKind(kind).some(({ raw }) => uidOf(raw) !== '');

/** Whether the input seems to come from the command of the manual, of any release. Each StatefulSet has a revision. */
const isListing = (live: LiveObjects): boolean =>
  live.ofKind('ControllerRevision').length > 0 && live.ofKind('ServiceAccount').length > 0;

const resourceOf = (kind: string): string => kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie') + 's';

/** An error that names no resource may be about any kind of which the input has no object. */
export const hasListFailed = (live: LiveObjects, kind: string): boolean =>
  live.failedLists.some(({ resource }) =>
    resource === undefined ? live.ofKind(kind).length === 0 : resource === resourceOf(kind),
  );

const lacksPolicies = (live: LiveObjects): boolean =>
  [POLICY_KIND, BINDING_KIND].some((kind) => hasListFailed(live, kind));

/** Whether the command also asked for what the promises need. Each namespace has the ConfigMap kube-root-ca.crt. */
export const asksForPromises = (live: LiveObjects): boolean =>
  isListing(live) && (live.ofKind('ConfigMap').length > 0 || lacksPolicies(live) || hasListFailed(live, 'ConfigMap'));

/** Whether the input has all objects of a kind in the namespace. It is for the kinds that each release has asked for. */
export function listsAll(live: LiveObjects, kind: string): boolean {
  if (hasListFailed(live, kind)) return false;
  return isListing(live) || hasWhole(live, kind);
}

/** The absence of a StatefulSet is a finding, so another StatefulSet in the input is not enough. */
export const listsSets = (live: LiveObjects): boolean => isListing(live) && listsAll(live, 'StatefulSet');

/** The same for a namespace that may have no StatefulSet left, and so no revision. It has the other kinds of the command. */
export const listsLastSet = (live: LiveObjects): boolean =>
  ['StatefulSet', 'Pod'].every((kind) => !hasListFailed(live, kind)) &&
  (isListing(live) ||
    ['ServiceAccount', 'ConfigMap', 'Node'].every((kind) => live.ofKind(kind).length > 0 || hasListFailed(live, kind)));

/** A user who gets the nodes, and no error about the policies, has got all policies. */
export function listsPolicies(live: LiveObjects): boolean {
  if (lacksPolicies(live)) return false;
  const hasBoth = [POLICY_KIND, BINDING_KIND].every((kind) => live.ofKind(kind).length > 0);
  return hasBoth || (asksForPromises(live) && hasWhole(live, 'Node'));
}

/** The absence of a Service is a finding, so a part of a listing is not enough. Each namespace has the account `default`. */
export const listsServices = (live: LiveObjects): boolean =>
  listsAll(live, 'Service') &&
  (live.ofKind('Service').length > 1 || (isListing(live) && live.find('ServiceAccount', 'default') !== undefined));
