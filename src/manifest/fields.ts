/**
 * Readers for the fields of this tool's own files. Each validates a value, reports every mistake with its location, and
 * returns undefined if there is one. Unknown fields are mistakes too: otherwise a misspelt field would be ignored.
 */
import type { Location } from './diagnostic';
import { isObject, type Json } from './json';
import { meant, nearest } from './nearest';
import { parseQuantity, type Quantity, quantityText } from './quantity';

export type Path = readonly (string | number)[];

/** Locates the fields of a file, and collects mistakes, each with advice. */
export interface Reading {
  at(path: Path): Location;
  mistake(path: Path, message: string, advice: string): undefined;
}

/** Undefined after a mistake, which has been reported. */
export type FieldReader<T> = (value: Json, path: Path, reading: Reading) => T | undefined;

export interface Field<T> {
  readonly read: FieldReader<T>;
  /** The default. A field without one is required. */
  readonly otherwise?: { readonly value: T };
}

export const required = <T>(read: FieldReader<T>): Field<T> => ({ read });
export const optional = <T>(read: FieldReader<T>, value: T): Field<T> => ({ read, otherwise: { value } });
export const absent = <T>(read: FieldReader<T>): Field<T | undefined> => ({ read, otherwise: { value: undefined } });

type Fields<T> = { readonly [Name in keyof T]-?: Field<T[Name]> };

/** A mapping with these fields and no others. As in Kubernetes, null counts as missing. */
export const record =
  <T extends object>(what: string, fields: Fields<T>): FieldReader<T> =>
  (value, path, reading) => {
    const names = Object.keys(fields);
    if (!isObject(value)) {
      return reading.mistake(path, `${what} is ${kindOf(value)}, and not a mapping`, `write {${names[0]}: ...}`);
    }
    for (const name of Object.keys(value)) {
      if (!Object.hasOwn(fields, name)) {
        reading.mistake(
          [...path, name],
          `unknown field ${name} of ${what}`,
          `write ${meant(name, names) ?? `one of ${names.join(', ')}`}, or leave it out`,
        );
      }
    }
    const found: { [name: string]: unknown } = {};
    for (const [name, { read, otherwise }] of Object.entries<Field<unknown>>(fields)) {
      const given = value[name] ?? undefined;
      if (given !== undefined) found[name] = read(given, [...path, name], reading);
      else if (otherwise !== undefined) found[name] = otherwise.value;
      else reading.mistake(path, `${what} has no ${name}`, `write ${name}`);
    }
    return found as T;
  };

/** A list with at most `most` items. */
export const listOf =
  <T>(what: string, most: number, read: FieldReader<T>): FieldReader<readonly T[]> =>
  (value, path, reading) => {
    if (!Array.isArray(value)) {
      return reading.mistake(
        path,
        `${what} are ${kindOf(value)}, and not a list`,
        'begin each item with a dash, or write [...]',
      );
    }
    if (value.length > most) {
      return reading.mistake(
        path,
        `there are ${value.length} ${what}, and at most ${most} are read`,
        'leave out what decides nothing',
      );
    }
    const items = value.map((item, index) => read(item, [...path, index], reading));
    return items.every((item) => item !== undefined) ? (items as T[]) : undefined;
  };

/** A mapping from names to values. `wrong` returns what is wrong with a name. */
export const mapOf =
  <T>(
    what: string,
    wrong: (name: string) => readonly string[],
    read: FieldReader<T>,
  ): FieldReader<{ readonly [name: string]: T }> =>
  (value, path, reading) => {
    if (!isObject(value)) {
      return reading.mistake(path, `${what} are ${kindOf(value)}, and not a mapping`, 'write {name: value}');
    }
    const found: [string, T][] = [];
    for (const [name, item] of Object.entries(value)) {
      const [problem] = wrong(name);
      if (problem !== undefined) {
        reading.mistake(
          [...path, name],
          `the name ${name} of one of the ${what} is not valid: ${problem}`,
          'correct the name',
        );
      }
      const each = read(item ?? null, [...path, name], reading);
      if (each !== undefined) found.push([name, each]);
    }
    // Unlike an assignment, this keeps the name __proto__.
    return Object.fromEntries(found);
  };

const QUOTED: { readonly [type: string]: string } = {
  number: 'put it in quotes',
  boolean: 'put it in quotes: YAML takes y, n, yes, no, on and off for true and false',
};

/** A text. `wrong` returns what is wrong with it. */
export const validText =
  (what: string, wrong: (text: string) => readonly string[] = () => []): FieldReader<string> =>
  (value, path, reading) => {
    if (typeof value !== 'string') {
      return reading.mistake(path, `${what} is ${kindOf(value)}, and not text`, QUOTED[typeof value] ?? 'write text');
    }
    const [problem] = wrong(value);
    if (problem === undefined) return value;
    return reading.mistake(path, `${what} ${JSON.stringify(value)} is not valid: ${problem}`, 'correct it');
  };

/** The most words that are listed as alternatives. Of more, the nearest ones are listed. */
const NAMED = 10;

export const oneOf =
  <T extends string>(what: string, words: readonly T[]): FieldReader<T> =>
  (value, path, reading) => {
    const found = words.find((word) => word === value);
    if (found !== undefined) return found;
    const offered = words.length > NAMED ? nearest(String(value), words) : words;
    return reading.mistake(
      path,
      `${what} ${JSON.stringify(value)} is not known`,
      `write ${words.length === 1 ? words[0] : `one of ${offered.join(', ')}`}`,
    );
  };

export const flagOf =
  (what: string): FieldReader<boolean> =>
  (value, path, reading) => {
    if (typeof value === 'boolean') return value;
    return reading.mistake(path, `${what} is ${kindOf(value)}, and neither true nor false`, 'write true or false');
  };

export const wholeNumberOf =
  (what: string, least: number, most: number): FieldReader<number> =>
  (value, path, reading) => {
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= least && value <= most) return value;
    return reading.mistake(
      path,
      `${what} ${JSON.stringify(value)} is not a whole number from ${least} to ${most}`,
      `write a number from ${least} to ${most}`,
    );
  };

export const quantityIn =
  (what: string): FieldReader<Quantity> =>
  (value, path, reading) => {
    const parsed =
      typeof value === 'string' || typeof value === 'number' ? parseQuantity(String(value)) : `it is ${kindOf(value)}`;
    if (typeof parsed === 'string') {
      return reading.mistake(
        path,
        `${what} ${JSON.stringify(value)} is no quantity: ${parsed}`,
        'write a quantity such as 2, 500m or 16Gi',
      );
    }
    if (parsed.nanos >= 0n) return parsed;
    return reading.mistake(path, `${what} ${quantityText(parsed)} is negative`, 'write a quantity from 0 up');
  };

function kindOf(value: Json): string {
  if (value === null) return 'empty';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'a mapping';
  if (typeof value === 'string') return 'text';
  return `a ${typeof value}`;
}
