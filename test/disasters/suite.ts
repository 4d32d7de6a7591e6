import { Database } from './database';
import { Disaster } from './disaster';
import { keep } from './failure';
import { FAULTS, FIRST_MINUTE } from './faults';
import { FULL, HALF_FULL } from './full-volumes';
import { measurementOf, ofReplacedPrimaries } from './history';
import { NAMESAKE, STRANGER } from './intruders';
import { digestOf } from './manifests';
import { CRASHING_CONSUMER, DELETION, QUIET, RENEWAL, RESTART, UPGRADE } from './operations';
import { PASSWORDS, startWatched } from './passwords';
import { releasedLibrary } from './released-library';
import { Target } from './target';
import { UPDATES } from './updates';
import { pause } from '../nodes/processes';
import { recorded } from '../nodes/record';

/** With a number of minutes, faults follow each other at random for that long. Otherwise each disaster happens once. */
const MINUTES = Number(process.env.DISASTER_MINUTES ?? 0);
/** It chooses the faults, their lengths and the calls. The servers still differ from run to run. */
const SEED = Number(process.env.DISASTER_SEED ?? 1);
const IS_ENCRYPTED = process.env.DISASTER_TLS !== 'off';

/** In the order in which they run. FULL leaves large elements behind, so it is the last with its database. */
export const DISASTERS: readonly Disaster[] = [
  UPGRADE,
  ...UPDATES,
  QUIET,
  RESTART,
  DELETION,
  ...FAULTS,
  CRASHING_CONSUMER,
  HALF_FULL,
  PASSWORDS,
  STRANGER,
  RENEWAL,
  NAMESAKE,
  FULL,
  FIRST_MINUTE,
];

export function appliesTo(target: Target, disaster: Disaster): boolean {
  if (target.without?.[disaster.name]) return false;
  if (disaster === CRASHING_CONSUMER) return target.isQueue === true;
  if (disaster === PASSWORDS) return target.secretKeys.length > 0;
  return true;
}

/** Numbers in [0, 1) from the generator of Park and Miller. */
function randomOf(seed: number): () => number {
  let state = ((seed * 7919) % 2147483646) + 1;
  return () => (state = (state * 48271) % 2147483647) / 2147483647;
}

/** Defines the tests that every engine has to pass. They share a database, until one of them fails. */
export function testDisasters(target: Target): void {
  const random = randomOf(SEED);
  let running: Database | undefined;

  async function end(): Promise<void> {
    await running?.cluster.end();
    running = undefined;
  }

  async function databaseFor({ startsWith, release, isUnencrypted }: Disaster): Promise<Database> {
    const isEncrypted = IS_ENCRYPTED && (target.needsTls ?? !isUnencrypted);
    if (startsWith || release || running?.props.isEncrypted !== isEncrypted) await end();
    if (running) return running;
    const version = startsWith === 'earliest' ? target.versions[0] : undefined;
    const library = release && releasedLibrary(release);
    const database = (running = new Database(target, { isEncrypted, version, library }));
    await startWatched(database);
    return database;
  }

  async function survives(disaster: Disaster): Promise<void> {
    let calls = (): readonly object[] => [];
    try {
      const manifests = digestOf(target, IS_ENCRYPTED);
      const cells = disaster.release && [`cdk8s-stateful@${disaster.release} changed`];
      await recorded(
        { table: 'disasters', server: target.server, event: disaster.name, manifests, cells },
        () => running?.cluster,
        async (measured) => {
          const database = await databaseFor(disaster);
          const recording = await database.record({ seed: Math.floor(random() * 2 ** 31), ...disaster.workers });
          calls = () => recording.calls;
          const wait = (least: number, most: number) => pause(least + random() * (most - least));
          await disaster.cause({ database, recording, wait, byHand: () => measured({ isByHand: true }) });
          const judgement = await database.judge(recording);
          measured(measurementOf(judgement));
          const { lost, foreign, registers } = judgement;
          expect({ lost, foreign }).toEqual({ lost: [], foreign: [] });
          expect(ofReplacedPrimaries(judgement.calls)).toEqual([]);
          if (target.linearizable) expect(registers[disaster === QUIET ? 'all' : target.linearizable]).toBe('Ok');
        },
      );
    } catch (error) {
      if (running) process.stdout.write(`See ${keep(running, disaster.name, calls(), error)}\n`);
      await end();
      throw error;
    }
  }

  afterAll(end);

  if (MINUTES > 0) {
    const faults = FAULTS.filter(({ name }) => !target.without?.[name]);
    test(
      `random faults for ${MINUTES} minutes, with the seed ${SEED}`,
      async () => {
        for (const until = Date.now() + MINUTES * 60_000; Date.now() < until;)
          await survives(faults[Math.floor(random() * faults.length)]);
      },
      (MINUTES + 30) * 60_000,
    );
    return;
  }

  for (const disaster of DISASTERS) {
    const reason = target.without?.[disaster.name];
    if (reason) test.skip(`${disaster.name}: ${reason}`, () => survives(disaster));
    else if (appliesTo(target, disaster) && (disaster !== RENEWAL || IS_ENCRYPTED))
      test(disaster.name, () => survives(disaster));
  }
}
