import * as f from '../../src/cluster/fields';
import { USER, actorOf, choiceOf } from '../../src/cluster/label';
import { type Model, modelOf } from '../../src/cluster/model';
import {
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_POD,
  EDIT_DELETE_SET,
  EDIT_PARTITION,
  EDIT_TAINT_LOST_NODE,
  MAX_UNAVAILABLE,
  NAMES_PUBLISHED,
  type Edit,
  type Problem,
} from '../../src/cluster/problem';
import { begin, clear, end, fieldOf, put, read, successorRows } from '../../src/cluster/row';
import { isConvergedRow } from '../../src/prove/search/converged';
import { fairGraphFrom } from '../../src/prove/search/stuck';
import { stepsFrom } from '../../src/prove/search/walk';
import type { Subject } from '../../src/subject';
import { edit } from '../cluster/problems';

/** The effect of a command on the model. */
interface Effect {
  readonly edits?: readonly Edit[];
  /** The object of the edits, if the label of the step chooses it. */
  readonly object?: number;
  readonly problem?: Partial<Problem>;
  readonly fields?: readonly (readonly [field: number, value: number])[];
}

/** Knows the commands of the remedies, and throws for any other. */
function effectOf(command: string, { name, start }: Subject): Effect {
  const slot = Number(new RegExp(`\\b${name}-(\\d+)\\b`).exec(command)?.[1] ?? start) - start;
  const kinds: readonly (readonly [RegExp, Effect])[] = [
    [/ delete pod /, { edits: [edit(EDIT_DELETE_POD, slot)] }],
    [/ delete pvc /, { edits: [edit(EDIT_DELETE_ANY_CLAIM)], object: slot }],
    [/ taint node .*out-of-service/, { edits: [edit(EDIT_TAINT_LOST_NODE)] }],
    [/ uncordon /, { fields: [[f.DRAINING, 0]] }],
    [/ annotate statefulset /, { fields: [[f.QUEUED, 1]] }],
    [/ patch poddisruptionbudget .*"maxUnavailable":1/, { problem: { budget: MAX_UNAVAILABLE, budgetAmount: 1 } }],
    [/ delete poddisruptionbudget /, { problem: { budget: MAX_UNAVAILABLE, budgetAmount: 1 } }],
    [/ patch statefulset .*"partition":0/, { edits: [edit(EDIT_PARTITION, 0)] }],
    [
      / delete statefulset .*--cascade=orphan, then apply it with podManagementPolicy: Parallel/,
      {
        edits: [edit(EDIT_DELETE_SET, CASCADE_ORPHAN), edit(EDIT_CREATE_SET)],
        problem: {
          parallel: true,
          ...(command.includes('publishNotReadyAddresses: true') ? { names: NAMES_PUBLISHED } : {}),
        },
      },
    ],
  ];
  const known = kinds.find(([pattern]) => pattern.test(command));
  if (known === undefined) throw new Error(`no effect is known of: ${command}`);
  return known[1];
}

/** The same state in the layout of another problem, with these fields changed. */
function movedTo(to: Model, from: Model, row: Int32Array, fields: Effect['fields'] = []): Int32Array {
  const { layout } = to;
  clear();
  read(to, new Int32Array(layout.words), 0);
  begin();
  for (let field = 0; field < f.FIELDS; field++)
    if (layout.mask[field] !== 0) put(field, fieldOf(from.layout, row, 0, field));
  put(f.EDIT, from.problem.edits.length);
  for (const [field, value] of fields) put(field, value);
  end(0);
  return successorRows().slice(0, layout.words);
}

/** Whether every fair run can reach the spec after the remedy is applied to a stuck state. */
export function isRemedied(subject: Subject, remedy: string, stuck: Problem, row: Int32Array): boolean {
  let [model, state] = [modelOf(stuck), row];
  for (const command of remedy.split(' && ')) {
    const { edits = [], object = 0, problem: change, fields } = effectOf(` ${command} `, subject);
    const next = modelOf({ ...model.problem, ...change, edits: [...model.problem.edits, ...edits] });
    state = movedTo(next, model, state, fields);
    for (const _ of edits) {
      const made = stepsFrom(next, state).filter(({ label }) => actorOf(label) === USER);
      state = (made.find(({ label }) => choiceOf(label) === object) ?? made[0]).row;
    }
    model = next;
  }
  const { rows, steps } = fairGraphFrom(model, state)!;
  const good = new Set(rows.flatMap((each, index) => (isConvergedRow(model, each, 0) ? [index] : [])));
  const before = rows.map((): number[] => []);
  for (const { from, to } of steps.flat()) before[to].push(from);
  for (const index of good) for (const from of before[index]) good.add(from);
  return good.size === rows.length;
}
