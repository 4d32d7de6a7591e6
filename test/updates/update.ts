/** Goal: earlier defaults and other modes start, and survive an update of the library while clients write. */
import { Defaults } from '../../src';
import { endedAfter } from '../engines/shared/drill';
import { updateLibrary } from '../disasters/operations';
import { LAST_RELEASE, releasedLibrary, VERSIONS } from '../disasters/released-library';
import { combine, Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { Scene, survives } from '../fixture/judge';
import { earlierDefaults, ENCRYPTED } from '../fixture/program';

type Release = (typeof VERSIONS)[number];

/** The releases before the last release that have certificates and failover. */
const OLDER_RELEASES = VERSIONS.slice(VERSIONS.indexOf('1.1.0'), -1);

const standalone: Edit = { options: { standalone: true, failover: undefined }, props: { replicas: 1 } };
const asynchronous: Edit = { options: { asynchronous: true } };

const MODES: { readonly [engine: string]: { readonly [mode: string]: Edit } } = {
  mariadb: { asynchronous },
  mysql: { asynchronous },
  postgresql: { 'without failover': { options: { failover: undefined } }, standalone },
  valkey: { 'without Sentinel': { options: { sentinel: false } }, standalone },
};

/** Kafka has passwords only together with certificates. */
const OPEN_KAFKA: Edit = {
  props: { tlsSecretName: undefined, credentialsSecretName: undefined },
  options: { databases: [] },
};

async function updateAndRevert(scene: Scene): Promise<void> {
  const { database, recording } = scene;
  const { objects, target } = database;
  await updateLibrary(scene);
  if (!target.beforeRevert) return;
  await recording.moreWrites();
  await database.deploy({ options: target.beforeRevert });
  await database.deploy(objects);
}

/** Before its turn, a recreated pod has the old template, but already the new files. */
async function recreatePods({ database, database: { cluster, pods }, recording }: Scene): Promise<void> {
  cluster.apply(database.synthesize().filter(({ kind }) => kind === 'ConfigMap'));
  for (const pod of [pods[0], pods.at(-1)!]) {
    await cluster.delete(pod);
    await database.settled();
  }
  await recording.moreWrites();
}

function testNewDatabase(target: Target, variant: string, edit: Edit): void {
  test(`${variant}: a new database takes writes`, () =>
    endedAfter(new Fixture(target, edit), async (database) => {
      await database.start();
      await survives(database, `${variant}: no fault`, ({ recording }) => recording.moreWrites());
    }));
}

function testUpdate(target: Target, variant: string, edit: Edit, release: Release, cause = updateLibrary): void {
  const event = `${variant}: the library is updated from ${release}`;
  test(event, () =>
    endedAfter(new Fixture(target, edit), async (database) => {
      await database.start({ library: releasedLibrary(release) });
      await survives(database, event, cause, { cells: [`cdk8s-stateful@${release} changed`] });
    }),
  );
}

export function testLastRelease(target: Target): void {
  const { name } = target.descriptor;
  const earlier = earlierDefaults(target);

  for (const [variant, edit] of Object.entries({ 'earlier defaults': earlier, ...MODES[name] })) {
    // engines/mysql/asynchronous.suite.ts starts a new database of that mode.
    if (edit !== asynchronous) testNewDatabase(target, variant, edit);
    testUpdate(target, variant, edit, LAST_RELEASE);
  }
}

/** The changelog asks for two changes: first the library, and then its defaults. */
export function testNewestDefaults(target: Target): void {
  const defaults = Object.values(releasedLibrary(LAST_RELEASE).Defaults).at(-1);
  test(`the library is updated from ${LAST_RELEASE}, and then the defaults are raised`, () =>
    endedAfter(new Fixture(target, { props: { defaults } }), async (database) => {
      await database.start({ library: releasedLibrary(LAST_RELEASE) });
      await survives(database, `defaults ${defaults}: the library is updated from ${LAST_RELEASE}`, updateLibrary);
      const { runs } = database;
      const newest = Object.values(Defaults).at(-1);
      database.keep({ props: { defaults: newest } });
      await survives(database, `defaults ${defaults} are raised to ${newest}`, updateLibrary);
      expect(database.runs.filter((run) => runs.includes(run))).toEqual([]);
    }));
}

export function testOlderReleases(target: Target): void {
  const { name } = target.descriptor;
  const earlier = earlierDefaults(target);
  const first = combine(earlier, name === 'kafka' ? OPEN_KAFKA : {});
  const withRecreatedPods = (update: typeof updateLibrary) => async (scene: Scene) => {
    if (name === 'postgresql') await recreatePods(scene);
    await update(scene);
  };
  testUpdate(target, 'earlier defaults', first, '1.0.0', withRecreatedPods(updateAndRevert));
  for (const release of OLDER_RELEASES) {
    testUpdate(target, 'earlier defaults', combine(earlier, ENCRYPTED), release, withRecreatedPods(updateLibrary));
  }
  // Its servers note no history and do not name themselves, and the guards have to work on their data.
  for (const [mode, edit] of Object.entries(MODES[name] ?? {})) {
    if (name !== 'postgresql' && edit !== standalone) testUpdate(target, mode, combine(earlier, edit), '1.2.0');
  }
}

export function testOlderFailover(target: Target): void {
  const edit = combine(earlierDefaults(target), { options: { failover: { image: 'example.com/patroni:17' } } });
  for (const release of OLDER_RELEASES) testUpdate(target, 'failover', edit, release);
}
