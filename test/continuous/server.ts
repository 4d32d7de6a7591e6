/**
 * A server of the database `orders` on a `Loopback`, with the real scripts, PostgreSQL and pgBackRest. The test takes the
 * part of Patroni: it starts the server with the settings of the manifests, copies it, and promotes it.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { Cron } from 'cdk8s';
import { BUCKET, Loopback, until } from './loopback';
import { Ended, ProcessPod } from './process-pod';
import { Backups, Credentials, Engine, StatefulDatabaseProps } from '../../src';
import { joinLines } from '../engines/shared/scripts';
import { synthesized } from '../engines/shared/synthesized';
import { Secrets } from '../nodes/cluster';
import { BACKS_UP_TO_HISTORY, pattern } from '../messages';

/** A change of the scripts or the settings in the manifests. */
export type Mutation = readonly [before: string, after: string];

export interface ServerProps extends Partial<StatefulDatabaseProps> {
  readonly namespace?: string;
  /** The UID of its ServiceAccount, which differs in another cluster. */
  readonly account?: string;
  /** That of the superuser and of `replicator`. */
  readonly password?: string;
  readonly secrets?: Secrets;
  readonly mutations?: readonly Mutation[];
}

export const VERIFIED = { verify: { schedule: Cron.weekly() } };

function synthesize({ mutations = [], ...props }: ServerProps): any[] {
  const objects = synthesized({
    name: 'orders',
    engine: Engine.postgresql({ version: '17' }),
    replicas: 1,
    clients: [],
    credentials: Credentials.fromSecretName('passwords'),
    backups: Backups.toBucket(BUCKET, VERIFIED),
    ...props,
  });
  return mutations.reduce(mutate, objects);
}

function mutate(objects: any[], [before, after]: Mutation): any[] {
  let isChanged = false;
  const changed = JSON.parse(JSON.stringify(objects), (_, value) => {
    if (typeof value !== 'string' || !joinLines(value).includes(before)) return value;
    isChanged = true;
    return joinLines(value).split(before).join(after);
  });
  if (!isChanged) throw new Error(`The manifests lack: ${before}`);
  return changed;
}

export class Server {
  /** A pod with an empty volume. */
  public static async create(loopback: Loopback, props: ServerProps = {}): Promise<Server> {
    const server = new Server(loopback, props);
    server.pod = await server.startPod('orders-0', server.objects.find(({ kind }) => kind === 'StatefulSet').spec);
    await server.sh('echo [peers] > "$PGSERVICEFILE"');
    return server;
  }

  /** A primary with the table `items`, after the backup that it has taken by itself. */
  public static async found(loopback: Loopback, props?: ServerProps): Promise<Server> {
    const server = await Server.create(loopback, props);
    expectSuccess(await server.prepare());
    await server.start();
    await server.sql('CREATE TABLE IF NOT EXISTS items (id int)');
    await server.untilBackedUp();
    return server;
  }

  public pod!: ProcessPod;
  /** That of the last backup that `untilBackedUp` has seen. */
  public history = '';
  private readonly objects: any[];
  private readonly address: string;

  private constructor(
    private readonly loopback: Loopback,
    private readonly props: ServerProps,
  ) {
    this.objects = synthesize(props);
    this.address = loopback.newAddress();
  }

  /** The output of take-backups.sh. */
  public get log(): string {
    return readFileSync(this.pod.path('/tmp/loop.log'), 'utf8');
  }

  public get dataFolder(): string {
    return this.pod.path(this.pod.variablesOf('postgresql').PGDATA);
  }

  /** The steps of member.py for the first pod. */
  public prepare(): Promise<Ended> {
    const found = 'sh /pinned-scripts/prepare.sh postgres > /dev/null 2>&1';
    return this.pod.run('prepare', `sh /pinned-scripts/restore.sh; [ -e "$PGDATA/PG_VERSION" ] || ${found}`);
  }

  public async start({ takesBackups = true } = {}): Promise<void> {
    const { parameters, recovery_conf } = JSON.parse(this.pod.variablesOf('prepare').SETTINGS).postgresql;
    const settings = Object.entries({ ...parameters, ...recovery_conf, listen_addresses: this.address });
    const lines = ["include 'postgresql.base.conf'", ...settings.map(([name, value]) => `${name} = '${value}'`)];
    writeFileSync(this.pod.path('/tmp/postgresql.conf'), `${lines.join('\n')}\n`);
    await this.sh(`. /pinned-scripts/library.sh; cd "$PGDATA"
      [ -e postgresql.base.conf ] || mv postgresql.conf postgresql.base.conf
      cp /tmp/postgresql.conf .
      pg_ctl start -s -t 300 -l /tmp/server.log`);
    if (takesBackups) await this.startLoop();
  }

