import { GUARANTEES, PROBLEMS } from './tla-problems';
import { tlc, tools } from './tlc';
import { PROPERTIES, tla } from '../../src/export/tla';
import { monitorsFor } from '../../src/prove/question/guarantees';
import { check } from '../../src/prove/search';

/**
 * Goal: TLC and our explorer agree about StatefulSet.tla. Method: on problems that together use all of the module, TLC finds as many distinct states and levels, no
 * violation of the properties that hold, and a violation of each other property.
 */
const jar = tools();
const MANY = 100_000;

const configuration = (properties: readonly string[]): string =>
  `SPECIFICATION Spec\nINVARIANT TypeOK\n${properties.map((name) => `PROPERTY ${name}\n`).join('')}CHECK_DEADLOCK FALSE\n`;

/** Our explorer's counts and verdicts. */
function verdicts(problem: (typeof PROBLEMS)[number][1]): {
  states: number;
  depth: number;
  held: string[];
  violated: string[];
} {
  const { exploration, violations, stuck } = check(problem, monitorsFor(GUARANTEES), { maxStates: MANY });
  expect(exploration).toMatchObject({ frontier: 0 });
  expect(exploration).not.toHaveProperty('reduced');
  const claims = Object.entries(PROPERTIES).map(([guarantee, name]): [string, boolean] => [
    name,
    !violations.has(guarantee),
  ]);
  if (!problem.everyStart) claims.push(['Converges', stuck.size === 0]);
  const names = (holds: boolean) => claims.filter(([, held]) => held === holds).map(([name]) => name);
  return { states: exploration.states, depth: exploration.depth + 1, held: names(true), violated: names(false) };
}

test.each(PROBLEMS)('%s', (name, problem) => {
  const exported = tla({
    title: name,
    problem,
    guarantees: GUARANTEES,
    converges: 'rollout/converges',
    version: '0',
    name,
    set: problem,
  });
  const { states, depth, held, violated } = verdicts(problem);
  const said = tlc(jar, name, exported, configuration(held));
  expect({
    states: said.states,
    depth: said.depth,
    violated: said.violated,
    output: said.violated === undefined && said.states === states ? '' : said.output,
  }).toEqual({ states, depth, violated: undefined, output: '' });
  for (const property of violated) expect(tlc(jar, name, exported, configuration([property])).violated).toBe(property);
});
