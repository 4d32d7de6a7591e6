/** Goal: an edit that `plan` stops does the harm that it names, a revert loses nothing, and the remedy works. */
import { merge, mergeAndRevert, testEdits } from './merges';
import { Credentials } from '../../src';
import { MARIADB } from '../engines/mariadb/target';
import { MONGODB } from '../engines/mongodb/target';
import { POSTGRESQL } from '../engines/postgresql/target';
import { TWO_SERVERS } from '../engines/postgresql/variants';
import { endedAfter } from '../engines/shared/drill';
import { valkeyShell } from '../engines/valkey/sentinel';
import { VALKEY } from '../engines/valkey/target';
import { combine, Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { ownSecrets } from '../fixture/program';
import { secretsOf } from '../fixture/secrets';

const ACCOUNTS = '`accounts`';
const OWN_SECRETS = combine(ownSecrets(POSTGRESQL), TWO_SERVERS);

const declared = (...names: string[]): Edit => ({
  options: { databases: names.map((name) => ({ name, credentialsSecretName: 'application' })) },
});
const asUser = (user: number): Edit => ({ props: { securityContext: { user, group: user, fsGroup: user } } });

testEdits('PostgreSQL gets other Secrets', POSTGRESQL, OWN_SECRETS, async (database) => {
  const { cluster } = database;
  const { credentials } = database.secrets;
  const other = { props: { credentials: Credentials.fromSecretName('other') } };
  cluster.setSecret('other', secretsOf(POSTGRESQL, 'other').credentials);
  await mergeAndRevert(database, other, ACCOUNTS, 'credentials changed');

  cluster.setSecret('credentials', { ...credentials, a: credentials.password, b: credentials.password });
  const keyed = { props: { credentials: Credentials.fromSecretName('credentials', { password: 'a' }) } };
  await merge(database, keyed, ACCOUNTS, 'another key of the Secret', { cells: [] });
  for (const name of ['other', 'shop-credentials']) cluster.setSecret(name, credentials);
  await merge(database, other, ACCOUNTS, 'credentials changed');
  const generated = { props: { credentials: Credentials.generated() } };
  await merge(database, generated, ACCOUNTS, 'credentials changed');
});

/** @param user if the probes log in as this user, which then needs an image of its own */
function testOtherUser(target: Target, folder: string, user?: string): void {
  function imageOf(name: string) {
    const image = target.imageOf(name.replace('example.com/', ''));
    return name.startsWith('example.com/') ? { ...image, users: { [user!]: 2000 } } : image;
  }

  testEdits(`${target.descriptor.title} gets another user`, { ...target, imageOf }, {}, async (database) => {
    const [server] = database.set.spec.template.spec.containers;
    const image = user ? `example.com/${server.image}` : server.image;
    const edit = combine(asUser(2000), { props: { image } });
    await mergeAndRevert(database, edit, '`file-owner`', 'securityContext added');

    const objects = database.synthesize(edit);
    const { spec } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template;
    const chown = {
      name: 'owner',
      image,
      command: ['chown', '-R', '2000', folder],
      volumeMounts: server.volumeMounts.filter(({ mountPath }: any) => mountPath === folder),
      securityContext: { runAsUser: 0, runAsNonRoot: false },
    };
    spec.initContainers = [chown, ...(spec.initContainers ?? [])];
    await merge(database, objects, 'rolls', 'another user, with chown', { cells: [] });
  });
}

testOtherUser(POSTGRESQL, '/var/lib/postgresql/data', 'postgres');
testOtherUser(MARIADB, '/var/lib/mysql', 'mysql');
testOtherUser(MONGODB, '/data/db');

testEdits('PostgreSQL gets other names and logins', POSTGRESQL, OWN_SECRETS, async (database) => {
  const hasTables = (name: string) => `psql -At -d ${name} -c 'SELECT count(*) > 0 FROM pg_stat_user_tables'`;
  await mergeAndRevert(database, { props: { name: 'other' } }, '`renamed`', 'name changed', async () => {
    expect(await database.ask('other-0', hasTables('shop'))).toBe('f');
  });
  await mergeAndRevert(database, declared('store'), ACCOUNTS, 'addDatabase changed', async () => {
    expect(await database.ask(0, `${hasTables('store')} && ${hasTables('shop')}`)).toBe('f\nt');
  });

  const login = `PGPASSWORD=${database.secrets.credentials.password} psql -Xw -h shop-read-write -U postgres -c SELECT 2>&1`;
  const isAdmitted = () => database.ask(1, login);
  const isRefused = () => database.ask(1, `${login} | grep pg_hba.conf`);
  const undeclared = (superuserAccess?: boolean): Edit => ({ options: { databases: [], superuserAccess } });
  await merge(database, undeclared(), 'live', 'addDatabase removed').then(isAdmitted);

  await mergeAndRevert(database, undeclared(false), ACCOUNTS, 'superuserAccess added', isRefused);
  for (const [column, value] of Object.entries({ changed: true, removed: undefined })) {
    await database.deploy(undeclared(false)).then(isRefused);
    await merge(database, undeclared(value), 'live', `superuserAccess ${column}`).then(isAdmitted);
  }
  await merge(database, {}, 'live', 'addDatabase added').then(isAdmitted);
});

// `shop` is the database of the clients.
testEdits('Valkey gets other databases', VALKEY, ownSecrets(VALKEY), async (database) => {
  const { password } = database.secrets.application;
  const as = (user: string, command: string) =>
    `REDISCLI_AUTH=${password} valkey-cli --raw -e --user ${user} ${command} 2>&1`;
  await merge(database, declared('shop', 'stock'), 'live', 'addDatabase added');
  await database.ask(0, as('stock', 'set stock:key 1'));
  await mergeAndRevert(database, declared('shop', 'store'), ACCOUNTS, 'addDatabase changed', async () => {
    expect(await database.ask(0, as('store', 'exists store:key'))).toBe('0');
    await database.ask(0, `${as('store', 'get stock:key')} | grep NOPERM`);
  });
  expect(await database.ask(0, as('stock', 'get stock:key'))).toBe('1');
  await merge(database, {}, 'live', 'addDatabase removed');
});

testEdits('MongoDB loses its own user', MONGODB, asUser(2000), async (database) => {
  await mergeAndRevert(database, asUser(3000), '`file-owner`', 'securityContext changed');
  await mergeAndRevert(database, { props: { securityContext: undefined } }, '`file-owner`', 'securityContext removed');
});

// Each cell has a new database: Sentinels still know a server under both names after a revert.
test.each([
  ['primaryName', 'added', undefined, 'a'],
  ['primaryName', 'changed', 'a', 'b'],
  ['primaryName', 'removed', 'a', undefined],
  ['domain', 'added', undefined, 'NAMESPACE.svc'],
  ['domain', 'changed', 'NAMESPACE.svc', 'NAMESPACE.svc.cluster.local'],
  ['domain', 'removed', 'NAMESPACE.svc', undefined],
])('Valkey: %s %s', (option, column, before, after) =>
  endedAfter(new Fixture(VALKEY), async (database) => {
    const { namespace } = database.cluster;
    const editOf = (value?: string) => ({ options: { [option]: value?.replace('NAMESPACE', namespace) } });
    const countsTwice = `[ "$(${valkeyShell('sentinel replicas')} | grep -c '^shop-2.*:6379$')" = 2 ]`;
    const expectHarm = option === 'domain' ? () => database.ask(0, countsTwice) : undefined;
    await database.start(editOf(before));
    await mergeAndRevert(database, editOf(after), '`engine-setting`', `${option} ${column}`, expectHarm);
  }),
);
