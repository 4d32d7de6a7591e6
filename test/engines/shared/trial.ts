import { join } from 'node:path';
import { Yaml } from 'cdk8s';
import { Writer } from './writer';
import { Cluster, Secrets } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { newNamespaceName } from '../../nodes/namespace';
import { recorded } from '../../nodes/record';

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
  /**
   * Shell script of a client. It writes one number after another, repeats each until it is acknowledged, and then
   * prints it.
   */
  readonly writer: string;
  readonly environment?: readonly object[];
  /** The written numbers that a server returns. */
  readonly read: (trial: Trial, ordinal: number) => Promise<readonly string[]>;
  /** Whether all servers forward reads to the leader, so that asking one of them is enough. */
  readonly asksLeader?: true;
  /** The pod to kill in the test of a lost leader. */
  readonly leader: (trial: Trial) => Promise<string>;
}

/**
 * A shell script for `writer`: repeats a command until it has written `$number`, then pauses and takes the next number.
 */
export const repeatWrites = (command: string, seconds = 0.05): string => `number=0
while true; do
  number=$((number + 1))
  until ${command}; do sleep 0.1; done
  echo "$number"
  sleep ${seconds}
done`;

/** A cluster with one database. Tests cause failures and changes while a client writes. */
export class Trial {
  public readonly cluster: Cluster;
  private readonly writer: Writer;
  private updates = 0;

  constructor(public readonly subject: Subject) {
    const namespace = newNamespaceName();
    this.cluster = new Cluster({ imageOf: subject.imageOf, namespace, secrets: { ...subject.secrets, ...subject.secretsIn?.(namespace) } });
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
    const containers = [{ name: 'writer', image: this.container.image, command: ['sh', '-c', this.subject.writer], env: this.subject.environment ?? [] }];
    this.cluster.apply([{ kind: 'Pod', metadata: { name: 'writer' }, spec: { containers } }]);
    await this.writer.moreWrites();
  }

  /** Causes an event while the client writes, and then checks that every server has all acknowledged writes. */
  public async survives(event: string, cause: () => Promise<void>, replicas = 3): Promise<void> {
    await recorded({ table: 'restarts', server: this.subject.server, event }, () => this.cluster, async (measured) => {
      const before = this.writer.answered.length;
      measured({ pause: await this.writer.pauseDuring(cause), answered: this.writer.answered.length - before });
      await this.hasAllWrites(replicas, lost => measured({ lost }));
    });
  }

  /** Waits until each server has all writes that are acknowledged by now. */
  public async hasAllWrites(replicas = 3, count: (lost: number) => void = () => undefined): Promise<void> {
    const { answered } = this.writer;
    let lost = answered;
    for (let ordinal = 0; ordinal < (this.subject.asksLeader ? 1 : replicas); ordinal++) {
      // A replica may lag behind for a while.
      await this.cluster.until(`${ordinal} has all acknowledged writes`, async () => {
        const found = new Set(await this.subject.read(this, ordinal));
        lost = answered.filter(number => !found.has(number));
        count(lost.length);
        return lost.length === 0;
      }).catch(error => { throw new Error(`lost: ${lost.join(' ')}\n${error.message}`); });
    }
  }

  /**
   * Updates another cluster from the manifests of release 1.0.0 of this library to the present ones, and back, while a
   * client writes.
   *
   * @param beforeRevert steps that the documentation requires before going back
   */
  public async updatesFromRelease(engine: string, beforeRevert?: (other: Trial) => Promise<void>): Promise<void> {
    const released = (): any[] => Yaml.load(join(__dirname, `../${engine}/testdata/released-1.0.0.yaml`));
    await withNewTrial(this.subject, released(), async other => {
      await other.write();
      await other.survives('update from the manifests of 1.0.0', () => other.deploy());
      await beforeRevert?.(other);
      await other.survives('revert to the manifests of 1.0.0', () => other.deploy(3, released()));
    });
  }

  public async kill(pod: string, container = this.container.name): Promise<void> {
    const { restarts } = this.cluster.pod(pod);
    this.cluster.pod(pod).container(container).signal('SIGKILL');
    await this.cluster.until(`${pod} is started again`, () => this.cluster.pod(pod).restarts > restarts);
    await this.cluster.settled(this.subject.set);
  }

  public async loseAll(replicas = 3): Promise<void> {
    await Promise.all(Array.from({ length: replicas }, (_, ordinal) => this.cluster.delete(`${this.subject.set}-${ordinal}`, 0)));
    await this.cluster.settled(this.subject.set);
  }

  public end(): Promise<void> {
    return this.cluster.end();
  }
}

/** Runs a check with a new cluster, such as one with certificates. */
export function withNewTrial(subject: Subject, objects: any[], check: (trial: Trial) => Promise<void>): Promise<void> {
  return withEmptyCluster(subject, async other => {
    await other.deploy(3, objects);
    await check(other);
  });
}

/** Runs a check with a cluster in which nothing is deployed yet. */
export async function withEmptyCluster(subject: Subject, check: (trial: Trial) => Promise<void>): Promise<void> {
  const other = new Trial(subject);
  try {
    await check(other);
  } finally {
    await other.cluster.end();
  }
}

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
