import {
  MOST_POD_STEPS,
  canConverge,
  convergenceQueries,
  extremesText,
  mostClaimSteps,
  ranksOf,
  stuckDefinitions,
} from './convergence';
import {
  DROPPED,
  aboutNext,
  comments,
  definitionText,
  twinsWithoutDropped,
  withoutDropped,
  type Definition,
} from './definition';
import { and, equal, not, type Expression } from './expression';
import { kindOf, type Kind } from './kind';
import { guaranteesOf, holds, invariantsOf, mostDisrupted } from './properties';
import { queryText, sat, unsat, type Query } from './query';
import { call, relationOf, startOf, type Relation } from './relation';
import { ORDER, declarationsOf, next, sortsOf } from './state';
import { windowOf, windowQueries } from './window';
import { RequestError } from '../../base/request';
import type { Exporter } from '../exporter';
import { RECREATE, refuse, type Uncovered } from '../refuse';

/** One part of the file: a heading, declarations, definitions and queries. */
const part = (title: string, words: string, ...texts: readonly string[]): string =>
  [`; ---- ${title} ----`, comments(words), ...texts.filter((text) => text !== '')].join('\n\n');

const definitionsText = (definitions: readonly Definition[]): string => definitions.map(definitionText).join('\n');
const queriesText = (queries: readonly Query[]): string => queries.map(queryText).join('\n\n');

const describe = (kind: Kind): string =>
  [
    kind.parallel ? 'podManagementPolicy: Parallel' : 'podManagementPolicy: OrderedReady',
    kind.onDelete
      ? 'updateStrategy: OnDelete'
      : kind.noRollingUpdateBlock
        ? 'updateStrategy: RollingUpdate, without a rollingUpdate block'
        : 'updateStrategy: RollingUpdate',
    kind.minReady
      ? `minReadySeconds above 0${kind.healthIsAvailability ? '' : ', as up to 1.33'}`
      : 'no minReadySeconds',
    ...(kind.noGracePeriod ? ['terminationGracePeriodSeconds: 0'] : []),
    kind.claims
      ? `volumeClaimTemplates, whenScaled: ${kind.whenScaledDelete ? 'Delete' : 'Retain'}, whenDeleted: ${kind.whenDeletedDelete ? 'Delete' : 'Retain'}`
      : 'no volumeClaimTemplates',
    ...(kind.budget === 0
      ? []
      : [`the gate MaxUnavailableStatefulSet, maxUnavailable: ${kind.budget ?? 'any number'}`]),
  ]
    .map((line) => `  ${line}`)
    .join('\n');

function relationPart({ variables, definitions, kind }: Relation): string {
  return part(
    '1. The relation',
    'The state of a set before and after a step. Ordinals are elements of any total order, so the file is about any number of replicas. spec.replicas and\n' +
      'the partition are sets of ordinals (those below the number). Guards are quantifiers over the other ordinals, and no function returns an ordinal, so\n' +
      'every query is decidable (EPR). Each action has the name of the component that takes the step.',
    sortsOf(kind),
    ORDER,
    declarationsOf(variables),
    '(declare-const k Ordinal) ; the ordinal that a step is about',
    definitionsText(definitions),
  );
}

/** Removing an ordinal from any step leaves a step of the rest, or no change. */
const lemmaQueries = (relation: Relation): Query[] =>
  relation.actions.map((action) => {
    const rest = action.local
      ? and(not(equal('k', DROPPED)), [withoutDropped(action.name), 'k'])
      : withoutDropped(action.name);
    return unsat(`projection: ${action.name}`, call(action), not(rest), not(withoutDropped('nothing-changes')));
  });

function lemmaPart(relation: Relation): string {
  return part(
    '2. The projection lemma',
    'Without one ordinal, any step is still a step of the others, or changes nothing there. So a violation that involves two ordinals exists for some number\n' +
      'of replicas if and only if it exists for two. Definitions with quantifiers are repeated here for all ordinals but the dropped one.',
    `(declare-const ${DROPPED} Ordinal)`,
    definitionsText(twinsWithoutDropped(relation.definitions).twins),
    queriesText(lemmaQueries(relation)),
  );
}

const variableNames = ({ variables }: Relation): string[] => variables.map(({ name }) => name);

/** The effect on a claim when its owner, a pod, is gone; the deletion of the set is not covered. */
const COLLECTS = ['collector', 'protection'];

function happensPart(relation: Relation): string {
  const queries = relation.actions.map((action) => {
    const step = [...allHold(relation), call(action), not('nothing-changes')];
    return COLLECTS.includes(action.name) && !relation.kind.whenScaledDelete
      ? unsat(`impossible: ${action.name}`, ...step)
      : sat(`possible: ${action.name}`, ...step);
  });
  return part(
    '4. The actions are possible',
    'A relation without steps would satisfy every property. Each action has a step that changes something, from a state that the invariants allow. The exceptions\n' +
      'are the actions that delete claims, if no pod owns a claim.',
    queriesText(queries),
  );
}

const allHold = ({ kind }: Relation): Expression[] =>
  invariantsOf(kind).flatMap(({ definitions }) => definitions.map((each) => holds(each)));

function invariantQueries(relation: Relation): Query[] {
  const [wellFormed, ...others] = invariantsOf(relation.kind);
  return [wellFormed, ...others].flatMap(({ title, definitions }) => {
    const before = [...new Set([...wellFormed.definitions, ...definitions])].map((each) => holds(each));
    return definitions.flatMap((each) => [
      unsat(`${title}: ${each.name} at the start`, startOf(relation), not(holds(each))),
      ...relation.actions.map((action) =>
        unsat(`${title}: ${action.name} preserves ${each.name}`, ...before, call(action), not(holds(each, next('')))),
      ),
    ]);
  });
}

