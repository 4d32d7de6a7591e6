import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mongodbImage } from './images';
import { Engine, MongodbOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { commandsOfRefusal } from '../../refusals/advice';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { backedUp, backupClaim, synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';

const synthesize = (
  replicas: number,
  options: Partial<MongodbOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'shop',
      engine: Engine.mongodb({
        version: '8.0',
        databases: [
          { name: 'orders', credentialsSecretName: 'application' },
          { name: 'stock', credentialsSecretName: 'application' },
        ],
        ...options,
      }),
      replicas,
      credentialsSecretName: 'shop',
      ...backedUp(),
      ...props,
    },
    'orders',
  );

/**
 * A shell command that runs a script (without single quotes) in mongosh, connected to the replica set or, with `ALONE`,
 * to one server.
 */
const mongosh = (script: string, options = 'replicaSet=$DATABASE'): string =>
  `mongosh --quiet "mongodb://$HOST/?${options}" -u root -p "$PASSWORD" --eval '${script}'`;
const ALONE = 'directConnection=true';

/** A client with the default settings of MongoDB's drivers, which wait until a majority has a write. */
const WRITER = `exec mongosh --quiet --nodb --eval '
  let written;
  const write = _id => {
    written ??= connect("mongodb://shop-client/?replicaSet=shop", "root", process.env.PASSWORD).getSiblingDB("shop").written;
    // The same number again is no error: the answer to the first may have been lost.
    written.replaceOne({ _id }, {}, { upsert: true });
  };
  for (let number = 1; ; number++) {
    for (let isAnswered = false; !isAnswered;) try { write(number); isAnswered = true; } catch (error) { sleep(100); }
    print(number);
    sleep(50);
  }'`;

const SUBJECT: Subject = {
  server: 'MongoDB 8.0.23',
  set: 'shop',
  imageOf: mongodbImage,
  secrets: {
    shop: { 'password': 'a "pass\\word\'s" of $HOME', 'keyfile': 'c2VjcmV0', 'exporter-password': 'another' },
    application: { password: 'appli\\cation\'s "é`' },
  },
  secretsIn: (namespace) => ({
    certificate: authority(
      ['shop', 'again'].map((set) => `DNS:*.${set}-headless.${namespace}.svc, DNS:${set}-client`).join(),
    ),
  }),
  synthesize,
  writer: WRITER,
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'password' } } }],
  read: async (trial, ordinal) =>
    (
      await trial.ask(ordinal, mongosh('print(db.getSiblingDB("shop").written.distinct("_id").join("\\n"))', ALONE))
    ).split('\n'),
  leader: async (trial) => (await trial.ask(0, mongosh('print(db.hello().primary)'))).split('.')[0],
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

const host = (ordinal: number): string => `shop-${ordinal}.shop-headless.${trial.cluster.namespace}.svc:27017`;

test('servers can be added with the steps in the documentation, without a restart of the others', async () => {
  await trial.survives(
    '3 to 5 servers',
    async () => {
      const before = [0, 1, 2].map((ordinal) => trial.cluster.pod(`shop-${ordinal}`));
      await trial.deploy(5);
      expect([0, 1, 2].map((ordinal) => trial.cluster.pod(`shop-${ordinal}`))).toEqual(before);
    },
    5,
  );
});

test('servers can be removed by hand, with the steps in the documentation', async () => {
  await trial.survives('5 to 3 servers', async () => {
    const shrink = (replicas: string) =>
      trial.cluster.type(snippet('reference/engines/mongodb', 'kubectl exec shop-0 -c', { 'sh 1': `sh ${replicas}` }));
    await expect(shrink('0')).rejects.toThrow('No member was removed');
    await trial.ask(4, mongosh('if (!db.hello().isWritablePrimary) db.adminCommand({ replSetStepUp: 1 })', ALONE));
    expect(await shrink('3')).toContain(`${host(4)} has stepped down`);
    expect(await trial.ask(0, mongosh('print(rs.conf().members.length)'))).toBe('3');
    await trial.deploy();
    for (const ordinal of [4, 3]) trial.cluster.loseClaim(`data-shop-${ordinal}`);
  });
});

