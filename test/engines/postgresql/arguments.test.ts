/** Goal: a standalone server gets the parameters that its program gave it in 1.4.0 and in 1.5.0. */
import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase } from '../../../src';
import { overview } from '../../../src/jest';

const ARGS = '/spec/template/spec/containers/0/args';

function standalone(parameters: { [name: string]: string }, patches: JsonPatch[]) {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17', standalone: true, parameters });
  const props = { engine, replicas: 1, storage: Size.gibibytes(1) };
  ApiObject.of(new StatefulDatabase(chart, 'db', props).workload).addJsonPatch(...patches);
  return chart;
}

const append = (setting: string) => ['-c', setting].map((word) => JsonPatch.add(`${ARGS}/-`, word));
const replace = (setting: string) => [JsonPatch.replace(`${ARGS}/12`, setting)];
const ONE = { work_mem: '8MB' };
const TWO = { ...ONE, max_connections: '200' };

test.each<[string, { [name: string]: string }, JsonPatch[], string, boolean]>([
  ['config_file', { config_file: '/mine', ...ONE }, [], '-c config_file=/mine -c work_mem=8MB', false],
  ['a patched config_file', ONE, append('config_file=/mine'), '-c work_mem=8MB -c config_file=/mine', false],
  ['an appended argument', ONE, append('work_mem=16MB'), '-c work_mem=16MB', true],
  ['an index that only 1.4.0 had', ONE, replace('work_mem=16MB'), '-c work_mem=16MB', false],
  ['an index of 1.4.0', TWO, replace('work_mem=16MB'), '-c work_mem=16MB -c max_connections=200', false],
  ['the same index of 1.5.0', TWO, replace('max_connections=300'), '-c max_connections=300', true],
  ['a removal', ONE, [12, 11].map((index) => JsonPatch.remove(`${ARGS}/${index}`)), '', false],
  [
    'an index after a patch of a variable',
    ONE,
    [JsonPatch.add('/spec/template/spec/containers/0/env/-', { name: 'TZ', value: 'UTC' }), ...replace('jit=off')],
    '-c jit=off',
    false,
  ],
])('%s', (_, parameters, patches, expected, isReloaded) => {
  const objects = Testing.synth(standalone(parameters, patches));
  const [{ args }] = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  const { data } = objects.find(({ metadata }) => metadata.name === 'db-configuration');
  expect([args.slice(11).join(' '), data['parameters.conf'].includes('work_mem')]).toEqual([expected, isReloaded]);
});

test('the overview shows an argument that overrides the file', () => {
  expect(overview(standalone(ONE, append('work_mem=16MB')))).toContain('work_mem=16MB');
});
