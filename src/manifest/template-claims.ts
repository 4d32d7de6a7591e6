/** The claims that the controller creates from the templates of a set, which manifests may also have as objects. */
import type { JsonObject, WrittenObject } from './objects';
import { perObject } from './per-object';
import { list, object, text } from './values';

export interface TemplateClaim {
  readonly set: WrittenObject;
  readonly template: JsonObject;
  readonly ordinal: number;
}

/** statefulset/stateful_set_utils.go:getPersistentVolumeClaimName, after the namespace and a slash. */
const CLAIM_NAME = /^(.*)-(0|[1-9]\d*)$/;

const prefixOf = ({ namespace, name }: WrittenObject, template: JsonObject): string =>
  `${namespace}/${text(object(template, 'metadata'), 'name')}-${name}`;

/** Whether the controller creates a claim, given as `NAMESPACE/NAME`, from a template. */
export function claimsFrom(set: WrittenObject, template: JsonObject): (claim: string) => boolean {
  const prefix = prefixOf(set, template);
  return (claim) => claim.startsWith(prefix) && CLAIM_NAME.exec(claim)?.[1] === prefix;
}

const byPrefix = perObject(
  (sets: readonly WrittenObject[]) =>
    new Map(
      sets.flatMap((set) =>
        list(object(set.raw, 'spec'), 'volumeClaimTemplates').map(
          (template): [string, Omit<TemplateClaim, 'ordinal'>] => [prefixOf(set, template), { set, template }],
        ),
      ),
    ),
);

export function templateOfClaim(claim: WrittenObject, sets: readonly WrittenObject[]): TemplateClaim | undefined {
  const [, prefix, ordinal] = CLAIM_NAME.exec(`${claim.namespace}/${claim.name}`) ?? [];
  const found = byPrefix(sets).get(prefix);
  return found && { ...found, ordinal: Number(ordinal) };
}
