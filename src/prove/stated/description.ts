import type { Stated } from '../../manifest/stated';
import type { Subject } from '../../subject';
import type { Traits } from '../../subject/traits';
import type { Caveat } from '../caveats/caveat';
import { edit, type Scenario, SCENARIOS } from '../question/scenarios';
import { EDIT_REPLICAS } from '../../cluster/problem';
import type { Question } from '../facts/fact';
import type { FactName } from '../evidence';

/** The answer of an argument that needs no search. test/prove/counting.test.ts compares each with the whole search. */
export interface Counted {
  readonly holds: boolean;
  readonly why: string;
}

/** A scenario that tests a stated guarantee. */
export interface Trial extends Scenario {
  /** Absent if only the search can decide it. */
  readonly counted?: Counted;
}

/** The changes of a manifest that verdict/stated/changes.ts can make. */
export type ChangeName =
  | 'budget'
  | 'guard'
  | 'higherPartition'
  | 'moreReplicas'
  | 'nodesApart'
  | 'noMinReady'
  | 'policy'
  | 'published'
  | 'retention'
  | 'rolling'
  | 'waitForPods'
  | 'zoneSpread';

/** All that `prove` knows about one kind of stated guarantee, besides its monitor. */
export interface Description {
  readonly trials: (stated: Stated, set: Traits, faults: number) => readonly Trial[];
  /** The end of an autoscaler's range that is explored beside the replicas. */
  readonly worseEnd: 'minReplicas' | 'maxReplicas';
  /** The facts that it needs. Present if the guarantee has no trials, because it needs no search. */
  readonly needs?: (question: Question) => readonly FactName[];
  /** Present if it follows from the behaviour of the servers, and not from the rules of Kubernetes. */
  readonly restsOnServers?: true;
  /**
   * Lines that promise less, the strongest first.
   *
   * @param lost the most pods that the outage of a line takes
   */
  readonly weaker?: (stated: Stated, subject: Subject, lost: (line: Stated) => number) => readonly Stated[];
  /** Why a field refutes it without a run. */
  readonly whySwitchedOff?: (stated: Stated, subject: Subject) => string | undefined;
  /** The caveats that depend on the line. Their claims are filled in. */
  readonly caveats?: (stated: Stated, subject: Subject) => readonly Omit<Caveat, 'claims'>[];
  /** The least intrusive first. */
  readonly helpedBy: readonly ChangeName[];
}

export const named = (name: string): Scenario => SCENARIOS.find((scenario) => scenario.name === name)!;

export const UPDATES = ['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary'].map(named);

export const scaledTo = (...counts: readonly number[]): Scenario => ({
  name: 'scale-down',
  title: `the StatefulSet is scaled to ${counts.join(', and then to ')}`,
  isExact: true,
  change: ({ replicas }) => ({
    slots: Math.max(replicas, ...counts),
    edits: counts.map((count) => edit(EDIT_REPLICAS, count)),
  }),
});

export const exceptions = (...events: readonly (string | false)[]): Omit<Caveat, 'claims'>[] =>
  events.flatMap((words) => (words === false ? [] : { effect: 'exception', words }));

export const ifOnDelete = ({ onDelete }: Subject): string | undefined =>
  onDelete ? 'updateStrategy is OnDelete, so whoever deletes the pods decides that' : undefined;
