/** Accounts for each claim that the old pods of any workload write to: the new pods mount it, or it is named. */
import { runsToCompletion } from '../../../prove/rules/pods';
import { podChangeOf } from '../../changes/pod-change';
import { ordinalsOf } from '../../controller/run';
import type { Consequence, Detail } from '../../report';
import { holdsData, isOfClaim, type Mount, mountsOf } from '../../storage/mounts';
import { continuesData } from '../../storage/workload-data';
import { claimsStay, detail, warning } from '../details';
import type { Change } from '../rule';

export function leftClaims(change: Change, others: readonly Consequence[]): Consequence[] {
  const { before, after } = podChangeOf(change) ?? {};
  if (before === undefined || after === undefined) return [];
  const { storage } = change.surroundings;
  const newMounts = mountsOf(after.manifest, storage.after);
  const oldMounts = mountsOf(before.manifest, storage.before);
  const isLeft = (mount: Mount) =>
    isOfClaim(mount) &&
    !mount.isReadOnly &&
    !newMounts.some((next) => continuesData(mount, next, after.namespace, storage.after));
  const deleted = storage.dataOf(change.applied)?.used.filter(({ losesData }) => losesData) ?? [];
  const named = new Set([
    ...others.flatMap(({ internal }) => internal?.claims ?? []),
    ...deleted.map(({ manifest }) => manifest.name),
  ]);
  const ordinals = 'before' in change ? ordinalsOf(change.before) : [];
  const details: Detail[] = [];
  for (const [{ claim, prefix, path }] of Map.groupBy(oldMounts.filter(isLeft), ({ data }) => data).values()) {
    const claims = claim === undefined ? ordinals.map((ordinal) => `${prefix}${ordinal}`) : [claim];
    if (claims.every((name) => named.has(name))) continue;
    const lack = `the new pods lack the data that the old ones wrote to ${path}: `;
    details.push(...claimsStay(claims, { prefix: lack, suffix: ' behind' }));
  }
  if (details.length === 0) return [];
  const left = warning('new-volume', [
    ...details,
    detail('first', 'copy the data, unless the program does not need them'),
  ]);
  const keepsNothing = !newMounts.some(holdsData) && !runsToCompletion(after);
  return [keepsNothing ? { ...left, headline: 'BREAKS', fails: true } : left];
}
