/** Objects that are deleted: because the new manifests lack them (tools/), or with their Namespace. */
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import type { Applied } from '../apply/applied';
import type { Sync } from '../tools';
import type { Deletion } from '../tools/fate';

export interface Pruned {
  /** The removed Namespace of the object, which is deleted with all that is in it. */
  readonly namespaceOf: (object: WrittenObject) => Applied | undefined;
  /** The deletion of the object's Namespace, or else of the object itself. */
  readonly deletionOf: (applied: Applied) => Deletion | undefined;
  readonly isPruned: (applied: Applied) => boolean;
}

export function prunedIn({ results, fateOf }: Sync): Pruned {
  const namespaces = new Map<string, Applied>();
  for (const applied of results) {
    const { before } = applied;
    if (before && isKind(before, 'Namespace') && fateOf(applied)?.isDeleted) namespaces.set(before.name, applied);
  }
  const namespaceOf = ({ namespace }: WrittenObject): Applied | undefined => namespaces.get(namespace);
  const deletionOf = (applied: Applied): Deletion | undefined => {
    const fate = fateOf(namespaceOf((applied.before ?? applied.after)!) ?? applied);
    return fate?.isDeleted ? fate : undefined;
  };
  return { namespaceOf, deletionOf, isPruned: (applied) => deletionOf(applied) !== undefined };
}
