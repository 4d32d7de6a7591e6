import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HELPERS } from '../../../src/images/helpers';
import { Cluster, ClusterProps } from '../../nodes/cluster';

/** Runs a check, and then ends what it has used. */
export async function endedAfter<T extends { end(): Promise<void> }>(
  used: T,
  check: (used: T) => Promise<void>,
): Promise<void> {
  try {
    await check(used);
  } finally {
    await used.end();
  }
}

/** Runs a check with a cluster in which nothing is deployed yet. */
export const withCluster = (props: ClusterProps, check: (cluster: Cluster) => Promise<void>): Promise<void> =>
  endedAfter(new Cluster(props), check);

/** Like `kubectl apply` followed by `kubectl rollout status`. */
export async function deploy(cluster: Cluster, objects: any[]): Promise<void> {
  cluster.apply(objects);
  await cluster.settled(objects.find(({ kind }) => kind === 'StatefulSet').metadata.name);
}

/** Runs a shell command in the container of a server until it succeeds, and returns its output. */
export const ask = (cluster: Cluster, pod: string, command: string, seconds?: number): Promise<string> =>
  cluster.untilSucceeds(
    `${command} succeeds in ${pod}`,
    () => cluster.exec(pod, cluster.pods.get(pod)?.spec.containers[0].name ?? '', ['sh', '-c', command], 300),
    seconds,
  );

/** Starts the S3 server of rclone in a pod, and creates the Secret for it. */
export function startObjectStore(cluster: Cluster): { path: string; secretName: string } {
  const command = [
    'sh',
    '-c',
    'mkdir /tmp/bucket; exec rclone serve s3 --config= --addr=:9000 --auth-key=key,secret /tmp',
  ];
  cluster.apply([
    {
      kind: 'Pod',
      metadata: { name: 's3' },
      spec: { containers: [{ name: 's3', image: HELPERS.rclone.image, command }] },
    },
  ]);
  cluster.setSecret('store', {
    TYPE: 's3',
    PROVIDER: 'Rclone',
    ENDPOINT: `http://${cluster.pod('s3').address}:9000`,
    ACCESS_KEY_ID: 'key',
    SECRET_ACCESS_KEY: 'secret',
  });
  return { path: 'bucket/production', secretName: 'store' };
}

/** The names of the backups in the claim. */
export const backupsIn = (cluster: Cluster): string[] =>
  readdirSync(cluster.claim('backups')).filter((name) => /^\w+-\d{8}T/.test(name));

/** A script that cannot read the marks of its database still writes the backup, so only the record shows that. */
export function expectKnownHistory(cluster: Cluster, file: string): void {
  expect(readFileSync(join(cluster.claim('backups'), `.${file}.history`), 'utf8')).toMatch(/^\d+ new \S{16}/);
  expect(readdirSync(cluster.claim('backups'))).toContain(`.${file}.owner-${cluster.namespace}`);
}

/** Runs the Job or CronJob of these manifests whose pod has this role. Returns its exit status and all of its output. */
export async function runTask(cluster: Cluster, objects: any[], role: string): Promise<string> {
  const { spec } = objects.find(
    ({ kind, metadata }) => kind.endsWith('Job') && metadata.labels['app.kubernetes.io/name'] === role,
  );
  // The manifests need not be applied, so the cluster may lack the scripts of this task.
  cluster.apply(objects.filter(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.endsWith('-scripts')));
  const { status, stdout, stderr } = await cluster.run(role, (spec.jobTemplate?.spec ?? spec).template);
  return `${status}: ${stdout}${stderr}`.trim();
}

/** Deletes the pods of a set and keeps its claims. */
export async function stop(cluster: Cluster, objects: any[]): Promise<void> {
  const set = objects.find(({ kind }) => kind === 'StatefulSet');
  await deploy(cluster, [{ ...set, spec: { ...set.spec, replicas: 0 } }]);
}

/** The manifests as pods see them in another namespace. */
export const inNamespace = (namespace: string, objects: any[]): any[] =>
  JSON.parse(JSON.stringify(objects), (_, value) =>
    value?.valueFrom?.fieldRef?.fieldPath === 'metadata.namespace' ? { name: value.name, value: namespace } : value,
  );

/** The manifests as pods see them if each is in a zone of its own. */
export const inOwnZones = (objects: any[]): any[] =>
  JSON.parse(JSON.stringify(objects), (_, value) =>
    value?.name === 'ZONE' ? { name: 'ZONE', value: 'zone-of-$(POD_NAME)' } : value,
  );
