/** Goal: an edit that `plan` stops does the harm that it names, a revert loses nothing, and the remedy works. */
import { EditedDatabase, Program, setIn, Subject } from './edited-database';
import { change, mergeRows, testEdits } from './merges';
import { psql, subjectOf, valkeyShell } from './subjects';
import { Credentials } from '../../src';
import { secretsOf } from '../disasters/database';
import { engineOf } from '../engines/shared/descriptor';

const POSTGRESQL = subjectOf('postgresql', { props: { replicas: 2 } });
const ACCOUNTS = '`accounts`';

const harms = (
  database: EditedDatabase,
  program: Program,
  answer: string,
  cell: string,
  harm?: () => Promise<unknown>,
): Promise<void> =>
  database.harms(database.synthesize(program), { event: `${cell}, and reverted`, answer, cells: [cell] }, harm);

const countElements = (name: string): string =>
  psql("SELECT count(*) FROM pg_tables WHERE tablename = 'elements'", name);

testEdits('PostgreSQL gets other Secrets', POSTGRESQL, async (database) => {
  const {
    cluster,
    subject: { target },
  } = database;
  const { credentials } = secretsOf(target, '');
  const other = { props: { credentialsSecretName: 'other' } };
  cluster.setSecret('other', secretsOf(target, 'other').credentials);
  await harms(database, other, ACCOUNTS, 'credentialsSecretName changed');

  cluster.setSecret('credentials', { ...credentials, a: credentials.password, b: credentials.password });
  await mergeRows(database, 'credentialsSecretKeys');
  for (const name of ['other', 'shop-credentials']) cluster.setSecret(name, credentials);
  await change(database, other, ACCOUNTS, 'credentialsSecretName changed');
  await change(
    database,
    { props: { credentialsSecretName: undefined, credentials: Credentials.generated() } },
    ACCOUNTS,
    'credentials changed',
  );
});

const contextOf = (user: number) => ({ user, group: user, fsGroup: user });

/** @param user if the probes log in as this user, which then needs an image of its own */
function testOtherUser(title: string, subject: Subject, folder: string, user?: string): void {
  const { descriptor, target } = subject;
  const own = engineOf(descriptor).image;
  const image = user ? `example.com/${own}` : own;
  const imageOf = (name: string) =>
    user && name === image ? { ...target.imageOf(own), users: { [user]: 2000 } } : target.imageOf(name);

  testEdits(`${title} gets another user`, { ...subject, target: { ...target, imageOf } }, async (database) => {
    const objects = database.synthesize({ props: { image, securityContext: contextOf(2000) } });
    await database.harms(objects, { event: 'another user, and reverted', answer: '`file-owner`' });

    const { spec } = setIn(objects).spec.template;
    const [{ volumeMounts }] = spec.containers;
    const chown = {
      name: 'owner',
      image,
      command: ['chown', '-R', '2000', folder],
      volumeMounts,
      securityContext: { runAsUser: 0, runAsNonRoot: false },
    };
    spec.initContainers = [chown, ...(spec.initContainers ?? [])];
    await database.edit(objects, { event: 'another user, with chown', answer: 'rolls' });
  });
}

testOtherUser('PostgreSQL', POSTGRESQL, '/var/lib/postgresql/data', 'postgres');
testOtherUser('MariaDB', subjectOf('mariadb'), '/var/lib/mysql', 'mysql');
testOtherUser('MongoDB', subjectOf('mongodb'), '/data/db');

const withAccounts = (subject: Subject): Subject => ({
  ...subject,
  base: { ...subject.base, props: { ...subject.base?.props, accounts: {} } },
});

