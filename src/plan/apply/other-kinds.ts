/** The API server's answer to ConfigMaps, Secrets, Ingresses, autoscalers, ServiceAccounts, roles and bindings. */
import type { ApiServer } from '../../admission/admitted';
import type { FieldCause } from '../../admission/field';
import { isPlaceholder } from '../../admission/placeholder';
import { plainErrors } from '../../admission/plain-kinds';
import { minorOf, profileOf } from '../../admission/profile';
import { typed } from '../../manifest/api/typed';
import type { WrittenObject } from '../../manifest/objects';

/** An object that SOPS has encrypted shows neither its values nor whether they change. */
export const isEncrypted = ({ raw }: WrittenObject): boolean => typed(raw, 'KubernetesObject').sops !== undefined;

/** Mistakes that the old object has as well do not count: something corrects or drops them on its way to the server. */
export function otherErrors(
  after: WrittenObject,
  before: WrittenObject | undefined,
  { version, gates }: ApiServer,
): FieldCause[] {
  if (isEncrypted(after)) return [];
  const profile = profileOf(minorOf(version), gates);
  const textOf = ({ field, message }: FieldCause): string => `${field}: ${message}`;
  const known = new Set(before === undefined ? [] : plainErrors(after, before.raw, undefined, profile).map(textOf));
  const errors = plainErrors(after, after.raw, before?.raw, profile).filter(
    (error) => !known.has(textOf(error)) && !isPlaceholder(error.value),
  );
  const undecodable = errors.filter(({ reason }) => reason === 'BadRequest');
  return undecodable.length > 0 ? undecodable : errors;
}
