import { Construct } from 'constructs';
import { ObjectStore } from './backup';
import { script } from './engines/shared/script';
import { keepReferences } from './engines/shared/user-variables';
import * as kplus from './kplus';
import { refuse } from './refuse';
import { checkSecretName } from './require';

/** Matches the time in the name of a backup, as `time_pattern` in engines/shared/backup-files.sh does. */
const TIME = `${'[0-9]'.repeat(8)}T${'[0-9]'.repeat(6)}Z`;

/** The parts of a container that runs rclone. */
export type Transfer = Pick<kplus.ContainerProps, 'name' | 'image' | 'command' | 'envFrom'>;

/** Copies all backups of a database that the store lacks, including those whose upload failed earlier. */
export function upload(scope: Construct, store: ObjectStore, folder: string, database: string): Transfer {
  return rclone(scope, 'upload', store, folder, `/${database}-${TIME}.*`);
}

/** Copies one backup to the folder. */
export function download(scope: Construct, store: ObjectStore, folder: string, file: string): Transfer {
  return rclone(scope, 'download', store, folder, file);
}

/** The Secret configures the remote `store`: https://rclone.org/docs/#config-file */
function rclone(scope: Construct, name: string, store: ObjectStore, folder: string, file: string): Transfer {
  if (store.path === '' || store.path.includes('://')) {
    refuse(
      scope,
      `the path of the object store is '${store.path}'`,
      'rclone takes a bucket and a folder, and reads the kind and the address of the store from the Secret',
      "Write a path such as 'backups/production'",
    );
  }
  checkSecretName(scope, 'the Secret of the object store', store.secretName);
  const path = keepReferences(store.path.replace(/(?<=.)\/+$/, ''));
  const secret = kplus.Secret.fromSecretName(scope, `ObjectStore-${name}`, store.secretName);
  return {
    name,
    image: store.image ?? 'rclone/rclone:1.73.3',
    command: ['sh', '-c', script('shared/transfer.sh'), 'transfer', name, folder, path, file],
    envFrom: [new kplus.EnvFrom(undefined, 'RCLONE_CONFIG_STORE_', secret)],
  };
}
