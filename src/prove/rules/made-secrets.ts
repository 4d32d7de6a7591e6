/** Secrets that are not among the files, because a controller makes them from an object that is. */
import { field } from './pods';
import { groupedBy } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import type { JsonObject, Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { list, object, text } from '../../manifest/values';

/** By API group and kind, the field with the name of the Secret. Without it, the Secret has the name of the object. */
const NAMED_BY: { readonly [type: string]: readonly string[] } = {
  'cert-manager.io Certificate': ['spec', 'secretName'],
  'external-secrets.io ExternalSecret': ['spec', 'target', 'name'],
  'bitnami.com SealedSecret': ['metadata', 'name'],
  'secrets.hashicorp.com VaultStaticSecret': ['spec', 'destination', 'name'],
};

const typeOf = ({ apiVersion, kind }: WrittenObject): string => `${apiVersion.split('/')[0]} ${kind}`;

const makers = perObject(({ others }: Manifests) =>
  groupedBy(
    others.filter((each) => Object.hasOwn(NAMED_BY, typeOf(each))),
    (each) => {
      const name = field(each.raw, ...NAMED_BY[typeOf(each)]);
      return typeof name === 'string' ? name : each.name;
    },
  ),
);

export const makersOfSecret = (manifests: Manifests, namespace: string, name: string): readonly WrittenObject[] =>
  makers(nearby(manifests, namespace)).get(name) ?? [];

export const makerOfSecret = (manifests: Manifests, namespace: string, name: string): WrittenObject | undefined =>
  makersOfSecret(manifests, namespace, name)[0];

/** The keys of the Secret that an object makes. Undefined unless the object names all of them. */
export function keysMadeBy({ kind, raw }: WrittenObject): string[] | undefined {
  const spec = object(raw, 'spec');
  if (kind === 'SealedSecret') return sealedKeys(object(object(raw, 'metadata'), 'annotations'), spec);
  return kind === 'ExternalSecret' ? externalKeys(spec) : undefined;
}

/** https://github.com/bitnami-labs/sealed-secrets#patching-existing-secrets */
function sealedKeys(annotations: JsonObject, spec: JsonObject): string[] | undefined {
  const template = object(spec, 'template');
  const all = { ...annotations, ...object(object(template, 'metadata'), 'annotations') };
  // `data` is the old form, a whole Secret in one encrypted value.
  if (all['sealedsecrets.bitnami.com/patch'] !== undefined || spec.data !== undefined) return undefined;
  return Object.keys({ ...object(spec, 'encryptedData'), ...object(template, 'data') });
}

/** https://external-secrets.io/latest/guides/templating/#mergepolicy */
function externalKeys(spec: JsonObject): string[] | undefined {
  const target = object(spec, 'target');
  const template = object(target, 'template');
  const templated = Object.keys(object(template, 'data'));
  const isShared = !['', 'Owner', 'Orphan'].includes(text(target, 'creationPolicy'));
  if (isShared || list(template, 'templateFrom').length > 0 || templated.some((key) => key.includes('{{'))) {
    return undefined;
  }
  if (templated.length > 0 && text(template, 'mergePolicy') !== 'Merge') return templated;
  if (list(spec, 'dataFrom').length > 0) return undefined;
  return [...new Set([...list(spec, 'data').map((each) => text(each, 'secretKey')), ...templated])];
}
