import { subjectIn, web } from './manifests';
import { FAULT_DELETED, FAULT_FAILED, FAULT_NODE_LOST, KUBELET_START, NODE_RETURNED } from '../../src/cluster/label';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { windowOf } from '../../src/prove/question/window';
import type { Exploration } from '../../src/prove/report';
import type { Outcome } from '../../src/prove/search';
import {
  happened,
  statementFor,
  statementForEveryCount,
  statementForEveryEnd,
  witnessNames,
} from '../../src/prove/verdict/statement';

/** Goal: a statement names exactly the assumptions of its proof. */

const SUBJECT = subjectIn(web('', { replicas: 9 }));
const actors = (...all: readonly number[]): number => all.reduce((bits, actor) => bits | (1 << actor), 0);
const outcome = (exploration: Partial<Exploration> = {}): Outcome =>
  ({
    exploration: { states: 1234, transitions: 5000, depth: 9, frontier: 0, ...exploration },
    actors: actors(KUBELET_START, FAULT_FAILED, FAULT_DELETED),
  }) as Outcome;
const problemIn = (name: string, faults = 1) =>
  problemOf(
    SUBJECT,
    SCENARIOS.find((scenario) => scenario.name === name)!,
    faults,
  );

test.each<[string, number, Partial<Exploration>, string]>([
  [
    'roll-image',
    1,
    {},
    'For 9 replicas under Kubernetes 1.34.4, when it happens, with at most 1 fault among {pod failed, pod deleted}, ' +
      'fresh caches, fair controllers and kubelets, a node for every pod: it holds. 1,234 states, depth 9, frontier empty.',
  ],
  [
    'roll-image',
    0,
    { frontier: 5678 },
    'For 9 replicas under Kubernetes 1.34.4, when it happens, with no fault, ' +
      'fresh caches, fair controllers and kubelets, a node for every pod: it holds. 1,234 states, depth 9, 5,678 states not expanded.',
  ],
  [
    'stale-caches',
    2,
    { reduced: true },
    'For 2 replicas (they stand for 9: what happens to more also happens to these) under Kubernetes 1.34.4, when it happens, with at most 2 faults among {pod failed, pod deleted}, ' +
      'stale caches, fair controllers and kubelets, a node for every pod: it holds. 1,234 states after reductions, frontier empty.',
  ],
  [
    'drain-each-node',
    0,
    {},
    'For 3 replicas (they stand for 9: what happens to more also happens to these) under Kubernetes 1.34.4, when it happens (1 drain), with no fault, ' +
      'fresh caches, fair controllers and kubelets, 10 nodes in 3 zones (assumed), storage class standard (assumed): it holds. 1,234 states, depth 9, frontier empty.',
  ],
])('the statement about a scenario: %s, %d faults, %j', (name, faults, exploration, text) => {
  expect(statementFor(SUBJECT, problemIn(name, faults), 'it holds', 'it happens', outcome(exploration))).toBe(text);
});

test('the statement about steps for every replica count', () => {
  const window = (id: string) => windowOf(GUARANTEES.find((guarantee) => guarantee.id === id)!)!;
  const text =
    'However many replicas, under Kubernetes 1.34.4, with any number of scalings, partitions, template changes and faults among {pod failed, pod deleted}, fresh caches';
  expect(statementForEveryCount(SUBJECT, 'it holds', window('order/create'), outcome())).toBe(
    `${text}: it holds. Window of 2 ordinals, 1,234 states, depth 9, frontier empty.`,
  );
  expect(statementForEveryCount(SUBJECT, 'it holds', window('storage/kept'), outcome())).toBe(
    `${text}, with its PVCs, processes and nodes: it holds. Window of 1 ordinal, 1,234 states, depth 9, frontier empty.`,
  );
});

test('the statement about the end of runs for every replica count', () => {
  const ends = {
    rank: 11,
    states: 1440,
    transitions: 10122,
    actors: actors(FAULT_DELETED),
    together: 2,
    stuck: false,
    stuckUnscaled: false,
  };
  const text = (what: string): string =>
    'However many replicas, under Kubernetes 1.34.4, with any number of scalings and faults among {pod deleted}, fresh caches, fair controllers and kubelets, a node for every pod: it holds. ' +
    `Once users and faults stop, at most 11 steps for each ordinal that is wanted or has a pod: window of 1 ordinal, 1,440 states without a cycle of such steps, and ${what} ordinals that stay where the spec is not met.`;
  expect(statementForEveryEnd(SUBJECT, 'it holds', 'scalings and ', ends, true)).toBe(text('no 2'));
  expect(statementForEveryEnd(SUBJECT, 'it holds', 'scalings and ', ends, false)).toBe(text('2'));
});

test('the witnesses are the events that are possible: faults, returning nodes and stale caches', () => {
  const witnesses = (name: string, faults: number): string[] =>
    witnessNames(problemIn(name, faults)).map(([, what]) => what);
  const FAULTS = [
    'container crashed',
    'readiness lost',
    'pod failed',
    'pod deleted',
    'sync interrupted',
    'write refused',
  ];
  expect(witnesses('roll-image', 0)).toEqual([]);
  expect(witnesses('roll-image', 1)).toEqual(FAULTS);
  // The loss of the node is the first of two faults.
  expect(witnesses('node-lost', 2)).toEqual([...FAULTS, 'node lost', 'node returned']);
  expect(witnesses('stale-caches', 0)).toEqual(['cache behind']);
  const lost = { actors: actors(FAULT_NODE_LOST) };
  expect([FAULT_NODE_LOST, NODE_RETURNED].map((actor) => happened(lost, actor))).toEqual([true, false]);
});
