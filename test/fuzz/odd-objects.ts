import type { Next } from './yaml-writer';
import { isObject, type Json, type JsonObject } from '../../src/manifest/json';
import { readManifests } from '../../src/manifest/read';
import { SOUND, autoscaler } from '../prove/rules/sound';

const JUNK: readonly Json[] = [
  null,
  true,
  -1,
  0,
  1.5,
  3_000_000_000,
  '',
  'x',
  'A_b',
  '1Gi',
  '50%',
  '-x.y/z',
  'w'.repeat(300),
  [],
  [null],
  ['x'],
  [{}],
  {},
  { x: null },
  { name: 'x' },
];
const STORAGE_CLASS =
  '---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: fast}\nprovisioner: p\n';
const CLAIM =
  '---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: a}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n';
const SAMPLES = readManifests([
  { path: 'a.yaml', bytes: new TextEncoder().encode(SOUND + autoscaler() + STORAGE_CLASS + CLAIM) },
]).manifests;

/** Valid objects, one of each modelled kind. */
export const OBJECTS = Object.values<readonly { readonly raw: JsonObject }[]>(SAMPLES)
  .flat()
  .map(({ raw }) => raw);

/** A copy with a random field replaced by junk. apiVersion and kind stay. */
export function broken(value: Json, next: Next, depth = 0): Json {
  const keys = Object.keys(isObject(value) || Array.isArray(value) ? value : {}).filter(
    (key) => depth > 0 || !['apiVersion', 'kind'].includes(key),
  );
  if (keys.length === 0 || (depth > 0 && next(5) === 0)) return JUNK[next(JUNK.length)];
  const key = keys[next(keys.length)];
  if (Array.isArray(value))
    return value.map((item, index) => (String(index) === key ? broken(item, next, depth + 1) : item));
  return { ...(value as JsonObject), [key]: broken((value as JsonObject)[key] ?? null, next, depth + 1) };
}

/** The valid objects, with up to three fields of one of them replaced by junk. */
export function oddObjects(next: Next): JsonObject[] {
  const at = next(OBJECTS.length);
  return OBJECTS.map((object, index) => {
    let changed: Json = object;
    for (let change = 0; index === at && change <= next(3); change += 1) changed = broken(changed, next);
    return changed as JsonObject;
  });
}
