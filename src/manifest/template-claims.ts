/** The claims that the controller creates from the templates of a set, which manifests may also have as objects. */
import type { JsonObject, WrittenObject } from './objects';
import { perObject } from './per-object';
import { list, object, text } from './values';

export interface TemplateClaim {
  readonly set: WrittenObject;
  readonly template: JsonObject;
  readonly ordinal: number;
}

const byPrefix = perObject((sets: readonly WrittenObject[]) => new Map(sets.flatMap((set) => (
  list(object(set.raw, 'spec'), 'volumeClaimTemplates').map((template): [string, Omit<TemplateClaim, 'ordinal'>] => (
    [`${set.namespace}/${text(object(template, 'metadata'), 'name')}-${set.name}`, { set, template }]
  ))
))));

/** The template whose claim has this name: statefulset/stateful_set_utils.go:getPersistentVolumeClaimName. */
export function templateOfClaim(claim: WrittenObject, sets: readonly WrittenObject[]): TemplateClaim | undefined {
  const [, prefix, ordinal] = /^(.*)-(0|[1-9]\d*)$/.exec(claim.name) ?? [];
  const found = byPrefix(sets).get(`${claim.namespace}/${prefix}`);
  return found && { ...found, ordinal: Number(ordinal) };
}
