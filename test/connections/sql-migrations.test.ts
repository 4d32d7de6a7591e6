/** The manifests for SQL files. test/imports/sql-files.suite.ts and test/applications run them. */
import { Chart } from 'cdk8s';
import { deployment, manifestsOf, named, orders, variablesOf, warningsOf } from './clients';
import { planned } from './planned';
import { DatabaseEngine, Engine, SqlMigrationOptions } from '../../src';
import { refusals } from '../constructs/support';

type Files = SqlMigrationOptions['files'];
const SEED = { 'seed.sql': 'SELECT 1;\n' };

function program(chart: Chart, files: Files, engine = Engine.postgresql({ version: '17' })): void {
  const shop = orders(chart, { engine, replicas: 1 }).addDatabase('shop');
  shop.addSqlMigration({ files, before: [deployment(chart)] });
}
const synthesized = (files: Files): any[] => manifestsOf((chart) => program(chart, files));

test('the files are in order, and hidden from Flux where it would change them', () => {
  const objects = synthesized({ 'V10.sql': 'SELECT $$a$$', 'V2.sql': 'SELECT 1' });
  const { data, binaryData } = objects.find((each) => each.binaryData);
  expect(data).toEqual({ '.index': expect.stringMatching(/^V2.sql \w+\nV10.sql \w+\n$/), 'V2.sql': 'SELECT 1' });
  expect(atob(binaryData['V10.sql'])).toBe('SELECT $$a$$');
  expect(refusals('1.34', objects)).toEqual([]);
});

test('the application waits again for a new file, and not for other line breaks', () => {
  const keyFor = (files: Files) => variablesOf(named(synthesized(files), 'api')).MIGRATED_1;
  expect(keyFor({ ...SEED, 'more.sql': '' })).not.toBe(keyFor(SEED));
  expect(keyFor({ 'seed.sql': 'SELECT 1;\r\n' })).toBe(keyFor(SEED));
});

test('a new image of the servers passes plan, and leaves the application alone', () => {
  const text = planned((chart, version) => program(chart, SEED, Engine.postgresql({ version })), '17.9', '17.10');
  expect(text).toMatch(/^(?!.*\bapi\b).*Exit 0/);
});

test.each<[string, Files]>([
  ['has no files', {}],
  ['without a folder', { 'sql/seed.sql': '' }],
  ['without a folder', { "it's.sql": '' }],
  ['not the text of SQL', { 'seed.sql': './seed.sql' }],
  ['not the text of SQL', ['seed.sql'] as any],
  ['UTF-16', { 'seed.sql': Buffer.from('SELECT 1', 'utf16le').toString() }],
  ['a token of the CDK', { 'seed.sql': "SELECT '${Token[TOKEN.12]}'" }],
  ['runs only SQL', { '2_users.go': 'package migrations' }],
  ['take 241 KiB', { 'seed.sql': 'a'.repeat(240 * 1024) }],
  ['take 241 KiB', { 'seed.sql': '<'.repeat(40 * 1024) }],
])('refuses with "%s" (%#)', (message, files) => expect(() => synthesized(files)).toThrow(message));

test('refuses one name in two migrations, and other engines', () => {
  function twice(chart: Chart): void {
    const shop = orders(chart).addDatabase('shop');
    for (const text of ['SELECT 1', 'SELECT 2']) shop.addSqlMigration({ files: { 'seed.sql': text } });
  }
  expect(() => manifestsOf(twice)).toThrow("two migrations have the file 'seed.sql'");
  expect(() => manifestsOf((chart) => program(chart, SEED, Engine.mongodb({ version: '8.0' })))).toThrow(
    'mongodb cannot run SQL files',
  );
});

const MYSQL = Engine.mysql({ version: '9.7' });
const configMapOf = (files: Files, engine?: DatabaseEngine): any =>
  manifestsOf((chart) => program(chart, files, engine)).find(({ data }) => data?.['.index']);
const warningsFor = (files: Files): string => warningsOf((chart) => program(chart, files));

test.each([
  'V1__a.sql V1.1__b.sql V1_2__c.sql V1.10__d.sql V2__e.sql R__view.sql R__view_2.sql',
  '1.sql 1.1.sql 2_a.up.sql 10_b.up.sql seed.sql',
])('the order is %s, without down migrations', (order) => {
  const names = [...order.split(' ').reverse(), order.startsWith('V') ? 'U1__a.sql' : '2_a.down.sql', '.gitkeep'];
  const { data } = configMapOf(Object.fromEntries(names.map((name) => [name, 'SELECT 1'])));
  expect(data['.index'].match(/^\S+/gm).join(' ')).toBe(order);
});

test.each(['\n', '\r\n', '\r'])('a down section is left out, with a BOM and the line end %j', (end) => {
  const text = ['\ufeff-- migrate:up', 'CREATE TABLE a ();', '-- migrate:down', 'DROP TABLE a;'].join(end);
  const { data, binaryData } = configMapOf({ '1.sql': text });
  expect(data['1.sql'] ?? atob(binaryData['1.sql'])).toMatch(/^-- migrate:up\r?\nCREATE TABLE a \(\);\s+$/);
});

