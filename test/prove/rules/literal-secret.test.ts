import { changed, findings } from './sound';

const withEnv = (name: string, value: string) =>
  changed([
    '{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: db-password}}}',
    `{name: ${name}, value: ${JSON.stringify(value)}}`,
  ]);

describe('hygiene/literal-secret', () => {
  it.each([
    'POSTGRES_PASSWORD',
    'PGPASSWORD',
    'DB_PASS',
    'AWS_SECRET_ACCESS_KEY',
    'MINIO_SECRET_KEY',
    'SECRET',
    'API_TOKEN',
    'APIKEY',
    'cluster.auth-key',
    'RABBITMQ_CREDENTIALS',
  ])('reports a literal %s', (name) => {
    expect(findings(withEnv(name, 'hunter2'))).toEqual([
      `hygiene/literal-secret warning 20:${20 + name.length} ${name} of container db of StatefulSet db is written in the manifest`,
    ]);
  });

  it.each([
    'POSTGRES_PASSWORD_FILE',
    'SECRET_NAME',
    'TOKEN_PATH',
    'TOKEN_TTL',
    'AWS_ACCESS_KEY_ID',
    'PARTITION_KEY',
    'PUBLIC_KEY',
    'KEY',
    'BYPASS',
    'COMPASS',
    'TOKENIZER',
    'PASSWORD_SECRET_NAME',
    'ETCD_INITIAL_CLUSTER_TOKEN',
  ])('accepts the variable %s', (name) => {
    expect(findings(withEnv(name, 'hunter2'))).toEqual([]);
  });

  it.each([
    '',
    '$(OTHER)',
    'prefix-$(OTHER)',
    '${DB_PASSWORD}',
    '{{ password }}',
    '<password>',
    '/run/secrets/db',
    'vault:secret/data/db#password',
    'op://vault/db/password',
    'yes',
    'true',
    '0',
  ])('accepts the value %j', (value) => {
    expect(findings(withEnv('DB_PASSWORD', value)).filter((each) => each.startsWith('hygiene/literal-secret'))).toEqual(
      [],
    );
  });

  it.each([
    'postgres://app:hunter2@db/shop',
    'jdbc:mysql://db/shop?user=app&password=hunter2',
    'amqp://app:hunter2@queue:5672',
  ])('reports the password in %s', (value) => {
    expect(findings(withEnv('DATABASE', value))).toEqual([
      'hygiene/literal-secret warning 20:28 DATABASE of container db of StatefulSet db has a password in it',
    ]);
  });

  it.each([
    'postgres://db/shop',
    'postgres://app:$(PASSWORD)@db/shop',
    'postgres://app:${PASSWORD}@db/shop',
    'https://db:5432/a@b',
    'jdbc:mysql://db/shop?password=$(PASSWORD)',
  ])('accepts %s', (value) => {
    expect(findings(withEnv('DATABASE', value)).filter((each) => each.startsWith('hygiene/literal-secret'))).toEqual(
      [],
    );
  });

  it('reports passwords in arguments', () => {
    const run = (args: string) => findings(changed(['        env:\n', `        args: ${args}\n        env:\n`]));
    for (const args of ['[--requirepass, hunter2]', '["--password=hunter2"]', '["--root-password", "hunter2"]']) {
      expect(run(args)).toEqual([
        'hygiene/literal-secret warning 19:9 the args of container db of StatefulSet db has a password in it',
      ]);
    }
    for (const args of [
      '[--requirepass, $(PASSWORD)]',
      '["--password-file=/run/secret"]',
      '[--no-password, --verbose]',
      '["--token-ttl=60"]',
      '["--initial-cluster-token=shop"]',
    ])
      expect(run(args)).toEqual([]);
  });

  it('checks init containers', () => {
    const init =
      '      initContainers:\n      - {name: init, image: "db:17.2", env: [{name: ROOT_PASSWORD, value: hunter2}]}\n      volumes:\n';
    expect(findings(changed(['      volumes:\n', init]))).toEqual([
      'hygiene/literal-secret warning 27:68 ROOT_PASSWORD of container init of StatefulSet db is written in the manifest',
    ]);
  });
});
