import { run } from '../../own-databases/program';

const mongodb = (mebibytes: number, defaults = 'V1_4', options = '') =>
  run(`new StatefulDatabase(chart, 'db', {
    defaults: Defaults.${defaults}, engine: Engine.mongodb({ version: '8.0', ${options} }), replicas: 3,
    storage: Size.mebibytes(${mebibytes}), credentials: Credentials.generated(),
  })`);

test.each([
  [512, 'V1_4', '', ['5']],
  [2048, 'V1_4', '', ['10']],
  [2048, 'V1_4', "configuration: { 'storage.syncPeriodSecs': '60' }", ['60']],
  [10240, 'V1_4', '', null],
  [2048, 'V1_3', '', null],
])('the seconds between checkpoints with %d MiB and %s %s', (mebibytes, defaults, options, seconds) => {
  const settings = mongodb(mebibytes, defaults, options).objects.flatMap(({ data }) => data?.['mongod.conf'] ?? []);
  expect(settings[0].match(/(?<=syncPeriodSecs: ).*/g)).toEqual(seconds);
});

test('a volume that the server fills by itself gets a warning', () => {
  expect(mongodb(512).warnings.join()).toContain('Write storage: Size.gibibytes(2)');
  expect(mongodb(2048).warnings.join()).not.toContain('storage');
});
