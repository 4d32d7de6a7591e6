import { execFileSync } from 'node:child_process';
import { Size, Testing } from 'cdk8s';
import { DatabaseEngine, SearchOptions, StatefulDatabase } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { Image } from '../../nodes/image';
import { pause } from '../../nodes/processes';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

/** Method, path and body of an HTTP request, as in the documentation of the engine. */
type Request = readonly ['GET' | 'POST' | 'PUT' | 'DELETE', string, object?];

/** OpenSearch or Elasticsearch, with their differences. */
export interface Product {
  readonly name: string;
  readonly engine: (options: SearchOptions) => DatabaseEngine;
  readonly version: string;
  readonly imageOf: (name: string) => Image;
  /** Name of the administrator. */
  readonly user: string;
  /** Environment variable with the administrator's password. */
  readonly variable: string;
  /** Settings that allow access without a login. */
  readonly open: { readonly [setting: string]: string };
  /** API path that returns the name of the leader. */
  readonly leader: string;
  readonly changePassword: (from: string, to: string) => Request;
  /** Whether a server that was alone always gives the others their copies back when they return. */
  readonly givesCopiesBack: boolean;
  /** The indices of a snapshot that another cluster can restore. */
  readonly restored: string;
}

const PASSWORD = 'a "pass\\word" of $HOME';
const [FIRST, CHANGED] = ['The 1st "pass\\word" of an $application.', 'Thirty letters, one of them a 7.'];
const NODES = /^elasticsearch_cluster_health_number_of_nodes\{cluster="search"\} 3$/m;
const SNAPSHOTS = 'snapshots';

/** Synthesizes a database with a shared volume for snapshots. */
function synthesize(product: Product, replicas: number, options: Partial<SearchOptions> = {}, isOpen = false): any[] {
  const chart = Testing.chart();
  const databases = isOpen
    ? []
    : [
        { name: 'shop', user: 'clerk', credentialsSecretName: 'application' },
        { name: 'shopping', credentialsSecretName: 'application' },
      ];
  const database = new StatefulDatabase(chart, 'search', {
    name: 'search',
    engine: product.engine({
      version: product.version,
      databases,
      ...options,
      configuration: { 'path.repo': `/${SNAPSHOTS}`, ...(isOpen ? product.open : {}) },
    }),
    replicas,
    storage: Size.gibibytes(1),
    metrics: true,
    resources: { memory: { limit: Size.gibibytes(1) } },
    ...(isOpen ? {} : { credentialsSecretName: 'search', tlsSecretName: 'certificate' }),
  });
  const claim = kplus.PersistentVolumeClaim.fromClaimName(chart, 'Claim', SNAPSHOTS);
  const [server] = database.workload.containers;
  server.mount(`/${SNAPSHOTS}`, kplus.Volume.fromPersistentVolumeClaim(chart, 'Volume', claim, { name: SNAPSHOTS }));
  if (!isOpen) {
    const containers = [
      {
        name: 'application',
        image: server.image,
        command: ['sleep', 'infinity'],
        envVariables: database.clientEnvironment('shop'),
      },
    ];
    new kplus.Pod(chart, 'application', { metadata: { name: 'application' }, containers });
  }
  return Testing.synth(chart);
}

/**
 * Defines the tests that OpenSearch and Elasticsearch have in common.
 *
 * @returns a function that requests a page with a login, and returns the HTTP status
 */
