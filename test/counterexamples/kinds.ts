/** Chooses the counterexamples to type from the report of `prove`. */
import { ENGINE_ANNOTATION } from '../../src/manifest/annotations';
import { prove } from '../../src/prove';
import type { Cell, RefutedByRun } from '../../src/prove/report';
import { exceptionOf, SCALE_DOWNS } from '../../src/prove/caveats/events';
import { read } from '../prove/manifests';

export interface Kind {
  readonly cell: RefutedByRun;
  /** Whether only the model `peers-of-last-run` has it. The engine's own model says that the servers recover. */
  readonly isRefinedAway: boolean;
}

function ordinaryCounterexamples(objects: readonly object[]): RefutedByRun[] {
  const [{ cells }] = prove(read(objects.map((object) => JSON.stringify(object)).join('\n---\n')), {}).sets;
  return cells.filter((cell): cell is RefutedByRun => cell.counterexample !== undefined && !exceptionOf(cell));
}

function withoutEngine(object: any): object {
  const annotations = { ...object.metadata.annotations, [ENGINE_ANNOTATION]: undefined };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

const scalesDown = ({ scenario }: Cell): boolean => SCALE_DOWNS.includes(scenario);

/** Counterexamples are of one kind if the same happens to the pods, such as in an update and in a canary. */
function keyOf(cell: RefutedByRun): string {
  const steps = cell.counterexample.timeline.steps.filter(({ actor }) => actor !== 'user');
  return [cell.guarantee, scalesDown(cell), ...steps.map(({ action }) => action)].join();
}

/** One counterexample of each kind with ordinary faults. Scale-downs come last: etcd takes no removed member back. */
export function kindsOf(objects: readonly object[]): Kind[] {
  const own = ordinaryCounterexamples(objects);
  const isProved = ({ guarantee, scenario }: Cell) =>
    !own.some((cell) => cell.guarantee === guarantee && cell.scenario === scenario);
  const all = [...own, ...ordinaryCounterexamples(objects.map(withoutEngine)).filter(isProved)];
  return all
    .filter((cell) => all.find((first) => keyOf(first) === keyOf(cell)) === cell)
    .sort((a, b) => Number(scalesDown(a)) - Number(scalesDown(b)))
    .map((cell) => ({ cell, isRefinedAway: !own.includes(cell) }));
}
