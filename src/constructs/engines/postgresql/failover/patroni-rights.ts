import { ApiObject, JsonPatch } from 'cdk8s';
import * as kplus from '../../../kplus';
import { metadataFor } from '../../../render/plain-object';
import { ensureServiceAccount } from '../../../workload/service-account';
import { StatefulWorkload } from '../../../workload/stateful-workload';

/** The ConfigMaps in which Patroni keeps its state, by their suffix: patroni/dcs/kubernetes.py. */
const STORE = ['config', 'leader', 'sync', 'failover'];

const RBAC = 'rbac.authorization.k8s.io';

/**
 * Gives the pods the rights that Patroni needs, with the user's ServiceAccount or one of their own. They can change
 * only their own pods and ConfigMaps. Kubernetes cannot restrict the other verbs to names.
 *
 * @param hasOwnPatroni whether the user's image has Patroni, which may then start without run-patroni.py
 */
export function allowPatroni(workload: StatefulWorkload, replicas: number, hasOwnPatroni: boolean): void {
  const metadata = metadataFor(workload, workload.name);
  const account = ensureServiceAccount(workload);
  // An empty list of names would allow all.
  const pods = Array.from({ length: Math.max(1, replicas) }, (_, ordinal) => `${workload.name}-${ordinal}`);
  const rules = [
    { resources: ['pods'], verbs: ['list', 'watch'] },
    { resources: ['pods'], verbs: ['patch'], resourceNames: pods },
    { resources: ['configmaps'], verbs: ['list', 'watch', ...(hasOwnPatroni ? ['create'] : [])] },
    {
      resources: ['configmaps'],
      verbs: ['get', 'create', 'patch'],
      resourceNames: STORE.map((key) => `${workload.name}-${key}`),
    },
    // For strict-mode.py.
    { apiGroups: ['apps'], resources: ['statefulsets'], verbs: ['get'], resourceNames: [workload.name] },
  ];
  const role = new kplus.k8s.KubeRole(workload, 'Role', {
    metadata,
    rules: rules.map((rule) => ({ apiGroups: [''], ...rule })),
  });
  const binding = new kplus.k8s.KubeRoleBinding(workload, 'RoleBinding', {
    metadata,
    roleRef: { apiGroup: RBAC, kind: 'Role', name: workload.name },
    subjects: [{ kind: 'ServiceAccount', name: account }],
  });
  const set = ApiObject.of(workload);
  set.addDependency(role, binding);
  // The workload exists before its engine is asked, and cdk8s-plus takes this only in the constructor.
  set.addJsonPatch(JsonPatch.add('/spec/template/spec/automountServiceAccountToken', true));
}
