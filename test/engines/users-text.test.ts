/** Goal: text that no server could use is refused at synthesis, and other text reaches the server as it is. */
import { Cron } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { backupClaim, synthesized } from './shared/synthesized';
import { DatabaseEngine, Engine, ObjectStore, StatefulDatabaseProps } from '../../src';

const database = (engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}): any[] =>
  synthesized({ name: 'db', engine, replicas: 3, credentialsSecretName: 'passwords', tlsSecretName: 'certificate', ...props });
const valkey = (options: object, props = {}): any[] => database(Engine.valkey({ version: '9.1', ...options }), props);
const restore = { claim: backupClaim(), file: 'db.rdb' };

describe.each(ENGINES)('the version of $name', (descriptor) => {
  const withSuffix = (suffix: string) => () => synthesized({
    name: 'db', engine: engineOf(descriptor, { version: descriptor.version + suffix }), replicas: 3, ...secretsOf(descriptor),
  });
  test('has to be a tag', () => expect(withSuffix(' $(x)')).toThrow(`version is '${descriptor.version} $(x)'`));
});

test('a version may have a digest', () => {
  expect(() => valkey({ version: `9.1@sha256:${'0'.repeat(64)}` })).not.toThrow();
});

test('ZooKeeper refuses a release that cannot read its list of members, and takes a tag without a release', () => {
  expect(() => database(Engine.zookeeper({ version: '3.4.14' }))).toThrow('releases before 3.5');
  for (const version of ['latest', '3.5', '3.9.3-jre-17']) expect(() => database(Engine.zookeeper({ version }))).not.toThrow();
});

test.each([[Engine.kafka, '4.3.1'], [Engine.rabbitmq, '4.3']])('a line end in a setting is refused, unless it ends the value (%#)', (engine, version) => {
  const withValue = (value: string) => () => database(engine({ version, configuration: { name: value } }));
  expect(withValue('a\nmarker=1')).toThrow('the setting "name" has a line end');
  expect(withValue('a\n')).not.toThrow();
});

test('a setting of Kafka may continue after a backslash', () => {
  expect(() => database(Engine.kafka({ version: '4.3.1', configuration: { name: 'a \\\n b' } }))).not.toThrow();
});

test('names that Sentinel cannot use are refused', () => {
  expect(() => valkey({ primaryName: 'my primary' })).toThrow("primaryName is 'my primary'");
  expect(() => valkey({ domain: 'a b' })).toThrow("domain is 'a b'");
});

test('the name of the primary is in no script, and the kubelet does not expand it', () => {
  const objects = valkey({ primaryName: 'a$(POD_NAME)%s' }, { restore });
  for (const wanted of ['StatefulSet', 'Job']) {
    const [{ command, env }] = objects.find(({ kind }) => kind === wanted).spec.template.spec.containers;
    expect(env).toContainEqual({ name: 'PRIMARY_NAME', value: 'a$$(POD_NAME)%s' });
    expect(command.join()).not.toContain('(POD_NAME)%s');
  }
});

test('lines that do not fit into a ConfigMap are refused', () => {
  expect(() => valkey({ configurationLines: ['#'.repeat(2 ** 21)] })).toThrow('a ConfigMap has room for 1048576');
});

test('the kubelet does not expand the path of an object store, and the name of its Secret is checked', () => {
  const stored = (objectStore: ObjectStore) => valkey({}, { backup: { claim: backupClaim(), schedule: Cron.daily(), objectStore } });
  const { jobTemplate } = stored({ path: 'b/a$$ $(HOME)', secretName: 'store' }).find(({ kind }) => kind === 'CronJob').spec;
  expect(jobTemplate.spec.template.spec.containers[0].command).toContain('b/a$$$ $$(HOME)');
  expect(() => stored({ path: 'b', secretName: 'a b' })).toThrow("the Secret of the object store is 'a b'");
});

test.each(['credentialsSecretName', 'tlsSecretName'])('%s is checked', (field) => {
  expect(() => valkey({}, { [field]: 'a b' })).toThrow("is 'a b'");
});
