import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MONGODB } from './target';
import { Credentials } from '../../../src';
import { snippet } from '../../docs/manual';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { PODS } from '../../fixture/target';
import { commandsOfRefusal } from '../../refusals/advice';
import { runTask } from '../shared/drill';
import { metrics } from '../shared/exporter';
import {
  applyCopy,
  backUp,
  keepsEarlierWrites,
  outputOf,
  OWN_CREDENTIALS,
  replaceVolumes,
  withDatabase,
} from '../shared/steps';
import { backedUp } from '../shared/synthesized';
import { NO_MEMBER_REMOVED, pattern, RESTORED_ALREADY, STEPPED_DOWN } from '../../messages';

const ODD_PASSWORDS: FixtureProps = {
  props: { ...OWN_CREDENTIALS, ...backedUp() },
  secrets: {
    credentials: { password: 'a "pass\\word\'s" of $HOME', keyfile: 'c2VjcmV0' },
    application: { password: 'appli\\cation\'s "é`' },
  },
  declare: (servers) => servers.addDatabase('orders', { credentials: Credentials.fromSecretName('application') }),
};

/**
 * A shell command that runs a script (without single quotes) in mongosh, connected to the replica set or, with `ALONE`,
 * to one server.
 */
const mongosh = (script: string, options = 'replicaSet=$DATABASE'): string =>
  `mongosh --quiet "mongodb://$HOST/?${options}" -u root -p "$PASSWORD" --eval '${script}'`;
const ALONE = 'directConnection=true';

describe('with odd passwords', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(MONGODB, ODD_PASSWORDS)).start());
  afterAll(() => database.end());

  test('an application can use only its own database', async () => {
    const asApplication = async (script: string, login = '-u "$MONGODB_USER" -p "$MONGODB_PASSWORD"') =>
      outputOf(
        await database.asApplication(`HOME=/tmp mongosh --quiet "$MONGODB_URI" ${login} --eval '${script}'`, 120),
      );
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
    const { cluster } = database;
    await database.ask(
      0,
      mongosh(`const old = db.getSiblingDB("old");
    old.many.insertMany(Array.from({ length: 1000 }, () => ({ text: "many".repeat(250) })));
    old.list.createIndex({ what: 1 }, { unique: true });
    old.list.insertOne({ _id: 7, what: "ü€😀" });
    old.createUser({ user: "auditor", pwd: "secret", roles: ["read"] });`),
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
    const env = [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'credentials', key: 'password' } } }];
    const containers = [{ name: 'client', image: 'mongo:8.0', env, command: ['sh', '-c', client] }];
    cluster.apply([{ kind: 'Pod', metadata: { name: 'client' }, spec: { containers } }]);
    await cluster.until('a client writes', () => cluster.pod('client').log('client').includes('3\n'));
    const answered = cluster.pod('client').log('client').match(/^\d+$/gm)!.length;
    const file = await backUp(database);
    await cluster.delete('client', 0);

    const copy = applyCopy(database, file);
    const restore = (FILE = file) => cluster.run('again-restore', undefined, { FILE });
    const [half, other] = ['half.archive.gz', 'other.archive.gz'];
    const pathOf = (name: string): string => join(cluster.claim('backups'), name);
    writeFileSync(pathOf(half), readFileSync(pathOf(file)).subarray(0, -100));
    expect(await restore('none.archive.gz')).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/Refused \(backup-missing\).*none\.archive\.gz/),
    });
    expect(await restore(half)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(pattern`Refused \(backup-damaged\).*${half}`),
    });

    const cut = restore();
    await cluster.until('a part is restored', () =>
      /restoring old\./.test(cluster.pod('again-restore').log('restore')),
    );
    cluster.pod('again-restore').container('restore').signal('SIGKILL');
    expect(await cut).toMatchObject({ status: 137 });
    expect(await restore()).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`Restored ${file}.`),
      stderr: expect.stringMatching(/applied [1-9]\d* oplog entries/),
    });
    // The backup includes the user and its password.
    const read = `mongosh --quiet "mongodb://again-client/old?replicaSet=again" -u auditor -p secret --eval '
    const [left, right] = [db.left, db.right].map(each => each.find().sort({ _id: 1 }).toArray().map(({ _id }) => _id));
    print(db.list.findOne({ what: "ü€😀" })._id, db.list.getIndexes().length, left.join() === right.join(), left.length >= ${answered}, left.every((_id, index) => _id === index + 1))'`;
    expect(await copy.ask(0, read)).toBe('7 2 true true true');
    expect(await restore()).toMatchObject({ status: 0, stdout: expect.stringContaining(RESTORED_ALREADY) });
    renameSync(pathOf(file), pathOf(other));
    expect(await restore(other)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(pattern`Refused \(restore-target-has-data\).*${other}`),
    });
  });

  test('the data of the Bitnami chart can be moved with the steps in the documentation, also from a server without a replica set', async () => {
    const { cluster } = database;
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
          containers: container(
            'mkdir /tmp/data; exec /opt/mongodb/bin/mongod --auth --bind_ip_all --dbpath=/tmp/data',
          ),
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
    const dump = 'mongodump --host=old-mongodb --username=root --password=old --gzip --archive=/backups/old.archive.gz';
    expect(await cluster.run('dump', { metadata: {}, spec: { volumes, containers: container(dump) } })).toMatchObject({
      status: 0,
    });
    await cluster.delete('old', 0);

    const moved = applyCopy(database, 'old.archive.gz', { props: { name: 'moved' } });
    expect(await cluster.run('moved-restore')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('Restored old.archive.gz.'),
    });
    const read =
      'mongosh --quiet "mongodb://moved-client/sales?replicaSet=moved" -u clerk -p secret --eval "print(db.list.findOne()._id)"';
    expect(await moved.ask(0, read)).toBe('7');
  });

  test('ordinal 0 does not create a new replica set if it returns first and without its volume', () =>
    survives(database, 'a stop of all and a lost volume', async () => {
      const { cluster } = database;
      await cluster.type('kubectl scale statefulset/shop --replicas=0');
      await cluster.until('all have stopped', () => !PODS.some((pod) => cluster.pods.has(pod)));
      cluster.loseClaim('data-shop-0');
      await cluster.type('kubectl scale statefulset/shop --replicas=1');
      await commandsOfRefusal(cluster, 'empty-voter');
      await database.deploy();
    }));

  test('if a majority loses its volumes, the remaining server gives the others its data after the steps in the log', () =>
    keepsEarlierWrites(database, async () => {
      await replaceVolumes(database, 'shop-0', 'shop-1');
      const [, vote] = await commandsOfRefusal(database.cluster, 'empty-voter', 'shop-0');
      await database.cluster.type(vote);
    }));
});

