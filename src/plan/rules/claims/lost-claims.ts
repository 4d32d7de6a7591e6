/** Data that are deleted, or that a workload does not find any more. */
import type { ObjectChange } from '../../changes/object-change';
import { unique } from '../../../manifest/grouped';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { databaseName, readTemplate } from '../../../subject/pod-groups';
import { type Applied, isSet } from '../../apply/applied';
import { deletionCause, lossBy, waysToKeep, waysToKeepNamespace } from '../lifecycle/deletion';
import { otherVolume } from './new-volume';
import type { Consequence } from '../../report';
import { claimsStay, detail, detailIf, listed } from '../details';
import type { Storage } from '../../storage';
import type { Claim, Replacement, WorkloadData } from '../../storage/workload-data';
import type { Mount } from '../../storage/mounts';
import type { Change } from '../rule';

const manifestsOf = (claims: readonly Claim[]): WrittenObject[] => claims.map(({ manifest }) => manifest);

const namesOf = (claims: readonly Claim[]): string[] => unique(claims.map(({ manifest }) => manifest.name));

const deletedText = (claims: readonly Claim[]): string =>
  `${listed(namesOf(claims))} ${claims.length > 1 ? 'are deleted with their data' : 'is deleted with its data'}`;

/**
 * The object on which a loss is reported: the removed Namespace; or the workload that goes on; or, for a StatefulSet,
 * the claim.
 */
function reportedOn({ workload, successor }: WorkloadData): Applied | undefined {
  return [successor, workload].find((applied) => applied !== undefined && !isSet(applied));
}

const reportedBy = perObject(({ workloads }: Storage) => Map.groupBy(workloads, reportedOn));

/** The object whose row has the replaced volumes of a workload. */
const emptiedOn = (data: WorkloadData): Applied | undefined => reportedOn(data) ?? data.successor;

const emptiedBy = perObject(({ workloads }: Storage) => Map.groupBy(workloads, emptiedOn));

/**
 * The replacements that `emptied` reports. Between StatefulSets, `renamedSet` has the claim templates, and `newVolume`
 * has the PVCs that an updated StatefulSet leaves behind.
 */
export function reportedReplacements(data: WorkloadData): readonly Replacement[] {
  if (reportedOn(data) !== undefined) return data.replaced;
  const isRenamed = data.successor !== data.workload;
  return data.replaced.filter(({ before, claim }) => claim?.losesData || (isRenamed && before.claim !== undefined));
}

/** Another volume, or another folder, is mounted in the place of a claim. */
export function emptied({ applied, surroundings: { storage } }: Change): Consequence | undefined {
  const own = emptiedBy(storage).get(applied) ?? [];
  const all = own.flatMap(reportedReplacements).filter((replacement) => !isMoveToBucket(applied, replacement));
  const replaced = all.filter(({ mayBeCopy }) => !mayBeCopy);
  if (all.length === 0) return undefined;
  if (replaced.length === 0)
    return otherVolume(
      all.map(replacementText),
      all.flatMap((replacement) => replacement.before.claim ?? []),
    );
  const [{ before, after }] = replaced;
  const claims = [...new Set(replaced.flatMap(({ claim }) => claim ?? []))];
  const lost = claims.filter(({ losesData }) => losesData);
  const kept = claims.filter(({ losesData }) => !losesData);
  const isMoved = before.data === after.data;
  const deletion = lost.length > 0 ? storage.pruned.deletionOf(lost[0].applied) : undefined;

  const details = [detail('data', ...unique(all.map(replacementText)))];
  if (deletion) details.push(detail('deleted', lossBy(deletion, deletedText(lost))), ...deletionCause(deletion));
  if (!isMoved) details.push(...claimsStay(namesOf(kept), { suffix: ' behind' }));
  const advice = isMoved ? 'move the data there, or keep the old subPath' : 'copy the data, or keep the old PVC';
  details.push(detail('first', advice));
  if (deletion?.cause) details.push(...waysToKeep(deletion, manifestsOf(lost)));
  const internal = { claims: all.flatMap((replacement) => replacement.before.claim ?? []) };
  if (lost.length > 0) return { rule: 'data-loss', headline: 'DATA LOSS', fails: true, details, internal };
  return { rule: 'new-volume', headline: 'BREAKS', fails: true, details, internal };
}

