import { componentsOf, hasCycle } from '../../src/prove/search/components';
import type { Search } from '../../src/prove/search/explore';
import { randomFrom } from '../cluster/problems';

/**
 * Goal: two states are in one component if and only if they reach each other, and hasCycle is true if and only if a component has several states.
 * Method: random graphs, sparse enough that about half of them have a cycle. They have no steps from a state to itself, because the search keeps none.
 */

function graph(seed: number): Search {
  const random = randomFrom(seed);
  const states = 1 + random(12);
  const steps = Array.from({ length: random(states + 4) }, () => [random(states), random(states)]).filter(
    ([from, to]) => from !== to,
  );
  const of = (state: number) => steps.flatMap(([from, to]) => (from === state ? [to] : []));
  const edges = [...Array(states).keys()].map(of);
  const edgeStart = edges.reduce((starts, targets) => [...starts, starts[starts.length - 1] + targets.length], [0]);
  return { states, edges: Int32Array.from(edges.flat()), edgeStart: Int32Array.from(edgeStart) } as unknown as Search;
}

/** All states that are reachable from a state, itself included. */
function reachedFrom(state: number, { edges, edgeStart }: Search): Set<number> {
  const reached = new Set([state]);
  for (const from of reached) for (const to of edges.subarray(edgeStart[from], edgeStart[from + 1])) reached.add(to);
  return reached;
}

test('two states are in one component if and only if each reaches the other, and each component has the reported size', () => {
  for (const each of [...Array(400).keys()].map(graph)) {
    const { of, size } = componentsOf(each);
    const reached = [...of.keys()].map((state) => reachedFrom(state, each));
    const together = [...of.keys()].map((a) => [...of.keys()].filter((b) => reached[a].has(b) && reached[b].has(a)));
    expect([...of.keys()].map((a) => [...of.keys()].filter((b) => of[a] === of[b]))).toEqual(together);
    expect([...of].map((component) => size[component])).toEqual(together.map(({ length }) => length));
  }
});

test('hasCycle is true if and only if a component has more than one state', () => {
  const graphs = [...Array(2000).keys()].map(graph);
  const found = graphs.map(hasCycle);
  expect(found).toEqual(graphs.map((each) => componentsOf(each).size.some((size) => size > 1)));
  expect(found.filter(Boolean).length).toBeGreaterThan(400);
  expect(found.filter((has) => !has).length).toBeGreaterThan(400);
});
