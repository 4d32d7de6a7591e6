/**
 * Goal: from one apply or sync and no Secret, an application has its migrated database. Databases, roles and passwords
 * then change under a writing client, which sees no error, and no server restarts. An engine joins with an
 * accounts.suite.ts.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiObject, Yaml } from 'cdk8s';
import { Access, Credentials, DatabaseRole, LogicalDatabaseOptions } from '../../../src';
import { Edit } from '../../fixture/example';
import { Fixture, Target } from '../../fixture/fixture';
import { readSecret } from '../../fixture/secrets';
import { Pod } from '../../nodes/pod';
import { Result } from '../../nodes/processes';
import { ArgoApplication } from '../../tools/argo-application';

/** Commands for `sh` in the image of the servers, with the variables of `connect`. Each fails if the server refuses it. */
export interface Application {
  /** Creates the table, unless it exists. */
  readonly create: string;
  /** Adds one row. */
  readonly write: string;
  /** Prints the number of rows. */
  readonly count: string;
  /** The variable with the password. */
  readonly password: string;
  /** An extension, an image that has it, and a command that needs it. */
  readonly extension?: { readonly name: string; readonly image: string; readonly use: string };
  /** Options of each database. */
  readonly options?: LogicalDatabaseOptions;
}

/** What the tests change in the user's program. */
interface Declarations {
  readonly shop?: LogicalDatabaseOptions;
  /** Declares the role `clerk` with this access, the reader `reports`, and the extension. */
  readonly clerk?: Access;
  /** More databases, by the names of their owners' Deployments. */
  readonly databases?: Readonly<Record<string, string>>;
}

const EXTENDED: Declarations = { clerk: Access.READ_WRITE, databases: { stock: 'stock' } };
/** The declarations when the tests of an engine begin. */
export const ROTATED: Declarations = { ...EXTENDED, shop: { passwordVersion: 2, oldestPasswordVersion: 2 } };

const ODD = 'it\'s "a\\b" $HOME %41:/@?#& ä';
const SECRETS = { own: { word: ODD } };

const shell = (script: string) => ['sh', '-c', `trap 'exit 0' TERM\n${script}`.replaceAll('$', '$$$$')];

/** Each role gets a Deployment. Unlike the client of the fixture, `writer` logs in for each write, and reports a refusal. */
export function programOf(application: Application, declared: Declarations = {}): Edit {
  const { create, write, count, extension, options } = application;
  const declare: Edit['declare'] = (servers, chart) => {
    const { image } = servers.workload.containers[0];
    const connect = (name: string, role: DatabaseRole, script = 'sleep 86400 & wait') => {
      const labels = { app: name };
      const containers = [{ name: 'application', image, command: shell(script) }];
      const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
      const object = new ApiObject(chart, name, {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name },
        spec,
      });
      role.connect(object);
      return object;
    };
    const extensions = declared.clerk && extension && [extension.name];
    const shop = servers.addDatabase('shop', { ...options, extensions, ...declared.shop });
    const writes = `[ "$(${count})" -gt 0 ] || echo failed: not migrated
      while true; do if out=$({ ${write}; } 2>&1); then echo written; else echo "failed: $out"; fi; sleep 0.3; done`;
    const writer = connect('writer', shop.owner, writes);
    shop.addMigration({ image, command: shell(`${create} && { ${write}; }`), before: [writer] });
    for (const [owner, name] of Object.entries(declared.databases ?? {}))
      connect(owner, servers.addDatabase(name, options).owner);
    if (!declared.clerk) return;
    const credentials = Credentials.fromSecretName('own', { password: 'word' });
    connect('reports', shop.addReader('reports', { credentials }));
    connect('clerk', shop.addRole('clerk', { access: declared.clerk }));
  };
  return { declare, props: { image: extension?.image } };
}

/** Runs a command in the pod of a Deployment. `variables` replace those of `connect`. */
export function runAs({ cluster }: Fixture, deployment: string, command: string, variables = {}): Promise<Result> {
  const settings = Object.entries(variables).map((each) => each.join('='));
  const [{ name }] = cluster.podsNamed(`${deployment}-`);
  return cluster.exec(name, 'application', ['env', ...settings, 'sh', '-c', command]);
}

