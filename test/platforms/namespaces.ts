/** What platforms put around a database. */
import { Cluster } from '../nodes/cluster';

export const RANDOM_USER = 1000680000;

export const QUOTA = {
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'compute' },
  spec: { hard: { 'requests.cpu': '20', 'requests.memory': '40Gi', 'limits.cpu': '20', 'limits.memory': '40Gi' } },
};

export const DEFAULT_DENY = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'default-deny' },
  spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
};

/** As OpenShift's restricted-v2: it refuses ids outside of the namespace's range, and gives each pod the first one. */
export function withRandomUser(objects: readonly any[]): any[] {
  expect(JSON.stringify(objects).match(/"(runAsUser|fsGroup)":\d+/g)).toBeNull();
  return structuredClone(objects).map((object) => {
    const pod = (object.spec?.jobTemplate ?? object).spec?.template?.spec;
    if (pod) pod.securityContext = { ...pod.securityContext, runAsUser: RANDOM_USER, fsGroup: RANDOM_USER };
    return object;
  });
}

/** Unlike `cluster.apply`, it changes nothing, and Jobs start at once. */
export function applyAsItIs(cluster: Cluster, items: readonly any[]): void {
  cluster.kubectl(['apply', '--filename=-'], { apiVersion: 'v1', kind: 'List', items });
}
