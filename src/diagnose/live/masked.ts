/** Masks the secrets in the free text of the input, before a rule can quote a part of it. */
import type { PastedLine } from './pasted-line';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';

type Mask = (text: string) => string;

const FREE_TEXT = /message|note|error|description/i;

/** Custom resources have their own names for messages, so any text of several words counts. */
function maskStatus(value: Json | undefined, key: string, mask: Mask): Json | undefined {
  if (typeof value === 'string') return FREE_TEXT.test(key) || value.includes(' ') ? mask(value) : value;
  if (Array.isArray(value)) return value.map((item) => maskStatus(item, key, mask)!);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, maskStatus(field, name, mask)]));
}

function maskFields(raw: JsonObject, mask: Mask): JsonObject {
  const fields = ['status', 'message', 'note'].filter((name) => raw[name] !== undefined);
  return { ...raw, ...Object.fromEntries(fields.map((name) => [name, maskStatus(raw[name], name, mask)])) };
}

/** Masks the status of an object, and the message of an event. An object that no rule reads is still not parsed. */
export function maskObject(object: WrittenObject, mask: Mask): WrittenObject {
  const masked = once(() => maskFields(object.raw, mask));
  return Object.defineProperties({} as WrittenObject, {
    ...Object.getOwnPropertyDescriptors(object),
    raw: { get: masked, enumerable: true },
  });
}

export const maskLine = ({ below, ...line }: PastedLine, mask: Mask): PastedLine => ({
  ...line,
  text: mask(line.text),
  ...(below !== undefined && { below: mask(below) }),
});
