/** Decides whether a tool uninstalls a unit as a whole. The removal of its applier depends on all of its ancestors. */
import { ACTOR, ownerOf, titleOf, withReason } from './names';
import { controllerOf, decide, type Decision } from './table';
import type { Applier } from '../../manifest/applier';
import type { Sentence } from '../../manifest/diagnostic';

/** Each object is deleted unless a row of the event `uninstalled` keeps it. */
export interface Uninstall {
  readonly kind: 'uninstall';
  readonly cause: Sentence;
  readonly advice?: Sentence;
}

/** The repository no longer declares the applier, and all of its objects stay. */
export interface Abandonment {
  readonly kind: 'abandonment';
  readonly because: Sentence;
  readonly unless?: Sentence;
}

export type Removal = Uninstall | Abandonment;

/** The version of an applier after the change. */
export type Latest = (applier: Applier) => Applier;

/** Undefined if the applier goes on with the same objects. */
export function removalOf(before: Applier, after: Applier | undefined, latest: Latest): Removal | undefined {
  const fate = fateOfApplier(before, latest);
  if (fate?.kind === 'uninstall') return afterDeletion(before, fate.cause);
  if (before.isRemoved) return fate;
  const decision = after && decide('reconfigured', controllerOf(after), { applier: after, former: before });
  return decision?.effect === 'uninstalls' ? uninstall(before, decision.reason, decision) : undefined;
}

export function uninstall(applier: Applier, why: string, { advice }: { readonly advice?: string }): Uninstall {
  const cause =
    applier.release === undefined
      ? `${ACTOR[applier.tool]} deletes the objects of ${ownerOf(applier)}: ${why}`
      : `${applier.tool === 'Helm' ? 'helmfile' : 'Flux'} uninstalls ${ownerOf(applier)}: ${why}`;
  return { kind: 'uninstall', cause, advice };
}

function afterDeletion(applier: Applier, why: string): Removal | undefined {
  const decision = decide('removed', controllerOf(applier), { applier });
  if (decision?.effect !== 'leaves') return decision && uninstall(applier, why, decision);
  const because =
    applier.tool === 'Helm'
      ? `helmfile does not uninstall ${ownerOf(applier)}, which it no longer lists; installed: false does`
      : withReason(`the removal of ${titleOf(applier)} deletes no objects`, decision.reason);
  return applier.isRemoved && { kind: 'abandonment', because };
}

/** Whether the applier's own object is deleted. Without a known parent, it is deleted once it is removed. */
function fateOfApplier(applier: Applier, latest: Latest): Removal | undefined {
  const { parent, isRemoved, object: live } = applier;
  const removed = { kind: 'uninstall', cause: `${titleOf(applier)} is removed` } as const;
  if (parent === undefined) return isRemoved && removed;
  const above = removalOf(parent, parent.isRemoved ? undefined : latest(parent), latest);
  if (above?.kind === 'abandonment') return above;
  if (above === undefined && !isRemoved) return undefined;
  const decision: Decision<'dropped' | 'uninstalled'> =
    above === undefined
      ? decide('dropped', controllerOf(parent), { live, applier: latest(parent) })!
      : decide('uninstalled', controllerOf(parent), { live, applier: parent })!;
  if (decision.effect === 'deletes') {
    return isRemoved ? removed : { ...removed, cause: `${titleOf(applier)} is deleted with ${titleOf(parent)}` };
  }
  const because = withReason(`${ACTOR[decision.tool]} does not delete ${titleOf(applier)}`, decision.reason);
  return { kind: 'abandonment', because, unless: decision.unless && `${decision.unless}, and then its objects` };
}
