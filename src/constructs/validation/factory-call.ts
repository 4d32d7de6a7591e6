/** Remembers the call that made a value, such as `Backups.toBucket`, so that plans and snapshots can quote the program. */

export interface FactoryCall {
  readonly method: string;
  /** By the names that the API has for them. */
  readonly args: object;
}

const CALLS = new WeakMap<object, FactoryCall>();

export function madeBy<T extends object>(method: string, args: object, value: T): T {
  CALLS.set(value, { method, args });
  return value;
}

export const factoryCallOf = (value: object): FactoryCall | undefined => CALLS.get(value);
