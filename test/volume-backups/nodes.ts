/** Namespaces on real nodes that share one bucket, under the Pod Security Standard `restricted`. */
import { App, Chart } from 'cdk8s';
import { Bucket } from '../../src';
import { WORK_FOLDER } from '../../src/constructs/volume-backup/restic';
import { ADDRESS, Store } from '../continuous/store';
import { toolImage } from '../engines/shared/tool-images';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';

export const BUCKET = Bucket.s3({ name: 'shop-backups', path: 'production', secretName: 'store', ...ADDRESS });

export const PYTHON: Image = { packages: ['python3'], users: {}, folders: { '/opt/tests': __dirname } };

export function synthesize(program: (chart: Chart) => void): any[] {
  const chart = new Chart(new App(), 'test');
  program(chart);
  return chart.toJson();
}

export class Namespaces {
  private readonly all: Cluster[] = [];
  public readonly store = new Store(this.create());

  constructor(private readonly imageOf: (name: string) => Image) {}

  public add(level = 'restricted'): Cluster {
    const cluster = this.create();
    cluster.kubectl(['label', 'namespace', cluster.namespace, `pod-security.kubernetes.io/enforce=${level}`]);
    cluster.setSecret('passphrase', { passphrase: '\uFEFFcorrect horse\r\n' });
    this.store.connect(cluster);
    return cluster;
  }

  public async remove(cluster: Cluster): Promise<void> {
    await this.all.splice(this.all.indexOf(cluster), 1)[0].end();
  }

  public async end(): Promise<void> {
    for (const cluster of this.all.splice(0)) await cluster.end();
  }

  private create(): Cluster {
    this.all.push(new Cluster({ imageOf: (name) => toolImage(name) ?? this.imageOf(name) }));
    return this.all.at(-1)!;
  }
}

/** The snapshots that restic itself lists, in the container of a pod. */
export async function listSnapshots(cluster: Cluster, pod: string): Promise<any[]> {
  return JSON.parse(await restic(cluster, pod, 'snapshots --json'));
}

/** Runs restic as a person would, with the key and the passphrase of these tests. */
export async function restic(cluster: Cluster, pod: string, words: string): Promise<string> {
  const key = `export AWS_ACCESS_KEY_ID=key AWS_SECRET_ACCESS_KEY=secret RESTIC_CACERT=/etc/bucket-ca/ca.crt TMPDIR=${WORK_FOLDER}`;
  const password = `case $RESTIC_REPOSITORY in *encrypted*) export RESTIC_PASSWORD='correct horse' ;; *) set -- --insecure-no-password ;; esac`;
  const { status, stdout, stderr } = await cluster.exec(pod, 'volume-backup', [
    'sh',
    '-c',
    `${key}; ${password}; restic "$@" --no-cache ${words}`,
  ]);
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout;
}
