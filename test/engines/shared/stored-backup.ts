import { readdirSync } from 'node:fs';
import { backedUp, backupClaim } from './synthesized';
import { toolImage } from './tool-images';
import { BackupOptions, RestoreOptions } from '../../../src';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';

const objectStore = { path: 'bucket/production', secretName: 'store' };

/** Backups to a claim, and from there to the store of `storeBackup`. */
export const toStore = (): BackupOptions => ({ ...backedUp().backup!, objectStore });

/** Adds the image of rclone to those of an engine. */
export const withRclone = (imageOf: (name: string) => Image) => (name: string): Image =>
  toolImage(name) ?? imageOf(name);

/** Starts the S3 server of rclone, runs the backup of a set, and loses the claim, so that only the store has the file. */
export async function storeBackup(cluster: Cluster, set: string): Promise<RestoreOptions> {
  const command = ['sh', '-c', 'mkdir /tmp/bucket; exec rclone serve s3 --config= --addr=:9000 --auth-key=key,secret /tmp'];
  cluster.apply([{ kind: 'Pod', metadata: { name: 's3' }, spec: { containers: [{ name: 's3', image: 'rclone/rclone', command }] } }]);
  cluster.setSecret('store', { TYPE: 's3', PROVIDER: 'Rclone', ENDPOINT: `http://${cluster.pod('s3').address}:9000`, ACCESS_KEY_ID: 'key', SECRET_ACCESS_KEY: 'secret' });
  const { status, stdout, stderr } = await cluster.run(`${set}-backup`);
  if (status !== 0) throw new Error(`the backup failed: ${stdout}${stderr}`);
  const [file, ...others] = readdirSync(cluster.claim('backups')).filter(name => name !== 'lost+found');
  expect(others).toEqual([]);
  cluster.loseClaim('backups');
  return { claim: backupClaim(), file, objectStore };
}

/** Runs the Job among these objects, and returns its exit code and everything that it printed. */
export async function runRestore(cluster: Cluster, objects: readonly any[]): Promise<string> {
  const { status, stdout, stderr } = await cluster.run('restore', objects.find(({ kind }) => kind === 'Job').spec.template);
  return `${status}: ${stdout}${stderr}`;
}
