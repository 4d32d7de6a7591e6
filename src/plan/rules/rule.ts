/** The forms of a rule: for StatefulSets, for other objects, and for the servers in either. */
import { podSpec } from '../../manifest/workloads';
import { deploymentServers, hasClaimVolume, type ServerChange } from '../changes/server-change';
import type { ObjectChange } from '../changes/object-change';
import type { Consequence } from '../report';
import type { Run } from '../controller/run';
import type { SetChange } from '../changes/set-change';

export type Change = SetChange | ObjectChange;

/** Looks at the change of one object, and returns the consequences that it finds. */
export type Rule = (change: Change) => Consequence | readonly Consequence[] | undefined;

type Kind = SetChange['kind'];
type ChangeOf<K extends Kind> = Extract<SetChange, { readonly kind: K }>;

/** The kinds of changes of a set that runs already. */
export const EXISTING = ['updated', 'unchanged', 'refused', 'removed'] as const;

type SingleRule = (change: Change) => Consequence | undefined;

const isOf = <K extends Kind>(change: Change, kinds: readonly K[]): change is ChangeOf<K> =>
  kinds.some((kind) => kind === change.kind);

/** A rule about these kinds of changes of a StatefulSet. */
export const ruleFor =
  <K extends Kind>(kinds: readonly K[], check: (change: ChangeOf<K>) => Consequence | undefined): SingleRule =>
  (change) =>
    isOf(change, kinds) ? check(change) : undefined;

const hasRun = <C extends SetChange>(change: C): change is C & { readonly run: Run } =>
  'run' in change && change.run !== undefined;

/** A rule about what the controller does. It is skipped for sets with more ordinals than the model holds. */
export const ruleForRun = <K extends Kind>(
  kinds: readonly K[],
  check: (change: ChangeOf<K> & { readonly run: Run }) => Consequence | undefined,
): SingleRule => ruleFor(kinds, (change) => (hasRun(change) ? check(change) : undefined));

/** A rule about objects other than StatefulSets. */
export const objectRule =
  (check: (change: ObjectChange) => ReturnType<Rule>): Rule =>
  (change) =>
    change.kind === 'other' ? check(change) : undefined;

/** A rule about the data of servers, in StatefulSets with these kinds of changes, and in Deployments with a claim. */
export function serverRule(
  kinds: readonly ('updated' | 'unchanged')[],
  check: (change: ServerChange) => Consequence | undefined,
): SingleRule {
  return (change) => {
    if (isOf(change, kinds)) return check({ ...change, set: change });
    if (change.kind !== 'other') return undefined;
    const servers = deploymentServers(change);
    return servers && hasClaimVolume(podSpec(servers.before.manifest.raw)) ? check(servers) : undefined;
  };
}
