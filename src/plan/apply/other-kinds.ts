/** The API server's answer to ConfigMaps, Secrets, Ingresses, autoscalers, ServiceAccounts, roles and bindings. */
import type { ApiServer } from '../../admission/admitted';
import type { FieldCause } from '../../admission/field';
import { isPlaceholder } from '../../admission/placeholder';
import { plainErrors } from '../../admission/plain-kinds';
import { minorOf, profileOf } from '../../admission/profile';
import type { WrittenObject } from '../../manifest/objects';

/** An object that SOPS has encrypted shows neither its values nor whether they change. */
export const isEncrypted = ({ raw }: WrittenObject): boolean => raw.sops !== undefined;

/** Mistakes that the old object has as well do not count: something corrects or drops them on its way to the server. */
export function otherErrors(
  written: WrittenObject,
  old: WrittenObject | undefined,
  { version, gates }: ApiServer,
): FieldCause[] {
  if (isEncrypted(written)) return [];
  const profile = profileOf(minorOf(version), gates);
  const textOf = ({ field, message }: FieldCause): string => `${field}: ${message}`;
  const known = new Set(old === undefined ? [] : plainErrors(written, old.raw, undefined, profile).map(textOf));
  const errors = plainErrors(written, written.raw, old?.raw, profile).filter(
    (error) => !known.has(textOf(error)) && !isPlaceholder(error.value),
  );
  const undecodable = errors.filter(({ reason }) => reason === 'BadRequest');
  return undecodable.length > 0 ? undecodable : errors;
}
