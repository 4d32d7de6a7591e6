/**
 * The controller restarts the pods if their template differs in any byte once it has its defaults. The constructs spell
 * out values that mean the same as none, such as `runAsNonRoot: false`, so only patches keep the pods running.
 */
import { defaulted } from '../../admission/admit';
import { compare, isIdentical, type Pair, pairByKey } from '../../manifest/compare';
import type { Path } from '../../manifest/fields';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { rawPodTemplate, setSpec } from '../../manifest/workloads';
import { call, type Code } from '../program/code';
import { pointer } from '../program/patches';

/** The patches that give a synthesized set exactly this template. */
export function spellingPatches(set: JsonObject, template: JsonObject, version: string): Code[] {
  const withDefaults = (own: Json | undefined): Json | undefined =>
    rawPodTemplate(defaulted(version, 'StatefulSet', { ...set, spec: { ...setSpec(set), template: own } }));
  const synthesized = rawPodTemplate(set);
  const templates: TemplatePair = {
    path: ['spec', 'template'],
    synthesized,
    before: withDefaults(synthesized),
    after: withDefaults(template),
  };
  // An empty object counts, such as the `seLinuxOptions: {}` of Bitnami's charts.
  const isSame = (pair: TemplatePair): boolean => pair.movedFrom === undefined && isIdentical(pair);
  return compare(templates, { isSame, children }).map(patchCode);
}

/** `before` is the synthesized value, and `after` the running one, both with their defaults. */
interface TemplatePair extends Pair<string | number> {
  /** `before` without its defaults. A patch has to find its path there. */
  readonly synthesized?: Json;
  /** Present if the pair only stands for the move of an item within its list. */
  readonly movedFrom?: Path;
}

function patchCode({ path, after, synthesized, movedFrom }: TemplatePair): Code {
  if (movedFrom) return call('JsonPatch.move', pointer(movedFrom), pointer(path));
  if (after === undefined) return call('JsonPatch.remove', pointer(path));
  return call(synthesized === undefined ? 'JsonPatch.add' : 'JsonPatch.replace', pointer(path), after);
}

function children(pair: TemplatePair): TemplatePair[] | undefined {
  const { path, synthesized, before, after } = pair;
  if (isObject(synthesized)) {
    return pairByKey(pair)?.map((field) => ({ ...field, synthesized: synthesized[field.path.at(-1)!] }));
  }
  if (!Array.isArray(synthesized) || !Array.isArray(before) || !Array.isArray(after)) return undefined;
  if (before.length !== after.length) return undefined;
  const pairs: TemplatePair[] = [];
  // The items that are not yet in their place. They follow those that are.
  const remaining = before.map((item, index) => ({ before: item, synthesized: synthesized[index] }));
  for (const [index, item] of after.entries()) {
    const found = remaining.findIndex((candidate) => itemKey(candidate.before) === itemKey(item));
    if (found > 0) pairs.push({ path: [...path, index], movedFrom: [...path, index + found] });
    const [partner] = remaining.splice(Math.max(found, 0), 1);
    pairs.push({ ...partner, path: [...path, index], after: item });
  }
  return pairs;
}

const itemKey = (item: Json): Json | undefined =>
  isObject(item) ? (item.mountPath ?? item.name ?? item.path) : undefined;
