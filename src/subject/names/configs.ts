/** ConfigMaps and Secrets by name, with their keys and texts. */
import { bytesOf } from '../../admission/config';
import { typed } from '../../manifest/api/typed';
import type { Secret } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';

export type ConfigKind = 'ConfigMap' | 'Secret';

export interface ConfigName {
  readonly kind: ConfigKind;
  readonly name: string;
}

const byName = perObject(
  ({ others }: Manifests) =>
    new Map(
      others
        .filter(({ apiVersion, kind }) => apiVersion === 'v1' && (kind === 'ConfigMap' || kind === 'Secret'))
        .map((manifest) => [`${manifest.kind}/${manifest.name}`, manifest]),
    ),
);

export const configNamed = (
  manifests: Manifests,
  namespace: string,
  kind: ConfigKind,
  name: string,
): WrittenObject | undefined => byName(nearby(manifests, namespace)).get(`${kind}/${name}`);

/** The API server adds `stringData` of a Secret to its `data`. */
export function keysOf({ raw }: WrittenObject): string[] {
  const { data = {}, binaryData = {} } = typed(raw, 'ConfigMap');
  const { stringData = {} } = typed(raw, 'Secret');
  return [...new Set([data, binaryData, stringData].flatMap(Object.keys))];
}

/** The texts of a ConfigMap by key. Secrets are not read. */
export const textsOf = ({ kind, raw }: WrittenObject): [key: string, text: string][] =>
  kind === 'Secret' ? [] : Object.entries(typed(raw, 'ConfigMap').data ?? {});

function secretValues({ data = {}, stringData = {} }: Secret): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const [key, base64] of Object.entries(data)) values.set(key, decoded(base64));
  for (const [key, text] of Object.entries(stringData)) values.set(key, bytesOf(text));
  return values;
}

/** The values by key. The values of Secrets are bytes, one in each character, so that `data` can equal `stringData`. */
export const valuesOf = perObject(({ kind, raw }: WrittenObject): ReadonlyMap<string, string> => {
  if (kind === 'Secret') return secretValues(typed(raw, 'Secret'));
  const { data = {}, binaryData = {} } = typed(raw, 'ConfigMap');
  return new Map([...Object.entries(data), ...Object.entries(binaryData)]);
});

/** The keys whose values differ. */
export function changedKeys(before: WrittenObject, after: WrittenObject): string[] {
  const oldValues = valuesOf(before);
  const newValues = valuesOf(after);
  return unique([...oldValues.keys(), ...newValues.keys()]).filter((key) => oldValues.get(key) !== newValues.get(key));
}

/** A placeholder that is filled in later is no base64, and is compared as it is. */
function decoded(base64: string): string {
  try {
    return atob(base64);
  } catch {
    return base64;
  }
}
