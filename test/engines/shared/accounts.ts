/**
 * Goal: from one apply or sync and no Secret, an application has its migrated database. Databases, roles and passwords
 * then change under a writing client, which sees no error, and no server restarts. An engine joins with an
 * accounts.suite.ts.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiObject, Chart, Size, Testing, Yaml } from 'cdk8s';
import { Descriptor, engineOf } from './descriptor';
import {
  Access,
  Credentials,
  DatabaseRole,
  LogicalDatabaseOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../../src';
import { CURL_IMAGE } from '../../../src/constructs/engines/shared/curl-image';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { Pod } from '../../nodes/pod';
import { Result } from '../../nodes/processes';
import { ArgoApplication } from '../../tools/argo-application';

export interface AccountsSubject {
  readonly descriptor: Descriptor;
  readonly imageOf: (name: string) => Image;
  /** Options of the engine. */
  readonly options?: object;
  /** @default three servers with generated passwords */
  readonly props?: Partial<StatefulDatabaseProps>;
  /** Commands for `sh` in the image of the servers, with the variables of `connect`. Each fails if the server refuses it. */
  readonly client: {
    /** Creates the table, unless it exists. */
    readonly create: string;
    /** Adds one row. */
    readonly write: string;
    /** Prints the number of rows. */
    readonly count: string;
    /** The variable with the password. */
    readonly password: string;
  };
  /** An extension, and a command that needs it. */
  readonly extension?: { readonly name: string; readonly use: string };
  /** Further tests, before the Secrets are lost. */
  readonly more?: (trial: AccountsTrial) => void;
}

/** The program of the user, which the tests edit. */
interface Program {
  readonly shop?: LogicalDatabaseOptions;
  readonly options?: object;
  /** Declares more, and returns the roles that get a pod of their name. */
  readonly more?: (servers: StatefulDatabase) => { readonly [pod: string]: DatabaseRole };
}

export const SET = 'orders';
const ODD = 'it\'s "a\\b" $HOME %41:/@?#& ä';

/** A database, an application that writes to it, and the edits of their program. */
export class AccountsTrial {
  public cluster!: Cluster;
  public program: Program = {};
  private readonly writers = new Set<Pod>();
  private objects: any[] = [];

  constructor(private readonly subject: AccountsSubject) {}

  /** Applies the program with these changes. */
  public apply(changes: Program = {}): void {
    this.cluster.kubectl(['apply', '--filename=-'], {
      apiVersion: 'v1',
      kind: 'List',
      items: this.synthesize(changes),
    });
  }

  public synthesize(changes: Program = {}): any[] {
    this.program = { ...this.program, ...changes };
    const { descriptor, options, props, client } = this.subject;
    const chart = new Chart(Testing.app(), 'chart', { namespace: this.cluster.namespace });
    const engine = engineOf(descriptor, { ...options, ...this.program.options });
    const servers = new StatefulDatabase(chart, SET, {
      engine,
      replicas: 3,
      storage: Size.gibibytes(1),
      credentials: Credentials.generated(),
      ...props,
    });
    const { image } = servers.workload.containers[0];
    const shell = (work: string) => ['sh', '-c', `trap 'exit 0' TERM\n${work}`.replaceAll('$', '$$$$')];
    const application = (name: string, role: DatabaseRole, work: string) => {
      const containers = [{ name: 'application', image, command: shell(work) }];
      const spec = {
        selector: { matchLabels: { app: name } },
        template: { metadata: { labels: { app: name } }, spec: { containers } },
      };
      const deployment = new ApiObject(chart, name, {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name },
        spec,
      });
      role.connect(deployment);
      return deployment;
    };
    const shop = servers.addDatabase('shop', this.program.shop);
    const writer = application(
      'writer',
      shop.owner,
      `[ "$(${client.count})" -gt 0 ] || echo failed: not migrated
      while true; do if out=$({ ${client.write}; } 2>&1); then echo written; else echo "failed: $out"; fi; sleep 0.3; done`,
    );
    shop.addMigration({ image, command: shell(`${client.create} && { ${client.write}; }`), before: [writer] });
    for (const [name, role] of Object.entries(this.program.more?.(servers) ?? {}))
      application(name, role, 'sleep 3600 & wait');
    this.noteWriters();
    this.cluster.load(image, CURL_IMAGE);
    return (this.objects = Testing.synth(chart));
  }

  /** Waits as a user does: for the rollout of each Deployment. */
  public async inForce(): Promise<void> {
    for (const {
      metadata: { name },
    } of this.objects.filter(({ kind }) => kind === 'Deployment')) {
      await this.cluster.until(`${name} is rolled out`, () =>
        this.cluster.type(`kubectl rollout status deployment/${name} --timeout=10s`).then(
          () => true,
          () => false,
        ),
      );
    }
    await this.cluster.until('the old pods have ended', () =>
      [...this.cluster.pods.values()].every(({ stopping }) => !stopping),
    );
    const before = this.lines('written').length;
    await this.cluster.until('the client writes', () => this.lines('written').length > before + 2);
  }

  /** Runs a command in the pod of an application, or with other variables. */
  public run(
    application: string,
    command: string,
    variables: { readonly [name: string]: string } = {},
  ): Promise<Result> {
    const pod = [...this.cluster.pods.values()].find(
      ({ metadata, stopping }) => metadata.labels.app === application && !stopping,
    )!;
    return this.cluster.exec(pod.name, 'application', [
      'env',
      ...Object.entries(variables).map((each) => each.join('=')),
      'sh',
      '-c',
      command,
    ]);
  }

  public secret(name: string): { [key: string]: string } {
    const { data = {} } = JSON.parse(
      this.cluster.kubectl(['get', 'secret', name, '--ignore-not-found', '--output=json']) || '{}',
    );
    return Object.fromEntries(
      Object.entries<string>(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
    );
  }

  /** The lines in the logs of all writers so far that begin with this word. */
  public lines(word: 'written' | 'failed'): string[] {
    this.noteWriters();
    return [...this.writers]
      .flatMap((pod) => pod.log('application').split('\n'))
      .filter((line) => line.startsWith(word));
  }

  public get servers(): Pod[] {
    return [...this.cluster.pods.values()].filter(({ metadata }) => metadata.ownerReferences?.[0].name === SET);
  }

  /** Changes with each restart of a server. */
  public get runs(): string[] {
    return this.servers.map(({ metadata, restarts }) => `${metadata.uid} ${restarts}`).sort();
  }

  /** Deletes all objects of the program and the workloads of earlier ones, as pruning does. */
  public async prune(): Promise<void> {
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: this.objects });
    await this.cluster.type(
      'kubectl delete --filename=- --cascade=foreground && kubectl delete deployments,jobs --all',
      list,
    );
    await this.cluster.until('all pods are gone', () => this.cluster.pods.size === 0);
  }

  private noteWriters(): void {
    for (const pod of this.cluster.pods.values()) if (pod.metadata.labels.app === 'writer') this.writers.add(pod);
  }
}

