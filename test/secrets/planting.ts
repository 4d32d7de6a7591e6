/** Plants secrets in the strings of objects, and finds them in outputs. */
import type { Next } from '../fuzz/yaml-writer';

const WORDS = ['correct', 'horse', 'battery', 'staple', 'marble', 'walnut', 'violin', 'pepper', 'glacier', 'tundra'];
const drawn = (next: Next, characters: string, length: number): string =>
  Array.from({ length }, () => characters[next(characters.length)]).join('');

export const SHAPES: { readonly [shape: string]: (next: Next) => string } = {
  'plain words': (next) => Array.from({ length: 3 }, () => WORDS[next(WORDS.length)]).join('-'),
  'one word': (next) => drawn(next, 'bcdfghjklmnpqrstvwxz', 10),
  'digits': (next) => `${drawn(next, '123456789', 8)}7`,
  'base64': (next) => Buffer.from(Array.from({ length: 16 }, () => next(256))).toString('base64'),
  'signs of URLs': (next) => ['p@', '/', '#', ':', '&', '%', '?'].map((sign) => sign + drawn(next, 'kqxz', 2)).join(''),
};

/** The ways in which a longer text has a secret in it. */
export const CARRIERS: readonly ((secret: string) => string)[] = [
  (secret) => `postgres://app:${secret}@db:5432/shop`,
  (secret) => `https://ci:${encodeURIComponent(secret)}@git.example.invalid/shop.git`,
  (secret) => `app:${secret}@tcp(db:3306)/shop`,
  (secret) => `host=db user=app password=${secret} sslmode=require`,
  (secret) => `--admin-password ${secret}`,
  (secret) => `{"apiKey": "${secret}"}`,
  (secret) => `ALTER ROLE app PASSWORD '${secret}'`,
  (secret) => `CREATE USER app IDENTIFIED BY '${secret}'`,
  (secret) => `Authorization: Bearer ${secret}`,
  (secret) => `redis-cli -a ${secret} ping`,
  (secret) => `http://10.0.0.7/ready?caller=${encodeURIComponent(secret)}`,
];

/** The strings that reports show by their nature, by the end of their path. */
const PUBLIC: readonly (readonly [path: RegExp, reason: string])[] = [
  [/(?:^|\.)(?:apiVersion|kind)$/, 'they say what an object is'],
  [
    /(?<!Data)\.(?:name|\w+Name|namespace|uid|chart|driver|provisioner)$|Ref\.key$/,
    'reports and commands name objects',
  ],
  [/\.(?:labels|matchLabels|selector|nodeSelector|tolerations)\./, 'labels select pods, and reports say which'],
  [/\.image$/, 'reports name images'],
  [/\.mountPath$/, 'reports say where the data are'],
  [
    /\.(?:type|\w+Policy|protocol|accessModes\.\d|volumeMode|clusterIP)$|\.resources\./,
    'the API server takes only a choice or a quantity',
  ],
  [/^CustomResourceDefinition\./, 'a schema has no values of users'],
];

export interface Place {
  /** Such as `Secret.data.password`. */
  readonly path: string;
  readonly get: () => string;
  readonly set: (text: string) => void;
}

/** Each string of the objects, in which `set` changes them. */
export function placesIn(objects: readonly any[]): Place[] {
  const below = (owner: any, path: string): Place[] =>
    Object.keys(owner).flatMap((key) => {
      if (typeof owner[key] === 'object') return below(owner[key] ?? {}, `${path}.${key}`);
      const set = (text: string) => {
        owner[key] = path === 'Secret.data' ? Buffer.from(text).toString('base64') : text;
      };
      return typeof owner[key] === 'string' ? [{ path: `${path}.${key}`, get: () => owner[key], set }] : [];
    });
  return objects.flatMap((object) => below(object, object.kind));
}

export const isPrivate = ({ path }: Place): boolean => !PUBLIC.some(([pattern]) => pattern.test(path));

/** Reports wrap lines, and escape signs in JSON, XML and Markdown. So only letters and digits are compared. */
const essence = (text: string): string => text.replace(/&(?:#\w+|amp|lt|gt|quot);|\\u00\w\w|[^A-Za-z\d]/g, '');

/** The places whose secrets are in the text: as they are, in base64, or encoded for a URL. */
export function leaksIn(text: string, planted: ReadonlyMap<string, string>): string[] {
  const shown = essence(text);
  const spellings = (secret: string) => [secret, Buffer.from(secret).toString('base64'), encodeURIComponent(secret)];
  return [...planted]
    .filter(([secret]) => spellings(secret).some((each) => shown.includes(essence(each))))
    .map(([, path]) => path);
}
