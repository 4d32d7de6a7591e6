import { run } from '../../own-databases/program';

const mongodb = (mebibytes: number, options = '') =>
  run(`new StatefulDatabase(chart, 'db', {
    engine: Engine.mongodb({ version: '8.0', ${options} }), replicas: 3,
    storage: Size.mebibytes(${mebibytes}), credentials: Credentials.generated(),
  })`);

test.each([
  [512, '', ['5']],
  [2048, '', ['10']],
  [2048, "configuration: { 'storage.syncPeriodSecs': '60' }", ['60']],
  [10240, '', null],
])('the seconds between checkpoints with %d MiB %s', (mebibytes, options, seconds) => {
  const settings = mongodb(mebibytes, options).objects.flatMap(({ data }) => data?.['mongod.conf'] ?? []);
  expect(settings[0].match(/(?<=syncPeriodSecs: ).*/g)).toEqual(seconds);
});

test('a volume that the server fills by itself gets a warning', () => {
  expect(mongodb(512).warnings.join()).toContain('Write storage: Size.gibibytes(2)');
  expect(mongodb(2048).warnings.join()).not.toContain('storage');
});
