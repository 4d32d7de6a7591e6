import { ChildProcess, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Machine } from './machine';
import { Result, resultOf, spawnTied } from './processes';
import { PROTECTION_LABEL, RELEASE } from '../../src/manifest/guards/names';

/** A name that no other namespace has. It tells which process uses it. */
export const newNamespaceName = (): string =>
  `test-${process.pid}-${Math.random().toString(36).slice(2, 6).padEnd(4, '0')}`;

let started: Machine | undefined;

/** A new namespace, with kubectl for it: in the cluster of KUBECONFIG if that is set, or else on nodes of this machine. */
export class Namespace {
  private readonly own = process.env.KUBECONFIG ? undefined : (started ??= Machine.start(process.pid));
  private readonly folder = mkdtempSync(join(tmpdir(), 'namespace-'));
  private readonly program = this.own?.kubectl ?? ['kubectl'];
  private readonly env = { ...process.env, ...(this.own && { KUBECONFIG: this.own.kubeconfig }) };
  private readonly children = new Set<ChildProcess>();
  private isEnded = false;

  constructor(public readonly name: string) {
    const config = JSON.parse(this.kubectl(['config', 'view', '--minify', '--flatten', '--output=json']));
    config.contexts[0].context.namespace = name;
    this.env.KUBECONFIG = join(this.folder, 'kubeconfig');
    writeFileSync(this.env.KUBECONFIG, JSON.stringify(config), { mode: 0o600 });
    if (this.own) this.deleteAbandoned();
    this.kubectl(['create', 'namespace', name]);
    this.kubectl(['wait', '--for=create', '--timeout=2m', 'serviceaccount/default']);
  }

  /** Whether the nodes are those of this machine, with stand-ins for images. */
  public get isLocal(): boolean {
    return this.own !== undefined;
  }

  public get machine(): Machine {
    if (this.own) return this.own;
    throw new Error(
      'This test reaches into the nodes, so it needs those of test/nodes: run it as root, without KUBECONFIG.',
    );
  }

  /** Returns what kubectl prints, or throws its error. */
  public kubectl(args: readonly string[], input?: object | string): string {
    const [program, ...rest] = [...this.program, ...args];
    const text = typeof input === 'object' ? JSON.stringify(input) : input;
    const { status, stdout, stderr, error } = spawnSync(program, rest, {
      env: this.env,
      input: text,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    });
    if (status !== 0) throw new Error(`kubectl ${args.join(' ')}: ${error ?? stderr}`);
    return stdout;
  }

  /** Undefined if there is no such object. */
  public get(kind: string, name: string): any {
    const text = this.kubectl(['get', kind, name, '--ignore-not-found', '--output=json']);
    return text === '' ? undefined : JSON.parse(text);
  }

  public spawn(args: readonly string[]): ChildProcess {
    return this.start([...this.program, ...args], this.env);
  }

  public bash(commands: string, seconds: number, input?: string): Promise<Result> {
    const [network, kubectl] = this.own?.kubectl ?? [];
    const env = { ...this.env, ...(kubectl && { PATH: `${dirname(kubectl)}:${process.env.PATH}` }) };
    return resultOf(this.start([...(network ? [network] : []), 'bash', '-c', commands], env), seconds, input);
  }

  /** Reports each object of a resource that exists, and then each change. */
  public watch(group: string, resource: string, see: (object: any, isGone: boolean) => void): void {
    const child = this.spawn([
      'get',
      '--raw',
      `${group}/namespaces/${this.name}/${resource}?watch=1&resourceVersion=0`,
    ]);
    createInterface(child.stdout!).on('line', (line) => {
      if (this.isEnded) return;
      const { type, object } = JSON.parse(line);
      if (type !== 'ERROR') see(object, type === 'DELETED');
    });
    // The API server ends each watch after some time.
    child.on('close', () => setTimeout(() => this.isEnded || this.watch(group, resource, see), 1000).unref());
  }

  /** A test that fails may leave nodes cordoned. */
  public uncordonNodes(): void {
    this.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
  }

  public end(): void {
    this.isEnded = true;
    for (const child of this.children) child.kill('SIGKILL');
    this.delete(this.name);
    rmSync(this.folder, { recursive: true });
  }

  private start(command: readonly string[], env: NodeJS.ProcessEnv): ChildProcess {
    const child = spawnTied(command, { env });
    this.children.add(child.on('close', () => this.children.delete(child)));
    return child;
  }

  private delete(name: string): void {
    this.kubectl(['annotate', 'serviceaccount', `--namespace=${name}`, `--selector=${PROTECTION_LABEL}`, RELEASE]);
    this.kubectl(['delete', 'namespace', name, '--wait=false', '--ignore-not-found']);
    this.kubectl(['delete', 'pods', `--namespace=${name}`, '--all', '--force', '--wait=false']);
  }

  /** A test that was killed leaves its servers running, and perhaps a kubelet frozen, or a node cut off or cordoned. */
  private deleteAbandoned(): void {
    const names = this.kubectl(['get', 'namespaces', '--field-selector=status.phase=Active', '--output=name']);
    for (const [name, pid] of names.matchAll(/(?<=\/)test-(\d+)-\w+/g)) {
      if (existsSync(`/proc/${pid}`)) continue;
      for (const node of this.machine.nodes) {
        this.machine.setKubeletFrozen(node, false);
        this.machine.setCutOff(node, false);
      }
      this.uncordonNodes();
      this.delete(name);
    }
  }
}