export function testAccounts(subject: AccountsSubject): void {
  const { client, extension, imageOf } = subject;
  const trial = new AccountsTrial(subject);
  const works = async (application: string, command: string, variables = {}) =>
    (await trial.run(application, command, variables)).status === 0;
  const expectUndisturbed = () =>
    expect({ failed: trial.lines('failed'), runs: trial.runs }).toEqual({ failed: [], runs: firstRuns });
  let firstRuns: string[];

  beforeAll(() => {
    trial.cluster = new Cluster({ imageOf });
  });
  afterAll(() => trial.cluster.end());

  test('one apply without a Secret gives the application its migrated database', async () => {
    trial.apply();
    await trial.cluster.settled(SET);
    await trial.inForce();
    firstRuns = trial.runs;
    expect(trial.secret(`${SET}-login-shop`)).toEqual({
      'username': 'shop',
      'password': expect.stringMatching(/^\w{32}$/),
      'password-urlencoded': expect.any(String),
    });
    expectUndisturbed();
  });

  test('a database, roles and an extension are added', async () => {
    trial.cluster.setSecret('own', { word: ODD });
    trial.apply({
      shop: { extensions: extension && [extension.name] },
      more: (servers) => ({
        stock: servers.addDatabase('stock').owner,
        reports: servers
          .database('shop')
          .addReader('reports', { credentials: Credentials.fromSecretName('own', { password: 'word' }) }),
        clerk: servers.database('shop').addRole('clerk', { access: Access.READ_WRITE }),
      }),
    });
    await trial.inForce();
    expect(await trial.run('stock', `${client.create} && ${client.write}`)).toMatchObject({ status: 0 });
    expect(await trial.run('clerk', client.write)).toMatchObject({ status: 0 });
    expect(Number((await trial.run('reports', client.count)).stdout)).toBeGreaterThan(0);
    expect(await works('reports', client.write)).toBe(false);
    expect(trial.secret(`${SET}-login-reports`)['password-urlencoded']).toBe(
      encodeURIComponent(ODD).replace("'", '%27'),
    );
    if (extension) expect(await trial.run('writer', extension.use)).toMatchObject({ status: 0 });
    expectUndisturbed();
  });

  test('a password that changes in its Secret comes into force', async () => {
    trial.cluster.setSecret('own', { word: 'another one' });
    await trial.cluster.until(
      'applications have the new password',
      () => trial.secret(`${SET}-login-reports`).password === 'another one',
    );
    expect(await works('reports', client.count, { [client.password]: 'another one' })).toBe(true);
    await trial.cluster.until('the old password is refused', async () => !(await works('reports', client.count)));
    expectUndisturbed();
  });

  test('the password of the application is rotated, and the old one is revoked', async () => {
    const [, user] = (await trial.run('writer', 'env')).stdout.match(/^(\w*USER\w*)=shop$/m)!;
    const old = { [user]: 'shop', [client.password]: trial.secret(`${SET}-login-shop`).password };
    trial.apply({ shop: { ...trial.program.shop, passwordVersion: 2 } });
    await trial.inForce();
    expect((await trial.run('writer', `printenv ${user}`)).stdout).toBe('shop_v2\n');
    expect(await works('writer', client.count, old)).toBe(true);
    trial.apply({ shop: { ...trial.program.shop, oldestPasswordVersion: 2 } });
    await trial.inForce();
    await trial.cluster.until('the old login is refused', async () => !(await works('writer', client.count, old)));
    expectUndisturbed();
  });

  test('no password is in a log or a process list', async () => {
    const passwords = Object.values(trial.secret(`${SET}-accounts`));
    const pods = [...trial.cluster.pods.values()];
    const lists = await Promise.all(
      pods
        .filter(({ metadata }) => !metadata.labels.app)
        .flatMap(({ name, spec }) =>
          spec.containers.map((each: any) =>
            trial.cluster.exec(name, each.name, ['sh', '-c', 'cat /proc/[0-9]*/cmdline']),
          ),
        ),
    );
    const texts = [
      ...pods.flatMap((pod) => pod.containerNames.map((name) => pod.log(name))),
      ...lists.map(({ stdout }) => stdout),
    ].join();
    expect(passwords.length).toBeGreaterThan(4);
    expect(texts).toContain('copy-passwords.sh');
    expect([...passwords, ODD].filter((password) => texts.includes(password))).toEqual([]);
  });

  test('a deleted Secret comes back as it was', async () => {
    for (const names of [[`${SET}-credentials`, `${SET}-login-shop.v2`], [`${SET}-accounts`]]) {
      const inUse = () => JSON.stringify(names.map((name) => ({ ...trial.secret(name), 'login.shop': undefined })));
      const before = inUse();
      trial.cluster.kubectl(['delete', 'secret', ...names]);
      await trial.cluster.until(`${names.join(' and ')} are back`, () => inUse() === before);
    }
    expectUndisturbed();
  });

  subject.more?.(trial);

  test('the Secrets outlive the database, and if all are lost, its claims work with new ones', async () => {
    const { password } = trial.secret(`${SET}-credentials`);
    trial.apply({ more: undefined });
    const written = trial.lines('written').length;
    await trial.prune();
    expect(trial.secret(`${SET}-credentials`).password).toBe(password);
    await trial.cluster.type(`kubectl delete secret --selector cdk8s-stateful/passwords-of=${SET}`);
    trial.apply();
    await trial.cluster.settled(SET);
    await trial.inForce();
    expect(trial.secret(`${SET}-credentials`).password).not.toBe(password);
    expect(Number((await trial.run('writer', client.count)).stdout)).toBeGreaterThan(written);
  });
}

