/** The manifests for SQL files. test/applications runs them. */
import { Chart } from 'cdk8s';
import { deployment, manifestsOf, named, orders, variablesOf } from './clients';
import { planned } from './planned';
import { Defaults, Engine, SqlMigrationOptions } from '../../src';
import { refusals } from '../constructs/support';

type Files = SqlMigrationOptions['files'];
const SEED = { 'seed.sql': 'SELECT 1;\n' };

function program(chart: Chart, files: Files, engine = Engine.postgresql({ version: '17' })): void {
  const shop = orders(chart, { engine, replicas: 1, defaults: Defaults.V1_4 }).addDatabase('shop');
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
