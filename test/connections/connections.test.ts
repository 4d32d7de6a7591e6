import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, Chart, Include, Size, Testing, Yaml } from 'cdk8s';
import * as plus33 from 'cdk8s-plus-33';
import { IConstruct } from 'constructs';
import { admitted, deployment, named, orders, podSpecOf, template, variablesOf } from './clients';
import { AnyRelease, Credentials, Engine, Peer, StatefulDatabase, StatefulWorkload } from '../../src';
import * as plus28 from '../../src/constructs/kplus';
import { refusals } from '../constructs/support';

const chartIn = (namespace?: string, app: App = Testing.app(), id = namespace ?? 'chart') =>
  new Chart(app, id, { namespace });
const metadata = { name: 'api' };
const containers = [{ name: 'api', image: 'api:1' }];

function included(chart: Chart, ...objects: object[]): Include {
  const folder = mkdtempSync(join(tmpdir(), 'include-'));
  writeFileSync(join(folder, 'api.yaml'), Yaml.stringify(...objects));
  const include = new Include(chart, 'included', { url: join(folder, 'api.yaml') });
  rmSync(folder, { recursive: true });
  return include;
}

const plain = (name = 'api') => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { selector: { matchLabels: { app: name } }, template: template(name) },
});
const unlabelled = { spec: { containers, restartPolicy: 'Never' } };

