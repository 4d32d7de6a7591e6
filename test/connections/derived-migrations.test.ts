import { Testing } from 'cdk8s';
import { deployment, named, orders, podSpecOf, variablesOf } from './clients';
import { Engine, MigrateOptions } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { addDeployment, addServers } from '../application/charts';
import { refusals } from '../constructs/support';

const args = ['migrate'];

function release(image: string, options: MigrateOptions = {}, order = [0, 1, 2]): any[] {
  const chart = Testing.chart();
  const server = {
    name: 'server',
    image,
    command: ['shop'],
    args: ['serve'],
    env: [{ name: 'MODE', value: 'web' }],
    envFrom: [{ secretRef: { name: 'keys' } }],
    volumeMounts: [{ name: 'token', mountPath: '/uploads' }],
    readinessProbe: { tcpSocket: { port: 80 } },
  };
  const api = addDeployment(chart, 'api', {
    containers: [server, { name: 'tools', image: 'tools:1' }],
    volumes: [
      { name: 'token', persistentVolumeClaim: { claimName: 'uploads' } },
      { name: 'unused', emptyDir: {} },
    ],
  });
  const servers = orders(chart);
  servers.addPooler();
  const shop = servers.addDatabase('shop');
  const cache = addServers(chart, 'cache', Engine.valkey({ version: '9.1' })).addDatabase('shop');
  const calls = [
    () => shop.connect(api, { variables: { host: 'DB_HOST', user: 'DB_USER' } }),
    () => cache.connect(api, { variables: { host: 'CACHE_HOST' }, containers: ['server'] }),
    () => shop.migrate(api, { args, ...options }),
  ];
  for (const index of order) calls[index]();
  return Testing.synth(chart);
}

const jobOf = (objects: any[]) => named(objects, 'orders-shop-migrate-');

test.each([[[0, 1, 2]], [[2, 1, 0]]])(
  'the Job is the application with its own login, with the calls in the order %j',
  (order) => {
    const objects = release('shop:1', {}, order);
    const job = jobOf(objects);
    const { initContainers, volumes, affinity } = podSpecOf(job);
    expect(initContainers[1]).toEqual({
      name: 'migrate',
      image: 'shop:1',
      command: ['shop'],
      args,
      env: expect.any(Array),
      envFrom: [{ secretRef: { name: 'keys' } }],
      volumeMounts: [{ name: 'token', mountPath: '/uploads' }],
      resources: { requests: { cpu: '100m', memory: '128Mi' } },
      terminationMessagePolicy: 'FallbackToLogsOnError',
    });
    const key = `.job-${job.metadata.name.slice(-8)}`;
    expect(variablesOf(job)).toEqual({
      DB_HOST: 'orders-read-write',
      DB_USER: 'shop_migration',
      CACHE_HOST: 'cache-read-write',
      MODE: 'web',
      PGCONNECT_TIMEOUT: '10',
      CDK8S_STATEFUL_CURRENT: `orders-accounts/${key}`,
      CDK8S_STATEFUL_LOCK: `orders-shop-migrations/.lock-${job.metadata.name.slice(-8)}`,
    });
    expect(objects.filter(({ data }) => data?.[key]).map(({ metadata }) => metadata.name)).toEqual(['orders-accounts']);
    expect(volumes.map(({ name }: any) => name)).toEqual(['migration-token', 'token', 'database-scripts']);
    expect(JSON.stringify(affinity)).toContain('{"app":"api"}');
    const policy = objects.find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === 'cache');
    expect(JSON.stringify(policy)).toContain('"migration"');
    expect(refusals('1.28', objects)).toEqual([]);
  },
);

test("a new image of the workload gives a new Job and a new key, and restarts none of the database's pods", () => {
  const [before, after] = [release('shop:1'), release('shop:2')];
  expect(jobOf(after).metadata.name).not.toBe(jobOf(before).metadata.name);
  expect(variablesOf(named(after, 'api')).MIGRATED_1).not.toBe(variablesOf(named(before, 'api')).MIGRATED_1);
  expect(named(after, 'orders-accounts')).toEqual(named(before, 'orders-accounts'));
});

test('it gets only the connections of its container, and its own variables win', () => {
  expect(variablesOf(jobOf(release('shop:1', { container: 'tools' })))).not.toHaveProperty('CACHE_HOST');
  const envVariables = { MODE: kplus.EnvValue.fromValue('task') };
  const { env } = podSpecOf(jobOf(release('shop:1', { envVariables }))).initContainers[1];
  expect(env.filter(({ name }: any) => name === 'MODE')).toEqual([{ name: 'MODE', value: 'task' }]);
  expect(() => release('shop:1', { container: 'other' })).toThrow("write one of 'server', 'tools'");
});

test('refuses a migration that would never begin or end', () => {
  const chart = Testing.chart();
  const shop = orders(chart).addDatabase('shop');
  const api = deployment(chart);
  const job = new kplus.Job(chart, 'job', { containers: [{ image: 'shop:1' }] });
  expect(() => shop.migrate(api, {})).toThrow('neither command nor args');
  expect(() => shop.migrate(api, { args, afterRollout: true, otherWorkloads: [job] })).toThrow('would never begin');
  expect(() => shop.addMigration({ image: 'api:1', before: [api], after: [api] })).toThrow('Add two migrations');
  shop.migrate(api, { args, otherWorkloads: [job] });
  shop.migrate(api, { args, afterRollout: true });
  expect(Testing.synth(chart).filter(({ metadata }) => metadata.name.includes('-migrate-'))).toHaveLength(2);
});
