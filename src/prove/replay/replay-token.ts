import { isStated, statedBy } from '../../manifest/stated';
import { trialsOf } from '../stated';
import { RequestError } from '../../base/request';
import { FAULT_INTERRUPTED, FAULT_REFUSED, USER, actorOf, isSync, objectOf } from '../../cluster/label';
import { modelOf } from '../../cluster/model';
import { type Problem, READY_PEERS } from '../../cluster/problem';
import type { ClusterOptions } from '../../environment/options';
import type { Manifests } from '../../manifest/objects';
import { type Subject, subjectWith, subjectOf } from '../../subject';
import { type ProveInput, subjectsNamed } from '../../subject/chosen';
import { theOne } from '../../subject/named';
import { type Refutation, counterexampleOf, sceneOf } from '../counterexample';
import { lastRowOf, startAt, taken } from '../counterexample/minimise/goal';
import { type PinnedRun, digestOf, readToken } from '../counterexample/token';
import { cutoffOf, isModelled, subjectOfCutoff } from '../question/cutoffs';
import { EXPLORABLE } from '../question/guarantees';
import { SCENARIOS, type Scenario, mostModelledReplicas, partsOf, problemOf } from '../question/scenarios';
import { exactWindow } from '../question/window';
import type { Counterexample } from '../report';
import { refuseObstacles } from '../rules';
import { WAITS, causeIn } from '../search/causes';
import type { Run } from '../search/run';
import { canStay, missesSpec } from '../search/stuck';
import { startsOf } from '../search/walk';
import { type Timeline, timelineOf } from '../timeline';
import { ACTORS, actionOf } from '../timeline/actions';
import { decodeRun } from '../timeline/decoder';
import type { Scene } from '../timeline/scene';

export interface TokenOptions extends ClusterOptions {
  /**
   * The StatefulSet, as name or namespace/name. Of several with this name, it is the one that the token was made for.
   * @default - the only one
   */
  readonly set?: string;
  readonly token: string;
}

/** The result of replaying a token. */
export interface ReplayedToken extends Pick<PinnedRun, 'guarantee' | 'scenario' | 'faults'> {
  /** The number of replicas in the run, where it is smaller than the set's. */
  readonly replicas?: number;
  /** The set on which the token was replayed. A token holds no names, so the run may come from another set. */
  readonly namespace: string;
  readonly set: string;
  /**
   * Whether the problem is the one of the token. If not, the manifests, the cluster or this program have changed, or
   * the token is from another set.
   */
  readonly sameProblem: boolean;
  /** Present where the run is still a counterexample. */
  readonly counterexample?: Counterexample;
  /** Why the run is no counterexample any more, as a sentence. */
  readonly gone?: string;
  /** The possible part of a run that is no counterexample any more. */
  readonly timeline?: Timeline;
}

/** The problem of the token's run with the given manifests, or why there is none. */
type Setting = { readonly subject: Subject; readonly problem: Problem } | { readonly gone: string };

const IMPOSSIBLE = 'the run of this token is no longer possible';

/** The most states to examine to see whether a run can stay at its end. */
const STAYING_STATES = 20_000;

/**
 * Replays the run of a token step by step. Throws a RequestError where the token is invalid, or the set cannot be
 * replayed.
 */
export function replayToken(input: ProveInput, options: TokenOptions): ReplayedToken {
  const pinned = readToken(options.token);
  const { subjects, manifests } = subjectsNamed(input, options);
  const replayed = (subject: Subject): ReplayedToken => {
    const present = replayedOn(subject, manifests, pinned);
    if (present.sameProblem) return present;
    const { manifest, kubernetes, cluster } = subject;
    const earlier = subjectOf(manifest, kubernetes, manifests, { ...cluster, isAsReleased: true });
    return [replayedOn(earlier, manifests, pinned)].find(({ sameProblem }) => sameProblem) ?? present;
  };
  const isShared = options.set !== undefined && subjects.length > 1;
  return (isShared ? meantBy(subjects.map(replayed)) : undefined) ?? replayed(theOne(subjects));
}

