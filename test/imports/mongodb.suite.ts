/** Goal: an archive of mongodump, and a server of an earlier release without root, bring their collections and nothing else. */
import { dirname, join } from 'node:path';
import { FROM_SERVER, fromFile, importing, obstaclesIn } from './program';
import { Entries, loopbackAddress, Sandbox } from './sandbox';
import { Credentials, Engine, InitialData } from '../../src';
import { authority } from '../engines/shared/authority';
import { installed } from '../engines/shared/servers';
import { backedUp, backupClaim, synthesized } from '../engines/shared/synthesized';
import { CANNOT_LIST, DUMP_TRUNCATED, pattern, RESTORED_ALREADY, USER_OF_URL } from '../messages';

const [SOURCE, TARGET] = [loopbackAddress(), loopbackAddress()];
const CLIENTS = installed('mongodb-clients');
const PROGRAMS = [CLIENTS, join(CLIENTS, 'node_modules/.bin')];
const sandbox = new Sandbox([...PROGRAMS, dirname(process.execPath)], '/', { GLIBC_TUNABLES: 'glibc.pthread.rseq=1' });
const CERTIFICATE = authority(`IP:${SOURCE}`);
const DUMP = `mongodump --quiet --host=${SOURCE} -u root -p secret --authenticationDatabase=admin --archive`;

const shell = (host: string, database: string, code: string): string =>
  `mongosh --quiet "mongodb://root:secret@${host}/${database}?authSource=admin" --eval '${code}'`;
const ask = (host: string, database: string, code: string): Promise<string> => sandbox.run(shell(host, database, code));

async function startServer(host: string, release: 'mongodb-7.0' | 'mongodb-8.0'): Promise<void> {
  const initiate = `rs.initiate({ _id: "db", members: [{ _id: 0, host: "${host}" }] });
    while (!db.hello().isWritablePrimary) sleep(100); db.createUser({ user: "root", pwd: "secret", roles: ["root"] })`;
  await sandbox.start(
    `mkdir ${host}; umask 077; echo secretkey > ${host}/key
    exec ${installed(release)}/programs/bin/mongod --dbpath=${host} --bind_ip=${host} --unixSocketPrefix=/tmp/${host} --replSet=db --keyFile=${host}/key \\
      --wiredTigerCacheSizeGB=0.25 --oplogSize=10 --logpath=${host}/log \\
      --tlsMode=allowTLS --tlsCertificateKeyFile=tls.pem --tlsCAFile=ca.crt --tlsAllowConnectionsWithoutCertificates`,
    `: < /dev/tcp/${host}/27017`,
  );
  await sandbox.run(`mongosh --quiet mongodb://%2Ftmp%2F${host}%2Fmongodb-27017.sock/admin --eval '${initiate}'`);
}

const runImport = (initialData: InitialData, entries: Entries = {}): Promise<string> =>
  sandbox.runJob(importing(Engine.mongodb({ version: '8.0' }), initialData, { shop: {} }), 'restore', {
    entries,
    variables: { HOST: TARGET },
  });

async function importOutput(command: string): Promise<string> {
  await sandbox.run(`mkdir -p backups; ${command} > backups/dump`);
  return runImport(fromFile('dump'));
}

const CONTENT = `[db.orders.find().toArray(), db.orders.getIndexes(), db.few.countDocuments(),
  db.getCollectionInfos({ name: "checked" })[0].options]`;
const TAKE_REST = `const admin = db.getSiblingDB("admin");
  const names = db.getMongo().getDBNames().filter((name) => !/^(admin|config|local)$/.test(name));
  for (const name of names) db.getSiblingDB(name).dropDatabase();
  [...names, ...admin.system.users.distinct("user"), ...admin.system.roles.distinct("role")].join()`;

let content: string;

/** It also empties the target. */
async function expectImported(log: string): Promise<void> {
  expect(log).toMatch(/^0: .*shop has 2 tables/s);
  expect(await ask(TARGET, 'shop', `print(JSON.stringify(${CONTENT})); ${TAKE_REST}`)).toBe(
    `${content}\nrestored,shop,root`,
  );
}

beforeAll(async () => {
  sandbox.write('tls.pem', CERTIFICATE['tls.crt'] + CERTIFICATE['tls.key']);
  sandbox.write('ca.crt', CERTIFICATE['ca.crt']);
  await Promise.all([startServer(SOURCE, 'mongodb-7.0'), startServer(TARGET, 'mongodb-8.0')]);
  content = await ask(
    SOURCE,
    'old-shop',
    `db.orders.insertMany(Array.from({ length: 100 }, (_, _id) => ({ _id, item: "ü€😀" + _id })));
    db.orders.createIndex({ item: 1 }, { unique: true });
    db.createCollection("checked", { validator: { price: { $gt: 0 } } });
    db.createView("few", "orders", [{ $limit: 5 }]);
    db.createRole({ role: "clerk", privileges: [], roles: ["read"] });
    db.createUser({ user: "legacy", pwd: "p@ss/word", roles: ["clerk"] });
    const privileges = [{ resource: { db: "old-shop", collection: "" }, actions: ["listCollections"] }];
    db.createRole({ role: "lister", privileges, roles: [] });
    db.createUser({ user: "guest", pwd: "a", roles: ["lister"] });
    db.getSiblingDB("billing").invoices.insertOne({ _id: 7 });
    JSON.stringify(${CONTENT})`,
  );
});
afterAll(() => sandbox.end());

