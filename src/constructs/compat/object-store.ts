import { Construct } from 'constructs';
import { HELPERS } from '../../images/helpers';
import { dnsSubdomain } from '../../admission/names';
import * as kplus from '../kplus';
import { Transfer } from '../model/contract/task-plan';
import { ObjectStore } from '../model/options/deprecated-backups';
import { Servers } from '../model/servers';
import { defaultImage } from '../toolkit/images/default-image';
import { keepReferences } from '../toolkit/server/user-variables';
import { refuse } from '../validation/refuse';
import { checkSecretName, requireName } from '../validation/require';
import { values } from '../workload/container-parts';
import { linear } from '../../manifest/linear';

/**
 * The Secret configures the remote `store`: https://rclone.org/docs/#config-file
 *
 * @param text a script that begins with toolkit/dumps/store.sh
 */
export function transfer({ scope, props }: Servers, role: string, store: ObjectStore, text: string): Transfer {
  if (store.path === '' || store.path.includes('://')) {
    refuse(
      scope,
      `the path of the object store is '${store.path}'`,
      'rclone takes a bucket and a directory, and reads the kind and the address of the store from the Secret',
      "Write a path such as 'backups/production'",
    );
  }
  checkSecretName(scope, 'the Secret of the object store', store.secretName);
  const path = keepReferences(store.path.replace(linear(/(.)\/+$/), '$1'));
  const secret = kplus.Secret.fromSecretName(scope, `ObjectStore-${role}`, store.secretName);
  return {
    serviceAccount: serviceAccountOf(scope, role, store),
    image: store.image ?? defaultImage(props, HELPERS.rclone.image),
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
