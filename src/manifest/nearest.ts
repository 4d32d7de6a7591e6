/** Finds the names that a misspelt word may stand for. */
import { distance as editDistance } from 'fastest-levenshtein';

/** The number of suggestions for an unknown name. */
const OFFERED = 3;

/** The longest name in Kubernetes. The time to compare two words is the product of their lengths. */
const MAX_NAME_LENGTH = 253;

/**
 * The ids most similar to a word, best first. Either part of an id counts as well as the whole: `kept` and `storage`
 * both match `storage/kept`.
 */
export function nearest(word: string, ids: readonly string[]): string[] {
  const distance = (id: string): number =>
    Math.min(...[id, ...id.split('/')].map((part) => editDistance(word.slice(0, MAX_NAME_LENGTH).toLowerCase(), part)));
  const distances = new Map(ids.map((id) => [id, distance(id)]));
  return [...ids].sort((a, b) => distances.get(a)! - distances.get(b)!).slice(0, OFFERED);
}

/** The name that a misspelt word most likely stands for. At most half of its letters may be wrong. */
export function meant(word: string, names: readonly string[]): string | undefined {
  const lowerCase = word.toLowerCase();
  return names
    .filter((name) => Math.abs(name.length - word.length) <= name.length / 2 && name.length <= MAX_NAME_LENGTH)
    .map((name) => ({ name, distance: editDistance(lowerCase, name.toLowerCase()) }))
    .filter(({ name, distance }) => distance <= name.length / 2)
    .sort((a, b) => a.distance - b.distance)[0]?.name;
}
