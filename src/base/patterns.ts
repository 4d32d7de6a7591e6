/** One regular expression that matches any of several, each of which fits on a line. It has the flags of the first. */
export const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), patterns[0].flags);

/** The same for parts that follow each other. */
export const inSequence = (...parts: readonly RegExp[]): RegExp =>
  new RegExp(parts.map(({ source }) => `(?:${source})`).join(''), parts[0].flags);
