import { Construct } from 'constructs';
import { ObjectStore } from './backup';
import { dnsSubdomain } from '../../admission/names';
import { keepReferences } from '../engines/shared/user-variables';
import { values } from '../engines/shared/values';
import * as kplus from '../kplus';
import { refuse } from '../validation/refuse';
import { checkSecretName, requireName } from '../validation/require';

export const RCLONE_IMAGE = 'rclone/rclone:1.73.3';

type ContainerParts = Pick<kplus.ContainerProps, 'image' | 'command' | 'envFrom' | 'envVariables' | 'volumeMounts'>;

/** A container that runs rclone, and what it needs of its pod. */
export interface Transfer extends ContainerParts {
  /** If the store has its own. */
  readonly serviceAccount?: kplus.IServiceAccount;
  /** Whether it signs in with a workload identity. Undefined if only the user's Secret says so. */
  readonly hasIdentity?: boolean;
  /** The port of the store, if that is known and is not 443. */
  readonly port?: number;
  readonly podLabels?: { [key: string]: string };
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
      'rclone takes a bucket and a directory, and reads the kind and the address of the store from the Secret',
      "Write a path such as 'backups/production'",
    );
  }
  checkSecretName(scope, 'the Secret of the object store', store.secretName);
  const path = keepReferences(store.path.replace(/(?<=.)\/+$/, ''));
  const secret = kplus.Secret.fromSecretName(scope, `ObjectStore-${role}`, store.secretName);
  return {
    serviceAccount: serviceAccountOf(scope, role, store),
    image: store.image ?? RCLONE_IMAGE,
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
