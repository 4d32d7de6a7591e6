import type { Sending } from '../tools/methods';
import type { Pin } from './bound-claims';
import { isAdmittedKind, isClusterScoped } from '../../admission/admit';
import type { Sentence } from '../../manifest/diagnostic';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { apiGroup, isKind } from '../../manifest/registered';
import type { Outcome, PlanError } from '../report';
import { BINDING_KIND, POLICY_KIND } from '../../manifest/guards/objects';

/** The API server's answer for one object. */

/** A refusal that a client-side apply does not get. */
export interface MethodRefusal {
  readonly sending: Sending;
  readonly errors: readonly PlanError[];
}

/** One object before and after. */
export interface Applied {
  /** The object in the old manifests and in the new ones. At least one is present. */
  readonly before?: WrittenObject;
  readonly after?: WrittenObject;
  /** The object in the cluster, with the API server's defaults. Absent for kinds that are not modelled. */
  readonly storedBefore?: JsonObject;
  readonly storedAfter?: JsonObject;
  /** The requested object with defaults, even if it is refused. */
  readonly requested?: JsonObject;
  readonly outcome: Outcome;
  readonly errors: readonly PlanError[];
  /** Present if all errors are about changes of immutable fields, so that a new object could have these values. */
  readonly changesImmutable?: true;
  /** Present if the old manifest has all of these errors too. */
  readonly wasRefused?: true;
  /** With another outcome than `refused`, the repository does not show whether the tool uses this method. */
  readonly methodRefusal?: MethodRefusal;
  /** Present for a custom resource whose definition is among the manifests. */
  readonly hasSchema?: true;
  /** Present for a claim that gets the name of the volume that it has, or may have. */
  readonly pins?: Pin;
  /** Present for a claim that only the new manifests have, and that this set has created from its claim template. */
  readonly madeBy?: WrittenObject;
  readonly warnings: readonly Sentence[];
}

/** Whether the object is a StatefulSet of Kubernetes, not of another API group. */
export const isSet = (applied: Applied): boolean => isKind(latestOf(applied), 'StatefulSet');

/** The key of an object, which is the same in all versions of its API. */
export function identityOf(object: WrittenObject): string {
  const { kind, namespace, name } = object;
  // kubectl ignores a namespace in the manifest of a kind without namespaces.
  return JSON.stringify([apiGroup(object), kind, hasNamespace(kind) ? namespace : '', name]);
}

export const hasNamespace = (kind: string): boolean =>
  isAdmittedKind(kind)
    ? !isClusterScoped(kind)
    : !['ClusterRole', 'ClusterRoleBinding', POLICY_KIND, BINDING_KIND].includes(kind);

/** The object as it was written last. */
export const latestOf = ({ before, after }: Applied): WrittenObject => (after ?? before)!;

/** The manifest behind the object in the cluster after the change. A refused object stays as it was. */
export const inEffect = ({ before, after, outcome }: Applied): WrittenObject | undefined =>
  outcome === 'refused' ? before : (after ?? before);
