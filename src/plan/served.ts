/**
 * Handles objects of removed API versions. Old objects were applied while their version was served, so they exist. If
 * the new manifest has the same version, the cluster must still serve it. Otherwise the new object is refused.
 */
import type { PlanError } from './report';
import type { Applier } from '../manifest/applier';
import type { Diagnostic, Sentence } from '../manifest/diagnostic';
import { NOT_RENDERED, REMOVED_API } from '../manifest/findings';
import type { WrittenManifests, WrittenObject } from '../manifest/objects';
import type { RemovedObject, RepeatedObject } from '../manifest/read';
import { withObjects } from '../manifest/successors';

export interface Read {
  readonly manifests: WrittenManifests;
  readonly diagnostics: readonly Diagnostic[];
  readonly removed?: readonly RemovedObject[];
  readonly repeated?: readonly RepeatedObject[];
  /** For a release of Helm: the definitions in the folder `crds` of its chart. */
  readonly crds?: readonly WrittenObject[];
  /** Absent if the tool is not known, and on the side that lacks the unit. */
  readonly applier?: Applier;
  /** Present if the chart of the new version refuses its values. The manifests are then those that stay. */
  readonly refused?: { readonly applier: Applier; readonly error: Sentence };
}

export interface Served {
  readonly old: WrittenManifests;
  readonly new: WrittenManifests;
  /** New objects that no server accepts, with the reason. */
  readonly unserved: ReadonlyMap<WrittenObject, PlanError>;
  readonly diagnostics: readonly Diagnostic[];
}

const identityOf = ({ apiVersion, object: { kind, namespace, name } }: RemovedObject): string =>
  JSON.stringify([apiVersion, kind, namespace, name]);

export function served(old: Read, written: Read): Served {
  const [before, after] = [old.removed ?? [], written.removed ?? []];
  const running = new Set(before.map(identityOf));
  const unserved = after.filter((each) => !running.has(identityOf(each)));
  return {
    old: withObjects(old.manifests, before),
    new: withObjects(written.manifests, after),
    unserved: new Map(unserved.map(({ object, apiVersion }) => [object, notServed(object.kind, apiVersion)])),
    // Refusals are reported with their objects, and all others as warnings.
    diagnostics: [
      ...unreadBefore(old.diagnostics, written.diagnostics),
      ...written.diagnostics.filter(({ rule }) => rule !== REMOVED_API),
      ...after
        .filter((each) => !unserved.includes(each))
        .map(({ diagnostic }) => ({ ...diagnostic, severity: 'warning' as const })),
    ],
  };
}

/** Mistakes that make a whole document or file unreadable. */
const UNREADABLE = ['syntax', 'encoding', 'limit', 'unread', 'not-an-object', 'template'].map(
  (name) => `manifest/${name}`,
);

/** Questions about old manifests that cannot be read. If the new ones have the same mistake, it is reported there. */
const unreadBefore = (old: readonly Diagnostic[], written: readonly Diagnostic[]): Diagnostic[] =>
  old
    .filter(
      ({ rule, message }) =>
        UNREADABLE.includes(rule) && !written.some((each) => each.rule === rule && each.message === message),
    )
    .map((each) => ({
      ...each,
      rule: NOT_RENDERED,
      severity: 'question',
      message: `the old manifests cannot be read, so a running set can be missing: ${each.message}`,
      advice: 'give them as they were applied, or as kubectl get -o yaml prints them',
    }));

/** kubectl's own message. */
const notServed = (kind: string, apiVersion: string): PlanError => ({
  field: 'apiVersion',
  reason: 'NotFound',
  message: `no matches for kind "${kind}" in version "${apiVersion}"`,
});
