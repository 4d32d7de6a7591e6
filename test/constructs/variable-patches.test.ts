/** Goal: a patch of `env` that was written for release 1.3.0 or 1.4.0 changes the variable that it changed there. */
import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { EnvValue } from 'cdk8s-plus-28';
import { Defaults, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { backedUp, backupClaim } from '../engines/shared/synthesized';

type Props = Pick<StatefulDatabaseProps, 'engine'> & Partial<StatefulDatabaseProps>;
type Variable = { name: string; value?: string };

const ENV = '/spec/template/spec/containers/0/env';
const resources = { memory: { request: Size.gibibytes(4), limit: Size.gibibytes(4) } };
const ZOOKEEPER = { engine: Engine.zookeeper({ version: '3.9' }), resources };
const PURGE = 'ZOO_AUTOPURGE_PURGEINTERVAL';
const credentialsSecretName = 'passwords';
const cassandra = (version: string) => ({ engine: Engine.cassandra({ version }), resources, credentialsSecretName });

const warnings = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
afterAll(() => warnings.mockRestore());

const create = (props: Props): StatefulDatabase =>
  new StatefulDatabase(Testing.chart(), 'db', {
    defaults: Defaults.V1_3,
    replicas: 3,
    storage: Size.gibibytes(10),
    ...props,
  });

function patched(database: StatefulDatabase, ...patches: JsonPatch[]): Variable[] {
  ApiObject.of(database).addJsonPatch(...patches);
  return ApiObject.of(database).toJson().spec.template.spec.containers[0].env;
}

const byName = (env: Variable[]) => Object.fromEntries(env.map(({ name, value }) => [name, value]));
const setValue = (index: number, value: string) => JsonPatch.replace(`${ENV}/${index}/value`, value);

test.each<[string, number, string, string, Props]>([
  ['1.3.0', 4, PURGE, '2', ZOOKEEPER],
  ['1.3.0', 5, 'ZK_SERVER_HEAP', '1500', ZOOKEEPER],
  ['1.4.0', 5, PURGE, '2', ZOOKEEPER],
  ['1.4.0', 5, PURGE, '168', { engine: ZOOKEEPER.engine, defaults: Defaults.V1_2 }],
  ['1.4.0', 4, 'ZOO_INIT_LIMIT', '60', { ...ZOOKEEPER, defaults: Defaults.V1_4 }],
  ['1.3.0', 7, 'JVM_EXTRA_OPTS', '-Dmine', cassandra('5.0')],
  ['1.4.0', 7, 'HEAP_NEWSIZE', '100M', cassandra('5.0')],
  ['1.4.0', 8, 'JVM_EXTRA_OPTS', '-Dmine', cassandra('5.0')],
  ['both', 7, 'HEAP_NEWSIZE', '$(SIZE)', cassandra('4.1')],
])('in %s, index %i is %s', (_, index, name, value, props) => {
  const expected = { ...byName(patched(create(props))), [name]: value };
  expect(byName(patched(create(props), setValue(index, value)))).toEqual(expected);
});

test('an index with two meanings gets a warning', () => {
  patched(create(ZOOKEEPER), setValue(4, '2'));
  expect(warnings).toHaveBeenCalledWith(expect.stringContaining(`JsonPatch.test('${ENV}/4/name', '${PURGE}')`));
});

test.each([PURGE, 'ZOO_INIT_LIMIT'])('a patch that names %s decides, without a warning', (name) => {
  const expected = { ...byName(patched(create(ZOOKEEPER))), [name]: '2' };
  expect(byName(patched(create(ZOOKEEPER), JsonPatch.test(`${ENV}/4/name`, name), setValue(4, '2')))).toEqual(expected);
  expect(byName(patched(create(ZOOKEEPER), JsonPatch.replace(`${ENV}/4`, { name, value: '2' })))).toEqual(expected);
  expect(warnings).not.toHaveBeenCalled();
});

test('an index that means the same in both releases moves no variable', () => {
  const names = (...patches: JsonPatch[]) => patched(create(ZOOKEEPER), ...patches).map(({ name }) => name);
  expect(names(setValue(2, '*'))).toEqual(names());
  expect(warnings).not.toHaveBeenCalled();
});

test("the user's own variable keeps its index of 1.3.0", () => {
  const database = create({ engine: ZOOKEEPER.engine, defaults: Defaults.V1_2 });
  database.workload.containers[0].env.addVariable('MINE', EnvValue.fromValue('a'));
  expect(byName(patched(database, setValue(5, 'b')))).toMatchObject({ MINE: 'b', [PURGE]: '24' });
});

test('a patch that fits no release names the construct', () =>
  expect(() => patched(create(ZOOKEEPER), setValue(40, '2'))).toThrow('test/db/Workload'));

describe.each([Defaults.V1_2, Defaults.V1_4])('with the defaults %s, an added variable stands once', (defaults) => {
  test.each([{ value: 'mine' }, { valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } }])(
    'in a backup: %j',
    (source) => {
      const database = create({
        engine: Engine.postgresql({ version: '17' }),
        credentialsSecretName,
        defaults,
        ...backedUp(),
      });
      const cronJob = ApiObject.of(database.workload.node.findChild('backup'));
      const variable = { name: 'POD_NAMESPACE', ...source };
      cronJob.addJsonPatch(JsonPatch.add(`/spec/jobTemplate${ENV}/-`, variable));
      const env: Variable[] = cronJob.toJson().spec.jobTemplate.spec.template.spec.containers[0].env;
      expect(env.filter(({ name }) => name === variable.name)).toEqual([variable]);
    },
  );

  test.each(['-', '0'])('in a server, at %s', (place) => {
    const variable = { name: 'ZOO_INIT_LIMIT', value: '60' };
    const env = patched(create({ ...ZOOKEEPER, defaults }), JsonPatch.add(`${ENV}/${place}`, variable));
    expect(env.filter(({ name }) => name === variable.name)).toEqual([variable]);
  });
});

test('a setting still refers to such a variable', () => {
  const parameters = { application_name: '$(POD_NAMESPACE)' };
  const engine = Engine.postgresql({ version: '17', archive: backupClaim(), parameters });
  const database = create({ engine, credentialsSecretName, ...backedUp() });
  patched(database, JsonPatch.add(`${ENV}/-`, { name: 'POD_NAMESPACE', value: 'mine' }));
  expect(JSON.stringify(ApiObject.of(database).toJson())).toContain('application_name=$(POD_NAMESPACE)');
});