test('a server that lost its volume gets its data from the others', async () => {
  await trial.survives('a lost volume', async () => {
    await trial.cluster.delete('shop-0', 0);
    trial.cluster.loseClaim('data-shop-0');
    await trial.cluster.settled('shop');
  });
});

/** Runs only this number of the three servers. */
function scale(replicas: number): void {
  const objects = synthesize(3);
  objects.find(({ kind }) => kind === 'StatefulSet').spec.replicas = replicas;
  trial.apply(objects);
}

test('ordinal 0 does not create a new replica set if it returns first and without its volume', async () => {
  await trial.survives('a stop of all and a lost volume', async () => {
    scale(0);
    await trial.cluster.settled('shop');
    trial.cluster.loseClaim('data-shop-0');
    scale(1);
    await commandsOfRefusal(trial.cluster, 'empty-voter');
    await trial.deploy();
  });
});

/** Runs a script in mongosh with the environment of an application. */
async function asApplication(script: string, login = '-u "$MONGODB_USER" -p "$MONGODB_PASSWORD"'): Promise<string> {
  const { stdout, stderr } = await trial.cluster.exec(
    'application',
    'application',
    ['sh', '-c', `mongosh --quiet "$MONGODB_URI" ${login} --eval '${script}'`],
    120,
  );
  return (stdout + stderr).trim();
}

test('an application can use only its own database', async () => {
  const [other, admin] = ['stock', 'admin'].map((name) => `db.getSiblingDB("${name}")`);
  const refused = [
    `${other}.list.findOne()`,
    `${other}.list.insertOne({})`,
    `${admin}.system.users.findOne()`,
    'db.createUser({ user: "more", pwd: "more", roles: [] })',
    'db.grantRolesToUser("orders", ["root"])',
    'db.adminCommand({ replSetStepDown: 1 })',
  ];
  expect(
    await asApplication(`
    db.list.createIndex({ what: 1 });
    db.list.replaceOne({ _id: 1 }, { what: "kept" }, { upsert: true });
    print(db.list.findOne({ what: "kept" })._id, db.getMongo().getDBNames());
    ${refused.map((each) => `try { ${each}; print("allowed"); } catch (error) { print(error.codeName); }`).join('\n')}`),
  ).toBe(["1 [ 'orders' ]", ...refused.map(() => 'Unauthorized')].join('\n'));
  expect(await asApplication('1', '-u orders -p wrong')).toContain('Authentication failed');
  expect(await asApplication('db.list.findOne()', '')).toContain('requires authentication');
});

