import { RequestError } from '../base/request';
import type { Problem } from '../cluster/problem';
import { STEP_SWITCHES, type StepSwitches } from '../cluster/profile';

/** A part of a problem that an exporter does not cover, with its description. */
export type Uncovered = readonly [is: (problem: Problem) => boolean, words: string];

/** No format covers this. */
export const RECREATE: Uncovered = [
  ({ recreates }) => recreates,
  'updateStrategy is Recreate, which `prove` covers and no export does',
];

/** The switches of Kubernetes versions that the exports know. A problem in which another one is on is refused. */
const WRITTEN_SWITCHES: readonly (keyof StepSwitches)[] = [
  'healthIsAvailability',
  'deleteOfMissingPodIsDone',
  'waitsForOwnWrites',
  'replacesUnavailableFirst',
  'completesEveryUpdate',
  'scalesDownFirst',
  'budgetsFromPartition',
  'collectorChecksVersion',
];
const NEW_SWITCHES = STEP_SWITCHES.filter((name) => !WRITTEN_SWITCHES.includes(name)).map((name): Uncovered => [
  (problem) => problem[name],
  `no export covers ${name}, which is new in this version of Kubernetes: name an older one with --kubernetes`,
]);

/** Throws a RequestError that names all parts of the problem that the format does not cover. */
export function refuse(format: string, problem: Problem, uncovered: readonly Uncovered[]): void {
  const found = [...uncovered, ...NEW_SWITCHES].filter(([is]) => is(problem)).map(([, words]) => words);
  if (found.length > 0) {
    throw new RequestError(`no ${format} model is written, because it would leave something out: ${found.join('; ')}`);
  }
}
