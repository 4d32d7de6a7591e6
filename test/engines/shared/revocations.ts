/** Goal: a privilege that an administrator has revoked stays revoked, until the declaration of that role changes. */
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { Descriptor, engineOf, secretsOf } from './descriptor';
import { backupClaim } from './synthesized';
import * as present from '../../../src';
import { certificateFor } from '../../application/charts';
import { releasedLibrary } from '../../disasters/released-library';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';

export const PASSWORD = 'Thirty-letters-and-1-digit';

/** Commands run in the container of a server. The role `clerk` may write to the database `my_shop`. */
export interface RevocationSubject {
  readonly descriptor: Descriptor;
  readonly imageOf: (name: string) => Image;
  readonly options?: object;
  /** Takes some privileges from `clerk`. */
  readonly revoke: string;
  /** Prints the privileges of a user, as the server has them. */
  readonly privileges: (user: string) => string;
  /** Matches them before the revocation, and not after it. */
  readonly revoked: RegExp;
  /** Ends when this pod has applied the declarations. A pattern is for its log. */
  readonly applied: RegExp | string;
}

interface Program {
  readonly library?: typeof present;
  readonly databases?: readonly present.ApplicationDatabase[];
  readonly declare?: (servers: present.StatefulDatabase) => void;
  readonly props?: Partial<present.StatefulDatabaseProps>;
}

/** One server, for the tests of a `describe`. */
export class RevocationTrial {
  public cluster!: Cluster;
  private name = 'db';
  private hasCertificate = false;

  constructor(private readonly subject: RevocationSubject) {
    beforeAll(() => {
      const keys = { 'replication-password': 'replicate', 'keyfile': 'abcdefghijklmnop', 'erlang-cookie': 'cookie' };
      const secrets = { passwords: { password: PASSWORD, ...keys }, login: { password: PASSWORD } };
      this.cluster = new Cluster({ imageOf: subject.imageOf, secrets });
    });
    afterAll(() => this.cluster.end());
  }

  public apply({ library = present, databases, declare, props }: Program): void {
    const { descriptor, options } = this.subject;
    const chart = new Chart(Testing.app(), 'chart', { namespace: this.cluster.namespace });
    const servers = new library.StatefulDatabase(chart, 'db', {
      engine: engineOf(descriptor, { ...options, databases }, library.Engine),
      replicas: 1,
      storage: Size.gibibytes(1),
      resources: { memory: { limit: Size.mebibytes(1366) } },
      ...secretsOf(descriptor),
      ...props,
    });
    declare?.(servers);
    if (descriptor.needsTls && !this.hasCertificate) this.cluster.setSecret('certificate', certificateFor(servers));
    this.hasCertificate = true;
    this.name = servers.workload.name;
    this.cluster.apply(Testing.synth(chart));
  }

  public async deploy(program: Program): Promise<void> {
    this.apply(program);
    await this.applied();
  }

  public async applied(): Promise<void> {
    const { applied } = this.subject;
    await this.cluster.settled(this.name);
    const pod = this.cluster.pod(`${this.name}-0`);
    if (typeof applied === 'string') await this.run(applied);
    else await this.cluster.until(`the log has ${applied}`, () => applied.test(pod.log(pod.spec.containers[0].name)));
  }

  public async run(command: string): Promise<string> {
    const { name, spec } = this.cluster.pod(`${this.name}-0`);
    const { status, stdout, stderr } = await this.cluster.exec(name, spec.containers[0].name, ['bash', '-ec', command]);
    if (status !== 0) throw new Error(`${command}\n${stdout}${stderr}`);
    return stdout;
  }

  /** Without the name of the user, so that those of two users can be compared. */
  public async privileges(user = 'clerk'): Promise<string> {
    const text = await this.run(this.subject.privileges(user));
    return text.replaceAll(user, 'USER').split('\n').sort().join('\n');
  }

