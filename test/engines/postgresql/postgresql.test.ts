import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import {
  Backups,
  Credentials,
  Defaults,
  Engine,
  InitialData,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../../src';
import { accountsScript } from '../../../src/constructs/engines/postgresql/accounts/accounts';
import { hostBasedAuthentication, userNameMaps } from '../../../src/constructs/engines/postgresql/authentication';
import { script } from '../../../src/constructs/scripts/script';
import * as kplus from '../../../src/constructs/kplus';
import { warningsOf } from '../../constructs/warnings';
import { withoutProperties } from '../../constructs/support';

const SCRIPTS = {
  'library.sh': script('postgresql/fixed-primary/library.sh', {
    replicas_file: '/etc/postgresql-configuration/replicas',
  }),
  'prepare.sh': script('postgresql/fixed-primary/prepare.sh'),
  'passfile.sh': script('postgresql/server/passfile.sh'),
  'start.sh': script('postgresql/fixed-primary/start.sh'),
  'alive.sh': script('postgresql/fixed-primary/alive.sh'),
  'ready.sh': script('postgresql/fixed-primary/ready.sh', { slot_report_file: '/dev/shm/slot.refusal' }),
  'take-over.sh': script('postgresql/fixed-primary/take-over.sh'),
  'accounts.sh': accountsScript({} as any),
};

function database(options: PostgresqlOptions = { version: '17' }, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', {
    engine: Engine.postgresql(options),
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('db-credentials'),
    ...props,
  });
  return Testing.synth(chart);
}

function podOf(objects: any[]): any {
  return objects.find((object) => object.kind === 'StatefulSet').spec.template.spec;
}

const labels = { 'app.kubernetes.io/name': 'postgresql', 'app.kubernetes.io/instance': 'db' };
const podName = { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } };
const securityContext = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

