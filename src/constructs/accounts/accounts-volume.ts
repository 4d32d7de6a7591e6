import { accountsName } from './names';
import { APPLIED_LIVE_ANNOTATION } from '../../manifest/annotations';
import { DatabaseRequest } from '../engines/database-request';
import { configurationName } from '../engines/shared/configuration';
import * as kplus from '../kplus';
import type { StatefulWorkload } from '../stateful-workload';

/** The mount path of `accountsVolume`. engines/shared/accounts.sh has it, too. */
export const ACCOUNTS = '/accounts';

/**
 * The volume from which servers apply their accounts. Its files change in running pods. The ConfigMap and the Secret
 * with the roles are optional, so that the pod template is the same with and without them.
 *
 * @param keys the passwords of the servers themselves, which become the files `admin/KEY`
 * @param liveFiles files of the engine's ConfigMap that running servers apply, so that `plan` advises no restart
 */
export function accountsVolume(
  workload: StatefulWorkload,
  { credentials }: DatabaseRequest,
  keys: readonly string[],
  liveFiles: readonly string[] = [],
): kplus.Volume {
  const present = workload.node.tryFindChild('AccountsVolume');
  if (present) return present as kplus.Volume;
  const optional = { name: accountsName(workload.name), optional: true };
  const live = [optional.name, ...liveFiles.map((file) => `${configurationName(workload)}/${file}`)];
  workload.metadata.addAnnotation(APPLIED_LIVE_ANNOTATION, live.join(','));
  const admin = credentials && keys.length > 0 && {
    name: credentials.name,
    items: keys.map((key) => ({ key: credentials.envValue(key).valueFrom.secretKeyRef.key, path: `admin/${key}` })),
  };
  const sources = [{ configMap: optional }, { secret: optional }, ...admin ? [{ secret: admin }] : []];
  // cdk8s-plus has no projected volumes.
  const volume = kplus.Volume.fromEmptyDir(workload, 'AccountsVolume', 'accounts');
  volume._toKube = () => ({ name: volume.name, projected: { sources } });
  return volume;
}
