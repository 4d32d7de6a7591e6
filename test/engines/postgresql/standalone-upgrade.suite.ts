/** Goal: both ways of the manual take the rows of a `standalone` server to the next major version. */
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { ONE_SERVER, STANDALONE, UPGRADABLE, UPGRADE } from './variants';
import { untilAnswer, untilRelease } from './waits';
import { awaitJob } from '../../drill/jobs';
import { followPlan } from '../../edits/steps';
import { combine } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { application, askAsApi, backUp, createSite, deploy, expectNextWrite } from '../../runbooks/production';
import { endedAfter } from '../shared/drill';

test.concurrent('it gets failover, and upgrades in place', () =>
  endedAfter(new Fixture(POSTGRESQL, combine(UPGRADABLE, ONE_SERVER)), async (database) => {
    const insert = (id: number) => ask(database.cluster, database.pods[0], `INSERT INTO kept VALUES (${id})`, 'shop');
    await database.start(STANDALONE);
    await untilAnswer(database, database.pods, 'CREATE TABLE kept AS SELECT 1 AS id; TABLE kept', '1');
    await followPlan(database, database.synthesize());
    await untilRelease(database, '17');
    await insert(2);
    await followPlan(database, database.synthesize(UPGRADE));
    await untilRelease(database, '18');
    await insert(3);
    await untilAnswer(database, database.pods, 'SELECT array_agg(id ORDER BY id) FROM kept', '{1,2,3}');
  }));

const standalone = (name: string, version: string, property: string): string => `
const ${name} = new StatefulDatabase(chart, '${name}', {
  engine: Engine.postgresql({ version: '${version}', standalone: true }),
  replicas: 1,
  storage: Size.gibibytes(1),
  ${property},
});`;

test.concurrent('its dump is restored to a new standalone server', () =>
  endedAfter(createSite(), async (site) => {
    const rows: number[] = [];
    site.cluster.claim('backups');
    const old = standalone('orders', '17', 'backups: Backups.toClaim(backups)');
    await deploy(site, old + application());
    await expectNextWrite(site, rows);
    await backUp(site);
    const next = standalone('next', '18', "initialData: InitialData.fromBackupsInClaim(backups, { name: 'orders' })");
    await deploy(site, old + next + application('next'), 'next');
    await awaitJob(site, 'restore');
    await expectNextWrite(site, rows);
    expect(await askAsApi(site, 'SHOW server_version')).toMatch(/^18/);
  }));