test('a database synthesizes these objects', () => {
  const mounts = [
    { mountPath: '/var/lib/postgresql/data', name: 'data' },
    { mountPath: '/etc/postgresql-configuration', name: 'configuration', readOnly: true },
    { mountPath: '/accounts', name: 'declared-accounts', readOnly: true },
    { mountPath: '/run/replication', name: 'replication' },
    { mountPath: '/dev/shm', name: 'shared-memory' },
    ...Object.keys(SCRIPTS).map((subPath) => ({
      mountPath: `/pinned-scripts/${subPath}`,
      name: 'configuration',
      readOnly: true,
      subPath,
    })),
  ];
  const items = ['password', 'replication-password'].map((key) => ({ key, path: `admin/${key}` }));
  const logins = { encrypted: false, superuser: true, backupRole: false, localReplication: false, anyUser: false };
  const optional = { name: 'db-accounts', optional: true };
  const accounts = {
    name: 'declared-accounts',
    projected: {
      sources: [{ configMap: optional }, { secret: optional }, { secret: { name: 'db-credentials', items } }],
    },
  };
  const pgdata = { name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' };
  const alive = { exec: { command: ['sh', '/pinned-scripts/alive.sh'] }, periodSeconds: 10, timeoutSeconds: 30 };
  const place = [
    podName,
    pgdata,
    { name: 'PRIMARY', value: 'db-0' },
    { name: 'PRIMARY_HOST', value: 'db-0.db-headless' },
    {
      name: 'PRIMARY_CONNECTION',
      value: 'host=db-0.db-headless port=5432 user=replicator passfile=/run/replication/passfile tcp_user_timeout=5000',
    },
    { name: 'SERVICE', value: 'db-headless' },
    { name: 'PASSFILE', value: '/run/replication/passfile' },
  ];
  const args = [
    'postgres',
    '-c',
    'listen_addresses=*',
    '-c',
    'unix_socket_directories=/var/run/postgresql',
    '-c',
    'hba_file=/etc/postgresql-configuration/pg_hba.conf',
    '-c',
    'ident_file=/etc/postgresql-configuration/pg_ident.conf',
    '-c',
    'primary_conninfo=host=db-0.db-headless,db-read-write port=5432 user=replicator passfile=/run/replication/passfile tcp_user_timeout=5000 application_name=$(POD_NAME)',
  ];

  expect(withoutProperties(database())).toEqual([
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'db-headless', labels },
      spec: {
        clusterIP: 'None',
        publishNotReadyAddresses: true,
        selector: labels,
        ports: [{ name: 'postgresql', port: 5432 }],
      },
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'db-configuration', labels },
      immutable: false,
      data: {
        ...SCRIPTS,
        'replicas': '3',
        'sizes.conf': "wal_keep_size = 1024MB\ninclude_if_exists = '/dev/shm/slot-limit.conf'\n",
        'pg_hba.conf': hostBasedAuthentication(logins),
        'pg_ident.conf': userNameMaps(logins),
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: {
        name: 'db',
        labels,
        annotations: {
          'cdk8s-stateful/engine': 'postgresql',
          'cdk8s-stateful/credentials': 'db-credentials',
          'cdk8s-stateful/start': expect.any(String),
          'cdk8s-stateful/readiness': 'ordinal-0',
          'cdk8s-stateful/rolling-certificates': 'true',
          'cdk8s-stateful/applied-live': expect.stringContaining('db-accounts'),
        },
      },
      spec: {
        replicas: 3,
        serviceName: 'db-headless',
        podManagementPolicy: 'OrderedReady',
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { 'cdk8s-stateful/scripts': expect.stringMatching(/^[\da-f]{64}$/) } },
          spec: {
            affinity: {
              podAntiAffinity: {
                requiredDuringSchedulingIgnoredDuringExecution: [
                  { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } },
                ],
              },
            },
            automountServiceAccountToken: false,
            initContainers: [
              {
                name: 'prepare',
                image: 'postgres:17-trixie',
                imagePullPolicy: 'IfNotPresent',
                terminationMessagePolicy: 'FallbackToLogsOnError',
                command: ['sh', '/pinned-scripts/prepare.sh'],
                args,
                env: [
                  ...place,
                  { name: 'VOLUME', value: '/var/lib/postgresql/data' },
                  {
                    name: 'POSTGRES_PASSWORD',
                    valueFrom: { secretKeyRef: { name: 'db-credentials', key: 'password' } },
                  },
                  {
                    name: 'REPLICATION_PASSWORD',
                    valueFrom: { secretKeyRef: { name: 'db-credentials', key: 'replication-password' } },
                  },
                ],
                securityContext,
                volumeMounts: mounts,
              },
            ],
            containers: [
              {
                name: 'postgresql',
                image: 'postgres:17-trixie',
                imagePullPolicy: 'IfNotPresent',
                terminationMessagePolicy: 'FallbackToLogsOnError',
                command: ['sh', '/pinned-scripts/start.sh'],
                args,
                env: place,
                ports: [{ containerPort: 5432, name: 'postgresql' }],
                startupProbe: { ...alive, periodSeconds: 2, timeoutSeconds: 10, failureThreshold: 302_400 },
                livenessProbe: { ...alive, failureThreshold: 6 },
                readinessProbe: {
                  exec: { command: ['sh', '/pinned-scripts/ready.sh'] },
                  periodSeconds: 5,
                  timeoutSeconds: 15,
                  failureThreshold: 3,
                },
                securityContext,
                volumeMounts: mounts,
              },
            ],
            dnsPolicy: 'ClusterFirst',
            enableServiceLinks: false,
            hostNetwork: false,
            restartPolicy: 'Always',
            securityContext: {
              fsGroup: 999,
              fsGroupChangePolicy: 'OnRootMismatch',
              runAsGroup: 999,
              runAsNonRoot: true,
              runAsUser: 999,
            },
            setHostnameAsFQDN: false,
            terminationGracePeriodSeconds: 300,
            volumes: [
              { name: 'configuration', configMap: { name: 'db-configuration' } },
              accounts,
              { name: 'replication', emptyDir: { medium: 'Memory' } },
              { name: 'shared-memory', emptyDir: { medium: 'Memory' } },
            ],
          },
        },
        volumeClaimTemplates: [
          {
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            metadata: { name: 'data' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
          },
        ],
      },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'db-disruption-budget', labels },
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'db-read-write', labels },
      spec: {
        type: 'ClusterIP',
        selector: { ...labels, 'statefulset.kubernetes.io/pod-name': 'db-0' },
        ports: [{ name: 'postgresql', port: 5432 }],
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'db-read-only', labels },
      spec: { type: 'ClusterIP', selector: labels, ports: [{ name: 'postgresql', port: 5432 }] },
    },
  ]);
});

test.each([
  ['14', '/var/lib/postgresql/data', '/var/lib/postgresql/data/pgdata'],
  ['17.2-bookworm', '/var/lib/postgresql/data', '/var/lib/postgresql/data/pgdata'],
  ['18', '/var/lib/postgresql', '/var/lib/postgresql/18/docker'],
  ['18.1', '/var/lib/postgresql', '/var/lib/postgresql/18/docker'],
])('PostgreSQL %s mounts its volume at %s and has its data in %s', (version, mount, data) => {
  const [server] = podOf(database({ version })).containers;
  expect(server.image).toBe(`postgres:${version}${version.includes('-') ? '' : '-trixie'}`);
  expect(server.volumeMounts[0]).toEqual({ mountPath: mount, name: 'data' });
  expect(server.env[1]).toEqual({ name: 'PGDATA', value: data });
});

