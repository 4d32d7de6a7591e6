import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { Testing } from 'cdk8s';
import { Files, TERMINATION_LOG, Texts } from './files';
import { expand } from '../../src/subject/names/expand';
import { ENGINES } from '../engines';
import { Descriptor, secretsOf } from '../engines/shared/descriptor';
import { joinLines } from '../engines/shared/scripts';
import { addExample, combine } from '../fixture/example';

/** Scripts that only apply accounts, or that begin when the decision is made. */
const OMITTED = ['accounts.sh', 'databases.sh', 'passfile.sh', 'hand-over.sh'];

export type Edit = readonly [before: string, after: string];

/** The example on the engine's page, or the same without `defaults`, `credentials`, TLS and databases. */
export type Configuration = 'example' | 'without marker';

/** The engine, its stubs, and the files that outlast a run. */
export interface Setup {
  readonly engine: Descriptor['name'];
  /** The options that select another mode than that of the example. */
  readonly options?: object;
  /** The file in `stubs` with the programs that the scripts call. */
  readonly stubs: string;
  /** Further scripts, each the part of a real one before some text, with a call of one of its background loops. */
  readonly loops?: { readonly [name: string]: { script: string; before: string; call: string } };
  /** Files on the volume that no decision depends on. */
  readonly ignored?: RegExp;
  /** Files outside of the volume that last as long as the pod. */
  readonly memory?: RegExp;
}

export interface Question {
  /** By default the first container that is no init container. */
  readonly container?: string;
  /** By default that of the container. */
  readonly command?: 'readiness' | readonly string[];
  readonly ordinal: number;
  readonly replicas: number;
  /** The bootstrap marker, which the annotation to start empty overrides. */
  readonly marker?: 'present' | 'overridden';
  readonly files: Files;
}

export interface Outcome {
  /** `waits`, `exits STATUS`, or the words of the stub of a server. */
  readonly decision: string;
  readonly files: Files;
  /** The changes that stubs have made to other servers. */
  readonly effects: readonly string[];
  /** The keys of the answers that stubs have read. */
  readonly asked: readonly string[];
}

/** Runs the commands of the synthesized pod among stubs, with a root folder and processes of their own. */
export class Sandbox {
  public readonly isOrdered: boolean;
  public readonly expectsMarker: boolean;
  public readonly volumes: readonly string[];
  private readonly root: string;
  private readonly manifests = new Map<number, { spec: any; files: { [name: string]: string } }>();

  constructor(
    private readonly form: Setup,
    private readonly configuration: Configuration,
    private readonly edit?: Edit,
  ) {
    const { spec } = this.synthesize(3);
    this.isOrdered = spec.podManagementPolicy === 'OrderedReady';
    const claims = spec.volumeClaimTemplates.map(({ metadata }: any) => metadata.name);
    const mounts: any[] = spec.template.spec.containers[0].volumeMounts;
    this.volumes = mounts.filter(({ name }) => claims.includes(name)).map(({ mountPath }) => mountPath);
    this.expectsMarker = configuration === 'example';
    this.root = fs.mkdtempSync('/dev/shm/durability-');
    this.install();
    for (const { name, mountPath } of mounts) {
      const volume = spec.template.spec.volumes.find((each: any) => each.name === name);
      for (const path of secretFilesOf(volume)) this.write(`${mountPath}/${path}`, 'secret');
    }
  }

