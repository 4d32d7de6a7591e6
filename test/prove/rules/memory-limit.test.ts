import { env, one, saidBy, withFile } from './server';

const said = saidBy('hygiene/memory-limit');
const limited = (image: string, memory: string, more: string, parts = {}) =>
  said(image, { container: `resources: {limits: {memory: ${memory}}}, ${more}`, ...parts });

it.each([
  ['elasticsearch:8.15.0', '2Gi', env({ ES_JAVA_OPTS: '-Xms2g -Xmx2g' }), '(-Xmx2g) may take 100%'],
  ['registry.example/app:1', '1G', 'command: [java, -Xmx256m, -Xmx900M, -jar, app.jar]', '(-Xmx900M) may take 94%'],
  ['registry.example/app:1', '1Gi', env({ JAVA_TOOL_OPTIONS: '-XX:MaxRAMPercentage=95.0' }), '95%'],
  ['apache/kafka:4.1.0', '1Gi', '', 'the default of KAFKA_HEAP_OPTS'],
  ['cassandra:5.0', '4Gi', env({ MAX_HEAP_SIZE: '4096M' }), 'MAX_HEAP_SIZE=4096M'],
  ['postgres:17', '1Gi', 'args: [-c, shared_buffers=262144]', '200%'],
  ['mysql:8.4', '2Gi', 'args: [--innodb-buffer-pool-size=2G]', '100%'],
  ['mongo:8.0', '2Gi', 'args: [--wiredTigerCacheSizeGB, "1.9"]', '95%'],
  ['redis:7.4', '512Mi', 'args: [--maxmemory, 512mb]', '100%'],
  [
    'neo4j:5.23.0',
    '4Gi',
    env({ NEO4J_server_memory_heap_max__size: '2G', NEO4J_server_memory_pagecache_size: '2G' }),
    '100%',
  ],
])('reports %s with a limit of %s and %s', (image, memory, more, words) =>
  expect(limited(image, memory, more)).toEqual(one('warning', words)),
);

it.each([
  ['elasticsearch:8.15.0', '4Gi', env({ ES_JAVA_OPTS: '-Xms3g -Xmx3g' })],
  ['registry.example/app:1', '1Gi', env({ JAVA_OPTS: '-XX:MaxRAMPercentage=80' })],
  ['registry.example/app:1', '32Gi', env({ JAVA_OPTS: '-Xmx28g' })],
  ['apache/kafka:4.1.0', '1Gi', env({ KAFKA_HEAP_OPTS: '-Xmx512m' })],
  ['apache/kafka:4.1.0', '1Gi', 'envFrom: [{configMapRef: {name: elsewhere}}]'],
  ['registry.example/our-kafka:4.1.0', '1Gi', ''],
  ['mysql:8.4', '10Gi', 'args: [--innodb-buffer-pool-size=8G]'],
  ['cockroachdb/cockroach:v24.3.1', '1Gi', 'args: [start, --cache=25%, --max-sql-memory=.25]'],
])('accepts %s with a limit of %s and %s', (image, memory, more) => expect(limited(image, memory, more)).toEqual([]));

it('reads mounted files, without their comments', () => {
  expect(limited('postgres:17', '1Gi', '', withFile('/etc/pg', 'a.conf', "shared_buffers = '1GB' # all"))).toHaveLength(
    1,
  );
  expect(limited('elasticsearch:8.15.0', '1Gi', '', withFile('/etc/es', 'jvm.options', '-Xmx1g'))).toHaveLength(1);
  expect(limited('elasticsearch:8.15.0', '1Gi', '', withFile('/etc/es', 'jvm.options', '## -Xmx4g'))).toEqual([]);
});

it('accepts any heap without a limit', () =>
  expect(said('a:1', { container: env({ JAVA_OPTS: '-Xmx64g' }) })).toEqual([]));
