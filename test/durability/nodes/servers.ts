import { Client } from './clients';
import { ask } from '../../engines/shared/drill';
import { synthesized } from '../../engines/shared/synthesized';
import { Cluster } from '../../nodes/cluster';
import { pause, Result } from '../../nodes/processes';
import { lastRefusal, PrintedRefusal } from '../printed';

const podName = (ordinal: number): string => `db-${ordinal}`;

/** A database called `db` on real nodes, with the faults of the search. Servers are named by their ordinals. */
export class Servers {
  public readonly cluster: Cluster;

  constructor(private readonly client: Client) {
    const secrets = { db: { 'password': 'secret', 'replication-password': 'another secret' } };
    this.cluster = new Cluster({ imageOf: client.imageOf, secrets });
  }

  public apply(replicas: number): void {
    const credentialsSecretName = this.client.write && 'db';
    this.cluster.apply(synthesized({ name: 'db', engine: this.client.engine, replicas, credentialsSecretName }));
  }

  public async deploy(replicas: number): Promise<void> {
    this.apply(replicas);
    await this.cluster.settled('db');
  }

  /** Writes a word on the first of these servers, and waits until all of them have it. */
  public async write(word: string, ordinals: readonly number[]): Promise<void> {
    await ask(this.cluster, podName(ordinals[0]), this.client.write!(word), 2);
    await this.expectWord(word, ordinals);
  }

  public async expectWord(word: string, ordinals: readonly number[]): Promise<void> {
    for (const ordinal of ordinals) {
      expect(await ask(this.cluster, podName(ordinal), `${this.client.read} | grep -x ${word}`, 2)).toBe(word);
    }
  }

  public run(ordinal: number, command: string): Promise<Result> {
    const container = this.cluster.pods.get(podName(ordinal))?.spec.containers[0].name ?? '';
    return this.cluster.exec(podName(ordinal), container, ['sh', '-c', command]);
  }

  public stop(...ordinals: number[]): Promise<void> {
    return this.cluster.powerOff(...ordinals.map(podName));
  }

  public start(...ordinals: number[]): void {
    this.cluster.bringBack(...ordinals.map(podName));
  }

  /** Waits until the last refusal of a server has this id, and returns its commands. */
  public async refusal(ordinal: number, id: string): Promise<readonly string[]> {
    let refusal: PrintedRefusal | undefined;
    await this.cluster.until(`${podName(ordinal)} refuses with ${id}`, async () => {
      await pause(1);
      // The file has a whole refusal, also that of a probe. Once the container has ended, only the log can be read.
      const present = await this.run(ordinal, 'cat /dev/termination-log');
      refusal = lastRefusal(present.stdout) ?? this.lastRefusal(ordinal);
      return refusal?.id === id;
    });
    return refusal!.commands;
  }

  /** The same, but it fails if the server answers a client before that. */
  public async staysClosed(ordinal: number, id: string): Promise<readonly string[]> {
    await this.cluster.until(`${podName(ordinal)} refuses with ${id}`, async () => {
      await pause(2);
      const { status, stderr } = await this.run(ordinal, this.client.read!);
      // Without a status, the error is that of kubectl, such as "pod does not exist".
      const lacksTable = status !== null && /(does not|doesn't) exist|Unknown database/.test(stderr);
      if (status === 0 || lacksTable) {
        throw new Error(`${podName(ordinal)} is open. ${stderr}\n${this.cluster.describe()}`);
      }
      return this.lastRefusal(ordinal)?.id === id;
    });
    return this.refusal(ordinal, id);
  }

  public lastRefusal(ordinal: number): PrintedRefusal | undefined {
    const pod = this.cluster.pods.get(podName(ordinal));
    return pod && lastRefusal(pod.containerNames.map((name) => pod.log(name)).join('\n'));
  }

  /** Types the command that replaces the claim of a server which has other data than its primary. */
  public async giveUp(ordinal: number): Promise<void> {
    const commands = await this.refusal(ordinal, 'other-history');
    await this.cluster.type(commands.at(-1)!);
  }

  public end(): Promise<void> {
    return this.cluster.end();
  }
}
