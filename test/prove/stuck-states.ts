import { subjectIn, web } from './manifests';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { CAUSES } from '../../src/prove/search/causes';
import { explore } from '../../src/prove/search/explore';
import { findStuck } from '../../src/prove/search/liveness';
import { canStay, missesSpec } from '../../src/prove/search/stuck';

/** The nearest stuck state for each cause, found in two ways: by liveness in the whole graph, and by examining each state alone. */
export function stuckStates(
  spec: string,
  name: string,
  faults: number,
): { graph: [number, number][]; states: [number, number][] } {
  const problem = problemOf(
    subjectIn(web(spec, { replicas: 2 })),
    SCENARIOS.find((scenario) => scenario.name === name)!,
    faults,
  );
  const search = explore(problem, [], { maxStates: 10_000, keepEdges: true });
  if (search.frontier > 0) throw new Error(`${search.frontier} states are left`);
  const graph = [...findStuck(search)].sort();
  const { words } = search.layout;
  const nearest = new Map<number, number>();
  for (let s = 0; s < search.states; s++) {
    const row = search.rows.slice(s * words, (s + 1) * words);
    const cause = CAUSES.find((each) => missesSpec(search, row, each));
    if (cause !== undefined && !nearest.has(cause) && canStay(search, row, search.states) === true)
      nearest.set(cause, s);
  }
  return { graph, states: [...nearest].sort() };
}
