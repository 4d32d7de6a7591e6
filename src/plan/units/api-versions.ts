/**
 * Handles objects of removed API versions. Old objects were applied while their version was served, so they exist. If
 * the new manifest has the same version, the cluster must still serve it. Otherwise the new object is refused.
 */
import type { PlanError } from '../report';
import type { UnitVersion } from './unit';
import type { Diagnostic } from '../../manifest/diagnostic';
import { NOT_RENDERED, REMOVED_API } from '../../manifest/findings';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import type { RemovedObject } from '../../manifest/read';
import { withObjects } from '../../manifest/successors';

export interface Served {
  readonly before: WrittenManifests;
  readonly after: WrittenManifests;
  /** New objects that no server accepts, with the reason. */
  readonly unserved: ReadonlyMap<WrittenObject, PlanError>;
  readonly diagnostics: readonly Diagnostic[];
}

const versionedKey = ({ apiVersion, object: { kind, namespace, name } }: RemovedObject): string =>
  JSON.stringify([apiVersion, kind, namespace, name]);

export function resolveApiVersions(before: UnitVersion, after: UnitVersion): Served {
  const removedBefore = before.removed ?? [];
  const removedAfter = after.removed ?? [];
  const running = new Set(removedBefore.map(versionedKey));
  const unserved = new Map<WrittenObject, PlanError>();
  const diagnostics = [
    ...unreadBefore(before.diagnostics, after.diagnostics),
    ...after.diagnostics.filter(({ rule }) => rule !== REMOVED_API),
  ];
  for (const removed of removedAfter) {
    const { object, apiVersion, diagnostic } = removed;
    if (running.has(versionedKey(removed))) diagnostics.push({ ...diagnostic, severity: 'warning' });
    else unserved.set(object, notServed(object.kind, apiVersion));
  }
  return {
    before: withObjects(before.manifests, removedBefore),
    after: withObjects(after.manifests, removedAfter),
    unserved,
    diagnostics,
  };
}

/** Mistakes that make a whole document or file unreadable. */
const UNREADABLE = ['syntax', 'encoding', 'limit', 'unread', 'not-an-object', 'template'].map(
  (name) => `manifest/${name}`,
);

/** Questions about old manifests that cannot be read. If the new ones have the same mistake, it is reported there. */
const unreadBefore = (before: readonly Diagnostic[], after: readonly Diagnostic[]): Diagnostic[] =>
  before
    .filter(
      ({ rule, message }) =>
        UNREADABLE.includes(rule) &&
        !after.some((diagnostic) => diagnostic.rule === rule && diagnostic.message === message),
    )
    .map((diagnostic) => ({
      ...diagnostic,
      rule: NOT_RENDERED,
      severity: 'question',
      message: `the old manifests cannot be read, so a running StatefulSet can be missing: ${diagnostic.message}`,
      advice: 'give them as they were applied, or as kubectl get -o yaml prints them',
    }));

/** kubectl's own message. */
const notServed = (kind: string, apiVersion: string): PlanError => ({
  field: 'apiVersion',
  reason: 'NotFound',
  message: `no matches for kind "${kind}" in version "${apiVersion}"`,
});
