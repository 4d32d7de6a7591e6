/** The rules that depend on the declaration that data are disposable. rows/closed-stages.ts has their removal. */
import { appliesOthers } from './contents';
import { DISPOSABLE_ANNOTATION } from '../../../manifest/annotations';
import { identify, isDeclaredDisposable } from '../../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { isDatabase } from '../../../subject/database';
import { workloadPods } from '../../../subject/pods';
import { hasData, isDisposable, WITH_DATA } from '../../changes/disposable';
import { isCache } from '../../changes/persistence';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import type { Change } from '../rule';

/** Whether anybody needs the data that the old version of a workload has. */
export function isNeeded(old: WrittenObject, surroundings: Surroundings): boolean {
  const { kubernetes, cluster, before } = surroundings;
  return hasData(old) && !isDisposable(old, surroundings) && !isCache(workloadPods(old, kubernetes, cluster), before);
}

/** Fails for data that are needed. It only warns for a cache, without a PVC, and in a disposable stage. */
export const unlessDisposable = (
  rule: Consequence['rule'],
  details: readonly Detail[],
  { applied, surroundings }: Change,
): Consequence => (isNeeded(applied.before!, surroundings) ? breaks : warning)(rule, details);

/** The object whose annotation begins to cover existing data: the object itself, or the applier that it moves to. */
function newDeclarer(change: Change): Pick<WrittenObject, 'kind' | 'name'> | undefined {
  const {
    applied: { before, after },
    surroundings,
  } = change;
  if (before === undefined || after === undefined || isDisposable(before, surroundings)) return undefined;
  const applier = surroundings.sync.appliers.after?.object;
  const isReceived = WITH_DATA.includes(before.kind) && hasData(before) && surroundings.otherUnits.isReceived(before);
  if (isReceived && isDeclaredDisposable(applier)) return identify(applier!);
  // The rule of the bootstrap marker judges `mayStartEmpty`.
  if (!isDeclaredDisposable(after.raw) || ('before' in change && isDatabase(change.before))) return undefined;
  return isKind(after, 'Namespace') || appliesOthers(after) || hasData(before) ? after : undefined;
}

/** Otherwise two merges that both pass would delete the data. */
export function becomesDisposable(change: Change): Consequence | undefined {
  const declarer = newDeclarer(change);
  if (declarer === undefined) return undefined;
  const effect = `with ${DISPOSABLE_ANNOTATION} of ${kindAndName(declarer)}, a later change can delete the data, and pass`;
  return {
    ...breaks('protection', [detail('loses', `its protection: ${effect}`)]),
    internal: { summary: 'becomes disposable' },
  };
}