test('parameters of the user override the defaults', () => {
  const [server] = podOf(
    database({ version: '17', parameters: { max_connections: '200', wal_keep_size: '2GB' } }),
  ).containers;
  expect(server.args.slice(-4)).toEqual(['-c', 'max_connections=200', '-c', 'wal_keep_size=2GB']);
});

test.each([
  [undefined, {}, []],
  [Defaults.V1_3, { max_connections: '20' }, []],
  [Defaults.V1_3, { reserved_connections: '5' }, ['reserved_connections=5']],
  [Defaults.V1_4, {}, ['reserved_connections=6']],
  [Defaults.V1_4, { max_connections: '20' }, ['superuser_reserved_connections=1', 'reserved_connections=2']],
  [Defaults.V1_4, { reserved_connections: '5' }, ['reserved_connections=5']],
])('only Defaults.V1_4 reserves connections and grants their use: %s with %j', (defaults, parameters, reserve) => {
  const objects = database({ version: '17', standalone: true, parameters }, { defaults, replicas: 1 });
  const isReserve = (line: string) => line.includes('reserved_connections');
  expect(podOf(objects).containers[0].args.filter(isReserve)).toEqual(reserve);
  const files = Object.assign({}, ...objects.map(({ data }) => data));
  expect(files['sizes.conf']).not.toContain('reserved_connections');
  expect(files['accounts.sh']).toContain(`uses_reserve='${defaults === Defaults.V1_4}'`);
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

test('a database without credentials is refused', () => {
  expect(() => database({ version: '17' }, { credentials: undefined })).toThrow(
    'test/db/Workload: PostgreSQL has no credentials: everybody who can reach it could read and change everything. ' +
      'For a new database, write defaults: Defaults.V1_7, which generates them. Otherwise: ' +
      "Create a Secret with the keys 'password' and 'replication-password' and write credentials: Credentials.fromSecretName(name), or write credentials: Credentials.generated().",
  );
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
  expect(pod.initContainers[0].volumeMounts).toContainEqual(mount);
  // The server reads a checked copy at that path.
  expect(pod.containers[0].volumeMounts).toEqual(
    expect.arrayContaining([
      { ...mount, name: 'certificates-of-postgresql', readOnly: false },
      { ...mount, mountPath: '/certificates-secret' },
    ]),
  );
  expect(pod.containers[0].args).toEqual(
    expect.arrayContaining([
      'ssl=on',
      'ssl_cert_file=/etc/postgresql-certificates/tls.crt',
      'ssl_key_file=/etc/postgresql-certificates/tls.key',
    ]),
  );
  const connection =
    'host=db-0.db-headless port=5432 user=replicator passfile=/run/replication/passfile tcp_user_timeout=5000 sslmode=verify-full sslrootcert=/etc/postgresql-certificates/ca.crt';
  expect(pod.initContainers[0].env).toContainEqual({ name: 'PRIMARY_CONNECTION', value: connection });
  expect(pod.containers[0].args).toContain(
    `primary_conninfo=${connection.replace('headless', 'headless,db-read-write')} application_name=$(POD_NAME)`,
  );
  const rules = objects
    .find((object) => object.kind === 'ConfigMap')
    .data['pg_hba.conf'].split('\n')
    .filter((line: string) => line.startsWith('host'));
  expect(rules).toHaveLength(2);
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
  for (const container of [server, exporter])
    expect(container.volumeMounts).toContainEqual({ name: 'socket', mountPath: '/var/run/postgresql' });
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
  const plain = database({ version: '17' }, props);
  const encrypted = database({ version: '17' }, { ...props, tlsSecretName: 'db-certificate' });
  const cronJob = plain.find((object) => object.kind === 'CronJob');
  expect(cronJob.spec).toMatchObject({ schedule: '0 3 * * *', concurrencyPolicy: 'Forbid' });
  const pods = (objects: any[]) =>
    [
      objects.find((object) => object.kind === 'CronJob').spec.jobTemplate,
      objects.find((object) => object.kind === 'Job'),
    ].map((each) => each.spec.template.spec);
  const password = { name: 'PGPASSWORD', valueFrom: { secretKeyRef: { name: 'db-credentials', key: 'password' } } };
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
    [
      { name: 'KEEP', value: '7' },
      ...files,
      { name: 'HAS_RESTORE', value: 'yes' },
      ...common,
      password,
      { name: 'ARCHIVE', value: '' },
      { name: 'POD_NAMESPACE', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
    ],
    [{ name: 'FILE', value: 'db-20260102T030000Z.sql.gz' }, ...files, ...common, password],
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
        { image: 'postgres:17-trixie', securityContext, resources: { requests: { cpu: '100m', memory: '128Mi' } } },
      ],
    });
    expect(pod.volumes).toEqual([
      { name: 'backups', persistentVolumeClaim: { claimName: 'backups', readOnly: false } },
    ]);
    expect(pod.containers[0].volumeMounts).toEqual([{ name: 'backups', mountPath: '/backups' }]);
  }
});

