/** Goal: an argument of a standalone server overrides a reloaded parameter. */
import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { Engine, StatefulDatabase } from '../../../src';

const ARGS = '/spec/template/spec/containers/0/args';

function standalone(parameters: { [name: string]: string }, patches: JsonPatch[]) {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17', standalone: true, parameters });
  const props = { engine, replicas: 1, tls: false, storage: Size.gibibytes(1) };
  ApiObject.of(new StatefulDatabase(chart, 'db', props).workload).addJsonPatch(...patches);
  return chart;
}

const append = (setting: string) => ['-c', setting].map((word) => JsonPatch.add(`${ARGS}/-`, word));
const ONE = { work_mem: '8MB' };

test.each<[string, { [name: string]: string }, JsonPatch[], string, boolean]>([
  ['config_file', { config_file: '/mine', ...ONE }, [], '-c config_file=/mine -c work_mem=8MB', false],
  ['an appended argument', ONE, append('work_mem=16MB'), '-c work_mem=16MB', true],
])('%s', (_, parameters, patches, expected, isReloaded) => {
  const objects = Testing.synth(standalone(parameters, patches));
  const [{ args }] = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  const { data } = objects.find(({ metadata }) => metadata.name === 'db-configuration');
  expect([args.slice(11).join(' '), data['parameters.conf'].includes('work_mem')]).toEqual([expected, isReloaded]);
});