/** The dumps of a `StatefulDatabase` now only pass through their pod. That harms nothing while the old claim stays. */
function isMoveToBucket({ after: workload }: Applied, { after, claim }: Replacement): boolean {
  if (workload?.kind !== 'CronJob' || databaseName(readTemplate(workload)) === '') return false;
  return after.claim === undefined && !claim?.losesData;
}

function replacementText({ before, after, mayBeCopy, isExisting }: Replacement): string {
  const name = before.claim ?? `${before.prefix!}0`;
  if (before.data === after.data) {
    const part = ({ folder }: Mount) => (folder === '' ? 'the whole volume' : `directory ${folder}`);
    return `${before.path} shows ${part(after)} of ${name}, not ${part(before)} any more`;
  }
  return `${after.path} shows ${sourceText(after, mayBeCopy || isExisting)}, not the data of ${name}`;
}

function sourceText({ claim, data, prefix }: Mount, exists: boolean): string {
  if (claim !== undefined) return exists ? `PVC ${claim}` : `the new PVC ${claim}`;
  if (prefix !== undefined) return 'a new volume for each replica';
  return data ?? 'an empty directory that ends with each pod';
}

/** Claims that go, in the most useful place: on their Namespace, on their workload, or on themselves. */
export function lostClaims({ applied, storage }: ObjectChange): Consequence | undefined {
  const lost = lostBy(storage).get(applied) ?? [];
  if (lost.length === 0) return undefined;
  const deletion = storage.pruned.deletionOf(lost[0].applied)!;
  const namespace = storage.pruned.namespaceOf(lost[0].manifest);
  const missing = (reportedBy(storage).get(applied) ?? []).flatMap((data) => data.missing);
  return {
    rule: 'data-loss',
    headline: 'DATA LOSS',
    fails: true,
    details: [
      detail('data', lossBy(deletion, deletedText(lost))),
      ...deletionCause(deletion),
      ...detailIf(missing.length > 0, 'stuck', `the next pod that starts waits for ${listed(namesOf(missing))}`),
      ...(namespace === undefined
        ? waysToKeep(deletion, manifestsOf(lost))
        : waysToKeepNamespace(deletion, namespace.before!)),
    ],
  };
}

/** The deleted claims that pods still name. A Deployment has the row for its own; for a set, each claim has it. */
function awaitedClaims(applied: Applied, storage: Storage): Claim[] {
  const claim = storage.claimOf(applied);
  if (claim === undefined) return (reportedBy(storage).get(applied) ?? []).flatMap((data) => data.missing);
  const sets = storage.usersOf(claim).filter((data) => reportedOn(data) === undefined);
  return sets.some((data) => data.missing.includes(claim)) ? [claim] : [];
}

/** A claim whose volume stays is pruned, and pods still ask for it. */
export function missingClaims({ applied, storage }: ObjectChange): Consequence | undefined {
  const missing = awaitedClaims(applied, storage).filter(({ losesData }) => !losesData);
  if (missing.length === 0) return undefined;
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', `the next pod that starts waits for ${listed(namesOf(missing))}, once that is pruned`),
      detail('instead', 'keep the PVC, or remove it from the volumes of the pods'),
    ],
  };
}

const lostBy = perObject((storage: Storage) =>
  Map.groupBy(
    storage.claims.filter(({ losesData }) => losesData),
    (claim) => ownerOf(claim, storage),
  ),
);

function ownerOf(claim: Claim, { pruned, usersOf }: Storage): Applied | undefined {
  const workloads = usersOf(claim);
  // `emptied` reports this claim.
  if (workloads.some((data) => data.replaced.some((replacement) => replacement.claim === claim))) return undefined;
  const namespace = pruned.namespaceOf(claim.manifest);
  if (namespace !== undefined) return namespace;
  const users = workloads.filter(({ left }) => left.includes(claim));
  return users.map(reportedOn).find((applied) => applied !== undefined) ?? claim.applied;
}
