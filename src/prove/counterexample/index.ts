import { lazyCounterexample } from './lazy-counterexample';
import { minimised } from './minimise';
import { lastRowOf } from './minimise/goal';
import { otherWays } from './other-ways';
import { digestOf, tokenOf } from './token';
import * as f from '../../cluster/fields';
import { CONTROLLER, label as labelOf } from '../../cluster/label';
import { layoutOf } from '../../cluster/layout';
import { modelOf } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { fieldOf } from '../../cluster/row';
import { statusOfSync } from '../../cluster/status';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Subject } from '../../subject';
import type { Recall } from '../question/explorer';
import { ENDS_WELL, guaranteeOf } from '../question/guarantees';
import type { Ending, Explanation, Guarantee } from '../question/guarantees/guarantee';
import { SCENARIOS, type Scenario } from '../question/scenarios';
import { type Counterexample, EVERY_COUNT } from '../report';
import { type Cause, UNBOUND, UNDRAINED, UNSCHEDULABLE } from '../search/causes';
import type { Run } from '../search/run';
import { isSameRow, startsOf } from '../search/walk';
import { type Timeline, timelineOf } from '../timeline';
import { messagesAt } from '../timeline/at-rest';
import { decodeRun } from '../timeline/decoder';
import { imagesOf, namesOf } from '../timeline/names';
import { obstacleAt } from '../timeline/obstacle';
import { repeatSync } from '../timeline/repeat-sync';
import { rolloutLine } from '../timeline/rollout-status';
import type { Scene } from '../timeline/scene';
import { inConstructWords } from '../../subject/construct-words';

/** A run that violates a guarantee, by its last step or because it is stuck at its end. */
export interface Refutation {
  readonly guarantee: Guarantee;
  readonly problem: Problem;
  readonly run: Run;
  /** Absent in a window, which stands for every replica count. */
  readonly scenario?: Scenario;
  /** The parameters of the problem: the number of faults, and of replicas if fewer were explored than the set has. */
  readonly faults: number;
  readonly fewerReplicas?: number;
  /** Why the run cannot go on (search/causes.ts). */
  readonly cause: Cause;
  /** Whether the set goes on once it is touched or resynced. */
  readonly asleep: boolean;
}

/** The same with the run in its most readable form. */
export function minimisedRefutation(found: Refutation, recall: Recall): Refutation {
  const {
    guarantee: { monitor },
    problem,
    run,
    cause,
  } = found;
  return { ...found, run: minimised(problem, run, monitor === undefined ? { cause } : { monitor }, recall) };
}

type LastState = Pick<Ending, 'slot' | 'unhealthyCondemned'>;

/** Cached by run: sets of the same shape share their runs, and the layout of their rows. */
const lastStates = new WeakMap<Run, LastState>();

/** The parts of the last state that the explanation depends on. */
function lastState(problem: Problem, run: Run): LastState {
  const known = lastStates.get(run) ?? lastStateOf(problem, run);
  lastStates.set(run, known);
  return known;
}

function lastStateOf(problem: Problem, run: Run): LastState {
  const layout = layoutOf(problem);
  const row = lastRowOf(run);
  const value = (field: number) => fieldOf(layout, row, 0, field);
  const isUnhealthy = (i: number) => value(f.available(i)) === 0;
  const ordinals = Array.from({ length: problem.slots }, (_, i) => i);
  return {
    slot: Math.max(
      0,
      ordinals.findIndex((i) => i < value(f.REPLICAS) && isUnhealthy(i)),
    ),
    unhealthyCondemned: ordinals.filter(
      (i) => i >= value(f.REPLICAS) && value(f.phase(i)) !== f.ABSENT && isUnhealthy(i),
    ).length,
  };
}

/** A counterexample from a window is explained like one from a scenario with the same end. */
const scenarioOf = ({ id }: Guarantee): Scenario => SCENARIOS.find(({ converges }) => converges === id) ?? SCENARIOS[0];

/** The causes that can come with a pending pod. */
const WITHOUT_PLACE: readonly Cause[] = [UNBOUND, UNSCHEDULABLE, UNDRAINED];

