/** Checks that apps/validation/validation.go makes for several kinds of workloads. */
import { isEqual } from './equality';
import type { FieldError } from './field';
import { forbidden, invalid, notSupported } from './field';
import { IMMUTABLE } from './meta';
import { labelsPrinted, selectorPrinted } from './print';
import type { LabelSelector } from '../manifest/api/types';
import type { Json, JsonObject } from '../manifest/json';
import { selects } from '../manifest/selector';
import { fieldOf, list, object, objectIf, pairs, text, texts } from './values';

/** The selector with a type for each field. */
const labelSelector = (selector: JsonObject): LabelSelector => ({
  matchLabels: Object.fromEntries(pairs(selector, 'matchLabels')),
  matchExpressions: list(selector, 'matchExpressions').map((each) => ({
    key: text(each, 'key'),
    operator: text(each, 'operator'),
    values: texts(each, 'values'),
  })),
});

export const selectsTemplate = (selector: JsonObject, template: JsonObject): boolean =>
  selects(labelSelector(selector), Object.fromEntries(pairs(object(template, 'metadata'), 'labels')));

export const isEmptySelector = (selector: JsonObject): boolean =>
  pairs(selector, 'matchLabels').length + list(selector, 'matchExpressions').length === 0;

export const unselectedTemplate = (template: JsonObject): FieldError =>
  invalid(
    'spec.template.metadata.labels',
    labelsPrinted(object(template, 'metadata'), 'labels'),
    '`selector` does not match template `labels`',
    { kind: 'selector' },
  );

/** ValidateImmutableField, for the selector. */
export function changedSelectorErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const selector = objectIf(spec, 'selector');
  if (isEqual(selector, objectIf(before, 'selector'), '*LabelSelector')) return [];
  const printed = selector === undefined ? { json: 'null', go: '"null"' } : selectorPrinted(selector);
  return [invalid('spec.selector', printed, IMMUTABLE, { kind: 'immutable' })];
}

/**
 * The pods of these workloads run until they are deleted.
 *
 * @param kind as the message names it
 */
export function restartErrors(pod: JsonObject, kind: string): FieldError[] {
  const path = 'spec.template.spec';
  const policy = text(pod, 'restartPolicy');
  const errors = policy === 'Always' ? [] : [notSupported(`${path}.restartPolicy`, policy, ['Always'])];
  if (fieldOf(pod, 'activeDeadlineSeconds') === undefined) return errors;
  return [...errors, forbidden(`${path}.activeDeadlineSeconds`, `activeDeadlineSeconds in ${kind} is not Supported`)];
}

/** getIntOrPercentValue: a percentage counts as its number, and other text that is no number as 0. */
export const isZero = (value: Json): boolean =>
  typeof value === 'number'
    ? value === 0
    : !/^[0-9]+%$|^[+-]?[0-9]+$/.test(String(value)) || Number.parseInt(String(value), 10) === 0;
