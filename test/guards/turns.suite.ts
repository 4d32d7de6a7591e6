/**
 * Goal: with the defaults of a database, a guarded update goes on as soon as its pod is back, and takes turns with a
 * drain. Neither waits for the other without an end or a printed way out.
 */
import { guarded, sharedPolicies, textOf } from './program';
import { releasedGuards } from './releases';
import { deploy, RELOAD, addNode, Stage, startBench } from './stage';
import { programsOf } from '../../conformance/refuter/programs';
import { RECENT } from '../../src/diagnose/live/clock';
import type { Gates } from '../../src/kubernetes/gates';
import { Bench, isReady } from '../cluster-bench/bench';
import { ORDER_GUARD_WAITS, pattern } from '../messages';
import { pause } from '../nodes/processes';

/** From 1.37 on, the controller waits by itself, unless this gate is off. */
const DISTRIBUTIONS: { title: string; version?: string; gates: Gates }[] = [
  { title: '1.30', version: '1.30.3', gates: {} },
  { title: '1.34', version: undefined, gates: {} },
  { title: '1.38', version: '1.38', gates: {} },
  { title: '1.38 without maxUnavailable', version: '1.38', gates: { MaxUnavailableStatefulSet: false } },
];

/** The first delay is 5 ms, so this many refusals reach the longest delay, which is longer than any wait of a Stage. */
const REFUSALS = 18;
const ROUNDS = Number(process.env.ROUNDS ?? 4);
const RACERS = 3;

const serving = (stage: Stage): number => [0, 1, 2].filter((at) => stage.pod(at) && isReady(stage.pod(at))).length;

/** An update begins, and then a drain of db-0 tries again and again. Returns the fewest ready pods. */
async function race(stage: Stage): Promise<number> {
  let fewest = 3;
  const count = (): void => void (fewest = Math.min(fewest, serving(stage)));
  stage.bench.nodes.watchers.add(count);
  const [first, last] = [2, 0].map((ordinal) => stage.pod(ordinal).metadata.uid);
  await stage.kubectl(`patch sts db -p '{"spec":{"template":{"metadata":{"annotations":{"round":"${first}"}}}}}'`);
  await stage.until('the budget knows of the update', async () => {
    const allowed = await stage.kubectl('get pdb -o jsonpath={.items[0].status.disruptionsAllowed}');
    return allowed === '0' || stage.pod(0)?.metadata.uid !== last;
  });
  for (const end = Date.now() + 120_000; stage.pod(0)?.metadata.uid === last; await pause(0.1)) {
    if (Date.now() > end) throw new Error(`the drain does not end:\n${stage.history.join('\n')}`);
    if (isReady(stage.pod(0))) await stage.bench.api.evict(stage.namespace, 'db-0');
    else await pause(0.4);
  }
  await stage.settled();
  await stage.until('the budget allows an eviction again', async () => {
    return (await stage.kubectl('get pdb -o jsonpath={.items[0].status.disruptionsAllowed}')) === '1';
  });
  stage.bench.nodes.watchers.delete(count);
  return fewest;
}

async function races(bench: Bench): Promise<number[]> {
  const racers = Array.from({ length: RACERS }, async (_, racer) => {
    const stage = await deploy(bench, `race-${racer}`);
    const fewest = [];
    for (let round = 0; round < ROUNDS; round++) fewest.push(await race(stage));
    return fewest;
  });
  return (await Promise.all(racers)).flat();
}

