/** Goal: `plan` follows the application from one database to another. */
import { answer, API, client, database, program, server, service, cronJob } from './stage';
import { yaml } from '../input/merge/repository';

const BUCKET = 'backups: Backups.toBucket(bucket)';
const STATED = 'require(Guarantee.losesAtMost(Duration.minutes(5), Outage.CLUSTER));';
const RESTORED = "initialData: InitialData.fromBackups(bucket, { name: 'db' })";
const uses = (name: string, declared = 'shop'): string => `${name}.addDatabase('${declared}').connect(api);`;
const OLD = [API, database('db', BUCKET), `db.${STATED}`];
const KEPT = [...OLD, "db.addDatabase('shop');"];
const FAILS = ['api/other-database'];

describe('a program', () => {
  test.each<[string, string[], string[], words: string]>([
    ['an empty database', [database('db2', BUCKET), `db2.${STATED}`], FAILS, 'leaves db for db2, which is empty'],
    [
      'a database without the guarantee',
      [database('db2', `${BUCKET}, ${RESTORED}`)],
      FAILS,
      'only db has the guarantee',
    ],
    [
      'a database without backups',
      [database('db2', RESTORED)],
      FAILS,
      'if the cluster is lost: writes latest lost -> all lost',
    ],
    ['an equal copy', [database('db2', `${BUCKET}, ${RESTORED}`), `db2.${STATED}`], [], 'stop the writes to db'],
  ])('moves its application to %s', (_, added, failing, words) => {
    const result = answer(program(...OLD, uses('db')), program(...KEPT, ...added, uses('db2')));
    expect(result.failing).toEqual(failing);
    expect(result.text).toContain(words);
  });

  test('fails also if an earlier merge has added the empty database', () => {
    const second = [database('db2', BUCKET), `db2.${STATED}`];
    expect(answer(program(...OLD, ...second, uses('db')), program(...KEPT, ...second, uses('db2'))).failing).toEqual(
      FAILS,
    );
  });

  test('fails for a copy in which the application gets another name, or that lacks TLS', () => {
    const copy = (props = '') => [database('db2', `${BUCKET}, ${RESTORED}, ${props}`), `db2.${STATED}`];
    expect(answer(program(...OLD, uses('db')), program(...KEPT, ...copy(), uses('db2', 'orders'))).failing).toEqual(
      FAILS,
    );
    const secured = [API, database('db', `${BUCKET}, tlsSecretName: 'tls'`)];
    const written = program(...secured, "db.addDatabase('shop');", ...copy(), uses('db2'));
    expect(answer(program(...secured, uses('db')), written).text).toContain('only db has TLS');
  });

  test('fails for a new declared database of the same servers', () => {
    const { failing, text } = answer(program(...OLD, uses('db')), program(...KEPT, uses('db', 'orders')));
    expect(failing).toEqual(FAILS);
    expect(text).toContain('starts on the empty database orders');
  });

  test.each([
    ['a pooler', [uses('db'), 'db.addPooler();']],
    ['a second database', [uses('db'), database('db2', "engine: Engine.valkey({ version: '8.1' })"), uses('db2')]],
    ['no client', ["db.addDatabase('shop');"]],
  ])('has no such row if it gets %s', (_, lines) => {
    expect(answer(program(...OLD, uses('db')), program(...OLD, ...lines)).text).not.toContain('leaves db');
  });
});

describe('plain manifests', () => {
  const FIRST = [server('db'), service('db')];
  const BOTH = [...FIRST, server('db2'), service('db2')];
  const STATES = { annotations: { 'cdk8s-stateful/guarantees': 'keeps volumes' } };
  const DISPOSABLE = { annotations: { 'cdk8s-stateful/disposable': 'true' } };
  const withString = (host: string) =>
    JSON.parse(JSON.stringify(client('HOST')).replace('postgres://HOST:5432/shop', `Host=${host};Port=5432`));
  const dump = cronJob('dump', 'pg_dump -h db2 shop');
  const reader = { ...client('db2'), metadata: { name: 'reader' } };

  test.each<[string, object[], object[], failing: string[], warnings: string[]]>([
    ['a new host', [...FIRST, client('db')], [...BOTH, client('db2')], FAILS, []],
    [
      'a new selector',
      [...FIRST, client('db')],
      [server('db'), server('db2'), service('db', 'db2'), client('db')],
      FAILS,
      [],
    ],
    ['a connection string', [...FIRST, withString('db')], [...BOTH, withString('db2')], FAILS, []],
    [
      'a client with a new name',
      [...FIRST, { ...client('db'), metadata: { name: 'old' } }],
      [...BOTH, client('db2')],
      FAILS,
      [],
    ],
    ['a database that only a dump uses', [...BOTH, dump, client('db')], [...BOTH, dump, client('db2')], FAILS, []],
    ['one of two addresses', [...FIRST, client('db', 'db')], [...BOTH, client('db2', 'db')], FAILS, []],
    ['a database that others use', [...BOTH, reader, client('db')], [...BOTH, reader, client('db2')], [], FAILS],
    ['a server outside', [...FIRST, client('db')], [...FIRST, client('db.example.com')], [], FAILS],
    [
      'a server outside, with a stated guarantee',
      [server('db', {}, STATES), service('db'), client('db')],
      [server('db', {}, STATES), service('db'), client('db.example.com')],
      FAILS,
      [],
    ],
    [
      'another Service of the same pods',
      [...FIRST, client('db')],
      [...FIRST, service('alias', 'db'), client('alias')],
      [],
      [],
    ],
    ['a further database', [...FIRST, client('db')], [...BOTH, client('db', 'db2')], [], []],
    [
      'a disposable database',
      [server('db', {}, DISPOSABLE), service('db'), client('db')],
      [server('db', {}, DISPOSABLE), ...BOTH.slice(1), client('db2')],
      [],
      [],
    ],
  ])('%s', (_, old, written, failing, warnings) => {
    const result = answer(yaml(...old), yaml(...written));
    const own = (ids: string[]) => ids.filter((id) => id.endsWith('/other-database'));
    expect([own(result.failing), own(result.warnings)]).toEqual([failing, warnings]);
  });
});