test('a backup includes writes during the backup, and is restored to a new replica set only once', async () => {
  const { cluster } = trial;
  await trial.ask(
    0,
    mongosh(`const old = db.getSiblingDB("old");
    old.many.insertMany(Array.from({ length: 1000 }, () => ({ text: "many".repeat(250) })));
    old.list.createIndex({ what: 1 }, { unique: true });
    old.list.insertOne({ _id: 7, what: "ü€😀" });
    old.createUser({ user: "auditor", pwd: "secret", roles: ["read", { role: "read", db: "shop" }] });`),
  );
  // Each transaction must be restored completely or not at all.
  const client = `exec mongosh --quiet --nodb --eval '
    const session = connect("mongodb://shop-client/?replicaSet=shop", "root", process.env.PASSWORD).getMongo().startSession();
    const old = session.getDatabase("old");
    for (let _id = 1; ; _id++) {
      session.withTransaction(() => { old.left.insertOne({ _id }); old.right.insertOne({ _id }); });
      old.left.createIndex({ what: 1 });
      old.left.dropIndex({ what: 1 });
      print(_id);
    }'`;
  const containers = [{ name: 'client', image: 'mongo:8.0', env: SUBJECT.environment, command: ['sh', '-c', client] }];
  cluster.apply([{ kind: 'Pod', metadata: { name: 'client' }, spec: { containers } }]);
  await cluster.until('a client writes', () => cluster.pod('client').log('client').includes('3\n'));
  const answered = cluster.pod('writer').log('writer').trim().split('\n').pop();
  const made = await cluster.run('shop-backup');
  await cluster.delete('client', 0);
  expect(made).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Wrote shop-/m) });
  const file = /^Wrote (.*)\.$/m.exec(made.stdout)![1];

  const again = async (): Promise<void> => {
    cluster.apply(synthesize(1, {}, { name: 'again', backup: undefined, restore: { claim: backupClaim(), file } }));
    await cluster.settled('again');
  };
  await again();
  const restore = (FILE = file) => cluster.run('again-restore', undefined, { FILE });
  const [half, other] = ['half.archive.gz', 'other.archive.gz'];
  const pathOf = (name: string): string => join(cluster.claim('backups'), name);
  writeFileSync(pathOf(half), readFileSync(pathOf(file)).subarray(0, -100));
  expect(await restore('none.archive.gz')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('There is no backup none.archive.gz'),
  });
  expect(await restore(half)).toMatchObject({ status: 1, stderr: expect.stringContaining(`${half} is incomplete`) });

  const cut = restore();
  await cluster.until('a part is restored', () => /restoring old\./.test(cluster.pod('again-restore').log('restore')));
  cluster.pod('again-restore').container('restore').signal('SIGKILL');
  expect(await cut).toMatchObject({ status: 137 });
  expect(await restore()).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(`Restored ${file}.`),
    stderr: expect.stringMatching(/applied [1-9]\d* oplog entries/),
  });
  // The backup includes the user and its password.
  const read = `mongosh --quiet "mongodb://again-client/old?replicaSet=again" -u auditor -p secret --eval '
    const [left, right, written] = [db.left, db.right, db.getSiblingDB("shop").written].map(each => each.find().sort({ _id: 1 }).toArray().map(({ _id }) => _id));
    print(db.list.findOne({ what: "ü€😀" })._id, db.list.getIndexes().length, left.join() === right.join(), written.length >= ${answered}, written.every((_id, index) => _id === index + 1))'`;
  expect(await cluster.exec('again-0', 'mongodb', ['sh', '-c', read], 120)).toMatchObject({
    status: 0,
    stdout: '7 2 true true true\n',
  });
  expect(await restore()).toMatchObject({ status: 0, stdout: expect.stringContaining('is restored already') });
  renameSync(pathOf(file), pathOf(other));
  expect(await restore(other)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`again has data. Restore ${other} to a new database`),
  });
});

test('the data of the Bitnami chart can be moved with the steps in the documentation, also from a server without a replica set', async () => {
  const { cluster } = trial;
  const volumes = [{ name: 'backups', persistentVolumeClaim: { claimName: 'backups' } }];
  const container = (command: string) => [
    {
      name: 'mongodb',
      image: 'mongo:8.0',
      command: ['sh', '-c', command],
      volumeMounts: [{ name: 'backups', mountPath: '/backups' }],
    },
  ];
  cluster.apply([
    {
      kind: 'Service',
      metadata: { name: 'old-mongodb' },
      spec: { selector: { name: 'old' }, ports: [{ port: 27017 }] },
    },
    {
      kind: 'Pod',
      metadata: { name: 'old', labels: { name: 'old' } },
      spec: {
        volumes,
        containers: container('mkdir /tmp/data; exec /opt/mongodb/bin/mongod --auth --bind_ip_all --dbpath=/tmp/data'),
      },
    },
  ]);
  // Creates the users that its image creates: https://github.com/bitnami/containers/blob/main/bitnami/mongodb
  const made = `db.getSiblingDB("admin").createUser({ user: "root", pwd: "old", roles: ["root"] }); db.getSiblingDB("admin").auth("root", "old");
    const sales = db.getSiblingDB("sales"); sales.createUser({ user: "clerk", pwd: "secret", roles: [{ role: "readWrite", db: "sales" }] }); sales.list.insertOne({ _id: 7 })`;
  await cluster.until(
    'there is an old server',
    async () => (await cluster.exec('old', 'mongodb', ['mongosh', '--quiet', '--eval', made])).status === 0,
  );
  const dump = snippet('reference/engines/mongodb', 'mongodump', { 'OLD': 'old', '...': 'old' });
  expect(await cluster.run('dump', { metadata: {}, spec: { volumes, containers: container(dump) } })).toMatchObject({
    status: 0,
  });
  await cluster.delete('old', 0);

  cluster.apply(
    synthesize(1, {}, { name: 'moved', backup: undefined, restore: { claim: backupClaim(), file: 'old.archive.gz' } }),
  );
  await cluster.settled('moved');
  expect(await cluster.run('moved-restore')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Restored old.archive.gz.'),
  });
  const read =
    'mongosh --quiet "mongodb://moved-client/sales?replicaSet=moved" -u clerk -p secret --eval "print(db.list.findOne()._id)"';
  expect(await cluster.exec('moved-0', 'mongodb', ['sh', '-c', read])).toMatchObject({ status: 0, stdout: '7\n' });
});

