import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { synthesized } from '../shared/synthesized';
import {
  Backups,
  Credentials,
  Engine,
  InitialData,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { warningsOf } from '../../constructs/warnings';

function database(options: PostgresqlOptions = { version: '17' }, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', {
    engine: Engine.postgresql(options),
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('db-credentials'),
    clients: [],
    ...props,
  });
  return Testing.synth(chart);
}

function podOf(objects: any[]): any {
  return objects.find((object) => object.kind === 'StatefulSet').spec.template.spec;
}

/** The parameters that Patroni gets in the pod template. */
function parametersOf(objects: any[]): object {
  const { env } = podOf(objects).initContainers.at(-1);
  const { bootstrap, postgresql } = JSON.parse(env.find(({ name }: any) => name === 'SETTINGS').value);
  return { ...bootstrap.dcs.postgresql.parameters, ...postgresql.parameters };
}

const filesOf = (objects: any[]) => objects.find(({ metadata }) => metadata.name === 'db-configuration').data;

const labels = { 'app.kubernetes.io/name': 'postgresql', 'app.kubernetes.io/instance': 'db' };
const securityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

test('a database synthesizes these objects', () => {
  expect(
    database()
      .map(({ kind, metadata }) => `${kind} ${metadata.name.replace(/-[\da-f]{8}$/, '')}`)
      .sort(),
  ).toEqual([
    'ConfigMap db-accounts',
    'ConfigMap db-configuration',
    'ConfigMap db-scripts',
    'Deployment db-accounts',
    'Job db-record',
    'NetworkPolicy db',
    'PodDisruptionBudget db-disruption-budget',
    'Role db',
    'Role db-accounts',
    'Role db-record',
    'RoleBinding db',
    'RoleBinding db-accounts',
    'RoleBinding db-record',
    'Service db-headless',
    'Service db-read-only',
    'Service db-read-write',
    'ServiceAccount db',
    'ServiceAccount db-accounts',
    'ServiceAccount db-deletion-protection',
    'ServiceAccount db-record',
    'StatefulSet db',
  ]);
  const { automountServiceAccountToken, containers, initContainers, ...pod } = podOf(database());
  expect([...initContainers, ...containers]).toMatchObject(
    ['patroni', 'prepare', 'postgresql'].map((name) => ({ name, securityContext })),
  );
  expect(pod).toMatchObject({
    securityContext: { fsGroup: 999, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999 },
    terminationGracePeriodSeconds: 300,
  });
  // Patroni needs the token.
  expect(automountServiceAccountToken).toBe(true);
});

test.each([
  ['14', '/var/lib/postgresql/data', '/var/lib/postgresql/data/pgdata'],
  ['17.2-bookworm', '/var/lib/postgresql/data', '/var/lib/postgresql/data/pgdata'],
  ['18', '/var/lib/postgresql', '/var/lib/postgresql/18/docker'],
  ['18.1', '/var/lib/postgresql', '/var/lib/postgresql/18/docker'],
])('PostgreSQL %s mounts its volume at %s and has its data in %s', (version, mount, data) => {
  const [server] = podOf(database({ version })).containers;
  expect(server.image).toBe(`docker.io/library/postgres:${version}${version.includes('-') ? '' : '-trixie'}`);
  expect(server.volumeMounts).toContainEqual({ mountPath: mount, name: 'data' });
  expect(server.env[1]).toEqual({ name: 'PGDATA', value: data });
});

test('parameters of the user override the defaults', () => {
  const parameters = { max_connections: '200', wal_keep_size: '2GB' };
  const objects = database({ version: '17', parameters });
  expect(parametersOf(objects)).toMatchObject(parameters);
  expect(filesOf(objects)['sizes.conf']).not.toMatch(/^wal_keep_size/m);
});

test.each([
  [{}, ['reserved_connections=6']],
  [{ max_connections: '20' }, ['superuser_reserved_connections=1', 'reserved_connections=2']],
  [{ reserved_connections: '5' }, ['reserved_connections=5']],
])('connections are reserved with %j', (parameters, reserve) => {
  const objects = database({ version: '17', standalone: true, parameters }, { replicas: 1 });
  const isReserve = (line: string) => line.includes('reserved_connections');
  expect(podOf(objects).containers[0].args.filter(isReserve)).toEqual(reserve);
  const files = Object.assign({}, ...objects.map(({ data }) => data));
  expect(files['sizes.conf']).not.toContain('reserved_connections');
});

