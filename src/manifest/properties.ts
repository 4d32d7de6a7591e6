/** The format of PROPERTIES_ANNOTATION: one `PATH: VALUE` on each line, such as `backups.retention: 14 days`. */
import { hiddenText } from './secrets/public-values';

/** Values by their path. */
export type Properties = ReadonlyMap<string, string>;

export const formatProperties = (properties: Properties): string =>
  [...properties].map(([path, value]) => `${path}: ${value}\n`).join('');

export const parseProperties = (text: string): Properties =>
  new Map([...text.matchAll(/^(.+?): (.*)$/gm)].map(([, path, value]) => [path, value]));

/** The annotations of an object may have 256 KiB, and `kubectl apply` adds a copy of the whole object to them. */
const MAX_LENGTH = 32 * 1024;

/** The first part of a path, such as `backups`. */
export const propertyName = (path: string): string => path.split('.')[0];

/** Replaces the largest properties by their checksums, until the text of all properties is short enough. */
export function withinLimit(properties: Properties): Properties {
  if (formatProperties(properties).length <= MAX_LENGTH) return properties;
  const texts = [...Map.groupBy([...properties], ([path]) => propertyName(path))].map(([name, lines]) => ({
    name,
    text: formatProperties(new Map(lines)),
  }));
  let shortened = properties;
  for (const { name, text } of texts.sort((a, b) => b.text.length - a.text.length)) {
    const checksum = hiddenText(text);
    shortened = new Map([...shortened].map((line) => (propertyName(line[0]) === name ? [name, checksum] : line)));
    if (formatProperties(shortened).length <= MAX_LENGTH) break;
  }
  return shortened;
}

/** The value of a method that the program has called. */
export const CALLED = 'called';

export const listText = (items: readonly string[]): string => `[${items.join(', ')}]`;

/** Undefined if the value is no list. */
export const itemsIn = (value: string): string[] | undefined =>
  /^\[(.*)\]$/.exec(value)?.[1].split(', ').filter(Boolean);
