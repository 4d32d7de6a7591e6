/** Goal: text that no server could use gets a warning at synthesis, and other text reaches the server as it is. */
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { backupClaim, synthesized } from './shared/synthesized';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps, InitialData, Backups, Bucket } from '../../src';
import { warningsOf } from '../constructs/warnings';

const database = (engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}): any[] =>
  synthesized({
    name: 'db',
    engine,
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    tlsSecretName: 'certificate',
    ...props,
  });
const valkey = (options: object, props = {}): any[] => database(Engine.valkey({ version: '9.1', ...options }), props);
const initialData = InitialData.fromBackupsInClaim(backupClaim(), { file: 'db.rdb' });

describe.each(ENGINES)('the version of $name', (descriptor) => {
  const withSuffix = (suffix: string) => () =>
    synthesized({
      name: 'db',
      engine: engineOf(descriptor, { version: descriptor.version + suffix }),
      replicas: 3,
      ...secretsOf(descriptor),
    });
  test('has to be a tag', () =>
    expect(warningsOf(withSuffix(' $(x)'))).toContain(`version is '${descriptor.version} $(x)'`));
});

test('a version may have a digest', () => {
  expect(warningsOf(() => valkey({ version: `9.1@sha256:${'0'.repeat(64)}` }))).toBe('');
});

test('ZooKeeper warns of a release that cannot read its list of members, and takes a tag without a release', () => {
  expect(warningsOf(() => database(Engine.zookeeper({ version: '3.4.14' })))).toContain('releases before 3.5');
  for (const version of ['latest', '3.5', '3.9.3-jre-17'])
    expect(warningsOf(() => database(Engine.zookeeper({ version })))).toBe('');
});

test.each([
  [Engine.kafka, '4.3.1'],
  [Engine.rabbitmq, '4.3'],
])('a line end in a setting gets a warning, unless it ends the value (%#)', (engine, version) => {
  const withValue = (value: string) => () => database(engine({ version, configuration: { name: value } }));
  expect(warningsOf(withValue('a\nmarker=1'))).toContain('the setting "name" has a line end');
  expect(warningsOf(withValue('a\n'))).toBe('');
});

test('a setting of Kafka may continue after a backslash', () => {
  expect(warningsOf(() => database(Engine.kafka({ version: '4.3.1', configuration: { name: 'a \\\n b' } })))).toBe('');
});

test('names that Sentinel cannot use get a warning', () => {
  expect(warningsOf(() => valkey({ primaryName: 'my primary' }))).toContain("primaryName is 'my primary'");
  expect(warningsOf(() => valkey({ domain: 'a b' }))).toContain("domain is 'a b'");
});

test('the name of the primary is in no script, and the kubelet does not expand it', () => {
  const objects = valkey({ primaryName: 'a$(POD_NAME)%s' }, { initialData });
  for (const wanted of ['StatefulSet', 'Job']) {
    const [{ command, env }] = objects.find(({ kind }) => kind === wanted).spec.template.spec.containers;
    expect(env).toContainEqual({ name: 'PRIMARY_NAME', value: 'a$$(POD_NAME)%s' });
    expect(command.join()).not.toContain('(POD_NAME)%s');
  }
});

test('lines that do not fit into a ConfigMap are refused', () => {
  expect(() => valkey({ configurationLines: ['#'.repeat(2 ** 21)] })).toThrow('a ConfigMap has room for 1048576');
});

test('the path of a bucket keeps $$', () => {
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', path: 'a$$', secretName: 'store' });
  const { jobTemplate } = valkey({}, { backups: Backups.toBucket(bucket) }).find(({ kind }) => kind === 'CronJob').spec;
  expect(jobTemplate.spec.template.spec.containers[0].env).toContainEqual({ name: 'STORE', value: 'backups/a$$$' });
});

test.each([{ credentials: Credentials.fromSecretName('a b') }, { tlsSecretName: 'a b' }])(
  'the name of a Secret is checked (%#)',
  (props) => {
    expect(warningsOf(() => valkey({}, props))).toContain("is 'a b'");
  },
);

describe.each(['${STAGE}', '${STAGE:=test}', '{{ .Values.stage }}'])('the placeholder %s', (placeholder) => {
  test.each(ENGINES)('passes without a warning for $name', (descriptor) => {
    const version = `${parseInt(descriptor.version)}.${placeholder}`;
    const props = {
      storageClassName: placeholder,
      priorityClassName: placeholder,
      labels: { stage: placeholder },
      ...secretsOf(descriptor, `${placeholder}-passwords`),
      tlsSecretName: descriptor.needsTls ? `${placeholder}-certificate` : undefined,
    };
    expect(
      warningsOf(() => {
        const objects = synthesized({ name: 'db', engine: engineOf(descriptor, { version }), replicas: 3, ...props });
        expect(objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0].image).toContain(
          version,
        );
      }),
    ).toBe('');
  });
});

test('a placeholder does not hide a release that is too old, or the rest of a name', () => {
  expect(() => valkey({ version: '6.${MINOR}' })).toThrow("version is '6.${MINOR}'");
  expect(() => valkey({}, { priorityClassName: '${STAGE}_high' })).toThrow('the API server rejects it');
});

test.each(['public', 'none'])('PostgreSQL reserves the role %s, but not such a database', (name) => {
  const withUser = (user: string) => () =>
    synthesized({
      name: 'db',
      engine: Engine.postgresql({ version: '17' }),
      replicas: 3,
      declared: [{ name, user, credentialsSecretName: 'login' }],
    });
  expect(withUser(name)).toThrow(`a role for an application is called '${name}'`);
  expect(withUser('shop')).not.toThrow();
});