  public async startLoop(): Promise<void> {
    const loop = '/pinned-scripts/take-backups.sh';
    await this.sh(
      `touch /tmp/loop.log; if [ -e ${loop} ]; then sh ${loop} > /tmp/loop.log 2>&1 & echo $! > /tmp/loop; fi`,
    );
  }

  /** From then on, nothing repairs the bucket. */
  public async stopLoop(): Promise<void> {
    await this.sh('kill "$(cat /tmp/loop)"');
  }

  /** It takes no backups until `startLoop`. */
  public async addStandby(): Promise<Server> {
    const standby = await Server.create(this.loopback, this.props);
    const source = `host=${this.address} user=replicator password=${this.password}`;
    await standby.sh(`pg_basebackup -d '${source}' -D "$PGDATA" --checkpoint=fast --write-recovery-conf`);
    await standby.start({ takesBackups: false });
    return standby;
  }

  /** Runs a script in the container of the server. Returns its output, or throws that. */
  public async sh(script: string): Promise<string> {
    return expectSuccess(await this.pod.run('postgresql', script)).trim();
  }

  public sql(statement: string, database = 'postgres'): Promise<string> {
    return this.sh(
      `psql -U postgres -XAtq -v ON_ERROR_STOP=1 -h /var/run/postgresql -d ${database} << 'SQL'\n${statement}\nSQL`,
    );
  }

  /** Commits each row in a WAL segment of its own. Returns their names. */
  public async write(...ids: readonly number[]): Promise<string[]> {
    const statements = ids.map((id) => `INSERT INTO items VALUES (${id}); SELECT pg_walfile_name(pg_switch_wal());`);
    return (await this.sql(statements.join('\n'))).split('\n');
  }

  /** The same, until they are in the bucket. */
  public async archive(...ids: readonly number[]): Promise<string[]> {
    const segments = await this.write(...ids);
    await this.untilAnswer(`SELECT last_archived_wal COLLATE "C" >= '${segments.at(-1)}' FROM pg_stat_archiver`);
    return segments;
  }

  public untilAnswer(condition: string): Promise<void> {
    return until(condition, async () => (await this.sql(condition)) === 't');
  }

  public async untilBackedUp(count = 1): Promise<void> {
    const isDone = () => this.log.split('expire command end: completed successfully').length > count;
    await until(`${count} backups`, isDone).catch((error) => {
      throw new Error(`${error.message}\n${this.log}${readFileSync(this.pod.path('/tmp/server.log'), 'utf8')}`);
    });
    this.history = [...this.log.matchAll(new RegExp(pattern`${BACKS_UP_TO_HISTORY} (\w+)`, 'g'))].at(-1)![1];
  }

  /** The present time, as `initialData` takes it. */
  public now(): Promise<string> {
    return this.sql(`SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
  }

  /** The pod of a CronJob. Its main container has the name of the role. */
  public startJob(role: 'backup' | 'verify'): Promise<ProcessPod> {
    const { spec } = this.objects.find(({ kind, metadata }) => kind === 'CronJob' && metadata.name.endsWith(role));
    return this.startPod(role, spec.jobTemplate.spec);
  }

  public async runJob(role: 'backup' | 'verify'): Promise<Ended> {
    return (await this.startJob(role)).run(role);
  }

  /** Prepares an empty pod. Returns the id of its refusal, or the rows that a client then reads. */
  public async outcome(): Promise<string> {
    const { status, output } = await this.prepare();
    if (status !== 0) return /Refused \((.*?)\)/.exec(output)?.[1] ?? output;
    await this.start({ takesBackups: false });
    if ((await this.sql("SELECT to_regclass('items')")) === '') return 'empty';
    return this.sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM items");
  }

  private get password(): string {
    return this.props.password ?? 'first';
  }

  private startPod(name: string, { template }: any): Promise<ProcessPod> {
    const { account = 'a1', namespace = 'shop', secrets } = this.props;
    const given = { passwords: { 'password': this.password, 'replication-password': this.password }, ...secrets };
    const hosts = `${this.address} orders-read-write`;
    return this.loopback.startPod(name, template.spec, { account, given, hosts, namespace, objects: this.objects });
  }
}

export function expectSuccess({ status, output }: Ended): string {
  if (status !== 0) throw new Error(`status ${status}: ${output}`);
  return output;
}
