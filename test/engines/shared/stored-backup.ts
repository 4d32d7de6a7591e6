/** Dumps in a bucket of the test's store. */
import { runTask } from './drill';
import { Backups, Bucket, InitialData } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { ADDRESS } from '../../continuous/store';
import { Cluster } from '../../nodes/cluster';

export const BUCKET = Bucket.s3({ name: 'shop-backups', secretName: 'store', ...ADDRESS });

/** @param scratchClaim the backup also moves the earlier dumps in this PVC to the bucket */
export const toStore = (scratchClaim?: kplus.IPersistentVolumeClaim): Backups =>
  Backups.toBucket(BUCKET, { scratchClaim });

/** Runs the backup of manifests that have `toStore`, and returns the value that restores the oldest uploaded dump. */
export async function storeBackup(cluster: Cluster, objects: any[]): Promise<InitialData> {
  await cluster.type('kubectl rollout status deployment/store');
  const output = await runTask(cluster, objects, 'backup');
  expect(output).toMatch(/^0: Uploaded /);
  return InitialData.fromBackups(BUCKET, { file: /Uploaded (\S+)/.exec(output)![1] });
}
