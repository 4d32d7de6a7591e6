import { Size } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { synthesized, withScriptsInCommands } from './shared/synthesized';
import { Credentials, DatabaseEngine, Engine, StatefulDatabaseProps } from '../../src';

/**
 * Synthesized manifests of the engines whose servers all have the same configuration. The suites of the engines test
 * them with real servers.
 */
const CASES = ENGINES.flatMap((each) =>
  each.replicated
    ? [{ ...each.replicated, name: each.name, engine: (options: object) => engineOf(each, options) }]
    : [],
);

function synthesize(engine: DatabaseEngine, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const tlsSecretName = engine.supportsTls ? 'certificate' : undefined;

  return synthesized({
    name: 'db',
    engine,
    replicas: 3,
    credentials: engine.applicationName === 'etcd' ? undefined : Credentials.fromSecretName('passwords'),
    tlsSecretName,
    ...props,
  });
}

const templateOf = (objects: any[]): any => objects.find(({ kind }) => kind === 'StatefulSet').spec.template;

describe.each(CASES)('$name', ({ engine, accepted, refused, setting: [name, value, rendered], keys, metrics }) => {
  const [version] = accepted;

  test('a change of replicas does not restart the servers', () => {
    expect(templateOf(synthesize(engine({ version }), { replicas: 5 }))).toEqual(
      templateOf(synthesize(engine({ version }))),
    );
  });

  test('supported versions are accepted, and others are refused', () => {
    for (const each of accepted)
      expect(templateOf(synthesize(engine({ version: each }))).spec.containers[0].image).toMatch(
        new RegExp(`:v?${each}(-alpine)?$`),
      );
    for (const each of refused) expect(() => synthesize(engine({ version: each }))).toThrow(`version is '${each}'`);
  });

  test('a setting of the user overrides the default and restarts the servers', () => {
    const objects = synthesize(engine({ version, configuration: { [name]: value } }));
    const { args = [], env } = templateOf(objects).spec.containers[0];
    const variables = env.map((variable: any) => `${variable.name}=${variable.value}`);
    const texts = [...args, ...variables, ...objects.flatMap(({ data = {} }) => Object.values(data))] as string[];
    expect(texts.filter((text) => text.includes(name))).toEqual([expect.stringContaining(rendered)]);
    expect(templateOf(objects)).not.toEqual(templateOf(synthesize(engine({ version }))));
  });

  test('the keys of the Secret are generated if the engine needs one, and metrics have their port', () => {
    const objects = synthesize(engine({ version }), { credentials: undefined });
    const sources: string = objects.find(({ data }) => data?.sources)?.data.sources ?? '';
    expect((sources.match(/(?<=^admin\.)\S+/gm) ?? []).sort()).toEqual(
      (keys?.match(/(?<=')[\w-]+(?=')/g) ?? []).sort(),
    );
    const measured = () =>
      synthesize(engine({ version }), { metrics: true }).find(({ metadata }) => metadata.name === 'db-metrics').spec
        .ports;
    if (metrics === undefined) expect(measured).toThrow('has no exporter');
    else expect(measured()).toEqual([{ name: 'metrics', port: metrics }]);
  });
});

test('Kafka refuses a password that it would send unencrypted', () => {
  // With keys of a Secret of the user, the database issues no certificate.
  const props = { tlsSecretName: undefined, tlsSecretKeys: { 'tls.crt': 'cert.pem', 'tls.key': 'key.pem' } };
  expect(() => synthesize(Engine.kafka({ version: '4.3.1' }), props)).toThrow('Call addCertificate()');
});

test('etcd and an open Kafka refuse a password that they would not check', () => {
  expect(() =>
    synthesize(Engine.etcd({ version: '3.7.1' }), { credentials: Credentials.fromSecretName('passwords') }),
  ).toThrow('Leave credentials out');
  expect(() => synthesize(Engine.kafka({ version: '4.3.1', authentication: false }))).toThrow(
    'authentication is false, and Kafka has credentials',
  );
});

test('Kafka has three voters and three copies of each record, also with more servers', () => {
  const argumentsOf = (replicas: number): string[] =>
    templateOf(synthesize(Engine.kafka({ version: '4.3.1' }), { replicas })).spec.containers[0].args;
  expect(argumentsOf(6)).toEqual(argumentsOf(3));
  expect(argumentsOf(3)).toEqual(
    expect.arrayContaining([
      'controller.quorum.voters=0@db-0.db-headless:9093,1@db-1.db-headless:9093,2@db-2.db-headless:9093',
      'default.replication.factor=3',
      'min.insync.replicas=2',
    ]),
  );
  expect(argumentsOf(1)).toEqual(
    expect.arrayContaining([
      'controller.quorum.voters=0@db-0.db-headless:9093',
      'default.replication.factor=1',
      'min.insync.replicas=1',
    ]),
  );
});

test('etcd servers join an existing cluster if `isFormed` is set', () => {
  const stateOf = (isFormed?: boolean): string =>
    synthesize(Engine.etcd({ version: '3.7.1', isFormed })).find(({ data }) => data?.state).data.state;
  expect([stateOf(), stateOf(true)]).toEqual(['new', 'existing']);
});