test('servers can be removed by hand, with the steps in the documentation', () =>
  withDatabase(MONGODB, { props: { replicas: 5 } }, (database) =>
    survives(database, '5 to 3 servers', async () => {
      const shrink = (replicas: string) =>
        database.cluster.type(
          snippet('reference/engines/mongodb', 'kubectl exec shop-0 -c', { 'sh 1': `sh ${replicas}` }),
        );
      await expect(shrink('0')).rejects.toThrow(NO_MEMBER_REMOVED);
      await database.ask(4, mongosh('if (!db.hello().isWritablePrimary) db.adminCommand({ replSetStepUp: 1 })', ALONE));
      expect(await shrink('3')).toMatch(pattern`shop-4\.\S+ ${STEPPED_DOWN}`);
      expect(await database.ask(0, mongosh('print(rs.conf().members.length)'))).toBe('3');
      await database.deploy({ props: { replicas: 3 } });
    }),
  ));

test('with certificates, connections must be encrypted, backups can be restored, and the exporter works', () =>
  withDatabase(MONGODB, combine(ENCRYPTED, { props: { ...backedUp(), metrics: true } }), async (database) => {
    const write = 'db.getSiblingDB("orders").list.insertOne({})';
    const options = 'replicaSet=shop&serverSelectionTimeoutMS=10000';
    await database.ask(1, mongosh(write, `${options}&tls=true&tlsCAFile=/certificates/ca.crt`));
    expect(outputOf(await database.run(1, mongosh(write, options), 120))).toContain('MongoServerSelectionError');
    await database.ask(1, `${metrics(9216)} | grep '^mongodb_members_health{.*shop-2[.].*} 1$'`);
    const copy = applyCopy(database, await backUp(database));
    expect(await runTask(database.cluster, copy.objects, 'restore')).toMatch(/^0: .*Restored shop-/s);
  }));