export function testSearchEngine(product: Product): (login: string) => Promise<string> {
  const { name, version, user, variable } = product;
  const curl = (login: string, [method, path, body]: Request, options = '-f') =>
    `curl -ks ${options} -m 30 ${login} -H 'Content-Type: application/json' -X ${method} ${body ? `-d '${JSON.stringify(body)}'` : ''}` +
    ` '${login ? 'https' : 'http'}://localhost:9200/${path}'`;
  /** A request as the administrator. */
  const request = (...given: Request) => curl(`-u "${user}:$${variable}"`, given);
  const found = async (given: Trial, ordinal: number, ask: (...given: Request) => string): Promise<string[]> => {
    const answer = await given.ask(
      ordinal,
      `${ask('POST', 'written/_refresh')} > /dev/null; ${ask('GET', 'written/_search?size=100000&filter_path=hits.hits._id')}`,
    );
    return JSON.parse(answer).hits.hits.map(({ _id }: { _id: string }) => _id);
  };

  const subject: Subject = {
    server: `${name} ${version}`,
    set: 'search',
    imageOf: product.imageOf,
    secrets: {
      search: { password: PASSWORD },
      application: { password: FIRST },
      certificate: authority('DNS:*.search-headless, DNS:search-client'),
    },
    synthesize: (replicas) => synthesize(product, replicas),
    // The default limit of search results is lower than the number of writes.
    prepare: async (given) => {
      await given.ask(
        0,
        request('PUT', '_index_template/written', {
          index_patterns: ['written'],
          template: { settings: { max_result_window: 100000 } },
        }),
      );
    },
    writer: `printf %s "$CA" > /tmp/ca.crt
      ${repeatWrites(`curl -sf -m 5 --cacert /tmp/ca.crt -u "${user}:$PASSWORD" -H "Content-Type: application/json" -X PUT -d "{}" "https://search-client:9200/written/_doc/$number" > /dev/null`)}`,
    environment: [
      { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'search', key: 'password' } } },
      { name: 'CA', valueFrom: { secretKeyRef: { name: 'certificate', key: 'ca.crt' } } },
    ],
    read: (given, ordinal) => found(given, ordinal, request),
    leader: (given) => given.ask(0, request('GET', `${product.leader}?h=node`)),
  };

  let trial: Trial;
  beforeAll(() => {
    trial = new Trial(subject);
  });
  afterAll(() => trial.end());

  testCommonFailures(() => trial);

  const formed = (replicas: number): any[] => synthesize(product, replicas, { isFormed: true });

  test('servers can be added with the steps in the documentation, without a restart of the others', async () => {
    await trial.survives(
      '3 to 5 servers',
      async () => {
        const before = [0, 1, 2].map((ordinal) => trial.cluster.pod(`search-${ordinal}`));
        await trial.deploy(5, formed(5));
        expect([0, 1, 2].map((ordinal) => trial.cluster.pod(`search-${ordinal}`))).toEqual(before);
      },
      5,
    );
  });

  test('servers can be removed with the steps in the documentation, after their data has moved', async () => {
    await trial.survives('5 to 3 servers', async () => {
      const exclude = (names: string | null) =>
        request('PUT', '_cluster/settings', { persistent: { 'cluster.routing.allocation.exclude._name': names } });
      await trial.ask(0, exclude('search-3,search-4'));
      await trial.ask(0, request('POST', '_cluster/voting_config_exclusions?node_names=search-3,search-4'));
      await trial.ask(0, `shards=$(${request('GET', '_cat/shards')}) && ! echo "$shards" | grep 'search-[34]'`);
      await trial.deploy(3, formed(3));
      for (const ordinal of [3, 4]) trial.cluster.loseClaim(`data-search-${ordinal}`);
      await trial.ask(0, exclude(null));
      await trial.ask(0, request('DELETE', '_cluster/voting_config_exclusions'));
    });
  });

  test('a server that lost its volume gets its data from the others', async () => {
    await trial.survives('a lost volume', async () => {
      await trial.cluster.delete('search-1', 0);
      trial.cluster.loseClaim('data-search-1');
      await trial.cluster.settled('search');
    });
  });

  (product.givesCopiesBack ? test : test.skip)(
    'a server without its peers stays ready and can be read (skipped if the peers might never get their copies back)',
    async () => {
      await trial.survives('two of three are away', async () => {
        const left = (await trial.ask(0, request('GET', 'written/_search_shards?filter_path=nodes.*.name'))).match(
          /search-\d/,
        )![0];
        const ask = (path: string) => trial.ask(Number(left.at(-1)), request('GET', path));
        const recreated = Promise.all(
          [0, 1, 2]
            .map((ordinal) => `search-${ordinal}`)
            .filter((pod) => pod !== left)
            .map((pod) => trial.cluster.delete(pod, 0, 60)),
        );
        await trial.cluster.until(
          'nobody leads',
          async () => !/"master_node":"/.test(await ask('_cluster/state/master_node?local=true')),
        );
        // Longer than the readiness probe takes to fail.
        await pause(20);
        expect(JSON.parse(await ask('written/_count')).count).toBeGreaterThan(0);
        expect(trial.cluster.pod(left).ready).toBe(true);
        await recreated;
        await trial.cluster.settled('search');
      });
    },
  );

  test('the exporter counts the servers', async () => {
    expect(await trial.ask(0, metrics(9114))).toMatch(NODES);
  });

  const answerTo = (login: string, path = '_cat/nodes', method: 'GET' | 'POST' = 'GET') =>
    trial.ask(
      0,
      curl(`-u '${login}'`, [method, path, method === 'POST' ? {} : undefined], "-o /dev/null -w '%{http_code}'"),
    );

  test('an application has its own user, who can use only its indices', async () => {
    const prefix = name.toUpperCase();
    const statusOfWrite = async (index: string, password = `$${prefix}_PASSWORD`): Promise<string> => {
      const command = `curl -ks -o /dev/null -w '%{http_code}' -u "$${prefix}_USERNAME:${password}" -H 'Content-Type: application/json' -d '{}' "$${prefix}_URL/${index}/_doc"`;
      return (await trial.cluster.exec('application', 'application', ['sh', '-c', command])).stdout;
    };
    const own = `$${prefix}_INDEX`;
    await trial.cluster.until('the application has its user', async () => (await statusOfWrite(own)) === '201');
    expect([
      await statusOfWrite(`${own}-2026`),
      await statusOfWrite('shopping'),
      await statusOfWrite('written'),
      await statusOfWrite(own, 'guessed'),
    ]).toEqual(['201', '403', '403', '401']);
    // A server becomes ready only after it has loaded its users.
    await trial.loseAll();
    expect(await statusOfWrite(own)).toBe('201');
    trial.cluster.setSecret('application', { password: CHANGED });
    await trial.cluster.delete('search-0');
    await trial.cluster.settled('search');
    await trial.cluster.until(
      'the application has its new password',
      async () => (await statusOfWrite(own, CHANGED)) === '201',
    );
  });

  test('with security turned off, everybody can read and write, and restore a snapshot of another cluster', async () => {
    const repository: Request = ['PUT', '_snapshot/backups', { type: 'fs', settings: { location: `/${SNAPSHOTS}` } }];
    await trial.ask(0, request(...repository));
    const written = (await found(trial, 0, request)).length;
    expect(
      JSON.parse(await trial.ask(0, request('PUT', '_snapshot/backups/first?wait_for_completion=true'))),
    ).toMatchObject({ snapshot: { state: 'SUCCESS' } });
    await withNewTrial(subject, synthesize(product, 3, {}, true), async (other) => {
      const ask = (...given: Request) => curl('', given);
      expect(await other.ask(0, ask('PUT', 'anonymous/_doc/1', {}))).toContain('"result":"created"');
      expect(await other.ask(0, metrics(9114))).toMatch(NODES);
      const [from, to] = [trial, other].map(({ cluster }) => cluster.claim(SNAPSHOTS));
      execFileSync('cp', ['-a', `${from}/.`, to]);
      await other.ask(0, ask(...repository));
      await other.ask(
        0,
        ask('POST', '_snapshot/backups/first/_restore?wait_for_completion=true', { indices: product.restored }),
      );
      expect((await found(other, 1, ask)).length).toBeGreaterThanOrEqual(written);
    });
  });

  test('a new password does not make a server unready', async () => {
    expect(await answerTo(`${user}:${PASSWORD}`)).toBe('200');
    const password = 'Another one, of 30 letters.';
    await trial.ask(0, request(...product.changePassword(PASSWORD, password)));
    await trial.cluster.until(
      'the server asks for the new password',
      async () => (await answerTo(`${user}:${PASSWORD}`)) === '401',
    );
    expect(await answerTo(`${user}:${password}`)).toBe('200');
    await trial.cluster.delete('search-2');
    await trial.cluster.settled('search');
  });

  return answerTo;
}
