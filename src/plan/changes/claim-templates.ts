/** The differences between the claim templates of two versions of a set. */
import { isEqual } from '../../admission/equality';
import { sizeChange } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { PersistentVolumeClaim } from '../../manifest/objects';
import type { Subject } from '../../subject';

/** A template that both versions have. */
export interface KeptTemplate {
  readonly name: string;
  readonly before: PersistentVolumeClaim;
  readonly after: PersistentVolumeClaim;
}

export interface TemplateChanges {
  readonly added: readonly string[];
  readonly removed: readonly string[];
  readonly smaller: readonly KeptTemplate[];
  readonly larger: readonly KeptTemplate[];
  /** With changes other than the size, such as another class. */
  readonly other: readonly KeptTemplate[];
}

const templatesByName = ({ manifest }: Subject): ReadonlyMap<string, PersistentVolumeClaim> =>
  new Map(manifest.object.spec.volumeClaimTemplates?.map((template) => [objectName(template), template]));

const withoutSize = ({ metadata, spec }: PersistentVolumeClaim): JsonObject => ({
  metadata,
  spec: { ...spec, resources: {} },
});

export function templateChanges(oldSet: Subject, newSet: Subject): TemplateChanges {
  const oldTemplates = templatesByName(oldSet);
  const newTemplates = templatesByName(newSet);
  const added: string[] = [];
  const kept: KeptTemplate[] = [];
  for (const [name, after] of newTemplates) {
    const before = oldTemplates.get(name);
    if (before === undefined) added.push(name);
    else kept.push({ name, before, after });
  }
  return {
    added,
    removed: [...oldTemplates.keys()].filter((name) => !newTemplates.has(name)),
    smaller: kept.filter(({ before, after }) => sizeChange(before, after) < 0n),
    larger: kept.filter(({ before, after }) => sizeChange(before, after) > 0n),
    other: kept.filter(
      ({ before, after }) => !isEqual(withoutSize(before), withoutSize(after), 'PersistentVolumeClaim'),
    ),
  };
}