test('an archive of one database comes without its users', async () => {
  await expectImported(await importOutput(`${DUMP} --db=old-shop --dumpDbUsersAndRoles`));
});

test('a gzipped archive of all databases, as this library writes it, needs a choice', async () => {
  const refusal = await importOutput(`${DUMP} --oplog --gzip`);
  expect(refusal).toMatch(/^1: .*import-databases-differ.* databases (billing, old-shop|old-shop, billing), and/s);
  await expectImported(await runImport(fromFile('dump', { databases: { shop: 'old-shop' } })));
});

test('a truncated archive is refused, and a damaged one leaves nothing', async () => {
  await sandbox.run(`${DUMP} --db=old-shop > whole`);
  expect(await importOutput('head -c -100 whole')).toMatch(pattern`^1: .*import-file-unusable.*${DUMP_TRUNCATED}`);
  expect(await importOutput("LC_ALL=C sed 's/😀99/😀xx/' whole")).toMatch(/^1: .*import-failed.*CRC mismatch/s);
  expect(await ask(TARGET, 'shop', TAKE_REST)).toBe('root');
});

test('a server, by a user that only reads, after a wrong password, and a later run without it', async () => {
  const url = `mongodb://legacy:p%40ss%2Fword@${SOURCE}/old-shop?replicaSet=db`;
  const wrong = await runImport(FROM_SERVER, { old: { url: url.replace('p%40ss', 'hunter2') } });
  expect(wrong).toMatch(/^1: (?!.*hunter2).*import-failed.*Authentication ?[Ff]ailed/s);
  const log = await runImport(FROM_SERVER, { old: { url } });
  expect(await runImport(FROM_SERVER)).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
  await expectImported(log);
});

test('an archive: all collections that the server would refuse are named at once', async () => {
  const log = await importOutput(
    `${DUMP} --db=old-shop | LC_ALL=C sed 's/"item":{"[$]numberInt":"1"}/"item":"ofTheirOwnVendor"/; s/"[$]limit"/"$cloud"/'`,
  );
  expect(obstaclesIn(log).sort()).toEqual([
    expect.stringMatching(/^few: .*\$cloud/),
    expect.stringMatching(/^orders: .*ofTheirOwnVendor/),
  ]);
  expect(log).toMatch(/^1: (?!.*Importing).*import-obstacles/s);
  expect(await ask(TARGET, 'shop', TAKE_REST)).toBe('root');
});

test('a server with a CA: all collections that the user cannot read are named at once', async () => {
  const source = InitialData.fromServer({ urlSecretName: 'old', caConfigMapName: 'ca' });
  const log = await runImport(source, { old: { url: `mongodb://guest:a@${SOURCE}/old-shop` }, ca: CERTIFICATE });
  expect(obstaclesIn(log).sort()).toEqual(
    ['checked', 'orders'].map((name) => `${name}: ${USER_OF_URL} ${CANNOT_LIST}`),
  );
});

// The restores are last, because they leave users and roles.
test('unlike an import, a restore brings all databases, users and roles', async () => {
  const engine = Engine.mongodb({ version: '8.0' });
  const objects = synthesized({
    name: 'db',
    engine,
    replicas: 1,
    credentials: Credentials.fromSecretName('a'),
    ...backedUp(),
  });
  expect(await sandbox.runJob(objects, 'backup', { variables: { HOST: SOURCE } })).toMatch(/^0: .*Wrote db-/s);
  expect(await runImport(InitialData.fromBackupsInClaim(backupClaim()))).toMatch(/^0: .*Restored db-/s);
  expect(await ask(TARGET, 'old-shop', `print(JSON.stringify(${CONTENT})); ${TAKE_REST}`)).toBe(
    `${content}\nbilling,old-shop,restored,guest,legacy,root,clerk,lister`,
  );
});

test('a restore replays the changes of views, roles and users during the dump', async () => {
  await ask(SOURCE, 'billing', 'db.invoices.insertOne({ scan: "x".repeat(2 ** 21) })');
  const changes = `db.few.drop(); db.createView("fewer", "orders", [{ $limit: 2 }]);
    db.createCollection("visits", { timeseries: { timeField: "at" } }); db.visits.insertOne({ at: new Date() });
    db.createRole({ role: "auditor", privileges: [], roles: [] }); db.dropRole("lister"); db.dropUser("guest")`;
  // The full pipe holds mongodump in the middle of the scan.
  await sandbox.run(`${DUMP} --oplog | { head -c 1M; ${shell(SOURCE, 'old-shop', changes)} >&2 < /dev/null; cat; } |
    gzip > "$(find backups -name 'db-*.archive.gz')"`);
  expect(await runImport(InitialData.fromBackupsInClaim(backupClaim()))).toMatch(/^0: .*Restored db-/s);
  const counts = '["few", "fewer", "visits"].map((name) => db[name].countDocuments()).join()';
  const rolesOfRoot = 'db.getSiblingDB("admin").getUser("root").roles.map(({ role }) => role).join()';
  expect(await ask(TARGET, 'old-shop', `print(${counts}, ${rolesOfRoot}); ${TAKE_REST}`)).toBe(
    '0,2,1 root\nbilling,old-shop,restored,legacy,root,auditor,clerk',
  );
});
