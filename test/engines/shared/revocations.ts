/** Goal: a privilege that an administrator has revoked stays revoked, until the declaration of that role changes. */
import { Size } from 'cdk8s';
import { backUp } from './steps';
import { backedUp, fromFile } from './synthesized';
import { Access, DatabaseRoleOptions } from '../../../src';
import { releasedLibrary } from '../../disasters/released-library';
import { Edit } from '../../fixture/example';
import { Fixture, FixtureProps, Target } from '../../fixture/fixture';

export const PASSWORD = 'Thirty-letters-and-1-digit';

/** The memory leaves room for the tools of Kafka and Cassandra. */
export const ONE_SERVER: FixtureProps = {
  props: { replicas: 1, resources: { memory: { limit: Size.mebibytes(1366) } } },
  secrets: { login: { password: PASSWORD } },
};

/** Commands run in the container of a server. The role `clerk` may write to the database `my_shop`. */
export interface RevocationSubject {
  readonly target: Target;
  /** Takes some privileges from `clerk`. */
  readonly revoke: string;
  /** Prints the privileges of a user, as the server has them. */
  readonly privileges: (user: string) => string;
  /** Matches them before the revocation, and not after it. */
  readonly revoked: RegExp;
  /** Ends when this pod has applied the declarations. A pattern is for its log. */
  readonly applied: RegExp | string;
}

async function run(database: Fixture, command: string): Promise<string> {
  const { status, stdout, stderr } = await database.run(0, `set -e\n${command}`);
  if (status !== 0) throw new Error(`${command}\n${stdout}${stderr}`);
  return stdout;
}

/** Returns when the server has applied the declarations. */
async function deploy(database: Fixture, { applied }: RevocationSubject, edit: Edit): Promise<void> {
  await database.deploy(edit);
  const pod = database.cluster.pod(database.pods[0]);
  const log = () => pod.log(pod.spec.containers[0].name);
  if (typeof applied === 'string') await run(database, applied);
  else await database.cluster.until(`the log has ${applied}`, () => applied.test(log()));
}

/** Without the name of the user, so that those of two users can be compared. */
async function readPrivileges(database: Fixture, subject: RevocationSubject, user = 'clerk'): Promise<string> {
  const text = await run(database, subject.privileges(user));
  return text.replaceAll(user, 'USER').split('\n').sort().join('\n');
}

/** Returns the privileges that are left. */
async function revoke(database: Fixture, subject: RevocationSubject): Promise<string> {
  expect(await readPrivileges(database, subject)).toMatch(subject.revoked);
  await run(database, subject.revoke);
  const left = await readPrivileges(database, subject);
  expect(left).not.toMatch(subject.revoked);
  return left;
}

/** For an engine that applies its option `databases` when a server starts. */
export function testRevocationsAtStart(subject: RevocationSubject, logIn: (password: string) => string): void {
  const entry = (name: string, user: string) => ({ name, user, credentialsSecretName: 'login' });
  const databases = [entry('stock', 'keeper'), entry('my_shop', 'clerk')];
  let database: Fixture;
  let left: string;
  const privileges = (user?: string) => readPrivileges(database, subject, user);
  beforeAll(() => void (database = new Fixture(subject.target, ONE_SERVER)));
  afterAll(() => database.end());

  test('the update from 1.3.0 gives nothing back', async () => {
    await deploy(database, subject, { library: releasedLibrary('1.3.0'), options: { databases } });
    left = await revoke(database, subject);
    await deploy(database, subject, { options: { databases } });
    expect(await privileges()).toBe(left);
  });

  test('nor does a restart with another password and other entries, which take effect', async () => {
    database.cluster.setSecret('login', { password: `${PASSWORD}2` });
    const others = [entry('stock', 'porter'), entry('depot', 'keeper'), databases[1]];
    await deploy(database, subject, { options: { databases: others } });
    expect(await privileges()).toBe(left);
    expect(await privileges('porter')).toContain('stock');
    expect(await privileges('keeper')).toContain('depot');
    await run(database, logIn(`${PASSWORD}2`));
  });
}

/** Declares `clerk`, and then other roles that may write. */
export function withRoles(clerk: Partial<DatabaseRoleOptions> = {}, ...others: string[]): Edit {
  const access = Access.READ_WRITE;
  return {
    declare: (servers) => {
      const shop = servers.addDatabase('my_shop');
      shop.addRole('clerk', { access, ...clerk });
      for (const name of others) shop.addRole(name, { access });
    },
  };
}

/** For an engine that applies declarations to running servers, and keeps its roles with the data. */
export function testRevocations(subject: RevocationSubject): void {
  let database: Fixture;
  let left: string;
  const privileges = (user?: string) => readPrivileges(database, subject, user);
  beforeAll(() => void (database = new Fixture(subject.target, ONE_SERVER)));
  afterAll(() => database.end());

  test('the update from 1.3.0 gives nothing back', async () => {
    await deploy(database, subject, { ...withRoles(), library: releasedLibrary('1.3.0') });
    left = await revoke(database, subject);
    await deploy(database, subject, withRoles());
    expect(await privileges()).toBe(left);
  });

  test('nor does another role, or a new version of the password', async () => {
    await deploy(database, subject, withRoles({ passwordVersion: 2 }, 'porter'));
    expect(await privileges('porter')).toMatch(subject.revoked);
    expect([await privileges(), await privileges('clerk_v2')]).toEqual([left, left]);
  });

  test('nor does a restore into servers that have granted everything', async () => {
    const { cluster } = database;
    await deploy(database, subject, { ...withRoles({ passwordVersion: 2 }, 'porter'), props: backedUp() });
    const initialData = fromFile(await backUp(database));
    cluster.kubectl(['delete', 'statefulset/shop', 'deployment/shop-accounts']);
    const props = { ...ONE_SERVER.props, name: 'copy' };
    database = new Fixture(subject.target, { cluster, props, heldJob: 'restore' });
    await deploy(database, subject, withRoles({ passwordVersion: 2 }));
    const restoring = { ...withRoles({ passwordVersion: 3 }), props: { initialData } };
    database.apply(restoring);
    expect(await cluster.run('copy-restore')).toMatchObject({ status: 0 });
    await deploy(database, subject, restoring);
    expect([await privileges('clerk_v2'), await privileges('clerk_v3')]).toEqual([left, left]);
  });

  test('a higher access is granted in full', async () => {
    const program = withRoles({ passwordVersion: 3, access: Access.OWNER }, 'last');
    await deploy(database, subject, program);
    expect(await privileges('clerk_v3')).toMatch(subject.revoked);
  });
}
