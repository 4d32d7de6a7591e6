/** The rules by which Flux and Argo CD leave fields of live objects as they are. Most changes meet none of them. */
import { typed } from '../../manifest/api/typed';
import type { IgnoreRule } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import { isObject, type Json, type JsonObject } from '../../manifest/json';

/** Both versions of an object. */
export type Update = readonly [before: JsonObject, after: JsonObject];

/** Stands in a path for each item of a list. */
const EACH = '[]';

/** Of an expression of jq, only the plain path at its start counts, which covers all that it selects. */
function ignoredPaths(rule: IgnoreRule): string[][] {
  const { paths = [], jsonPointers = [], jqPathExpressions = [], managedFieldsManagers = [] } = rule;
  if (managedFieldsManagers.length > 0) return [[]];
  const unescape = (step: string) => step.replaceAll('~1', '/').replaceAll('~0', '~');
  const pointers = [...paths, ...jsonPointers].map((pointer) => pointer.split('/').slice(1).map(unescape));
  const starts = jqPathExpressions.map((expression) =>
    expression.includes(',') ? '' : /^[\w.[\]?]*/.exec(expression)![0],
  );
  return [...pointers, ...starts.map((start) => start.match(/\w+|\[\]/g) ?? [])];
}

function select(value: Json | undefined, [step, ...rest]: readonly string[]): Json {
  if (step === undefined) return value ?? null;
  if (!Array.isArray(value) && !isObject(value)) return null;
  const children = new Map(Object.entries(value));
  return step === EACH ? [...children.values()].map((child) => select(child, rest)) : select(children.get(step), rest);
}

/** @param rules `ignoreDifferences`, `ignoreApplicationDifferences`, or `ignore` of a Kustomization */
export function changesIgnoredField(rules: Json, updates: readonly Update[]): boolean {
  if (!Array.isArray(rules)) return true;
  return rules.some((raw) => {
    const rule = typed(raw, 'IgnoreRule');
    const kind = rule.kind ?? rule.target?.kind ?? '*';
    const isPattern = /\W/.test(kind);
    const paths = ignoredPaths(rule);
    const selected = updates.filter(([before]) => isPattern || before.kind === kind);
    return selected.some(([before, after]) => paths.some((path) => !same(select(before, path), select(after, path))));
  });
}
