/** Goal: settings of which nothing warns leave accounts, backups, restores and failover working, however harsh. */
import { Size } from 'cdk8s';
import { MARIADB } from './mariadb/target';
import { MONGODB } from './mongodb/target';
import { MYSQL } from './mysql/target';
import { Application, awaitMigration, testHarshDatabase } from './shared/harsh';
import { backedUp } from './shared/synthesized';
import { VALKEY } from './valkey/target';
import { findHazards } from '../../src/images/hazards';
import { isProduct, parametersOf } from '../../src/images/parameters/table';
import { Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';

type Settings = { readonly [name: string]: string };

const isWarned = (engine: string, name: string, value: string): boolean =>
  findHazards(engine, [[name, value]], { isOwn: true, hasReplicas: true, hasFailover: true }).length > 0;

/** Each recorded timeout, at the lowest value that gets no warning. */
function shortestTimeouts({ descriptor: { name: engine, version } }: Target): Settings {
  if (!isProduct(engine)) return {};
  const timeouts = [...parametersOf(engine, `${engine}:${version}`)!].filter(
    ([name]) => /timeout$|^max_(execution|statement)_time$/.test(name) && !/^(ndb|mysqlx)/.test(name),
  );
  return Object.fromEntries(
    timeouts.map(([name, { min }]) => {
      let value = Math.max(min, 1);
      while (isWarned(engine, name, String(value))) value++;
      return [name, String(value)];
    }),
  );
}

function sqlApplication(client: string): Application {
  const login = '-h $MYSQL_HOST -u $MYSQL_USER --connect-timeout=3 $MYSQL_DATABASE';
  const run = (sql: string) =>
    `MYSQL_PWD=$MYSQL_PASSWORD ${client} ${login} -NBe 'SET sql_mode = 0 /*M! , max_statement_time = 0 */; ${sql}'`;
  return {
    fill: run(`CREATE TABLE numbers (id int PRIMARY KEY); INSERT INTO numbers VALUES (1);
      CREATE TABLE ballast (id serial PRIMARY KEY, body blob); INSERT INTO ballast (body) VALUES (NULL);
      ${'INSERT INTO ballast (body) SELECT RANDOM_BYTES(1000) FROM ballast LIMIT 4000;'.repeat(24)}`),
    write: run('REPLACE INTO numbers VALUES (2)'),
    sum: run('SELECT SUM(id) FROM numbers'),
  };
}

const SLOW_MIGRATION: Edit = {
  declare: (servers) => {
    const shop = servers.addDatabase('shop');
    shop.addSqlMigration({ files: { '1-slow.sql': 'SELECT SLEEP(1) UNION ALL SELECT SLEEP(1);' } });
    return shop;
  },
};

const SAME_DATABASE: Edit = { declare: (servers) => servers.addDatabase('shop') };

const SQL_SESSIONS = {
  sql_mode: 'ANSI,NO_BACKSLASH_ESCAPES,TRADITIONAL',
  transaction_isolation: 'SERIALIZABLE',
  completion_type: 'RELEASE',
  group_concat_max_len: '4',
  character_set_server: 'latin1',
  default_time_zone: '+13:00',
  max_allowed_packet: '2M',
};
const OF_MYSQL = { ...SQL_SESSIONS, sql_require_primary_key: 'ON' };
const OF_MARIADB = { ...SQL_SESSIONS, sql_safe_updates: 'ON', innodb_force_primary_key: 'ON' };

const valkey = (command: string) =>
  `timeout 5 valkey-cli -e --no-auth-warning -h $REDIS_HOST --user $REDIS_USERNAME -a "$REDIS_PASSWORD" ${command}`;
const VALKEY_APPLICATION = { fill: valkey('set sum 1'), write: valkey('set sum 3'), sum: valkey('get sum') };
const OF_VALKEY = {
  'databases': '1',
  'maxclients': '32',
  'replica-serve-stale-data': 'no',
  'busy-reply-threshold': '1',
};

const mongosh = (code: string) =>
  `HOME=/tmp mongosh --quiet "$MONGODB_URI" -u "$MONGODB_USER" -p "$MONGODB_PASSWORD" --eval '${code}'`;
const MONGODB_APPLICATION = {
  fill: mongosh('db.numbers.insertOne({ _id: 1 })'),
  write: mongosh('db.numbers.replaceOne({ _id: 2 }, {}, { upsert: true })'),
  sum: mongosh('db.numbers.find().toArray().reduce((sum, { _id }) => sum + _id, 0)'),
};
const OF_MONGODB = {
  'setParameter.cursorTimeoutMillis': '10000',
  'setParameter.transactionLifetimeLimitSeconds': '1',
  'setParameter.maxTransactionLockRequestTimeoutMillis': '0',
  'setParameter.minSnapshotHistoryWindowInSeconds': '0',
  'setParameter.allowDiskUseByDefault': 'false',
  'setParameter.authenticationMechanisms': 'SCRAM-SHA-256',
  'security.javascriptEnabled': 'false',
  'storage.journal.commitIntervalMs': '500',
  'net.maxIncomingConnections': '50',
};

describe.each<[string, Target, Settings, Application, { asynchronous?: true }]>([
  ['a group of MySQL', MYSQL, OF_MYSQL, sqlApplication('mysql'), {}],
  ['asynchronous MySQL', MYSQL, OF_MYSQL, sqlApplication('mysql'), { asynchronous: true }],
  ['Galera', MARIADB, OF_MARIADB, sqlApplication('mariadb'), {}],
  ['asynchronous MariaDB', MARIADB, OF_MARIADB, sqlApplication('mariadb'), { asynchronous: true }],
  ['Valkey', VALKEY, OF_VALKEY, VALKEY_APPLICATION, {}],
  ['MongoDB', MONGODB, OF_MONGODB, MONGODB_APPLICATION, {}],
])('%s', (_, target, settings, application, mode) => {
  const configuration = { ...shortestTimeouts(target), ...settings };
  const props = { ...backedUp(), storage: Size.gibibytes(2), replicas: mode.asynchronous ? 2 : 3 };
  const hasSql = 'sql_mode' in settings;
  // This gets a warning only with replicas, and the restored copy has none.
  const ofCopy = hasSql ? { autocommit: 'OFF' } : {};

  testHarshDatabase(() => new Fixture(target, { props, options: { ...mode, configuration } }), {
    application,
    findPrimary: mode.asynchronous ? undefined : async (database) => (await database.roles())[0],
    start: async (database) => {
      expect(Object.entries(settings).filter((entry) => isWarned(target.descriptor.name, ...entry))).toEqual([]);
      await database.start(hasSql ? SLOW_MIGRATION : {});
      if (hasSql) await awaitMigration(database);
      return { ...(hasSql && SAME_DATABASE), options: { configuration: { ...configuration, ...ofCopy } } };
    },
  });
});
