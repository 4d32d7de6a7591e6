import { Database, Judgement } from './database';
import { Disaster } from './disaster';
import { keep } from './failure';
import { FAULTS, FIRST_MINUTE } from './faults';
import { FULL, HALF_FULL } from './full-volumes';
import { isAnsweredWrite, longestPause } from './history';
import { NAMESAKE, STRANGER } from './intruders';
import { CRASHING_CONSUMER, QUIET, RENEWAL, UPGRADE } from './operations';
import { leaksDuring } from './passwords';
import { Target } from './target';
import { pause } from '../kubelet/pod';

/** With a number of minutes, faults follow each other at random for that long. Otherwise each disaster happens once. */
const MINUTES = Number(process.env.DISASTER_MINUTES ?? 0);
/** It chooses the faults, their lengths and the calls. The servers still differ from run to run. */
const SEED = Number(process.env.DISASTER_SEED ?? 1);
const IS_ENCRYPTED = process.env.DISASTER_TLS !== 'off';

/** Numbers in [0, 1) from the generator of Park and Miller. */
function randomOf(seed: number): () => number {
  let state = seed * 7919 % 2147483646 + 1;
  return () => (state = state * 48271 % 2147483647) / 2147483647;
}

function report({ server }: Target, { name }: Disaster, { calls, registers, lost, foreign }: Judgement, isByHand: boolean): void {
  const facts = [
    `${calls.length} calls`, `${calls.filter(isAnsweredWrite).length} writes answered`, `${lost.length} lost`, `${foreign.length} foreign`,
    `swaps ${registers.swaps}`, `reads ${registers.all}`, `pause ${longestPause(calls).toFixed(0)} s`, ...isByHand ? ['by hand'] : [],
  ];
  process.stdout.write(`${server} | ${name} | ${facts.join(', ')}\n`);
}

/** Defines the tests that every engine has to pass. They share a database, until one of them fails. */
export function testDisasters(target: Target): void {
  const random = randomOf(SEED);
  let running: Database | undefined;
  let leaks: string[] = [];

  async function end(): Promise<void> {
    await running?.cluster.end();
    running = undefined;
  }

  async function databaseFor({ startsWith }: Disaster): Promise<Database> {
    if (startsWith) await end();
    if (running) return running;
    const version = startsWith === 'earliest' ? target.versions[0] : undefined;
    const database = running = new Database(target, { isEncrypted: IS_ENCRYPTED, version });
    leaks = await leaksDuring(database, () => database.start());
    return database;
  }

  async function survives(disaster: Disaster): Promise<void> {
    let calls = (): readonly object[] => [];
    try {
      const database = await databaseFor(disaster);
      const recording = await database.record({ seed: Math.floor(random() * 2 ** 31), ...disaster.workers });
      calls = () => recording.calls;
      let isByHand = false;
      const wait = (least: number, most: number) => pause(least + random() * (most - least));
      await disaster.cause({ database, recording, wait, byHand: () => { isByHand = true; } });
      const judgement = await database.judge(recording);
      report(target, disaster, judgement, isByHand);
      const { lost, foreign, registers } = judgement;
      expect({ lost, foreign }).toEqual({ lost: [], foreign: [] });
      if (target.linearizable) expect(registers[disaster === QUIET ? 'all' : target.linearizable]).toBe('Ok');
    } catch (error) {
      process.stdout.write(`${target.server} | ${disaster.name} | failed, see ${keep(running!, disaster.name, calls(), error)}\n`);
      await end();
      throw error;
    }
  }

  afterAll(end);

  if (MINUTES > 0) {
    const faults = FAULTS.filter(({ name }) => !target.without?.[name]);
    test(`random faults for ${MINUTES} minutes, with the seed ${SEED}`, async () => {
      for (const until = Date.now() + MINUTES * 60_000; Date.now() < until;) await survives(faults[Math.floor(random() * faults.length)]);
    }, (MINUTES + 30) * 60_000);
    return;
  }

  const passwords: Disaster = {
    name: 'passwords in process lists and logs',
    cause: async ({ database }) => expect([...leaks, ...await leaksDuring(database, () => database.restart())]).toEqual([]),
  };
  const applies = (disaster: Disaster): boolean => disaster === CRASHING_CONSUMER ? target.isQueue === true
    : disaster === passwords ? target.secretKeys.length > 0 : disaster !== RENEWAL || IS_ENCRYPTED;
  // FULL leaves large elements behind, so it is the last with its database.
  const disasters = [UPGRADE, QUIET, ...FAULTS, CRASHING_CONSUMER, HALF_FULL, passwords, STRANGER, RENEWAL, NAMESAKE, FULL, FIRST_MINUTE];
  for (const disaster of disasters.filter(applies)) {
    const reason = target.without?.[disaster.name];
    if (reason) test.skip(`${disaster.name}: ${reason}`, () => survives(disaster));
    else test(disaster.name, () => survives(disaster));
  }
}
