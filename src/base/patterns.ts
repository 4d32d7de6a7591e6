import { linear, LinearPattern } from '../manifest/linear';

/** A pattern that is made of these parts. It has the flags of the first, and is linear if one of them is. */
function combined(source: string, parts: readonly RegExp[]): RegExp {
  const pattern = new RegExp(source, parts[0].flags);
  return parts.some((part) => part instanceof LinearPattern) ? linear(pattern) : pattern;
}

/** One regular expression that matches any of several, each of which fits on a line. */
export const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  combined(patterns.map(({ source }) => source).join('|'), patterns);

/** The same for parts that follow each other. */
export const inSequence = (...parts: readonly RegExp[]): RegExp =>
  combined(parts.map(({ source }) => `(?:${source})`).join(''), parts);

/** Matches a text that the pattern matches from its beginning to its end. */
export const wholly = (pattern: RegExp): RegExp => combined(`^(?:${pattern.source})$`, [pattern]);