test('the pod template does not depend on the number of replicas, so scaling restarts no pods', () => {
  expect(podOf(database({ version: '17' }, { replicas: 2 }))).toEqual(
    podOf(database({ version: '17' }, { replicas: 5 })),
  );
});

test('manifests contain no passwords', () => {
  expect(JSON.stringify(database())).not.toMatch(/PASSWORD","value"/);
});

test.each(['13.9', 'latest', ''])('version %j is refused', (version) => {
  expect(() => database({ version })).toThrow(`test/db/Workload: the PostgreSQL version is '${version}'`);
});

test('eleven servers are refused unless max_wal_senders is raised', () => {
  expect(() => database({ version: '17' }, { replicas: 11 })).toThrow(
    'test/db/Workload: PostgreSQL has 11 servers and a max_wal_senders of 10: there would be no connection left for the last standby to copy the primary. ' +
      "Write at most 10 replicas, or raise it in the parameters of the engine: { max_wal_senders: '11' }.",
  );
  expect(database({ version: '17' }, { replicas: 10 })).toBeDefined();
  expect(database({ version: '17', parameters: { max_wal_senders: '11' } }, { replicas: 11 })).toBeDefined();
});

test('with certificates, clients and standbys must use encrypted connections', () => {
  const objects = database({ version: '17' }, { tlsSecretName: 'db-certificate' });
  const pod = podOf(objects);
  // The server refuses a key that others can read.
  expect(pod.volumes).toContainEqual({
    name: 'certificates',
    secret: { secretName: 'db-certificate', defaultMode: 0o440 },
  });
  const mount = { name: 'certificates', mountPath: '/etc/postgresql-certificates', readOnly: true };
  expect(pod.initContainers.at(-1).volumeMounts).toContainEqual(mount);
  // The server reads a checked copy at that path.
  expect(pod.containers[0].volumeMounts).toEqual(
    expect.arrayContaining([
      { ...mount, name: 'certificates-of-postgresql', readOnly: false },
      { ...mount, mountPath: '/certificates-secret' },
    ]),
  );
  expect(parametersOf(objects)).toMatchObject({
    ssl: 'on',
    ssl_cert_file: '/etc/postgresql-certificates/tls.crt',
    ssl_key_file: '/etc/postgresql-certificates/tls.key',
  });
  const connection =
    'host=db-0.db-headless port=5432 user=replicator passfile=/run/replication/passfile tcp_user_timeout=5000 sslmode=verify-full sslrootcert=/etc/postgresql-certificates/ca.crt';
  expect(pod.initContainers.at(-1).env).toContainEqual({ name: 'PRIMARY_CONNECTION', value: connection });
  const rules = filesOf(objects)
    ['pg_hba.conf'].split('\n')
    .filter((line: string) => line.startsWith('host'));
  expect(rules).not.toEqual([]);
  for (const rule of rules) expect(rule).toMatch(/^hostssl /);
});

test('the exporter connects through the socket without a password', () => {
  const objects = database({ version: '17', exporterImage: 'exporter:1' }, { metrics: true });
  const [server, exporter] = podOf(objects).containers;
  expect(exporter).toMatchObject({
    name: 'metrics',
    image: 'exporter:1',
    ports: [{ containerPort: 9187, name: 'metrics' }],
    env: [{ name: 'DATA_SOURCE_NAME', value: 'host=/var/run/postgresql user=exporter dbname=postgres' }],
  });
  // A probe of the exporter could make the server's pod unready.
  expect(exporter.readinessProbe ?? exporter.startupProbe ?? exporter.livenessProbe).toBeUndefined();
  const socket = { name: 'socket', mountPath: '/var/run/postgresql' };
  expect(server.volumeMounts).toContainEqual(socket);
  expect(exporter.volumeMounts).toContainEqual({ ...socket, readOnly: true });
  expect(objects.find((object) => object.metadata.name === 'db-metrics').spec).toEqual({
    clusterIP: 'None',
    publishNotReadyAddresses: true,
    selector: labels,
    ports: [{ name: 'metrics', port: 9187 }],
  });
});

test('backup and restore connect to the primary, with TLS if the servers have certificates', () => {
  const chart = Testing.chart();
  const claim = kplus.PersistentVolumeClaim.fromClaimName(chart, 'claim', 'backups');
  const props = {
    backups: Backups.toClaim(claim, { schedule: Cron.schedule({ minute: '0', hour: '3' }) }),
    initialData: InitialData.fromBackupsInClaim(claim, { file: 'db-20260102T030000Z.sql.gz' }),
  };
  const plain = database({ version: '17' }, { ...props, tls: false });
  const encrypted = database({ version: '17' }, { ...props, tlsSecretName: 'db-certificate' });
  const cronJob = plain.find((object) => object.kind === 'CronJob');
  expect(cronJob.spec).toMatchObject({ schedule: '0 3 * * *', concurrencyPolicy: 'Forbid' });
  const pods = (objects: any[]) =>
    [
      objects.find((object) => object.kind === 'CronJob').spec.jobTemplate,
      objects.find(({ metadata }) => metadata.name.startsWith('db-restore-')),
    ].map((each) => each.spec.template.spec);
  const password = { name: 'PGPASSWORD', valueFrom: { secretKeyRef: { name: 'db-credentials', key: 'password' } } };
  const owner = { name: 'POD_NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };
  const files = [
    { name: 'FOLDER', value: '/backups' },
    { name: 'NAME', value: 'db' },
  ];
  const common = [
    { name: 'PGHOST', value: 'db-read-write' },
    { name: 'PGUSER', value: 'postgres' },
  ];
  const ssl = [
    { name: 'PGSSLMODE', value: 'verify-full' },
    { name: 'PGSSLROOTCERT', value: '/etc/postgresql-certificates/ca.crt' },
  ];
  expect(pods(plain).map((pod) => pod.containers[0].env)).toEqual([
    [{ name: 'KEEP', value: '7' }, ...files, { name: 'HAS_RESTORE', value: 'yes' }, ...common, password, owner],
    expect.arrayContaining([{ name: 'FILE', value: 'db-20260102T030000Z.sql.gz' }, ...files, ...common, password]),
  ]);
  for (const pod of pods(encrypted)) {
    expect(pod.containers[0].env).toEqual(expect.arrayContaining(ssl));
    expect(pod.volumes).toContainEqual({
      name: 'certificates',
      secret: { secretName: 'db-certificate', defaultMode: 0o440, items: [{ key: 'ca.crt', path: 'ca.crt' }] },
    });
  }
  for (const pod of pods(plain)) {
    expect(pod).toMatchObject({
      restartPolicy: 'Never',
      securityContext: { runAsUser: 999, fsGroup: 999 },
      containers: [
        {
          image: 'docker.io/library/postgres:17-trixie',
          securityContext,
          resources: { requests: { cpu: '100m', memory: '128Mi' } },
        },
      ],
    });
    expect(pod.volumes).toContainEqual({
      name: 'backups',
      persistentVolumeClaim: { claimName: 'backups', readOnly: false },
    });
    expect(pod.containers[0].volumeMounts).toContainEqual({ name: 'backups', mountPath: '/backups' });
  }
});

const shop = { name: 'shop', credentialsSecretName: 'shop' };

test.each([
  [[shop, shop], "there are two databases 'shop'"],
  [[{ ...shop, user: 'postgres' }], "a role for an application is called 'postgres'"],
  [[{ ...shop, name: 'template1', user: 'shop' }], "a database for an application is called 'template1'"],
  [[{ ...shop, name: 'x'.repeat(64) }], 'PostgreSQL takes names of 1 to 63 bytes on one line'],
  [[shop, { name: 'stock', user: 'shop', credentialsSecretName: 'stock' }], 'a role has one password'],
])('invalid databases are refused: %j', (declared, message) => {
  const engine = Engine.postgresql({ version: '17' });
  expect(() => synthesized({ name: 'db', engine, replicas: 3, declared })).toThrow(message);
});

test.each([
  ['POSTGRES_DB', 'shop'],
  ['POSTGRES_USER', 'me'],
  ['POSTGRES_INITDB_ARGS', '--locale=C'],
])('the variable %s gets a warning, because the synthesized command does not read it', (name, value) => {
  const app = Testing.app();
  const db = new StatefulDatabase(new Chart(app, 'chart'), 'db', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 1,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('db-credentials'),
  });
  db.workload.containers[0].env.addVariable(name, kplus.EnvValue.fromValue(value));
  expect(warningsOf(() => app.synth())).toMatch(
    `the server is given the variable ${name}: only the entry point of the image reads it`,
  );
});

test('only one Service has a port called metrics, so that each server is scraped once', () => {
  const named = database({ version: '17' }, { metrics: true }).filter(
    ({ kind, spec }) => kind === 'Service' && spec.ports.some((port: any) => port.name === 'metrics'),
  );
  expect(named.map(({ metadata }) => metadata.name)).toEqual(['db-metrics']);
});

test.each([
  ['17-alpine', 70],
  ['17-trixie', 999],
])('the image %s runs as user %i', (version, user) => {
  expect(podOf(database({ version })).securityContext).toMatchObject({
    runAsUser: user,
    runAsGroup: user,
    fsGroup: user,
  });
});

test('an Alpine image gets a warning if neither the version nor the user matches it', () => {
  const image = 'registry.example.com/postgres:17-alpine';
  expect(warningsOf(() => database({ version: '17' }, { image }))).toMatch(
    "the servers run as user 999, and the image is 'registry.example.com/postgres:17-alpine'",
  );
  expect(podOf(database({ version: '17-alpine' }, { image })).securityContext.runAsUser).toBe(70);
  expect(podOf(database({ version: '17' }, { image, securityContext: { user: 70 } })).securityContext.runAsUser).toBe(
    70,
  );
});

test.each([
  ['200Mi', '32MB'],
  ['5Gi', '512MB'],
  ['100Gi', '10240MB'],
])('the maximum size of the write-ahead log fits a claim of %s', (size, expected) => {
  const storage = size.endsWith('Gi')
    ? Size.gibibytes(Number.parseInt(size, 10))
    : Size.mebibytes(Number.parseInt(size, 10));
  const data = filesOf(database({ version: '17' }, { storage }));
  expect(/max_wal_size = (.*)/.exec(data['sizes.conf'])?.[1]).toBe(expected);
});

test.each([undefined, { image: 'patroni' }])('a larger claim restarts no server, with failover %j', (failover) => {
  const [small, large] = [5, 50].map((size) =>
    podOf(database({ version: '17', failover }, { storage: Size.gibibytes(size) })),
  );
  expect(large).toEqual(small);
});

test('a standalone server has half the lines beside the issuer, and the claims and Services of the others', () => {
  const [small, other] = [true, false].map((standalone) =>
    database({ version: '17', standalone }, { replicas: 1, tls: false }),
  );
  const lasting = (objects: any[]) =>
    objects
      .filter(({ kind }) => ['Service', 'StatefulSet'].includes(kind))
      .map(({ metadata, spec }) => [
        metadata.name,
        spec.ports?.[0],
        spec.selector.matchLabels,
        spec.volumeClaimTemplates,
      ])
      .sort();
  const lines = (objects: any[]) => Yaml.stringify(...objects).split('\n').length;
  expect(lines(small)).toBeLessThan(lines(other) / 2);
  expect(lasting(small)).toEqual(lasting(other));
  expect(() => database({ version: '17', standalone: true })).toThrow('PostgreSQL is standalone, and has 3 replicas');
  expect(() => database({ version: '17', standalone: true, failover: { image: 'patroni' } }, { replicas: 1 })).toThrow(
    'and has failover',
  );
});

test.each([
  ['17.10', '17.10-trixie'],
  ['18.0', '18.0-trixie'],
  ['17.5', '17.5'],
  ['16.9', '16.9'],
  ['17.10-bookworm', '17.10-bookworm'],
])('the version %s has the tag %s, with the C library of its plain tag', (version, tag) => {
  expect(Engine.postgresql({ version }).image).toBe(`postgres:${tag}`);
});
