/** The row of an object other than a StatefulSet in a plan. */
import { isChecked } from './coverage';
import { startOfPods } from './start';
import { unknownForData } from './unknown-for-data';
import { wordsOf } from '../../advice/step';
import { same } from '../../manifest/compare';
import { latestOf } from '../apply/applied';
import { type Difference, differencesOf } from '../changes/differences';
import { describeChanges } from '../changes/generated';
import type { ObjectChange } from '../changes/object-change';
import { runsDatabase } from '../changes/server-change';
import type { Consequence, ObjectPlan } from '../report';
import { objectConsequences } from '../rules';
import { appliesOthers } from '../rules/lifecycle/contents';
import { fieldsInWords } from '../rules/operators/changed';
import { restartsOf } from '../rules/pods/workload-rollout';

/** @param clash the consequence of two objects with this name, which replaces all others */
export function planObject(change: ObjectChange, clash: Consequence | undefined): ObjectPlan {
  const { applied, storage, steps } = change;
  const { outcome, errors, hasSchema } = applied;
  const { kind, name, namespace, at } = latestOf(applied);
  const consequences = objectConsequences(change);
  const row: { -readonly [Name in keyof ObjectPlan]: ObjectPlan[Name] } = { kind, name, namespace, outcome, errors };
  if (clash === undefined && steps.length > 0) row.instead = steps.flat().map(wordsOf);
  if (clash !== undefined || consequences.length > 0) {
    row.where = at();
    if (runsDatabase(latestOf(applied))) row.internal = { isDatabase: true };
    row.changes = clash ? [] : describeObjectChanges(change);
    row.consequences = clash ? [clash] : consequences;
  }
  const restarts = restartsOf(change);
  if (restarts !== undefined && restarts !== 'OnDelete') row.restarts = restarts;
  const data = storage.outcomeOf(applied);
  if (data !== undefined) row.data = data;
  if (!isChecked(change)) {
    row.unchecked = true;
    if (hasSchema) row.hasSchema = true;
    const changesSpec = !same(applied.before?.raw.spec, applied.after?.raw.spec);
    if (changesSpec && appliesOthers(latestOf(applied))) row.internal = { ...row.internal, appliesOthers: true };
  }
  return { ...row, ...unknownForData(applied, consequences), ...startOfPods(change, consequences) };
}

function describeObjectChanges(change: ObjectChange): string[] {
  const operatorFields = fieldsInWords(change);
  if (operatorFields !== undefined) return operatorFields;
  const { storedBefore, storedAfter, requested = storedAfter } = change.applied;
  if (storedBefore === undefined) return [];
  const differences = differencesOf(storedBefore, requested).map(underSpecTemplate);
  return describeChanges(differences, change.surroundings.results);
}

/** Moves a difference in the pods of a CronJob or a Pod to `spec.template`, where the table of words expects it. */
function underSpecTemplate(difference: Difference): Difference {
  const [spec, field, ...rest] = difference.path;
  if (spec !== 'spec') return difference;
  if (field === 'jobTemplate') return { ...difference, path: rest };
  if (!['containers', 'initContainers', 'volumes'].includes(field)) return difference;
  return { ...difference, path: ['spec', 'template', 'spec', field, ...rest] };
}
