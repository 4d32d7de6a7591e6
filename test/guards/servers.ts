/** Goal: on real servers, the counterexample of `prove` takes a second server without the guards, and none with them. */
import { BOTH, sharedPolicies } from './program';
import { demoteFirstPod } from '../counterexamples/counterexamples';
import { kindsOf } from '../counterexamples/kinds';
import { Typist } from '../counterexamples/typist';
import { Fixture, Target } from '../fixture/fixture';
import { measurementOf } from '../fixture/history';
import { judge } from '../fixture/judge';
import { synthesize } from '../fixture/program';
import { pause } from '../nodes/processes';

/** Seconds for which the member stays down after the update is applied. */
const DOWN = 30;

export function typeWithGuards(target: Target): void {
  const objects = synthesize(target, 'model', {});
  const [{ image }] = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  const { steps } = kindsOf(objects).find(({ cell }) => cell.scenario === 'roll-image')!.cell.counterexample.timeline;
  let database: Fixture;

  beforeAll(async () => {
    database = new Fixture({ ...target, imageOf: (name) => target.imageOf(/:next-\d+$/.test(name) ? image : name) });
    await database.start();
  });
  afterAll(() => database.end());

  /** Prints the times, which no test asserts. */
  async function underWrites(event: string, cause: () => Promise<void>): Promise<void> {
    const recording = await database.record();
    const start = Date.now();
    await cause();
    await database.settled();
    const seconds = Math.round((Date.now() - start) / 1000);
    const measured = measurementOf(await judge(database, recording));
    process.stdout.write(
      `${target.server}, ${event}: ${seconds} s, longest pause ${measured.pause} s, ${measured.answered} writes\n`,
    );
    expect(measured.lost).toBe(0);
  }

  describe.each([
    ['without guards', false],
    ['with guards', true],
  ])('%s', (title, isGuarded) => {
    if (isGuarded) {
      test('adding them restarts no server', async () => {
        const { runs } = database;
        const guarded = [...sharedPolicies(), ...database.synthesize({ props: { guards: BOTH } })];
        // The counterexample has changed the image.
        const { containers } = guarded.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
        containers[0].image = database.cluster.pod(database.pods[0]).spec.containers[0].image;
        await database.deploy(guarded);
        expect(database.runs).toEqual(runs);
      });
    }

    test('an ordinary rollout loses no write', () => underWrites(`rollout ${title}`, () => database.restart()));

    test(`an update while a member is down ${isGuarded ? 'waits' : 'takes a second member'}`, async () => {
      await demoteFirstPod(database);
      const highest = database.cluster.pod(database.pods[2]);
      const typist = new Typist(database);
      for (const step of steps.filter(({ actor }) => actor === 'user' || actor === 'fault')) {
        await typist.take({ ...step, command: step.command?.replace('-n model', '') });
      }
      await underWrites(`counterexample ${title}`, async () => {
        await typist.typeCommands();
        await pause(DOWN);
        const isTaken = highest.stopping;
        await typist.endFaults();
        expect(isTaken).toBe(!isGuarded);
      });
    });
  });
}