test('passwords can be changed with the steps in the documentation', async () => {
  await trial.ask(0, mongosh('db.getSiblingDB("admin").changeUserPassword("root", "new")'));
  trial.cluster.setSecret('shop', { ...SUBJECT.secrets!.shop, password: 'new' });
  trial.cluster.setSecret('application', { password: 'changed' });
  await trial.restart();
  await trial.cluster.until(
    'the application has its new password',
    async () => (await asApplication('print(db.list.findOne()._id)', '-u orders -p changed')) === '1',
  );
  expect(await asApplication('1')).toContain('Authentication failed');
});

test('if a majority loses its volumes, the remaining server gives the others its data after the steps in the log', async () => {
  await Promise.all(
    [0, 1].map(async (ordinal) => {
      await trial.cluster.delete(`shop-${ordinal}`, 0);
      trial.cluster.loseClaim(`data-shop-${ordinal}`);
    }),
  );
  const [, vote] = await commandsOfRefusal(trial.cluster, 'empty-voter', 'shop-0');
  await trial.cluster.type(vote);
  await trial.cluster.settled('shop');
  // It may have missed the latest acknowledged writes, so check only the first ones.
  expect((await SUBJECT.read(trial, 0)).slice(0, 3)).toEqual(['1', '2', '3']);
});

const MEMBERS = /^mongodb_members_health\{.*shop-2\..*\} 1$/m;

test('with certificates, connections must be encrypted, backups can be restored, and the exporter works', async () => {
  const encrypted = { tlsSecretName: 'certificate', metrics: true };
  await withNewTrial(SUBJECT, synthesize(3, {}, encrypted), async (other) => {
    const { cluster } = other;
    const connect = async (options: string): Promise<string> => {
      const login = `mongosh --quiet "mongodb://shop-client/?replicaSet=shop&serverSelectionTimeoutMS=10000${options}" -u root -p "$PASSWORD" --eval "print(db.getSiblingDB('orders').list.replaceOne({ _id: 7 }, {}, { upsert: true }).matchedCount)"`;
      const { stdout, stderr } = await cluster.exec('shop-1', 'mongodb', ['sh', '-c', login], 120);
      return (stdout + stderr).trim();
    };
    await cluster.until(
      'a client logs in',
      async () => (await connect('&tls=true&tlsCAFile=/certificates/ca.crt')) === '1',
    );
    expect(await connect('')).toContain('MongoServerSelectionError');
    await cluster.until('the exporter counts', async () => MEMBERS.test(await other.ask(1, metrics(9216))));
    const made = await cluster.run('shop-backup');
    expect(made).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Wrote shop-/m) });
    cluster.apply(
      synthesize(
        1,
        {},
        {
          ...encrypted,
          name: 'again',
          backup: undefined,
          restore: { claim: backupClaim(), file: /^Wrote (.*)\.$/m.exec(made.stdout)![1] },
        },
      ),
    );
    await cluster.settled('again');
    expect(await cluster.run('again-restore')).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^Restored shop-/m),
    });
  });
});
