import { ApiObject } from 'cdk8s';
import * as kplus from '../kplus';
import { taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { curlContainer } from '../pods/supporting-pod';
import { jobStem, nameJob } from '../render/names';
import { plainObject } from '../render/plain-object';
import { requirePod } from '../render/workloads';

const ROLE = 'bind';

/**
 * Adds a Job that mounts the claim of the backups once, on the nodes of the backups. With `WaitForFirstConsumer`, the
 * claim would otherwise stay Pending until the first backup, and Argo CD, Flux and Helm would wait for it.
 */
export function bindClaim(servers: Servers, claim: kplus.IPersistentVolumeClaim, cronJob: ApiObject): void {
  const { pods, props, scope, workload } = servers;
  const isOfServers = workload.containers.some(({ mounts }) =>
    mounts.some(({ volume }) => volume._toKube().persistentVolumeClaim?.claimName === claim.name),
  );
  if (isOfServers) return;
  const labels = { ...props.labels, ...taskLabels(workload, ROLE) };
  const metadata = { name: jobStem(workload.name, ROLE), namespace: workload.metadata.namespace, labels };
  const job = plainObject(scope, 'BindClaim', 'batch/v1', 'Job', metadata, () => {
    const { affinity, nodeSelector, tolerations } = requirePod(cronJob).spec;
    const volumeMounts = [{ name: 'backups', mountPath: '/backups' }];
    const spec = {
      restartPolicy: 'OnFailure',
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      affinity,
      nodeSelector,
      tolerations,
      containers: [{ ...curlContainer(servers, ROLE, 'true', {}), env: undefined, volumeMounts }],
      volumes: [{ name: 'backups', persistentVolumeClaim: { claimName: claim.name } }],
    };
    return { template: { metadata: { labels }, spec } };
  });
  pods.add(job, { role: ROLE, isIdle: true });
  nameJob(job, 'helper');
}