describe.each(DISTRIBUTIONS)('$title', ({ title, version, gates }) => {
  const waitsItself = title === '1.38';
  let bench: Bench;
  beforeAll(async () => {
    bench = await startBench({ programs: programsOf(version), hasControllerAccounts: true }, gates);
    await bench.apply(textOf(sharedPolicies()));
  }, 1_800_000);
  afterAll(() => bench.end());

  test('an update goes on by itself after an outage, also after the longest delay of the controller', async () => {
    const waits = [
      { seconds: 4, refusals: 0 },
      { seconds: 13, refusals: 0 },
      { seconds: 34, refusals: 0 },
      { seconds: 5, refusals: REFUSALS },
    ].map(async ({ seconds, refusals }) => {
      const stage = await deploy(bench, `outage-${seconds}`);
      await stage.keepDown(0);
      await stage.kubectl('rollout restart sts db');
      if (refusals > 0 && !waitsItself) await stage.refused(pattern`${ORDER_GUARD_WAITS}`);
      for (let change = 0; change < refusals; change++) await stage.kubectl(`annotate pod db-2 change-${change}=true`);
      await pause(seconds);
      expect(stage.deletions).toEqual([]);
      stage.setSick(0, false);
      await stage.until('db-0 is ready', () => isReady(stage.pod(0)));
      const since = Date.now();
      await stage.until('the update goes on', () => stage.deletions.length > 0);
      const wait = (Date.now() - since) / 1000;
      await stage.settled();
      expect(stage.deletions.filter(({ otherWasDown }) => otherWasDown !== undefined)).toEqual([]);
      return `${wait.toFixed(1)} s after ${seconds} s and ${refusals} further refusals`;
    });
    process.stdout.write(`${title}: the update went on ${(await Promise.all(waits)).join(', ')}\n`);
  }, 300_000);

  test('a drain that waits during an update never stops a second pod', async () => {
    expect(await races(bench)).toEqual(Array(RACERS * ROUNDS).fill(2));
  }, 1_800_000);

  test('a drain ends although the update waits for a pod that is down, as far as the budget allows', async () => {
    const objects = guarded('wide', { replicas: 5 });
    objects.find(({ kind }) => kind === 'PodDisruptionBudget').spec.maxUnavailable = 2;
    const stage = await deploy(bench, 'wide', objects);
    await Promise.all([stage.keepDown(0), stage.keepDown(1)]);
    await stage.setImage(2);
    await pause(RELOAD);
    stage.setSick(1, false);
    const { uid } = stage.pod(3).metadata;
    await stage.until('db-3 is evicted', async () => {
      await bench.api.evict('wide', 'db-3');
      return stage.pod(3)?.metadata.uid !== uid;
    });
    expect(stage.deletions).toEqual([]);
  }, 200_000);

  test('an update that cannot begin holds a drain, and `diagnose` prints the way out', async () => {
    await addNode(bench, 'old');
    await bench.type('kubectl cordon node-0');
    const stage = await deploy(bench, 'held');
    await bench.type('kubectl uncordon node-0');
    // The controller cannot store the new revision.
    await stage.kubectl('create quota revisions --hard=count/controllerrevisions.apps=1');
    await stage.takeDown(0);
    await stage.kubectl('rollout restart sts db');
    await pause(RELOAD);
    stage.setSick(0, false);
    await stage.until('db-0 is ready', () => isReady(stage.pod(0)));
    const drain = 'kubectl drain old --pod-selector=statefulset.kubernetes.io/pod-name --delete-emptydir-data';
    await expect(bench.type(`${drain} --timeout=8s`)).rejects.toThrow('disruption budget');
    await pause(RECENT);
    const [{ state, steps }] = (await stage.diagnosis()).sets;
    expect(state).toBe('STUCK');
    const deletions = steps.flatMap(({ command }) => (command?.includes('delete pod') ? command : []));
    expect(deletions).toHaveLength(1);
    await bench.type(deletions[0]);
    await stage.until('a pod has left the node', () => [0, 1, 2].some((at) => stage.pod(at)?.spec.nodeName !== 'old'));
    await stage.kubectl('delete quota revisions');
    await stage.kubectl('annotate sts db touched=1');
    await bench.type(drain, '', 120);
    await stage.settled();
  }, 300_000);
});

test('on 1.34, the same races stop two pods with the policies of 1.7.0', async () => {
  const bench = await startBench();
  try {
    await bench.apply(textOf(releasedGuards('1.7.0', 'shared')));
    const fewest = await races(bench);
    process.stdout.write(`with those policies, the fewest ready pods were ${fewest.join(' ')}\n`);
    expect(Math.min(...fewest)).toBeLessThan(2);
  } finally {
    await bench.end();
  }
}, 1_800_000);
