/** Goal: generated passwords and `connect` work with each engine that has passwords, and the others say why not. */
import { ApiObject, Size, Testing } from 'cdk8s';
import { ENGINES } from '.';
import { Descriptor, engineOf, secretsOf, optionsFor, declare } from './shared/descriptor';
import { Credentials, StatefulDatabase } from '../../src';

function create(descriptor: Descriptor, options = {}) {
  const chart = Testing.chart();
  const { tlsSecretName } = secretsOf(descriptor);
  const props = {
    engine: engineOf(descriptor, options),
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    tlsSecretName,
  };
  return { chart, servers: new StatefulDatabase(chart, 'db', props) };
}

const DATABASES = ['shop', 'stock'].map((name) => ({ name, credentialsSecretName: name }));

describe.each(ENGINES.filter(({ applications }) => applications))('$name', (descriptor) => {
  test('each key that a pod reads from the Secret of the servers is generated', () => {
    const objects = Testing.synth(create(descriptor).chart);
    const read = [
      ...JSON.stringify(objects).matchAll(/"secretKeyRef":\{"key":"([^"]+)","name":"db-credentials"\}/g),
    ].map(([, key]) => key);
    const { sources } = objects.find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === 'db-accounts',
    ).data;
    for (const key of new Set(['password', ...read])) expect(sources).toContain(`\tdb-credentials\t${key}\n`);
  });

  test("a workload connects to a database with the user's password, by the Secret that the Deployment writes", () => {
    const { chart, servers } = create(descriptor, optionsFor(descriptor, ...DATABASES));
    const spec = { containers: [{ name: 'api', image: 'api' }] };
    declare(descriptor, servers, DATABASES[1]).connect(
      new ApiObject(chart, 'api', { apiVersion: 'v1', kind: 'Pod', spec }),
    );
    const objects = Testing.synth(chart);
    expect(objects.find(({ kind }) => kind === 'Pod').spec.containers[0].env).toContainEqual({
      name: descriptor.applications!.password,
      valueFrom: { secretKeyRef: { name: 'db-login-stock', key: 'password' } },
    });
    expect(objects.find(({ data }) => data?.sources).data.sources).toContain(
      '\tdb-login-stock\tpassword\tstock\tstock\tpassword\n',
    );
    const { containers } = objects.find(
      ({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'db-accounts',
    ).spec.template.spec;
    expect(containers.length === 2).toBe(!containers[0].env.some(({ name }: any) => name === 'UNCHECKED'));
  });
});

const engine = (wanted: string): Descriptor => ENGINES.find(({ name }) => name === wanted)!;

test.each(['etcd', 'zookeeper'])('%s refuses generated passwords', (name) => {
  expect(() => create(engine(name))).toThrow('Leave credentials');
});

test('an engine that creates databases at its start says where to declare them', () => {
  const { servers } = create(engine('cassandra'), { databases: DATABASES });
  expect(() => servers.addDatabase('more')).toThrow("Write them in the engine's option databases");
  expect(() => servers.database('shop').addReader('reports')).toThrow(
    'cannot apply databases and roles to running servers',
  );
  expect(() => servers.database('more')).toThrow('Write one of shop, stock');
});

test('two databases of one role each give their own name to a workload', () => {
  const { chart, servers } = create(engine('cassandra'), {
    databases: DATABASES.map(({ name }) => ({ name, user: 'both', credentialsSecretName: 'both' })),
  });
  for (const { name } of DATABASES) {
    servers
      .database(name)
      .connect(
        new ApiObject(chart, name, { apiVersion: 'v1', kind: 'Pod', spec: { containers: [{ name, image: 'api' }] } }),
      );
  }
  const hosts = Testing.synth(chart)
    .filter(({ kind }) => kind === 'Pod')
    .map(({ spec }) => spec.containers[0].env.find(({ name }: any) => name === 'CASSANDRA_KEYSPACE').value);
  expect(hosts).toEqual(['shop', 'stock']);
});