const WORKLOADS: { [name: string]: (chart: Chart) => IConstruct } = {
  'a Deployment of cdk8s-plus-28': (chart) => new plus28.Deployment(chart, 'api', { metadata, containers }),
  'a Deployment of cdk8s-plus-33': (chart) => new plus33.Deployment(chart, 'api', { metadata, containers }),
  'a CronJob of cdk8s-plus-33': (chart) =>
    new plus33.CronJob(chart, 'api', { metadata, containers, schedule: { expressionString: '0 0 * * *' } }),
  'a KubeDeployment': (chart) => new plus33.k8s.KubeDeployment(chart, 'api', plain()),
  'a plain ApiObject': (chart) => new ApiObject(chart, 'api', plain()),
  'an included file': (chart) =>
    included(chart, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'files' } }, plain()),
  'a custom resource': (chart) =>
    new ApiObject(chart, 'api', { ...plain(), apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout' }),
  'a StatefulWorkload': (chart) => new StatefulWorkload(chart, 'api', { containers }),
  'a Pod without labels': (chart) =>
    new ApiObject(chart, 'api', { apiVersion: 'v1', kind: 'Pod', metadata, ...unlabelled }),
  'a Job without labels': (chart) =>
    new ApiObject(chart, 'api', { apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { template: unlabelled } }),
};

describe('connect', () => {
  test.each(Object.entries(WORKLOADS))('gives %s its variables and its rule', (_name, create) => {
    const chart = chartIn('shop');
    orders(chart).addDatabase('shop').connect(create(chart));
    const objects = Testing.synth(chart);
    expect(variablesOf(named(objects, 'api'))).toEqual({
      PGHOST: 'orders-read-write',
      PGPORT: '5432',
      PGDATABASE: 'shop',
      PGUSER: 'shop',
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: '/etc/orders-authority/ca.crt',
      PGPASSWORD: 'orders-login-shop/password',
      PGSSL: 'verify-full',
      PGCONNECT_TIMEOUT: '10',
      NODE_EXTRA_CA_CERTS: '/etc/orders-authority/ca.crt',
    });
    expect(admitted(objects)).toEqual(['api', 'orders-accounts']);
    expect(refusals('1.34', objects)).toEqual([]);
    expect(Testing.synth(chart)).toEqual(objects);
  });

  test('reaches containers that are added later, or only those that are named', () => {
    const chart = chartIn();
    const [all, one] = ['all', 'one'].map((name) => new plus33.Deployment(chart, name, { metadata: { name } }));
    const shop = orders(chart).addDatabase('shop');
    shop.connect(all);
    shop.connect(one, { containers: ['api'] });
    for (const each of [all, one]) for (const name of ['proxy', 'api']) each.addContainer({ name, image: `${name}:1` });
    const connected = (name: string) =>
      podSpecOf(named(Testing.synth(chart), name))
        .containers.filter(({ env }: any) => env)
        .map((each: any) => each.name);
    expect([connected('all'), connected('one')]).toEqual([['proxy', 'api'], ['api']]);
  });

  test('puts its variables first, so that those of the container can refer to them', () => {
    const chart = chartIn();
    orders(chart)
      .addDatabase('shop')
      .connect(deployment(chart, 'api', [{ name: 'DB_HOST', value: '$(PGHOST)' }]));
    const names = Object.keys(variablesOf(named(Testing.synth(chart), 'api')));
    expect(names.slice(0, names.indexOf('DB_HOST'))).toEqual([
      'PGHOST',
      'PGPORT',
      'PGDATABASE',
      'PGUSER',
      'PGSSLMODE',
      'PGSSLROOTCERT',
      'PGPASSWORD',
    ]);
  });

  test('writes URLs with the encoded password, for two databases and for any name', () => {
    const chart = chartIn();
    const [servers, api] = [orders(chart, { tls: false }), deployment(chart)];
    servers.addDatabase('shop').addReader('reports').connect(api, { url: 'SHOP' });
    servers.addDatabase('a/b $(X)?', { user: 'c:d@e' }).connect(api, { url: 'ODD' });
    expect(variablesOf(named(Testing.synth(chart), 'api'))).toEqual({
      SHOP_PASSWORD: 'orders-login-reports/password-urlencoded',
      SHOP: 'postgresql://reports:$(SHOP_PASSWORD)@orders-read-write:5432/shop?connect_timeout=10',
      ODD_PASSWORD: expect.stringMatching(/password-urlencoded$/),
      ODD: 'postgresql://c%3Ad%40e:$(ODD_PASSWORD)@orders-read-write:5432/a%2Fb%20%24(X)%3F?connect_timeout=10',
    });
  });

  test('mounts the certificate of the authority, and not the key of the servers', () => {
    const chart = chartIn();
    const tlsSecretKeys = { 'ca.crt': 'ca.pem', 'tls.crt': 'cert.pem', 'tls.key': 'key.pem' };
    const shop = orders(chart, { tlsSecretName: 'certificate', tlsSecretKeys }).addDatabase('shop');
    const api = deployment(chart);
    shop.connect(api);
    shop.connect(api, { url: 'URL' });
    const rendered = named(Testing.synth(chart), 'api');
    expect(podSpecOf(rendered).volumes).toEqual([
      { name: 'orders-authority', secret: { secretName: 'certificate', items: [{ key: 'ca.pem', path: 'ca.crt' }] } },
    ]);
    expect(variablesOf(rendered)).toMatchObject({
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: '/etc/orders-authority/ca.crt',
      URL: expect.stringMatching(/\/shop\?sslmode=verify-full&sslrootcert=\/etc\/orders-authority\/ca.crt&/),
    });
  });

  test('from another namespace takes a given copy of the Secret, and uses the long name', () => {
    const app = Testing.app();
    const [shop, web] = [chartIn('shop', app), chartIn('web', app)];
    const servers = orders(shop);
    const [database, api] = [servers.addDatabase('shop'), deployment(web)];
    database.connect(api, { secretName: 'copy' });
    expect(variablesOf(Testing.synth(web)[0])).toMatchObject({
      PGHOST: 'orders-read-write.shop.svc',
      PGPASSWORD: 'copy/password',
    });
    expect(admitted([...Testing.synth(shop), ...Testing.synth(web)])).toContain('api');
    expect(servers.certificateNames).toContain('orders-read-write.shop.svc');
  });

  test.each<[string, (chart: Chart) => IConstruct, object?]>([
    ['this construct has no workload', (chart) => new plus33.ConfigMap(chart, 'files')],
    ['has 2 workloads (Deployment api, Deployment worker)', (chart) => included(chart, plain(), plain('worker'))],
    [
      "the Kafka 'api' has no pod template",
      (chart) => new ApiObject(chart, 'api', { apiVersion: 'kafka.strimzi.io/v1', kind: 'Kafka', metadata }),
    ],
    [
      "has no container 'web': the application would not get its connection settings. In containers, write any of 'api'",
      deployment,
      { containers: ['web'] },
    ],
    ['gets the variable PGHOST twice', (chart) => deployment(chart, 'api', [{ name: 'PGHOST', value: 'other' }])],
    ["url is 'postgres://db'", deployment, { url: 'postgres://db' }],
    [
      "service is 'standby': the engine postgresql has no such Service at the port 5432. Write one of read-write, read-only",
      deployment,
      { service: 'standby' },
    ],
    ["secretName is 'a b'", deployment, { secretName: 'a b' }],
  ])('refuses: %s', (message, create, options = {}) => {
    const chart = chartIn();
    expect(() => {
      orders(chart).addDatabase('shop').connect(create(chart), options);
      Testing.synth(chart);
    }).toThrow(message);
  });
});

describe('another release of cdk8s-plus', () => {
  const listing = (chart: Chart, client: IConstruct) => {
    new StatefulDatabase(chart, 'orders', {
      engine: Engine.postgresql({ version: '17' }),
      replicas: 1,
      storage: Size.gibibytes(1),
      credentials: Credentials.fromSecretName('passwords'),
      clients: [Peer.of(client)],
    });
    return admitted(Testing.synth(chart));
  };

  test.each(Object.entries(WORKLOADS).filter(([name]) => !name.includes('Pod without')))(
    'Peer.of lists %s as a client',
    (_name, create) => {
      const chart = chartIn('shop');
      expect(listing(chart, create(chart))).toEqual(['api']);
    },
  );

  test('Peer.of takes Pods, and labels pods that have no label', () => {
    const [chart, other] = [chartIn(), chartIn()];
    deployment(chart);
    expect(listing(chart, plus33.Pods.select(chart, 'pods', { labels: { app: 'api' } }))).toEqual(['api']);
    expect(listing(other, WORKLOADS['a Pod without labels'](other))).toEqual(['api']);
  });

  test('AnyRelease.of gives the same manifests as cdk8s-plus-28', () => {
    const manifests = (plus: typeof plus33) => {
      const chart = chartIn();
      const workload = new StatefulWorkload(chart, 'web', { replicas: 1 });
      const container = workload.addContainer({
        image: 'web:1',
        portNumber: 80,
        readiness: AnyRelease.of(plus.Probe.fromHttpGet('/')),
      });
      const files = new plus.ConfigMap(chart, 'files', { data: { a: 'b' } });
      container.env.copyFrom(AnyRelease.of(plus.Env.fromSecret(plus.Secret.fromSecretName(chart, 'secret', 'secret'))));
      container.mount('/files', AnyRelease.of(plus.Volume.fromConfigMap(chart, 'volume', files)));
      workload.rollOnChangeOf(AnyRelease.of(files));
      workload.scheduling.attract(AnyRelease.of(plus.Node.labeled(plus.NodeLabelQuery.is('disk', 'fast'))));
      new plus.Service(chart, 'service', { selector: AnyRelease.of(workload), ports: [{ port: 80 }] });
      new plus.Deployment(chart, 'api', { containers }).connections.allowTo(AnyRelease.of(workload));
      return Testing.synth(chart).filter(({ kind }) => kind !== 'Deployment');
    };
    expect(manifests(plus33)).toEqual(manifests(AnyRelease.of(plus28)));
  });
});
