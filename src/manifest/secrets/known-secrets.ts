/** The secrets that the input itself holds, and their removal from any text that repeats them. */
import { maskSpans, secretSpans, type Span, urlSecrets } from './free-text';
import { isHarmless } from './harmless';
import { namesSecret } from './names';
import { isPublicItem, stepsTo } from './public-values';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../json';
import type { WrittenObject } from '../objects';
import { originOf } from '../scripts';

/** The texts of some documents. */
export interface Texts {
  /** Values of Secrets, values under the name of a secret, and the passwords within commands, URLs and files. */
  readonly secret: Set<string>;
  /** Values that are not known to be harmless. */
  readonly doubtful: Set<string>;
  /** Keys, and values that any report may show. */
  readonly public: Set<string>;
}

function addSecretsWithin(text: string, { secret }: Texts): void {
  // Our scripts have no secrets, and our advice repeats parts of them.
  if (originOf(text) !== undefined) return;
  for (const span of secretSpans(text)) {
    const found = text.slice(...span);
    if (/^\$|\$[({]|`/.test(found)) continue;
    secret.add(found);
    // The password of a login.
    if (text[span[1]] === '@') secret.add(decodedUrl(found.slice(found.indexOf(':') + 1)));
  }
}

function decodedUrl(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function addValue(value: Json | undefined, path: readonly string[], texts: Texts, previous?: Json): void {
  if (Array.isArray(value)) {
    value.forEach((item, index) => addValue(item, path, texts, value[index - 1]));
    if (value.length > 1 && value.every((item) => typeof item === 'string')) addSecretsWithin(value.join(' '), texts);
  } else if (isObject(value)) {
    for (const [key, field] of Object.entries(value)) {
      texts.public.add(key);
      // Nobody declares a secret there, and a log could pass any word off as one.
      if (key === 'managedFields' || (key === 'status' && path.length === 0)) continue;
      addValue(field, [...path, ...stepsTo(key, value.name)], texts);
    }
  } else if (value !== undefined && isPublicItem(path, value, previous)) {
    texts.public.add(String(value));
  } else {
    const text = String(value);
    const name = path.at(path.at(-1) === 'value' ? -2 : -1) ?? '';
    // Each pod repeats the values of its workload.
    if (!texts.doubtful.has(text)) addSecretsWithin(text, texts);
    (namesSecret(name) ? texts.secret : texts.doubtful).add(text);
  }
}

const toBase64 = (text: string): string =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));

function fromBase64(text: string): string {
  try {
    return new TextDecoder().decode(Uint8Array.from(atob(text), (character) => character.charCodeAt(0)));
  } catch {
    return text;
  }
}

function addSecret({ data, stringData, metadata }: JsonObject, texts: Texts): void {
  // `kubectl apply` copies the values into an annotation.
  addValue({ ...objectOrEmpty(metadata), annotations: null }, ['metadata'], texts);
  const decoded = Object.entries(objectOrEmpty(data)).map(([key, value]) => [key, fromBase64(String(value))]);
  for (const [key, value] of [...decoded, ...Object.entries(objectOrEmpty(stringData))]) {
    texts.public.add(key);
    texts.secret.add(String(value).trim());
    addSecretsWithin(String(value), texts);
    // The lines of a key, and the passwords in a list of them.
    for (const line of String(value).match(/^\S+$/gm) ?? []) texts.secret.add(line);
  }
}

export function textsOf(documents: readonly (Json | undefined)[]): Texts {
  const texts: Texts = { secret: new Set(), doubtful: new Set(), public: new Set() };
  for (const document of documents) {
    if (isObject(document) && document.kind === 'Secret') addSecret(document, texts);
    else addValue(document, [], texts);
  }
  return texts;
}

/** A shorter text occurs in too many others. */
const MIN_LENGTH = 4;
/** A longer text is found by its beginning, also if it is cut off. */
const KEY_LENGTH = 48;

const isWordAt = (text: string, at: number): boolean => /[A-Za-z\d]/.test(text.charAt(at));

/** The texts of a sorted list before and after a text. One of them shares the longest beginning with it. */
function neighbours(sorted: readonly string[], text: string): readonly string[] {
  let [low, high] = [0, sorted.length];
  while (high - low > 2) {
    const middle = Math.floor((low + high - 1) / 2);
    if (sorted[middle] <= text) low = middle;
    else high = middle + 1;
  }
  return sorted.slice(low, high);
}

/** Finds any of many texts, in a time that does not depend on their number. */
function finderOf(wanted: Iterable<string>): (text: string) => Span[] {
  const byKey = new Map<string, string[]>();
  const lengths = new Map<string, Set<number>>();
  for (const each of [...wanted].sort()) {
    const key = each.slice(0, KEY_LENGTH);
    const start = key.slice(0, MIN_LENGTH);
    if (byKey.get(key)?.push(each) === undefined) byKey.set(key, [each]);
    lengths.set(start, (lengths.get(start) ?? new Set()).add(key.length));
  }
  const lengthAt = (text: string, at: number): number => {
    let longest = 0;
    for (const keyLength of lengths.get(text.slice(at, at + MIN_LENGTH)) ?? []) {
      for (const each of neighbours(byKey.get(text.slice(at, at + keyLength)) ?? [], text.slice(at))) {
        let length = Math.min(keyLength, each.length);
        while (length < each.length && each[length] === text[at + length]) length += 1;
        const isInWord = length < 12 && (isWordAt(text, at - 1) || isWordAt(text, at + length));
        if (!isInWord) longest = Math.max(longest, length);
      }
    }
    return longest;
  };
  return (text) => {
    const spans: Span[] = [];
    for (let at = 0; byKey.size > 0 && at < text.length;) {
      const length = lengthAt(text, at);
      if (length > 0) spans.push([at, at + length]);
      at += Math.max(length, 1);
    }
    return spans;
  };
}

/** As a program prints a secret: as it is, in JSON, in a URL and in base64. */
const spellingsOf = (text: string): string[] => [
  text,
  text.replace(/\s+/g, ' '),
  JSON.stringify(text).slice(1, -1),
  ...(/\p{Cs}/u.test(text) ? [] : [encodeURIComponent(text)]),
  toBase64(text),
];

/**
 * Masks these secrets in a text. A secret that is also a public word, such as the password `postgres`, stays: a mask in
 * its place would give it away, and spoil the names in commands.
 */
export function maskerOf(secrets: Iterable<string>, publicTexts: Iterable<string>): (text: string) => string {
  const hidden = new Set(
    [...secrets].filter((text) => text.length >= MIN_LENGTH && (/^\d+$/.test(text) || !isHarmless(text))),
  );
  const find = finderOf(hidden);
  for (const text of hidden.size > 0 ? publicTexts : []) {
    for (const each of [text, text.toLowerCase()]) for (const span of find(each)) hidden.delete(each.slice(...span));
  }
  const findSpelling = finderOf(new Set([...hidden].flatMap(spellingsOf)));
  return (text) => maskSpans(text, [...findSpelling(text), ...urlSecrets(text)]);
}

/** These have no values of users, and can be many or large. */
const WITHOUT_SECRETS = ['CustomResourceDefinition', 'Event', 'Node', 'ClusterRole', 'Role', 'EndpointSlice', 'Lease'];

/** Masks the secrets of these objects in a text, and the credentials of any URL. */
export function maskerFor(objects: readonly WrittenObject[]): (text: string) => string {
  const texts = textsOf(objects.filter(({ kind }) => !WITHOUT_SECRETS.includes(kind)).map(({ raw }) => raw));
  return maskerOf(texts.secret, [...texts.public, ...objects.map(({ name }) => name)]);
}