/**
 * Chooses among several sets with one name: the set with the token's problem. If there is none, but the run is gone
 * from all sets, the first answer is as good as the others.
 */
const meantBy = (all: readonly ReplayedToken[]): ReplayedToken | undefined =>
  all.find(({ sameProblem }) => sameProblem) ??
  (all.every(({ counterexample }) => counterexample === undefined) ? all[0] : undefined);

function replayedOn(subject: Subject, manifests: Manifests, pinned: PinnedRun): ReplayedToken {
  const { guarantee, scenario, faults, replicas } = pinned;
  refuseObstacles(subject, manifests, 'the run of this token');
  const setting = isStated(guarantee) ? statedSetting(subject, pinned) : settingOf(subject, pinned);
  const summary = {
    guarantee,
    scenario,
    faults,
    ...(replicas === 0 ? {} : { replicas }),
    namespace: subject.namespace,
    set: subject.name,
  };
  if ('gone' in setting) return { ...summary, sameProblem: false, gone: setting.gone };
  return {
    ...summary,
    sameProblem: digestOf(setting.problem) === pinned.digest,
    ...judged(setting.subject, setting.problem, pinned),
  };
}

/** The part of the scenario that tests the guarantee. */
function scenarioOf({ scenario, guarantee }: PinnedRun, subject: Subject): Scenario | undefined {
  const found = SCENARIOS.find(({ name }) => name === scenario);
  return (
    found &&
    (partsOf(found, subject).find(
      ({ tests, converges }) => (tests?.includes(guarantee) ?? true) || guarantee === converges,
    ) ??
      found)
  );
}

function statedSetting(written: Subject, { guarantee, scenario: name, replicas, faults, digest }: PinnedRun): Setting {
  const subject = replicas === 0 ? written : subjectWith(written, replicas);
  const settings = statedBy(subject.manifest.raw)
    .stated.flatMap((stated) => (stated.id === guarantee ? trialsOf(stated, subject, faults) : []))
    .filter((scenario) => scenario.name === name && isModelled(subject, scenario, faults))
    .flatMap((scenario) => [
      {
        subject: subjectOfCutoff(subject, scenario, faults),
        problem: cutoffOf(subject, scenario, faults) ?? problemOf(subject, scenario, faults),
      },
      // Release 1.6.0 had fewer cut-offs.
      { subject, problem: problemOf(subject, scenario, faults) },
    ]);
  const gone = `the run of this token breaks nothing here: this StatefulSet has no ${guarantee} for the scenario ${name}`;
  return settings.find(({ problem }) => digestOf(problem) === digest) ?? settings.at(0) ?? { gone };
}

function settingOf(subject: Subject, pinned: PinnedRun): Setting {
  const guarantee = EXPLORABLE.find(({ id }) => id === pinned.guarantee)!;
  const scenario = scenarioOf(pinned, subject);
  const why = guarantee.notPromised?.(subject);
  if (why !== undefined) {
    return {
      gone: `the run of this token breaks nothing here: ${pinned.guarantee} is not promised to this StatefulSet: ${why}`,
    };
  }
  if (scenario === undefined) {
    const exact = exactWindow(subject, guarantee);
    return exact === undefined
      ? { gone: `${IMPOSSIBLE}: the window for every replica count has runs that this StatefulSet does not have` }
      : { subject: exact.subject, problem: { ...exact.problem, faults: pinned.faults } };
  }
  const excluded = scenario.excludes?.(subject);
  if (excluded !== undefined) {
    return { gone: `${IMPOSSIBLE}: the scenario ${scenario.name} does not apply to this StatefulSet: ${excluded}` };
  }
  const isFewer = pinned.replicas > 0 && pinned.replicas < subject.replicas;
  const explored = isFewer ? subjectWith(subject, pinned.replicas) : subject;
  if (!isModelled(explored, scenario, pinned.faults)) {
    throw new RequestError(
      `${explored.replicas} replicas are more than the ${mostModelledReplicas(explored)} that the model holds`,
    );
  }
  const problem = cutoffOf(explored, scenario, pinned.faults) ?? problemOf(explored, scenario, pinned.faults);
  const settings = [
    { subject: subjectOfCutoff(explored, scenario, pinned.faults), problem },
    ...[explored, ...asReleased(explored)].map((each) => ({
      subject: each,
      problem: problemOf(each, scenario, pinned.faults),
    })),
  ];
  return settings.find((setting) => digestOf(setting.problem) === pinned.digest) ?? settings[0];
}

