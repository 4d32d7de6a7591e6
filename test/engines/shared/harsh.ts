/** The steps that a database has to pass with all harsh settings of which nothing warns. */
import { applyCopy, backUp } from './steps';
import { Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';

/** Shell commands of the application. */
export interface Application {
  /** Stores the number 1, and so much ballast that a dump outlasts the timeouts. */
  readonly fill: string;
  /** Stores the number 2. It may run twice. */
  readonly write: string;
  /** Prints the sum of the numbers. */
  readonly sum: string;
}

export interface HarshDatabase {
  /** Applies the harsh settings, and returns the edit that has them. */
  readonly start: (database: Fixture) => Promise<Edit>;
  readonly application: Application;
  /** Absent without failover. */
  readonly findPrimary?: (database: Fixture) => Promise<string>;
}

const askAsApplication = (database: Fixture, command: string): Promise<string> =>
  database.cluster.untilSucceeds(command, () => database.asApplication(command, 60), 2);

/** Waits until the Job of the only migration has succeeded. */
export const awaitMigration = ({ cluster }: Fixture): Promise<string> =>
  cluster.type('kubectl wait job -l app.kubernetes.io/name=migration --for=condition=Complete --timeout=2m');

/** Defines the tests, which share one database. */
export function testHarshDatabase(create: () => Fixture, { start, application, findPrimary }: HarshDatabase): void {
  let database: Fixture;
  let edit: Edit;
  beforeAll(async () => {
    database = create();
    edit = await start(database);
    expect(await database.asApplication(application.fill, 300)).toMatchObject({ status: 0 });
  });
  afterAll(() => database.end());

  test('a backup is restored to a server with the same settings', async () => {
    const copy = applyCopy(database, await backUp(database), edit);
    expect(await database.cluster.run('again-restore')).toMatchObject({ status: 0 });
    await copy.settled();
    expect(await askAsApplication(copy, application.sum)).toBe('1');
    await database.cluster.type('kubectl delete statefulset again');
  });

  test('the primary loses power, writes go on, and all servers return', async () => {
    const primary = (await findPrimary?.(database)) ?? database.pods[0];
    await database.cluster.powerOff(primary);
    if (findPrimary) await askAsApplication(database, application.write);
    database.cluster.bringBack(primary);
    await database.settled();
    if (!findPrimary) await askAsApplication(database, application.write);
    expect(await askAsApplication(database, application.sum)).toBe('3');
  });
}
