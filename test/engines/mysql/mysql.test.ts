import { Size, Yaml } from 'cdk8s';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { warningsOf } from '../../constructs/warnings';
import { planOf } from '../../plan/manifests';
import { backedUp, synthesized } from '../shared/synthesized';

const synthesize = (engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}): any[] =>
  synthesized({ name: 'db', engine, replicas: 1, credentials: Credentials.fromSecretName('passwords'), ...props });
const containersOf = (objects: any[]): any[] =>
  objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
const filesOf = (objects: any[]): { [name: string]: string } =>
  objects.find(({ metadata }) => metadata.name === 'db-configuration').data;

test('one asynchronous server has no proxy, and no code for groups or replicas', () => {
  const objects = synthesize(Engine.mysql({ version: '8.4', asynchronous: true }));
  expect(containersOf(objects).map(({ name }) => name)).toEqual(['mysql']);
  expect(Object.keys(filesOf(objects)).sort()).toEqual(['databases.sh', 'my.cnf', 'start.sh']);
  expect(JSON.stringify(objects)).not.toMatch(/START GROUP_REPLICATION|CHANGE REPLICATION|REPLICA STATUS/);
});

test('a group of one server changes to that form on its claim', () => {
  const group = synthesize(Engine.mysql({ version: '8.4' }));
  const small = synthesize(Engine.mysql({ version: '8.4', asynchronous: true }), {
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
  });
  const plan = planOf(Yaml.stringify(...group), Yaml.stringify(...small));
  expect(plan.sets.flatMap(({ consequences }) => consequences).filter(({ fails }) => fails)).toEqual([]);
  expect(plan).toMatchObject({
    accepted: true,
    sets: [{ end: 'settled', claims: { created: [], deleted: [], left: [] } }],
  });
});

test.each([
  ['mysql', 512, {}, []],
  ['mysql', 4096, {}, ['--innodb_buffer_pool_size=1749M']],
  ['mariadb', 4096, {}, ['--innodb_buffer_pool_size=2048M']],
  ['mysql', 4096, { 'innodb-buffer-pool-size': '1G' }, ['--innodb-buffer-pool-size=1G']],
  ['mysql', 4096, { innodb_dedicated_server: 'ON' }, []],
] as const)(
  'the buffer pool of asynchronous %s follows a limit of %d MiB, with the settings %j',
  (name, mebibytes, configuration, expected) => {
    const engine = Engine[name]({ version: name === 'mysql' ? '8.4' : '11.8', asynchronous: true, configuration });
    const [{ args }] = containersOf(
      synthesize(engine, { resources: { memory: { limit: Size.mebibytes(mebibytes) } } }),
    );
    expect(args.filter((each: string) => /buffer.pool/.test(each))).toEqual(expected);
  },
);

test.each([
  ['mysql', '8.4', false],
  ['mysql', '8.4', true],
  ['mariadb', '11.8', false],
  ['mariadb', '11.8', true],
] as const)('Kubernetes expands nothing in a setting of %s %s, asynchronous: %s', (name, version, asynchronous) => {
  const [{ args }] = containersOf(
    synthesize(Engine[name]({ version, asynchronous, configuration: { init_connect: 'DO "$(POD_NAME) $$"' } })),
  );
  expect(args.at(-1)).toMatch(/init_connect=.*; DO "\$\$\(POD_NAME\) \$\$\$"$/);
});

test.each([
  ['5.7', 'CHANGE MASTER TO', ''],
  ['8.0.25', 'CHANGE MASTER TO', ', GET_MASTER_PUBLIC_KEY = 1'],
  ['8.0', 'CHANGE REPLICATION SOURCE TO', ', GET_SOURCE_PUBLIC_KEY = 1'],
])('a replica of MySQL %s gets statements that it knows', (version, change, publicKey) => {
  const { 'replica.sh': script } = filesOf(synthesize(Engine.mysql({ version, asynchronous: true }), { replicas: 2 }));
  expect(script.split('\n')).toEqual(expect.arrayContaining([`change='${change}'`, `public_key='${publicKey}'`]));
});

test.each([false, true])('the images of MariaDB on UBI get a warning, asynchronous: %s', (asynchronous) => {
  const engine = (version: string) => Engine.mariadb({ version, asynchronous });
  expect(warningsOf(() => synthesize(engine('11.8-ubi9')))).toMatch(
    /the MariaDB version is '11.8-ubi9': .* Write '11.8'/,
  );
  expect(warningsOf(() => synthesize(engine('11.8-noble')))).toBe('');
  expect(warningsOf(() => synthesize(engine('11.8-ubi'), { image: 'example.com/mariadb:1' }))).toBe('');
});

test.each([false, true])('a backup connects to a port that its Service has, asynchronous: %s', (asynchronous) => {
  const objects = synthesize(Engine.mysql({ version: '8.4', asynchronous }), backedUp());
  const [{ env }] = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec.containers;
  const { HOST, MYSQL_TCP_PORT = '3306' } = Object.fromEntries(env.map(({ name, value }: any) => [name, value]));
  expect(objects.find(({ metadata }) => metadata.name === HOST).spec.ports).toMatchObject([
    { port: Number(MYSQL_TCP_PORT) },
  ]);
});
