/** The format of PROPERTIES_ANNOTATION: one `PATH: VALUE` on each line, such as `backups.retention: 14 days`. */

/** Values by their path. */
export type Properties = ReadonlyMap<string, string>;

export const formatProperties = (properties: Properties): string =>
  [...properties].map(([path, value]) => `${path}: ${value}\n`).join('');

export const parseProperties = (text: string): Properties =>
  new Map([...text.matchAll(/^(.+?): (.*)$/gm)].map(([, path, value]) => [path, value]));

/** The value of a method that the program has called. */
export const CALLED = 'called';

export const listText = (items: readonly string[]): string => `[${items.join(', ')}]`;

/** Undefined if the value is no list. */
export const itemsIn = (value: string): string[] | undefined =>
  /^\[(.*)\]$/.exec(value)?.[1].split(', ').filter(Boolean);
