/** Goal: no merge revokes a password with which pods still log in. */
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import { Credentials, DatabaseRole, Engine, StatefulDatabase } from '../../src';
import { planText } from '../../src/report/plan/text';
import { deployment } from '../connections/clients';

type Versions = readonly [passwordVersion: number, oldestPasswordVersion?: number];
type More = (servers: StatefulDatabase, chart: Chart) => unknown;

function answer(before: Versions, after: Versions, more?: More, engine = Engine.postgresql({ version: '17' })): string {
  const synthesize = ([passwordVersion, oldestPasswordVersion]: Versions): string => {
    const chart = Testing.chart();
    const props = { engine, replicas: 1, storage: Size.gibibytes(1), credentials: Credentials.generated() };
    const servers = new StatefulDatabase(chart, 'db', props);
    servers.addDatabase('shop', { passwordVersion, oldestPasswordVersion }).connect(deployment(chart, 'api'));
    more?.(servers, chart);
    return Yaml.stringify(...Testing.synth(chart));
  };
  return planText(planOf(synthesize(before), synthesize(after))).replace(/\s+/g, ' ');
}

const PASSES = /^(?!.*WARNING).*Exit 0/;

test.each<[Versions, Versions, string]>([
  [[1], [2, 2], 'shop'],
  [[1], [3], 'shop'],
  [[2], [3, 3], 'shop_v2'],
])('%j to %j locks out %s, and the two merges of the advice do not', (before, after, login) => {
  const text = answer(before, after);
  expect(text).toMatch(new RegExp(`BREAKS.*the login ${login} is revoked.*Deployment api.*Exit 1`));
  const first: Versions = [after[0], Number(/write oldestPasswordVersion: (\d+)/.exec(text)![1])];
  expect(answer(before, first)).toMatch(PASSES);
  expect(answer(first, after)).toMatch(PASSES);
});

test.each([Engine.mysql({ version: '8.4' }), Engine.mongodb({ version: '8.0' }), Engine.valkey({ version: '9.1' })])(
  'so it is for $applicationName',
  (engine) => expect(answer([1], [2, 2], undefined, engine)).toMatch(/the login shop is revoked.*Exit 1/),
);

test('the next rotation passes, unless a workload still names the Secret of the first version', () => {
  const secretKeyRef = { name: 'db-login-shop', key: 'password' };
  const addReports: More = (_, chart) => deployment(chart, 'reports', [{ name: 'WORD', valueFrom: { secretKeyRef } }]);
  expect(answer([2], [3])).toMatch(PASSES);
  expect(answer([2], [3], addReports)).toMatch(/the login shop is revoked.*Deployment reports.*Exit 1/);
});

test('a lower version passes, and warns if a pooler forgets the higher one', () => {
  expect(answer([2], [1])).toMatch(PASSES);
  expect(answer([2], [1], (servers) => servers.addPooler())).toMatch(/WARNING.*forgets the login shop_v2.*Exit 0/);
});

describe('a chart that takes the password from a Secret', () => {
  const from = (name: string, key: string) => ({ name: key.toUpperCase(), valueFrom: { secretKeyRef: { name, key } } });
  const user = (value: string) => ({ name: 'LOGIN', value });
  type Variables = (owner: DatabaseRole) => object[];
  const withChart =
    (variables: Variables): More =>
    (servers, chart) => {
      const shop = servers.database('shop');
      shop.addConnectionSecret('connection');
      deployment(chart, 'chart', [{ name: 'DATABASE', value: 'shop' }, ...variables(shop.owner)]);
    };

  test.each<[string, Versions, Versions, Variables]>([
    ['a connection Secret', [1], [2], () => [from('connection', 'password'), user('shop')]],
    ['a connection Secret, on the way back', [2], [1], () => [from('connection', 'password'), user('shop_v2')]],
    ["the role's Secret", [1], [2], ({ secretName }) => [from(secretName, 'password'), user('shop')]],
  ])('is locked out with a fixed user and %s', (_, before, after, variables) =>
    expect(answer(before, after, withChart(variables))).toMatch(
      /BREAKS.*Deployment chart gets the password of.*Exit 1/,
    ),
  );

  test.each<[string, Variables]>([
    ['the key username', () => [from('connection', 'password'), from('connection', 'username')]],
    ['the key uri', () => [from('connection', 'uri')]],
    ['the user and Secret of the role', (owner) => [from(owner.secretName, 'password'), user(owner.user)]],
  ])('passes with %s', (_, variables) => expect(answer([1], [2], withChart(variables))).toMatch(PASSES));
});
