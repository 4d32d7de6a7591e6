/** Goal: `$(NAME)` in a setting has the value of a variable that the user gave the server, and is text otherwise. */
import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { StatefulDatabase } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { warningsOf } from '../constructs/warnings';

type Change = (database: StatefulDatabase) => void;

function synthesize(name: string, options: object, value: unknown, change?: Change): any[] {
  const descriptor = ENGINES.find((each) => each.name === name)!;
  const settings = { 'some.setting': value };
  const engine = engineOf(descriptor, { ...options, parameters: settings, configuration: settings });
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine,
    replicas: name === 'nats' ? 3 : 1,
    clients: [],
    storage: Size.gibibytes(1),
    ...secretsOf(descriptor),
  });
  change?.(database);
  return Testing.synth(chart);
}

/** The texts between << and >> that the containers get, by the rules of kubelet_pods.go:makeEnvironmentVariables. */
function received(objects: any[], patched: object = {}): string[] {
  const { containers, initContainers = [] } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  const texts: string[] = [];
  for (const { env = [], envFrom, args = [] } of [...containers, ...initContainers]) {
    const variables: Record<string, string> = { ...patched, ...(envFrom && { MINE: 'given' }) };
    const expand = (text: string) =>
      text.replace(/\$\$|\$\(([^)]*)\)/g, (all, name) => (all === '$$' ? '$' : (variables[name] ?? all)));
    for (const { name, value = 'of the cluster' } of env) variables[name] = expand(value);
    texts.push(...args.map(expand), ...Object.values(variables));
  }
  return [...new Set(texts.join().match(/(?<=<<).*?(?=>>)/g))];
}

const addVariables =
  (variables: Record<string, string>): Change =>
  ({ workload }) => {
    for (const [name, value] of Object.entries(variables))
      workload.containers[0].env.addVariable(name, kplus.EnvValue.fromValue(value));
  };

const WAYS: [string, Change][] = [
  ['addVariable', addVariables({ MINE: 'given' })],
  ['a variable that refers to another', addVariables({ FIRST: 'giv', MINE: '$(FIRST)en' })],
  [
    'a JSON patch',
    (database) =>
      ApiObject.of(database).addJsonPatch(
        JsonPatch.add('/spec/template/spec/containers/0/env/-', { name: 'MINE', value: 'given' }),
      ),
  ],
  [
    'envFrom',
    ({ workload }) =>
      workload.containers[0].env.copyFrom(kplus.Env.fromSecret(kplus.Secret.fromSecretName(workload, 'mine', 'mine'))),
  ],
];

const ESCAPING: [string, object][] = [
  ['postgresql', {}],
  ['postgresql', { standalone: true }],
  ['postgresql', { failover: { image: 'patroni:17' } }],
  ['postgresql', { version: '18', upgradeFrom: { version: '17' } }],
  ['mysql', {}],
  ['mysql', { asynchronous: true }],
  ['mariadb', {}],
];
const OTHERS = ['cassandra', 'etcd', 'kafka', 'valkey', 'zookeeper', 'opensearch'].map((name): [string, object] => [
  name,
  {},
]);

describe.each([...ESCAPING, ...OTHERS])('%s with %j', (name, options) => {
  test.each(WAYS)('expands a variable from %s', (_, change) => {
    expect(received(synthesize(name, options, '<<$(MINE)>>', change))).toEqual(['given']);
  });

  test('leaves an unknown variable as text, unless a patch after synthesis adds it', () => {
    const objects = synthesize(name, options, '<<$(MINE)>>');
    expect(received(objects)).toEqual(['$(MINE)']);
    expect(received(objects, { MINE: 'given' })).toEqual(['given']);
  });
});

test.each(ESCAPING)('%s with %j leaves the variables of the library and $$ as text', (name, options) => {
  // A standalone server has no POD_NAME.
  const own = 'standalone' in options ? 'PGDATA' : 'POD_NAME';
  const text = `$(${own}) $(POSTGRES_PASSWORD) $(PASSWORD) $$ $$(MINE)`;
  expect(
    warningsOf(() => {
      expect(received(synthesize(name, options, `<<${text} $(MINE)>>`, addVariables({ MINE: 'given' })))).toEqual([
        `${text} given`,
      ]);
    }),
  ).toContain(`addVariable('${own}'`);
});

test.each(ESCAPING)('%s with %j expands POD_NAME if the user adds it, as the warning says', (name, options) => {
  const add: Change = ({ workload }) =>
    workload.containers[0].env.addVariable('POD_NAME', kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME));
  expect(
    warningsOf(() => expect(received(synthesize(name, options, '<<$(POD_NAME)>>', add))).toEqual(['of the cluster'])),
  ).toBe('');
});

test.each(ENGINES)('$name takes numbers and booleans like their text', ({ name }) => {
  for (const value of [200, false]) expect(synthesize(name, {}, value)).toEqual(synthesize(name, {}, String(value)));
});
