import { Cron, Size, Testing } from 'cdk8s';
import { postgresqlImage } from './images';
import { ask, CREDENTIALS, execute, PSQL } from './sql';
import { Engine, PostgresqlOptions, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { lastRefusal } from '../../durability/printed';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { Result } from '../../nodes/processes';
import { repeatWrites, Writer } from '../shared/writer';

const SECRETS = { credentials: CREDENTIALS, shop: { password: 'shop\'s "word"\n' } };

const DATABASES = [{ name: 'shop', credentialsSecretName: 'shop' }];

/** It goes on after the rows of an earlier writer, which would hide lost ones. */
const WRITER = `export PGCONNECT_TIMEOUT=5
until last=$(psql -Atqc 'CREATE TABLE IF NOT EXISTS written (number int)' -c 'SELECT coalesce(max(number), 0) FROM written'); do sleep 0.2; done
${repeatWrites('psql -qc "INSERT INTO written VALUES ($number)" 2> /dev/null', 0.1, '$last')}`;

type Options = Partial<PostgresqlOptions>;
type Props = Partial<StatefulDatabaseProps>;

/** A synthesized PostgreSQL called `orders` with the database `shop`, and the cluster that runs it. */
export class Database {
  public readonly cluster: Cluster;

  constructor(
    public readonly release: string,
    change: (image: Image) => Image = (image) => image,
  ) {
    const imageOf = (image: string): Image =>
      image.startsWith('postgres:') ? change(postgresqlImage(image)) : postgresqlImage(image);
    this.cluster = new Cluster({ imageOf, secrets: SECRETS });
  }

  /** Applies the database and waits until it is rolled out, and its primary is open or says why it is not. */
  public async deploy(options: Options = {}, props: Props = {}): Promise<void> {
    const { name = 'orders', replicas } = props;
    this.apply(options, props);
    await this.cluster.settled(name);
    if (replicas === 0) return;
    const hasRefused = () => lastRefusal(this.cluster.pod(`${name}-0`).log('postgresql')) !== undefined;
    await this.cluster.until(`${name} is open`, async () => hasRefused() || (await this.isOpen(name)));
  }

  /** A primary is ready while it is still closed, and the Service follows its readiness a moment later. */
  private async isOpen(name: string): Promise<boolean> {
    const { status } = this.cluster.pods.has('client')
      ? await this.cluster.exec('client', 'client', ['pg_isready', '-h', `${name}-read-write`])
      : await this.execute(0, 'SELECT 1', undefined, name);
    return status === 0;
  }

  public apply(options: Options = {}, props: Props = {}): void {
    this.cluster.apply(this.objects(options, props));
  }

  /** The synthesized objects and a pod of an application. */
  public objects(options: Options = {}, props: Props = {}): any[] {
    const chart = Testing.chart();
    const claim = kplus.PersistentVolumeClaim.fromClaimName(chart, 'backups', 'backups');
    const database = new StatefulDatabase(chart, 'database', {
      name: 'orders',
      engine: Engine.postgresql({ version: this.release, databases: DATABASES, ...options }),
      replicas: 3,
      storage: Size.gibibytes(1),
      credentialsSecretName: 'credentials',
      backup: { schedule: Cron.daily(), claim, keep: 2 },
      ...props,
    });
    if ((options.databases ?? DATABASES).length > 0) client(chart, 'client', database, 'sleep infinity');
    return Testing.synth(chart);
  }

  /** The claim for backups. */
  public backups(): kplus.IPersistentVolumeClaim {
    return kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');
  }

  /** Runs an application that writes during an event, and checks that the primary then has each acknowledged row. */
  public async survives(event: string, during: () => Promise<void>): Promise<void> {
    const chart = Testing.chart();
    const database = new StatefulDatabase(chart, 'orders', {
      engine: Engine.postgresql({ version: this.release, databases: DATABASES }),
      replicas: 3,
      storage: Size.gibibytes(1),
      credentialsSecretName: 'credentials',
    });
    client(chart, 'writer', database, WRITER);
    this.cluster.apply(Testing.synth(chart).filter(({ kind }) => kind === 'Pod'));
    const writer = new Writer(this.cluster);
    await writer.moreWrites();
    const read = async () => (await this.ask(0, 'SELECT number FROM written', 'shop')).split('\n');
    const [version] = (await this.ask(0, 'SHOW server_version')).split(' ');
    await writer.survives(`PostgreSQL ${version}`, event, during, [read]);
    await this.cluster.delete('writer', 0);
  }

  public ask(ordinal: number, sql: string, database?: string): Promise<string> {
    return ask(this.cluster, `orders-${ordinal}`, sql, database);
  }

  public execute(ordinal: number, sql: string, database?: string, name = 'orders'): Promise<Result> {
    return execute(this.cluster, `${name}-${ordinal}`, sql, database);
  }

  /** Runs SQL as an application, with its environment and optional changes of it. */
  public client(sql: string, changes: { readonly [variable: string]: string } = {}): Promise<Result> {
    const variables = Object.entries(changes).map(([name, value]) => `${name}=${value}`);
    return this.cluster.exec('client', 'client', ['env', ...variables, ...PSQL, '-c', sql]);
  }

  /** Runs SQL as an application, which has to succeed. */
  public async write(sql: string): Promise<void> {
    expect(await this.client(sql)).toMatchObject({ status: 0, stderr: '' });
  }

  /** Waits until a server returns the expected answer. */
  public async answers(ordinal: number, sql: string, expected: string, database?: string): Promise<void> {
    let last = '';
    await this.cluster
      .until(
        `${sql} is ${expected} on ${ordinal}`,
        async () => (last = (await this.execute(ordinal, sql, database)).stdout.trim()) === expected,
      )
      .catch((error) => {
        throw new Error(`answered: ${last}\n${error.message}`);
      });
  }

  public async streams(standbys: number): Promise<void> {
    await this.answers(
      0,
      "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'orders-%'",
      String(standbys),
    );
  }
}

/** Adds a pod of an application. */
function client(
  scope: kplus.Pod['node']['scope'] & object,
  name: string,
  database: StatefulDatabase,
  script: string,
): void {
  new kplus.Pod(scope, name, {
    metadata: { name },
    securityContext: { user: 999, group: 999 },
    containers: [
      {
        name,
        image: database.workload.containers[0].image,
        command: ['sh', '-c', script],
        envVariables: database.clientEnvironment('shop'),
      },
    ],
  });
}
