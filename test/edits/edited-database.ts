import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { outcome } from './outcome';
import { StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { Client, CLIENT, clientImage, Recording } from '../disasters/client';
import { secretsOf } from '../disasters/database';
import { checkSet, isAnsweredWrite, longestPause, WORKERS_OF_SERVICE } from '../disasters/history';
import { SET, Target } from '../disasters/target';
import { Descriptor, engineOf } from '../engines/shared/descriptor';
import { ask } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';
import { recorded } from '../nodes/record';
import { ArgoApplication } from '../tools/argo-application';

export interface Subject {
  readonly descriptor: Descriptor;
  readonly target: Target;
  /** A mode of the descriptor. */
  readonly mode?: string;
  /** The part that all of its programs have. */
  readonly base?: Program;
}

/** The properties and options that differ from those of the first merge. */
export interface Program {
  readonly props?: Partial<StatefulDatabaseProps>;
  readonly options?: object;
}

export interface Edit {
  readonly event: string;
  /** The answer that `plan` has to give, in the words of the page. */
  readonly answer: string;
  readonly cells?: readonly string[];
  /** Runs after the merge, while the client still writes. */
  readonly then?: () => Promise<void>;
}

const setIn = (objects: readonly any[]): any => objects.find(({ kind }) => kind === 'StatefulSet');
const idOf = ({ kind, metadata }: any): string => `${kind}/${metadata.name}`;

/** A database on the real nodes, whose program changes while a client writes. */
export class EditedDatabase {
  public readonly cluster: Cluster;
  private objects: any[] = [];
  private client!: Client;
  private recording!: Recording;
  private argoCd?: { readonly application: ArgoApplication; readonly folder: string };

  constructor(private readonly subject: Subject) {
    const { target } = subject;
    this.cluster = new Cluster({ imageOf: name => name === CLIENT ? clientImage() : target.imageOf(name), secrets: secretsOf(target, '') });
  }

  public get set(): string {
    return setIn(this.objects).metadata.name;
  }

  public synthesize({ props, options }: Program = {}): any[] {
    const { descriptor, target, mode, base } = this.subject;
    const chart = new Chart(Testing.app(), 'test', { namespace: this.cluster.namespace });
    const databases = target.isApplication && [{ name: 'orders', credentialsSecretName: 'application' }];
    const engine = engineOf(descriptor, { ...databases && { databases }, ...mode && descriptor.modes![mode].options, ...base?.options, ...options });
    const credentialsSecretName = target.secretKeys.length > 0 ? 'credentials' : undefined;
    new StatefulDatabase(chart, SET, { engine, replicas: 3, storage: Size.gibibytes(1), credentialsSecretName, ...target.props, ...base?.props, ...props });
    return Testing.synth(chart);
  }

  /** Deploys the first manifests, and starts the client. */
  public async start(objects: any[]): Promise<void> {
    const { cluster, subject: { target } } = this;
    await this.merge(objects);
    const password = secretsOf(target, '')[target.isApplication ? 'application' : 'credentials'].password;
    const config = { engine: target.name, set: this.set, host: `${this.set}-${target.service}`, port: target.port, user: target.user, password, history: 1 };
    this.client = new Client(cluster, config);
    await this.client.ask('prepare');
    this.recording = new Recording(cluster, { ...config, hosts: Array(WORKERS_OF_SERVICE).fill(config.host), pause: 200 });
    await this.recording.moreWrites(5);
  }

  /** From now on, each merge is a commit that the real Argo CD applies, with self-healing and pruning. */
  public async handToArgoCd(): Promise<void> {
    const folder = mkdtempSync(join(tmpdir(), 'repository-'));
    this.argoCd = { application: new ArgoApplication(this.cluster, folder), folder };
    writeFileSync(join(folder, 'objects.yaml'), Yaml.stringify(...this.objects));
    await this.argoCd.application.start();
    await this.argoCd.application.synced();
    await this.cluster.settled(this.set);
  }

  /** Holds `plan` to the answer, and the answer to the restarts. Each server then has to have all acknowledged writes. */
  public async edit(objects: any[], { event, answer, cells, then }: Edit): Promise<void> {
    const { target: { server }, mode } = this.subject;
    await recorded({ table: 'edits', server, event: mode ? `${mode}: ${event}` : event, cells }, () => this.cluster, async (measured) => {
      expect(this.answerTo(objects)).toBe(answer);
      const staying = this.pods.slice(0, setIn(objects).spec.replicas);
      const runs = () => staying.map(name => this.cluster.pod(name)).map(({ metadata, restarts }) => `${metadata.uid} ${restarts}`);
      const before = runs();
      await this.recording.moreWrites(2);
      const first = Math.max(0, this.recording.calls.length - 5);
      await this.merge(objects);
      expect(runs().map(run => !before.includes(run))).toEqual(staying.map(() => answer === 'rolls'));
      await then?.();
      await this.recording.moreWrites(10);
      const calls = this.recording.calls.slice(first);
      measured({ pause: Math.round(longestPause(calls) * 10) / 10, answered: calls.filter(isAnsweredWrite).length });
      await this.hasAllWrites(lost => measured({ lost }));
    });
  }

  /** Holds `plan` and the API server to the refusal of each of these manifests, by their cells. */
  public async refuse(edits: ReadonlyMap<string, any[]>): Promise<void> {
    await recorded({ table: 'edits', server: this.subject.target.server, event: 'refused edits', cells: [...edits.keys()] }, () => this.cluster, async () => {
      for (const [cell, objects] of edits) {
        const said = await this.cluster.type('kubectl apply --dry-run=server -f - || true', Yaml.stringify(setIn(objects)));
        expect([cell, this.answerTo(objects), said]).toEqual([cell, '`rejected`', expect.stringContaining('is invalid')]);
      }
    });
  }

  /** Runs a command in the container of a server until it succeeds, and returns its output. */
  public ask(ordinal: number, command: string): Promise<string> {
    return ask(this.cluster, `${this.set}-${ordinal}`, command, 2);
  }

  public async end(): Promise<void> {
    await this.argoCd?.application.end();
    if (this.argoCd) rmSync(this.argoCd.folder, { recursive: true, force: true });
    await this.cluster.end();
  }

  /** Applies and prunes, and waits for the rollout. */
  private async merge(objects: any[]): Promise<void> {
    const { cluster, argoCd } = this;
    const pruned = this.objects.map(idOf).filter(id => !objects.some(each => idOf(each) === id));
    this.objects = objects;
    if (argoCd) {
      const pods = objects.flatMap(({ spec }) => spec?.template?.spec ?? []);
      cluster.load(...pods.flatMap(({ initContainers = [], containers }) => [...initContainers, ...containers]).map(({ image }) => image));
      writeFileSync(join(argoCd.folder, 'objects.yaml'), Yaml.stringify(...objects));
      await argoCd.application.commit();
      await argoCd.application.synced();
      await argoCd.application.healthy();
    } else {
      cluster.apply(objects);
      if (pruned.length > 0) cluster.kubectl(['delete', '--ignore-not-found', '--wait=false', ...pruned]);
    }
    await cluster.settled(this.set);
  }

  private get pods(): string[] {
    return Array.from({ length: setIn(this.objects).spec.replicas }, (_, ordinal) => `${this.set}-${ordinal}`);
  }

  private answerTo(objects: any[]): string {
    return outcome(Yaml.stringify(...this.objects), Yaml.stringify(...objects));
  }

  private async hasAllWrites(count: (lost: number) => void): Promise<void> {
    const calls = [...this.recording.calls];
    for (const pod of this.pods) {
      await this.cluster.until(`${pod} has all acknowledged writes`, async () => {
        const { lost } = checkSet(calls, await this.client.ask<number[]>('elements', { host: `${pod}.${this.set}-headless` }));
        count(lost.length);
        return lost.length === 0;
      });
    }
  }
}

export async function withDatabase(database: EditedDatabase, check: (database: EditedDatabase) => Promise<void>): Promise<void> {
  try {
    await check(database);
  } finally {
    await database.end();
  }
}
