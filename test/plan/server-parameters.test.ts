import { Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { ConnectOptions, DatabaseEngine, Engine, PoolerOptions, PoolMode } from '../../src';
import { deployment, orders } from '../connections/clients';

function manifests(engine: DatabaseEngine, pooler?: PoolerOptions, options?: ConnectOptions): string {
  const chart = Testing.chart();
  const servers = orders(chart, { engine, replicas: 1 });
  servers.addDatabase('shop').connect(deployment(chart), options);
  if (pooler) servers.addPooler(pooler);
  return Yaml.stringify(...Testing.synth(chart));
}

function answer(before: string, after: string): string {
  const { exitCode, sets, objects } = planOf(before, after);
  const details = [...sets, ...objects]
    .flatMap(({ consequences = [] }) => consequences)
    .flatMap((each) => each.details);
  return [`exit ${exitCode}`, ...details.map(({ label, lines }) => `${label}: ${lines.join(' ')}`)].join('\n');
}

type EngineWith = (settings: { [name: string]: string }) => DatabaseEngine;
const withSetting = (engine: EngineWith, name: string, value: string): string =>
  answer(manifests(engine({})), manifests(engine({ [name]: value })));
const mysql: EngineWith = (configuration) => Engine.mysql({ version: '8.4', configuration });

test.each<[string, string, string, EngineWith]>([
  ['shared_buffers', '256Mi', '256MB', (parameters) => Engine.postgresql({ version: '17', parameters })],
  ['max_connections', 'many', '200', (parameters) => Engine.postgresql({ version: '17', failover: {}, parameters })],
  ['wait_timeout', '60s', '60', mysql],
  ['innodb_buffer_pool_size', '0.5G', '512M', (configuration) => Engine.mariadb({ version: '11.8', configuration })],
  ['maxmemory', '256Mi', '256mb', (configuration) => Engine.valkey({ version: '9.1', configuration })],
])('%s: %s is stopped, and %s is named', (name, wrong, right, engine) => {
  expect(withSetting(engine, name, wrong)).toMatch(new RegExp(`^exit 1.*does not start: ${name} is '${wrong}'`, 's'));
  expect(withSetting(engine, name, right)).toMatch(new RegExp(`^exit 0.*settings: ${name} default -> ${right}`, 's'));
});

test('a misspelt name gets the right one, and a value that MySQL adjusts passes with a word', () => {
  expect(withSetting(mysql, 'max_conections', '200')).toMatch(/^exit 1.*write max_connections/s);
  expect(withSetting(mysql, 'wait_timeout', '0')).toMatch(/^exit 0.*adjusted: wait_timeout/s);
});

test('a release that is not recorded is not known, and no value of it is shown', () => {
  const text = withSetting(
    (configuration) => Engine.valkey({ version: '7.2', configuration }),
    'masterauth',
    'hunter2',
  );
  expect(text).toMatch(/^exit 0.*not known: whether docker.io\/valkey\/valkey:7.2 takes them/s);
  expect(text).not.toContain('hunter2');
});

test.each<[boolean, PoolerOptions, ConnectOptions]>([
  [true, {}, {}],
  [true, {}, { url: 'URL' }],
  [false, {}, { pooled: false }],
  [false, { mode: PoolMode.SESSION }, {}],
])('a new pooler warns the application: %s, for %j and %j', (isWarned, pooler, options) => {
  const engine = Engine.postgresql({ version: '17' });
  const text = answer(manifests(engine, undefined, options), manifests(engine, pooler, options));
  expect([text.slice(0, 6), text.includes('advisory locks')]).toEqual(['exit 0', isWarned]);
});

test.each([
  ['exit 0', 'pg_trgm', undefined],
  ['exit 1', 'vector', undefined],
  ['exit 0', 'vector', 'pgvector/pgvector:pg17-trixie'],
])('%s for the new extension %s with the image %s', (expected, extension, image) => {
  const declaring = (extensions: string[], props = {}): string => {
    const chart = Testing.chart();
    orders(chart, { replicas: 1, ...props }).addDatabase('shop', { extensions });
    return Yaml.stringify(...Testing.synth(chart));
  };
  expect(answer(declaring([]), declaring([extension], { image })).slice(0, 6)).toBe(expected);
});
