import type { Explorations } from './explorations';
import { type Subject, subjectWith } from '../../subject';
import { type Traits, traitsOf } from '../../subject/traits';
import type { Question, RunQuery } from '../question';
import type { Recall } from '../question/explorer';
import { spareWork, workOf } from '../question/work';
import type { Outcome } from '../search';

/** Explores the questions about one set. */
export class SetExplorer {
  /** The number of questions explored. */
  questions = 0;
  /**
   * Whether other numbers of replicas were explored. Their placement depends on more than the traits of the set, so
   * other sets of the kind cannot share the decisions.
   */
  isForOneSet = false;
  /** The limit of work for each exploration, once the set cannot be proved any more. */
  private work?: number;

  constructor(
    readonly query: RunQuery,
    private readonly subject: Subject,
    private readonly explorations: Explorations,
  ) {}

  explore(question: Question, work = this.work): Outcome {
    this.questions++;
    const states = work === undefined ? Infinity : Math.ceil(work / workOf(question.problem));
    const maxStates = Math.min(this.query.maxStates, states);
    return this.explorations.outcomeOf(question, { ...this.query, maxStates }, this.subject.name);
  }

  /** Shortens all further explorations. Only a BOUNDED answer calls for this, so it never costs a set its proof. */
  boundWork(): void {
    this.work = spareWork(this.query.maxStates);
  }

  /** Keeps other results, which depend only on their key. */
  get recall(): Recall {
    return this.explorations.recall;
  }

  /** Explores this set under another query, and counts its questions here. */
  withQuery<Answer>(query: RunQuery, explore: (explorer: SetExplorer) => Answer): Answer {
    const other = new SetExplorer(query, this.subject, this.explorations);
    const answer = explore(other);
    this.questions += other.questions;
    this.isForOneSet ||= other.isForOneSet;
    return answer;
  }

  /** The same set with another number of replicas. */
  withReplicas(replicas: number): Traits {
    this.isForOneSet = true;
    return traitsOf(subjectWith(this.subject, replicas));
  }
}
