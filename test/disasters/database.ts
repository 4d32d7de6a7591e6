import { Client, CLIENT, ClientConfig, clientImage, Recording } from './client';
import { answersEachKind, Call, checkRegisters, checkSet, Judgement, WORKERS_OF_SERVICE } from './history';
import { manifestsOf } from './manifests';
import { SET, Target } from './target';
import * as present from '../../src';
import { issue } from '../engines/shared/authority';
import { ask } from '../engines/shared/drill';
import { claimsOf } from '../nodes/claims';
import { Cluster, Secrets } from '../nodes/cluster';
import { newNamespaceName } from '../nodes/namespace';
import { pause } from '../nodes/processes';

export const PODS = [0, 1, 2].map((ordinal) => `${SET}-${ordinal}`);
export const hostOf = (pod: string): string => `${pod}.${SET}-headless`;

/** Seconds that a server may lag behind, before a write that it lacks counts as lost. */
const LAG = 60;

/** Seconds in which servers have to recover by themselves, where their page has steps for a person. */
const PATIENCE = 120;

/** A name that only the certificate of one namespace has. */
const fullNameIn = (namespace: string): string => `${SET}-client.${namespace}.svc`;

/** The namespaces of a database and of its namesake. One authority serves both, as a ClusterIssuer of cert-manager does. */
export function newSite() {
  const namespaces = [newNamespaceName(), newNamespaceName()];
  const names = [
    'localhost',
    ...['client', 'read-write', 'read-only', 'management'].map((service) => `${SET}-${service}`),
    ...['', ...namespaces.map((each) => `.${each}.svc`)].map((domain) => `*.${SET}-headless${domain}`),
  ]
    .map((name) => `DNS:${name}`)
    .join();
  const [own, other] = namespaces.map((each) => `${names},DNS:${fullNameIn(each)}`);
  const [certificate, renewed, ofNamesake] = issue(own, own, other);
  return { namespaces, names, certificate, renewed, ofNamesake };
}

export interface DatabaseProps {
  readonly isEncrypted: boolean;
  /** The version at the start. By default, the present one. */
  readonly version?: string;
  /** The library that synthesizes it at the start. By default, the present one. */
  readonly library?: typeof present;
  /** Runs it in another namespace, beside this one. */
  readonly beside?: Database;
}

export const secretsOf = ({ name, secretKeys }: Target, owner: string): Secrets => ({
  credentials: Object.fromEntries(secretKeys.map((key, index) => [key, `${owner}${name}7Kq${index}`])),
  application: { password: `${owner}${name}7Kq-application` },
});

/** How an application reaches the Service for writes. It encrypts if it has a certificate. */
export function clientConfigOf(
  target: Target,
  secrets: Secrets,
  certificate?: ClientConfig['certificate'],
): ClientConfig {
  const { name, service, port, tlsPort = port, isApplication } = target;
  const user = target.logsInOnlyWithTls && !certificate ? undefined : target.user;
  const { password } = secrets[isApplication ? 'application' : 'credentials'];
  return {
    engine: name,
    set: SET,
    host: `${SET}-${service}`,
    port: certificate ? tlsPort : port,
    certificate,
    ...(user !== undefined && { user, password }),
  };
}

/** A synthesized database of three servers, on disks that lose what was not synced, behind its NetworkPolicy. */
export class Database {
  public readonly cluster: Cluster;
  public readonly client: Client;
  public readonly site: ReturnType<typeof newSite>;
  public readonly secrets: Secrets;
  /** The library that synthesizes it. */
  public library: typeof present;
  private readonly config: ClientConfig;
  /** All histories so far. */
  private readonly calls: Call[] = [];
  private histories: number;
  private version: string;
  private isFormed = false;
  private restarts = 0;

  constructor(
    public readonly target: Target,
    public readonly props: DatabaseProps,
  ) {
    const { isEncrypted, beside } = props;
    this.site = beside?.site ?? newSite();
    const [namespace, certificate] = beside
      ? [this.site.namespaces[1], this.site.ofNamesake]
      : [this.site.namespaces[0], this.site.certificate];
    this.version = props.version ?? target.versions.at(-1)!;
    this.library = props.library ?? present;
    // Two databases never add the same element.
    this.histories = beside ? 1000 : 0;
    const secrets = (this.secrets = secretsOf(target, beside ? 'staging' : 'production'));
    this.cluster = new Cluster({
      imageOf: (name) => (name === CLIENT ? clientImage() : target.imageOf(name)),
      secrets: { ...secrets, certificate },
      namespace,
      losesUnsynced: true,
    });
    this.cluster.enforcesPolicies = true;
    // Without a password, only the name in the certificate tells a client that an old address leads to another set.
    const serverName = target.secretKeys.length === 0 ? fullNameIn(namespace) : undefined;
    this.config = { ...clientConfigOf(target, secrets, isEncrypted ? certificate : undefined), serverName };
    this.client = new Client(this.cluster, this.config);
  }

