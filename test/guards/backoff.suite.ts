/**
 * Goal: after many refusals, the controller can miss the end of minReadySeconds, and the command of `diagnose` ends that wait.
 * Its queue keeps only the earliest retry of a StatefulSet, and each refusal doubles the next delay, up to 1000 seconds
 * (client-go, util/workqueue: delaying_queue.go and default_rate_limiters.go).
 */
import { Duration } from 'cdk8s';
import { guarded, namespaceObject, sharedPolicies, textOf } from './program';
import { Stage, startBench } from './stage';
import { RECENT } from '../../src/diagnose/live/clock';
import { Bench, isReady } from '../cluster-bench/bench';
import { diagnosisOfText } from '../diagnose/live';
import { ORDER_GUARD_WAITS, pattern } from '../messages';
import { pause } from '../nodes/processes';

const MIN_READY = 10;
/** The first delay is 5 ms, so this many refusals reach the longest delay. */
const REFUSALS = 18;

let bench: Bench;
beforeAll(async () => {
  bench = await startBench({ hasControllerAccounts: true });
}, 600_000);
afterAll(() => bench.end());

async function repair(stage: Stage, ordinal: number): Promise<void> {
  stage.setSick(ordinal, false);
  await stage.until(`db-${ordinal} is ready`, () => isReady(stage.pod(ordinal)));
}

/** Each change of a pod causes another refusal, as the time of a long outage would. Leaves db-0 and db-1 down. */
async function reachLongestDelay(stage: Stage): Promise<void> {
  await Promise.all([stage.takeDown(0), stage.takeDown(1)]);
  await stage.setImage(2);
  await stage.refused(pattern`${ORDER_GUARD_WAITS}`);
  for (let change = 0; change < REFUSALS; change++) await stage.kubectl(`annotate pod db-2 change-${change}=true`);
  // A pod that becomes ready brings forward the retry that is still planned with a shorter delay.
  await repair(stage, 0);
  await pause(MIN_READY + 2);
  await stage.takeDown(0);
}

test('an update that waits for the next retry goes on after the deletion of its highest pod', async () => {
  const stage = new Stage(bench, 'late');
  await bench.apply(
    textOf([
      namespaceObject('late'),
      ...sharedPolicies(),
      ...guarded('late', { minReady: Duration.seconds(MIN_READY) }),
    ]),
  );
  await stage.settled();
  await reachLongestDelay(stage);

  // The retry for db-0 comes before db-1 is available, and replaces the retry for db-1.
  await repair(stage, 0);
  await pause(MIN_READY / 2);
  await repair(stage, 1);
  await pause(RECENT + 2 * MIN_READY);
  expect(stage.deletions).toEqual([]);

  const live = await stage.kubectl('get sts,pods,pvc,controllerrevisions,events,nodes -o json');
  const [{ state, steps }] = diagnosisOfText(live, { clock: { now: Date.now() / 1000, isPiped: true } }).sets;
  expect(state).toBe('UNDECIDED');
  for (const command of steps.flatMap((step) => step.command ?? [])) await bench.type(command);
  await stage.until('db-0 is deleted', () => stage.deletions.length === 3);
  await stage.settled();
  expect(stage.deletions).toEqual([{ pod: 'db-2' }, { pod: 'db-1' }, { pod: 'db-0' }]);
}, 400_000);