  public run(question: Question, answers: Texts): Outcome {
    const { spec, files } = this.synthesize(question.replicas);
    const { containers, initContainers = [] } = spec.template.spec;
    const container = [...containers, ...initContainers].find(({ name }) => name === (question.container ?? name));
    const folders = [...this.volumes, '/tmp', '/dev/shm', '/run/replication'];
    for (const folder of [...folders, '/pinned-scripts']) {
      fs.rmSync(join(this.root, folder), { recursive: true, force: true });
      fs.mkdirSync(join(this.root, folder), { recursive: true });
    }
    for (const { name, mountPath, subPath } of container.volumeMounts) {
      if (name !== 'configuration' && name !== 'database-scripts') continue;
      if (subPath) this.write(mountPath, OMITTED.includes(subPath) ? '' : files[subPath]);
      else for (const key of ['replicas', 'sizes.conf', 'members.conf']) this.write(`${mountPath}/${key}`, files[key]);
    }
    for (const [name, { script, before, call }] of Object.entries(this.form.loops ?? {})) {
      if (!files[script].includes(before)) throw new Error(`${script} lacks: ${before}`);
      this.write(`/pinned-scripts/${name}`, `${files[script].split(before)[0]}\n${call}\n`);
    }
    this.write(TERMINATION_LOG, '');
    this.write('/etc/founding/start-empty', question.marker === 'overridden' ? 'true' : '');
    // A closed primary fails one probe in a minute, which does not make it unready.
    for (const folder of ['/run/replication', '/dev/shm', '/tmp/local']) this.write(`${folder}/reported`, '');
    for (const [path, text] of Object.entries(question.files.texts)) this.write(path, text);
    for (const [key, text] of Object.entries(answers)) this.write(`/tmp/answers/${key}`, text && `${text}\n`);

    const founded = question.marker ? '2026-01-01T00:00:00Z' : '';
    const environment = environmentOf(container, question.ordinal, { founded, ...files, ...answers });
    const decision = this.execute(commandOf(container, question), environment);
    const effects = this.linesOf('/tmp/effects');
    return {
      decision,
      files: this.collect(folders),
      effects,
      asked: [...new Set(['state', ...this.linesOf('/tmp/asked')])],
    };
  }

  public end(): void {
    fs.rmSync(this.root, { recursive: true });
  }

  private execute(command: readonly string[], env: NodeJS.ProcessEnv): string {
    const args = ['--mount', '--pid', '--kill-child', 'sh', join(__dirname, 'enter.sh'), ...command];
    const options = { cwd: this.root, env, encoding: 'utf8', timeout: 50_000, killSignal: 'SIGKILL' } as const;
    const { stdout, stderr } = spawnSync('unshare', args, options);
    const decision = stdout.trim();
    const log = this.linesOf('/tmp/log').join('\n');
    const isBroken =
      /not found|not set|unbound variable|Illegal number|integer expression|[Ss]yntax error|Traceback/.test(log);
    if (!decision || decision.startsWith('unknown') || isBroken) {
      throw new Error(`${command.join(' ').slice(0, 100)}: ${decision}\n${stderr}${log}`);
    }
    return decision;
  }

  private synthesize(replicas: number) {
    if (this.manifests.has(replicas)) return this.manifests.get(replicas)!;
    const descriptor = ENGINES.find(({ name }) => name === this.form.engine)!;
    const example = { props: { name: 'db', replicas }, options: this.form.options };
    const secrets = descriptor.needsTls ? { tlsSecretName: undefined } : secretsOf(descriptor);
    const variant = {
      props: { mayStartEmpty: true, credentials: undefined, ...secrets },
      options: { databases: undefined },
    };
    const chart = Testing.chart();
    addExample(chart, descriptor, this.configuration === 'example' ? example : combine(example, variant));
    let isEdited = false;
    const objects: any[] = JSON.parse(JSON.stringify(Testing.synth(chart)), (_, value) => {
      if (typeof value !== 'string') return value;
      const text = joinLines(value);
      if (!this.edit || !text.includes(this.edit[0])) return text;
      isEdited = true;
      return text.split(this.edit[0]).join(this.edit[1]);
    });
    if (this.edit && !isEdited && replicas === 3) throw new Error(`No script has: ${this.edit[0]}`);
    const { spec } = objects.find(({ kind }) => kind === 'StatefulSet');
    const dataOf = (name: string) => objects.find(({ metadata }) => metadata.name === name)?.data;
    const files = { ...dataOf('db-settings'), ...dataOf('db-configuration'), ...dataOf('db-scripts') };
    this.manifests.set(replicas, { spec, files });
    return { spec, files };
  }

