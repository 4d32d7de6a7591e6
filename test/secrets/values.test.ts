/** Goal: a report shows the values that are known to be harmless, and says of the others that they have changed. */
import { leaksIn } from './planting';
import { overview } from '../../src/library/overview';
import { publicProgramLine } from '../../src/manifest/secrets/source-line';
import { planText } from '../../src/report/plan/text';
import { manifestsOf } from '../own-databases/program';
import { changed, planOf, SET } from '../plan/manifests';

const withContainer = (fields: object): string =>
  changed(
    SET,
    'env:\n            - { name: MODE, value: fast }',
    JSON.stringify(fields).slice(1, -1).replace(':', ': '),
  );
const changesOf = (before: object, after: object) =>
  planOf(withContainer(before), withContainer(after)).sets[0].changes;

test.each([
  ['MAX_CONNECTIONS', '100', '200'],
  ['CACHE_BYTES', '536870912', '1073741824'],
  ['HEAP', '512m', '2Gi'],
  ['JAVA_OPTS', '-Xmx1g', '-Xmx8g'],
  ['AUTH_ENABLED', 'true', 'false'],
  ['ALLOW_EMPTY_PASSWORD', 'no', 'yes'],
  ['POSTGRES_HOST_AUTH_METHOD', 'scram-sha-256', 'trust'],
  ['TIMEOUT', '30s', '1m30s'],
  ['FSYNC', 'on', 'off'],
  ['APPENDFSYNC', 'always', 'everysec'],
  ['LOG_LEVEL', 'info', 'DEBUG'],
  ['SCHEMA', 'v1.2', '17.10'],
  ['PGDATA', '/data/16', '/data/17'],
])('shows %s', (name, before, after) => {
  expect(changesOf({ env: [{ name, value: before }] }, { env: [{ name, value: after }] })).toEqual([
    `env ${name} ${before} -> ${after}`,
  ]);
});

test.each([
  ['ROOT', 'correct-horse', 'battery-staple'],
  ['ROOT', 'admin', 'postgres'],
  ['ROOT', '48392017', '48392018'],
  ['ROOT', '123abc', '124abc'],
  ['DB_PASSWORD', '1234', '4321'],
  ['CARD_PIN_1', '1234', '4321'],
])('hides %s with %s', (name, before, after) => {
  expect(changesOf({ env: [{ name, value: before }] }, { env: [{ name, value: after }] })).toEqual([`env ${name}`]);
});

test.each([
  [['--workers=4'], ['--workers=8'], '--workers 4 -> 8'],
  [['--requirepass=1234'], ['--requirepass=4321'], '--requirepass'],
  [['redis://:hunter2@db?db=1'], ['redis://:hunter2@db?db=2'], 'command'],
])('describes the change of the arguments %j', (before, after, words) => {
  expect(changesOf({ args: before }, { args: after })).toEqual([words]);
});

test('hides the number after a short option in a hook', () => {
  const hook = (password: string) => ({ lifecycle: { preStop: { exec: { command: ['sh', '-a', password] } } } });
  expect(changesOf(hook('123'), hook('321'))).toEqual(['lifecycle.preStop.exec.command']);
});

describe('the properties of a database', () => {
  const program = (word: string, fsync: string) =>
    manifestsOf(`const db = new StatefulDatabase(chart, 'db', {
      replicas: 3, storage: Size.gibibytes(1), clientServices: { annotations: { note: '${word}-a' } },
      engine: Engine.postgresql({ version: '17', parameters: { 'app.root': '${word}-b', fsync: '${fsync}', log_statement: 'ddl' } }),
    });
    db.workload.podMetadata.addAnnotation('note', '${word}-c');
    db.workload.containers[0].env.addVariable('ROOT', EnvValue.fromValue('${word}-d'));`);
  const [before, after] = [program('correct-horse', 'on'), program('battery-staple', 'off')];
  const planted = new Map(['correct-horse', 'battery-staple'].map((word) => [word, word]));

  test('have checksums for free text, and a plan has not even those', () => {
    const annotation = /"cdk8s-stateful\/properties":"[^"]*"/.exec(after)![0];
    expect(annotation).toContain('parameters.log_statement: ddl');
    const text = planText(planOf(before, after));
    expect(text).toContain('fsync on -> off');
    expect(JSON.stringify(planOf(before, after))).toContain('parameters.app.root: *** -> ***');
    expect(leaksIn(annotation + text + overview(after, { complete: true }), planted)).toEqual([]);
  });

  test('are hidden also if release 1.7.0 has written them', () => {
    const released = before.replace(/app\.root: \(text \w+\)/, 'app.root: correct-horse-b');
    expect(released).not.toBe(before);
    expect(leaksIn(JSON.stringify(planOf(released, after)) + overview(released, { complete: true }), planted)).toEqual(
      [],
    );
    expect(planText(planOf(released, before))).not.toContain('app.root');
  });
});

test('the line of a program keeps the id of its construct and its names', () => {
  const line = "new StatefulWorkload(chart, 'db', { image: 'db:1', env: { ROOT: fromValue('correct \\' horse') } });";
  expect(publicProgramLine(line, 1).text).toBe(
    "new StatefulWorkload(chart, 'db', { image: 'db:1', env: { ROOT: fromValue('***') } });",
  );
});
