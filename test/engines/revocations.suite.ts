/** See shared/revocations.ts. postgresql/grants.suite.ts has the further cases of PostgreSQL. */
import { cassandra } from './cassandra/descriptor';
import { cassandraImage } from './cassandra/images';
import { elasticsearch } from './elasticsearch/descriptor';
import { elasticsearchImage } from './elasticsearch/images';
import { kafka } from './kafka/descriptor';
import { kafkaImage } from './kafka/images';
import { mariadb } from './mariadb/descriptor';
import { mariadbImage } from './mariadb/images';
import { mongodb } from './mongodb/descriptor';
import { mongodbImage } from './mongodb/images';
import { mysql } from './mysql/descriptor';
import { mysqlImage } from './mysql/images';
import { opensearch } from './opensearch/descriptor';
import { opensearchImage } from './opensearch/images';
import { postgresql } from './postgresql/descriptor';
import { postgresqlImage } from './postgresql/images';
import { rabbitmq } from './rabbitmq/descriptor';
import { rabbitmqImage } from './rabbitmq/images';
import { PASSWORD, RevocationTrial, testRevocations, testRevocationsAtStart, withRoles } from './shared/revocations';
import { valkey } from './valkey/descriptor';
import { valkeyImage } from './valkey/images';
import { Access, Credentials } from '../../src';

