import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { outcome } from './outcome';
import * as present from '../../src';
import { CERTIFICATES_VOLUME } from '../../src/manifest/annotations';
import { Client, CLIENT, ClientConfig, clientImage, Recording } from '../disasters/client';
import { clientConfigOf, newSite, secretsOf } from '../disasters/database';
import { Call, checkSet, isAnsweredWrite, longestPause, WORKERS_OF_SERVICE } from '../disasters/history';
import { SET, Target } from '../disasters/target';
import { Descriptor, engineOf } from '../engines/shared/descriptor';
import { ask } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';
import { pause } from '../nodes/processes';
import { recorded } from '../nodes/record';
import { planOf } from '../plan/manifests';
import { ArgoApplication } from '../tools/argo-application';

export interface Subject {
  readonly descriptor: Descriptor;
  readonly target: Target;
  /** A mode of the descriptor. */
  readonly mode?: string;
  /** Whether a server is ready although it reaches no other one, so that no rollout stops. */
  readonly isReadyAlone?: true;
  /** The part that all of its programs have. */
  readonly base?: Program;
}

/** The properties and options that differ from those of the first merge. */
export interface Program {
  readonly props?: Partial<present.StatefulDatabaseProps>;
  readonly options?: { readonly [name: string]: any };
}

export interface Edit {
  readonly event: string;
  /** The answer that `plan` has to give, in the words of the page. */
  readonly answer: string;
  readonly cells?: readonly string[];
  /** Runs after the merge, while the client still writes. */
  readonly then?: () => Promise<void>;
}

/** Seconds after which a new pod that is not ready counts as stuck. */
const STUCK = 30;

export const setIn = (objects: readonly any[]): any => objects.find(({ kind }) => kind === 'StatefulSet');

/** A database on the real nodes, whose program changes while a client writes. */
export class EditedDatabase {
  public readonly cluster: Cluster;
  public readonly site = newSite();
  private objects: any[] = [];
  /** An application restarts, with a new history, when it has to begin or stop encrypting. */
  private readonly recordings: Recording[] = [];
  private client!: Client;
  private primaryName?: string;
  private argoCd?: { readonly application: ArgoApplication; readonly folder: string };

  constructor(public readonly subject: Subject) {
    const { target } = subject;
    const {
      namespaces: [namespace],
      certificate,
    } = this.site;
    const imageOf = (name: string) => (name === CLIENT ? clientImage() : target.imageOf(name));
    this.cluster = new Cluster({ imageOf, namespace, secrets: { ...secretsOf(target, ''), certificate } });
  }

  public synthesize({ props, options }: Program = {}, { Engine, StatefulDatabase } = present): any[] {
    const { descriptor, target, mode, base } = this.subject;
    const chart = new Chart(Testing.app(), 'test', { namespace: this.cluster.namespace });
    const databases = target.isApplication && [{ name: 'orders', credentialsSecretName: 'application' }];
    const all = {
      ...(databases && { databases }),
      ...(mode && descriptor.modes![mode].options),
      ...base?.options,
      ...options,
    };
    const engine = engineOf(descriptor, all, Engine);
    const credentialsSecretName = target.secretKeys.length > 0 ? 'credentials' : undefined;
    new StatefulDatabase(chart, SET, {
      name: SET,
      engine,
      replicas: 3,
      storage: Size.gibibytes(1),
      credentialsSecretName,
      ...target.props,
      ...base?.props,
      ...props,
    });
    return Testing.synth(chart);
  }

  /** Deploys the first manifests, and starts the client, which has to know the `primaryName` of Valkey. */
  public async start(objects: any[], primaryName?: string): Promise<void> {
    this.primaryName = primaryName;
    await this.merge(objects);
    this.client = new Client(this.cluster, this.clientConfig);
    await this.client.ask('prepare');
    this.record();
    await this.recording.moreWrites(5);
  }

  /** Merges without asking `plan`. */
  public async merge(objects: any[]): Promise<void> {
    await this.apply(objects);
    await this.settled();
  }

