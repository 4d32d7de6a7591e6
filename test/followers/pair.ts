/** Two databases on real nodes, each in a namespace of its own with an application that writes all the time. */
import { App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { postgresqlImage } from '../engines/postgresql/images';
import { ask } from '../engines/postgresql/sql';
import { Cluster } from '../nodes/cluster';
import { applyWithJobs } from '../refusals/advice';

const WRITE = `trap exit TERM; while true; do
  id=$(timeout 10 psql -XAtqw -c 'INSERT INTO rows DEFAULT VALUES RETURNING id' 2> /dev/null) && echo "$id $(date +%s.%N)"
  sleep 0.3
done`;

export interface Write {
  readonly id: string;
  readonly time: number;
  readonly side: Side;
}

export class Side {
  public readonly cluster = new Cluster({ imageOf: postgresqlImage });
  public objects: any[] = [];
  private readonly logs = new Map<string, string>();

  constructor(public readonly props: Partial<StatefulDatabaseProps>) {}

  /** The database `orders`, and its application if it has one. */
  public declare(app: App, props: Partial<StatefulDatabaseProps> = {}, hasWriter = true): StatefulDatabase {
    const { namespace } = this.cluster;
    const chart = new Chart(app, namespace, { namespace });
    const common = { engine: Engine.postgresql({ version: '17' }), replicas: 2, storage: Size.gibibytes(1) };
    const database = new StatefulDatabase(chart, 'orders', { ...common, clients: [], ...this.props, ...props });
    const shop = database.addDatabase('shop');
    if (!hasWriter) return database;
    const writer = new kplus.Deployment(chart, 'writer', {
      metadata: { name: 'writer' },
      replicas: 1,
      securityContext: { user: 999, group: 999 },
      containers: [{ image: 'postgres:17', command: ['sh', '-c', WRITE], resources: {} }],
    });
    shop.connect(writer);
    return database;
  }

  public apply(app: App): void {
    const before = this.objects;
    this.objects = Chart.of(app.node.findChild(this.cluster.namespace)).toJson();
    applyWithJobs(this.cluster, this.objects);
    this.cluster.prune(before, this.objects);
  }

  public async leader(): Promise<string> {
    const pods = await this.cluster.type('kubectl get pods -l cdk8s-stateful/role=primary -o name');
    return pods.trim().replace('pod/', '');
  }

  public async ask(sql: string, database = 'shop'): Promise<string> {
    return ask(this.cluster, await this.leader(), sql, database);
  }

  public isPrimary = (): Promise<boolean> =>
    this.ask('SELECT NOT pg_is_in_recovery()').then(
      (answer) => answer === 't',
      () => false,
    );

  /** A text that changes when a server restarts. */
  public get runs(): string[] {
    return this.servers.map(({ metadata, restarts }) => `${metadata.uid} ${restarts}`);
  }

  public get servers() {
    return this.cluster.podsNamed('orders-').filter(({ name }) => /^orders-\d$/.test(name));
  }

  /** The writes that its application has seen acknowledged. */
  public get writes(): Write[] {
    for (const pod of this.cluster.podsNamed('writer-')) this.logs.set(pod.name, pod.log('main'));
    const lines = [...this.logs.values()].join('\n').matchAll(/^(\S{36}) (\d+\.\d+)$/gm);
    return [...lines].map(([, id, time]) => ({ id, time: Number(time), side: this }));
  }

  public async moreWrites(): Promise<void> {
    const { length } = this.writes;
    await this.cluster.until('the application writes', () => this.writes.length > length + 3);
  }

  public async lacking(writes: readonly Write[]): Promise<Write[]> {
    const ids = new Set((await this.ask('SELECT id FROM rows')).split('\n'));
    return writes.filter(({ id }) => !ids.has(id));
  }

  public async catchesUp(writes: readonly Write[]): Promise<void> {
    const hasAll = async (): Promise<boolean> => (await this.lacking(writes)).length === 0;
    await this.cluster.until('the follower has the writes', () => hasAll().catch(() => false));
  }

  public async refuses(id: string): Promise<void> {
    const isNoted = (): boolean =>
      this.servers.some(({ metadata }) => Object.values(metadata.annotations).join().includes(`(${id})`));
    await this.cluster.until(`a server reports ${id}`, isNoted);
  }

  public async createTable(): Promise<void> {
    await this.cluster.settled('orders');
    await this.ask('CREATE TABLE rows (id uuid PRIMARY KEY DEFAULT gen_random_uuid()); GRANT ALL ON rows TO shop');
    await this.moreWrites();
  }
}

/** Checks that the writes since a time went first to one database and then to the other, and that none is lost. */
export async function expectHandover(from: Side, to: Side, since: number): Promise<void> {
  await to.moreWrites();
  const [before, after] = [from, to].map(({ writes }) => writes.filter(({ time }) => time > since));
  const pause = after[0].time - (before.at(-1)?.time ?? since);
  console.log(
    `Writes paused for ${pause.toFixed(1)} s, and went on ${(after[0].time - since).toFixed(1)} s after the merge.`,
  );
  expect(pause).toBeGreaterThan(0);
  expect(await to.lacking([...from.writes, ...to.writes])).toEqual([]);
}

export const now = (): number => Date.now() / 1000;