  private install(): void {
    fs.mkdirSync(join(this.root, 'usr'));
    for (const folder of ['bin', 'lib', 'lib64']) fs.symlinkSync(`usr/${folder}`, join(this.root, folder));
    execFileSync('mkfifo', [join(this.root, 'decision')]);
    const read = (name: string) => fs.readFileSync(join(__dirname, 'stubs', name), 'utf8');
    const stubs = read('common.sh') + read(this.form.stubs);
    for (const [, name] of stubs.matchAll(/^stub_(\w+)\(\)/gm)) {
      for (const program of [name, name.replaceAll('_', '-')])
        this.write(`/stubs/${program}`, `${stubs}\nstub_${name} "$@"\n`);
    }
    for (const path of ['/docker-entrypoint.sh', '/opt/kafka/bin/kafka-storage.sh'])
      this.write(path, `${stubs}\ndecide starts\n`);
    this.write('/shell/sh', '#!/bin/sh\nexec /bin/sh "$@"\n');
    this.write('/stubs/sitecustomize.py', read('patroni.py'));
    // On Debian, awk is a link into /etc.
    fs.symlinkSync(fs.realpathSync('/usr/bin/awk'), join(this.root, 'stubs/awk'));
    for (const path of ['/dev/null', '/dev/urandom', '/etc/resolv.conf']) this.write(path, '');
    this.write('/etc/founding/labels', 'app=db');
    this.write('/etc/hosts', `${POD_IP} pod\n`);
    for (const name of ['namespace', 'token'])
      this.write(`/var/run/secrets/kubernetes.io/serviceaccount/${name}`, 'shop');
  }

  private collect(folders: readonly string[]): Files {
    const texts = { [TERMINATION_LOG]: fs.readFileSync(join(this.root, TERMINATION_LOG), 'utf8') || undefined } as any;
    for (const folder of folders) {
      for (const name of fs.readdirSync(join(this.root, folder), { recursive: true, encoding: 'utf8' })) {
        const path = `${folder}/${name}`;
        const isKept = this.volumes.includes(folder) ? !this.form.ignored?.test(path) : this.form.memory?.test(path);
        const file = join(this.root, path);
        if (isKept && fs.statSync(file).isFile()) texts[path] = fs.readFileSync(file, 'utf8');
      }
    }
    return Files.of(texts);
  }

  private write(path: string, text: string | undefined): void {
    if (text === undefined) return;
    fs.mkdirSync(dirname(join(this.root, path)), { recursive: true });
    fs.writeFileSync(join(this.root, path), text, { mode: 0o755 });
  }

  private linesOf(path: string): string[] {
    const file = join(this.root, path);
    return fs.existsSync(file) ? fs.readFileSync(file, 'utf8').trim().split('\n') : [];
  }
}

const POD_IP = '10.0.0.1';

/** The only Secret that is a whole volume is the certificate. A server can read it from a copy. */
function secretFilesOf(volume: any): string[] {
  if (volume?.secret || volume?.name.startsWith('certificates-of-')) return ['ca.crt', 'tls.crt', 'tls.key'];
  const sources: any[] = volume?.projected?.sources ?? [];
  return sources.flatMap(({ secret }) => secret?.items ?? []).map(({ path }) => path);
}

function commandOf(container: any, { command }: Question): readonly string[] {
  if (command === 'readiness') return container.readinessProbe.exec.command;
  const own: string[] = [...container.command, ...(container.args ?? [])];
  // The check of the certificate only copies files: `sh -c SCRIPT start FOLDER COMMAND...`.
  return command ?? (own[2]?.includes('check-certificates.sh') ? own.slice(5) : own);
}

/** @param configuration the keys of the ConfigMap. The answer `state` replaces that key, as etcd's `isFormed` does */
function environmentOf(container: any, ordinal: number, configuration: Texts): NodeJS.ProcessEnv {
  const fields: Texts = { 'metadata.name': `db-${ordinal}`, 'metadata.namespace': 'shop', 'status.podIP': POD_IP };
  const environment: NodeJS.ProcessEnv = {
    PATH: '/usr/sbin:/usr/bin',
    PYTHONPATH: '/stubs',
    KUBERNETES_SERVICE_HOST: 'api',
    KUBERNETES_SERVICE_PORT: '443',
    HOME: '/var/lib/rabbitmq',
    ZOO_DATA_DIR: '/data',
  };
  for (const { name, value, valueFrom } of container.env) {
    const expanded = value && expand(value, (other) => environment[other]);
    environment[name] =
      expanded ?? fields[valueFrom.fieldRef?.fieldPath] ?? configuration[valueFrom.configMapKeyRef?.key] ?? 'secret';
  }
  return environment;
}
