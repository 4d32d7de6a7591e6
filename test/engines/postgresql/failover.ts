import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { postgresqlImage } from './images';
import { ask, CREDENTIALS, execute } from './sql';
import { POSTGRESQL } from './target';
import { Engine, PostgresqlOptions, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import { PATRONI_IMAGE } from '../../../src/constructs/engines/postgresql/patroni-copy';
import { Client, CLIENT, clientImage, Recording } from '../../disasters/client';
import {
  checkRegisters,
  checkSet,
  measurementOf,
  ofReplacedPrimaries,
  WORKERS_OF_SERVICE,
} from '../../disasters/history';
import { Cluster } from '../../nodes/cluster';
import { Pod } from '../../nodes/pod';
import { pause, Result } from '../../nodes/processes';
import { recorded } from '../../nodes/record';

export const FAILOVER = { failover: {} };
export const OWN_IMAGE = { failover: { image: 'example.com/patroni:17' } };

const SECRETS = { credentials: CREDENTIALS, shop: { password: 'shop\'s "word"' } };

export function startCluster(): Cluster {
  const cluster = new Cluster({
    imageOf: (name) => (name === CLIENT ? clientImage() : postgresqlImage(name)),
    secrets: SECRETS,
  });
  // One more for the clients, whose kubelet has to keep running.
  cluster.ensureNodes(4);
  cluster.load('postgres:17-trixie', PATRONI_IMAGE);
  return cluster;
}

type Options = Partial<PostgresqlOptions>;
type Props = Partial<StatefulDatabaseProps>;

/** A synthesized PostgreSQL with the database `shop`, applied as a user does it. */
export class Database {
  public members: string[] = [];
  /** An upgrade numbers the timelines anew, so they no longer give the order of the primaries. */
  public hasUpgraded = false;
  private recording!: Recording;

  constructor(
    private readonly cluster: Cluster,
    public readonly name: string,
  ) {}

  public manifests(options: Options = FAILOVER, props: Props = {}): string {
    const chart = new Chart(Testing.app(), 'test', { namespace: this.cluster.namespace });
    const databases = [{ name: 'shop', credentialsSecretName: 'shop' }];
    const engine = Engine.postgresql({ version: '17', databases, ...options });
    const { replicas = 3 } = props;
    new StatefulDatabase(chart, this.name, {
      name: this.name,
      engine,
      replicas,
      storage: Size.gibibytes(1),
      credentialsSecretName: 'credentials',
      ...props,
    });
    this.members = Array.from({ length: replicas }, (_, ordinal) => `${this.name}-${ordinal}`);
    return Yaml.stringify(...Testing.synth(chart));
  }

  public async deploy(options?: Options, props?: Props): Promise<void> {
    await this.cluster.type('kubectl apply -f -', this.manifests(options, props));
    await this.settled();
  }

  /** Waits until all pods are ready with the current template, and one standby confirms the commits of a primary. */
  public async settled(): Promise<void> {
    await this.cluster.settled(this.name);
    const { length } = this.members;
    const hasPatroni = this.pod(this.members[0]).spec.containers[0].ports.some(({ name }: any) => name === 'patroni');
    if (length === 1 || !hasPatroni) return;
    await this.until('a standby is synchronous', async () => {
      const sync = await this.cluster.type(
        `kubectl get configmap ${this.name}-sync --ignore-not-found -o jsonpath='{.metadata.annotations.sync_standby}'`,
      );
      const sql =
        "SELECT count(*), max(application_name) FILTER (WHERE sync_state = 'sync') FROM pg_stat_replication WHERE state = 'streaming'";
      return sync !== '' && (await this.execute(await this.primary(), sql)).stdout.trim() === `${length - 1}|${sync}`;
    });
  }

  /** The pod that the Service for writers leads to, as soon as there is exactly one. */
  public async primary(): Promise<string> {
    let names: string[] = [];
    await this.until('there is one primary', async () => {
      const { items } = JSON.parse(
        await this.cluster.type(`kubectl get endpointslice -l kubernetes.io/service-name=${this.service} -o json`),
      );
      names = items
        .flatMap(({ endpoints }: any) => endpoints ?? [])
        .filter(({ conditions }: any) => conditions.ready)
        .map(({ targetRef }: any) => targetRef.name);
      return names.length === 1;
    });
    return names[0];
  }

  public async replaced(former: string): Promise<string> {
    await this.until(`${former} is replaced`, async () => (await this.primary()) !== former);
    return this.primary();
  }

  /** Starts clients that write through the Service, and to each server directly. */
  public async startWriters(certificate?: { readonly [file: string]: string }): Promise<void> {
    const { cluster, name, service: host } = this;
    const config = {
      engine: 'postgresql',
      set: name,
      host,
      port: 5432,
      database: 'shop',
      user: 'shop',
      ...SECRETS.shop,
      certificate,
      history: 1,
    };
    const client = new Client(cluster, config);
    await client.ask('prepare');
    await cluster.delete(client.name, 0);
    const hosts = [
      ...Array<string>(WORKERS_OF_SERVICE).fill(host),
      ...this.members.map((member) => `${member}.${name}-headless`),
    ];
    const servers = {
      labelSelector: { matchLabels: { 'app.kubernetes.io/instance': name } },
      topologyKey: 'kubernetes.io/hostname',
    };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [servers] } };
    this.recording = new Recording(cluster, { ...config, hosts, pause: 100 }, { affinity });
    await this.isWritten();
  }

  /** Waits until the Service has answered more writes. */
  public isWritten(): Promise<void> {
    return this.recording.moreWrites(10);
  }

  /** Judges the calls of all clients so far, and records those during an event. */
  public async trial(event: string, cause: (primary: string) => Promise<void>): Promise<void> {
    await recorded(
      { table: 'failover', server: POSTGRESQL.server, event },
      () => this.cluster,
      async (measured) => {
        await this.settled();
        const first = this.recording.calls.length;
        await this.isWritten();
        await cause(await this.primary());
        await this.settled();
        await this.isWritten();
        const before = [...this.recording.calls];
        const rows = (await this.ask(await this.primary(), 'SELECT element FROM disasters.elements', 'shop'))
          .split('\n')
          .map(Number);
        // A call that was under way has ended by then.
        await pause(6);
        const { calls } = this.recording;
        const [{ lost }, { foreign }] = [checkSet(before, rows), checkSet(calls, rows)];
        // Standbys answer reads with old data.
        const registers = checkRegisters(calls.filter(({ kind }) => kind !== 'read'));
        measured({ ...measurementOf({ calls: before.slice(first), registers, lost, foreign }), reads: undefined });
        expect({
          lost,
          foreign,
          ofTwoPrimaries: this.hasUpgraded ? [] : ofReplacedPrimaries(calls),
          swaps: registers.swaps,
        }).toEqual({
          lost: [],
          foreign: [],
          ofTwoPrimaries: [],
          swaps: 'Ok',
        });
      },
    );
  }

  /** Cuts the power of the nodes of these pods. The control plane hears nothing of them, and keeps the pods. */
  public powerOff(...members: readonly string[]): void {
    const pods = members.map((member) => this.pod(member));
    // The scheduler would put new pods on these nodes, which are ready for another 40 seconds.
    this.cluster.kubectl(['cordon', ...pods.map(({ spec }) => spec.nodeName)]);
    for (const pod of pods) pod.setKubeletFrozen(true);
    // Otherwise the kernel would close the connections of the killed processes.
    for (const pod of pods) pod.setCutOff(true);
    for (const pod of pods) pod.kill();
  }

  /** Waits until the kubelets have noticed that the containers are gone. */
  public async powerOn(...members: readonly string[]): Promise<void> {
    const pods = members.map((member) => this.pod(member)).map((pod) => ({ pod, restarts: pod.restarts }));
    for (const { pod } of pods) pod.mend();
    this.cluster.kubectl(['uncordon', ...pods.map(({ pod }) => pod.spec.nodeName)]);
    await this.until('the nodes are back', () =>
      pods.every(({ pod, restarts }) => pod.hasEnded || pod.restarts > restarts),
    );
  }

  /** Waits until each of these members gives this answer. */
  public async answer(members: readonly string[], sql: string, expected: string): Promise<void> {
    for (const member of members) {
      const isRight = async () => (await this.execute(member, sql, 'shop')).stdout.trim() === expected;
      await this.until(`${member} answers ${expected} to ${sql}`, isRight);
    }
  }

  public execute(member: string, sql: string, database?: string): Promise<Result> {
    return execute(this.cluster, member, sql, database);
  }

  public ask(member: string, sql: string, database?: string): Promise<string> {
    return ask(this.cluster, member, sql, database);
  }

  public async exec(member: string, command: readonly string[]): Promise<Result> {
    return this.cluster.exec(member, 'postgresql', command);
  }

  public pod(name: string): Pod {
    return this.cluster.pod(name);
  }

  public until(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    // Most conditions start kubectl.
    return this.cluster.until(description, async () => (await condition()) || pause(0.75).then(() => false));
  }

  /** Removes the servers with their claims, but not Patroni's ConfigMaps. */
  public async remove(): Promise<void> {
    const { name } = this;
    await this.cluster.type(
      `kubectl delete statefulset ${name} --cascade=foreground; kubectl delete pvc -l app.kubernetes.io/instance=${name}`,
    );
  }

  private get service(): string {
    return `${this.name}-read-write`;
  }
}
