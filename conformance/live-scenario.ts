/** Scenarios for the recorder (recorder/README.md describes the format), and how to shrink one that shows a bug. */
import type { Trace } from './trace-format';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
type Fields = { readonly [key: string]: Json };

export interface Scenario extends Fields {
  readonly name: string;
  readonly set: Fields;
  readonly steps: readonly Fields[];
}

/** Also the order of the fields in a file. */
const SCENARIO_FIELDS = ['name', 'doc', 'cache', 'gates', 'set'];
const ACTION_FIELDS = ['a', 'o', 'obj', 'p', 's', 'n', 'kind', 'verb', 'e', 'times', 'policy', 'arg'];

/** The actions of a trace, without their results. */
export function scenarioOf(trace: Trace): Scenario {
  const steps = trace.steps.map((step) => only(step as unknown as Fields, ACTION_FIELDS));
  return { ...only(trace as unknown as Fields, SCENARIO_FIELDS), steps } as unknown as Scenario;
}

const only = (fields: Fields, names: readonly string[]) =>
  Object.fromEntries(names.filter((name) => fields[name] !== undefined).map((name) => [name, fields[name]]));

/** The scenario as a file for the recorder, with one line per step. */
export function scenarioText(scenario: Scenario): string {
  const fields = Object.entries(only(scenario, SCENARIO_FIELDS)).map(
    ([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)},\n`,
  );
  return `{\n${fields.join('')}"steps": [\n${scenario.steps.map((step) => JSON.stringify(step)).join(',\n')}\n]\n}\n`;
}

/** Whether each candidate still shows the bug. It takes many candidates at once, because starting a recorder is slow. */
export type Shows = (candidates: readonly Scenario[]) => readonly boolean[];

/** The smallest scenario: without any one of its steps, or with a simpler value, it does not show the bug. */
export function shrink(scenario: Scenario, shows: Shows): Scenario {
  const smaller = reduced(withFewerSteps(scenario, shows), simplerScenarios, shows);
  return smaller === scenario ? scenario : shrink(smaller, shows);
}

/** Replaces the scenario by its first candidate that shows the bug, and repeats until no candidate does. */
function reduced(
  scenario: Scenario,
  candidatesOf: (scenario: Scenario) => readonly Scenario[],
  shows: Shows,
): Scenario {
  const candidates = candidatesOf(scenario);
  const smaller = candidates.length === 0 ? undefined : candidates[shows(candidates).indexOf(true)];
  return smaller === undefined ? scenario : reduced(smaller, candidatesOf, shows);
}

/** Delta debugging (Zeller and Hildebrandt, 2002), complements only: removes shorter and shorter runs of steps. */
function withFewerSteps(scenario: Scenario, shows: Shows): Scenario {
  let smallest = scenario;
  for (
    let size = scenario.steps.length;
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(Math.min(size, smallest.steps.length) / 2)
  ) {
    smallest = reduced(smallest, (candidate) => withoutRuns(candidate, size), shows);
  }
  return smallest;
}

/** Tries the last steps first, because steps after the divergence never matter. */
function withoutRuns(scenario: Scenario, size: number): Scenario[] {
  const { steps } = scenario;
  const ends = Array.from({ length: Math.ceil(steps.length / size) }, (_, index) => steps.length - index * size);
  return ends.flatMap((end) => {
    const shorter = withSteps(scenario, [...steps.slice(0, Math.max(end - size, 0)), ...steps.slice(end)]);
    return [shorter, ...renumbered(shorter)];
  });
}

/** Revisions are numbered in the order of creation. Without the step that created `r2`, the old `r3` becomes `r2`. */
function renumbered(scenario: Scenario): Scenario[] {
  const numberOf = ({ arg }: Scenario['steps'][number]) => Number(/^r(\d+)$/.exec(String(arg))?.[1] ?? 0);
  const less = scenario.steps.map((step) => (numberOf(step) > 1 ? { ...step, arg: `r${numberOf(step) - 1}` } : step));
  return scenario.steps.some((step) => numberOf(step) > 1) ? [withSteps(scenario, less)] : [];
}

/** Scenarios with one simpler value. The name and the number of steps stay. */
function simplerScenarios(scenario: Scenario): Scenario[] {
  const { name, set, steps, ...rest } = scenario;
  const heads = simplerValues(rest).map((head) => ({ ...(head as object), name, set, steps }) as Scenario);
  const sets = simplerValues(set).map((simpler) => ({ ...scenario, set: simpler }) as Scenario);
  const bodies = steps.flatMap(({ a, ...fields }, index) =>
    simplerValues(fields).map((simpler) =>
      withSteps(scenario, [...steps.slice(0, index), { a, ...(simpler as object) }, ...steps.slice(index + 1)]),
    ),
  );
  return [...heads, ...sets, ...bodies];
}

/** An object or a list with one member less or one member simpler; a number nearer to 0. The largest steps come first. */
function simplerValues(value: Json): Json[] {
  if (typeof value === 'number') {
    return [...new Set([0, Math.trunc(value / 2), value - Math.sign(value)])].filter(
      (simpler) => Math.abs(simpler) < Math.abs(value),
    );
  }
  if (Array.isArray(value)) return value.map((_, index) => without(value, index));
  if (typeof value !== 'object' || value === null) return [];
  const entries = Object.entries(value);
  const fewer = entries.map((_, index) => Object.fromEntries(without(entries, index)));
  return [
    ...fewer,
    ...entries.flatMap(([key, member]) => simplerValues(member).map((simpler) => ({ ...value, [key]: simpler }))),
  ];
}

const withSteps = (scenario: Scenario, steps: Scenario['steps']): Scenario => ({ ...scenario, steps });
const without = <T>(list: readonly T[], index: number): T[] => [...list.slice(0, index), ...list.slice(index + 1)];
