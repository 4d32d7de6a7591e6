/** Goal: the verdicts about our PostgreSQL and RabbitMQ are those that test/counterexamples has seen on their servers. */
import { Size, Testing } from 'cdk8s';
import { read } from './manifests';
import { DatabaseEngine, Engine, StatefulDatabase } from '../../src';
import { prove } from '../../src/prove';
import { replayToken } from '../../src/prove/replay/replay-token';
import { verify } from '../../src/verify';
import { certify, sha256 } from '../verify/certify';

function inputOf(engine: DatabaseEngine, replicas = 3) {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', { engine, replicas, storage: Size.gibibytes(10) });
  jest.spyOn(process, 'emitWarning').mockImplementation();
  return read(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: chart.toJson() }));
}

const ENGINES = {
  'PostgreSQL': Engine.postgresql({ version: '17' }),
  'RabbitMQ 4.3': Engine.rabbitmq({ version: '4.3' }),
  'RabbitMQ 4.1': Engine.rabbitmq({ version: '4.1' }),
};
const guarantees = ['rollout/recovers', 'rollout/converges'];

test.each([
  ['PostgreSQL', 3, 'bad-roll-then-fix', 'proved'],
  ['PostgreSQL', 2, 'bad-roll-then-fix', 'limit'],
  ['PostgreSQL', 3, 'rescale-during-termination', 'proved'],
  ['PostgreSQL', 3, 'scale-down', 'limit'],
  ['RabbitMQ 4.3', 3, 'bad-roll-then-fix', 'proved'],
  ['RabbitMQ 4.3', 3, 'scale-down', 'proved'],
  ['RabbitMQ 4.1', 3, 'bad-roll-then-fix', 'unknown'],
] as const)('%s with %i servers in %s: %s', (engine, replicas, scenario, expected) => {
  const [{ summary }] = prove(inputOf(ENGINES[engine], replicas), { scenarios: [scenario], guarantees }).sets;
  expect(new Set(summary!.statements.map(({ status }) => status))).toEqual(new Set([expected]));
});

test('the proof for PostgreSQL names the event that its model lacks', () => {
  const [{ summary }] = prove(inputOf(ENGINES.PostgreSQL), { scenarios: ['bad-roll-then-fix'], guarantees }).sets;
  expect(summary!.statements[0].exceptions).toEqual([
    'a primary lost with no synchronous standby',
    'a broken image at the first install',
    'policies of the order guard that these files do not show',
  ]);
});

test.each(['PostgreSQL', 'RabbitMQ 4.3'] as const)('a token of 1.4.0 for %s replays its own problem', (engine) => {
  const token = '1np4W5gIAAABeJts_AAEmAg8GAQMgAQEBIwIkAgSM-d6w';
  expect(replayToken(inputOf(ENGINES[engine]), { token })).toMatchObject({
    sameProblem: true,
    counterexample: { stuck: true },
  });
});

test('a certificate with the model `primary` is verified', () => {
  const options = { scenarios: ['scale-down', 'bad-roll-then-fix'], guarantees };
  const { claims } = verify(certify(inputOf(ENGINES.PostgreSQL), options), sha256);
  expect(claims.map(({ verdict, found }) => `${verdict} ${found}`)).toEqual(['PROVED verified', 'REFUTED verified']);
});