const shop = { name: 'shop', credentialsSecretName: 'shop' };

test('an application gets its environment, with the password from its Secret', () => {
  const chart = Testing.chart();
  const props = { replicas: 3, storage: Size.gibibytes(10), credentials: Credentials.fromSecretName('db-credentials') };
  const db = new StatefulDatabase(chart, 'db', {
    ...props,
    engine: Engine.postgresql({ version: '17', databases: [shop, { ...shop, name: 'stock', user: 'shop' }] }),
  });
  new kplus.Pod(chart, 'app', { containers: [{ image: 'app', envVariables: db.clientEnvironment('stock') }] });
  expect(Testing.synth(chart).find(({ kind }) => kind === 'Pod').spec.containers[0].env).toEqual([
    { name: 'PGHOST', value: 'db-read-write' },
    { name: 'PGPORT', value: '5432' },
    { name: 'PGDATABASE', value: 'stock' },
    { name: 'PGUSER', value: 'shop' },
    { name: 'PGPASSWORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'password' } } },
  ]);
  expect(() => db.clientEnvironment('other')).toThrow(
    "the engine declares no database 'other': the application would have nothing to connect to. Write one of shop, stock, or add it to the databases of the engine.",
  );
});

test.each([
  [[shop, shop], "there are two databases 'shop'"],
  [[{ ...shop, user: 'postgres' }], "a role for an application is called 'postgres'"],
  [[{ ...shop, name: 'template1', user: 'shop' }], "a database for an application is called 'template1'"],
  [[{ ...shop, name: 'x'.repeat(64) }], 'PostgreSQL takes names of 1 to 63 bytes on one line'],
  [[shop, { name: 'stock', user: 'shop', credentialsSecretName: 'stock' }], "the role 'shop' has two Secrets"],
])('invalid databases are refused: %j', (databases, message) => {
  expect(() => database({ version: '17', databases })).toThrow(message);
});

test('`*` in synchronous_standby_names is replaced with the names of all possible standbys of this database', () => {
  const parameters = { synchronous_standby_names: 'ANY 1 (*)', max_wal_senders: '3' };
  expect(podOf(database({ version: '17', parameters })).containers[0].args).toContain(
    'synchronous_standby_names=ANY 1 ("db-1", "db-2", "db-3")',
  );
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
  ['100Gi', undefined],
])('the maximum size of the write-ahead log fits a claim of %s', (size, expected) => {
  const storage = size.endsWith('Gi')
    ? Size.gibibytes(Number.parseInt(size, 10))
    : Size.mebibytes(Number.parseInt(size, 10));
  const { data } = database({ version: '17' }, { storage }).find(({ kind }) => kind === 'ConfigMap');
  expect(/max_wal_size = (.*)/.exec(data['sizes.conf'])?.[1]).toBe(expected);
});

test.each([undefined, { image: 'patroni' }])('a larger claim restarts no server, with failover %j', (failover) => {
  const [small, large] = [5, 50].map((size) =>
    podOf(database({ version: '17', failover }, { storage: Size.gibibytes(size) })),
  );
  expect(large).toEqual(small);
});

test('a standalone server has half the lines, and the claims and Services of the others', () => {
  const [small, other] = [true, false].map((standalone) => database({ version: '17', standalone }, { replicas: 1 }));
  const lasting = (objects: any[]) =>
    objects.map(({ kind, metadata, spec }) =>
      kind === 'Service' ? spec : [metadata.name, spec?.selector, spec?.volumeClaimTemplates],
    );
  const lines = (objects: any[]) => Yaml.stringify(...objects).split('\n').length;
  expect(lines(small)).toBeLessThan(lines(other) / 2);
  expect(lasting(small)).toEqual(lasting(other));
  expect(() => database({ version: '17', standalone: true })).toThrow('PostgreSQL is standalone, and has 3 replicas');
  expect(() => database({ version: '17', standalone: true, failover: { image: 'patroni' } }, { replicas: 1 })).toThrow(
    'and has failover',
  );
});

test.each([
  ['backups', ['backups'], 'backups'],
  ['log', ['backups', 'log'], 'archive'],
])('with the archive in the claim %s, the pod of the backup has each claim once', (name, claims, volume) => {
  const [claim, archive] = ['backups', name].map((each) =>
    kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'claim', each),
  );
  const objects = database({ version: '17', archive }, { backups: Backups.toClaim(claim) });
  const { volumes, containers } = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec;
  expect(volumes.flatMap(({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName ?? [])).toEqual(claims);
  expect(containers[0].volumeMounts).toEqual([
    { mountPath: '/backups', name: 'backups' },
    { mountPath: '/archive', name: volume },
  ]);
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
