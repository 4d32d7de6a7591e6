/** Workloads that a program does not write itself: their keys, and their way through the NetworkPolicy. */
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { Construct } from 'constructs';
import { admitted, deployment, manifestsOf, orders, template } from './clients';
import { planned } from './planned';
import { ConnectionSecretKeys, Peer, StatefulWorkload } from '../../src';

const from = (key: string) => ({ name: key, valueFrom: { secretKeyRef: { name: 'login', key } } });

function withoutLabels(scope: Construct, env?: object[]): void {
  const spec = { schedule: '@daily', jobTemplate: { spec: { template: { spec: template('cron', env).spec } } } };
  new ApiObject(scope, 'cron', { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'cron' }, spec });
}

test('Peer.allOf admits the workloads of a construct, also later ones and those without labels', () => {
  const objects = manifestsOf((chart) => {
    const release = new Construct(chart, 'release');
    deployment(release, 'core');
    const clients = [Peer.allOf(release)];
    orders(chart, { clients }).addPooler();
    new StatefulWorkload(chart, 'set', {
      metadata: { name: 'set' },
      clients,
      containers: [{ image: 'a:1', portNumber: 80 }],
    });
    withoutLabels(release);
    deployment(chart, 'stranger');
  });
  for (const policy of ['orders', 'orders-pooler']) {
    expect(admitted(objects, policy).filter((name) => !name.startsWith('orders'))).toEqual(['core', 'cron']);
  }
  expect(objects.find(({ metadata }) => metadata.name === 'set-clients').spec.ingress).toHaveLength(3);
});

test("Peer.allOf takes the database's own chart, and refuses a construct without a workload", () => {
  const objects = manifestsOf((chart) => [orders(chart, { clients: [Peer.allOf(chart)] }), deployment(chart)]);
  expect(admitted(objects)).toContain('api');
  const program = (chart: Chart) => orders(chart, { clients: [Peer.allOf(new Construct(chart, 'empty'))] });
  expect(() => manifestsOf(program)).toThrow('Peer.allOf would admit nobody');
});

test('pods without labels that use a connection Secret are admitted', () => {
  const objects = manifestsOf((chart) => {
    withoutLabels(chart, [from('uri')]);
    orders(chart).addDatabase('shop').addConnectionSecret('login');
  });
  expect(admitted(objects)).toContain('cron');
});

test('the advice for a client that is shut out has only the labels of its selector', () => {
  function program(chart: Chart, hasClient: boolean): void {
    orders(chart, { replicas: 1 });
    if (!hasClient) return;
    const api = deployment(chart, 'api', [{ name: 'DB_HOST', value: 'orders-read-write:5432' }]);
    api.addJsonPatch(JsonPatch.add('/spec/template/metadata/labels/build', '7'));
  }
  expect(planned(program, false, true)).toContain("{ labels: { 'app': 'api' } }");
});

test.each<[string, ConnectionSecretKeys]>([
  ['that cannot be a key', { url: 'a b' }],
  ['that key has another value', { url: 'password' }],
  ['that key has another value', { host: 'A', port: 'A' }],
  ['there is no such setting', { uri: 'A' } as ConnectionSecretKeys],
])('refuses keys with "%s": %j', (message, keys) => {
  expect(() =>
    manifestsOf((chart) => orders(chart).addDatabase('shop').addConnectionSecret('login', { keys })),
  ).toThrow(message);
});

test.each([
  [['WORD'], /Deployment api gets the password of shop_v2.*Exit 1/],
  [['WORD', 'NAME'], /Exit 0/],
])('plan knows the keys %j in a rotation', (read, expected) => {
  function program(chart: Chart, passwordVersion: number): void {
    const shop = orders(chart, { replicas: 1 }).addDatabase('shop', { passwordVersion });
    shop.addConnectionSecret('login', { keys: { password: 'WORD', user: 'NAME' } });
    deployment(chart, 'api', read.map(from));
  }
  expect(planned(program, 1, 2)).toMatch(expected);
});
