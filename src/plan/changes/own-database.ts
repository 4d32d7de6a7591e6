/** Questions about both versions of a `StatefulDatabase`. */
import { releasedFacts } from './released-databases';
import type { ServerChange } from './server-change';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { versionOf } from '../../images/reference';
import { perObject } from '../../manifest/per-object';
import type { Subject } from '../../subject';
import type { Pods } from '../../subject/pods';
import {
  type DatabaseFacts,
  databaseOf,
  hasCertificate,
  hasIssuedCertificate,
  ownEngineOf,
} from '../../subject/database';

export type Edit = UpdatedSet | UnchangedSet;

/** Whether `tlsSecretName` is added or removed. */
export const switchesCertificates = ({ before, after }: ServerChange): boolean =>
  ownEngineOf(after) !== undefined && hasCertificate(before) !== hasCertificate(after);

/** Whether the members beyond a lower number of replicas leave their cluster without a step by hand. */
export function shrinksTo(set: Subject, from: number, to: number): boolean {
  const leaving = databaseOf(set)?.leaving;
  return to > 0 && to < from && (leaving === 'any' || (leaving === 'minority' && 2 * to > from));
}

/** Whether the pods of a set upgrade the data that a server of this image has written. */
export const upgradesDataOf = (set: Pods, image: string): boolean =>
  databaseOf(set)?.upgradesFrom === String(versionOf(image)?.[0]);

const NO_FACTS: DatabaseFacts = { databases: [], fixedOptions: [], joiningSteps: [] };

/** Both are empty if the new set is no `StatefulDatabase`. */
export const databaseFacts = perObject((edit: Edit): { before: DatabaseFacts; after: DatabaseFacts } => {
  const after = databaseOf(edit.after);
  if (after === undefined) return { before: NO_FACTS, after: NO_FACTS };
  return { before: databaseOf(edit.before) ?? releasedFacts(edit), after };
});

/** Whether servers without a certificate get one that their database issues. */
export const getsIssuedCertificate = ({ before, after }: ServerChange): boolean =>
  !hasCertificate(before) && hasIssuedCertificate(after);

/** Whether the servers change between a certificate that their database issues and another one. */
export const switchesIssuer = ({ before, after }: ServerChange): boolean =>
  [before, after].every(hasCertificate) && hasIssuedCertificate(before) !== hasIssuedCertificate(after);
