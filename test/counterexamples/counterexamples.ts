/** Goal: each kind of counterexample with ordinary faults ends on real servers as `prove` says. */
import { Kind, kindsOf } from './kinds';
import { Typist } from './typist';
import type { RefutedByRun } from '../../src/prove/report';
import { Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { Scene, survives } from '../fixture/judge';
import { synthesize } from '../fixture/program';
import { SET } from '../fixture/target';
import { pause } from '../nodes/processes';
import { type TimelineStep } from '../../src/prove/timeline';
import { LOSES_READINESS } from '../messages';

/** Seconds after which servers count as stuck. Each engine elects a leader in less than half of that. */
const PATIENCE = 90;

const namespaced = (command: string | undefined, { cluster }: Fixture) =>
  command?.replace('-n model', `-n ${cluster.namespace}`);

async function scaleTo(database: Fixture, replicas: number): Promise<void> {
  await database.cluster.type(`kubectl scale statefulset/${SET} --replicas=${replicas}`);
  database.set.spec.replicas = replicas;
}

function expectSameEnd({ cluster }: Fixture, { counterexample }: RefutedByRun): void {
  const { pods } = counterexample.timeline.steps.at(-1)!.after;
  const unready = pods.filter(({ ready }) => !/^(\d+)\/\1$/.test(ready)).map(({ name }) => name);
  expect(unready).not.toEqual([]);
  expect(unready.filter((name) => cluster.areReady(name))).toEqual([]);
}

/** The member stays down for as long as the others go on without it. */
async function measurePause({ database, recording, byHand }: Scene, typist: Typist): Promise<void> {
  await typist.awaitStops();
  const isUpdating = async () =>
    !/^(\S+) \1$/.test(
      await database.cluster.type(`kubectl get sts ${SET} -o 'jsonpath={.spec.replicas} {.status.updatedReplicas}'`),
    );
  for (const end = Date.now() + 3 * PATIENCE * 1000; Date.now() < end; await pause(2)) {
    if (!(await recording.hasMoreWrites(10, PATIENCE))) return typist.hasFaults ? byHand() : undefined;
    if (!typist.hasFaults || !(await isUpdating())) return;
  }
}

async function followAdvice({ database, byHand }: Scene, { guarantee, counterexample }: RefutedByRun): Promise<void> {
  const { start, steps } = counterexample.timeline;
  const broken = steps.at(-1)!.after.pods.filter(({ image }) => image.endsWith(':broken'));
  if (guarantee === 'rollout/recovers') for (const { name } of broken) await database.cluster.delete(name);
  else await scaleTo(database, start.replicas);
  byHand();
}

async function compareEnd(scene: Scene, typist: Typist, { cell, isRefinedAway }: Kind): Promise<void> {
  const { stuck } = cell.counterexample;
  if (!stuck) {
    expectSameEnd(scene.database, cell);
    await measurePause(scene, typist);
  }
  await typist.endFaults();
  // `survives` goes on to wait until all pods are ready.
  if (!stuck || isRefinedAway) return;
  await pause(PATIENCE);
  expectSameEnd(scene.database, cell);
  await followAdvice(scene, cell);
}

/** The model has no roles, and a primary can stay ready when it is cut off. It comes back as a replica. */
export async function demoteFirstPod(database: Fixture): Promise<void> {
  const [first] = database.pods;
  if ((await database.client.ask('leader')) === '' || (await database.roles())[0] !== first) return;
  await database.cluster.delete(first, undefined, 15);
  await database.settled();
}

/**
 * A counterexample in which the crashed pod stays stuck names its condition: that pod misses writes. A primary hands over
 * within two seconds, so the crash comes first, which leads to the same state of the model.
 */
function stepsOf({ cell, isRefinedAway }: Kind): TimelineStep[] {
  const comesFirst = ({ action }: TimelineStep): number => Number(!isRefinedAway && action.endsWith(' crashes'));
  return [...cell.counterexample.timeline.steps].sort((a, b) => comesFirst(b) - comesFirst(a));
}

async function type(database: Fixture, event: string, kind: Kind): Promise<void> {
  const { timeline } = kind.cell.counterexample;
  await scaleTo(database, timeline.start.replicas);
  await database.settled();
  if (timeline.steps.some(({ action }) => action.endsWith(LOSES_READINESS))) await demoteFirstPod(database);
  const typist = new Typist(database);
  const steps = stepsOf(kind).map((step) => ({ ...step, command: namespaced(step.command, database) }));
  const cause = async (scene: Scene): Promise<void> => {
    for (const step of steps) {
      // The pods that have stopped fall behind.
      if (step.action.endsWith(' is deleted')) await scene.recording.moreWrites();
      await typist.take(step);
      database.set.spec.replicas = step.after.replicas;
    }
    await compareEnd(scene, typist, kind);
  };
  try {
    // A failover after the first fault is no part of the pause.
    while (['user', 'fault'].includes(steps[0].actor)) await typist.take(steps.shift()!);
    await survives(database, event, cause, { table: 'counterexamples' });
  } finally {
    await typist.endFaults();
  }
}

export function typeCounterexamples(target: Target, edit: Edit = {}, isWanted = (_: Kind) => true): void {
  const objects = synthesize(target, 'model', edit);
  const { replicas, template } = objects.find(({ kind }) => kind === 'StatefulSet').spec;
  const imageOf = (name: string) =>
    target.imageOf(/:(next|fixed)-\d+$/.test(name) ? template.spec.containers[0].image : name);

  describe(`${target.server}, ${replicas} servers`, () => {
    let database: Fixture;
    beforeAll(async () => {
      database = new Fixture({ ...target, imageOf }, edit);
      await database.start();
      // The leader of RabbitMQ is that of the queue, which a recording creates.
      await database.stop(await database.record());
    });
    afterAll(() => database.end());

    for (const kind of kindsOf(objects).filter(isWanted)) {
      const { guarantee, scenario } = kind.cell;
      const event = `${guarantee} in ${scenario}, ${replicas} servers`;
      test(`${event}: ${kind.isRefinedAway ? 'they recover' : 'the same end'}`, () => type(database, event, kind));
    }
  });
}
