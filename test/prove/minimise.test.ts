import { subjectIn, web } from './manifests';
import {
  CONTROLLER,
  FAULT_DELETED,
  FAULT_INTERRUPTED,
  FAULT_UNREADY,
  KUBELET_READY,
  KUBELET_START,
  SCHEDULER,
  USER,
  actorOf,
  isFault,
  label as labelOf,
} from '../../src/cluster/label';
import { modelOf } from '../../src/cluster/model';
import { EDIT_DELETE_POD, type Problem } from '../../src/cluster/problem';
import { minimised, leaveOut } from '../../src/prove/counterexample/minimise';
import { type Goal, lastRowOf, runFor, startAt, taken } from '../../src/prove/counterexample/minimise/goal';
import { inOrder } from '../../src/prove/counterexample/minimise/in-order';
import { bitsOfOrdinals, touchedIn } from '../../src/prove/counterexample/minimise/ordinals';
import { GUARANTEES, monitorsFor } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { check } from '../../src/prove/search';
import type { Run } from '../../src/prove/search/run';
import { canStay, missesSpec } from '../../src/prove/search/stuck';
import { isSameRow, startsOf, stepsFrom, watchedStepWith } from '../../src/prove/search/walk';

/**
 * Goal: a minimised counterexample is a run of the model, has the same violation, is never longer, and has no unnecessary step.
 * Method: every counterexample of a few sets in every scenario, as found and with idle steps inserted. Each is repeated with the step functions, and checked by its
 * monitor or for liveness.
 */
const IDS = GUARANTEES.map(({ id }) => id);

/** Sets with violations in most scenarios. */
const SETS: readonly (readonly [string, string])[] = [
  ['OrderedReady', ''],
  ['Parallel', 'podManagementPolicy: Parallel'],
  [
    'whenScaled and whenDeleted: Delete',
    'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}',
  ],
];

interface Counterexample {
  readonly name: string;
  readonly problem: Problem;
  readonly run: Run;
  readonly goal: Goal;
}

function counterexamplesOf(spec: string, faults: number): Counterexample[] {
  const subject = subjectIn(web(spec));
  return SCENARIOS.filter(({ excludes }) => excludes?.(subject) === undefined).flatMap((scenario) => {
    const problem = problemOf(subject, scenario, faults);
    const { violations, stuck } = check(problem, monitorsFor(IDS), { maxStates: 40_000 });
    return [
      ...[...violations].map(([id, run]) => ({
        name: `${scenario.name} ${id}`,
        problem,
        run,
        goal: { monitor: monitorsFor([id])[0] },
      })),
      ...[...stuck].map(([cause, run]) => ({ name: `${scenario.name} ${cause}`, problem, run, goal: { cause } })),
    ];
  });
}

/** Whether the step functions can take each step. */
function isBehaviour(problem: Problem, { first, steps }: Run): boolean {
  const model = modelOf(problem);
  return steps.every(({ label, row }, index) => {
    const next = stepsFrom(model, index === 0 ? first : steps[index - 1].row);
    return next.some((step) => step.label === label && isSameRow(step.row, row));
  });
}

function reachesGoal(problem: Problem, run: Run, goal: Goal): boolean {
  const model = modelOf(problem);
  if ('cause' in goal)
    return missesSpec(model, lastRowOf(run), goal.cause) && canStay(model, lastRowOf(run), 100_000) === true;
  const { label } = run.steps.at(-1)!;
  return watchedStepWith(model, run.steps.at(-2)?.row ?? run.first, label, goal.monitor)!.violates;
}

const faultsIn = ({ steps }: Run): number => steps.filter(({ label }) => isFault(actorOf(label))).length;
const ordinalsIn = (problem: Problem, run: Run): number[] => touchedIn(bitsOfOrdinals(modelOf(problem)), run);

/** The same run with up to `wanted` unnecessary steps, inserted where the other steps remain possible. */
function padded(problem: Problem, run: Run, wanted: number): Run {
  const model = modelOf(problem);
  let { steps } = run;
  for (let at = 0; at < steps.length && steps.length < run.steps.length + wanted; at++) {
    const before = at === 0 ? run.first : steps[at - 1].row;
    for (const extra of stepsFrom(model, before).reverse()) {
      const longer = [{ label: extra.label, row: extra.row }];
      for (const { label } of steps.slice(at)) {
        const next = stepsFrom(model, longer.at(-1)!.row).find((step) => step.label === label);
        if (next === undefined) break;
        longer.push({ label, row: next.row });
      }
      if (longer.length !== steps.length - at + 1) continue;
      steps = [...steps.slice(0, at), ...longer];
      break;
    }
  }
  return { first: run.first, steps };
}

