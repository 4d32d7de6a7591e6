import type { JsonObject } from '../../manifest/objects';
import { list, podOf } from '../../manifest/values';
import type { Consequence, Detail } from '../report';
import type { Run } from '../run';
import type { CreatedSet, SetChange } from '../set-change';

/** Looks at one set and returns a consequence that the change has for it, if it has this one. */
export type Rule = (change: SetChange) => Consequence | undefined;

type Kind = SetChange['kind'];
type ChangeOf<K extends Kind> = Extract<SetChange, { readonly kind: K }>;

/** The kinds of changes of a set that runs already. */
export const EXISTING = ['updated', 'unchanged', 'refused', 'removed'] as const;

const isOf = <K extends Kind>(change: SetChange, kinds: readonly K[]): change is ChangeOf<K> =>
  (kinds as readonly Kind[]).includes(change.kind);

/** A rule about these kinds of changes (set-change.ts). */
export const ruleFor =
  <K extends Kind>(kinds: readonly K[], check: (change: ChangeOf<K>) => Consequence | undefined): Rule =>
  (change) =>
    isOf(change, kinds) ? check(change) : undefined;

const hasRun = <C extends SetChange>(change: C): change is C & { readonly run: Run } =>
  'run' in change && change.run !== undefined;

/** A rule about what the controller does. It is skipped for sets with more ordinals than the model holds. */
export const ruleForRun = <K extends Kind>(
  kinds: readonly K[],
  check: (change: ChangeOf<K> & { readonly run: Run }) => Consequence | undefined,
): Rule => ruleFor(kinds, (change) => (hasRun(change) ? check(change) : undefined));

export const detail = (label: string, ...lines: readonly string[]): Detail => ({ label, lines });

export const detailIf = (isSo: boolean, label: string, ...lines: readonly string[]): Detail[] =>
  isSo ? [detail(label, ...lines)] : [];

export const containerObjects = (set: JsonObject | undefined): readonly JsonObject[] => list(podOf(set), 'containers');

/** Longer lists are shortened to their first and last name. */
const MOST_LISTED = 5;

export const podNames = (name: string, ordinals: readonly number[]): string =>
  listed(ordinals.map((each) => `${name}-${each}`));

export const listed = (names: readonly string[]): string =>
  names.length <= MOST_LISTED ? names.join(', ') : `${names[0]} to ${names[names.length - 1]} (${names.length})`;

/** `data-db-0, data-db-1 stay` */
export const stay = (claims: readonly string[]): string =>
  `${listed(claims)} ${claims.length === 1 ? 'stays' : 'stay'}`;

/** The names of all claims of these ordinals. */
export const claimNames = (
  { name, new: { claims } }: Pick<CreatedSet, 'name' | 'new'>,
  ordinals: readonly number[],
): string[] => claims.flatMap((claim) => ordinals.map((ordinal) => `${claim.name}-${name}-${ordinal}`));
