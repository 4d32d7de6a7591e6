/** The rules that depend on the declaration that data are disposable. rows/closed-stages.ts has their removal. */
import { DISPOSABLE_ANNOTATION } from '../../../manifest/annotations';
import { identify } from '../../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { readForm } from '../../../prove/losses/forms';
import { isDatabase } from '../../../subject/database';
import { hasData, isDeclaredDisposable, isDisposable } from '../../changes/disposable';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, warning } from '../details';
import type { Change } from '../rule';

/** Whether anybody needs the data that the old version of a workload has. */
export function isNeeded(old: WrittenObject, surroundings: Surroundings): boolean {
  return hasData(old) && !isDisposable(old, surroundings);
}

/** Fails for data that are needed. It only warns for a cache, without a PVC, and in a disposable stage. */
export function unlessDisposable(rule: Consequence['rule'], details: readonly Detail[], change: Change): Consequence {
  const { applied, surroundings } = change;
  const isCache = 'before' in change && readForm(change.before, surroundings.before)?.isCache;
  return (isNeeded(applied.before!, surroundings) && !isCache ? breaks : warning)(rule, details);
}

/** Otherwise two merges that both pass would delete the data. */
export function becomesDisposable(change: Change): Consequence | undefined {
  const { applied, surroundings } = change;
  const { before, after } = applied;
  // The rule of the bootstrap marker judges `mayStartEmpty`.
  if (before === undefined || after === undefined || ('before' in change && isDatabase(change.before)))
    return undefined;
  const isNew = isDeclaredDisposable(after.raw) && !isDisposable(before, surroundings);
  const declarer = isNew
    ? (isKind(after, 'Namespace') || hasData(before)) && after
    : hasData(before) && newApplier(before, surroundings);
  if (!declarer) return undefined;
  const effect = `${kindAndName(declarer)} gets ${DISPOSABLE_ANNOTATION}, so a later change can delete the data, and pass`;
  return {
    ...breaks('protection', [detail('loses', `its protection: ${effect}`)]),
    internal: { summary: 'becomes disposable' },
  };
}

function newApplier(old: WrittenObject, surroundings: Surroundings): Pick<WrittenObject, 'kind' | 'name'> | undefined {
  const applier = surroundings.sync.appliers.after?.object;
  const isNew = isDeclaredDisposable(applier) && old.kind !== 'Deployment' && !isDisposable(old, surroundings);
  return isNew ? identify(applier!) : undefined;
}
