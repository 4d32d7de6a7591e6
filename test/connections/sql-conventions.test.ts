/**
 * Goal: a folder runs what its author meant. The forms are from the manuals of the tools that the titles name. Each
 * statement that has to run names `kept`, and each statement of a down migration names `lost`.
 */
import { Chart } from 'cdk8s';
import { manifestsOf, orders, warningsOf } from './clients';
import { DatabaseEngine, Engine, SqlMigrationOptions } from '../../src';

type Files = SqlMigrationOptions['files'];

const UP = 'CREATE TABLE kept (id int);\n';
const DOWN = 'DROP TABLE lost;\n';
const ENGINES = [Engine.postgresql({ version: '17' }), Engine.mysql({ version: '9.7' })];

const program = (files: Files, engine: DatabaseEngine) => (chart: Chart) =>
  orders(chart, { engine, replicas: 1 }).addDatabase('shop').addSqlMigration({ files });

function outcomeOf(files: Files, engine = ENGINES[0]): { names: string[]; sql: string; warnings: string } {
  const { data, binaryData } = manifestsOf(program(files, engine)).find((object) => object.data?.['.index']);
  const names: string[] = data['.index'].match(/^\S+/gm);
  const sql = names.map((name) => data[name] ?? atob(binaryData[name])).join('');
  return { names, sql, warnings: warningsOf(program(files, engine)) };
}

test.each([
  ['golang-migrate', '1_a.up.sql', '1_a.down.sql'],
  ['golang-migrate, with another ending', '1_a.up.pgsql', '1_a.down.pgsql'],
  ['golang-migrate, with another title', '1_create.up.sql', '1_drop.down.sql'],
  ['db-migrate', '20260101-a-up.sql', '20260101-a-down.sql'],
  ['underscores', '1_a_up.sql', '1_a_down.sql'],
  ['only the down file has a word', '1_a.sql', '1_a_down.sql'],
  ['capitals', '1_A_UP.SQL', '1_A_DOWN.SQL'],
  ['Postgrator', '001.do.a.sql', '001.undo.a.sql'],
  ['Postgrator, with another title', '001.do.create.sql', '001.undo.drop.sql'],
  ['yoyo', '0001.a.sql', '0001.a.rollback.sql'],
  ['a prefix', '1_a.sql', 'rollback_1_a.sql'],
  ['a title that ends with the word', '1_count_down.up.sql', '1_count_down.down.sql'],
  ['Flyway', 'V1_1__a.sql', 'U1.1__a.sql'],
])('of two files, the down migration is skipped without a warning: %s', (_, up, down) => {
  expect(outcomeOf({ [down]: DOWN, [up]: UP })).toEqual({ names: [up], sql: UP, warnings: '' });
});

