/**
 * A cdk8s program as data. typescript.ts writes it down and evaluate.ts runs it, so the manifests that are checked are
 * the manifests of the program that the user gets.
 */

/** A value in a program. Fields that are undefined are left out. */
export type Value = string | number | boolean | null | undefined | Code | readonly Value[] | Props;
export interface Props {
  readonly [name: string]: Value;
}

/** A value that is not a literal. */
export class Code {
  constructor(
    public readonly node:
      | { readonly kind: 'name'; readonly path: string }
      | { readonly kind: 'call' | 'new'; readonly path: string; readonly args: readonly Value[] }
      | { readonly kind: 'method'; readonly of: Code; readonly name: string; readonly args: readonly Value[] }
      | { readonly kind: 'octal'; readonly value: number }
      | { readonly kind: 'comment'; readonly words: string; readonly value: Value },
  ) {}
}

/**
 * @param path begins with `this` (the chart), a constant of the program, `kplus`, or an export of cdk8s or of this
 * package: `AntiAffinity.PREFERRED`
 */
export const name = (path: string): Code => new Code({ kind: 'name', path });
export const call = (path: string, ...args: Value[]): Code => new Code({ kind: 'call', path, args });
export const create = (path: string, ...args: Value[]): Code => new Code({ kind: 'new', path, args });
export const method = (of: Code, member: string, ...args: Value[]): Code =>
  new Code({ kind: 'method', of, name: member, args });
export const octal = (value: number): Code => new Code({ kind: 'octal', value });

/** The value of a property, with a comment above the property. */
export const commented = (words: string, value: Value): Value =>
  value === undefined ? undefined : new Code({ kind: 'comment', words, value });

export const CHART = name('this');

export interface Statement {
  /** The constant that gets the value. */
  readonly constant?: string;
  readonly code: Code;
  readonly comment?: string;
}

/** The constructor of one chart. */
export interface Program {
  /** The id of the chart, and so the name of its manifest. */
  readonly name: string;
  readonly namespace?: string;
  readonly statements: readonly Statement[];
}

/** Undefined if no field has a value, so that the property is left out. */
export const unlessEmpty = <T extends object>(value: T | undefined): T | undefined =>
  Object.values(value ?? {}).some((each) => each !== undefined) ? value : undefined;