export function testUnderArgoCd(subject: AccountsSubject): void {
  const { client, extension, imageOf } = subject;

  test('under Argo CD, one sync is enough, and a merge adds a database and rotates a password', async () => {
    const trial = new AccountsTrial(subject);
    const cluster = (trial.cluster = new Cluster({ imageOf }));
    const folder = mkdtempSync(join(tmpdir(), 'accounts-'));
    const application = new ArgoApplication(cluster, folder);
    const write = (changes: Program) =>
      writeFileSync(join(folder, 'all.yaml'), Yaml.stringify(...trial.synthesize(changes)));
    const reader = (servers: StatefulDatabase) => ({ reports: servers.database('shop').addReader('reports') });
    const inForce = async () => {
      await application.synced();
      await cluster.settled(SET);
      await trial.inForce();
      await application.healthy();
    };
    try {
      write({ shop: { extensions: extension && [extension.name] }, more: reader });
      await application.start();
      await inForce();
      const { runs } = trial;
      expect(Number((await trial.run('reports', client.count)).stdout)).toBeGreaterThan(0);
      if (extension) expect(await trial.run('writer', extension.use)).toMatchObject({ status: 0 });

      write({
        shop: { ...trial.program.shop, passwordVersion: 2 },
        more: (servers) => ({ ...reader(servers), stock: servers.addDatabase('stock').owner }),
      });
      await application.commit();
      await inForce();
      expect((await trial.run('writer', 'env')).stdout).toMatch(/^\w*USER\w*=shop_v2$/m);
      expect(await trial.run('stock', `${client.create} && { ${client.write}; }`)).toMatchObject({ status: 0 });
      expect({ failed: trial.lines('failed'), runs: trial.runs }).toEqual({ failed: [], runs });
    } finally {
      await application.end();
      await cluster.end();
      rmSync(folder, { recursive: true });
    }
  });
}