export function changeCredentials({ cluster }: Fixture, stringData: object): void {
  cluster.kubectl(['patch', 'secret', 'shop-credentials', '--patch', JSON.stringify({ stringData })]);
}

const linesOf = (writers: readonly Pod[], start: 'written' | 'failed'): string[] =>
  writers.flatMap((pod) => pod.log('application').split('\n')).filter((line) => line.startsWith(start));

/** Waits as a user does, for the rollout of each workload, and then for more writes. */
async function rolledOut(database: Fixture): Promise<void> {
  const { cluster, objects } = database;
  await database.settled();
  for (const { metadata } of objects.filter(({ kind }) => kind === 'Deployment')) {
    const status = `kubectl rollout status deployment/${metadata.name} --timeout=10s || true`;
    await cluster.until(`${metadata.name} is rolled out`, async () => /successfully/.test(await cluster.type(status)));
  }
  await cluster.until('the old pods have ended', () => [...cluster.pods.values()].every(({ stopping }) => !stopping));
  const countWrites = () => linesOf(cluster.podsNamed('writer-'), 'written').length;
  const before = countWrites();
  await cluster.until('the client writes', () => countWrites() > before + 2);
}

/** Applies an edit, which later programs keep, and waits until the applications run with it. */
export async function merge(database: Fixture, edit: Edit = {}): Promise<void> {
  database.keep(edit);
  database.apply();
  await rolledOut(database);
}

/** Fails if a server restarts during an action, or if the writer before or after it has ever seen an error. */
export async function undisturbed(database: Fixture, action: () => Promise<unknown>): Promise<void> {
  const { cluster, runs } = database;
  const writers = cluster.podsNamed('writer-');
  await action();
  const failed = linesOf([...writers, ...cluster.podsNamed('writer-')], 'failed');
  expect({ failed, runs: database.runs }).toEqual({ failed: [], runs });
}

type OwnTests = Readonly<Record<string, (database: Fixture) => Promise<void>>>;

