/** See shared/revocations.ts. postgresql/grants.suite.ts has the further cases of PostgreSQL. */
import { CASSANDRA } from './cassandra/target';
import { ELASTICSEARCH } from './elasticsearch/target';
import { KAFKA } from './kafka/target';
import { MARIADB } from './mariadb/target';
import { MONGODB } from './mongodb/target';
import { MYSQL } from './mysql/target';
import { OPENSEARCH } from './opensearch/target';
import { POSTGRESQL } from './postgresql/target';
import { RABBITMQ } from './rabbitmq/target';
import { ONE_SERVER, PASSWORD, testRevocations, testRevocationsAtStart, withRoles } from './shared/revocations';
import { outputOf, withDatabase } from './shared/steps';
import { valkeyCommand } from './valkey/sentinel';
import { VALKEY } from './valkey/target';
import { Access, Credentials } from '../../src';
import { ACCOUNTS_APPLIED, APPLICATIONS_APPLIED, PASSWORD_APPLIED, pattern } from '../messages';

describe('PostgreSQL', () => {
  const sql = (text: string): string => `psql -XAtq -U postgres my_shop -c "${text}"`;
  const tables = 'SET ROLE my_shop; CREATE TABLE IF NOT EXISTS cards (); CREATE TABLE IF NOT EXISTS items ()';
  testRevocations({
    target: POSTGRESQL,
    revoke: sql('REVOKE ALL ON cards FROM clerk'),
    privileges: (user) =>
      sql(
        `${tables}; SELECT t FROM unnest('{cards,items}'::text[]) t WHERE has_table_privilege('${user}', t, 'SELECT')`,
      ),
    revoked: /cards/,
    applied: 'sh /etc/postgresql-configuration/accounts.sh once',
  });
});

describe.each([
  { target: MYSQL, to: 'TO' },
  { target: MARIADB, to: 'FOR' },
])('$target.descriptor.title', ({ to, target }) => {
  const sql = (text: string): string => `${target.descriptor.name} -NBr my_shop <<'END'\n${text}\nEND`;
  const defaultRoles = (user: string): string =>
    to === 'TO' ? `SELECT default_role_user FROM mysql.default_roles WHERE user = '${user}'` : '';
  testRevocations({
    target,
    revoke: sql(`CREATE TABLE items (id int PRIMARY KEY); REVOKE SELECT, DELETE ON \`my\\_shop\`.* FROM clerk;
      GRANT SELECT (id) ON items TO clerk; CREATE ROLE staff; GRANT staff TO clerk; SET DEFAULT ROLE staff ${to} clerk`),
    privileges: (user) => `{ ${sql(`SHOW GRANTS FOR ${user}; ${defaultRoles(user)}`)}\n} | grep -v USAGE`,
    revoked: /DELETE|ALL PRIVILEGES/,
    applied: pattern`${ACCOUNTS_APPLIED}`,
  });
});

describe('MongoDB', () => {
  const shell = (code: string): string => `HOME=/tmp mongosh --quiet -u root -p "$PASSWORD" admin --eval '${code}'`;
  testRevocations({
    target: MONGODB,
    revoke: shell(`db.getSiblingDB("my_shop").items.insertOne({});
      const privileges = [{ resource: { db: "my_shop", collection: "items" }, actions: ["find"] }];
      db.createRole({ role: "items", privileges, roles: [] });
      db.updateUser("clerk", { roles: ["items"] })`),
    privileges: (user) => shell(`db.getUser("${user}").roles`),
    revoked: /readWrite/,
    applied: pattern`${ACCOUNTS_APPLIED}`,
  });
});