describe.each(ENGINES.map((engine) => [engine.applicationName, engine] as const))('in %s', (_, engine) => {
  test.each([
    ['dbmate', '-- migrate:up\n', '-- migrate:down transaction:false\n'],
    ['goose', '-- +goose Up\n', '-- +goose Down\n'],
    ['sql-migrate', '-- +migrate Up\n', '-- +migrate Down notransaction\n'],
    ['node-pg-migrate', '-- Up Migration\n', '-- Down Migration\n'],
    ['Play', '-- Users schema\n\n-- !Ups\n', '-- !Downs\n'],
    ['Play, in its older form', '# Users schema\n\n# --- !Ups\n', '# --- !Downs\n'],
    ['MyBatis', '-- // create kept\n', '-- //@UNDO\n'],
    ['dbdeploy', '', '--//@UNDO\n'],
    ['tern', '', '---- create above / drop below ----\n'],
    ['only the words', '--------\n-- Up\n--------\n', '--------\n-- Down\n--------\n'],
    ['a sign', '-- @UP\n', '-- @DOWN\n'],
  ])('the down section is skipped without a warning: %s', (_tool, up, down) => {
    for (const end of ['\n', '\r\n']) {
      const text = `\ufeff${up}${UP}${down}${DOWN}`.replaceAll('\n', end);
      const { sql, warnings } = outcomeOf({ '1_a.sql': text }, engine);
      expect(sql).toContain('kept');
      expect(sql).not.toMatch(/lost|#/);
      expect(sql.split('\n')).toHaveLength(text.split('\n').length);
      expect(warnings).toBe('');
    }
  });

  test.each([
    "INSERT INTO notes VALUES ('a\n-- migrate:down\nb');\n",
    "-- migrate:up\nINSERT INTO notes VALUES ('a\n-- migrate:down\nb');\n",
    '-- migrate:up\n/*\n-- migrate:down\n*/\n',
    '-- Round the prices up, and the discounts down.\n',
    '-- up to here, all tables have a key\n-- down there, the views begin\n',
    '--liquibase formatted sql\n--changeset a:1\n--rollback DROP TABLE a;\nDELETE FROM a;\n',
  ])('a file that only mentions a direction runs whole, without a warning: %j', (text) => {
    expect(outcomeOf({ '1.sql': text + UP }, engine)).toMatchObject({ sql: text + UP, warnings: '' });
  });
});

test.each([
  '-- migrate:down is not supported',
  '-- migrate:down',
  '-- Rollback',
  '/* DOWN */',
  '-- Run the following lines to undo this change',
  '-- scale down',
])('the statements after %j run with a warning, because no up section matches', (comment) => {
  const text = `-- scale up\n${UP}${comment}\n${DOWN}`;
  expect(outcomeOf({ '1.sql': text })).toMatchObject({
    sql: text,
    warnings: expect.stringMatching(/'1.sql' has a comment in line 3 that looks like the start of a down section/),
  });
});

test('remarks about votes do not cut a statement', () => {
  const text = `INSERT INTO votes VALUES\n-- up\n(1),\n-- down\n(-1);\n${UP}`;
  expect(outcomeOf({ '1.sql': text }).sql).toBe(text);
});

test('the remedy of that warning skips the section', () => {
  const { sql, warnings } = outcomeOf({ '1.sql': `-- migrate:up\n${UP}-- migrate:down\n-- Rollback\n${DOWN}` });
  expect([sql.includes('lost'), warnings]).toEqual([false, '']);
});

test('a down section without an up section is skipped with a warning, if another file shows its tool', () => {
  const { sql, warnings } = outcomeOf({ '1.sql': `-- +goose Up\n${UP}`, '2.sql': `${UP}-- +goose Down\n${DOWN}` });
  expect(sql).not.toContain('lost');
  expect(warnings).toContain("'2.sql' has a down section from line 2 on, and no up section");
});

test.each([
  [['1_a.up.sql'], '2_b.down.sql'],
  [['1_a.sql'], '2_b.down.sql'],
  [['1-a-up.sql', '1-a-down.sql'], '2-b-down.sql'],
  [['V1__a.sql'], 'U2__b.sql'],
])('beside %j, %s is skipped with a warning', (others, lone) => {
  const { names, warnings } = outcomeOf(Object.fromEntries([...others, lone].map((name) => [name, UP])));
  expect(names).toEqual([others[0]]);
  expect(warnings).toMatch(new RegExp(`^[^\n]*'${lone}' is named like a down migration, and the folder lacks its up`));
});

test.each([
  [[], '0003_column.down.sql'],
  [[], 'U2__undo.sql'],
  [['1_sign_up.sql'], '2_scale_down.sql'],
  [['1_a.sql'], '2_rollback_of_a.sql'],
  [['1_a.sql'], '2_quick_undo_of_a.sql'],
])('beside %j, %s runs with a warning', (others, name) => {
  const { names, warnings } = outcomeOf({ ...Object.fromEntries(others.map((each) => [each, UP])), [name]: DOWN });
  expect(names).toEqual([...others, name]);
  expect(warnings).toContain(`'${name}' is named like a down migration: the folder has no up migration for it`);
});

/** Release 1.5.0 knew no tool, and ran these files in this order. */
test.each([
  'T1__tables.sql U1__users.sql',
  'A1.sql B1.sql C1.sql',
  'A1__a.sql B1__b.sql C1__c.sql',
  'A__a.sql R__roles.sql S__seed.sql',
  '1_downloads.sql 2_add_undo_log.sql 3_markdown.sql',
])('plain files run in the order %s, without a warning', (order) => {
  const names = order.split(' ');
  const files = Object.fromEntries([...names].reverse().map((name) => [name, UP]));
  expect(outcomeOf(files)).toMatchObject({ names, warnings: '' });
});

test.each<[string, Files]>([
  ['golang-migrate', { '1_a.up.sql': UP }],
  ['dbmate', { '1_a.sql': `-- migrate:up\n${UP}` }],
  ['goose', { '1_a.sql': `-- +goose Up\n${UP}` }],
])('a file that %s would ignore gets a warning', (_, files) => {
  expect(outcomeOf({ ...files, 'drop_all.sql': DOWN }).warnings).toContain("'drop_all.sql' has no number");
});

test('Go without a number is no migration, and another program gets a warning', () => {
  const files = { '1_a.sql': UP, 'embed.go': 'package migrations', '1_a_test.go': 'package migrations' };
  expect(outcomeOf(files)).toMatchObject({ names: ['1_a.sql'], warnings: '' });
  expect(outcomeOf({ '1_a.js': 'exports.up = () => {}' }).warnings).toContain('does not seem to be SQL');
});

test.each([
  ['shouldExecute=false', ['V1__a.sql'], 'the file does not run'],
  ['shouldExecute = ${stage}==test', ['V1__a.sql', 'V2__b.sql'], 'evaluates no expression'],
])("Flyway's %s", (setting, names, warning) => {
  expect(outcomeOf({ 'V1__a.sql': UP, 'V2__b.sql': UP, 'V2__b.sql.conf': `${setting}\r\n` })).toMatchObject({
    names,
    warnings: expect.stringContaining(warning),
  });
});
