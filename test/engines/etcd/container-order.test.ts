import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase } from '../../../src';

const PATH = '/spec/template/spec/containers';
const mark = (index: number) => JsonPatch.add(`${PATH}/${index}/tty`, true);
const append = JsonPatch.add(`${PATH}/-`, { name: 'logs', image: 'logs:1' });

test.each<[string, string[], JsonPatch[], string]>([
  ['a side-car', ['logs'], [mark(1)], 'etcd logs* members'],
  ['a container from a patch', [], [append, mark(2)], 'etcd members logs*'],
  ['a patch of members', [], [mark(1)], 'etcd members*'],
  ['a patch that removes members', [], [JsonPatch.remove(`${PATH}/1`)], 'etcd'],
])('%s', (_, sidecars, patches, expected) => {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine: Engine.etcd({ version: '3.7.1' }),
    replicas: 3,
    storage: Size.gibibytes(1),
  });
  for (const name of sidecars) database.workload.addContainer({ name, image: 'logs:1' });
  ApiObject.of(database).addJsonPatch(...patches);

  const { containers } = Testing.synth(chart).find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  expect(containers.map(({ name, tty }: any) => (tty ? `${name}*` : name)).join(' ')).toBe(expected);
});
