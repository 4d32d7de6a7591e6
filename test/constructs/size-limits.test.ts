/** Goal: synthesis writes nothing that is too large to apply. cluster-bench/size-limits.suite.ts asks a real server. */
import { database, ON_SERVER, withApplications, withContainer, withFile } from './large-programs';
import { mergePolicy } from '../../src/constructs/render/merged-peers';
import { run } from '../own-databases/program';

const KIB = 1024;
const synthesized = (program: string): any[] => run(program).objects;

test('the policies of many applications become small, and still admit each of them', () => {
  const objects = synthesized(withApplications(200));
  const policies = objects.filter(({ kind }) => kind === 'NetworkPolicy');
  expect(policies.map(({ metadata }) => metadata.name).sort()).toEqual(['db', 'db-pooler']);
  for (const policy of policies) {
    const choices = policy.spec.ingress
      .flatMap(({ from }: any) => from)
      .flatMap((peer: any) => peer.podSelector?.matchExpressions ?? []);
    expect(choices).toEqual([
      { key: 'app', operator: 'In', values: Array.from({ length: 200 }, (_, i) => `api-${i}`) },
    ]);
    expect(JSON.stringify(policy).length).toBeLessThan(16 * KIB);
  }
});

test('merged rules keep their ports, their namespaces, and a rule for everybody', () => {
  const pods = (app: string, more = {}) => ({ podSelector: { matchLabels: { app } }, ...more });
  const elsewhere = pods('c', { namespaceSelector: { matchLabels: { team: 'c' } } });
  const block = { ipBlock: { cidr: '10.0.0.0/8' } };
  const [one, two] = [[{ port: 1 }], [{ port: 2 }]];
  const spec = {
    ingress: [
      { from: [pods('a')], ports: one },
      { from: [pods('b'), elsewhere, block], ports: one },
      { ports: one },
      { from: [pods('d')], ports: two },
    ],
  };
  mergePolicy(spec);
  const both = {
    podSelector: { matchLabels: {}, matchExpressions: [{ key: 'app', operator: 'In', values: ['a', 'b'] }] },
  };
  expect(spec.ingress).toEqual([
    { from: [both, elsewhere, block], ports: one },
    { ports: one },
    { from: [pods('d')], ports: two },
  ]);
});

const databases = (owner: string) => `for (let i = 0; i < 700; i++) ${owner}.addDatabase('t'.repeat(50) + i);`;
const clients = (count: number) =>
  `clients: Array.from({ length: ${count} }, (_, i) => Pods.select(chart, 'p' + i, { labels: { ['k'.repeat(58) + i]: 'v'.repeat(63) } }))`;
const application = (
  bytes: number,
) => `${database()} db.addDatabase('shop').connect(new Deployment(chart, 'api', { containers: [{ image: 'api:1',
  envVariables: Object.fromEntries([...'ABC'].map((name) => [name, EnvValue.fromValue('x'.repeat(${bytes}))])) }] }));`;

test.each([
  [
    'a file',
    withFile(256 * KIB),
    /set\/configuration-files.*ConfigMap set-files needs 26\d,\d+ bytes of annotations.*several ConfigMaps/,
    withFile(250 * KIB),
  ],
  [
    'a file whose characters Go escapes',
    withFile(50 * KIB, '<'),
    /needs 30\d,\d+ bytes.*ServerSideApply/,
    `${withFile(50 * KIB, '<')} files.${ON_SERVER}`,
  ],
  [
    'a file that etcd does not take',
    `${withFile(300 * KIB, '<')} files.${ON_SERVER}`,
    /etcd takes 1,572,864/,
    `${withFile(1000 * KIB)} files.${ON_SERVER}`,
  ],
  [
    'a later file',
    `${withFile(1000 * KIB)} files.${ON_SERVER}; files.addData('b', 'x'.repeat(30000))`,
    /the API server takes 1,048,576/,
    withFile(1),
  ],
  [
    'a setting',
    database("parameters: { 'app.text': 'x'.repeat(300000) }"),
    /shop\/db\/.*fewer settings/,
    database("parameters: { 'app.text': 'x' }"),
  ],
  [
    'an annotation of the pods',
    `${withContainer('')} set.${ON_SERVER}; set.podMetadata.addAnnotation('a', 'x'.repeat(270000))`,
    /annotations in the StatefulSet set/,
    withContainer(''),
  ],
  [
    'an argument',
    withContainer("args: ['x'.repeat(131072)]"),
    /an argument of the container main.*131,072 bytes.*into a file/,
    withContainer("args: ['x'.repeat(131071)]"),
  ],
  [
    'a variable that repeats another',
    withContainer(
      "envVariables: { A: EnvValue.fromValue('x'.repeat(999)), B: EnvValue.fromValue('$(A)'.repeat(200)) }",
    ),
    /the variable B of/,
    withFile(200 * KIB),
  ],
  ['a connected workload', application(100 * KIB), /shop\/api\/.*Move large values to files/, application(KIB)],
  [
    'clients with labels of their own',
    database('', clients(1800)),
    /NetworkPolicy db needs.*a label that they share/,
    database('', "clients: [Pods.select(chart, 'p', { labels: { client: 'db' } })]"),
  ],
  [
    'databases',
    database() + databases('db'),
    /Accounts.*over several StatefulDatabases/,
    database() + databases('db').replace('700', '350'),
  ],
])('refuses %s past its limit, and takes the remedy', (_, program, message, remedy) => {
  expect(() => synthesized(program)).toThrow(message);
  expect(synthesized(remedy)).not.toEqual([]);
});

test('too many servers are refused before an engine lists them', () => {
  const program = `new StatefulDatabase(chart, 'db', {
    engine: Engine.nats({ version: '2.14.7' }), replicas: 2 ** 31 - 1, storage: Size.gibibytes(1) });`;
  expect(() => synthesized(program)).toThrow('a database has at most 1000 servers');
});
