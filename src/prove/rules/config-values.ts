import type { Pods } from '../../subject/pods';
import { podOf, workloadTitle } from './pods';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type Json, objectOrEmpty } from '../../manifest/json';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { configNamed, type ConfigName } from '../../subject/names/configs';
import { configReferences } from '../../subject/names/references';

/** The ConfigMaps and Secrets that a pod needs to start. */
export function configsNamedBy(subject: Pods): ConfigName[] {
  const needed = configReferences(podOf(subject)).filter(({ name, isOptional }) => name !== '' && !isOptional);
  return [...new Map(needed.map(({ kind, name }) => [`${kind}/${name}`, { kind, name }])).values()];
}

const givenConfigs = (subject: Pods, manifests: Manifests): WrittenObject[] =>
  configsNamedBy(subject).flatMap(({ kind, name }) => configNamed(manifests, subject.namespace, kind, name) ?? []);

/** Go decodes bytes in JSON from base64, which may span several lines. */
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

/** Placeholders that another tool replaces before the Secret is applied: SOPS, Vault, 1Password, envsubst. */
const FILLED_IN_LATER = /[<{[$:#]/;

interface Mistake {
  readonly is: string;
  readonly advice: string;
}

function mistakeIn(kind: string, field: string, key: string, value: Json | undefined): Mistake | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value !== 'string') return { is: 'not a string', advice: `write the value of ${key} in quotes` };
  if (kind !== 'Secret' || field !== 'data' || FILLED_IN_LATER.test(value)) return undefined;
  if (BASE64.test(value.replace(/[\r\n]/g, ''))) return undefined;
  return { is: 'not in base64', advice: `write ${key} under stringData, which takes text` };
}

/**
 * The API server refuses a ConfigMap with a value that is not a string, such as `8080` or `on` in YAML, and a Secret
 * whose data are not in base64. Only the first mistake of each object is reported.
 */
export function refusedConfigs(subject: Pods, manifests: Manifests, rule: string): Diagnostic[] {
  return givenConfigs(subject, manifests).flatMap(({ kind, name, raw, at }) => {
    const mistakes = ['data', 'stringData'].flatMap((field) =>
      Object.entries(objectOrEmpty(raw[field])).flatMap(([key, value]) => {
        const mistake = mistakeIn(kind, field, key, value);
        return mistake === undefined ? [] : { ...mistake, field, key };
      }),
    );
    return mistakes.slice(0, 1).map(({ is, advice, field, key }): Diagnostic => ({
      rule,
      severity: 'error',
      message:
        `no pod of ${workloadTitle(subject)} starts: the API server rejects ${kind} ${name},` +
        ` because ${key} is ${is}`,
      reason: `the pods wait until there is a ${kind} ${name}`,
      advice,
      where: at(field, key),
    }));
  });
}
