/** Goal: an option that needs another one names it at synthesis, and that remedy ends the warning. */
import { run } from './program';

const warningsOf = (engine: string, props = '', account = ''): string[] =>
  run(`new StatefulDatabase(chart, 'db', {
    engine: Engine.${engine}, replicas: 1, storage: Size.gibibytes(10), ${props}
  }).addDatabase('shop', { ${account} }).connect(new Deployment(chart, 'api', { containers: [{ image: 'api:1' }] }));`)
    .warnings;

const postgresql = (parameters = '', more = '') =>
  `postgresql({ version: '17', parameters: { ${parameters} }, ${more} })`;

test.each([
  ['attributes: [RoleAttribute.REPLICATION]', '', "wal_level: 'logical'"],
  ["extensions: ['pg_stat_statements', 'citext']", '', "shared_preload_libraries: 'pg_stat_statements'"],
  [
    "extensions: ['pg_cron']",
    "shared_preload_libraries: 'auto_explain'",
    "shared_preload_libraries: 'auto_explain,pg_cron'",
  ],
])('%s with { %s } needs %s', (account, written, needed) => {
  expect(warningsOf(postgresql(written), '', account)).toEqual([expect.stringContaining(`{ ${needed} }`)]);
  expect(warningsOf(postgresql(needed), '', account)).toEqual([]);
});

test.each([
  ['postgresql', '17', 'pgvector/pgvector:pg18', '18'],
  ['postgresql', '17', 'example.com/mirror/postgres:16.4', '16'],
  ['mysql', '8.4', 'mysql:9.7.1', '9.7'],
  ['mariadb', '11.8', 'mariadb:11.4', '11.4'],
  ['mongodb', '8.0', 'mongo:7.0', '7.0'],
  ['valkey', '9.1', 'valkey/valkey:8.1', '8'],
])('%s %s with the image %s needs the version %s', (engine, version, image, needed) => {
  const warnings = (written: string) => warningsOf(`${engine}({ version: '${written}' })`, `image: '${image}'`);
  expect(warnings(version)).toEqual([expect.stringContaining(`version: '${needed}'`)]);
  expect(warnings(needed)).toEqual([]);
});

test.each(['example.com/postgres:1.2.3', 'example.com/database:18', 'postgis/postgis:17-3.5', 'postgres:latest'])(
  'the tag of %s is not taken for another version',
  (image) => expect(warningsOf(postgresql(), `image: '${image}'`)).toEqual([]),
);

test.each([
  [postgresql("ssl: 'on'"), '', 'addCertificate()', "tlsSecretName: 'tls'"],
  [
    "mongodb({ version: '8.0', configuration: { 'net.tls.mode': 'requireTLS' } })",
    '',
    'addCertificate()',
    "tlsSecretName: 'tls'",
  ],
  ["valkey({ version: '9.1', configuration: { 'tls-port': '6379' } })", '', 'addCertificate()', "tlsSecretName: 'tls'"],
  ["valkey({ version: '9.1', configuration: { 'min-replicas-to-write': '2' } })", '', 'replicas: 3', 'replicas: 3'],
])('%s needs another property', (engine, props, advice, remedy) => {
  expect(warningsOf(engine, props)).toEqual([expect.stringContaining(advice)]);
  expect(warningsOf(engine, props + remedy)).toEqual([]);
});
