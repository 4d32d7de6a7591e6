/** The differences between the claim templates of two versions of a set. */
import { isEqual } from '../admission/equality';
import type { JsonObject } from '../manifest/objects';
import { quantityOf } from '../manifest/quantity';
import { list, object, text } from '../manifest/values';
import type { Subject } from '../subject';

/** A template that both versions have. */
export interface KeptTemplate {
  readonly name: string;
  readonly old: JsonObject;
  readonly new: JsonObject;
}

export interface TemplateChanges {
  readonly added: readonly string[];
  readonly removed: readonly string[];
  readonly smaller: readonly KeptTemplate[];
  readonly larger: readonly KeptTemplate[];
  /** With changes other than the size, such as another class. */
  readonly other: readonly KeptTemplate[];
}

export const sizeOf = (template: JsonObject): string =>
  String(object(object(object(template, 'spec'), 'resources'), 'requests').storage ?? 0);

const templatesOf = ({ manifest: { raw } }: Subject): ReadonlyMap<string, JsonObject> =>
  new Map(
    list(object(raw, 'spec'), 'volumeClaimTemplates').map((each) => [text(object(each, 'metadata'), 'name'), each]),
  );

const withoutSize = ({ metadata, ...template }: JsonObject): JsonObject => ({
  metadata,
  spec: { ...object(template, 'spec'), resources: {} },
});

export function templateChanges(old: Subject, wanted: Subject): TemplateChanges {
  const [before, after] = [old, wanted].map(templatesOf);
  const kept = [...after].flatMap(([name, now]) =>
    before.has(name) ? [{ name, old: before.get(name)!, new: now }] : [],
  );
  const growth = (each: KeptTemplate): bigint =>
    quantityOf(sizeOf(each.new)).nanos - quantityOf(sizeOf(each.old)).nanos;
  return {
    added: [...after.keys()].filter((name) => !before.has(name)),
    removed: [...before.keys()].filter((name) => !after.has(name)),
    smaller: kept.filter((each) => growth(each) < 0n),
    larger: kept.filter((each) => growth(each) > 0n),
    other: kept.filter((each) => !isEqual(withoutSize(each.old), withoutSize(each.new), 'PersistentVolumeClaim')),
  };
}
