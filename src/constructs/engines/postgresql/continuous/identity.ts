import { Repository } from './repository';
import { preferServiceAccount } from '../../../workload/service-account';
import { refuse } from '../../../validation/refuse';
import { StatefulWorkload } from '../../../workload/stateful-workload';

/**
 * The servers themselves use the bucket, so they run with its ServiceAccount.
 *
 * @throws if they cannot log in to the store
 */
export function takeIdentity(workload: StatefulWorkload, { bucket }: Repository): void {
  const { name, secretName, serviceAccountName, store } = bucket._spec;
  // https://github.com/pgbackrest/pgbackrest/issues/2741
  if (store === 'azure' && secretName === undefined) {
    refuse(
      workload,
      `the Azure container '${name}' has no secretName`,
      'PostgreSQL with failover uses pgBackRest, which cannot log in with the workload identity of AKS',
      'Write the secretName of a Secret with AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_KEY',
    );
  }
  if (serviceAccountName === undefined) return;
  const account = preferServiceAccount(workload, serviceAccountName);
  if (account === serviceAccountName) return;
  refuse(
    workload,
    `the bucket '${name}' has the ServiceAccount '${serviceAccountName}', and the servers have '${account}'`,
    'the servers of PostgreSQL with failover use the bucket themselves, and a pod has one ServiceAccount',
    `Write '${account}' for the bucket too, and give that identity its permissions`,
  );
}