describe('PostgreSQL', () => {
  const sql = (text: string): string => `psql -XAtq -U postgres my_shop -c "${text}"`;
  const tables = 'SET ROLE my_shop; CREATE TABLE IF NOT EXISTS cards (); CREATE TABLE IF NOT EXISTS items ()';
  testRevocations({
    descriptor: postgresql,
    imageOf: postgresqlImage,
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
  { descriptor: mysql, imageOf: mysqlImage, options: { version: '8.4' }, to: 'TO' },
  { descriptor: mariadb, imageOf: mariadbImage, to: 'FOR' },
])('$descriptor.title', ({ to, ...subject }) => {
  const sql = (text: string): string => `${subject.descriptor.name} -NBr my_shop <<'END'\n${text}\nEND`;
  const defaultRoles = (user: string): string =>
    to === 'TO' ? `SELECT default_role_user FROM mysql.default_roles WHERE user = '${user}'` : '';
  testRevocations({
    ...subject,
    revoke: sql(`CREATE TABLE items (id int PRIMARY KEY); REVOKE SELECT, DELETE ON \`my\\_shop\`.* FROM clerk;
      GRANT SELECT (id) ON items TO clerk; CREATE ROLE staff; GRANT staff TO clerk; SET DEFAULT ROLE staff ${to} clerk`),
    privileges: (user) => `{ ${sql(`SHOW GRANTS FOR ${user}; ${defaultRoles(user)}`)}\n} | grep -v USAGE`,
    revoked: /DELETE|ALL PRIVILEGES/,
    applied: /The accounts are as declared/,
  });
});

describe('MongoDB', () => {
  const shell = (code: string): string => `HOME=/tmp mongosh --quiet -u root -p ${PASSWORD} admin --eval '${code}'`;
  testRevocations({
    descriptor: mongodb,
    imageOf: mongodbImage,
    revoke: shell(`db.getSiblingDB("my_shop").items.insertOne({});
      const privileges = [{ resource: { db: "my_shop", collection: "items" }, actions: ["find"] }];
      db.createRole({ role: "items", privileges, roles: [] });
      db.updateUser("clerk", { roles: ["items"] })`),
    privileges: (user) => shell(`db.getUser("${user}").roles`),
    revoked: /readWrite/,
    applied: /The accounts are as declared/,
  });
});

describe('Valkey', () => {
  const cli = `REDISCLI_AUTH=${PASSWORD} valkey-cli --raw`;
  const trial = new RevocationTrial({
    descriptor: valkey,
    imageOf: valkeyImage,
    revoke: `${cli} acl setuser clerk -del`,
    privileges: (user) => `${cli} acl dryrun ${user} del my_shop:a`,
    revoked: /OK/,
    applied: /Ready to accept connections/,
  });

  test('a running server gives nothing back for another role or password, and follows a change of access', async () => {
    await trial.deploy(withRoles());
    const left = await trial.revoke();
    const credentials = Credentials.fromSecretName('login');
    await trial.deploy(withRoles({ credentials }, 'porter'));
    expect(await trial.privileges()).toBe(left);
    expect(await trial.run(`${cli} --user clerk set my_shop:a 1`)).toContain('OK');
    await trial.deploy(withRoles({ credentials, access: Access.READ_ONLY }, 'last'));
    expect(await trial.run(`${cli} --user clerk set my_shop:a 1`)).toContain('NOPERM');
  });
});

describe('Cassandra', () => {
  const cql = (text: string): string => `cqlsh -u cassandra -p "$PASSWORD" 127.0.0.1 -e '${text}'`;
  testRevocationsAtStart(
    {
      descriptor: cassandra,
      imageOf: cassandraImage,
      revoke: cql('REVOKE MODIFY ON KEYSPACE my_shop FROM clerk'),
      privileges: (user) => cql(`LIST ALL PERMISSIONS OF ${user}`),
      revoked: /MODIFY/,
      applied: /Keyspaces of applications are there/,
    },
    (password) => `cqlsh -u clerk -p ${password} 127.0.0.1 -e exit`,
  );
});

describe('Kafka', () => {
  const tool = (name: string, login = 'admin'): string =>
    `KAFKA_HEAP_OPTS=-Xmx128m /opt/kafka/bin/kafka-${name}.sh --bootstrap-server "$POD_HOST:9092" --command-config /tmp/${login}.properties`;
  testRevocationsAtStart(
    {
      descriptor: kafka,
      imageOf: kafkaImage,
      revoke: `${tool('acls')} --remove --force --topic my_shop. --resource-pattern-type prefixed`,
      privileges: (user) => `${tool('acls')} --list --principal User:${user}`,
      revoked: /TOPIC/,
      applied: /clerk has the password/,
    },
    (password) =>
      `sed 's/"admin"/"clerk"/; s/${PASSWORD}/${password}/' /tmp/admin.properties > /tmp/clerk.properties
      ${tool('topics', 'clerk')} --list`,
  );
});

describe('RabbitMQ', () => {
  const control = 'rabbitmqctl --silent';
  testRevocationsAtStart(
    {
      descriptor: rabbitmq,
      imageOf: rabbitmqImage,
      options: { version: '4.2' },
      revoke: `${control} set_permissions -p my_shop clerk '' '' orders`,
      privileges: (user) => `${control} list_user_permissions ${user}`,
      revoked: /\.\*/,
      applied: /Virtual hosts of applications are there/,
    },
    (password) => `${control} authenticate_user clerk ${password}`,
  );
});

describe.each([
  {
    descriptor: opensearch,
    imageOf: opensearchImage,
    admin: 'admin',
    roles: '_plugins/_security/api/roles',
    users: '_plugins/_security/api/internalusers',
    role: { cluster_permissions: ['cluster_monitor'] },
    user: { opendistro_security_roles: ['application-clerk', 'application-keeper'] },
  },
  {
    descriptor: elasticsearch,
    imageOf: elasticsearchImage,
    options: { version: '9.1.0' },
    admin: 'elastic',
    roles: '_security/role',
    users: '_security/user',
    role: { cluster: ['monitor'] },
    user: { roles: ['application-clerk', 'application-keeper'] },
  },
])('$descriptor.title', ({ admin, roles, users, role, user, ...subject }) => {
  const get = (path: string, login = `${admin}:${PASSWORD}`): string =>
    `curl -ksS --fail-with-body -u ${login} https://localhost:9200/${path}`;
  const put = (path: string, body: object): string =>
    `${get(path)} -X PUT -H 'Content-Type: application/json' -d '${JSON.stringify(body)}'`;
  testRevocationsAtStart(
    {
      ...subject,
      revoke: `${put(`${roles}/application-clerk`, role)}; ${put(`${users}/clerk`, user)}`,
      privileges: (name) => `${get(`${roles}/application-${name}`)}; ${get(`${users}/${name}`)}`,
      revoked: /my_shop/,
      applied: /clerk has the password/,
    },
    (password) => get('_cluster/health', `clerk:${password}`),
  );
});
