/** Secrets that are not among the files, because a controller makes them from an object that is. */
import { typed } from '../../manifest/api/typed';
import type { ExternalSecret, SealedSecret } from '../../manifest/api/types';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, metadataOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';

/** By API group and kind, the name of the Secret. Without one, the Secret has the name of the object. */
const NAMED_BY: { readonly [type: string]: (raw: JsonObject) => string | undefined } = {
  'cert-manager.io Certificate': (raw) => typed(raw, 'Certificate').spec?.secretName,
  'external-secrets.io ExternalSecret': (raw) => typed(raw, 'ExternalSecret').spec?.target?.name,
  'bitnami.com SealedSecret': (raw) => metadataOf(raw).name,
  'secrets.hashicorp.com VaultStaticSecret': (raw) => typed(raw, 'VaultStaticSecret').spec?.destination?.name,
};

const typeOf = ({ apiVersion, kind }: WrittenObject): string => `${apiVersion.split('/')[0]} ${kind}`;

const makers = perObject(({ others }: Manifests) =>
  groupedBy(
    others.filter((other) => Object.hasOwn(NAMED_BY, typeOf(other))),
    (maker) => NAMED_BY[typeOf(maker)](maker.raw) ?? maker.name,
  ),
);

export const makersOfSecret = (manifests: Manifests, namespace: string, name: string): readonly WrittenObject[] =>
  makers(nearby(manifests, namespace)).get(name) ?? [];

export const makerOfSecret = (manifests: Manifests, namespace: string, name: string): WrittenObject | undefined =>
  makersOfSecret(manifests, namespace, name)[0];

/** The keys of the Secret that an object makes. Undefined unless the object names all of them. */
export function keysMadeBy({ kind, raw }: WrittenObject): string[] | undefined {
  if (kind === 'SealedSecret') return sealedKeys(typed(raw, kind));
  return kind === 'ExternalSecret' ? externalKeys(typed(raw, kind)) : undefined;
}

/** https://github.com/bitnami-labs/sealed-secrets#patching-existing-secrets */
function sealedKeys({ metadata, spec = {} }: SealedSecret): string[] | undefined {
  const template = spec.template ?? {};
  const all = { ...metadata?.annotations, ...annotationsOf(template) };
  // `data` is the old form, a whole Secret in one encrypted value.
  if (all['sealedsecrets.bitnami.com/patch'] !== undefined || spec.data !== undefined) return undefined;
  return Object.keys({ ...spec.encryptedData, ...template.data });
}

/** https://external-secrets.io/latest/guides/templating/#mergepolicy */
function externalKeys({ spec = {} }: ExternalSecret): string[] | undefined {
  const target = spec.target ?? {};
  const template = target.template ?? {};
  const templated = Object.keys(template.data ?? {});
  const isShared = !['', 'Owner', 'Orphan'].includes(target.creationPolicy ?? '');
  if (isShared || (template.templateFrom ?? []).length > 0 || templated.some((key) => key.includes('{{'))) {
    return undefined;
  }
  if (templated.length > 0 && template.mergePolicy !== 'Merge') return templated;
  if ((spec.dataFrom ?? []).length > 0) return undefined;
  return [...new Set([...(spec.data ?? []).map((data) => data.secretKey), ...templated])];
}
