/** Field errors with the messages of apimachinery's field package (pkg/util/validation/field/errors.go). */
import type { NameRule } from './names';
import type { Profile } from './profile';
import { same } from '../manifest/compare';
import type { Sentence } from '../manifest/diagnostic';
import { isObject, type Json } from '../manifest/json';
import { maskText } from '../manifest/secrets/free-text';

/**
 * A value in an error message. Strings and numbers are printed the same way by every version. Other values are printed
 * as JSON from 1.34 on, and in Go syntax before.
 */
export type Printed = string | number | boolean | { readonly json: string; readonly go: string };

/** The mistakes that other code recognises, to give advice for example. The server's sentences are only for people. */
export type Mistake =
  /** The field, or one inside it, may not change. */
  | { readonly kind: 'immutable' }
  | { readonly kind: 'choice'; readonly written: string; readonly supported: readonly string[] }
  | { readonly kind: 'name'; readonly name: string; readonly rule: NameRule }
  /** A container uses a volume that the pod does not have. */
  | { readonly kind: 'volume'; readonly name: string }
  /** The selector does not match the labels of the template. */
  | { readonly kind: 'selector' }
  /**
   * `name` is the field or the key of a map, such as `app.kubernetes.io/version`. `wanted` is a type of Go, such as
   * `int32` or `[]v1.Container`.
   */
  | { readonly kind: 'type'; readonly name: string; readonly wanted: string }
  | { readonly kind: 'quantity'; readonly name: string }
  | { readonly kind: 'unknown-field' };

export interface WrongField {
  /** The path, such as `spec.containers[0].image`. */
  readonly field: string;
  readonly value?: Json;
  readonly mistake?: Mistake;
}

export interface FieldError extends WrongField {
  readonly reason: string;
  readonly value?: Printed;
  readonly detail: Sentence;
}

/** An error as the server's answer has it. */
export interface FieldCause extends WrongField {
  readonly reason: string;
  readonly message: Sentence;
}

export const required = (field: string, detail = ''): FieldError => ({ field, reason: 'FieldValueRequired', detail });
export const forbidden = (field: string, detail: string, mistake?: Mistake): FieldError => ({
  field,
  reason: 'FieldValueForbidden',
  detail,
  mistake,
});

/**
 * The refusal of a spec in which fields changed that may not. The server appends a diff of its internal Go types, which
 * is left out except for the names of the fields.
 *
 * @param field as the server names it
 */
export const forbiddenChange = (detail: string, before: Json, after: Json, field = 'spec'): FieldError =>
  forbidden(field, `${detail} (changed: ${changedFields(before, after, 'spec').join(', ')})`, { kind: 'immutable' });

/** The refusal of a large immutable value. The server prints the new value; here are the names of its fields. */
export const immutableChange = (field: string, before: Json, after: Json): FieldError => ({
  field,
  reason: 'FieldValueInvalid',
  detail: `field is immutable (changed: ${changedFields(before, after, field).join(', ')})`,
  mistake: { kind: 'immutable' },
});

/** The paths of all fields that differ, such as `spec.containers[0].image`. */
function changedFields(before: Json | undefined, after: Json | undefined, path: string): string[] {
  if (same(before, after)) return [];
  if (isObject(before) && isObject(after)) {
    const names = [...new Set([...Object.keys(before), ...Object.keys(after)])];
    return names.flatMap((name) => changedFields(before[name], after[name], `${path}.${name}`));
  }
  if (!Array.isArray(before) || !Array.isArray(after) || before.length !== after.length) return [path];
  return before.flatMap((item: Json, index) => changedFields(item, after[index] as Json, `${path}[${index}]`));
}

export const invalid = (field: string, value: Printed, detail: string, mistake?: Mistake): FieldError => ({
  field,
  reason: 'FieldValueInvalid',
  value,
  detail,
  mistake,
});
export const duplicate = (field: string, value: Printed): FieldError => ({
  field,
  reason: 'FieldValueDuplicate',
  value,
  detail: '',
});
export const volumeNotFound = (field: string, name: string): FieldError => ({
  field,
  reason: 'FieldValueNotFound',
  value: name,
  detail: '',
  mistake: { kind: 'volume', name },
});
export const tooLong = (field: string, most: number): FieldError => ({
  field,
  reason: 'FieldValueTooLong',
  detail: `may not be more than ${most} bytes`,
});

export const notSupported = (field: string, value: string, supported: readonly string[]): FieldError => ({
  field,
  reason: 'FieldValueNotSupported',
  value,
  detail: `supported values: ${supported.map(quoted).join(', ')}`,
  mistake: { kind: 'choice', written: value, supported },
});

export const nonNegative = (field: string, value: number): FieldError[] =>
  value < 0 ? [invalid(field, value, 'must be greater than or equal to 0')] : [];

/** One error for each detail. */
export const invalids = (field: string, value: Printed, details: readonly string[]): FieldError[] =>
  details.map((detail) => invalid(field, value, detail));

/** One error for each part of the rule that the name breaks. */
export const nameErrors = (field: string, name: string, rule: NameRule): FieldError[] =>
  rule(name).map((detail) => invalid(field, name, detail, { kind: 'name', name, rule }));

const TITLES: { readonly [reason: string]: string } = {
  FieldValueRequired: 'Required value',
  FieldValueForbidden: 'Forbidden',
  FieldValueInvalid: 'Invalid value',
  FieldValueTypeInvalid: 'Invalid value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueNotFound: 'Not found',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueTooLong: 'Too long',
};

export function causeOf({ field, reason, value, detail, mistake }: FieldError, profile: Profile): FieldCause {
  const title = TITLES[reason] ?? reason;
  const head = value === undefined ? title : `${title}: ${printed(value, profile)}`;
  return { field, reason, message: detail === '' ? head : `${head}: ${detail}`, value, mistake };
}

/** The causes by their texts. The server's message has equal ones only once. */
export const distinctCauses = (causes: readonly FieldCause[]): Map<string, FieldCause> =>
  new Map(causes.map((cause) => [`${cause.field}: ${cause.message}`, cause]));

/** The causes as the server's message lists them. */
export function causesText(causes: readonly FieldCause[]): Sentence {
  const texts = [...distinctCauses(causes).keys()];
  return texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
}

/** Unlike the server's message, ours masks a password in a value, such as in the name `PASSWORD=secret`. */
function printed(value: Printed, { valuesAsJson }: Profile): string {
  if (typeof value === 'string') return quoted(maskText(value));
  if (typeof value !== 'object') return String(value);
  return maskText(valuesAsJson ? value.json : value.go);
}

/** Go's %q, for characters that occur in manifests. */
export function quoted(value: string): string {
  return JSON.stringify(value).replaceAll('\u007f', '\\x7f').replaceAll('\\u00', '\\x');
}
