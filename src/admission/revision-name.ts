/**
 * The names of ControllerRevisions: the name of the StatefulSet, and a hash of its template with defaults and of the
 * collision count (pkg/controller/statefulset/stateful_set_utils.go:getPatch,
 * pkg/controller/history/controller_history.go:HashControllerRevision).
 */
import { encode } from './codec';
import { filledTemplate } from './fill';
import { json } from './print';
import { minorOf, profileOf } from './profile';
import type { JsonObject } from '../manifest/json';
import { object } from './values';

/**
 * The JSON that a ControllerRevision stores.
 *
 * @param template with or without defaults
 */
export function revisionData(version: string, template: JsonObject): string {
  const profile = profileOf(minorOf(version));
  const written = encode(filledTemplate(template, profile), 'PodTemplateSpec', {
    nullTimestamps: profile.writesNullTimestamps,
  });
  return json({ spec: { template: { ...written, $patch: 'replace' } } });
}

export function revisionName(version: string, set: JsonObject, collisionCount = 0): string {
  const name = String(object(set, 'metadata').name ?? '');
  return `${name}-${revisionHash(revisionData(version, object(object(set, 'spec'), 'template')), collisionCount)}`;
}

/** Looked up once, not for every byte. */
const multiply = Math.imul;
const PRIME = 0x01000193;
const BASIS = 0x811c9dc5;

/** 32-bit FNV-1 of the data and the collision count, encoded with letters that cannot spell words. */
export function revisionHash(data: string, collisionCount = 0): string {
  const bytes = new TextEncoder().encode(data + collisionCount);
  let hash = BASIS | 0;
  // In jest the bytes come from another context, whose iterator is many times slower than an index.
  for (let i = 0, { length } = bytes; i < length; i++) hash = multiply(hash, PRIME) ^ bytes[i];
  return safelyEncoded(String(hash >>> 0));
}

const SAFE = 'bcdfghjklmnpqrstvwxz2456789';

/** apimachinery, pkg/util/rand/rand.go:SafeEncodeString. */
function safelyEncoded(text: string): string {
  return [...text].map((character) => SAFE[character.charCodeAt(0) % SAFE.length]).join('');
}
