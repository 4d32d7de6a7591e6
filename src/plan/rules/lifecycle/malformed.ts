/**
 * Old manifests that no API server accepts. The cluster has an earlier version of the object, or none, and the other
 * rules do not see the malformed field. A malformed new manifest is refused, which has a rule of its own.
 */
import { admit } from '../../../admission/admit';
import type { ApiServer } from '../../../admission/admitted';
import { isPlainKind } from '../../../admission/plain-kinds';
import { minorOf } from '../../../admission/profile';
import type { WrittenObject } from '../../../manifest/objects';
import { decode } from '../../../admission/codec';
import { admittedKindOf } from '../../apply';
import { liveObject } from '../../apply/live-object';
import { otherErrors } from '../../apply/other-kinds';
import { errorText, type PlanError } from '../../report';
import { detail, warning } from '../details';
import type { Rule } from '../rule';

export const malformedBefore: Rule = ({ applied, surroundings }) => {
  const { before, storedBefore, outcome } = applied;
  if (before === undefined || storedBefore !== undefined || outcome === 'unchanged') return undefined;
  const error = findError(before, surroundings.kubernetes);
  if (error === undefined || applied.errors.some(({ field }) => field === error.field)) return undefined;
  const { file, line } = before.at();
  return warning('malformed', [
    detail('not known', `what runs now, because the old manifest (${file}:${line}) is invalid: ${errorText(error)}`),
    detail('check', 'plan from the last version that was applied, or from the output of kubectl get -o yaml'),
  ]);
};

function findError(object: WrittenObject, server: ApiServer): PlanError | undefined {
  if (isPlainKind(object)) {
    // Unknown fields have no value here. Tools drop them, so they hide nothing.
    const errors = otherErrors(object, undefined, server);
    return errors.find(({ reason, value }) => reason === 'BadRequest' && value !== undefined);
  }
  const kind = admittedKindOf(object);
  if (kind === undefined || liveObject(object, kind, server) !== undefined) return undefined;
  const { object: knownFields, misfit } = decode(object.raw, kind, minorOf(server.version));
  if (misfit !== undefined) return { ...misfit, reason: 'BadRequest' };
  return admit(server.version, kind, knownFields, undefined, { gates: server.gates }).causes.at(0);
}
