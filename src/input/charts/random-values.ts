/** Takes the random values out of a chart's output, so that they do not look like changes. */
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import type { Regenerated } from '../units/unit';
import { objectsIn } from '../units/yaml-objects';
import { typed } from '../../manifest/api/typed';
import { objectName } from '../../manifest/metadata';
import { randomValue } from '../../manifest/random-value';

/** Sprig's functions whose results differ from run to run (helm.sh/docs/chart_template_guide/function_list). */
export const RANDOM =
  /\b(?:rand(?:Alpha(?:Num)?|Numeric|Ascii|Bytes|Int)|uuidv4|shuffle|gen(?:CA|\w*Cert|PrivateKey)\w*|htpasswd|bcrypt|encryptAES)\b/;
export const CLOCK = /(?:\{\{-?|[(=])\s*now\s*(?:[|)]|-?\}\})|\b(?:date\w*|unixEpoch) [^{}]{0,60}\bnow\b/;

/** Whether an output may have the present time, as a date or in seconds. Waiting for another second takes long. */
export function showsToday(output: string): boolean {
  const now = new Date();
  const [year, month, day] = now.toISOString().slice(0, 'yyyy-mm-dd'.length).split('-');
  return new RegExp(`${year}\\W?${month}\\W?${day}|${String(now.getTime()).slice(0, 6)}\\d{4}`).test(output);
}

const STABLE = 'random';

export interface Masked {
  readonly output: string;
  readonly regenerated: readonly Regenerated[];
}

/**
 * Replaces each value in which two renderings differ by one word.
 *
 * @param next a digest of the chart and its values, if the keys of Secrets get new values with each change of the
 * release
 */
export function withoutRandom(first: string, second: string, next: string | undefined): Masked {
  const documents = first.split(/^(?=---$)/m);
  const others = second.split(/^(?=---$)/m);
  const regenerated: Regenerated[] = [];
  const masked = documents.map((document, at) => {
    if (document === others[at] || documents.length !== others.length) return document;
    const [one] = objectsIn(document);
    const [other] = objectsIn(others[at]);
    if (one === undefined || other === undefined) return document;
    const whole = mask(one, other, '') as JsonObject;
    const secret = one.kind === 'Secret' ? maskSecret(one, other, next, regenerated) : {};
    return `---\n${/^# Source: .*\n/m.exec(document)?.[0] ?? ''}${JSON.stringify({ ...whole, ...secret })}\n`;
  });
  return { output: masked.join(''), regenerated };
}

function mask(one: Json | undefined, other: Json | undefined, field: string): Json | undefined {
  if (Array.isArray(one) && Array.isArray(other)) return one.map((item, at) => mask(item, other[at], field)!);
  if (isObject(one) && isObject(other)) {
    return Object.fromEntries(Object.entries(one).map(([name, each]) => [name, mask(each, other[name], name)]));
  }
  if (one === other) return one;
  if (typeof one !== 'string' || typeof other !== 'string') return typeof one === 'number' ? 1 : one;
  // A name keeps its other words, and a file its other lines.
  const separator = field === 'name' ? '-' : '\n';
  const others = other.split(separator);
  const parts = one.split(separator);
  if (field === 'caBundle') return encoded(STABLE);
  if (parts.length !== others.length || one.includes('-----BEGIN ')) return STABLE;
  return parts.map((part, at) => (part === others[at] ? part : STABLE)).join(separator);
}

const encoded = (value: string): string => Buffer.from(value).toString('base64');

/** The fields `data` and `stringData`. Certificates that a chart makes are replaced together with their users. */
function maskSecret(
  first: JsonObject,
  second: JsonObject,
  next: string | undefined,
  regenerated: Regenerated[],
): JsonObject {
  const masked: { [field: string]: JsonObject } = {};
  for (const field of ['data', 'stringData'] as const) {
    // Equal values stay as they are written, so that admission still refuses one of a wrong type.
    const raw = first[field];
    if (!isObject(raw)) continue;
    const values = new Map(Object.entries(raw));
    const others = typed(second, 'Secret')[field];
    for (const [key, value] of Object.entries(typed(first, 'Secret')[field] ?? {})) {
      if (value === others?.[key]) continue;
      const plain = field === 'data' ? Buffer.from(value, 'base64').toString() : value;
      const isNew = next !== undefined && !plain.includes('-----BEGIN ');
      if (isNew) regenerated.push({ secret: objectName(first), key });
      const word = isNew ? randomValue(next) : STABLE;
      values.set(key, field === 'data' ? encoded(word) : word);
    }
    masked[field] = Object.fromEntries(values);
  }
  return masked;
}
