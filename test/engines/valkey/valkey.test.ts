import { Size, Testing, Yaml } from 'cdk8s';
import { Credentials, Engine, InitialData, StatefulDatabase, StatefulDatabaseProps, ValkeyOptions } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { planOf } from '../../plan/manifests';
import { chooseSpeed } from '../shared/speed';
import { synthesized } from '../shared/synthesized';

/** Synthesized manifests of Valkey. server.suite.ts tests them with real servers. */
const database = (
  options: Partial<ValkeyOptions> = {},
  props: Partial<Parameters<typeof synthesized>[0]> = {},
): any[] =>
  synthesized({
    name: 'db',
    engine: Engine.valkey({ version: '9.1', ...options }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });

const setOf = (objects: any[]): any => objects.find(({ kind }) => kind === 'StatefulSet');
const containerOf = (objects: any[], name: string): any =>
  setOf(objects).spec.template.spec.containers.find((container: any) => container.name === name);

test('all servers start in parallel, because a new one waits for the others', () => {
  const { metadata, spec } = setOf(database());
  expect(metadata.annotations).toMatchObject({
    'cdk8s-stateful/readiness': 'majority',
    'cdk8s-stateful/quorum': 'majority',
  });
  expect(spec.podManagementPolicy).toBe('Parallel');
});

test('clients find the primary through Sentinel or the proxy, and a Service for reads selects all servers', () => {
  const services = database({}, { metrics: true }).filter(
    ({ kind, spec }) => kind === 'Service' && spec.clusterIP === undefined,
  );
  expect(services.map(({ metadata, spec }) => [metadata.name, spec.ports])).toEqual([
    ['db-sentinel', [{ name: 'sentinel', port: 26379 }]],
    [
      'db-read-only',
      [
        { name: 'valkey', port: 6379 },
        { name: 'tls', port: 6390 },
      ],
    ],
    [
      'db-read-write',
      [
        { name: 'valkey', port: 6379, targetPort: 6380 },
        { name: 'tls', port: 6390, targetPort: 6391 },
      ],
    ],
  ]);
});

test('the memory limit leaves a reserve, and settings of the user override the defaults', () => {
  const resources = { memory: { limit: Size.gibibytes(1) } };
  expect(containerOf(database({}, { resources }), 'valkey').args).toEqual([
    '--appendonly',
    'yes',
    '--appendfsync',
    'always',
    '--maxmemory',
    '409mb',
    '--repl-backlog-size',
    '16mb',
    '--min-replicas-max-lag',
    '1',
  ]);
  expect(containerOf(database({ configuration: { appendonly: 'no' } }), 'valkey').args.slice(0, 2)).toEqual([
    '--appendonly',
    'no',
  ]);
});

test.each<[string, object, number, string]>([
  ['a fixed primary', { sentinel: false }, 3, '--appendfsync always'],
  ['a standalone server', { standalone: true }, 1, '--appendfsync always'],
  ['one server with a Sentinel', {}, 1, '--appendfsync always --min-replicas-max-lag 1'],
  ['the choice of speed', chooseSpeed('valkey'), 3, '--appendfsync everysec --min-replicas-max-lag 1'],
  ['a server that evicts', { configuration: { 'maxmemory-policy': 'allkeys-lru' } }, 3, '--min-replicas-to-write 0'],
  ['a cache with a file', { cacheMemory: Size.mebibytes(256), configuration: { appendonly: 'yes' } }, 1, ''],
])('the sync and the replicas that a write needs, for %s', (_, options, replicas, expected) => {
  const args: string = containerOf(database(options, { replicas }), 'valkey').args.join(' ');
  expect(args.match(/--(appendfsync|min-replicas-\S+) \S+/g)?.join(' ') ?? '').toBe(expected);
});

test.each([
  [undefined, 1024, ''],
  [8, 1024, '--maxmemory 3276mb --repl-backlog-size 128mb'],
  [1, 128, '--maxmemory 409mb --repl-backlog-size 16mb'],
])('with a limit of %s GiB, replicas have a buffer of %d MiB', (limit, buffer, sizes) => {
  const resources = limit ? { memory: { limit: Size.gibibytes(limit) } } : undefined;
  const objects = database({}, { resources });
  expect(containerOf(objects, 'valkey').args.slice(4, -2).join(' ')).toBe(sizes);
  expect(JSON.stringify(objects)).toContain(`buffer_mib=${buffer}\\n`);
});

test('a change of replicas does not restart the servers', () => {
  expect(setOf(database({}, { replicas: 5 })).spec.template).toEqual(setOf(database()).spec.template);
});

test('the exporter has a user of its own, follows no caller, and uses TLS if the server does', () => {
  const environment = (props: Partial<StatefulDatabaseProps>) =>
    containerOf(database({}, { metrics: true, ...props }), 'metrics').env.map(({ name, value }: any) => [name, value]);
  expect(Object.fromEntries(environment({}))).toMatchObject({
    REDIS_ADDR: 'redis://127.0.0.1:6379',
    REDIS_USER: 'cdk8s-stateful-exporter',
    REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT: 'true',
  });
  expect(environment({ tlsSecretName: 'tls' })).toContainEqual(['REDIS_ADDR', 'rediss://127.0.0.1:6379']);
});

test.each([
  ['7.1', 'the oldest supported release is 7.2'],
  ['6', 'the oldest supported release is 7.2'],
  ['latest', 'a tag that names no release moves'],
  ['', 'a tag that names no release moves'],
])('version %j is refused', (version, reason) => {
  expect(() => database({ version })).toThrow(`the Valkey version is '${version}': ${reason}`);
});

test.each(['7.2', '8', '8.1-alpine', '10.0.1'])('version %j is accepted', (version) => {
  expect(containerOf(database({ version }), 'sentinel').image).toBe(`docker.io/valkey/valkey:${version}`);
});

test('two replicas and an invalid backup file are refused', () => {
  expect(() => database({}, { replicas: 2 })).toThrow('2 valkey servers are no safer than 1');
  const claim = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');
  expect(() => database({}, { initialData: InitialData.fromBackupsInClaim(claim, { file: '../x' }) })).toThrow(
    'the file in initialData is',
  );
});

test('a declared database does not restart the servers', () => {
  expect(setOf(database({}, { declared: [{ name: 'shop', credentialsSecretName: 'shop' }] })).spec.template).toEqual(
    setOf(database()).spec.template,
  );
});

test('Redis 6.2 has no readers', () => {
  const addReader = (version: string) => () =>
    new StatefulDatabase(Testing.chart(), 'db', {
      engine: Engine.redis({ version }),
      replicas: 1,
      storage: Size.gibibytes(1),
      credentials: Credentials.fromSecretName('passwords'),
    })
      .addDatabase('shop')
      .addReader('reports');
  expect(addReader('6.2')).toThrow('a role has the access read-only');
  expect(addReader('7.2')).not.toThrow();
});

test('for a scale-down, plan advises neither a failover that loses writes, nor to delete the claims', () => {
  const [three, one] = [3, 1].map((replicas) => Yaml.stringify(...database({}, { replicas })));
  const details = planOf(three, one).sets[0].consequences.find(({ rule }) => rule === 'quorum')!.details;
  expect(JSON.stringify(details)).toMatch(/the primary hands over as it stops.*one may have the last writes/);
  expect(JSON.stringify(details)).not.toContain('SENTINEL FAILOVER');
  expect(JSON.stringify(details)).toContain('running 1: writes pause');
});

describe('a standalone server', () => {
  const standalone = Yaml.stringify(...database({ standalone: true }, { replicas: 1 }));

  test('takes less than half the lines of the others, without the issuer that both have', () => {
    const lines = (objects: any[]) => Yaml.stringify(...objects).split('\n').length;
    const alone = database({ standalone: true }, { replicas: 1, tls: false });
    expect(lines(alone)).toBeLessThan(lines(database({}, { tls: false })) / 2);
  });

  test('refuses replicas and a Sentinel', () => {
    expect(() => database({ standalone: true })).toThrow('a standalone server has 3 replicas');
    expect(() => database({ standalone: true, sentinel: true }, { replicas: 1 })).toThrow(
      'a standalone server has a Sentinel',
    );
  });

  test('can get replicas on its claim, with sentinel: false', () => {
    const plan = planOf(standalone, Yaml.stringify(...database({ sentinel: false })));
    expect(plan).toMatchObject({ accepted: true, sets: [{ end: 'settled', claims: { deleted: [], left: [] } }] });
  });

  test('restarts for other configurationLines', () => {
    const templateOf = (line: string) =>
      setOf(database({ standalone: true, configurationLines: [line] }, { replicas: 1 })).spec.template;
    expect(templateOf('save ""')).not.toEqual(templateOf('save 60 1'));
  });
});
