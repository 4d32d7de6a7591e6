import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { Store } from '../../continuous/store';
import { BUCKET, storeBackup, toStore } from '../shared/stored-backup';
import { Credentials, DatabaseEngine, StatefulDatabaseProps, Zones, InitialData } from '../../../src';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { withRenewal } from '../shared/authority';
import { ask, backupsIn, deploy, expectKnownHistory, inOwnZones, runTask, stop } from '../shared/drill';
import { metrics } from '../shared/exporter';
import { renew } from '../shared/renewal';
import { backedUp, backupClaim, synthesized, fromFile } from '../shared/synthesized';
import { pattern, RESTORED_ALREADY } from '../../messages';

/** OpenSearch or Elasticsearch. */
interface Product {
  readonly engine: DatabaseEngine;
  readonly imageOf: (name: string) => Image;
  /** The administrator and the variable with the password, as `curl -u` takes them. */
  readonly login: string;
  /** Whether the stand-in has the module for data streams. */
  readonly hasDataStreams: boolean;
}

const [FIRST, RENEWED] = withRenewal(
  'DNS:*.search-headless, DNS:search-client, DNS:*.again-headless, DNS:again-client',
);
const PASSWORD = 'a "pass\\word" of $HOME';

/** Defines the tests of backups, certificates, zones and the exporter. */
export function testSearchOperation({ engine, imageOf, login, hasDataStreams }: Product): void {
  const synthesize = (props: Partial<StatefulDatabaseProps>): any[] =>
    synthesized({
      name: 'search',
      engine,
      replicas: 2,
      credentials: Credentials.fromSecretName('search'),
      tlsSecretName: 'certificate',
      resources: { memory: { limit: Size.gibibytes(1) } },
      ...props,
    });
  let cluster: Cluster;
  let objects: any[];

  const request = (pod: string, method: string, path: string, body?: object) =>
    ask(
      cluster,
      pod,
      `curl -ks --fail-with-body -u "${login}" -H 'Content-Type: application/json' -X ${method} ${body ? `-d '${JSON.stringify(body)}'` : ''} 'https://localhost:9200/${path}'`,
    );

  beforeAll(async () => {
    cluster = new Cluster({ imageOf, secrets: { search: { password: PASSWORD }, certificate: FIRST } });
    new Store(cluster);
    objects = inOwnZones(synthesize({ metrics: true, zones: Zones.fromPodLabel(), ...backedUp() }));
    await deploy(cluster, objects);
  });
  afterAll(() => cluster.end());

  test('servers know their zones, and place copies by them', async () => {
    expect(await request('search-0', 'GET', '_cat/nodeattrs?h=node,attr,value&s=node')).toMatch(
      /search-0 +zone +zone-of-search-0.*search-1 +zone +zone-of-search-1/s,
    );
    expect(await request('search-0', 'GET', '_nodes/_local/settings?flat_settings')).toMatch(
      /"cluster.routing.allocation.awareness.attributes":\[?"zone"/,
    );
  });

  test('a cluster without indices writes no backup', async () => {
    expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
    expect(backupsIn(cluster)).toEqual([]);
  });

  test('the exporter has its metrics, and can read no document', async () => {
    await request('search-0', 'PUT', 'secrets/_doc/1', { card: 4711 });
    for (const pod of ['search-0', 'search-1']) {
      await ask(
        cluster,
        pod,
        `${metrics(9114)} > /tmp/metrics && grep '^elasticsearch_cluster_health_number_of_nodes.* 2$' /tmp/metrics && grep ^elasticsearch_jvm_memory_used_bytes /tmp/metrics`,
      );
    }
    // The exporter's image has no curl, so the server's container tries its login.
    const exporter = await cluster.exec('search-0', 'metrics', ['sh', '-c', 'printf %s "$ES_USERNAME:$ES_PASSWORD"']);
    const server = cluster.pod('search-0').spec.containers[0].name;
    const curl = ['curl', '-ks', '-o', '/dev/null', '-w', '%{http_code}', '-u', exporter.stdout];
    const read = await cluster.exec('search-0', server, [...curl, 'https://localhost:9200/secrets/_doc/1']);
    expect(read.stdout).toBe('403');
  });

  test('servers take a renewed certificate without a restart', async () => {
    await renew(cluster, RENEWED, ['search-0', 'search-1'], [9200, 9300]);
    expect(['search-0', 'search-1'].map((pod) => cluster.pod(pod).restarts)).toEqual([0, 0]);
  });

  test('a server that starts is not ready before it has its copies', async () => {
    const limit = (value: string | null) =>
      request('search-0', 'PUT', '_cluster/settings', { persistent: { 'indices.recovery.max_bytes_per_sec': value } });
    await ask(
      cluster,
      'search-0',
      'printf \'{"text":"%s"}\' "$(head -c 300000 /dev/urandom | base64 -w 0)" > /tmp/large',
    );
    await request('search-0', 'PUT', 'large', { mappings: { enabled: false } });
    await ask(
      cluster,
      'search-0',
      `curl -ksf -u "${login}" -H 'Content-Type: application/json' -d @/tmp/large https://localhost:9200/large/_doc`,
    );
    await request('search-0', 'POST', 'large/_flush');
    await limit('8kb');
    // The third copy can only go to a third server.
    await request('search-0', 'PUT', 'large/_settings', { number_of_replicas: 2 });
    const set = objects.find(({ kind }) => kind === 'StatefulSet');
    cluster.apply([{ ...set, spec: { ...set.spec, replicas: 3 } }]);
    const isCopying = async () =>
      /INITIALIZING +search-2/.test(await request('search-0', 'GET', '_cat/shards/large?h=state,node'));
    await cluster.until('the new server copies the index', isCopying);
    await ask(cluster, 'search-2', `curl -ksf -u "${login}" https://localhost:9200/_cluster/health`);
    const [{ name, readinessProbe }] = set.spec.template.spec.containers;
    expect([(await cluster.exec('search-2', name, readinessProbe.exec.command)).status, await isCopying()]).toEqual([
      1,
      true,
    ]);
    await limit(null);
    await cluster.settled('search');
  });

  test('a backup is restored from an object store with its templates, and only to an empty cluster', async () => {
    const put = (path: string, body: object) => request('search-0', 'PUT', path, body);
    await put('_ingest/pipeline/tidy', { description: 'a ": b', processors: [] });
    await put('_component_template/sizes', { template: { mappings: { properties: { size: { type: 'short' } } } } });
    await put('_index_template/shop', { index_patterns: ['shop-*'], composed_of: ['sizes'] });
    await put('_template/old%25', { index_patterns: ['old-*'] });
    await put('shop-1', { settings: { number_of_shards: 3 }, aliases: { shop: {} } });
    for (let id = 0; id < 9; id++) await put(`shop-1/_doc/${id}`, { size: id });
    if (hasDataStreams) {
      await put('_index_template/events', { index_patterns: ['events'], data_stream: {} });
      await put('events/_create/1', { '@timestamp': '2026-01-02' });
    }
    expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
    const [file] = backupsIn(cluster);
    expectKnownHistory(cluster, file);

    const restoring = (name: string, initialData: InitialData) =>
      synthesize({
        name,
        replicas: 1,
        initialData,
      });
    writeFileSync(
      join(cluster.claim('backups'), 'cut.tar'),
      readFileSync(join(cluster.claim('backups'), file)).subarray(0, 20480),
    );
    expect(await runTask(cluster, restoring('search', fromFile('cut.tar')), 'restore')).toMatch(
      /^1: .*Refused \(backup-damaged\).*cut\.tar/s,
    );
    expect(await runTask(cluster, restoring('search', fromFile(file)), 'restore')).toMatch(
      /^1: .*Refused \(restore-target-has-data\)/s,
    );
    await storeBackup(cluster, synthesize({ backups: toStore(backupClaim()) }));
    await stop(cluster, objects);
    cluster.loseClaim('backups');

    const again = restoring('again', InitialData.fromBackups(BUCKET, { file, scratchClaim: backupClaim() }));
    await deploy(cluster, again);
    expect(await runTask(cluster, again, 'restore')).toBe(
      `0: Waiting for again-client.\nRestoring ${file}.\nRestored ${file}.`,
    );
    const get = async (path: string) => JSON.parse(await request('again-0', 'GET', path));
    expect(await get('shop/_count')).toMatchObject({ count: 9 });
    if (hasDataStreams) expect(await get('events/_count')).toMatchObject({ count: 1 });
    expect({ ...(await get('_ingest/pipeline/tidy')), ...(await get('_template/old%25')) }).toMatchObject({
      'tidy': { description: 'a ": b' },
      'old%': { index_patterns: ['old-*'] },
    });
    await request('again-0', 'PUT', 'shop-2');
    expect(await get('shop-2/_mapping')).toMatchObject({
      'shop-2': { mappings: { properties: { size: { type: 'short' } } } },
    });
    expect(await runTask(cluster, again, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);

    // As after a Job that was interrupted.
    await request('again-0', 'PUT', '_cluster/settings', { persistent: { 'cluster.metadata.restored': null } });
    expect(await runTask(cluster, again, 'restore')).toBe(`0: Waiting for again-client.\nRestored ${file}.`);
  });
}
