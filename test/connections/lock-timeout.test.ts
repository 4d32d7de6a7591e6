/** The manifests that limit a migration's waits for locks. test/imports/sql-files.suite.ts and test/application/locks.suite.ts run them. */
import { Chart } from 'cdk8s';
import { manifestsOf, orders, warningsOf } from './clients';
import { DatabaseEngine, Engine } from '../../src';

const POSTGRESQL = Engine.postgresql({ version: '17' });
const MYSQL = Engine.mysql({ version: '9.7' });

const shopIn = (chart: Chart, engine: DatabaseEngine) => orders(chart, { engine }).addDatabase('shop');

test("PostgreSQL's servers get the timeout of a migration's role", () => {
  const objects = manifestsOf((chart) => shopIn(chart, POSTGRESQL).addMigration({ image: 'shop:1', user: 'deployer' }));
  expect(objects.find(({ data }) => data?.declared).data.declared.match(/^lock-timeout.*/gm)).toEqual([
    'lock-timeout\tdeployer\t5s',
  ]);
});

describe.each([
  ['a group', Engine.mysql, { version: '9.7' }],
  ['asynchronous MySQL', Engine.mysql, { version: '8.4', asynchronous: true }],
  ['Galera', Engine.mariadb, { version: '11.8' }],
  ['asynchronous MariaDB', Engine.mariadb, { version: '11.8', asynchronous: true }],
])('%s', (_, engineOf, options) => {
  function initConnect(configuration?: { [name: string]: string }): string[] {
    const objects = manifestsOf((chart) => shopIn(chart, engineOf({ ...options, configuration })));
    const { args } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0];
    return args.filter((arg: string) => /init.connect/.test(arg));
  }

  test('has the timeout ', () => {
    expect(initConnect()).toEqual([expect.stringContaining('lock_wait_timeout')]);
  });

  test("keeps the user's own init_connect", () => {
    expect(initConnect({ 'init-connect': 'SET NAMES utf8mb4' })).toEqual([
      expect.stringMatching(/lock_wait_timeout.*; SET NAMES utf8mb4$/),
    ]);
  });
});

test('a user that MySQL cannot know as a migration gets a warning, and its remedy ends that', () => {
  const warningsFor = (user: string, engine = MYSQL): string =>
    warningsOf((chart) => shopIn(chart, engine).addMigration({ image: 'shop:1', user }));
  expect(warningsFor('deployer')).toContain("Write user: 'deployer_migration'");
  expect(warningsFor('deployer_migration')).toBe('');
  expect(warningsFor('deployer', POSTGRESQL)).toBe('');
});

/** Each row has the changes of a file, by their lines, with the line after which they have committed. */
test.each<[string, DatabaseEngine, string[], string]>([
  ['one transaction', POSTGRESQL, ['DELETE FROM a;', 'DROP TABLE b;'], 'none'],
  [
    'two transactions',
    POSTGRESQL,
    ['DELETE FROM a;', 'DELETE FROM b;', 'COMMIT;', 'BEGIN;', '-- note', 'DROP TABLE b;', 'COMMIT;'],
    '1 2 3\n5 6 7\n',
  ],
  [
    'no transaction',
    POSTGRESQL,
    ['COMMIT;', 'DROP TABLE a;', 'SET work_mem = 1;', 'DROP', 'TABLE b;'],
    '2 2 2\n4 5 5\n',
  ],
  ['implicit commits', MYSQL, ['DELETE FROM a;', 'DROP TABLE a;', 'DELETE FROM b;'], '1 1 1\n2 2 2\n3 3\n'],
  ['a procedure', MYSQL, ['DROP TABLE a;', 'CALL p();', 'DROP TABLE b;'], '1 1 1\n'],
  ['a computed variable', MYSQL, ['SET @a = (SELECT 1);', 'DROP TABLE a;', 'DROP TABLE b;'], '2 2 2\n'],
  ['a generated id', MYSQL, ['DROP TABLE a;', 'INSERT INTO b VALUES (LAST_INSERT_ID());'], '1 1 1\n'],
  ['several statements in one request', MYSQL, ['DELIMITER //', 'DROP TABLE a; DROP TABLE b//'], ''],
])('the commits of a file with %s', (_, engine, lines, commits) => {
  const objects = manifestsOf((chart) =>
    shopIn(chart, engine).addSqlMigration({ files: { 'a.sql': lines.join('\n') } }),
  );
  expect(objects.find(({ data }) => data?.['.index']).data['.commits.a.sql'] ?? 'none').toBe(commits);
});
