/**
 * Equality as the API server has it (apimachinery, pkg/api/equality/semantic.go): `1Gi` equals `"1073741824"`, and an
 * empty list or map equals a missing one.
 */
import { structOf } from './codec';
import { same } from '../manifest/compare';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import { quantityOf } from '../manifest/quantity';

/** @param type the Go type of both values, such as `PodSpec`, as admitted-structs.ts writes it */
export function isEqual(a: Json | undefined, b: Json | undefined, type: string): boolean {
  if (a === b) return true;
  // A pointer to an empty struct, as from `securityContext: {}`, differs from none.
  if (type.startsWith('*')) return isObject(a) === isObject(b) && isEqual(a, b, type.slice(1));
  if (type === 'quantity') return a !== undefined && b !== undefined && quantityOf(a).nanos === quantityOf(b).nanos;
  if (Array.isArray(a) && Array.isArray(b) && type.startsWith('[]')) {
    return a.length === b.length && a.every((item: Json, index) => isEqual(item, b[index] as Json, type.slice(2)));
  }
  if (!isObject(a) || !isObject(b)) return same(a, b);
  const names = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  if (type.startsWith('map[')) {
    return names.every((name) => isEqual(a[name], b[name], type.slice(type.indexOf(']') + 1)));
  }
  return names.every((name) => isEqualField(a, b, type, name));
}

/** @param struct the Go type of both objects */
export const isEqualField = (a: JsonObject, b: JsonObject, struct: string, name: string): boolean =>
  isEqual(a[name], b[name], structOf(struct)?.get(name)?.type ?? '');