/** The explanation of a refutation. A stuck run is explained by the guarantee that its cause refutes. */
export function explanationOf(
  subject: Subject,
  { guarantee, problem, run, scenario = scenarioOf(guarantee), cause, asleep }: Refutation,
): Explanation {
  const explaining = guaranteeOf(cause) ?? (guarantee.cause === undefined ? guarantee : ENDS_WELL);
  const obstacle = WITHOUT_PLACE.includes(cause)
    ? obstacleAt(sceneOf(subject, { problem }), lastRowOf(run))
    : undefined;
  const explanation = explaining.explain(subject, scenario, {
    cause,
    asleep,
    ...lastState(problem, run),
    ...(obstacle === undefined ? {} : { obstacle }),
  });
  return { ...explanation, advice: inConstructWords(subject, explanation.advice) };
}

/** The argument of `replay --token` that reproduces the run. */
function tokenFor({ guarantee, problem, run, scenario, faults, fewerReplicas, asleep }: Refutation): string {
  return tokenOf({
    scenario: scenario?.name ?? EVERY_COUNT,
    guarantee: guarantee.id,
    faults,
    replicas: fewerReplicas ?? 0,
    start: startsOf(modelOf(problem)).findIndex((row) => isSameRow(row, run.first)),
    asleep,
    digest: digestOf(problem),
    labels: run.steps.map(({ label }) => label),
  });
}

/**
 * The run, described for a set with as many replicas as the problem.
 *
 * @param shown that set, if it is not the one for which the run was found
 */
export function counterexampleOf(
  subject: Subject,
  refutation: Refutation,
  shown: () => Subject = () => subject,
): Counterexample {
  const {
    guarantee: { monitor },
    run,
  } = refutation;
  const stuck = monitor === undefined;
  let explained: Explanation | undefined;
  const explanation = (): Explanation => (explained ??= explanationOf(shown(), refutation));
  return lazyCounterexample(
    {
      ending: () => explanation().ending,
      stuck: () => stuck,
      kubectlSays: () => (stuck ? kubectlSays(sceneOf(shown(), refutation), run) : undefined),
      remedy: () => explanation().remedy,
      timeline: () => timelineFor(sceneOf(shown(), refutation), refutation, explanation().ending),
      token: () => tokenFor(refutation),
    },
    { steps: run.steps.length, otherWays: () => otherWays(sceneOf(shown(), refutation), run) },
  );
}

/** A set and a problem of it, with the names that a run has there. */
export function sceneOf(subject: Subject, { problem }: Pick<Refutation, 'problem'>): Scene {
  const names = namesOf(subject, imagesOf(subject, problem.templates, problem.brokenTemplates));
  return { subject, ...modelOf(problem), names };
}

function timelineFor(scene: Scene, { run, scenario }: Refutation, ending: string): Timeline {
  const { start, steps } = decodeRun(scene, run, ending);
  return timelineOf(scene.subject, scenario?.name ?? EVERY_COUNT, start, steps);
}

/**
 * The message that kubectl repeats at the end of the run. An event that explains a pending pod or claim is preferred to
 * the line of `kubectl rollout status`.
 */
function kubectlSays(scene: Scene, run: Run): string | undefined {
  const [printed] = messagesAt(scene, lastRowOf(run))
    .filter(({ actor }) => actor !== 'kubelet')
    .flatMap(({ events, drain = [] }) => [
      ...events.filter(({ reason }) => reason !== 'WaitForPodScheduled').map(({ message }) => message),
      ...drain,
    ]);
  return printed ?? waitingLine(scene, lastRowOf(run));
}

/**
 * The line at which `kubectl rollout status` waits. It shows the status of the controller's next sync, which is not
 * part of the run because it changes nothing else.
 */
function waitingLine(scene: Scene, row: Int32Array): string | undefined {
  const state = (field: number): number => fieldOf(scene.layout, row, 0, field);
  if (state(f.SET_GONE) === 1) return undefined;
  repeatSync(scene, row, labelOf(CONTROLLER, 0, 0));
  const line = rolloutLine(scene.names, state, statusOfSync(), scene.problem.recreates);
  return /^waiting/i.test(line) ? line : undefined;
}

/** The explanation as a finding with a place in the manifest. */
export function diagnosticOf(subject: Subject, rule: string, explanation: Explanation): Diagnostic {
  const { severity, message, reason, advice, path, where, avoidable, runbook } = explanation;
  return {
    rule,
    severity,
    message,
    reason,
    advice,
    where: where ?? subject.manifest.at(...path),
    ...(avoidable && { avoidable }),
    ...(runbook && { runbook }),
  };
}
