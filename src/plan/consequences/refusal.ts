/** Objects that the API server refuses. */
import { detail, detailIf, ruleFor } from './rule';
import type { Difference } from '../differences';
import { stepsForManifest } from '../recipes/object';
import { stepsForSet } from '../recipes/set';
import { type Stages, recipes } from '../recipes/steps';
import type { Consequence, Detail, PlanError } from '../report';
import { errorText } from '../report';
import type { SetChange } from '../set-change';
import type { Sync } from '../tools';

/** Immutable fields of the spec (apps/validation/validation.go:ValidateStatefulSetUpdate). */
const IMMUTABLE = ['selector', 'volumeClaimTemplates', 'serviceName', 'podManagementPolicy'];

const isImmutable = ({ path }: Difference): boolean => path[0] === 'spec' && IMMUTABLE.includes(path[1]);

export const refusedUpdate = ruleFor(['refused'], (change) => {
  const {
    afterSteps,
    differences,
    surroundings: { sync },
  } = change;
  const others = differences.some((each) => each.path[0] === 'spec' && !isImmutable(each));
  return rejected([
    detail(
      'effect',
      `the API server refuses the whole set${others ? ', so its other changes are not applied either' : ''}`,
    ),
    ...(sync.recreationOf(change.applied) === undefined ? restOf(sync) : []),
    ...(afterSteps !== undefined && differences.some(isImmutable) ? stepsForSet(change, afterSteps) : errorsOf(change)),
  ]);
});

/** An old set that no API server can have accepted is absent too, but not refused. */
export const refusedCreation = ruleFor(['absent'], (change) =>
  change.applied.outcome === 'refused'
    ? rejected([detail('effect', 'the set is not created'), ...errorsOf(change)])
    : undefined,
);

const rejected = (details: readonly Detail[]): Consequence => ({
  rule: 'rejected',
  headline: 'REJECTED',
  fails: true,
  details,
});

/** @param instead steps that make the same change */
export const refusedObject = (errors: readonly PlanError[], instead: Stages, sync: Sync): Consequence =>
  rejected([...errorDetails(errors), ...restOf(sync), ...recipes('instead', instead)]);

const restOf = ({ afterRefusal }: Sync): Detail[] => detailIf(afterRefusal !== undefined, 'sync', afterRefusal!);

export const errorDetails = (errors: readonly PlanError[]): Detail[] =>
  [...new Set(errors.map(errorText))].map((error) => detail('error', error));

function errorsOf({ written, applied: { errors } }: SetChange): Detail[] {
  const instead = stepsForManifest(written, errors);
  return [...errorDetails(errors), ...recipes('instead', instead.length > 0 ? [instead] : [])];
}
