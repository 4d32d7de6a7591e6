import { Construct } from 'constructs';
import { ObjectStore } from './backup';
import { dnsSubdomain } from '../../admission/names';
import { keepReferences } from '../engines/shared/user-variables';
import { values } from '../engines/shared/values';
import * as kplus from '../kplus';
import { refuse } from '../validation/refuse';
import { checkSecretName, requireName } from '../validation/require';

/** The parts of a container that runs rclone. */
export interface Transfer extends Pick<kplus.ContainerProps, 'image' | 'command' | 'envFrom' | 'envVariables'> {
  /** That of its pod, if the store has its own. */
  readonly serviceAccount?: kplus.IServiceAccount;
}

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
    serviceAccount: serviceAccountOf(scope, role, store),
    image: store.image ?? 'rclone/rclone:1.73.3',
    command: ['sh', '-c', text],
    envVariables: values({ STORE: path }),
    envFrom: [new kplus.EnvFrom(undefined, 'RCLONE_CONFIG_STORE_', secret)],
  };
}

function serviceAccountOf(scope: Construct, role: string, store: ObjectStore): kplus.IServiceAccount | undefined {
  const name = store.serviceAccountName;
  if (name === undefined) return undefined;
  requireName(scope, 'the serviceAccountName of the object store', name, dnsSubdomain);
  return kplus.ServiceAccount.fromServiceAccountName(scope, `ObjectStoreAccount-${role}`, name);
}
