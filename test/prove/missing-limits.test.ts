/** Goal: `prove` tells a program which line keeps its database within memory, and fails no run for that. */
import { Size, Yaml } from 'cdk8s';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps } from '../../src';
import { prove } from '../../src/prove';
import { synthesized } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

type Props = Partial<StatefulDatabaseProps>;

const LIMIT = { resources: { memory: { limit: Size.gibibytes(1) } } };
const valkey = (configuration = {}) => Engine.valkey({ version: '9.1', configuration });

function remarksOn(engine: DatabaseEngine, props: Props): string {
  const objects = synthesized({
    name: 'db',
    replicas: 1,
    credentials: Credentials.fromSecretName('passwords'),
    engine,
    ...props,
  });
  const input = { ...read(Yaml.stringify(...objects)), files: 1 };
  const report = prove(input, { guarantees: ['hygiene/memory-limit'], failOn: 'warning' });
  expect(report.exitCode).toBe(0);
  return report.sets[0].remarks?.join() ?? '';
}

test('the note on a cache without a memory limit ends with its remedy', () => {
  const cache = valkey({ 'maxmemory-policy': 'allkeys-lru' });
  expect(remarksOn(cache, {})).toMatch(/evicts nothing.*limit: Size/);
  expect(remarksOn(cache, LIMIT)).toBe('');
});

test.each<[string, DatabaseEngine]>([
  ['a maxmemory of the user', valkey({ 'maxmemory-policy': 'allkeys-lru', 'maxmemory': '300mb' })],
  ['a Valkey that evicts nothing', valkey()],
  ['another engine', Engine.mysql({ version: '9.7' })],
])('%s gets no note', (_, engine) => expect(remarksOn(engine, {})).toBe(''));
