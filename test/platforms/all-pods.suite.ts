/** Goal: each pod that a database brings works in a namespace with all restrictions at once, on real nodes. */
import { readdirSync } from 'node:fs';
import { Cron, Size, Testing } from 'cdk8s';
import {
  Capability,
  Cpu,
  EnvValue,
  ImagePullPolicy,
  Job,
  Node,
  NodeTaintQuery,
  SeccompProfileType,
} from 'cdk8s-plus-28';
import { substituted } from './flux';
import { applyAsItIs, DEFAULT_DENY, QUOTA, withRandomUser } from './namespaces';
import {
  Backups,
  Credentials,
  Engine,
  InitialData,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import { postgresqlImage } from '../engines/postgresql/images';
import { backupClaim } from '../engines/shared/synthesized';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';

const [SERVER, PATRONI, CURL, POOLER, EXPORTER] = [
  'postgres:17',
  'percona:17',
  'curl:8',
  'pgbouncer:1',
  'exporter:1',
].map((name) => `mirror.example.com/${name}`);
const TAINTED = Node.tainted(NodeTaintQuery.is('dedicated', 'databases'));
const claim = backupClaim();

let cluster: Cluster;

function deploy(
  name: string,
  options: Partial<PostgresqlOptions>,
  props: Partial<StatefulDatabaseProps>,
  more?: (servers: StatefulDatabase) => void,
): void {
  const chart = Testing.chart();
  const servers = new StatefulDatabase(chart, name, {
    engine: Engine.postgresql({ version: '17', exporterImage: EXPORTER, ...options }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    image: SERVER,
    accounts: { image: CURL },
    securityContext: {},
    resources: { cpu: { limit: Cpu.units(1) }, memory: { limit: Size.mebibytes(512) } },
    defaultDeny: true,
    ...props,
  });
  servers.workload.scheduling.tolerate(TAINTED);
  more?.(servers);
  const objects = Testing.synth(chart);
  expect(JSON.stringify(objects).match(/"image":"(?!mirror)[^"]*/g)).toBeNull();
  applyAsItIs(cluster, withRandomUser(substituted(objects, { DOMAIN: 'example.com' })));
}

const ask = async (pod: string, sql: string) =>
  (await cluster.exec(pod, 'postgresql', ['psql', '--username=postgres', '-Atc', sql, 'shop'])).stdout;
const succeeds = (job: string) =>
  cluster.until(`${job} has succeeded`, () =>
    [...cluster.pods.values()].some(({ name, status }) => name.startsWith(job) && status.phase === 'Succeeded'),
  );

beforeAll(() => {
  cluster = new Cluster({ imageOf: postgresqlImage });
  cluster.load(SERVER, PATRONI, CURL, POOLER, EXPORTER);
  cluster.provision(claim.name, 100);
  cluster.enforcesPolicies = true;
  cluster.kubectl(['label', 'namespace', cluster.namespace, 'pod-security.kubernetes.io/enforce=restricted']);
  cluster.kubectl(['taint', 'nodes', '--all', 'dedicated=databases:NoSchedule']);
  applyAsItIs(cluster, [QUOTA, DEFAULT_DENY]);
});

afterAll(async () => {
  cluster.kubectl(['taint', 'nodes', '--all', 'dedicated-']);
  await cluster.end();
});

test('accounts, migration and pooler give an application its table, and the exporter logs in', async () => {
  deploy('orders', {}, { metrics: true, backups: Backups.toClaim(claim, { schedule: Cron.annually() }) }, (orders) => {
    const command = [
      'sh',
      '-c',
      'until PGCONNECT_TIMEOUT=3 psql -c "INSERT INTO items VALUES (\'$PGHOST\')"; do sleep 1; done',
    ];
    const securityContext = {
      capabilities: { drop: [Capability.ALL] },
      seccompProfile: { type: SeccompProfileType.RUNTIME_DEFAULT },
    };
    const containers = [{ image: SERVER, imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT, command, securityContext }];
    const writer = new Job(orders.node.scope!, 'writer', { metadata: { name: 'writer' }, containers });
    writer.scheduling.tolerate(TAINTED);
    const shop = orders.addDatabase('shop');
    shop.connect(writer);
    shop.addMigration({ image: SERVER, command: ['psql', '-c', 'CREATE TABLE items (host text)'] });
    orders.addPooler({ image: POOLER });
  });
  await succeeds('writer');
  await succeeds('orders-shop-migrate');
  expect(await ask('orders-0', 'TABLE items')).toBe('orders-pooler\n');
  const scrape = 'exec 3<> /dev/tcp/127.0.0.1/9187; printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3; cat <&3';
  expect((await cluster.exec('orders-0', 'postgresql', ['bash', '-c', scrape])).stdout).toContain('\npg_up 1');
});

test('the pooler can read no Secret with the password of the administrator', () => {
  const read = (secret: string) =>
    cluster.kubectl([
      'get',
      'secret',
      secret,
      '--output=jsonpath={.data}',
      `--as=system:serviceaccount:${cluster.namespace}:orders-pooler`,
    ]);
  for (const secret of ['orders-accounts', 'orders-credentials']) expect(() => read(secret)).toThrow('Forbidden');
  expect(Object.keys(JSON.parse(read('orders-pooler-logins')))).toEqual([
    'login.shop',
    'login.shop.migration',
    'user.login.shop',
    'user.login.shop.migration',
  ]);
});

test('at rest the accounts read no Secret, and a new password comes into force', async () => {
  const reads = () =>
    /^apiserver_request_total\{code="200".*resource="secrets".*verb="GET".* (\d+)$/m.exec(
      cluster.kubectl(['get', '--raw', '/metrics']),
    )![1];
  await cluster.type('kubectl delete deployment orders-pooler --cascade=foreground');
  await cluster.until('half a minute passes without a read', async () => {
    const before = reads();
    await pause(30);
    return reads() === before;
  });
  cluster.kubectl(['patch', 'secret', 'orders-login-shop', '--patch={"stringData":{"password":"second"}}']);
  await cluster.untilSucceeds('it works', () =>
    cluster.exec('orders-0', 'postgresql', ['psql', 'host=127.0.0.1 user=shop password=second', '-c', '']),
  );
});

test('a backup is restored into a standalone server', async () => {
  cluster.kubectl(['create', 'job', '--from=cronjob/orders-backup', 'backup-now']);
  await succeeds('backup-now');
  const file = readdirSync(cluster.claim(claim.name)).find((name) => name.startsWith('orders-'))!;
  deploy('copy', { standalone: true }, { initialData: InitialData.fromBackupsInClaim(claim, { file }) });
  await succeeds('copy-restore');
  expect(await ask('copy-0', 'TABLE items')).toBe('orders-pooler\n');
});

test('servers with failover replicate, and take a parameter from a variable', async () => {
  const options = { failover: { patroniImage: PATRONI }, parameters: { 'app.key': '$(KEY)', 'app.text': '$(UNSET)' } };
  deploy('pair', options, { replicas: 2 }, (pair) => {
    pair.addDatabase('shop');
    pair.workload.containers[0].env.addVariable('KEY', EnvValue.fromValue('a "b" \\c'));
  });
  await cluster.settled('pair');
  const query = "SELECT pg_is_in_recovery(), current_setting('app.key'), current_setting('app.text')";
  expect(await ask('pair-1', query)).toBe('t|a "b" \\c|$(UNSET)\n');
});
