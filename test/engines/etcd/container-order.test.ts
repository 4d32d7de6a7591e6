import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase } from '../../../src';
import { warningsOf } from '../../constructs/warnings';

const PATH = '/spec/template/spec/containers';
const mark = (index: number) => JsonPatch.add(`${PATH}/${index}/tty`, true);
const named = (index: number, name: string) => JsonPatch.test(`${PATH}/${index}/name`, name);
const append = JsonPatch.add(`${PATH}/-`, { name: 'logs', image: 'logs:1' });

test.each<[string, string[], JsonPatch[], string, boolean]>([
  ['no patch', ['logs'], [], 'etcd logs members', false],
  ['a patch for 1.1.0', ['logs'], [mark(1)], 'etcd logs* members', true],
  ['a container from a patch, for 1.1.0', [], [append, mark(1)], 'etcd logs* members', true],
  ['a patch for 1.2.0', ['logs'], [mark(2)], 'etcd members logs*', false],
  ['a container from a patch, for 1.2.0', [], [append, mark(2)], 'etcd members logs*', false],
  ['a patch of members', [], [mark(1)], 'etcd members*', false],
  ['a patch that removes members', [], [JsonPatch.remove(`${PATH}/1`)], 'etcd', false],
  ['a patch that names the side-car', ['logs'], [named(1, 'logs'), mark(1)], 'etcd logs* members', false],
  ['a patch that names members', ['logs'], [named(1, 'members'), mark(1)], 'etcd members* logs', false],
])('%s', (_, sidecars, patches, expected, warns) => {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine: Engine.etcd({ version: '3.7.1' }),
    replicas: 3,
    storage: Size.gibibytes(1),
  });
  for (const name of sidecars) database.workload.addContainer({ name, image: 'logs:1' });
  ApiObject.of(database).addJsonPatch(...patches);
  const warnings = warningsOf(() => {
    const { containers } = Testing.synth(chart).find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
    expect(containers.map(({ name, tty }: any) => (tty ? `${name}*` : name)).join(' ')).toBe(expected);
  });
  expect(warnings.includes('JsonPatch.test')).toBe(warns);
});
