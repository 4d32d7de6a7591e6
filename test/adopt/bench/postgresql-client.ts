import { Client } from './release';
import { repeatWrites } from './writer';

const SETTINGS = [
  'max_connections',
  'work_mem',
  'client_min_messages',
  'server_encoding',
  'wal_level',
  'default_text_search_config',
  'TimeZone',
  'random_page_cost',
];

/**
 * An application with the passwords of the renderings. `auditor` is a role that the chart does not know.
 *
 * @param hosts the Service for writes, and then the others to read from
 */
export function postgresqlClient(hosts: readonly string[], user = 'shop', certificates?: string): Client {
  const tls = certificates ? ' sslmode=verify-full sslrootcert=/certificates/ca.crt' : '';
  const sql = (role: string, statements: string, host = hosts[0], password = `${role}-pass`): string =>
    `timeout 10 psql -XAtq -v ON_ERROR_STOP=1 'host=${host} dbname=${user} user=${role} password=${password} connect_timeout=2${tls}' -c "${statements}"`;
  return {
    image: 'postgres:17',
    certificates,
    prepare: [
      // The remedy that check.sh names for the MD5 passwords of releases before 14.
      sql(
        'postgres',
        `SET password_encryption = 'scram-sha-256'; CREATE ROLE auditor LOGIN PASSWORD 'auditor-pass';
        ALTER ROLE ${user} PASSWORD '${user}-pass'; CREATE EXTENSION pg_trgm`,
      ),
      `${sql('postgres', 'ALTER SYSTEM SET random_page_cost = 1.5')} -c 'SELECT pg_reload_conf()'`,
      sql(
        user,
        `CREATE TABLE written (number int PRIMARY KEY); CREATE TABLE names (name text PRIMARY KEY);
        INSERT INTO names VALUES ('Ärger'), ('zebra'), ('Apfel'); GRANT SELECT ON written, names TO auditor`,
      ),
    ].join('\n'),
    writer: repeatWrites(`${sql(user, 'INSERT INTO written VALUES ($number) ON CONFLICT DO NOTHING')} 2> /dev/null`, 1),
    readers: hosts.map((host) => sql('auditor', 'SELECT number FROM written', host)),
    facts: hosts
      .flatMap((host) => [
        sql(
          'postgres',
          "SELECT rolpassword FROM pg_authid WHERE rolname IN ('auditor', 'shop') ORDER BY rolname",
          host,
        ),
        sql('postgres', `SELECT ${SETTINGS.map((name) => `current_setting('${name}')`).join(', ')}`, hosts[0]),
        sql('auditor', "SELECT name, similarity(name, 'Apfelbaum') > 0 FROM names ORDER BY name", host),
        sql('auditor', "SELECT has_schema_privilege('public', 'CREATE')", host),
        // An unused slot would fill the volume.
        `test "$(${sql('postgres', 'SELECT count(*) FROM pg_replication_slots WHERE NOT active', hosts[0])})" = 0`,
        `if ${sql('postgres', 'SELECT', host, 'wrong')} 2> /dev/null; then exit 1; fi`,
      ])
      .join('\n'),
  };
}