  public synthesize(isBeforeRevert = false): any[] {
    const {
      version,
      isFormed,
      library,
      props: { isEncrypted },
    } = this;
    const objects = manifestsOf(this.target, this.cluster.namespace, {
      library,
      version,
      isFormed,
      isBeforeRevert,
      isEncrypted,
    });
    const { metadata } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template;
    metadata.annotations = { ...metadata.annotations, restarts: String(this.restarts) };
    return objects;
  }

  public async start(): Promise<void> {
    await this.deploy();
    this.isFormed = true;
    await this.deploy();
  }

  public async deploy(version = this.version): Promise<void> {
    this.version = version;
    this.cluster.apply(this.synthesize());
    await this.settled();
  }

  /** The merge that the page of an engine may ask for before the way back to release 1.0.0 of the library. */
  public async prepareRevert(): Promise<void> {
    this.cluster.apply(this.synthesize(true));
    await this.settled();
  }

  /** Like `kubectl rollout restart`, followed by `kubectl rollout status`. */
  public async restart(): Promise<void> {
    this.restarts++;
    await this.deploy();
  }

  public settled(): Promise<void> {
    return this.cluster.settled(SET);
  }

  /** The pod that leads, and the others. If all servers are equal, the first counts as the leader. */
  public async roles(): Promise<[leader: string, follower: string, other: string]> {
    const answer = await this.client.ask<string>('leader');
    const leader =
      answer === ''
        ? PODS[0]
        : PODS.find((pod) => answer.split('.')[0] === pod || answer === this.cluster.pod(pod).address);
    if (leader === undefined) throw new Error(`the leader ${answer} is none of the servers`);
    const [follower, other] = PODS.filter((pod) => pod !== leader);
    return [leader, follower, other];
  }

  public claimsOf(pod: string): string[] {
    return claimsOf(this.cluster.pod(pod).spec);
  }

  /** Runs a command in the container of a server until it succeeds, and returns its output. */
  public ask(pod: string, command: string): Promise<string> {
    return ask(this.cluster, pod, command, 2);
  }

  /** Begins a history, and returns when writes are answered. */
  public async record(change: Partial<ClientConfig> = {}): Promise<Recording> {
    const history = ++this.histories;
    await this.client.ask('prepare', { history });
    const hosts = [...Array<string>(WORKERS_OF_SERVICE).fill(this.config.host), ...PODS.map(hostOf)];
    const recording = new Recording(this.cluster, {
      ...this.config,
      history,
      hosts,
      seed: history,
      pause: 200,
      ...change,
    });
    await recording.moreWrites(10);
    return recording;
  }

  /** Whether all servers become ready and answer writes, before a person would step in. */
  public async recovers(recording: Recording): Promise<boolean> {
    for (const end = Date.now() + PATIENCE * 1000; Date.now() < end; await pause(1)) {
      const start = recording.calls.length;
      const isWritable = this.cluster.areReady(...PODS) && (await recording.hasMoreWrites(3, 5));
      // Elements and registers can be in different shards, of which only one works.
      if (isWritable && answersEachKind(recording.calls, start)) return true;
    }
    return false;
  }

  /** Ends a history. Its elements have to be there from now on. */
  public async stop(recording: Recording): Promise<readonly Call[]> {
    const calls = await recording.end();
    for (const call of calls) this.calls.push(call);
    return calls;
  }

  /** Waits until the database has recovered, ends the history, and compares it with the data of each server. */
  public async judge(recording: Recording): Promise<Judgement> {
    await this.settled();
    await recording.moreWrites(20);
    await recording.eachKindOfWrite();
    if (this.target.linearizable) await recording.anotherRead();
    const calls = await this.stop(recording);
    const [lost, foreign] = [new Set<number>(), new Set<number>()];
    for (const host of this.target.isQueue ? [this.config.host] : PODS.map(hostOf)) {
      const compare = async () => checkSet(this.calls, await this.client.ask<number[]>('elements', { host }));
      let found = await compare();
      for (
        const end = Date.now() + LAG * 1000;
        found.lost.length > 0 && lost.size === 0 && Date.now() < end;
        found = await compare()
      )
        await pause(2);
      for (const element of found.lost) lost.add(element);
      for (const element of found.foreign) foreign.add(element);
    }
    const judged = calls.filter(
      ({ kind, worker }) => !this.target.hasStandbys || kind !== 'read' || worker < WORKERS_OF_SERVICE,
    );
    return { calls, registers: checkRegisters(judged), lost: [...lost], foreign: [...foreign] };
  }
}
