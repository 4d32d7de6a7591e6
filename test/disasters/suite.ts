/** The suites of an engine. Each leads its example from one disaster to the next. */
import { Disaster } from './disaster';
import * as faults from './faults';
import { FULL, HALF_FULL } from './full-volumes';
import { NAMESAKE, STRANGER } from './intruders';
import { CRASHING_CONSUMER, QUIET, RENEWAL, UPDATE, UPGRADE } from './operations';
import { withoutLeaks } from './passwords';
import { LAST_RELEASE, releasedLibrary } from './released-library';
import { randomFrom } from '../cluster/problems';
import { Edit } from '../fixture/example';
import { Fixture, FixtureProps, Target } from '../fixture/fixture';
import { survives } from '../fixture/judge';
import { ENCRYPTED } from '../fixture/program';
import { excuseKnownIssue, KnownIssue, testKnownFault } from '../known-fault';
import { pause } from '../nodes/processes';

/** With a number of minutes, faults follow each other at random for that long. Otherwise each disaster happens once. */
const MINUTES = Number(process.env.DISASTER_MINUTES ?? 0);
/** It chooses the faults, their lengths and the calls. The servers still differ from run to run. */
const SEED = Number(process.env.DISASTER_SEED ?? 1);

const next = randomFrom(SEED);
const wait = (least: number, most: number): Promise<void> => pause(least + next(most - least + 1));

function editFor({ earlierVersions }: Target, { startsWith }: Disaster): Edit {
  if (startsWith === 'the last release') return { library: releasedLibrary(LAST_RELEASE) };
  if (startsWith === 'the earliest version') return { options: { version: earlierVersions[0] } };
  return {};
}

/** The steps that a known issue of the server fails now and then. */
type KnownIssues = ReadonlyMap<Disaster, KnownIssue>;

/** A database that the tests of a file share, until one of them fails. */
function shareDatabase(
  target: Target,
  table: 'engine' | 'disasters' | 'busy',
  props: FixtureProps,
  knownIssues: KnownIssues = new Map(),
) {
  let running: Fixture | undefined;

  async function end(): Promise<void> {
    await running?.end();
    running = undefined;
  }

  async function start(edit: Edit, enforcesPolicies = table !== 'busy'): Promise<void> {
    await end();
    const database = new Fixture(target, props);
    running = database;
    database.cluster.enforcesPolicies = enforcesPolicies;
    await (table === 'disasters' ? withoutLeaks(database, () => database.start(edit)) : database.start(edit));
  }

  async function suffer(disaster: Disaster): Promise<void> {
    try {
      if (disaster.startsWith || !running) await start(editFor(target, disaster));
      const options = { ...disaster, table, workers: { seed: next(2 ** 30), ...disaster.workers } };
      await survives(running!, disaster.name, (scene) => disaster.cause({ ...scene, wait }), options);
    } catch (error) {
      await end();
      throw error;
    }
  }

  function define(disaster: Disaster): void {
    if (disaster.knownFault) testKnownFault(disaster.name, disaster.knownFault, () => suffer(disaster));
    else test(disaster.name, () => excuseKnownIssue(knownIssues.get(disaster), () => suffer(disaster)));
  }

  afterAll(end);
  return { start, suffer, define };
}

/**
 * Defines an `engine.suite.ts`, with the example as it stands on the page.
 *
 * @param own the steps of this engine alone, which come last. One with the name of a common step replaces that
 */
export function testEngine(target: Target, own: readonly Disaster[] = []): void {
  const { start, define } = shareDatabase(target, 'engine', { losesUnsynced: true });
  const common = [QUIET, UPDATE, ...faults.COMMON].filter(({ name }) => !own.some((each) => each.name === name));
  // The part `start` has this database, and no time to build the controller of NetworkPolicies.
  test('the example starts', () => start({}, false));
  for (const disaster of [...common, ...own]) define(disaster);
}

/** Defines a part of a `busy.suite.ts`. Its example has an edit that lets little data reach a limit. */
export function testBusy(target: Target, title: string, edit: Edit, steps: readonly Disaster[]): void {
  describe(title, () => {
    const { define } = shareDatabase(target, 'busy', edit);
    for (const step of steps) define(step);
  });
}

/** Defines a `disasters.suite.ts`, with certificates. */
export function testDisasters(target: Target, knownIssues?: KnownIssues): void {
  const { suffer, define } = shareDatabase(target, 'disasters', { ...ENCRYPTED, losesUnsynced: true }, knownIssues);
  if (MINUTES > 0) {
    const all = [...faults.COMMON, ...faults.FURTHER];
    const sufferAtRandom = async () => {
      for (const end = Date.now() + MINUTES * 60_000; Date.now() < end;) await suffer(all[next(all.length)]);
    };
    test(`random faults for ${MINUTES} minutes, with the seed ${SEED}`, sufferAtRandom, (MINUTES + 30) * 60_000);
    return;
  }
  if (target.earlierVersions.length > 0) define(UPGRADE);
  if (target.isQueue) define(CRASHING_CONSUMER);
  // FULL leaves large elements behind, so it is the last with its database.
  for (const each of [...faults.FURTHER, HALF_FULL, STRANGER, RENEWAL, NAMESAKE, FULL, faults.FIRST_MINUTE])
    define(each);
}
