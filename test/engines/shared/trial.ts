import { endedAfter } from './drill';
import { Reader, Writer } from './writer';
import { Cluster, Secrets } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { newNamespaceName } from '../../nodes/namespace';

/** A database under test, and how clients use it. */
export interface Subject {
  /** The engine with the version that runs: 'etcd 3.7.1'. */
  readonly server: string;
  /** The name of the StatefulSet. */
  readonly set: string;
  readonly imageOf: (name: string) => Image;
  readonly secrets?: Secrets;
  /** More Secrets, with the name of the namespace in them. */
  readonly secretsIn?: (namespace: string) => Secrets;
  /** Synthesizes the database with this number of servers. */
  readonly synthesize: (replicas: number) => any[];
  /** Prepares the database for the writer, such as by creating a table. */
  readonly prepare?: (trial: Trial) => Promise<void>;
  /** The shell script of the `Writer`. */
  readonly writer: string;
  readonly environment?: readonly object[];
  /** The written numbers that a server returns. */
  readonly read: (trial: Trial, ordinal: number) => Promise<readonly string[]>;
  /** Whether all servers forward reads to the leader, so that asking one of them is enough. */
  readonly asksLeader?: true;
  /** The pod to kill in the test of a lost leader. */
  readonly leader: (trial: Trial) => Promise<string>;
}

/** A cluster with one database. Tests cause failures and changes while a client writes. */
export class Trial {
  public readonly cluster: Cluster;
  public readonly writer: Writer;
  private updates = 0;

  constructor(public readonly subject: Subject) {
    const namespace = newNamespaceName();
    this.cluster = new Cluster({
      imageOf: subject.imageOf,
      namespace,
      secrets: { ...subject.secrets, ...subject.secretsIn?.(namespace) },
    });
    this.writer = new Writer(this.cluster);
  }

  /** Like `kubectl apply` followed by `kubectl rollout status`. */
  public async deploy(replicas = 3, objects: any[] = this.subject.synthesize(replicas)): Promise<void> {
    this.apply(objects);
    await this.cluster.settled(this.subject.set);
  }

  public apply(objects: any[]): void {
    const { template } = objects.find(({ kind }) => kind === 'StatefulSet').spec;
    template.metadata.annotations = { ...template.metadata.annotations, updates: String(this.updates) };
    this.cluster.apply(objects);
  }

  /** Like `kubectl rollout restart`. */
  public async restart(replicas = 3): Promise<void> {
    this.updates++;
    await this.deploy(replicas);
  }

  /** Runs a command in a server's pod until it succeeds, and returns its output. */
  public ask(ordinal: number, command: string, container = this.container.name): Promise<string> {
    const attempt = () => this.cluster.exec(`${this.subject.set}-${ordinal}`, container, ['sh', '-c', command], 300);
    return this.cluster.untilSucceeds(`${command} succeeds in ${ordinal}`, attempt);
  }

  /** The container of the server. The pod may have others. */
  private get container(): any {
    return this.subject.synthesize(3).find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0];
  }

  public async bootstrap(): Promise<void> {
    await this.deploy();
    await this.write();
  }

  /** Starts a client that writes until the end. It uses the image of the servers. */
  private async write(): Promise<void> {
    await this.subject.prepare?.(this);
    const containers = [
      {
        name: 'writer',
        image: this.container.image,
        command: ['sh', '-c', this.subject.writer],
        env: this.subject.environment ?? [],
      },
    ];
    this.cluster.apply([{ kind: 'Pod', metadata: { name: 'writer' }, spec: { containers } }]);
    await this.writer.moreWrites();
  }

  /** Causes an event while the client writes, and then checks that every server has all acknowledged writes. */
  public survives(event: string, cause: () => Promise<void>, replicas = 3): Promise<void> {
    return this.writer.survives(this.subject.server, event, cause, this.readers(replicas));
  }

  /** Waits until each server has all writes that are acknowledged by now. */
  public hasAllWrites(): Promise<void> {
    return this.writer.isReadBy(this.readers(3));
  }

  private readers(replicas: number): Reader[] {
    return Array.from(
      { length: this.subject.asksLeader ? 1 : replicas },
      (_, ordinal) => () => this.subject.read(this, ordinal),
    );
  }

  public async kill(pod: string, container = this.container.name): Promise<void> {
    const { restarts } = this.cluster.pod(pod);
    this.cluster.pod(pod).container(container).signal('SIGKILL');
    await this.cluster.until(`${pod} is started again`, () => this.cluster.pod(pod).restarts > restarts);
    await this.cluster.settled(this.subject.set);
  }

  public async loseAll(replicas = 3): Promise<void> {
    await Promise.all(
      Array.from({ length: replicas }, (_, ordinal) => this.cluster.delete(`${this.subject.set}-${ordinal}`, 0)),
    );
    await this.cluster.settled(this.subject.set);
  }

  public end(): Promise<void> {
    return this.cluster.end();
  }
}

/** Runs a check with a new cluster, such as one with certificates. */
export function withNewTrial(subject: Subject, objects: any[], check: (trial: Trial) => Promise<void>): Promise<void> {
  return withEmptyCluster(subject, async (other) => {
    await other.deploy(3, objects);
    await check(other);
  });
}

/** Runs a check with a cluster in which nothing is deployed yet. */
export const withEmptyCluster = (subject: Subject, check: (trial: Trial) => Promise<void>): Promise<void> =>
  endedAfter(new Trial(subject), check);

/** Defines the tests that every engine has to pass. */
export function testCommonFailures(trial: () => Trial): void {
  test('new servers form one cluster, and all of them return the written data', async () => {
    await trial().bootstrap();
    await trial().hasAllWrites();
  });

  test('a rolling restart loses no acknowledged writes', async () => {
    await trial().survives('rolling restart', () => trial().restart());
  });

  test('no acknowledged writes are lost if the leader is killed', async () => {
    await trial().survives('kill -9 of the leader', async () => trial().kill(await trial().subject.leader(trial())));
  });

  test('no acknowledged writes are lost if all servers are killed at once', async () => {
    await trial().survives('kill -9 of all', () => trial().loseAll());
  });
}
