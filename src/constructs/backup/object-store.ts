import { Construct } from 'constructs';
import { ObjectStore } from './backup';
import { keepReferences } from '../engines/shared/user-variables';
import { values } from '../engines/shared/values';
import * as kplus from '../kplus';
import { refuse } from '../validation/refuse';
import { checkSecretName } from '../validation/require';

/** The parts of a container that runs rclone. */
export type Transfer = Pick<kplus.ContainerProps, 'image' | 'command' | 'envFrom' | 'envVariables'>;

/**
 * The Secret configures the remote `store`: https://rclone.org/docs/#config-file
 *
 * @param text a script that begins with engines/shared/store.sh
 */
export function transfer(scope: Construct, role: string, store: ObjectStore, text: string): Transfer {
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
  const secret = kplus.Secret.fromSecretName(scope, `ObjectStore-${role}`, store.secretName);
  return {
    image: store.image ?? 'rclone/rclone:1.73.3',
    command: ['sh', '-c', text],
    envVariables: values({ STORE: path }),
    envFrom: [new kplus.EnvFrom(undefined, 'RCLONE_CONFIG_STORE_', secret)],
  };
}
