/** Takes the random values out of a chart's output, so that they do not look like changes. */
import type { Regenerated } from './unit';
import { objectsIn } from './yaml-objects';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { randomValue } from '../../manifest/random-value';
import { object, text } from '../../manifest/values';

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
  const [documents, others] = [first, second].map((output) => output.split(/^(?=---$)/m));
  const regenerated: Regenerated[] = [];
  const masked = documents.map((document, at) => {
    if (document === others[at] || documents.length !== others.length) return document;
    const [[one], [other]] = [document, others[at]].map(objectsIn);
    if (one === undefined || other === undefined) return document;
    const whole = mask(one, other, '') as JsonObject;
    const secret = one.kind === 'Secret' ? maskSecret(one, other, next, regenerated) : {};
    return `---\n${/^# Source: .*\n/m.exec(document)?.[0] ?? ''}${JSON.stringify({ ...whole, ...secret })}\n`;
  });
  return { output: masked.join(''), regenerated };
}

function mask(one: Json | undefined, other: Json | undefined, field: string): Json | undefined {
  if (Array.isArray(one) && Array.isArray(other)) return one.map((each, at) => mask(each, other[at], field)!);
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
  one: JsonObject,
  other: JsonObject,
  next: string | undefined,
  regenerated: Regenerated[],
): JsonObject {
  return Object.fromEntries(
    ['data', 'stringData']
      .filter((field) => isObject(one[field]))
      .map((field) => {
        const entries = Object.entries(object(one, field)).map(([key, value]) => {
          if (value === object(other, field)[key]) return [key, value];
          const plain = field === 'data' ? Buffer.from(String(value), 'base64').toString() : String(value);
          const isNew = next !== undefined && !plain.includes('-----BEGIN ');
          if (isNew) regenerated.push({ secret: text(object(one, 'metadata'), 'name'), key });
          const word = isNew ? randomValue(next) : STABLE;
          return [key, field === 'data' ? encoded(word) : word];
        });
        return [field, Object.fromEntries(entries)];
      }),
  );
}