describe('Valkey', () => {
  test('a running server gives nothing back for another role or password, and follows a change of access', () =>
    withDatabase(VALKEY, { ...ONE_SERVER, ...withRoles() }, async (database) => {
      const mayDelete = async () => (await database.ask(0, valkeyCommand('acl dryrun clerk del a'))) === 'OK';
      const write = async () =>
        outputOf(await database.run(0, `REDISCLI_AUTH=${PASSWORD} valkey-cli --user clerk set a 1`));
      expect(await mayDelete()).toBe(true);
      await database.ask(0, valkeyCommand('acl setuser clerk -del'));
      const credentials = Credentials.fromSecretName('login');
      await database.deploy(withRoles({ credentials }, 'porter'));
      expect([await mayDelete(), await write()]).toEqual([false, 'OK']);
      await database.deploy(withRoles({ credentials, access: Access.READ_ONLY }, 'last'));
      expect(await write()).toContain('NOPERM');
    }));
});

describe('Cassandra', () => {
  const cql = (text: string): string => `cqlsh -u cassandra -p "$PASSWORD" 127.0.0.1 -e '${text}'`;
  testRevocationsAtStart(
    {
      target: CASSANDRA,
      revoke: cql('REVOKE MODIFY ON KEYSPACE my_shop FROM clerk'),
      privileges: (user) => cql(`LIST ALL PERMISSIONS OF ${user}`),
      revoked: /MODIFY/,
      applied: pattern`${APPLICATIONS_APPLIED}`,
    },
    (password) => `cqlsh -u clerk -p ${password} 127.0.0.1 -e exit`,
  );
});

describe('Kafka', () => {
  const tool = (name: string, login = 'admin'): string =>
    `KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-${name}.sh --bootstrap-server "$POD_HOST:9092" --command-config /tmp/${login}.properties`;
  testRevocationsAtStart(
    {
      target: KAFKA,
      revoke: `${tool('acls')} --remove --force --topic my_shop. --resource-pattern-type prefixed`,
      privileges: (user) => `${tool('acls')} --list --principal User:${user}`,
      revoked: /TOPIC/,
      applied: pattern`clerk ${PASSWORD_APPLIED}`,
    },
    (password) =>
      `sed 's/"admin"/"clerk"/; s/'"$PASSWORD"'/${password}/' /tmp/admin.properties > /tmp/clerk.properties
      ${tool('topics', 'clerk')} --list`,
  );
});

describe('RabbitMQ', () => {
  const control = 'rabbitmqctl --silent';
  testRevocationsAtStart(
    {
      target: RABBITMQ,
      revoke: `${control} set_permissions -p my_shop clerk '' '' orders`,
      privileges: (user) => `${control} list_user_permissions ${user}`,
      revoked: /\.\*/,
      applied: pattern`${APPLICATIONS_APPLIED}`,
    },
    (password) => `${control} authenticate_user clerk ${password}`,
  );
});

describe.each([
  {
    target: OPENSEARCH,
    admin: 'admin:$OPENSEARCH_INITIAL_ADMIN_PASSWORD',
    roles: '_plugins/_security/api/roles',
    users: '_plugins/_security/api/internalusers',
    role: { cluster_permissions: ['cluster_monitor'] },
    user: { opendistro_security_roles: ['application-clerk', 'application-keeper'] },
  },
  {
    target: ELASTICSEARCH,
    admin: 'elastic:$ELASTIC_PASSWORD',
    roles: '_security/role',
    users: '_security/user',
    role: { cluster: ['monitor'] },
    user: { roles: ['application-clerk', 'application-keeper'] },
  },
])('$target.descriptor.title', ({ admin, roles, users, role, user, target }) => {
  const get = (path: string, login = admin): string =>
    `curl -ksS --fail-with-body -u "${login}" https://localhost:9200/${path}`;
  const put = (path: string, body: object): string =>
    `${get(path)} -X PUT -H 'Content-Type: application/json' -d '${JSON.stringify(body)}'`;
  testRevocationsAtStart(
    {
      target,
      revoke: `${put(`${roles}/application-clerk`, role)}; ${put(`${users}/clerk`, user)}`,
      privileges: (name) => `${get(`${roles}/application-${name}`)}; ${get(`${users}/${name}`)}`,
      revoked: /my_shop/,
      applied: pattern`clerk ${PASSWORD_APPLIED}`,
    },
    (password) => get('_cluster/health', `clerk:${password}`),
  );
});
