/** Secrets that are not among the files, because a controller makes them from an object that is. */
import { typed } from '../../manifest/api/typed';
import type { ExternalSecret, SealedSecret } from '../../manifest/api/types';
import { groupedByAll } from '../../manifest/grouped';
import { annotationOf, annotationsOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { apiGroup } from '../../manifest/registered';

interface Maker {
  readonly group: string;
  readonly secrets: (object: WrittenObject) => readonly string[];
  /** Whether the Secret stays when the object is deleted. @default - the object owns it, so it is deleted too */
  readonly leavesSecret?: (object: WrittenObject) => boolean;
}

const externalTarget = ({ raw }: WrittenObject) => typed(raw, 'ExternalSecret').spec?.target ?? {};

/** By kind. */
const MAKERS = new Map<string, Maker>([
  [
    'Certificate',
    {
      group: 'cert-manager.io',
      secrets: ({ raw, name }) => [typed(raw, 'Certificate').spec?.secretName ?? name],
      // Unless cert-manager runs with --enable-certificate-owner-ref.
      leavesSecret: () => true,
    },
  ],
  [
    'ExternalSecret',
    {
      group: 'external-secrets.io',
      secrets: (object) => [externalTarget(object).name ?? object.name],
      leavesSecret: (object) => (externalTarget(object).creationPolicy ?? 'Owner') !== 'Owner',
    },
  ],
  [
    'SealedSecret',
    {
      group: 'bitnami.com',
      secrets: ({ name }) => [name],
      leavesSecret: ({ raw }) =>
        annotationOf(
          typed(raw, 'SealedSecret').spec?.template,
          'sealedsecrets.bitnami.com/skip-set-owner-references',
        ) === 'true',
    },
  ],
  [
    'VaultStaticSecret',
    {
      group: 'secrets.hashicorp.com',
      secrets: ({ raw, name }) => [typed(raw, 'VaultStaticSecret').spec?.destination?.name ?? name],
    },
  ],
  ['OnePasswordItem', { group: 'onepassword.com', secrets: ({ name }) => [name] }],
  ['ObjectBucketClaim', { group: 'objectbucket.io', secrets: ({ name }) => [name] }],
  [
    'Cluster',
    {
      group: 'postgresql.cnpg.io',
      secrets: ({ name }) => ['app', 'superuser', 'ca'].map((suffix) => `${name}-${suffix}`),
    },
  ],
]);

export const SECRET_MAKERS: readonly string[] = [...MAKERS.keys()];

/** Empty for an object of another kind. */
export function secretsMadeBy(object: WrittenObject): readonly string[] {
  const maker = MAKERS.get(object.kind);
  return maker?.group === apiGroup(object) ? maker.secrets(object) : [];
}

/** The Secrets that are deleted with an object. */
export const secretsOwnedBy = (object: WrittenObject): readonly string[] =>
  MAKERS.get(object.kind)?.leavesSecret?.(object) ? [] : secretsMadeBy(object);

const makers = perObject(({ others }: Manifests) => groupedByAll(others, secretsMadeBy));

export const makersOfSecret = (manifests: Manifests, namespace: string, name: string): readonly WrittenObject[] =>
  makers(nearby(manifests, namespace)).get(name) ?? [];

export const makerOfSecret = (manifests: Manifests, namespace: string, name: string): WrittenObject | undefined =>
  makersOfSecret(manifests, namespace, name)[0];

/** The keys of the Secret that an object makes. Undefined unless the object names all of them. */
export function keysMadeBy({ kind, raw }: WrittenObject): string[] | undefined {
  if (kind === 'SealedSecret') return sealedKeys(typed(raw, kind));
  return kind === 'ExternalSecret' ? externalKeys(typed(raw, kind)) : undefined;
}

/** The values that the template of an ExternalSecret writes, with `${value}` for each part that comes from the store. */
export const templatedValues = (maker: WrittenObject): [key: string, text: string][] =>
  Object.entries(externalTarget(maker).template?.data ?? {}).map(([key, text]) => [
    key,
    String(text).replace(/\{\{[^{}]*\}\}/g, '${value}'),
  ]);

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