/** Each test continues with the database of the one before. The engine's own tests run before the Secrets are lost. */
export function testAccounts(target: Target, application: Application, own: OwnTests): void {
  const { create, write, count, extension } = application;
  let database: Fixture;
  const secret = (name: string) => readSecret(database.cluster, name);
  const works = async (deployment: string, command: string, variables = {}) =>
    (await runAs(database, deployment, command, variables)).status === 0;
  const countRows = async (deployment: string) => Number((await runAs(database, deployment, count)).stdout);

  beforeAll(() => merge((database = new Fixture(target, { secrets: SECRETS })), programOf(application)));
  afterAll(() => database.end());

  test('one apply without a Secret gives the application its migrated database', () => {
    expect(secret('shop-login-shop')).toEqual({
      'username': 'shop',
      'password': expect.stringMatching(/^\w{32}$/),
      'password-urlencoded': expect.any(String),
    });
    expect(linesOf(database.cluster.podsNamed('writer-'), 'failed')).toEqual([]);
  });

  test('a database, roles and an extension are added', () =>
    undisturbed(database, async () => {
      await merge(database, programOf(application, EXTENDED));
      expect(await runAs(database, 'stock', `${create} && ${write}`)).toMatchObject({ status: 0 });
      expect(await runAs(database, 'clerk', write)).toMatchObject({ status: 0 });
      expect(await countRows('reports')).toBeGreaterThan(0);
      expect(await works('reports', write)).toBe(false);
      expect(secret('shop-login-reports')['password-urlencoded']).toBe(encodeURIComponent(ODD).replace("'", '%27'));
      if (extension) expect(await runAs(database, 'writer', extension.use)).toMatchObject({ status: 0 });
    }));

  test('a password that changes in its Secret comes into force', () =>
    undisturbed(database, async () => {
      const { cluster } = database;
      cluster.setSecret('own', { word: 'another one' });
      await cluster.until('applications have it', () => secret('shop-login-reports').password === 'another one');
      expect(await works('reports', count, { [application.password]: 'another one' })).toBe(true);
      await cluster.until('the old password is refused', async () => !(await works('reports', count)));
    }));

  test('the password of the application is rotated, and the old one is revoked', () =>
    undisturbed(database, async () => {
      const [, user] = (await runAs(database, 'writer', 'env')).stdout.match(/^(\w*USER\w*)=shop$/m)!;
      const old = { [user]: 'shop', [application.password]: secret('shop-login-shop').password };
      await merge(database, programOf(application, { ...EXTENDED, shop: { passwordVersion: 2 } }));
      expect((await runAs(database, 'writer', `printenv ${user}`)).stdout).toBe('shop_v2\n');
      expect(await works('writer', count, old)).toBe(true);
      await merge(database, programOf(application, ROTATED));
      await database.cluster.until('the old login is refused', async () => !(await works('writer', count, old)));
    }));

  test('no password is in a log or a process list', async () => {
    const passwords = Object.values(secret('shop-accounts'));
    let texts = '';
    for (const pod of [...database.cluster.pods.values()]) {
      for (const name of pod.containerNames) texts += pod.log(name);
      if (pod.metadata.labels.app) continue;
      for (const { name } of pod.spec.containers)
        texts += (await pod.container(name).exec(['sh', '-c', 'cat /proc/[0-9]*/cmdline'])).stdout;
    }
    expect(passwords.length).toBeGreaterThan(4);
    expect(texts).toContain('copy-passwords.sh');
    expect([...passwords, ODD].filter((password) => texts.includes(password))).toEqual([]);
  });

  test('a deleted Secret comes back as it was', () =>
    undisturbed(database, async () => {
      for (const names of [['shop-credentials', 'shop-login-shop.v2'], ['shop-accounts']]) {
        const inUse = () =>
          JSON.stringify(
            names.map((name) => ({ ...secret(name), 'login.shop': undefined, 'known-logins': undefined })),
          );
        const before = inUse();
        database.cluster.kubectl(['delete', 'secret', ...names]);
        await database.cluster.until(`${names.join(' and ')} are back`, () => inUse() === before);
      }
    }));

  for (const [title, check] of Object.entries(own)) test(title, () => check(database));

  test('the Secrets outlive the database, and if all are lost, its claims work with new ones', async () => {
    const { cluster, objects } = database;
    const { password } = secret('shop-credentials');
    const rows = Number(await cluster.untilSucceeds('the rows are counted', () => runAs(database, 'writer', count)));
    await cluster.type(
      'kubectl delete --filename=- --ignore-not-found --cascade=foreground',
      Yaml.stringify(...objects),
    );
    await cluster.until('all pods are gone', () => cluster.pods.size === 0);
    expect(secret('shop-credentials').password).toBe(password);
    await cluster.type('kubectl delete secret --selector cdk8s-stateful/passwords-of=shop');
    await merge(database);
    expect(secret('shop-credentials').password).not.toBe(password);
    expect(await countRows('writer')).toBeGreaterThan(rows);
  });
}

export function testUnderArgoCd(target: Target, application: Application): void {
  const { create, write, count, extension } = application;

  test('under Argo CD, one sync is enough, and a merge adds a database and rotates a password', async () => {
    const database = new Fixture(target, { secrets: SECRETS });
    const folder = mkdtempSync(join(tmpdir(), 'accounts-'));
    const argo = new ArgoApplication(database.cluster, folder);
    const sync = async (declared: Declarations, publish: () => Promise<void>) => {
      database.adopt(database.synthesize(programOf(application, declared)));
      writeFileSync(join(folder, 'all.yaml'), Yaml.stringify(...database.objects));
      database.cluster.load(...JSON.stringify(database.objects).match(/(?<="image":")[^"]+/g)!);
      await publish();
      await argo.synced();
      await rolledOut(database);
      await argo.healthy();
    };
    try {
      await sync({ clerk: Access.READ_WRITE }, () => argo.start());
      expect(Number((await runAs(database, 'reports', count)).stdout)).toBeGreaterThan(0);
      if (extension) expect(await runAs(database, 'writer', extension.use)).toMatchObject({ status: 0 });

      await undisturbed(database, () => sync({ ...EXTENDED, shop: { passwordVersion: 2 } }, () => argo.commit()));
      expect((await runAs(database, 'writer', 'env')).stdout).toMatch(/^\w*USER\w*=shop_v2$/m);
      expect(await runAs(database, 'stock', `${create} && { ${write}; }`)).toMatchObject({ status: 0 });
    } finally {
      await argo.end();
      await database.end();
      rmSync(folder, { recursive: true });
    }
  });
}
