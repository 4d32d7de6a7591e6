/**
 * Finds scripts that the variable substitution of Flux refuses or rewrites. It reads every `${` of an object, and
 * makes `$` of `$$` (https://github.com/fluxcd/pkg/tree/main/envsubst).
 */
import { withFields } from './origin';
import type { Variables } from './unit';
import { fillIn, isExempt } from './variables';
import { allStrings, isObject, type JsonObject } from '../../manifest/json';
import { identify, metadataOf } from '../../manifest/metadata';
import { mapLists, type ScriptDamage, type WrittenManifests } from '../../manifest/objects';
import { podSpec } from '../../manifest/workloads';
import { yamlValue } from '../../manifest/yaml';
import { linear } from '../../manifest/linear';

const MAY_HAVE_SCRIPTS = /kind"?: *["']?(?:ConfigMap|StatefulSet|Deployment|Job|CronJob)\b/;

/** An escape, or an expression up to its first closing brace. */
const EXPRESSION = /\$\$|\$\{[^}\n]{0,200}\}?/g;
/** The beginnings that parse/parse.go:parseFunc accepts. */
const PARSABLE = /^\$\{#?(?<name>[\p{L}\d_]+)(?<operator>[}:=,^/#%])/u;

/** The first line of a script of the constructs, and its values, which can have variables of the user. */
const LIBRARY_HEADER = /From cdk8s-stateful, src\/\S+\n(?:\w+=(?:\d+|'.*')\n|\w+ = (?:\d+|".*")\n)*/;
/** The process id of a shell, or a quote of SQL. */
const DOUBLE_DOLLAR = /(?<!\$)\$\$(?![\w$({])/;

/** Whether the script gives the variable a value. `port=${port}` takes one from Flux. */
function isShellVariable(name: string, operator: string, script: string): boolean {
  if (/^\d+$/.test(name)) return true;
  if (name === 'HOSTNAME' || name === 'POD_NAME') return operator === '#' || operator === '%';
  return new RegExp(`(?:^|[\\s;(])(?:${name}=(?![^;\\n]*\\$\\{${name}\\b)|for ${name} in )`).test(script);
}

/** Any other variable may be the user's own, with a value that only the cluster has. */
export function findDamage(script: string, variables: Variables): ScriptDamage | undefined {
  const isOfLibrary = LIBRARY_HEADER.test(script);
  const code = script.replace(LIBRARY_HEADER, '');
  for (const expression of new Set(code.match(EXPRESSION))) {
    if (expression === '$$') continue;
    const parsed = PARSABLE.exec(expression)?.groups;
    if (parsed === undefined) return { expression, isUnparsable: true, isOfLibrary };
    const { name, operator } = parsed;
    const isRewritten = isOfLibrary || (!Object.hasOwn(variables, name) && isShellVariable(name, operator, code));
    if (isRewritten) return { expression, isUnparsable: false, isOfLibrary };
  }
  const losesDollar = isOfLibrary && DOUBLE_DOLLAR.test(code) && !/\$\$[\w{]/.test(code);
  return losesDollar ? { expression: '$$', isUnparsable: false, isOfLibrary } : undefined;
}

function parseObject(document: string): JsonObject {
  const value = yamlValue(document);
  return isObject(value) ? value : {};
}

function findInDocument(document: string, variables: Variables): ScriptDamage | undefined {
  if (!/\$[${]/.test(document) || !MAY_HAVE_SCRIPTS.test(document)) return undefined;
  if (isExempt(document)) return undefined;
  return allStrings(parseObject(document))
    .map((script) => findDamage(script, variables))
    .find((damage) => damage !== undefined);
}

/** The constructs exempt their ConfigMaps from the substitution, and kustomize may give them a variable afterwards. */
function findSkippedVariable(document: string): ScriptDamage | undefined {
  if (!document.includes('From cdk8s-stateful') || !isExempt(document)) return undefined;
  const { name, namespace, labels = {} } = metadataOf(parseObject(document));
  const [expression] = linear(/\$\{[^}]*\}/).exec([name, namespace, ...Object.values(labels)].join()) ?? [];
  if (expression === undefined) return undefined;
  return { expression, isUnparsable: false, isOfLibrary: true, skippedConfigMap: name };
}

/** The set gets the mark, because the ConfigMap may be in no namespace that exists. */
function findInSet(document: string, skipped: readonly ScriptDamage[]): ScriptDamage | undefined {
  if (skipped.length === 0 || !/kind"?: *["']?StatefulSet\b/.test(document)) return undefined;
  const { volumes = [] } = podSpec(parseObject(document));
  return skipped.find(({ skippedConfigMap }) => volumes.some(({ configMap }) => configMap?.name === skippedConfigMap));
}

/**
 * Sets `scriptDamage` of the objects that have one.
 *
 * @param sources the texts of the manifests before the variables were filled in
 */
export function markDamagedScripts(
  manifests: WrittenManifests,
  sources: readonly string[],
  variables: Variables,
): WrittenManifests {
  const damages = new Map<string, ScriptDamage>();
  const documents = sources.flatMap((source) => source.split(/^---.*/m));
  const skipped = documents.flatMap((document) => findSkippedVariable(document) ?? []);
  for (const document of documents) {
    const damage = findInDocument(document, variables) ?? findInSet(document, skipped);
    if (damage === undefined) continue;
    const filled = parseObject(fillIn(document, variables).text);
    const { kind, namespace, name } = identify(filled);
    damages.set(`${kind} ${namespace || 'default'} ${name}`, damage);
  }
  if (damages.size === 0) return manifests;
  return mapLists(manifests, (objects) =>
    objects.map((object) => {
      const scriptDamage = damages.get(`${object.kind} ${object.namespace} ${object.name}`);
      return scriptDamage === undefined ? object : withFields(object, { scriptDamage });
    }),
  );
}
