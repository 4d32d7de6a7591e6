import type { Parameter, Parameters } from './table';
import type { SinceRelease } from '../fact';
import type { Settings } from '../settings';

/** A name as the tables have it, and its value. An option without a value has the empty one. */
export type Assignment = readonly [name: string, value: string];

export interface Objection {
  /** Ends the sentence "NAME is VALUE, ...". */
  readonly problem: string;
  readonly advice: string;
  /** Whether the server starts all the same, with another value. */
  readonly isAdjusted?: true;
}

/** Two parameters that the server refuses together. */
export interface Contradiction extends Objection {
  readonly name: string;
  readonly other: string;
  /** The default of the other one. */
  readonly otherDefault: SinceRelease<string>;
  holds(value: string, other: string): boolean;
}

/** The way in which one family of servers reads its parameters. */
export interface Dialect {
  /** The assignments in the server's arguments and in the mounted files that it reads. A later one wins. */
  read(args: readonly string[], files: Settings['files']): Assignment[];
  /** Whether the server may take this name, although the table lacks it. */
  mayKnow(name: string, parameters: Parameters): boolean;
  checkValue(value: string, parameter: Parameter): Objection | undefined;
  readonly contradictions: readonly Contradiction[];
}

export const notOneOf = (values: readonly string[]): Objection => ({
  problem: 'which is none of its values',
  advice: `write one of ${values.join(', ')}`,
});

export function checkRange(number: number, { min, max, unit }: Parameter): Objection | undefined {
  if (number >= min && number <= max) return undefined;
  const limit = number < min ? `at least ${min}` : `at most ${max}`;
  return { problem: 'which is out of its range', advice: `write ${limit}${unit ? `, in units of ${unit}` : ''}` };
}

/** The lines `name = value` and `name value` of a file, without comments and quotes. */
export function parseLines(text = ''): Assignment[] {
  return text.split('\n').flatMap((line): Assignment[] => {
    const [, name, rest] = /^([\w.-]+)(?:\s*=|\s|$)(.*)$/s.exec(line.trim()) ?? [];
    if (name === undefined) return [];
    const quoted = /^(["'])(.*?)\1/.exec(rest.trim());
    return [[name, quoted?.[2] ?? rest.split('#')[0].trim()]];
  });
}

/** Splits `name=value`, with or without dashes before it. */
export function parseOption(option: string): Assignment {
  const [name, value = ''] = option.replace(/^--/, '').split(/=(.*)/s);
  return [name, value];
}

export const withUnderscores = ([name, value]: Assignment): Assignment => [
  name.toLowerCase().replaceAll('-', '_'),
  value,
];
