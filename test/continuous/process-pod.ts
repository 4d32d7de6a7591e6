/** The containers of a synthesized pod, as processes in one stand-in. There is no kubelet and no API server. */
import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shortName } from '../../src/constructs/toolkit/images/default-image';
import { expand } from '../../src/subject/names/expand';
import { postgresqlImage } from '../engines/postgresql/images';
import { Secrets } from '../nodes/cluster';
import { Image } from '../nodes/image';
import { layersOf } from '../nodes/layers';

export interface Surroundings {
  /** The network namespace. */
  readonly network: string;
  readonly folder: string;
  readonly hosts: string;
  readonly objects: readonly any[];
  /** Secrets and ConfigMaps of the user, and the generated passwords. */
  readonly given: Secrets;
  readonly namespace: string;
  /** The UID of the ServiceAccount. */
  readonly account: string;
}

export interface Ended {
  readonly status: number | null;
  readonly output: string;
}

const ACCOUNT = '/run/secrets/kubernetes.io/serviceaccount';

export class ProcessPod {
  /** @param image that of one of its containers */
  public static async start(name: string, spec: any, image: string, around: Surroundings): Promise<ProcessPod> {
    const pod = new ProcessPod(name, spec, postgresqlImage(shortName(image)), around);
    await once(pod.holder.stdout!, 'data');
    const { pid } = pod.holder;
    pod.init = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
    return pod;
  }

  private readonly holder: ChildProcess;
  /** The PID of its process 1. */
  private init = '';

  private constructor(
    public readonly name: string,
    private readonly spec: any,
    private readonly image: Image,
    private readonly around: Surroundings,
  ) {
    const folder = mkdtempSync(join(around.folder, `${name}-`));
    this.writeFiles(join(folder, 'upper'));
    const layers = layersOf(image).reverse().join(':');
    const enter = ['sh', join(__dirname, 'enter.sh'), folder, layers, join(around.folder, 'pgbackrest')];
    const unshare = ['unshare', '--mount', '--pid', '--ipc', '--fork', '--kill-child', ...enter];
    this.holder = spawn('nsenter', [`--net=${around.network}`, ...unshare], { stdio: ['pipe', 'pipe', 'inherit'] });
  }

  /** The path on this machine of a file in the pod. */
  public path(file: string): string {
    return `/proc/${this.init}/root${file}`;
  }

  public variablesOf(container: string): { [name: string]: string } {
    const variables: { [name: string]: string } = { ...this.image.environment };
    const fields: Secrets[string] = { 'metadata.name': this.name, 'metadata.namespace': this.around.namespace };
    for (const { name, value, valueFrom } of this.container(container).env ?? []) {
      const { fieldRef, secretKeyRef } = valueFrom ?? {};
      if (value !== undefined) variables[name] = expand(value, (other) => variables[other]);
      if (fieldRef) variables[name] = fields[fieldRef.fieldPath];
      if (secretKeyRef) variables[name] = this.around.given[secretKeyRef.name][secretKeyRef.key];
    }
    return variables;
  }

  /** Runs the command of a container, or a line of sh with its variables. */
  public async run(container: string, script?: string): Promise<Ended> {
    const { command, args = [] } = this.container(container);
    const variables = this.variablesOf(container);
    const own = [...command, ...args].map((word) => expand(word, (name) => variables[name]));
    const user = this.spec.securityContext.runAsUser;
    const enter = [`--target=${this.init}`, '--all', '--root', '--wd', `--setuid=${user}`, `--setgid=${user}`];
    const environment = Object.entries(variables).map((entry) => entry.join('='));
    const words = script === undefined ? own : ['sh', '-ec', script];
    // Unlike a pipe, a file has all of the output at the exit, even if a process in the background keeps it open.
    const file = join(mkdtempSync(join(this.around.folder, 'run-')), 'output');
    const log = openSync(file, 'a');
    // The test may remove the folder before the process ends.
    const reader = openSync(file, 'r');
    const child = spawn('nsenter', [...enter, 'env', '-i', ...environment, ...words], { stdio: ['ignore', log, log] });
    closeSync(log);
    const [status] = await once(child, 'exit');
    const output = readFileSync(reader, 'utf8');
    closeSync(reader);
    return { status, output };
  }

  /** Kills all of its processes. */
  public async end(): Promise<void> {
    if (this.holder.exitCode !== null || this.holder.signalCode !== null) return;
    this.holder.stdin!.end();
    await once(this.holder, 'exit');
  }

  private get containers(): any[] {
    return [...(this.spec.initContainers ?? []), ...this.spec.containers];
  }

  private container(name: string): any {
    return this.containers.find((each) => each.name === name);
  }

  private writeFiles(root: string): void {
    const { account, hosts, namespace } = this.around;
    const write = (path: string, text: string) => {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: 0o755 });
    };
    for (const { name, mountPath, subPath } of this.containers.flatMap(({ volumeMounts = [] }) => volumeMounts)) {
      // The token follows below. /var/run is a link, which a folder in this layer would hide.
      if (mountPath.endsWith(ACCOUNT)) continue;
      const files = this.filesOf(this.spec.volumes.find((volume: any) => volume.name === name));
      if (subPath in files) write(mountPath, files[subPath]);
      if (subPath !== undefined) continue;
      mkdirSync(join(root, mountPath), { recursive: true });
      chmodSync(join(root, mountPath), 0o777);
      for (const [file, text] of Object.entries(files)) write(join(mountPath, file), text);
    }
    const claims = {
      'kubernetes.io': { namespace, serviceaccount: { name: 'orders', uid: account } },
      'sub': 'orders',
    };
    write(`${ACCOUNT}/token`, `header.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.signature`);
    write(`${ACCOUNT}/namespace`, namespace);
    write('/etc/hosts', hosts);
    write('/etc/resolv.conf', '');
    // These processes have no CPU share of their own, and would starve on a busy machine.
    write('/usr/local/sbin/nice', '#!/bin/sh\nshift 2; exec "$@"\n');
  }

  private filesOf(volume: any): Secrets[string] {
    const files: { [path: string]: string } = {};
    for (const { configMap, secret } of volume?.projected?.sources ?? [volume ?? {}]) {
      const { name, items } = configMap ?? secret ?? {};
      const written = this.around.objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === name);
      const data = written?.data ?? this.around.given[name] ?? {};
      for (const { key, path } of items ?? Object.keys(data).map((each) => ({ key: each, path: each }))) {
        if (key in data) files[path] = data[key];
      }
    }
    return files;
  }
}
