import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { natsImage } from './images';
import { Engine, NatsOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { authority } from '../shared/authority';
import { expectKnownHistory } from '../shared/drill';
import { httpGet, metrics } from '../shared/exporter';
import { backedUp, backupClaim, synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withEmptyCluster, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const PASSWORDS = { 'password': 'a "pass\\word"', 'system-password': '1234' };

const DATABASES = [
  { name: 'shop', user: 'a clerk', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];

const synthesize = (
  replicas: number,
  options: Partial<NatsOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'bus',
      engine: Engine.nats({ version: '2.14.2', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'bus',
      ...props,
    },
    'shop',
  );

const PASSWORD_OF = { application: 'PASSWORD', system: 'SYSTEM_PASSWORD' };

/** A shell command that sends a request as a user. */
const request = (
  user: keyof typeof PASSWORD_OF,
  subject: string,
  body: object | string = '',
  server = 'bus-client',
): string =>
  `/request ${server} ${user} "$${PASSWORD_OF[user]}" ${subject} '${typeof body === 'string' ? body : JSON.stringify(body)}'`;

const STREAM = {
  name: 'WRITTEN',
  subjects: ['written.*'],
  num_replicas: 3,
  storage: 'file',
  retention: 'limits',
  discard: 'old',
};
const information = (server?: string): string =>
  request('application', "'$JS.API.STREAM.INFO.WRITTEN'", { subjects_filter: '>' }, server);

const SUBJECT: Subject = {
  server: 'NATS 2.14.2',
  set: 'bus',
  imageOf: natsImage,
  secrets: {
    application: { password: 'appli\\cation $(POD_NAME) "é\n' },
    bus: PASSWORDS,
    certificate: authority('DNS:*.bus-headless, DNS:bus-client, DNS:*.again-headless, DNS:again-client'),
  },
  synthesize,
  prepare: async (trial) => {
    expect(await trial.ask(0, request('application', "'$JS.API.STREAM.CREATE.WRITTEN'", STREAM))).toContain(
      '"created"',
    );
  },
  // The server acknowledges a message with its sequence number once a majority has it.
  writer: repeatWrites(`${request('application', '"written.$number"', '.')} 2> /dev/null | grep -q '"seq"'`),
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'bus', key: 'password' } } }],
  read: async (trial, ordinal) =>
    Object.keys(
      JSON.parse(await trial.ask(ordinal, information(`bus-${ordinal}.bus-headless`))).state?.subjects ?? {},
    ).map((subject) => subject.slice('written.'.length)),
  // `grep` fails while there is no leader, and then the command is repeated.
  leader: async (trial) => JSON.parse(await trial.ask(0, `${information()} | grep '"leader"'`)).cluster.leader,
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('an application has its own account, and cannot see streams of others', async () => {
  const ask = async (subject: string, body: object | string = '', ...changes: string[]): Promise<string> => {
    const command = [
      'env',
      ...changes,
      'sh',
      '-c',
      `address=\${NATS_URL#nats://}
      /request "\${SERVER:-\${address%:*}}" "$NATS_USER" "$NATS_PASSWORD" '${subject}' '${typeof body === 'string' ? body : JSON.stringify(body)}'`,
    ];
    const { stdout, stderr } = await trial.cluster.exec('application', 'application', command);
    return stdout + stderr;
  };
  expect(await ask('$JS.API.STREAM.NAMES')).toContain('"streams":null');
  // The subjects are those of another stream, which is in another account.
  expect(await ask('$JS.API.STREAM.CREATE.KEPT', { ...STREAM, name: 'KEPT' })).toContain('"created"');
  expect(await ask('written.1', 'once')).toContain('"stream":"KEPT","seq":1');
  expect(await ask('$JS.API.STREAM.NAMES', '', 'NATS_USER=another')).toContain('"streams":null');
  expect(await ask('$JS.API.STREAM.NAMES', '', 'NATS_PASSWORD=wrong')).toContain('Authorization Violation');

  trial.cluster.setSecret('application', { password: "it's" });
  await trial.cluster.delete('bus-2');
  await trial.cluster.until('the log explains the error', () =>
    (trial.cluster.pods.get('bus-2')?.log('nats') ?? '').includes('WITHOUT_SINGLE_QUOTES'),
  );
  trial.cluster.setSecret('application', { password: 'its' });
  await trial.cluster.settled('bus');
  expect(await ask('$JS.API.STREAM.NAMES', '', 'SERVER=bus-2.bus-headless', 'NATS_PASSWORD=its')).toContain('"KEPT"');
});

test('servers can be added, and removed with the steps in the documentation', async () => {
  await trial.survives('3 to 5 servers', () => trial.deploy(5), 5);
  await trial.survives('5 to 3 servers', async () => {
    await trial.deploy(3);
    for (const ordinal of [4, 3]) {
      const remove = snippet('reference/engines/nats', 'nats server cluster peer-remove', { 4: ordinal });
      await trial.ask(
        0,
        `HOME=/tmp NATS_URL=bus-client NATS_USER=system NATS_PASSWORD="$SYSTEM_PASSWORD" /opt/natscli/${remove}`,
      );
    }
  });
});

test('a server that lost its volume gets its data from the others', async () => {
  await trial.survives('a lost volume', async () => {
    await trial.cluster.delete('bus-1', 0);
    trial.cluster.loseClaim('data-bus-1');
    await trial.cluster.settled('bus');
  });
});

test('streams can be backed up and restored with the steps in the documentation', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const nats = (command: string) =>
      other.ask(
        0,
        `HOME=/tmp NATS_URL=bus-client NATS_USER=application NATS_PASSWORD="$PASSWORD" /opt/natscli/${command}`,
      );
    await SUBJECT.prepare!(other);
    await other.ask(0, request('application', 'written.1', 'kept'));
    await nats(`${snippet('reference/engines/nats', 'nats account backup')} /tmp/saved --force`);
    await nats('nats stream rm WRITTEN --force');
    await nats(`${snippet('reference/engines/nats', 'nats account restore')} /tmp/saved`);
    expect(await SUBJECT.read(other, 1)).toEqual(['1']);
  }));

