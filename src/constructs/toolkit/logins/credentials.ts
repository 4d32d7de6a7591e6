import { Lazy } from 'cdk8s';
import { APPLIED_LIVE_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { projectedVolume } from '../../storage/projected-volume';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { configurationName } from '../server/configuration';

/** The Secret of an engine whose profile has `requiresCredentials`, which a database generates unless the user names one. */
export const credentialsOf = ({ credentials }: DatabaseRequest): kplus.ISecret => credentials!;

/** The mount path of `accountsVolume`. toolkit/logins/accounts.sh has it, too. */
export const ACCOUNTS = '/accounts';

/**
 * The volume from which servers apply their accounts. Its files change in running pods.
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
  workload.metadata.addAnnotation(
    APPLIED_LIVE_ANNOTATION,
    Lazy.any({ produce: () => appliedLive(workload, liveFiles) }),
  );
  const admin = credentials && keys.length > 0 ? [adminPasswords(credentials, keys)] : [];
  const sources = (): kplus.k8s.VolumeProjection[] => [...workload._accountSources(), ...admin];
  return projectedVolume(workload, 'AccountsVolume', 'declared-accounts', sources);
}

/** The same volume for an engine that applies no password of the servers, or for one of its tasks. */
export const mountAccounts = (workload: StatefulWorkload, request: DatabaseRequest): kplus.VolumeMount => ({
  path: ACCOUNTS,
  volume: accountsVolume(workload, request, []),
  readOnly: true,
});

function adminPasswords(credentials: kplus.ISecret, keys: readonly string[]): kplus.k8s.VolumeProjection {
  const items = keys.map((key) => ({
    key: credentials.envValue(key).valueFrom.secretKeyRef.key,
    path: `admin/${key}`,
  }));
  return { secret: { name: credentials.name, items } };
}

function appliedLive(workload: StatefulWorkload, files: readonly string[]): string {
  const names = workload._accountSources().map(({ configMap, secret }) => (configMap ?? secret)!.name);
  const keys = files.map((file) => `${configurationName(workload)}/${file}`);
  return [...new Set(names), ...keys].join(',');
}
