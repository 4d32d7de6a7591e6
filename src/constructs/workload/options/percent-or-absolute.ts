import { IConstruct } from 'constructs';
import { intOrPercentErrors, overflowErrors } from '../../../admission/budget';
import * as kplus from '../../kplus';
import { refuse } from '../../validation/refuse';

/** Wraps the value: the generated converters silently drop a plain number or string. */
export function intOrString(value?: kplus.PercentOrAbsolute): kplus.k8s.IntOrString | undefined {
  if (value === undefined) return undefined;
  return typeof value.value === 'number'
    ? kplus.k8s.IntOrString.fromNumber(value.value)
    : kplus.k8s.IntOrString.fromString(value.value);
}

/**
 * @throws if the API server refuses the value: it accepts whole numbers from 0 on, and whole percentages up to 100%
 */
export function requireCount(where: IConstruct, field: string, count?: kplus.PercentOrAbsolute): void {
  if (count === undefined) return;
  const { value } = count;
  const isFraction = typeof value === 'number' && !Number.isInteger(value);
  if (!isFraction && intOrPercentErrors(value, field).length + overflowErrors(value, field).length === 0) return;
  refuse(
    where,
    `${field} is ${value}`,
    'the API server accepts only whole numbers from 0 on and percentages from 0% to 100%',
    'Write PercentOrAbsolute.absolute(1), for example, or PercentOrAbsolute.percent(25)',
  );
}
