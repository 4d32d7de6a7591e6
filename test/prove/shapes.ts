import { subjectIn, web } from './manifests';
import type { Problem } from '../../src/cluster/problem';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { shapeOf, shapeText } from '../../src/prove/question/shape';
import type { Subject } from '../../src/subject';

/** A state limit that none of these small problems reaches. */
export const MANY = 2_000_000;
export const IDS = GUARANTEES.map(({ id }) => id);

export const subject = (spec = '', options: Parameters<typeof web>[1] = {}): Subject =>
  subjectIn(web(spec, { replicas: 2, ...options }));

export const problemIn = (of: Subject, name: string, faults = 0): Problem =>
  problemOf(
    of,
    SCENARIOS.find((scenario) => scenario.name === name)!,
    faults,
  );

export const key = (problem: Problem, ids: readonly string[] = IDS): string => shapeText(shapeOf(problem, ids, MANY));
