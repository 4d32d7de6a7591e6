/** Goal: an ordinary program gets no error for the order of its calls, and a wrong program gets the true reason. */
import { Chart, Size, Testing } from 'cdk8s';
import { DatabaseEngine, Engine, Guarantee, InitialData, StatefulDatabase, StatefulDatabaseProps } from '../../src';

function create(props: Partial<StatefulDatabaseProps> = {}): StatefulDatabase {
  const engine = Engine.postgresql({ version: '17' });
  const usual = { engine, replicas: 3, storage: Size.gibibytes(10), clients: [] };
  return new StatefulDatabase(Testing.chart(), 'db', { ...usual, ...props });
}

type Call = (database: StatefulDatabase) => unknown;

function synthesize(calls: readonly Call[], props?: Partial<StatefulDatabaseProps>): any[] {
  const database = create(props);
  for (const call of calls) call(database);
  return Testing.synth(Chart.of(database));
}

describe.each<[string, Call]>([
  ['addCertificate', (database) => database.addCertificate()],
  ['addMonitor', (database) => database.addMonitor()],
])('%s', (_, turnOn) => {
  test('can follow require and accept, which keep their annotations', () => {
    const statements: Call[] = [
      (database) => database.require(Guarantee.atLeastReady(2)),
      (database) => database.accept('order/update', 'chosen on purpose'),
    ];
    const objects = synthesize([...statements, turnOn]);
    expect(objects).toEqual(synthesize([turnOn, ...statements]));
    expect(objects.find(({ kind }) => kind === 'StatefulSet').metadata.annotations).toMatchObject({
      'cdk8s-stateful/guarantees': expect.stringContaining('at least 2 ready'),
      'cdk8s-stateful/accept': 'order/update: chosen on purpose',
    });
  });

  test('is still refused after a use that came before require', () => {
    const calls: Call[] = [(database) => database.workload, (database) => database.require(Guarantee.keepsVolumes())];
    expect(() => synthesize([...calls, turnOn])).toThrow('after another use');
  });

  test('can come between an import and its database', () => {
    const props = { initialData: InitialData.fromServer({ urlSecretName: 'source' }) };
    const objects = synthesize([turnOn, (database) => database.addDatabase('shop')], props);
    expect(JSON.stringify(objects.filter(({ kind }) => kind === 'Job'))).toContain('database\\tshop\\tshop');
    expect(() => synthesize([turnOn], props)).toThrow(/^Validation failed.*\n.*no database to import into.*$/);
  });
});

test.each<[string, (version: string) => DatabaseEngine, string, string]>([
  ['MongoDB', (version) => Engine.mongodb({ version }), '6.0', '7.0'],
  ['MariaDB', (version) => Engine.mariadb({ version }), '10.6', '10.11'],
  ['Valkey', (version) => Engine.valkey({ version }), '7.0', '7.2'],
  ['Redis', (version) => Engine.redis({ version }), '6.0', '6.2'],
  ['RabbitMQ', (version) => Engine.rabbitmq({ version }), '3', '4.0'],
])('%s that is too old is told the oldest release, which works', (_, engineOf, tooOld, oldest) => {
  expect(() => create({ engine: engineOf(tooOld) })).toThrow(`the oldest supported release is ${oldest}. Write`);
  expect(() => create({ engine: engineOf(oldest) })).not.toThrow();
  expect(() => create({ engine: engineOf('latest') })).toThrow('Write a version that begins with its release');
});