  /** Returns the privileges that are left. */
  public async revoke(): Promise<string> {
    expect(await this.privileges()).toMatch(this.subject.revoked);
    await this.run(this.subject.revoke);
    const left = await this.privileges();
    expect(left).not.toMatch(this.subject.revoked);
    return left;
  }
}

/** For an engine that applies its option `databases` when a server starts. */
export function testRevocationsAtStart(subject: RevocationSubject, logIn: (password: string) => string): void {
  const trial = new RevocationTrial(subject);
  const entry = (name: string, user: string) => ({ name, user, credentialsSecretName: 'login' });
  const databases = [entry('stock', 'keeper'), entry('my_shop', 'clerk')];
  let left: string;

  test('the update from 1.3.0 gives nothing back', async () => {
    await trial.deploy({ library: releasedLibrary('1.3.0'), databases });
    left = await trial.revoke();
    await trial.deploy({ databases });
    expect(await trial.privileges()).toBe(left);
  });

  test('nor does a restart with another password and other entries, which take effect', async () => {
    trial.cluster.setSecret('login', { password: `${PASSWORD}2` });
    await trial.deploy({ databases: [entry('stock', 'porter'), entry('depot', 'keeper'), databases[1]] });
    expect(await trial.privileges()).toBe(left);
    expect(await trial.privileges('porter')).toContain('stock');
    expect(await trial.privileges('keeper')).toContain('depot');
    await trial.run(logIn(`${PASSWORD}2`));
  });
}

/** Declares `clerk`, and then other roles that may write. */
export function withRoles(clerk: Partial<present.DatabaseRoleOptions> = {}, ...others: string[]): Program {
  const access = present.Access.READ_WRITE;
  return {
    declare: (servers) => {
      const shop = servers.addDatabase('my_shop');
      shop.addRole('clerk', { access, ...clerk });
      for (const name of others) shop.addRole(name, { access });
    },
    props: { backup: { schedule: Cron.daily(), claim: backupClaim() } },
  };
}

/** For an engine that applies declarations to running servers, and keeps its roles with the data. */
export function testRevocations(subject: RevocationSubject): void {
  const trial = new RevocationTrial(subject);
  let left: string;

  test('the update from 1.3.0 gives nothing back', async () => {
    await trial.deploy({ ...withRoles(), library: releasedLibrary('1.3.0') });
    left = await trial.revoke();
    await trial.deploy(withRoles());
    expect(await trial.privileges()).toBe(left);
  });

  test('nor does another role, or a new version of the password', async () => {
    await trial.deploy(withRoles({ passwordVersion: 2 }, 'porter'));
    expect(await trial.privileges('porter')).toMatch(subject.revoked);
    expect([await trial.privileges(), await trial.privileges('clerk_v2')]).toEqual([left, left]);
  });

  test('nor does a restore into servers that have granted everything', async () => {
    const { cluster } = trial;
    const { stdout, status } = await cluster.run('db-backup');
    expect(status).toBe(0);
    const [file] = /db-\d{8}T\d{6}Z[.a-z]*[a-z]/.exec(stdout)!;
    cluster.kubectl(['delete', 'statefulset/db', 'deployment/db-accounts']);
    await trial.deploy({ ...withRoles({ passwordVersion: 2 }), props: { name: 'copy' } });
    const props = { name: 'copy', restore: { claim: backupClaim(), file } };
    trial.apply({ ...withRoles({ passwordVersion: 3 }), props });
    expect(await cluster.run('copy-restore')).toMatchObject({ status: 0 });
    await trial.applied();
    expect([await trial.privileges('clerk_v2'), await trial.privileges('clerk_v3')]).toEqual([left, left]);
  });

  test('a higher access is granted in full', async () => {
    const program = withRoles({ passwordVersion: 3, access: present.Access.OWNER }, 'last');
    await trial.deploy({ ...program, props: { name: 'copy' } });
    expect(await trial.privileges('clerk_v3')).toMatch(subject.revoked);
  });
}
