/** Goal: parameters of which nothing warns leave accounts, dumps, restores and failover working, however harsh. */
import { STANDALONE } from './variants';
import { harshParameters, LIST_SETTINGS, MILD_SESSION } from './harsh-parameters';
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { LogicalDatabase, StatefulDatabase } from '../../../src';
import { Edit, combine } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { awaitMigration, testHarshDatabase } from '../shared/harsh';
import { backedUp } from '../shared/synthesized';

const psql = (sql: string) => `${MILD_SESSION} PGCONNECT_TIMEOUT=3 psql -XAtq -c "${sql}"`;

const application = {
  fill: psql(`CREATE TABLE numbers (id int PRIMARY KEY); INSERT INTO numbers VALUES (1);
    CREATE TABLE ballast (body text PRIMARY KEY); INSERT INTO ballast SELECT md5(generate_series(1, 200000)::text)`),
  write: psql('INSERT INTO numbers VALUES (2) ON CONFLICT DO NOTHING'),
  sum: psql('SELECT sum(id) FROM numbers'),
};

/** The server stores this locale as `he`. */
const declare = (servers: StatefulDatabase): LogicalDatabase => servers.addDatabase('later', { locale: 'iw' });

function declareWithMigration(servers: StatefulDatabase): LogicalDatabase {
  const later = declare(servers);
  later.addSqlMigration({ files: { '1-slow.sql': 'SELECT pg_sleep(2);' } });
  return later;
}

async function start(database: Fixture): Promise<Edit> {
  await database.start();
  const parameters = harshParameters(await ask(database.cluster, database.pods[0], LIST_SETTINGS));
  expect(Object.keys(parameters).length).toBeGreaterThan(80);
  // The migration has to write. The restored copy gets this parameter too.
  const options = { parameters: { ...parameters, default_transaction_read_only: 'off' } };
  await database.deploy({ options });
  for (const pod of database.pods) await database.ask(pod, `${psql('SHOW work_mem')} | grep -x 64kB`);
  await database.deploy({ options, declare: declareWithMigration });
  await awaitMigration(database);
  return { options: { parameters }, declare };
}

async function findPrimary({ cluster, name }: Fixture): Promise<string> {
  const read = (key: string) => cluster.type(`kubectl get cm ${name}-sync -o jsonpath={.metadata.annotations.${key}}`);
  await cluster.until('a standby is synchronous', async () => (await read('sync_standby')) !== '');
  return read('leader');
}

// The usual wait for standbys has a session without options.
const target = { ...POSTGRESQL, awaitRedundancy: undefined };
const props = { ...backedUp(), replicas: 2 };

describe('with failover', () => {
  testHarshDatabase(() => new Fixture(target, { props }), { start, application, findPrimary });
});

describe('standalone', () => {
  testHarshDatabase(() => new Fixture(target, combine({ props }, STANDALONE)), { start, application });
});
