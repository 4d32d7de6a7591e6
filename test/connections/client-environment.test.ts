/** Goal: the NetworkPolicy admits each workload that has the variables of `clientEnvironment`. */
import { ApiObject, App, Chart, Testing } from 'cdk8s';
import * as plus28 from 'cdk8s-plus-28';
import * as plus33 from 'cdk8s-plus-33';
import { Construct } from 'constructs';
import { admitted, deployment, orders } from './clients';
import { Credentials, Engine, StatefulDatabase } from '../../src';

const chartIn = (namespace?: string, app: App = Testing.app(), id = namespace ?? 'chart') =>
  new Chart(app, id, { namespace });
const withShop = (chart: Construct, props = {}) =>
  orders(chart, {
    engine: Engine.postgresql({ version: '17', databases: [{ name: 'shop', credentialsSecretName: 'orders-shop' }] }),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
const listOf = (servers: StatefulDatabase) =>
  Object.entries(servers.clientEnvironment('shop')).map(([name, each]) => ({ name, ...each }));
const plain = (chart: Chart, name: string, servers: StatefulDatabase) => deployment(chart, name, listOf(servers));
const ofPlus = (chart: Chart, name: string, servers: StatefulDatabase, props = {}) =>
  new plus28.Deployment(chart, name, {
    metadata: { name },
    containers: [{ image: 'api:1', envVariables: servers.clientEnvironment('shop') }],
    ...props,
  });

const emitWarning = jest.spyOn(process, 'emitWarning').mockImplementation();
const warnings = () =>
  emitWarning.mock.calls.map(([message]) => String(message)).filter((line) => !line.includes('defaults is not set'));

test('workloads of every kind are let in, and no others', () => {
  const chart = chartIn();
  const servers = withShop(chart);
  ofPlus(chart, 'old', servers);
  new plus33.Deployment(chart, 'new', {
    metadata: { name: 'new' },
    containers: [{ image: 'api:1', envVariables: servers.clientEnvironment('shop') }],
  });
  plain(chart, 'plain', servers);
  deployment(chart, 'password', listOf(servers).slice(-1));
  deployment(chart, 'other', [{ name: 'PGPORT', value: '5432' }]);
  expect(admitted(Testing.synth(chart))).toEqual(['new', 'old', 'password', 'plain']);
});

test('databases that share a Secret admit their own applications, and those that may know both', () => {
  const chart = chartIn();
  const other = withShop(new Construct(chart, 'other'), { name: 'other' });
  const servers = withShop(chart);
  ofPlus(chart, 'own', other);
  ofPlus(chart, 'foreign', servers);
  deployment(chart, 'both', [...listOf(servers), { name: 'COPY', value: 'postgresql://other-read-only/shop' }]);
  deployment(chart, 'unknown', [
    ...listOf(servers),
    { name: 'COPY', valueFrom: { configMapKeyRef: { name: 'hosts', key: 'copy' } } },
  ]);
  expect(admitted(Testing.synth(chart), 'other')).toEqual(['both', 'own', 'unknown']);
});

describe.each([plain, ofPlus])('stages with equal names (%p)', (addApplication) => {
  test.each([
    ['dev', 'prod'],
    ['shop', 'shop'],
    [undefined, undefined],
  ])('admit their own application, in the namespaces %s and %s', (...namespaces) => {
    const app = Testing.app();
    const charts = namespaces.map((namespace, index) => chartIn(namespace, app, `stage-${index}`));
    charts.forEach((chart, index) => addApplication(chart, `api-${index}`, withShop(chart)));
    const [first, second] = charts.map(Testing.synth);
    expect([admitted([...first, ...second]), admitted([...second, ...first])]).toEqual([['api-0'], ['api-1']]);
    expect(warnings()).toEqual([]);
  });
});

describe('in another namespace', () => {
  function admittedFromWeb(addApplication: (web: Chart, servers: StatefulDatabase) => unknown): string[] {
    const app = Testing.app();
    const shop = chartIn('shop', app);
    const web = chartIn('web', app);
    addApplication(web, withShop(shop));
    return admitted([...Testing.synth(shop), ...Testing.synth(web)]);
  }

  test.each<[string, (web: Chart, servers: StatefulDatabase) => unknown]>([
    [
      'the long host name',
      (web, servers) =>
        deployment(web, 'api', [{ name: 'PGHOST', value: 'orders-read-write.shop' }, ...listOf(servers).slice(1)]),
    ],
    [
      'a search domain',
      (web, servers) => ofPlus(web, 'api', servers, { dns: { searches: ['shop.svc.cluster.local'] } }),
    ],
    [
      'a URL with the namespace',
      (web, servers) =>
        deployment(web, 'api', [...listOf(servers), { name: 'URL', value: 'postgresql://$(PGHOST).shop.svc' }]),
    ],
    [
      'an ExternalName Service',
      (web, servers) => {
        const spec = { type: 'ExternalName', externalName: 'orders-read-write.shop.svc.cluster.local' };
        new ApiObject(web, 'alias', {
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: 'orders-read-write' },
          spec,
        });
        ofPlus(web, 'api', servers);
      },
    ],
  ])('a workload with %s is let in', (_name, addApplication) => {
    expect(admittedFromWeb(addApplication)).toEqual(['api']);
    expect(warnings()).toEqual([]);
  });

  test.each([[[]], [undefined]])(
    'a workload with only the short name gets a warning, with the clients %j',
    (clients) => {
      const app = Testing.app();
      ofPlus(chartIn('web', app), 'api', withShop(chartIn('shop', app), { clients }));
      app.synthYaml();
      expect(warnings()).toEqual([
        expect.stringContaining("it is in the namespace 'web', and has the clientEnvironment of shop/orders in 'shop'"),
      ]);
    },
  );
});

test('a policy that lets no application in gets a warning, until clients selects it', () => {
  const synth = (clients: (chart: Chart) => plus28.INetworkPolicyPeer[]) => {
    const chart = chartIn();
    withShop(chart, { clients: clients(chart) }).clientEnvironment('shop');
    Testing.synth(chart);
  };
  synth((chart) => [plus28.Pods.select(chart, 'Application', { labels: { app: 'shop' } })]);
  expect(warnings()).toEqual([]);
  synth(() => []);
  expect(warnings()).toEqual([
    expect.stringContaining('no pod of this app has the variables of clientEnvironment, and clients is empty'),
  ]);
});

test('a second synthesis sees the variables that were added after the first', () => {
  const chart = chartIn();
  const servers = withShop(chart);
  const env: object[] = [];
  plain(chart, 'api', servers);
  deployment(chart, 'late', env);
  expect(admitted(Testing.synth(chart))).toEqual(['api']);
  env.push(...listOf(servers));
  expect(admitted(Testing.synth(chart))).toEqual(['api', 'late']);
});

test.each([true, false])(
  'a workload is rendered as often beside ten databases as beside two (one chart: %s)',
  (isOneChart) => {
    const renderingsBeside = (count: number) => {
      const app = Testing.app();
      const shared = chartIn('shop', app);
      const applications = Array.from({ length: count }, (_, index) => {
        const chart = isOneChart ? shared : chartIn(`shop-${index}`, app);
        const databases = [{ name: 'shop', credentialsSecretName: 'shared' }];
        const servers = withShop(new Construct(chart, `part-${index}`), {
          name: `db-${index}`,
          engine: Engine.postgresql({ version: '17', databases }),
        });
        return plain(chart, `api-${index}`, servers);
      });
      const toJson = jest.spyOn(applications[0], 'toJson');
      app.synthYaml();
      return toJson.mock.calls.length;
    };
    expect(renderingsBeside(10)).toBe(renderingsBeside(2));
  },
);
