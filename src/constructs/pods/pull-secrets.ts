import { ApiObject } from 'cdk8s';
import * as kplus from '../kplus';
import { StatefulDatabaseProps } from '../model/stateful-database-props';

/**
 * The pull secrets of the servers, for a pod with another ServiceAccount. Those of the servers' ServiceAccount are known
 * only if this app creates it.
 */
export function pullSecretNames({ imagePullSecretNames = [], serviceAccount }: StatefulDatabaseProps): string[] {
  if (imagePullSecretNames.length > 0) return imagePullSecretNames;
  const account = serviceAccount?.node?.defaultChild;
  if (!account || !ApiObject.isApiObject(account)) return [];
  const secrets: kplus.k8s.LocalObjectReference[] = account.toJson().imagePullSecrets ?? [];
  return secrets.flatMap(({ name }) => name ?? []);
}
