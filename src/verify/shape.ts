/** A certificate that cannot be read. */
export class BrokenCertificate extends Error {}

/** Checks the type and range of a value in a certificate. The file is untrusted, so nothing in it is used unchecked. */
export type Shape<T> = (value: unknown, where: string) => T;
/** The type of a checked value. */
export type Shaped<S> = S extends Shape<infer T> ? T : never;

const fail = (where: string, wanted: string): never => {
  throw new BrokenCertificate(`${where} is not ${wanted}`);
};

export const flag: Shape<boolean> = (value, where) =>
  typeof value === 'boolean' ? value : fail(where, 'true or false');

const MOST_TEXT = 1000;
export const text: Shape<string> = (value, where) =>
  typeof value === 'string' && value.length <= MOST_TEXT
    ? value
    : fail(where, `a text of at most ${MOST_TEXT} characters`);

export const whole =
  <Value extends number = number>(least: number, most: number): Shape<Value> =>
  (value, where) =>
    Number.isSafeInteger(value) && (value as number) >= least && (value as number) <= most
      ? (value as Value)
      : fail(where, `a whole number from ${least} to ${most}`);

export const list =
  <T>(item: Shape<T>, most: number): Shape<T[]> =>
  (value, where) => {
    if (!Array.isArray(value) || value.length > most) return fail(where, `a list of at most ${most}`);
    return value.map((each, index) => item(each, `${where}[${index}]`));
  };

/** The same schema for several keys. */
export const fields = <Key extends string, T>(
  shape: Shape<T>,
  ...keys: readonly Key[]
): { readonly [Each in Key]: Shape<T> } =>
  Object.fromEntries(keys.map((key) => [key, shape])) as { readonly [Each in Key]: Shape<T> };

/** An object with exactly these keys. */
export const record =
  <T extends object>(keys: { readonly [Key in keyof T]: Shape<T[Key]> }): Shape<T> =>
  (value, where) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return fail(where, 'a map');
    const known = Object.keys(keys) as (keyof T & string)[];
    const unknown = Object.keys(value).find((key) => !(known as string[]).includes(key));
    if (unknown !== undefined) {
      throw new BrokenCertificate(`${where} has the unknown key ${unknown.slice(0, MOST_TEXT)}`);
    }
    return Object.fromEntries(
      known.map((key) => [key, keys[key]((value as Record<string, unknown>)[key], `${where}.${key}`)]),
    ) as T;
  };

export const optional =
  <T>(shape: Shape<T>): Shape<T | undefined> =>
  (value, where) =>
    value === undefined ? undefined : shape(value, where);

/** A key that older certificates lack, with the value that it has there. */
export const added =
  <T>(shape: Shape<T>, before: T): Shape<T> =>
  (value, where) =>
    value === undefined ? before : shape(value, where);

export const nullable =
  <T>(shape: Shape<T>): Shape<T | null> =>
  (value, where) =>
    value === null ? null : shape(value, where);

export const oneOf =
  <T extends string>(...texts: readonly T[]): Shape<T> =>
  (value, where) =>
    texts.find((each) => each === value) ?? fail(where, texts.join(' or '));

export const mapOf =
  <T>(item: Shape<T>): Shape<Record<string, T>> =>
  (value, where) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return fail(where, 'a map');
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [text(key, where), item(each, `${where}.${key}`)]),
    );
  };
