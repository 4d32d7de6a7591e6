import { Size, Testing } from 'cdk8s';
import {
  ClickhouseOptions,
  Credentials,
  Engine,
  StatefulDatabase,
  StatefulDatabaseProps,
  StatefulWorkload,
} from '../../../src';
import { settingsFile } from '../../../src/constructs/engines/clickhouse/configuration';
import { warningsOf } from '../../constructs/warnings';

/** Tests the configuration files without a server: each server gets its own part, and all agree on the voters. */
function filesOf(
  props: Partial<StatefulDatabaseProps> = {},
  options: Partial<ClickhouseOptions> = {},
): { readonly [name: string]: any } {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', {
    engine: Engine.clickhouse({ version: '25.8', ...options }),
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  const files = Testing.synth(chart)
    .filter(({ kind }) => kind === 'ConfigMap')
    .flatMap(({ data }) => Object.entries<string>(data))
    .filter(([name]) => name.endsWith('.xml'));
  return Object.fromEntries(files.map(([name, text]) => [name, parse(text).clickhouse]));
}

type Element = string | { [name: string]: Element | Element[] };

/**
 * Parses XML. An element becomes a field, repeated elements become an array, and attributes become fields that start
 * with @.
 */
function parse(text: string): any {
  const open: { readonly name: string; readonly content: { [name: string]: any }; text: string }[] = [
    { name: '', content: {}, text: '' },
  ];
  const close = (name: string) => {
    const { name: opened, content, text: inner } = open.pop()!;
    expect(name).toBe(opened);
    const parent = open.at(-1)!.content;
    const value: Element =
      Object.keys(content).length > 0 ? content : inner.replace(/&lt;/g, '<').replace(/&amp;/g, '&');
    parent[name] = name in parent ? [parent[name], value].flat() : value;
  };
  const tokens = text.replace(/<!--[^]*?-->/g, '').matchAll(/<(\/?)([\w-]+)((?: [\w-]+="[^"<&]*")*)(\/?)>([^<]*)/g);
  let length = 0;
  for (const [token, isEnd, name, attributes, isEmpty, inner] of tokens) {
    length += token.length;
    if (isEnd) close(name);
    else
      open.push({
        name,
        content: Object.fromEntries(
          [...attributes.matchAll(/([\w-]+)="(.*?)"/g)].map(([, key, value]) => [`@${key}`, value]),
        ),
        text: inner,
      });
    if (isEmpty) close(name);
  }
  // All elements are closed, and the tokens cover the whole text.
  expect([open.length, length]).toEqual([1, text.replace(/<!--[^]*?-->/g, '').length]);
  return open[0].content;
}

test('with five servers, all have the tables and the first three vote', () => {
  const files = filesOf({ replicas: 5 });
  const servers = [0, 1, 2, 3, 4].map((ordinal) => files[`db-${ordinal}.xml`]);
  for (const {
    remote_servers: { db },
  } of servers) {
    expect(db.shard.replica).toEqual(
      [0, 1, 2, 3, 4].map((ordinal) => ({ host: `db-${ordinal}.db-headless`, port: '9441', secure: '1' })),
    );
  }
  expect(servers.map(({ keeper_server: keeper }) => keeper?.server_id)).toEqual(['1', '2', '3', undefined, undefined]);
  const voters = [0, 1, 2].map((ordinal) => ({
    id: String(ordinal + 1),
    hostname: `db-${ordinal}.db-headless`,
    port: '9234',
  }));
  for (const { keeper_server: keeper } of servers.slice(0, 3)) expect(keeper.raft_configuration.server).toEqual(voters);
  expect(files['server.xml'].zookeeper.node).toEqual(
    voters.map(({ hostname }) => ({ host: hostname, port: '9181', secure: '1' })),
  );
});

test('Keeper starts with a new folder when one server becomes three, so that empty servers cannot outvote the old one', () => {
  const folderOf = (replicas: number) => filesOf({ replicas })['db-0.xml'].keeper_server.log_storage_path;
  expect([1, 3, 5].map(folderOf)).toEqual([1, 3, 3].map((count) => `/var/lib/clickhouse/keeper-of-${count}/log`));
});

test('nested settings are rendered, and the server uses at most 75% of its memory limit', () => {
  const files = filesOf(
    { resources: { memory: { limit: Size.gibibytes(4) } } },
    {
      configuration: {
        'merge_tree.max_parts_in_total': '7000',
        'merge_tree.parts_to_throw_insert': '600',
        'display_name': 'a < b & c',
      },
    },
  );
  expect(files['settings.xml']).toMatchObject({
    merge_tree: { max_parts_in_total: '7000', parts_to_throw_insert: '600' },
    display_name: 'a < b & c',
  });
  expect(files['server.xml'].max_server_memory_usage).toBe(String(3 * 1024 ** 3));
});

test('with certificates, all connections are encrypted, also between servers and to Keeper', () => {
  const {
    'server.xml': server,
    'db-0.xml': {
      remote_servers: { db: cluster },
      keeper_server: keeper,
    },
  } = filesOf({ tlsSecretName: 'certificate' });
  // Ports that the image's own configuration opens:
  // https://github.com/ClickHouse/ClickHouse/blob/master/programs/server/config.xml
  for (const port of ['tcp_port', 'http_port', 'interserver_http_port', 'mysql_port', 'postgresql_port'])
    expect(server[port]).toEqual({ '@remove': 'remove' });
  expect(server).toMatchObject({
    tcp_port_secure: '9441',
    interserver_https_port: '9010',
    interserver_https_host: { '@from_env': 'POD_HOST' },
  });
  for (const replica of cluster.shard.replica)
    expect(replica).toMatchObject({ port: server.tcp_port_secure, secure: '1' });
  for (const node of server.zookeeper.node) expect(node).toMatchObject({ port: keeper.tcp_port_secure, secure: '1' });
  expect([keeper.tcp_port, keeper.raft_configuration.secure]).toEqual([undefined, 'true']);
});

test('with certificates, Keeper and the ports between servers ask for one of the authority, and those for clients do not', () => {
  const { openSSL, protocols } = filesOf({ tlsSecretName: 'certificate' })['server.xml'];
  const own = { certificateFile: '/certificates/tls.crt', privateKeyFile: '/certificates/tls.key' };
  expect(openSSL).toEqual({
    server: { ...own, caConfig: '/certificates/ca.crt', loadDefaultCAFile: 'false', verificationMode: 'strict' },
    client: { ...own, caConfig: '/certificates/ca.crt' },
  });
  // A layer has its own verificationMode only if it names both files.
  const layers = Object.values<any>(protocols).filter(({ port }) => port);
  expect(layers).toMatchObject(
    ['9440', '8443'].map((port) => ({ ...own, port, type: 'tls', verificationMode: 'none' })),
  );
  expect(layers.map(({ impl }) => protocols[impl].type)).toEqual(['tcp', 'http']);
});

describe('configuration', () => {
  const settingsOf = (configuration: { [name: string]: string }) => filesOf({}, { configuration })['settings.xml'];

  test('writes attributes, also beside a value or other elements', () => {
    const configuration = {
      'trace_log.@remove': '1',
      'query_log.@replace': 'a"<b',
      'query_log.ttl': 'x',
      'query_log.ttl.@optional': '1',
    };
    expect(settingsFile(new StatefulWorkload(Testing.chart(), 'db'), configuration).split('\n').slice(1, -2)).toEqual([
      '<trace_log remove="1"></trace_log>',
      '<query_log replace="a&#34;&lt;b"><ttl optional="1">x</ttl></query_log>',
    ]);
  });

  test.each([
    [{ 'a b<': '1' }, "a setting is called 'a b<'"],
    [{ 'a..b': '1' }, "a setting is called 'a..b'"],
    [{ '@remove': '1' }, "a setting is called '@remove'"],
    [{ 'a.@b.c': '1' }, "a setting is called 'a.@b.c'"],
    [{ 'a': '1', 'a.b': '2' }, 'there are the settings a and a.b'],
  ])('warns of %j', (configuration, message) => {
    expect(warningsOf(() => settingsFile(new StatefulWorkload(Testing.chart(), 'db'), configuration))).toContain(
      message,
    );
  });

  test('refuses a control character', () =>
    expect(() => settingsOf({ a: '\0' })).toThrow('the setting a has a control character'));
});
