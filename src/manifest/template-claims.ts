/** The claims that the controller creates from the templates of a set, which manifests may also have as objects. */
import type { PersistentVolumeClaim } from './api/types';
import type { JsonObject } from './json';
import { objectName } from './metadata';
import type { WrittenObject } from './objects';
import { perObject } from './per-object';
import { claimTemplates } from './workloads';

export interface TemplateClaim {
  readonly set: WrittenObject;
  readonly template: PersistentVolumeClaim;
  readonly ordinal: number;
}

/** statefulset/stateful_set_utils.go:getPersistentVolumeClaimName, after the namespace and a slash. */
const CLAIM_NAME = /^(.*)-(0|[1-9]\d*)$/;

const claimPrefix = ({ namespace, name }: WrittenObject, template: JsonObject): string =>
  `${namespace}/${objectName(template)}-${name}`;

/** Whether the controller creates a claim, given as `NAMESPACE/NAME`, from a template. */
export function claimsFrom(set: WrittenObject, template: JsonObject): (claim: string) => boolean {
  const prefix = claimPrefix(set, template);
  return (claim) => claim.startsWith(prefix) && CLAIM_NAME.exec(claim)?.[1] === prefix;
}

const byPrefix = perObject((sets: readonly WrittenObject[]) => {
  const templates = new Map<string, Omit<TemplateClaim, 'ordinal'>>();
  for (const set of sets) {
    for (const template of claimTemplates(set.raw)) templates.set(claimPrefix(set, template), { set, template });
  }
  return templates;
});

export function templateOfClaim(claim: WrittenObject, sets: readonly WrittenObject[]): TemplateClaim | undefined {
  const [, prefix, ordinal] = CLAIM_NAME.exec(`${claim.namespace}/${claim.name}`) ?? [];
  const found = byPrefix(sets).get(prefix);
  return found && { ...found, ordinal: Number(ordinal) };
}
