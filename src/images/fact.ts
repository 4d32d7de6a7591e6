/** The parts of which facts about servers and images are made. */

export interface Fact {
  /** Where to check it, in one line: a file and function, a page of the documentation, or an error of the server. */
  readonly source: string;
}

/** Values by the first release that they hold for: `{ 0: 'a', '8.1': 'b' }` is `a` up to 8.0, and `b` from 8.1 on. */
export interface SinceRelease<T> {
  readonly [release: string]: T;
}

/**
 * Names for one setting, such as `['--dbpath', 'storage.dbPath']`. A name with a dash in front is an option; any other
 * is an option, a variable or a key of a mounted file (see `settingOf`).
 */
export type SettingNames = readonly string[];

/**
 * Restricts a fact to some containers. The patterns see the image and the command line in the first line, and then a
 * line `NAME=value` for each variable or setting (see `containerText`).
 */
export interface Condition {
  readonly if?: RegExp;
  readonly unless?: RegExp;
}

export const ALWAYS: Condition = {};

export const holds = (condition: Condition, text: string): boolean =>
  (condition.if?.test(text) ?? true) && !(condition.unless?.test(text) ?? false);