test('with certificates, connections must be encrypted, also between servers', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate', metrics: true }), async (sealed) => {
    expect(await sealed.ask(0, "bash -c 'head -n 1 < /dev/tcp/bus-client/4222'")).toContain('"tls_required":true');
    expect((await sealed.cluster.exec('bus-0', 'nats', ['sh', '-c', information()])).status).toBe(1);
    expect(await sealed.ask(0, metrics(7777))).toMatch(/^gnatsd_varz_jetstream_stats_storage\b/m);
  }));

async function monitored(other: Trial, ordinal: number, page: string): Promise<any> {
  const response = await other.ask(ordinal, httpGet(8222, page));
  const [, body] = response.split('\r\n\r\n');
  return JSON.parse(body);
}

test('a server without a password of the cluster is refused at the cluster port', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const command = [
      'nats-server',
      '--name=stranger',
      '--cluster_name=bus',
      '--cluster=nats://0.0.0.0:6222',
      '--routes=nats://bus-0.bus-headless:6222',
    ];
    other.cluster.apply([
      {
        kind: 'Pod',
        metadata: { name: 'stranger' },
        spec: { containers: [{ name: 'stranger', image: 'nats:2.14.2', command }] },
      },
    ]);
    const isMember = async (): Promise<boolean> =>
      (await monitored(other, 0, 'routez')).routes.some((route: any) => route.remote_name === 'stranger');
    const isRefused = (): boolean => other.cluster.pod('stranger').log('stranger').includes('Authorization Violation');
    await other.cluster.until('the stranger has an answer', async () => isRefused() || isMember());
    expect([isRefused(), await isMember()]).toEqual([true, false]);
    expect(other.cluster.pod('bus-0').log('nats')).not.toMatch(/route:[\da-f]{64}/);
  }));

test('streams on volumes that are more than half full work after a restart', () =>
  withEmptyCluster(SUBJECT, async (other) => {
    for (const ordinal of [0, 1, 2]) other.cluster.provision(`data-bus-${ordinal}`, 200);
    await other.deploy();
    await SUBJECT.prepare!(other);
    const login = 'HOME=/tmp NATS_URL=bus-client NATS_USER=application NATS_PASSWORD="$PASSWORD"';
    await other.ask(
      0,
      `${login} /opt/natscli/nats publish --jetstream --count=1100 written.large "$(head -c 100000 /dev/zero | tr '\\0' x)"`,
    );
    await other.restart();
    for (const ordinal of [0, 1, 2]) {
      const { storage, config } = await monitored(other, ordinal, 'jsz');
      expect(storage).toBeGreaterThan(100 * 2 ** 20);
      // The file system is smaller than the volume: ext4 takes a part for its journal and its inodes.
      const size = Number(await other.ask(ordinal, "echo $(($(stat -f -c '%b * %S' /data)))"));
      expect(config.max_storage / size).toBeCloseTo(0.9, 3);
    }
    expect(await other.ask(0, `${request('application', 'written.1', '.')} | grep '"seq"'`)).toContain(
      '"stream":"WRITTEN"',
    );
  }));

test('streams in memory are limited to half of the memory limit', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { resources: { memory: { limit: Size.mebibytes(512) } } }), async (other) => {
    expect((await monitored(other, 0, 'jsz')).config.max_memory).toBe(256 * 2 ** 20);
  }));

test('a server tells its clients before it stops', () =>
  withNewTrial(SUBJECT, synthesize(3), async ({ cluster }) => {
    const login = String.raw`printf 'CONNECT {"protocol":1,"user":"system","pass":"%s"}\r\nPING\r\n' "$SYSTEM_PASSWORD"`;
    const heard = cluster.exec('bus-0', 'nats', [
      'bash',
      '-c',
      `exec 3<> /dev/tcp/bus-1.bus-headless/4222; ${login} >&3; tee /tmp/heard <&3`,
    ]);
    await cluster.until(
      'the client is connected',
      async () => (await cluster.exec('bus-0', 'nats', ['grep', '-q', 'PONG', '/tmp/heard'])).status === 0,
    );
    await cluster.delete('bus-1');
    expect((await heard).stdout).toContain('"ldm":true');
  }));