function guaranteeQueries(relation: Relation): Query[] {
  return guaranteesOf(relation.kind).flatMap(({ definition, actions, needs, broken }) =>
    actions.map((action) => {
      const name = `${definition.name}: ${action}`;
      const step = [
        ...needs.map((each) => holds(each)),
        call(relation.actions.find((each) => each.name === action)!),
        not(definition.name),
      ];
      return broken?.by === action ? sat(name, ...step) : unsat(name, ...step);
    }),
  );
}

const UNBOUNDED =
  'The number of pods that the update loop takes down at once is not bounded here: a template that changes during a rollout starts it again from the\n' +
  'highest ordinal, or maxUnavailable is above 3 or a percentage.';

function propertiesPart(relation: Relation): string {
  const invariants = invariantsOf(relation.kind).flatMap(({ definitions }) => definitions);
  const notPromised = [
    ...guaranteesOf(relation.kind).flatMap(({ definition: { name }, broken }) =>
      broken === undefined ? [] : [`${name} does not hold: ${broken.why}.`],
    ),
    ...(relation.kind.parallel ? ['order/create and order/terminate are not promised under Parallel.'] : []),
    ...(mostDisrupted(relation.kind) === undefined ? [UNBOUNDED] : []),
  ].join('\n');
  return part(
    '3. Guarantees',
    `Invariants hold at the start, and every action preserves them. Guarantees of steps are checked for one step from any state that the invariants allow.\norder/create and order/terminate need no invariants, because a single guard decides each.\n${notPromised}`,
    definitionsText(invariants),
    definitionsText(aboutNext(invariants, variableNames(relation), next)),
    definitionsText(guaranteesOf(relation.kind).map(({ definition }) => definition)),
    queriesText([...invariantQueries(relation), ...guaranteeQueries(relation)]),
  );
}

function convergencePart(relation: Relation): string {
  const { kind } = relation;
  if (!canConverge(kind)) {
    return part(
      '5. Convergence',
      'Not covered: without a rollingUpdate block, the count status.currentReplicas decides whether an outdated pod is replaced by a new one.',
    );
  }
  const ranks = ranksOf(kind);
  return part(
    '5. Convergence',
    'Once users and faults have stopped, every step that Kubernetes takes by itself lowers the rank of each ordinal that it changes, and the status completes\n' +
      `an update at most once. That makes at most ${MOST_POD_STEPS + mostClaimSteps(kind)} steps per ordinal, and one more. If no such step is left, the set is what its spec asks for.`,
    extremesText(),
    definitionsText(ranks),
    definitionsText(aboutNext(ranks, variableNames(relation), next)),
    definitionsText(stuckDefinitions(relation)),
    queriesText(convergenceQueries(relation, allHold(relation))),
  );
}

const UNCOVERED: readonly Uncovered[] = [
  RECREATE,
  [
    ({ orderGuard = false }) => orderGuard,
    'the order guard has no proof for every replica count: choose --promela or --tla',
  ],
  [
    ({ parallel, onDelete, maxUnavailable, replacesUnavailableFirst }) =>
      parallel && !onDelete && maxUnavailable > 0 && replacesUnavailableFirst,
    'from Kubernetes 1.37 on, a Parallel set replaces unavailable pods first: write --kubernetes 1.36, or choose --promela or --tla',
  ],
];

const WINDOW = '6. The window';

function windowPart(relation: Relation, window: ReturnType<typeof windowOf>): string {
  if (window === undefined) {
    return part(WINDOW, 'The reachable states of two ordinals are too many for this file. `prove` explores them.');
  }
  return part(
    WINDOW,
    `The ${window.pairs} states of two ordinals that the explorer of \`prove\` reaches by any scaling and any fault, without a change of the template. The solver checks\n` +
      'that no step with any number of ordinals leaves them. With changes of the template there are too many for this file.',
    definitionsText(window.definitions),
    definitionsText(aboutNext(window.definitions, variableNames(relation), next)),
    queriesText(windowQueries(relation)),
  );
}

/** The whole file for one set, in SMT-LIB for z3 and cvc5. */
export const smt: Exporter = ({ title, set, problem, version }) => {
  if (set === undefined) {
    throw new RequestError('--smt writes proofs for all scenarios at once: leave out --scenario');
  }
  refuse('SMT-LIB', set, UNCOVERED);
  const kind = kindOf(set);
  const relation = relationOf(kind);
  const head = comments(
    [
      title,
      `written by cdk8s-stateful ${version}`,
      'The file is about all sets with these properties, with any number of replicas:',
      describe(kind),
      'Run: z3 FILE, or cvc5 --incremental --finite-model-find FILE. Each answer follows a line with the expected one.',
      "The controller's caches are up to date. The relation may allow steps that the controller never takes. That is sound for proofs, but an answer sat alone is",
      'not a counterexample.',
    ].join('\n'),
  );
  return {
    text: `${[
      head,
      '(set-logic ALL)',
      relationPart(relation),
      lemmaPart(relation),
      propertiesPart(relation),
      happensPart(relation),
      convergencePart(relation),
      windowPart(relation, windowOf(problem)),
    ].join('\n\n')}\n`,
  };
};