testEdits('PostgreSQL gets other names and logins', withAccounts(POSTGRESQL), async (database) => {
  const { cluster } = database;
  await harms(database, { props: { name: 'other' } }, '`renamed`', 'name changed', async () => {
    await cluster.settled('other');
    expect(await cluster.type(`kubectl exec other-0 -c postgresql -- ${countElements('orders')}`)).toBe('0\n');
  });
  await harms(
    database,
    { options: { databases: [{ name: 'store', credentialsSecretName: 'application' }] } },
    ACCOUNTS,
    'databases changed',
    async () => {
      expect([await database.ask(0, countElements('store')), await database.ask(0, countElements('orders'))]).toEqual([
        '0',
        '1',
      ]);
    },
  );

  const login = `PGPASSWORD=${secretsOf(POSTGRESQL.target, '').credentials.password} psql -Xw -h shop-read-write -U postgres -c SELECT 2>&1`;
  const isAdmitted = async () => void (await database.ask(1, login));
  const isRefused = () => database.ask(1, `${login} | grep pg_hba.conf`);
  const undeclared = (superuserAccess?: boolean): Program => ({ options: { databases: [], superuserAccess } });
  await change(database, undeclared(), 'live', 'databases removed').then(isAdmitted);
  await harms(database, {}, ACCOUNTS, 'databases added', isRefused).then(isAdmitted);
  await harms(database, undeclared(false), ACCOUNTS, 'superuserAccess added', isRefused);
  for (const [value, column] of [
    [true, 'changed'],
    [undefined, 'removed'],
  ] as const) {
    await database.merge(database.synthesize(undeclared(false))).then(isRefused);
    await change(database, undeclared(value), 'live', `superuserAccess ${column}`).then(isAdmitted);
  }
  const declared = database.synthesize({ options: { superuserAccess: true } });
  await database.edit(declared, { event: 'databases added, with superuserAccess', answer: 'live', then: isAdmitted });
});

testEdits('Valkey gets other databases', withAccounts(subjectOf('valkey')), async (database) => {
  const named = (name: string): Program => ({
    options: { databases: [{ name, credentialsSecretName: 'application' }] },
  });
  const { password } = secretsOf(database.subject.target, '').application;
  const as = (user: string, command: string) =>
    `REDISCLI_AUTH=${password} valkey-cli --raw -e --user ${user} ${command} 2>&1`;
  await change(database, named('shop'), 'live', 'databases added');
  await database.ask(0, as('shop', 'set shop:key 1'));
  await harms(database, named('store'), ACCOUNTS, 'databases changed', async () => {
    expect(await database.ask(0, as('store', 'exists store:key'))).toBe('0');
    await database.ask(0, `${as('store', 'get shop:key')} | grep NOPERM`);
  });
  expect(await database.ask(0, as('shop', 'get shop:key'))).toBe('1');
  await change(database, {}, 'live', 'databases removed');
});

/** Each cell has a new database: Sentinels still know a server under both names after a revert. */
function testCells(
  name: string,
  property: string,
  answer: string,
  programOf: (index: number, namespace: string) => Program,
  harm?: (database: EditedDatabase) => Promise<unknown>,
): void {
  for (const [column, from, to] of [
    ['added', undefined, 0],
    ['changed', 0, 1],
    ['removed', 0, undefined],
  ] as const) {
    const program = (index: number | undefined) => (namespace: string) =>
      index === undefined ? {} : programOf(index, namespace);
    const cell = `${property} ${column}`;
    testEdits(
      `${name}: ${cell}`,
      subjectOf(name),
      (database) =>
        harms(database, program(to)(database.cluster.namespace), answer, cell, harm && (() => harm(database))),
      program(from),
    );
  }
}

testCells('mongodb', 'securityContext', '`file-owner`', (index) => ({
  props: { securityContext: contextOf([2000, 3000][index]) },
}));
testCells('valkey', 'primaryName', '`engine-setting`', (index) => ({ options: { primaryName: 'ab'[index] } }));
testCells(
  'valkey',
  'domain',
  '`engine-setting`',
  (index, namespace) => ({ options: { domain: `${namespace}.${['svc', 'svc.cluster.local'][index]}` } }),
  (database) => database.ask(0, `[ "$(${valkeyShell('sentinel replicas')} | grep -c '^shop-2.*:6379$')" = 2 ]`),
);