test('the passwords of `system` and of the routes can be changed with the steps in the documentation', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    cluster.setSecret('bus', {
      ...PASSWORDS,
      'route-password': PASSWORDS['system-password'],
      'system-password': 'changed',
    });
    await other.restart();
    cluster.setSecret('bus', { ...PASSWORDS, 'route-password': 'a/b#c d%', 'system-password': 'changed' });
    await Promise.all([0, 1, 2].map((ordinal) => cluster.delete(`bus-${ordinal}`)));
    await cluster.settled('bus');
    expect(await other.ask(0, request('system', "'$SYS.REQ.SERVER.PING'"))).toContain('"cluster":"bus"');
  }));

test.each([
  ['without certificates', undefined],
  ['with certificates', 'certificate'],
])('%s, a backup is restored from an object store, but only once', (_, tlsSecretName) =>
  withEmptyCluster(SUBJECT, async (other) => {
    const { cluster } = other;
    const command = [
      'sh',
      '-c',
      'mkdir /tmp/bucket; exec rclone serve s3 --config= --addr=:9000 --auth-key=key,secret /tmp',
    ];
    cluster.apply([
      {
        kind: 'Pod',
        metadata: { name: 's3' },
        spec: { containers: [{ name: 's3', image: 'rclone/rclone', command }] },
      },
    ]);
    cluster.setSecret('store', {
      TYPE: 's3',
      PROVIDER: 'Rclone',
      ENDPOINT: `http://${cluster.pod('s3').address}:9000`,
      ACCESS_KEY_ID: 'key',
      SECRET_ACCESS_KEY: 'secret',
    });
    const objectStore = { path: 'bucket/production', secretName: 'store' };
    await other.deploy(3, synthesize(3, {}, { tlsSecretName, backup: { ...backedUp().backup!, objectStore } }));
    const nats = async (set: string, login: string, words: string): Promise<string> => {
      const ca = tlsSecretName ? 'NATS_CA=/certificates/ca.crt' : '';
      return other.ask(0, `HOME=/tmp ${ca} NATS_URL=${set}-client ${login} /opt/natscli/nats ${words}`);
    };
    const [shared, shop] = [
      'NATS_USER=application NATS_PASSWORD="$PASSWORD"',
      'NATS_USER="$DATABASE_1_USER" NATS_PASSWORD="$DATABASE_1_PASSWORD"',
    ];
    expect(await cluster.run('bus-backup')).toMatchObject({ status: 0 });
    await nats(
      'bus',
      shop,
      `${snippet('reference/engines/nats', 'nats stream add', { 'nats ': '' })} --subjects=orders --defaults`,
    );
    await nats('bus', shop, 'consumer add ORDERS clerk --pull --defaults');
    await nats('bus', shop, 'publish --jetstream orders first');
    await nats('bus', shop, 'stream add CACHE --subjects=cache --storage=memory --defaults');
    await nats('bus', shared, 'kv add settings');
    await nats('bus', shared, 'kv put settings colour blue');
    writeFileSync(join(cluster.claim('backups'), 'bus-2-20260102T030000Z.tar'), 'of another database');
    expect(await cluster.run('bus-backup')).toMatchObject({ status: 0 });
    const [file] = readdirSync(cluster.claim('backups')).filter((name) => /^bus-\d{8}T/.test(name));
    expectKnownHistory(cluster, file);
    expect((await cluster.exec('s3', 's3', ['ls', '/tmp/bucket/production'])).stdout).toBe(`${file}\n`);

    cluster.loseClaim('backups');
    const restore = async (options: Partial<NatsOptions> = {}, name = 'again') => {
      const objects = synthesized({
        name,
        engine: Engine.nats({ version: '2.14.2', databases: DATABASES, ...options }),
        replicas: 3,
        credentialsSecretName: 'bus',
        tlsSecretName,
        restore: { claim: backupClaim(), file, objectStore },
      });
      if (name === 'again') cluster.apply(objects);
      await cluster.settled(name);
      return cluster.run('restore', objects.find(({ kind }) => kind === 'Job').spec.template);
    };
    expect(await restore({}, 'bus')).toMatchObject({ status: 1, stderr: expect.stringContaining('bus has data') });
    expect(await restore({ databases: [] })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('does not have: shop.'),
    });
    expect(await restore()).toMatchObject({ status: 0, stdout: expect.stringContaining(`Restored ${file}.`) });
    expect(await nats('again', shop, 'consumer next ORDERS clerk --raw')).toBe('first');
    expect(await nats('again', shared, 'kv get settings colour --raw')).toBe('blue');
    expect(await restore()).toMatchObject({ status: 0, stdout: expect.stringContaining('is restored already') });
  }),
);
