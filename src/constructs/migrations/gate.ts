/** The init container that lets a migration begin: migrations/await-turn.sh. */
import { ApiObject } from 'cdk8s';
import { awaitedBackups } from './backup-turns';
import { Migrations } from './migrations';
import { CURRENT_MIGRATION_VARIABLE, MIGRATION_LOCK_VARIABLE } from '../../manifest/annotations';
import { accountsName, currentJobKey, lockKey } from '../model/names';
import { curlContainer } from '../pods/supporting-pod';
import { Container, requirePod, Variable } from '../render/workloads';
import { script } from '../scripts/script';
import { TOKEN_FOLDER } from '../workload/api-access';

/** Kubernetes' default for terminationGracePeriodSeconds. */
const DEFAULT_GRACE = 30;

const resourceOf = ({ kind }: ApiObject): string => `${kind.toLowerCase()}s`;
const fromField = (name: string, fieldPath: string): Variable => ({ name, valueFrom: { fieldRef: { fieldPath } } });
const fromKey = (name: string, configMap: string, key: string): Variable => ({
  name,
  valueFrom: { configMapKeyRef: { key, name: configMap } },
});

/** @param after the workloads for whose rollouts it waits */
export function allowGate(migrations: Migrations, after: readonly ApiObject[]): void {
  const verbs = ['get'];
  const accounts = [accountsName(migrations.servers.workload.name)];
  migrations.allow({ resources: ['configmaps'], resourceNames: [migrations.jobsConfigMap], verbs });
  migrations.allowAtServers({ apiGroups: ['apps'], resources: ['deployments'], resourceNames: accounts, verbs });
  // The pod that has the lock has a random name.
  migrations.allow({ resources: ['pods'], verbs });
  if (awaitedBackups(migrations)) migrations.allow({ resources: ['pods'], verbs: ['list'] });
  for (const workload of after) {
    migrations.allow({ apiGroups: ['apps'], resources: [resourceOf(workload)], resourceNames: [workload.name], verbs });
  }
}

/** @param variables ADDRESS, and the variables of record-migration.sh */
export function gateContainer(
  migrations: Migrations,
  after: readonly ApiObject[],
  variables: { readonly [name: string]: string },
): Container {
  const graces = after.map((workload) => requirePod(workload).spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE);
  const { servers, isElsewhere, jobsConfigMap } = migrations;
  const backups = awaitedBackups(migrations);
  const gate = curlContainer(servers, 'wait', script('shared/await-turn.sh', { token_folder: TOKEN_FOLDER }), {
    ...variables,
    ACCOUNTS: accountsName(servers.workload.name),
    AFTER: after.map((workload) => `${resourceOf(workload)}/${workload.name}`).join(' '),
    GRACE: String(Math.max(0, ...graces)),
    ...(backups && { BACKUPS: backups }),
    ...(isElsewhere && { JOBS: jobsConfigMap, SERVERS_NAMESPACE: servers.workload.metadata.namespace! }),
  });
  const identity = [fromField('POD_NAME', 'metadata.name'), fromField('JOB', "metadata.labels['job-name']")];
  return { ...gate, env: [...gate.env!, ...identity] };
}

/**
 * A pod can wait for its image long after the gate. With these variables, the kubelet then does not start the migration
 * if its Job was reverted, or if another one has taken the lock.
 */
export function turnVariables({ jobsConfigMap, metadata }: Migrations, job: string): Variable[] {
  return [
    fromKey(CURRENT_MIGRATION_VARIABLE, jobsConfigMap, currentJobKey(job)),
    fromKey(MIGRATION_LOCK_VARIABLE, metadata.name, lockKey(job)),
  ];
}