test('the group name of MySQL depends only on the database name, and at most 9 members are accepted', () => {
  const groupOf = (name: string): string =>
    templateOf(synthesize(Engine.mysql({ version: '9.7' }), { name }))
      .spec.containers[0].args.find((each: string) => each.includes('group_name'))
      .split('=')[1];
  expect([groupOf('shop'), groupOf('stock')]).toEqual([
    '26315ce1-e935-8d67-8a11-2ad44afb5efc',
    expect.stringMatching(/^[\da-f]{8}-[\da-f]{4}-8[\da-f]{3}-8[\da-f]{3}-[\da-f]{12}$/),
  ]);
  expect(groupOf('stock')).not.toBe(groupOf('shop'));
  expect(() => synthesize(Engine.mysql({ version: '9.7' }), { replicas: 11 })).toThrow('Write 9 replicas or fewer');
});

describe.each([
  ['OpenSearch', Engine.opensearch, '3.4.0', 'plugins.security.disabled', 'true'],
  ['Elasticsearch', Engine.elasticsearch, '9.2.3', 'xpack.security.enabled', 'false'],
] as const)('%s', (_name, engine, version, setting, value) => {
  const founders = (replicas: number, isFormed?: boolean): string | undefined =>
    synthesize(engine({ version, isFormed }), { replicas }).find(({ metadata }) => metadata.name === 'db-configuration')
      .data?.founders;
  const withoutSecrets = { credentials: undefined, tlsSecretName: undefined };

  test('the first three servers form the cluster, and no server does so again if `isFormed` is set', () => {
    expect([founders(1), founders(3), founders(5), founders(5, true)]).toEqual([
      'db-0',
      'db-0,db-1,db-2',
      'db-0,db-1,db-2',
      undefined,
    ]);
    expect(templateOf(synthesize(engine({ version, isFormed: true })))).toEqual(
      templateOf(synthesize(engine({ version }))),
    );
  });

  test('access without passwords has to be configured explicitly, and then no Secrets are used', () => {
    const open = engine({ version, configuration: { [setting]: value } });
    const closed = JSON.stringify(templateOf(synthesize(engine({ version }), withoutSecrets)));
    expect(closed).toMatch(/PASSWORD.*-issued-certificate/);
    expect(() => synthesize(open)).toThrow(
      `is given a Secret, and '${setting}' is ${value}: nobody would be asked for the password`,
    );
    const template = templateOf(withScriptsInCommands(synthesize(open, withoutSecrets)));
    expect(JSON.stringify(templateOf(synthesize(open, withoutSecrets)))).not.toMatch(/PASSWORD|certificates/);
    expect(template.spec.containers[0].readinessProbe.exec.command[2]).toContain("\nadmin_user=''\n");
  });

  test('a setting that the image would ignore is refused', () => {
    for (const configuration of [{ processors: '4' }, { 'node.roles': '' }] as { [name: string]: string }[]) {
      expect(() => synthesize(engine({ version, configuration }))).toThrow(
        'the image ignores settings unless they have a value',
      );
    }
  });

  test('the heap is half of the memory limit, up to the limit for compressed pointers', () => {
    const heapOf = (gibibytes: number): string =>
      templateOf(synthesize(engine({ version }), { resources: { memory: { limit: Size.gibibytes(gibibytes) } } }))
        .spec.containers[0].env.find(({ name }: any) => name.endsWith('_JAVA_OPTS'))
        .value.replace(/ -D.*/, '');
    expect([heapOf(2), heapOf(128)]).toEqual(['-Xms1024m -Xmx1024m', '-Xms31744m -Xmx31744m']);
  });
});

test('Elasticsearch refuses settings with capital letters, which its image ignores, and OpenSearch accepts them', () => {
  const configuration = { 'node.attr.Rack': 'a' };
  expect(() => synthesize(Engine.elasticsearch({ version: '9.2.3', configuration }))).toThrow(
    'the image ignores settings unless they have a value, and a dot and no capital letter in their name',
  );
  expect(() => synthesize(Engine.opensearch({ version: '3.4.0', configuration }))).not.toThrow();
});

test('the caches of MySQL fit into its memory limit', () => {
  const argumentsOf = (limit: Size): string[] =>
    templateOf(synthesize(Engine.mysql({ version: '9.7' }), { resources: { memory: { limit } } })).spec.containers[0]
      .args;
  const sizes = (limit: Size): string[] =>
    argumentsOf(limit)
      .filter((each) => each.endsWith('M') && !each.includes('redo_log'))
      .map((each) => each.split('=')[1]);
  expect(sizes(Size.gibibytes(1))).toEqual(['128M', '128M', '64M']);
  expect(sizes(Size.gibibytes(16))).toEqual(['7765M', '728M', '1024M']);
  expect(() => argumentsOf(Size.mebibytes(1000))).toThrow('Write a limit of 1 GiB or more');
});
