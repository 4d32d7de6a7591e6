/** Objects that the API server refuses. */
import type { Applied } from '../../apply/applied';
import { adviceForMethod, adviceForStrategy } from '../../recipes/edits';
import { type Change, type Rule, ruleFor } from '../rule';
import type { Difference } from '../../changes/differences';
import type { ObjectChange } from '../../changes/object-change';
import { stepsForManifest } from '../../recipes/object';
import { stepsForSet } from '../../recipes/set';
import { recipes } from '../../recipes/steps';
import { type Consequence, type Detail, errorText, type PlanError } from '../../report';
import { detail, detailIf, rejected, warning } from '../details';
import type { SetChange } from '../../changes/set-change';
import type { Sync } from '../../tools';

/** Immutable fields of the spec (apps/validation/validation.go:ValidateStatefulSetUpdate). */
const IMMUTABLE = ['selector', 'volumeClaimTemplates', 'serviceName', 'podManagementPolicy'];

const isImmutable = ({ path }: Difference): boolean => path[0] === 'spec' && IMMUTABLE.includes(path[1]);

export const refusedUpdate = ruleFor(['refused'], (change) => {
  if (change.applied.methodRefusal) return undefined;
  const { afterSteps, differences } = change;
  const { sync } = change.surroundings;
  const hasOthers = differences.some((difference) => difference.path[0] === 'spec' && !isImmutable(difference));
  const others = hasOthers ? ', so its other changes are not applied either' : '';
  const details = [detail('effect', `the API server rejects the whole StatefulSet${others}`)];
  if (sync.recreationOf(change.applied) === undefined) details.push(...effectOnOtherObjects(sync));
  const hasSteps = afterSteps !== undefined && differences.some(isImmutable);
  return rejected(details.concat(hasSteps ? stepsForSet(change, afterSteps) : errorsOf(change)));
});

/** An old set that no API server can have accepted is absent too, but not refused. */
export const refusedCreation = ruleFor(['absent'], (change) => {
  if (change.applied.outcome !== 'refused' || change.applied.methodRefusal) return undefined;
  if (change.applied.wasRefused) return refusedBefore(change.applied);
  return rejected([detail('effect', 'the StatefulSet is not created'), ...errorsOf(change)]);
});

export function refusedObject(change: ObjectChange): Consequence | undefined {
  const { applied, surroundings, steps } = change;
  if (applied.outcome !== 'refused' || applied.methodRefusal || isForced(change)) return undefined;
  if (applied.wasRefused) return refusedBefore(applied);
  return rejected([
    ...errorDetails(applied.errors),
    ...effectOnOtherObjects(surroundings.sync),
    ...recipes('instead', steps),
  ]);
}

const refusedBefore = ({ errors }: Applied): Consequence =>
  warning('rejected', [
    ...errorDetails(errors),
    detail(
      'as before',
      'the old manifest has this error too: a later step corrects the error, or neither version is applied',
    ),
  ]);

/** A valid manifest that is refused, or may be, because of the way in which the tool sends it. */
export const refusedMethod: Rule = (change) => {
  const { applied, surroundings } = change;
  const isRemade = change.kind === 'updated' && change.isRemade;
  if (applied.methodRefusal === undefined || isRemade || isForced(change)) return undefined;
  const { sending, errors } = applied.methodRefusal;
  const advice = adviceForMethod(applied, applied.methodRefusal, surroundings);
  if (applied.outcome !== 'refused') {
    return warning('rejected', [detail('refused', `if ${sending.description}: ${errorText(errors[0])}`), ...advice]);
  }
  const cause = detail('why', sending.description);
  return rejected([...errorDetails(errors), cause, ...effectOnOtherObjects(surroundings.sync), ...advice]);
};

const effectOnOtherObjects = ({ afterRefusal }: Sync): Detail[] =>
  detailIf(afterRefusal !== undefined, 'sync', afterRefusal!);

export const errorDetails = (errors: readonly PlanError[]): Detail[] =>
  [...new Set(errors.map(errorText))].map((error) => detail('error', error));

function errorsOf({ manifest, applied, surroundings }: SetChange): Detail[] {
  const { errors } = applied;
  const instead = stepsForManifest(manifest, errors);
  return [
    ...errorDetails(errors),
    ...recipes('instead', instead.length > 0 ? [instead] : []),
    ...adviceForStrategy(applied, errors, surroundings),
  ];
}

/** Whether the tool gets past the refusal by creating the object again, without a failure. */
export const isForced = ({ applied, surroundings: { sync } }: Change): boolean =>
  applied.changesImmutable === true && sync.recreationOf(applied)?.kind === 'forced';
