/** Gives the removal of disposable data one line, in the place of the rows about each loss. */
import { DISPOSABLE_ANNOTATION } from '../../manifest/annotations';
import { unique } from '../../manifest/grouped';
import { isDeclaredDisposable } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { claimNames, podSpec } from '../../manifest/workloads';
import { type Applied, hasNamespace, isSet, latestOf } from '../apply/applied';
import { hasData, isDisposable, WITH_DATA } from '../changes/disposable';
import type { Surroundings } from '../changes/surroundings';
import type { Consequence, ObjectPlan, Plan, SetPlan } from '../report';
import { detail } from '../rules/details';

type Rows = Pick<Plan, 'sets' | 'objects'>;

/** Other rules tell of harm to what stays, such as a client in another stage, or of a deletion that is refused. */
const ABOUT_THE_LOSS: readonly Consequence['rule'][] = ['around', 'data-loss', 'new-volume', 'protection', 'removed'];

const stageOf = (object: WrittenObject): string | undefined => {
  if (isKind(object, 'Namespace')) return object.name;
  return hasNamespace(object.kind) ? object.namespace : undefined;
};

const isDeleted = (applied: Applied, { pruned }: Surroundings): boolean =>
  applied.outcome === 'left' && pruned.isPruned(applied);

/** Whether the unit drops all that it has in a namespace, and nobody needs any of the data that go. */
function isClosed(name: string, objects: readonly Applied[], surroundings: Surroundings): boolean {
  if (!objects.every(({ outcome }) => outcome === 'left')) return false;
  const own = objects.map(latestOf);
  const hasItsNamespace = own.some((object) => isKind(object, 'Namespace'));
  const neighbours = hasItsNamespace ? surroundings.live.before.mentioning(WITH_DATA, name, '') : [];
  // A PVC speaks for the workload that mounts it.
  const holders = [...own, ...neighbours].filter((object) => object.kind !== 'Deployment' && hasData(object));
  const isDeclared = own.some((object) => isDisposable(object, surroundings));
  return isDeclared && holders.every((object) => isDisposable(object, surroundings));
}

/** A workload can mount a PVC that others need. */
function losesOnlyDisposable(object: WrittenObject, surroundings: Surroundings): boolean {
  const find = (name: string) => surroundings.live.before.find('PersistentVolumeClaim', object.namespace, name);
  const claims = claimNames(podSpec(object.raw)).flatMap((name) => find(name) ?? []);
  const holders = object.kind === 'Deployment' && claims.length > 0 ? claims : [object, ...claims];
  return !isKind(object, 'Namespace') && holders.every((each) => isDisposable(each, surroundings));
}

const closing = (words: string): Consequence => ({
  rule: 'removed',
  headline: 'REMOVED',
  fails: false,
  details: [detail('effect', words)],
});

/** The line of each object that is closed. Undefined for those of which another line speaks. */
function linesOf(surroundings: Surroundings): Map<Applied, Consequence | undefined> {
  const lines = new Map<Applied, Consequence | undefined>();
  for (const [name, objects] of Map.groupBy(surroundings.results, (applied) => stageOf(latestOf(applied)))) {
    const deleted = objects.filter((applied) => isDeleted(applied, surroundings));
    if (name === undefined || deleted.length === 0) continue;
    if (isClosed(name, objects, surroundings)) {
      for (const applied of objects) lines.set(applied, undefined);
      const first = deleted.find(({ before }) => isKind(before!, 'Namespace')) ?? deleted.find(isSet) ?? deleted[0];
      lines.set(first, closing(`the disposable stage in ${name} is deleted with its data`));
      continue;
    }
    for (const applied of deleted.filter(({ before }) => hasData(before!))) {
      if (losesOnlyDisposable(applied.before!, surroundings))
        lines.set(applied, closing('it is disposable, and is deleted'));
    }
  }
  return lines;
}

/** For a stage that is disposable only in part. */
function withAdvice(consequence: Consequence): Consequence {
  if (consequence.headline !== 'DATA LOSS') return consequence;
  const words = `if nobody needs these data either, merge the annotation ${DISPOSABLE_ANNOTATION}: 'true' for the Namespace first`;
  return { ...consequence, details: [...consequence.details, detail('or', words)] };
}

/** @param changes the objects of the rows, in their order */
export function withClosedStages(
  rows: Rows,
  changes: { readonly [List in keyof Rows]: readonly { readonly applied: Applied }[] },
  surroundings: Surroundings,
): Rows {
  const removed = surroundings.results.filter(({ outcome }) => outcome === 'left').map(latestOf);
  if (removed.length === 0) return rows;
  const lines = linesOf(surroundings);
  const declared = unique(removed.filter(({ raw }) => isDeclaredDisposable(raw)).map(stageOf));
  const closed = <Row extends SetPlan | ObjectPlan>(row: Row, applied: Applied): Row => {
    const { consequences = [] } = row;
    const object = latestOf(applied);
    if (!lines.has(applied)) {
      const isMixed = isKind(object, 'Namespace') && declared.includes(object.name) && consequences.length > 0;
      return isMixed ? { ...row, consequences: consequences.map(withAdvice) } : row;
    }
    const { unchecked: _unchecked, hasSchema: _hasSchema, ...checked } = row as ObjectPlan;
    const kept = consequences.filter(({ rule }) => !ABOUT_THE_LOSS.includes(rule));
    const all = [...kept, ...[lines.get(applied) ?? []].flat()];
    return {
      ...(row.internal?.appliesOthers ? row : (checked as Row)),
      where: object.at(),
      changes: [],
      consequences: all,
    };
  };
  return {
    sets: rows.sets.map((row, index) => closed(row, changes.sets[index].applied)),
    objects: rows.objects.map((row, index) => closed(row, changes.objects[index].applied)),
  };
}
