/**
 * Custom resources against the schema of their CustomResourceDefinition: apiextensions-apiserver,
 * pkg/apiserver/validation/validation.go, with the messages of kube-openapi. Rules in CEL are not evaluated.
 */
import { type FieldError, invalid, notSupported, required, tooLong } from './field';
import { isPlaceholder } from './placeholder';
import { same } from '../manifest/compare';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import { flag, list, numberIf, object, objectIf, text, textIf, texts } from './values';
import { compileRe2 } from '../manifest/linear';
import { perObject } from '../manifest/per-object';

/** The fields that every object has, and that no schema describes. */
const COMMON = ['apiVersion', 'kind', 'metadata'];

const ownFields = (resource: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(resource).filter(([name]) => !COMMON.includes(name)));

export const schemaErrors = (resource: JsonObject, schema: JsonObject): FieldError[] =>
  errorsOf(ownFields(resource), schema, '').filter(({ field }) => !COMMON.includes(field));

/** Paths of the fields that the schema does not have. A strict apply refuses them, others drop them. */
export const unknownFields = (resource: JsonObject, schema: JsonObject): string[] =>
  unknownIn(ownFields(resource), schema, '');

function typeOf(value: Json | undefined): string {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

const below = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`);

function errorsOf(value: Json, schema: JsonObject, path: string): FieldError[] {
  if (isPlaceholder(value)) return [];
  const actual = typeOf(value);
  const types = flag(schema, 'x-kubernetes-int-or-string')
    ? ['integer', 'string']
    : [text(schema, 'type')].filter((type) => type !== '');
  if (actual === 'null' && flag(schema, 'nullable')) return [];
  if (types.length > 0 && !types.includes(actual) && !(actual === 'integer' && types.includes('number'))) {
    return [
      {
        ...invalid(path, actual, `${path} in body must be of type ${types.join(',')}: "${actual}"`),
        reason: TYPE_INVALID,
      },
    ];
  }
  const choices = schema.enum;
  const errors =
    Array.isArray(choices) && !choices.some((each) => same(each as Json, value))
      ? [notSupported(path, String(value), choices.map(String))]
      : [];
  return [
    ...errors,
    ...valueErrors(value, schema, path),
    ...(isObject(value) ? fieldErrors(value, schema, path) : []),
    ...(Array.isArray(value)
      ? value.flatMap((item: Json, index) => errorsOf(item, object(schema, 'items'), `${path}[${index}]`))
      : []),
    ...combinedErrors(value, schema, path),
  ];
}

const TYPE_INVALID = 'FieldValueTypeInvalid';

const isMissing = (value: Json | undefined, schema: JsonObject): boolean =>
  (value === undefined || (value === null && !flag(schema, 'nullable'))) && schema.default === undefined;

function fieldErrors(value: JsonObject, schema: JsonObject, path: string): FieldError[] {
  const properties = object(schema, 'properties');
  const missing = texts(schema, 'required').filter((name) => isMissing(value[name], object(properties, name)));
  return [
    ...missing.map((name) => required(below(path, name))),
    ...Object.entries(value).flatMap(([name, item]) => {
      const own = objectIf(properties, name) ?? objectIf(schema, 'additionalProperties');
      // The server drops a null that the schema does not allow (schema/defaulting/prunenulls.go).
      return own === undefined || item === undefined || item === null ? [] : errorsOf(item, own, below(path, name));
    }),
  ];
}

/** Limits of numbers, texts and lists. */
function valueErrors(value: Json, schema: JsonObject, path: string): FieldError[] {
  const wrong = (detail: string): FieldError[] => [
    invalid(path, value as string | number, `${path} in body should ${detail}`),
  ];
  const limit = (name: string): number | undefined => numberIf(schema, name);
  if (typeof value === 'number') {
    const [least, most] = [limit('minimum') ?? -Infinity, limit('maximum') ?? Infinity];
    const [isAbove, isBelow] = [flag(schema, 'exclusiveMinimum'), flag(schema, 'exclusiveMaximum')];
    if (value < least || (isAbove && value === least)) {
      return wrong(`be greater than ${isAbove ? '' : 'or equal to '}${least}`);
    }
    if (value > most || (isBelow && value === most)) {
      return wrong(`be less than ${isBelow ? '' : 'or equal to '}${most}`);
    }
    return [];
  }
  if (typeof value === 'string') {
    const [length, pattern] = [[...value].length, textIf(schema, 'pattern')];
    if (length < (limit('minLength') ?? 0)) return wrong(`be at least ${limit('minLength')!} chars long`);
    if (length > (limit('maxLength') ?? Infinity)) return [tooLong(path, limit('maxLength')!)];
    return pattern === undefined || matches(schema, value) ? [] : wrong(`match '${pattern}'`);
  }
  return Array.isArray(value) && value.length < (limit('minItems') ?? 0)
    ? [invalid(path, value.length, `${path} in body should have at least ${limit('minItems')!} items`)]
    : [];
}

/** Far above real patterns and values. Each character of a value can take a step for each instruction. */
const MAX_INSTRUCTIONS = 50_000;
const MAX_STEPS = 20_000_000;

/** With RE2, as the server does, so that no pattern backtracks. Undefined for an invalid or a huge pattern. */
const programOf = perObject((schema: JsonObject): ReturnType<typeof compileRe2> | undefined => {
  const pattern = text(schema, 'pattern');
  // A counted repetition is compiled to copies.
  const copies = Array.from(pattern.matchAll(/\)\{(?:\d*,)?(\d+)/g)).reduce(
    (most, [, count]) => Math.max(most, Number(count)),
    1,
  );
  try {
    const program = pattern.length * copies > MAX_INSTRUCTIONS ? undefined : compileRe2(pattern);
    return program !== undefined && program.programSize() <= MAX_INSTRUCTIONS ? program : undefined;
  } catch {
    return undefined;
  }
});

/** A value that cannot be checked within the limits counts as a match. */
function matches(schema: JsonObject, value: string): boolean {
  const program = programOf(schema);
  return program === undefined || program.programSize() * value.length > MAX_STEPS || program.test(value);
}

function combinedErrors(value: Json, schema: JsonObject, path: string): FieldError[] {
  const fits = (each: JsonObject): boolean => errorsOf(value, each, path).length === 0;
  const [any, one, not] = [list(schema, 'anyOf'), list(schema, 'oneOf'), objectIf(schema, 'not')];
  // A placeholder inside fits every alternative.
  const isOpen = isObject(value) && Object.values(value).some(isPlaceholder);
  const must = (detail: string): FieldError => invalid('', '', `"${path}" must ${detail}`);
  return [
    ...list(schema, 'allOf').flatMap((each) => errorsOf(value, each, path)),
    ...(any.length > 0 && !any.some(fits) ? [must('validate at least one schema (anyOf)')] : []),
    ...(one.length > 0 && !isOpen && one.filter(fits).length !== 1
      ? [must('validate one and only one schema (oneOf)')]
      : []),
    ...(not !== undefined && !isOpen && fits(not) ? [must('not validate the schema (not)')] : []),
  ];
}

const OPEN: JsonObject = { 'x-kubernetes-preserve-unknown-fields': true };

function unknownIn(value: Json | undefined, schema: JsonObject, path: string): string[] {
  if (Array.isArray(value)) {
    return value.flatMap((item: Json, index) => unknownIn(item, object(schema, 'items'), `${path}[${index}]`));
  }
  const isOpen = flag(schema, 'x-kubernetes-preserve-unknown-fields') || flag(schema, 'x-kubernetes-embedded-resource');
  if (!isObject(value) || isOpen) return [];
  const [properties, others] = [object(schema, 'properties'), objectIf(schema, 'additionalProperties')];
  return Object.entries(value).flatMap(([name, item]) => {
    const own = objectIf(properties, name) ?? others;
    const at = below(path, name);
    return own === undefined && schema.additionalProperties !== true ? [at] : unknownIn(item, own ?? OPEN, at);
  });
}
