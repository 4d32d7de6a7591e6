/** Goal: `prove` tells a program which line keeps its database within memory and volume, and fails no run for that. */
import { Size, Yaml } from 'cdk8s';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps } from '../../src';
import { prove } from '../../src/prove';
import { synthesized } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

type Props = Partial<StatefulDatabaseProps>;

const LIMIT = { resources: { memory: { limit: Size.gibibytes(1) } } };
const LATEST = {};
const valkey = (configuration = {}) => Engine.valkey({ version: '9.1', configuration });
const mysql = (configuration = {}) => Engine.mysql({ version: '9.7', asynchronous: true, configuration });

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

test.each<[RegExp, DatabaseEngine, Props, Props]>([
  [/three quarters.*Defaults.V1_7/, valkey(), LIMIT, LATEST],
  [/evicts nothing.*limit: Size/, valkey({ 'maxmemory-policy': 'allkeys-lru' }), LATEST, LIMIT],
  [/binary logs.*Defaults.V1_7/, mysql(), {}, LATEST],
  [/binary logs/, Engine.mariadb({ version: '11.8', asynchronous: true }), {}, LATEST],
  [/transactions of 150 MB/, Engine.mysql({ version: '9.7' }), LIMIT, LATEST],
  [/half of the memory/, Engine.mongodb({ version: '8.0' }), {}, LATEST],
  [/half of the memory/, Engine.cassandra({ version: '5.0' }), {}, LATEST],
  [/half of the memory/, Engine.elasticsearch({ version: '9.2.3' }), { tlsSecretName: 'tls' }, LATEST],
  [/hints/, Engine.cassandra({ version: '5.0' }), { resources: { memory: { limit: Size.gibibytes(4) } } }, LATEST],
  [/log tables/, Engine.clickhouse({ version: '25.8' }), {}, LATEST],
  [/logs of a day/, Engine.zookeeper(), { credentials: undefined }, LATEST],
])('the note %s ends with its remedy', (note, engine, props, remedy) => {
  expect(remarksOn(engine, props)).toMatch(note);
  expect(remarksOn(engine, { ...props, ...remedy })).toBe('');
});

test.each<[string, DatabaseEngine, Props]>([
  ['a maxmemory of the user', valkey({ maxmemory: '300mb' }), LIMIT],
  ['a retention of the user', mysql({ binlog_expire_logs_seconds: '3600' }), {}],
  ['a server without binary logs', mysql({ skip_log_bin: 'ON' }), {}],
  ['a group', Engine.mysql({ version: '9.7' }), {}],
  ['MongoDB with a limit', Engine.mongodb({ version: '8.0' }), LIMIT],
])('%s gets no note', (_, engine, props) => expect(remarksOn(engine, props)).toBe(''));
