import type { Subject } from '../../subject';
import type { Consequence, Detail } from '../report';
import { ordinalsOf } from '../controller/run';
import type { CreatedSet } from '../changes/set-change';

/** The labelled lines of a consequence, and the names of pods and claims in them. */

export const detail = (label: string, ...lines: readonly string[]): Detail => ({ label, lines });

export const detailIf = (isSo: boolean, label: string, ...lines: readonly string[]): Detail[] =>
  isSo ? [detail(label, ...lines)] : [];

/** Longer lists are shortened to their first and last name. */
const MAX_LISTED = 5;

export const listed = (names: readonly string[]): string =>
  names.length <= MAX_LISTED ? names.join(', ') : `${names[0]} to ${names[names.length - 1]} (${names.length})`;

export const listPods = (name: string, ordinals: readonly number[]): string =>
  listed(ordinals.map((ordinal) => `${name}-${ordinal}`));

/** The names of the pods of a set, by default of all. */
export const podNames = (set: Subject, ordinals: readonly number[] = ordinalsOf(set)): string[] =>
  ordinals.map((ordinal) => `${set.name}-${ordinal}`);

/** Marks a detail that holds only while the Namespace exists (lifecycle/deleted-namespace.ts). */
export const unlessDeleted = (kept: Detail, ...ifDeleted: readonly string[]): Detail => ({
  ...kept,
  internal: { ifDeleted },
});

/** `data-db-0, data-db-1 stay`, between a prefix and a suffix. Empty without claims. */
export function claimsStay(claims: readonly string[], { label = 'claims', prefix = '', suffix = '' } = {}): Detail[] {
  if (claims.length === 0) return [];
  const subject = `${prefix}${listed(claims)}`;
  const [stay, are] = claims.length === 1 ? ['stays', 'is'] : ['stay', 'are'];
  const kept = detail(label, `${subject} ${stay}${suffix}`);
  return [{ ...kept, internal: { ifDeleted: [`${subject} ${are} deleted`], claims } }];
}

/** The names of all claims of these ordinals. */
export const ordinalClaims = (
  { name, after: { claims } }: Pick<CreatedSet, 'name' | 'after'>,
  ordinals: readonly number[],
): string[] => claims.flatMap((claim) => ordinals.map((ordinal) => `${claim.name}-${name}-${ordinal}`));

export const rejected = (details: readonly Detail[]): Consequence => ({
  rule: 'rejected',
  headline: 'REJECTED',
  fails: true,
  details,
});

/** A likely accident. The first detail is its cause. */
export const warning = (rule: Consequence['rule'], details: readonly Detail[]): Consequence => ({
  rule,
  headline: 'WARNING',
  fails: false,
  details,
});

/** A certain accident. */
export const breaks = (rule: Consequence['rule'], details: readonly Detail[]): Consequence => ({
  rule,
  headline: 'BREAKS',
  fails: true,
  details,
});

/** Completes "the backups that", for a retention in days. */
export const notNeededFor = (days: number): string =>
  days === 1 ? 'the last day does not need' : `the last ${days} days do not need`;