/** The set as 1.4.0 modelled it, and as the releases before did. */
function asReleased(subject: Subject): Subject[] {
  const { readiness, problem } = subject;
  const unrefined: Subject = readiness.isRefined
    ? { ...subject, readiness: { ...readiness, model: READY_PEERS }, problem: { ...problem, readiness: READY_PEERS } }
    : subject;
  return [unrefined, { ...unrefined, exploresAllPeers: true }];
}

/** Whether the run is possible and still violates the guarantee. */
function judged(
  subject: Subject,
  problem: Problem,
  pinned: PinnedRun,
): Pick<ReplayedToken, 'counterexample' | 'gone' | 'timeline'> {
  const model = modelOf(problem);
  const first = startsOf(model)[pinned.start];
  if (first === undefined) return { gone: `${IMPOSSIBLE}: the StatefulSet does not start where it starts` };
  const guarantee = EXPLORABLE.find(({ id }) => id === pinned.guarantee)!;
  const { run, violated } = taken(model, startAt(first), pinned.labels, guarantee.monitor);
  const scenario = scenarioOf(pinned, subject);
  const isWhole = run.steps.length === pinned.labels.length;
  const last = lastRowOf(run);
  const cause = guarantee.monitor === undefined ? causeIn(model, last, 0) : WAITS;
  const isStuck =
    guarantee.monitor === undefined &&
    isWhole &&
    missesSpec(model, last, cause) &&
    canStay(model, last, STAYING_STATES) === true;
  if (violated || isStuck) {
    const { faults, replicas, asleep } = pinned;
    const refutation: Refutation = {
      guarantee,
      problem,
      run,
      faults,
      fewerReplicas: replicas,
      cause,
      asleep,
      ...(scenario === undefined ? {} : { scenario }),
    };
    return { counterexample: counterexampleOf(subject, refutation) };
  }
  const scene = sceneOf(subject, model);
  const { start, steps } = decodeRun(scene, run);
  return {
    gone: isWhole
      ? `the run of this token is still possible, but it no longer breaks ${pinned.guarantee}`
      : impossible(scene, run, pinned),
    timeline: timelineOf(subject, pinned.scenario, start, steps),
  };
}

function impossible(scene: Scene, { steps: { length } }: Run, { labels }: PinnedRun): string {
  return (
    `${IMPOSSIBLE}: step ${length}, ${ACTORS[actorOf(labels[length])] ?? 'an unknown actor'}:` +
    ` ${stepWords(scene, labels[length])}, cannot be taken`
  );
}

/** Describes the impossible step. The label may refer to objects that do not exist. */
function stepWords(scene: Scene, label: number): string {
  const { subject, problem, names } = scene;
  if (ACTORS[actorOf(label)] === undefined) return 'a step that this version does not know';
  if (actorOf(label) === FAULT_INTERRUPTED) return 'a sync that is interrupted';
  if (actorOf(label) === FAULT_REFUSED) return 'a sync of which a write is refused';
  if (isSync(label)) return 'a sync that changes something';
  if (actorOf(label) === USER && !problem.freeEdits && objectOf(label) >= problem.edits.length) {
    return 'an edit that the scenario does not have';
  }
  const node = (index: number): string => subject.nodes[index]?.name ?? `node ${index}`;
  return actionOf({ ...scene, names: { ...names, node } }, label, []);
}
