/**
 * Goal: whatever the timing, the real controller deletes no ready pod while another pod has been down for a second.
 * That second begins again when a terminating pod is gone: the status is late, and no policy can see a missing pod.
 * Method: seeded runs of edits, evictions and failing probes, judged from a watch of the pods.
 */
import { guarded, namespaceObject, textOf } from './program';
import { Deletion, Stage, startBench } from './stage';
import { DisruptionBudget } from '../../src';
import { guardsText } from '../../src/report/guards-text';
import { Bench } from '../cluster-bench/bench';
import { scatteredRandom } from '../cluster/problems';
import { pause } from '../nodes/processes';

const RUNS = 200;
const AT_ONCE = 20;
const MOST_REPLICAS = 5;

let bench: Bench;
beforeAll(async () => {
  bench = await startBench({ hasControllerAccounts: true });
  await bench.apply(guardsText());
}, 600_000);
afterAll(() => bench.end());

interface Run {
  readonly seed: number;
  readonly deletions: readonly Deletion[];
  readonly history: readonly string[];
  /** Whether a pod left a scale-down out of turn, so that the highest pod had to be deleted by hand. */
  readonly neededHelp: boolean;
}

/** Each run begins and ends with a settled StatefulSet. */
async function race(stage: Stage, seed: number): Promise<Run> {
  const next = scatteredRandom(seed);
  let replicas = stage.size;
  const actions: (() => unknown)[] = [
    () => stage.setImage(1 + next(4)),
    () => stage.setImage(1 + next(4)),
    () => stage.edit({ replicas: (replicas = MOST_REPLICAS - next(3)) }),
    () => bench.api.evict(stage.namespace, `db-${next(replicas)}`),
    () => stage.setSick(next(replicas), true),
    () => stage.setSick(next(replicas), false),
  ];
  for (let step = 0; step < 6; step++) {
    await actions[next(actions.length)]();
    await pause([0, 0.05, 0.5, 1.5, 2, 3][next(6)]);
  }
  for (let ordinal = 0; ordinal < MOST_REPLICAS; ordinal++) stage.setSick(ordinal, false);
  const hasGap = (): boolean =>
    replicas === 3 &&
    stage.pod(3) === undefined &&
    stage.pod(4)?.metadata.deletionTimestamp === undefined &&
    stage.pod(4) !== undefined;
  await stage.until('the scale-down has ended', () => stage.pod(replicas) === undefined);
  const neededHelp = hasGap();
  if (neededHelp) await stage.deleteByHand(4);
  await stage.settled();
  return { seed, neededHelp, deletions: stage.deletions.splice(0), history: stage.history.splice(0) };
}

async function raceAll(order: boolean, count: number): Promise<Run[]> {
  const namespaces = Array.from({ length: AT_ONCE }, (_, lane) => `${order ? 'guarded' : 'plain'}-${lane}`);
  const props = { guards: { order, installedPolicies: true }, disruptionBudget: DisruptionBudget.none() };
  await bench.apply(textOf(namespaces.flatMap((name) => [namespaceObject(name), ...guarded(name, props)])));
  const lanes = namespaces.map(async (namespace, lane) => {
    const stage = new Stage(bench, namespace);
    bench.api.watch(`/apis/apps/v1/namespaces/${namespace}/statefulsets`, ({ object: { metadata, spec, status } }) =>
      stage.note(
        `generation ${metadata.generation} wants ${spec.replicas};` +
          ` the status of ${status.observedGeneration} has ${status.availableReplicas} of ${status.replicas}`,
      ),
    );
    await stage.settled();
    const runs: Run[] = [];
    for (let seed = lane + 1; seed <= count; seed += AT_ONCE) runs.push(await race(stage, seed));
    stage.end();
    return runs;
  });
  return (await Promise.all(lanes)).flat();
}

const isViolated = ({ deletions }: Run): boolean => deletions.some(({ otherWasDown = 0 }) => otherWasDown >= 1000);

test('without the guard, the races find such deletions', async () => {
  const violated = (await raceAll(false, AT_ONCE)).filter(isViolated);
  process.stdout.write(`Without the guard, ${violated.length} of ${AT_ONCE} runs have such a deletion.\n`);
  expect(violated).not.toEqual([]);
});

test(`with the guard, none of ${RUNS} runs has such a deletion, and each run ends`, async () => {
  const runs = await raceAll(true, RUNS);
  const deletions = runs.flatMap((run) => run.deletions);
  const close = deletions.flatMap(({ otherWasDown }) => otherWasDown ?? []);
  const helped = runs.filter(({ neededHelp }) => neededHelp).length;
  process.stdout.write(
    `${deletions.length} deletions; another pod was down for [${close.join(', ')}] ms; ${helped} runs needed help.\n`,
  );
  expect(runs.filter(isViolated)).toEqual([]);
  expect(deletions.length).toBeGreaterThan(RUNS);
}, 1_200_000);