describe.each(SETS)('%s', (_, spec) => {
  const found = counterexamplesOf(spec, 1);

  test('enough counterexamples are found', () => {
    expect(found.length).toBeGreaterThan(8);
  });

  test('a label identifies one step of a state', () => {
    for (const { name, problem, run } of found) {
      const model = modelOf(problem);
      for (const row of [run.first, ...run.steps.map((step) => step.row)]) {
        const labels = stepsFrom(model, row).map(({ label }) => label);
        expect([name, new Set(labels).size]).toEqual([name, labels.length]);
      }
    }
  });

  test('a minimised run is possible, reaches the same goal, and is not longer', () => {
    for (const { name, problem, run, goal } of found) {
      const short = minimised(problem, run, goal);
      expect([name, isBehaviour(problem, short), reachesGoal(problem, short, goal)]).toEqual([name, true, true]);
      // A breadth-first search finds a shortest run, so the length stays the same.
      expect([name, short.steps.length]).toEqual([name, run.steps.length]);
      expect(faultsIn(short)).toBeLessThanOrEqual(faultsIn(run));
      expect(ordinalsIn(problem, short).length).toBeLessThanOrEqual(ordinalsIn(problem, run).length);
    }
  });

  test('unnecessary steps are removed from a run', () => {
    let longer = 0;
    for (const { name, problem, run, goal } of found) {
      const long = padded(problem, run, 4);
      if (!reachesGoal(problem, long, goal) || long.steps.length === run.steps.length) continue;
      longer++;
      const short = minimised(problem, long, goal);
      expect([name, isBehaviour(problem, short), reachesGoal(problem, short, goal)]).toEqual([name, true, true]);
      // A run with fewer faults may need more steps.
      if (faultsIn(short) === faultsIn(run)) expect([name, short.steps.length]).toEqual([name, run.steps.length]);
      else expect(faultsIn(short)).toBeLessThan(faultsIn(run));
    }
    expect(longer).toBeGreaterThan(4);
  });

  test('minimising is deterministic', () => {
    for (const { problem, run, goal } of found) {
      const copy = {
        first: run.first.slice(),
        steps: run.steps.map(({ label, row }) => ({ label, row: row.slice() })),
      };
      expect(minimised(problem, copy, goal)).toEqual(minimised(problem, run, goal));
    }
  });

  test('after leaveOut, no single step can be removed', () => {
    for (const { problem, run, goal } of found) {
      const long = padded(problem, run, 4);
      const aim = { ...modelOf(problem), goal };
      const { first, steps } = leaveOut(aim, long);
      expect(steps.length).toBeLessThanOrEqual(long.steps.length);
      steps.forEach((_step, left) =>
        expect(
          runFor(
            aim,
            startAt(first),
            steps.filter((__, at) => at !== left).map(({ label }) => label),
          ),
        ).toBeUndefined(),
      );
    }
  });
});

/** The ordinals that take part in the minimised run, out of three. */
test.each([
  ['persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', 'rescale-during-termination storage/kept', 0, [2]],
  ['', 'bad-roll-then-fix stuck', 0, [2]],
  ['', 'force-deletion identity/at-most-one', 0, [0]],
  ['', 'node-lost stuck', 1, [0]],
  ['podManagementPolicy: Parallel', 'claim-deleted stuck', 1, [0]],
])('%s, %s with %i faults: the minimised run involves ordinals %j only', (spec, name, faults, ordinals) => {
  const found = counterexamplesOf(spec, faults).filter(
    (each) => ('cause' in each.goal ? `${each.name.split(' ')[0]} stuck` : each.name) === name,
  );
  expect(found.map(({ problem, run, goal }) => ordinalsIn(problem, minimised(problem, run, goal)))).toEqual([ordinals]);
});

/** The run that takes the steps with these labels. */
function runOf(problem: Problem, labels: readonly number[]): Run {
  const model = modelOf(problem);
  const [first] = startsOf(model);
  const { run } = taken(model, startAt(first), labels);
  expect(run.steps).toHaveLength(labels.length);
  return run;
}

describe('the order of the steps of a counterexample', () => {
  const subject = subjectIn(web('podManagementPolicy: Parallel', { replicas: 2, claims: false }));
  const problem = problemOf(
    subject,
    { change: () => ({ settled: false, edits: [{ kind: EDIT_DELETE_POD, argument: 0 }] }) },
    1,
  );
  const ordered = (...labels: readonly number[]): number[] =>
    inOrder(modelOf(problem), runOf(problem, labels), 0).steps.map((step) => step.label);
  const sync = labelOf(CONTROLLER, 0, 0);
  const [node0, node1] = [labelOf(SCHEDULER, 0, 0), labelOf(SCHEDULER, 1, 0)];
  const [start0, start1, ready0] = [
    labelOf(KUBELET_START, 0, 0),
    labelOf(KUBELET_START, 1, 0),
    labelOf(KUBELET_READY, 0, 0),
  ];

  test('puts the steps of one pod together, the lowest pod first', () => {
    expect(ordered(sync, node1, node0, start1, start0)).toEqual([sync, node0, start0, node1, start1]);
  });

  test("puts a user's action after the cluster has reacted, and a fault last", () => {
    const [deletes, fails] = [labelOf(USER, 0, 0), labelOf(FAULT_DELETED, 0, 0)];
    expect(ordered(sync, deletes, node1, start1)).toEqual([sync, node1, start1, deletes]);
    expect(ordered(sync, fails, node1, start1)).toEqual([sync, node1, start1, fails]);
    const flaps = labelOf(FAULT_UNREADY, 0, 0);
    expect(ordered(sync, node0, start0, ready0, flaps, deletes)).toEqual([sync, node0, start0, ready0, flaps, deletes]);
    expect(ordered(sync, labelOf(FAULT_DELETED, 1, 0), deletes)).toEqual([sync, deletes, labelOf(FAULT_DELETED, 1, 0)]);
  });

  test('puts a sync after the step that caused it, followed by the next steps of the same pod', () => {
    const stopped = labelOf(FAULT_INTERRUPTED, 0, 1);
    expect(ordered(stopped, node0, start0, sync, node1)).toEqual([stopped, sync, node1, node0, start0]);
  });

  test('keeps the last step in place if asked to', () => {
    const run = runOf(problem, [sync, node1, node0]);
    expect(inOrder(modelOf(problem), run, 1).steps).toEqual(run.steps);
  });
});
