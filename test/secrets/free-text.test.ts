/** Goal: a log loses its secrets in each usual spelling, and nothing that explains a failure. */
import { maskText } from '../../src/manifest/secrets/free-text';
import { maskerOf, textsOf } from '../../src/manifest/secrets/known-secrets';

// The secret is between « and ».
test.each([
  'dial postgres://«app:p@ss/w#rd»@db:5432/shop failed',
  'redis://«:hunter2»@cache and amqps://«a:b»@mq',
  'cannot parse "mysql://«app:correct horse»@db/shop"',
  'A temporary password is generated for root@localhost: «hunter2»',
  'Password for the elastic user (reset with `bin/elasticsearch-reset-password -u elastic`): «hunter2»',
  '{default_pass,<<"«hunter2»">>}',
  '+ rabbitmqctl add_user app «hunter2»',
  "ERR unknown command 'AUTH', with args beginning with: '«hunter2»'",
  'error: password%3D«hunter2»',
  'line [«80 61 90 228»] has invalid utf8 bytes',
  'git clone https://«ghtoken»@example.com/a.git',
  'DSN «app:hunter2»@tcp(db:3306)/shop',
  'HTTP_PROXY=«ci:hunter2»@proxy:3128',
  'jdbc:postgresql://db/shop?ssl=true&password=«hunter2»',
  'Get "http://10.0.0.7/ready?timeout=30s&caller=«hunter2»": EOF',
  'Server=db;User Id=sa;Pwd=«hunter2»',
  "host=db password='«correct horse»' port=5432",
  'PGPASSWORD=«1234» psql',
  'with spring.datasource.password: «hunter2» and',
  '  password: «correct horse battery»',
  '{"clientSecret":"«a\\"b»","user":"app"}',
  'msg="{\\"token\\":\\"«hunter2»\\"}"',
  "{'api_key' => '«hunter2»'}",
  '<password>«hunter 2»</password>',
  'AWS_SECRET_ACCESS_KEY=«abc/def+ghi» set',
  'X-Api-Key: «hunter2»',
  'Authorization: Basic «YTpi» sent',
  'authorization=«hunter2» sent',
  'sent Bearer «hunter2» to',
  'mongod --password «hunter2» --port 1',
  'mysqladmin -uroot -p«hunter2» ping',
  'mongosh -u root -p «hunter2» --eval',
  'valkey-cli -a «hunter2» ping',
  'curl -u admin:«hunter2» localhost',
  '>>> \'requirepass "«hunter 2»"\'',
  'ACL SETUSER app on >«hunter2» ~*',
  "ALTER ROLE app WITH ENCRYPTED PASSWORD '«it''s»';",
  'ALTER ROLE app PASSWORD $$«hunter2»$$;',
  "CREATE USER app IDENTIFIED WITH caching_sha2_password BY '«hunter2»';",
  "SET PASSWORD FOR app = PASSWORD('«hunter2»')",
  "CHANGE MASTER TO MASTER_PASSWORD='«hunter2»'",
  'GENERATED ROOT PASSWORD: «Xk3hunter»',
  'wrong password «hunter2» for app',
  'the password is «correct-horse»',
  'got «eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl» from',
  '-----BEGIN EC PRIVATE KEY-----«\nMHcCAQEE\n»-----END EC PRIVATE KEY-----',
  'Exec lifecycle hook ([sh «-c login hunter2»]) for Container "db" failed',
  'Liveness probe failed: command "sh «-c login hunter2»" timed out',
  '{"args":[«"a","hunter2"»],"name":"db"}',
  'core.EnvVar{Name:"ROOT", Value:"«hunter2»"}',
])('masks %s', (marked) => {
  expect(maskText(marked.replace(/[«»]/g, ''))).toBe(marked.replace(/«[^»]*»/g, '***'));
});

test.each([
  'FATAL:  password authentication failed for user "app"',
  "Access denied for user 'root'@'localhost' (using password: YES)",
  'MountVolume.SetUp failed for volume "db-secret" : secret "db-password" not found',
  "couldn't find key password in Secret shop/db-credentials",
  'failed to authorize: failed to fetch anonymous token: unexpected status: 401 Unauthorized',
  'Failed to pull image "registry.example.com:5000/db:17@sha256:0123abcd"',
  'POSTGRES_PASSWORD_FILE=/run/secrets/password is missing',
  'Get "http://10.0.0.7:8008/readiness?lag=16MB": connection refused',
  'cannot reach rabbit@mq-0.mq, or postgres://app@db:5432',
  'git@example.com:shop/db.git',
  'run mysql --password="$MYSQL_PWD"',
  'spec.auth.password: Required value',
  "SyntaxError: Unexpected token ';'",
  'executing "db/templates/x.yaml" at <.Values.auth.password>: nil pointer evaluating interface {}.password',
  'auth.password: must be set',
  'Failed to get credentials: AccessDenied: not authorized',
  'invalid token: expired at 10:00',
])('keeps %s', (text) => {
  expect(maskText(text)).toBe(text);
});

describe('the secrets of the input', () => {
  const maskIn = (text: string, ...documents: any[]): string => {
    const texts = textsOf(documents);
    return maskerOf(texts.secret, texts.public)(text);
  };
  const secret = (stringData: object) => ({ kind: 'Secret', metadata: { name: 'db' }, stringData });
  const pod = (container: object) => ({ kind: 'Pod', spec: { containers: [{ image: 'postgres:17', ...container }] } });

  test('are masked as they are, and in the encodings of URLs, JSON and base64', () => {
    expect(maskIn('a/b"c a%2Fb%22c a/b\\"c YS9iImM=', secret({ any: 'a/b"c' }))).toBe('*** *** *** ***');
  });

  test('are also the passwords within URLs, arguments and files', () => {
    const container = {
      env: [{ name: 'DB', value: 'postgres://app:p%40ss1@db' }],
      args: ['--requirepass', 'swordfish'],
    };
    const files = { kind: 'ConfigMap', data: { 'my.cnf': '[client]\npassword = 4711\n' } };
    expect(maskIn('p@ss1, swordfish, 4711, app', pod(container), files)).toBe('***, ***, ***, app');
  });

  test('stay if they are a name in the input, a switch, or a part of a word', () => {
    const values = secret({ password: 'postgres', tls: 'true', user: 'auth' });
    const text = 'true: authentication failed in postgres-0';
    expect(maskIn(text, values, pod({}))).toBe(text);
  });
});
