/** Goal: a database can take the place of another set without a change for its clients. */
import { Size, Testing } from 'cdk8s';
import { Credentials, Engine, GoverningService, StatefulDatabase, StatefulDatabaseProps } from '../../src';

function synthesized(props: Partial<StatefulDatabaseProps>, change?: (database: StatefulDatabase) => unknown) {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 2,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('old'),
    ...props,
  });
  change?.(database);
  const objects: any[] = chart.toJson();
  const named = (kind: string, name: string): any[] =>
    objects.filter((each) => each.kind === kind && each.metadata.name === name);
  return { named, spec: named('StatefulSet', 'db')[0].spec, text: JSON.stringify(objects) };
}

test('it keeps a selector, a governing Service and the name of a claim', () => {
  const { spec, named } = synthesized({
    matchLabels: { app: 'old' },
    service: GoverningService.create({ name: 'db-hl' }),
    claimName: 'files',
  });
  expect(spec).toMatchObject({
    selector: { matchLabels: { app: 'old' } },
    serviceName: 'db-hl',
    volumeClaimTemplates: [{ metadata: { name: 'files' } }],
  });
  expect(spec.template.spec.containers[0].volumeMounts).toContainEqual({
    name: 'files',
    mountPath: '/var/lib/postgresql/data',
  });
  expect(named('Service', 'db-read-only')[0].spec.selector).toEqual({ app: 'old' });
});

test('it reads passwords and certificates from other keys', () => {
  const { spec, text } = synthesized({
    credentials: Credentials.fromSecretName('old', { password: 'admin' }),
    tlsSecretName: 'tls',
    tlsSecretKeys: { 'tls.crt': 'cert.pem', 'tls.key': 'key.pem' },
  });
  expect(text).toContain('{"key":"admin","path":"admin/password"}');
  expect(text).not.toContain('"key":"password"');
  expect(spec.template.spec.volumes.find(({ secret }: any) => secret).secret.items).toEqual([
    { key: 'cert.pem', path: 'tls.crt' },
    { key: 'key.pem', path: 'tls.key' },
  ]);
});

test('an added Service selects like one of the engine, or takes its place', () => {
  const { named } = synthesized({ metrics: true }, (database) => {
    database.addService('old', { like: 'read-write', ports: [{ port: 6432, targetPort: 5432 }] });
    database.addService('db-metrics', { ports: [{ name: 'http-metrics', port: 9187 }] });
  });
  expect(named('Service', 'old')[0].spec).toMatchObject({
    selector: named('Service', 'db-read-write')[0].spec.selector,
    ports: [{ port: 6432, targetPort: 5432 }],
  });
  expect(named('Service', 'db-metrics').map(({ spec }) => spec.ports)).toEqual([
    [{ name: 'http-metrics', port: 9187 }],
  ]);
  expect(() => synthesized({}, (database) => database.addService('old', { like: 'primary', ports: [] }))).toThrow(
    'Write one of read-write, read-only',
  );
});

test('Redis without Sentinel has a Service for its primary, and any number of servers', () => {
  const { spec, named } = synthesized({ engine: Engine.redis({ version: '8.2', sentinel: false }) });
  expect(spec.template.spec.containers.map(({ name, image }: any) => [name, image])).toEqual([
    ['redis', 'docker.io/library/redis:8.2'],
  ]);
  expect(named('Service', 'db-read-write')[0].spec.selector['statefulset.kubernetes.io/pod-name']).toBe('db-0');
});

test('Sentinel needs a password', () => {
  const engine = Engine.valkey({ version: '9.1', authentication: false });
  expect(() => synthesized({ engine, replicas: 3, credentials: undefined })).toThrow('write sentinel: false');
});
