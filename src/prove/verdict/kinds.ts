import { decide } from '.';
import { type Answer, type Decision, answersIn } from './decision';
import type { Explorations } from './explorations';
import { SetExplorer } from './set-explorer';
import type { Subject } from '../../subject';
import { type Traits, perKind, traitsOf } from '../../subject/traits';
import { type RunQuery, firstQuestions, promised } from '../question';
import { GUARANTEES } from '../question/guarantees';
import { type Shape, shapeOf } from '../question/shape';
import { onlyTheseReplicas } from '../question/window';

/** The decisions about a set, with their evidence. */
export interface KindDecisions {
  readonly decisions: readonly Decision[];
  readonly notes: readonly string[];
  readonly answers: readonly Answer[];
  /** The number of questions explored. */
  readonly questions: number;
  readonly isForOneSet: boolean;
}

/** Results that all sets of a kind share: a repository of a thousand sets has a few dozen kinds. */
export interface Kinds {
  /** For stated guarantees, which are no traits of a kind. */
  readonly explorations: Explorations;
  /** The shapes that the proof of a set begins with; the same list for all sets of a kind. */
  readonly firstShapes: (subject: Subject) => readonly Shape[];
  /** The guarantees that are not promised to a set, each with its reason. */
  readonly notPromised: (subject: Subject) => { readonly [guarantee: string]: string };
  /** Notes on guarantees that do not apply to a set, or not for every replica count. */
  readonly restrictions: (subject: Subject) => readonly string[];
  /** Explores all questions, unless another set of the kind already has. */
  readonly decisions: (subject: Subject) => KindDecisions;
}

export function kindsOf(query: RunQuery, explorations: Explorations): Kinds {
  const kinds: Kinds = {
    explorations,
    firstShapes: perKind((set) =>
      firstQuestions(set, query).map(({ problem, guarantees }) =>
        shapeOf(problem, guarantees, query.maxStates, query.reduces),
      ),
    ),
    notPromised: perKind((set) => notPromisedTo(set, query)),
    restrictions: perKind((set) => restrictionsOf(set, query)),
    decisions: perKind(
      (subject: Subject) => decisionsOf(subject, new SetExplorer(query, subject, explorations)),
      ({ isForOneSet }) => isForOneSet,
    ),
  };
  return query.guarantees.includes(DRAINABLE) ? withoutBlockedDrains(kinds) : kinds;
}

const DRAINABLE = 'availability/drainable';
const BLOCKED = 'its PodDisruptionBudget also selects the pods of a CronJob';

/** Leaves out a proof of drains that holds only between the runs of a CronJob. Counterexamples hold then, and stay. */
function withoutBlockedDrains(kinds: Kinds): Kinds {
  const isBlocked = (subject: Subject): boolean => subject.isBlockedByCronJob && !subject.sharesBudget;
  return {
    ...kinds,
    notPromised: (subject) =>
      isBlocked(subject) ? { ...kinds.notPromised(subject), [DRAINABLE]: BLOCKED } : kinds.notPromised(subject),
    restrictions: (subject) =>
      kinds.restrictions(subject).concat(isBlocked(subject) ? `${DRAINABLE} is not promised: ${BLOCKED}` : []),
    decisions: (subject) => {
      const all = kinds.decisions(subject);
      if (!isBlocked(subject)) return all;
      const decisions = all.decisions.filter(({ cell }) => cell.guarantee !== DRAINABLE || cell.verdict !== 'PROVED');
      return { ...all, decisions, answers: decisions.flatMap(answersIn) };
    },
  };
}

function decisionsOf(subject: Subject, explorer: SetExplorer): KindDecisions {
  const { decisions, notes } = decide(traitsOf(subject), explorer);
  const { questions, isForOneSet } = explorer;
  return { decisions, notes, answers: decisions.flatMap(answersIn), questions, isForOneSet };
}

function notPromisedTo(set: Traits, query: RunQuery): { readonly [guarantee: string]: string } {
  return Object.fromEntries(
    GUARANTEES.filter(({ id }) => query.guarantees.includes(id)).flatMap(({ id, notPromised }) => {
      const why = notPromised?.(set);
      return why === undefined ? [] : [[id, why]];
    }),
  );
}

function restrictionsOf(set: Traits, query: RunQuery): string[] {
  return [
    ...Object.entries(notPromisedTo(set, query)).map(([id, why]) => `${id} is not promised: ${why}`),
    ...onlyForTheseReplicas(set, query),
  ];
}

/** Groups the guarantees that are proved for these replicas only by the reason. */
function onlyForTheseReplicas(set: Traits, query: RunQuery): string[] {
  const reasons = new Map<string, string[]>();
  for (const guarantee of promised(set, query)) {
    const why = onlyTheseReplicas(set, guarantee);
    if (why !== undefined) reasons.set(why, [...(reasons.get(why) ?? []), guarantee.id]);
  }
  return [...reasons].map(([why, ids]) => `${ids.join(', ')}: not for every replica count, because ${why}`);
}
