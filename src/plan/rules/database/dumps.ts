/** A change of the dumps that a `StatefulDatabase` writes to a bucket, or of the Job that fills it. */
import { type BucketDumps, type InitialSource, readBucketDumps, readInitialSource } from '../../../subject/dumps';
import { helperPods, type PodGroup } from '../../../subject/pod-groups';
import { findResult } from '../../apply/neighbours';
import type { Edit } from '../../changes/own-database';
import type { CreatedSet } from '../../changes/set-change';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, notNeededFor, warning } from '../details';
import { ruleFor } from '../rule';

/** Without the Jobs that have left the manifests, and only wait until somebody prunes them. */
export function writtenHelpers({ after, namespace, surroundings }: Edit | CreatedSet): PodGroup[] {
  return helperPods(after, surroundings.after).filter(
    ({ written }) => findResult(surroundings.results, written.kind, namespace, written.name)?.after !== undefined,
  );
}

export const dumps = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const before = readBucketDumps(helperPods(change.before, change.surroundings.before));
  const after = readBucketDumps(writtenHelpers(change));
  if (after === undefined) return undefined;
  const details = before === undefined ? [] : describeMove(before, after);
  const hasDumpsThere = before === undefined ? hadObjectStore(change) : before.place === after.place;
  if (hasDumpsThere && Number(after.retention) < Number(before?.retention ?? Infinity)) {
    const text = `the next backup deletes the dumps in ${after.place} that ${notNeededFor(Number(after.retention))}`;
    return warning('dumps', [detail('expires', text), ...details]);
  }
  return details.length === 0 ? undefined : { rule: 'dumps', headline: 'CHANGES', fails: false, details };
});

/** Its Secret hides whether it is the same store. */
function hadObjectStore({ before, surroundings }: Edit): boolean {
  const backup = helperPods(before, surroundings.before).find(({ role }) => role === 'backup');
  return backup?.spec.containers.some(({ name }) => name === 'upload') ?? false;
}

function describeMove(before: BucketDumps, after: BucketDumps): Detail[] {
  const hasOtherPassphrase = before.encryption !== undefined && before.encryption !== after.encryption;
  return [
    ...detailIf(before.place !== after.place, 'stays', `the dumps in ${before.place}, which no longer expire`),
    ...detailIf(hasOtherPassphrase, 'keep', `the passphrase in the Secret ${before.encryption}: earlier dumps need it`),
  ];
}

export const initialData = ruleFor(['created', 'updated', 'unchanged'], (change): Consequence | undefined => {
  const source = readInitialSource(writtenHelpers(change));
  if (source === undefined) return undefined;
  const origin = detail('starts', `from ${source.description}`);
  if (change.kind === 'created') {
    return { rule: 'initial-data', headline: 'CHANGES', fails: false, details: [origin, ...adviseImport(source)] };
  }
  const earlier = readInitialSource(helperPods(change.before, change.surroundings.before));
  if (earlier?.description === source.description) return undefined;
  return warning('initial-data', [
    detail('restore', `${source.description} is loaded only if the database is empty`),
    detail('instead', 'to replace data, add a second database with this initialData'),
    ...adviseImport(source),
  ]);
});

const adviseImport = ({ kind }: InitialSource): Detail[] =>
  detailIf(kind === 'server', 'first', 'stop the writes to that server: the import copies no later ones');