  /** From now on, each merge is a commit that the real Argo CD applies, with self-healing and pruning. */
  public async handToArgoCd(): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), 'repository-'));
    this.argoCd = { application: new ArgoApplication(this.cluster, folder), folder };
    writeFileSync(join(folder, 'objects.yaml'), Yaml.stringify(...this.objects));
    await this.argoCd.application.start();
    await this.argoCd.application.synced();
    await this.cluster.settled(SET);
  }

  /**
   * Holds `plan` to the answer, and the answer to the restarts. If it stops the merge, its steps are typed. Each server
   * then has to have all acknowledged writes.
   */
  public async edit(objects: any[], { event, answer, cells, then }: Edit): Promise<void> {
    await this.recorded({ event, cells }, async (measured) => {
      expect(this.answerTo(objects)).toBe(answer);
      const staying = this.pods.slice(0, setIn(objects).spec.replicas);
      const runs = () =>
        staying.map((name) => this.cluster.pod(name)).map(({ metadata, restarts }) => `${metadata.uid} ${restarts}`);
      const before = runs();
      await this.recording.moreWrites(2);
      const [earlier, since, wasEncrypted] = [this.recording, this.recording.calls.slice(-5)[0].end, this.isEncrypted];
      const steps = answer === 'live' || answer === 'rolls' ? undefined : this.stepsFor(objects);
      const last = this.cluster.pod(staying.at(-1)!);
      await this.apply(objects);
      if (this.isEncrypted !== wasEncrypted) this.record();
      if (answer === 'next restart') {
        await this.settled();
        expect(runs()).toEqual(before);
      } else if (steps && !this.subject.isReadyAlone) {
        await this.getsStuck(last);
      }
      if (steps) await this.cluster.type(`set -e\n${steps}`);
      await this.settled();
      expect(runs().map((run) => !before.includes(run))).toEqual(staying.map(() => answer !== 'live'));
      await then?.();
      await this.recording.moreWrites(10);
      if (this.recording !== earlier) await earlier.end();
      const calls = this.calls.filter(({ end }) => end >= since);
      const answered = calls.filter(isAnsweredWrite).length;
      measured({ pause: Math.round(longestPause(calls) * 10) / 10, answered, ...(steps && { isByHand: true }) });
      await this.hasAllWrites((lost) => measured({ lost }));
    });
  }

  /**
   * Holds `plan` to stopping a merge, and the cluster to the harm that `plan` names. After a revert, each server has to
   * have all acknowledged writes.
   *
   * @param harm by default, the first new pod does not become ready
   */
  public async harms(objects: any[], { event, answer, cells }: Edit, harm?: () => Promise<unknown>): Promise<void> {
    await this.recorded({ event, cells }, async (measured) => {
      expect(this.answerTo(objects)).toBe(answer);
      const [old, last] = [this.objects, this.cluster.pod(this.pods.at(-1)!)];
      await this.apply(objects);
      await (harm ? harm() : this.getsStuck(last));
      await this.apply(old);
      // With OrderedReady, the controller waits for a pod that is not ready, although its template is gone.
      if (!harm) await this.cluster.type(`kubectl delete pod ${last.name}`);
      await this.settled();
      await this.recording.moreWrites(10);
      await this.hasAllWrites((lost) => measured({ lost }));
    });
  }

  /** Runs a command in the container of a server until it succeeds, and returns its output. */
  public ask(ordinal: number, command: string): Promise<string> {
    return ask(this.cluster, `${SET}-${ordinal}`, command, 2);
  }

  public async end(): Promise<void> {
    await this.argoCd?.application.end();
    if (this.argoCd) rmSync(this.argoCd.folder, { recursive: true, force: true });
    await this.cluster.end();
  }

  private recorded({ event, cells }: Omit<Edit, 'answer'>, run: Parameters<typeof recorded>[2]): Promise<void> {
    const {
      target: { server },
      mode,
    } = this.subject;
    return recorded(
      { table: 'edits', server, event: mode ? `${mode}: ${event}` : event, cells },
      () => this.cluster,
      run,
    );
  }

  /** Applies and prunes. */
  private async apply(objects: any[]): Promise<void> {
    const { cluster, argoCd } = this;
    const old = this.objects;
    this.objects = objects;
    if (argoCd) {
      cluster.ensureNodes(setIn(objects).spec.replicas);
      const pods = objects.flatMap(({ spec }) => spec?.template?.spec ?? []);
      cluster.load(
        ...pods
          .flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers])
          .map(({ image }) => image),
      );
      writeFileSync(join(argoCd.folder, 'objects.yaml'), Yaml.stringify(...objects));
      await argoCd.application.commit();
      await argoCd.application.synced();
    } else {
      cluster.apply(objects);
      cluster.prune(old, objects);
    }
  }

  private async settled(): Promise<void> {
    await this.argoCd?.application.healthy();
    await this.cluster.settled(SET);
  }

  /** The commands that `plan` prints when it stops the merge, or when servers need a restart. */
  private stepsFor(objects: any[]): string {
    const [{ consequences = [] } = {}] = planOf(Yaml.stringify(...this.objects), Yaml.stringify(...objects)).sets;
    return consequences
      .flatMap(({ fails, details }) => details.filter(({ label }) => fails || label === 'to apply'))
      .flatMap(({ commands = [] }) => commands)
      .join('\n');
  }

  /** `plan` was right to stop the merge if the first new pod does not become ready. */
  private async getsStuck(old: Pod): Promise<void> {
    const { cluster } = this;
    await cluster.until(`${old.name} is replaced`, () => (cluster.pods.get(old.name) ?? old) !== old);
    await pause(STUCK);
    expect(cluster.pod(old.name).ready).toBe(false);
  }

  private get isEncrypted(): boolean {
    return setIn(this.objects).spec.template.spec.volumes.some(({ name }: any) => name === CERTIFICATES_VOLUME);
  }

  private get clientConfig(): ClientConfig {
    const { target } = this.subject;
    const certificate = this.isEncrypted ? this.site.certificate : undefined;
    return { ...clientConfigOf(target, secretsOf(target, ''), certificate), database: this.primaryName, history: 1 };
  }

  /** Starts an application with the present settings. With padding, it only adds elements. */
  private record(): void {
    const config = { ...this.clientConfig, history: this.recordings.length + 1, pause: 200, padding: 1 };
    this.recordings.push(
      new Recording(this.cluster, { ...config, hosts: Array(WORKERS_OF_SERVICE).fill(config.host) }),
    );
  }

  private get recording(): Recording {
    return this.recordings.at(-1)!;
  }

  private get calls(): Call[] {
    return this.recordings.flatMap(({ calls }) => calls).sort((a, b) => a.end - b.end);
  }

  private get pods(): string[] {
    return Array.from({ length: setIn(this.objects).spec.replicas }, (_, ordinal) => `${SET}-${ordinal}`);
  }

  private answerTo(objects: any[]): string {
    return outcome(Yaml.stringify(...this.objects), Yaml.stringify(...objects));
  }

  private async hasAllWrites(count: (lost: number) => void): Promise<void> {
    const {
      calls,
      clientConfig: { certificate },
    } = this;
    for (const pod of this.pods) {
      const host = `${pod}.${SET}-headless`;
      await this.cluster.until(`${pod} has all acknowledged writes`, async () => {
        const { lost } = checkSet(calls, await this.client.ask<number[]>('elements', { host, certificate }));
        count(lost.length);
        return lost.length === 0;
      });
    }
  }
}
