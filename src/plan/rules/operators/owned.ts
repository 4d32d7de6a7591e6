/** The data that go with a custom resource when it is deleted, by whichever tool. */
import type { WrittenObject } from '../../../manifest/objects';
import { claimGroupsOf, resourceOf } from '../../../operators';
import type { ClaimGroup, Rows } from '../../../operators/resource';
import { listed } from '../details';
import { classRetains } from '../../storage/volumes';

export interface Owned {
  /** Claims that are deleted with their data. */
  readonly lost: readonly string[];
  /** Claims that are deleted, while their class retains the volumes. */
  readonly released: readonly string[];
  /** Claims that stay. */
  readonly kept: readonly string[];
  /** The loss in words, such as `its claims db-1, db-2 are deleted with their data`. Absent if no data are lost. */
  readonly loss?: string;
}

/** Undefined if src/operators does not know the kind. */
export function ownedBy(object: WrittenObject, storageClasses: readonly WrittenObject[]): Owned | undefined {
  const resource = resourceOf(object);
  if (resource === undefined) return undefined;
  const groups = claimGroupsOf(resource, object.raw);
  const owned = claimFates(resource, groups, (group) => group.isDeletedWithObject, storageClasses);
  const contents = resource.contents?.of(object.raw);
  return contents === undefined ? owned : { ...owned, loss: `${contents} is deleted with its data` };
}

export function claimFates(
  resource: Rows,
  groups: readonly ClaimGroup[],
  isDeleted: (group: ClaimGroup) => boolean,
  storageClasses: readonly WrittenObject[],
): Owned {
  const isRetained = ({ storageClass }: ClaimGroup): boolean => classRetains(storageClass, storageClasses);
  const namesIf = (holds: (group: ClaimGroup) => boolean): string[] =>
    groups.filter(holds).flatMap(({ names }) => names);
  const lost = namesIf((group) => isDeleted(group) && !isRetained(group));
  const deleted = lost.length > 1 ? 'are deleted with their data' : 'is deleted with its data';
  return {
    lost,
    released: namesIf((group) => isDeleted(group) && isRetained(group)),
    kept: namesIf((group) => !isDeleted(group)),
    ...(lost.length > 0 && { loss: `${claimsText(resource, lost)} ${deleted}` }),
  };
}

/** `its claims db-1, db-2` */
export function claimsText({ claims }: Rows, names: readonly string[]): string {
  const noun = names.length > 1 ? 'its PVCs' : 'its PVC';
  return claims?.areExamples ? `${noun} (such as ${listed(names)})` : `${noun} ${listed(names)}`;
}