test.each(['\u2028', '\uffff'])('a character that kubectl cannot parse is in base64 (%#)', (character) => {
  expect(configMapOf({ 'a.sql': `SELECT '${character}'` }).binaryData).toHaveProperty(['a.sql']);
});

test.each<[boolean, string, DatabaseEngine?]>([
  [false, 'BEGIN; DELETE FROM a; DELETE FROM b; COMMIT;'],
  [false, 'SET lock_timeout = 1; CREATE INDEX CONCURRENTLY ON a (b)'],
  [true, 'DELETE FROM a; CREATE INDEX CONCURRENTLY ON a (b)'],
  [true, 'COMMIT; DELETE FROM a; DELETE FROM b'],
  [true, 'DELETE FROM a; end; DELETE FROM b'],
  [false, "DELETE FROM a; SELECT 'it\\'s; DROP TABLE b'; # ; DROP TABLE b", MYSQL],
  [false, 'DROP TABLE a;', MYSQL],
  [true, 'DELETE FROM a; /*!40000 DROP TABLE b */;', MYSQL],
])('commits in parts: %s for %s', (isSo, text, engine = undefined) => {
  expect('.in-parts' in configMapOf({ 'a.sql': text }, engine).data).toBe(isSo);
});

test.each<[string, Files]>([
  ['is empty', { 'a.sql': '-- later\n' }],
  ['not UTF-8', { 'a.sql': Buffer.from("SELECT 'Café'", 'latin1').toString() }],
  ['has \\q', { 'a.sql': '\\q\nSELECT 1' }],
  ['has \\c', { 'a.sql': '\\c other\nSELECT 1' }],
  ['has a ROLLBACK', { 'a.sql': 'BEGIN; DELETE FROM a; rollback;' }],
  ['has a COMMIT between', { 'a.sql': 'DELETE FROM a; COMMIT; DELETE FROM b' }],
  ['placeholder ${owner}', { 'V1__a.sql': 'GRANT ALL ON a TO ${owner}' }],
  ['ENVSUB', { '1_a.sql': '-- +goose Up\n-- +goose ENVSUB ON\nSELECT $A' }],
  ['repeatable', { 'R__a.sql': 'SELECT 1' }],
  ['baseline', { 'V1__a.sql': 'SELECT 1', 'B1__a.sql': 'SELECT 1' }],
  ['callback', { 'V1__a.sql': 'SELECT 1', 'afterMigrate.sql': 'SELECT 1' }],
  ['has the version of', { 'V1__a.sql': 'SELECT 1', 'V01__b.sql': 'SELECT 1' }],
  ['dbmate compares', { '2_a.sql': '-- migrate:up\nSELECT 1', '10_b.sql': '-- migrate:up\nSELECT 1' }],
  ['Prisma compares', { '2_a/migration.sql': 'SELECT 1', '10_b/migration.sql': 'SELECT 1' }],
  ['Prisma compares', { '2_a/migration.sql': 'SELECT 1', '20260101_b/migration.sql': 'SELECT 1' }],
  ['Prisma ignores', { '0_init/migration.sql': 'SELECT 1', 'seed.sql': 'SELECT 1' }],
])('warns with "%s"', (message, files) => expect(warningsFor(files)).toContain(message));

test.each([
  "SELECT '; ROLLBACK;', E'\\'; ROLLBACK;', \"a; ROLLBACK\"",
  'DO $a$ BEGIN PERFORM $$x$$; COMMIT; END $a$; SELECT 1',
  'SELECT 1; /* /* */ ; ROLLBACK; */ -- Caf\ufffd; ROLLBACK',
  'SAVEPOINT a; ROLLBACK TO a; SELECT 1',
  'CREATE FUNCTION a() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; END; SELECT 1',
  'COPY a FROM stdin;\n\\q; ROLLBACK;\n\\.\nSELECT 1',
  Buffer.from("SELECT 'Café'", 'latin1').toString('latin1'),
  Buffer.from("\ufeffSELECT 'Café'", 'utf16le').toString('utf16le'),
])('does not warn of %j', (text) => expect(warningsFor({ 'a.sql': text })).toBe(''));

test.each<[RegExp, Files]>([
  [/BREAKS .* edited 1-a.sql.*Exit 1/, { '1-a.sql': 'SELECT 1 -- one' }],
  [/BREAKS .* renamed 1-a.sql to first.sql.*Exit 1/, { 'first.sql': 'SELECT 1' }],
  [/BREAKS .* renamed 1-a.sql to 1-b.sql.*Exit 1/, { '1-b.sql': 'SELECT 2' }],
  [/WARNING .* replaced 1-a.sql by all.sql.*Exit 0/, { 'all.sql': 'SELECT 1; SELECT 2' }],
  [/^(?!.*WARNING).*Exit 0/, { '1-a.sql': 'SELECT 1', '2-a.sql': 'SELECT 1' }],
])('plan says %s', (expected, files) => {
  expect(planned<Files>(program, { '1-a.sql': 'SELECT 1' }, files)).toMatch(expected);
});
