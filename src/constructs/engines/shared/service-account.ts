import { ApiObject, JsonPatch } from 'cdk8s';
import * as kplus from '../../kplus';
import { StatefulWorkload } from '../../workload/stateful-workload';

const ID = 'ServiceAccount';

/** Returns the name of the servers' ServiceAccount, and first creates one if the user has given none. */
export function ensureServiceAccount(workload: StatefulWorkload): string {
  if (workload.serviceAccount) return workload.serviceAccount.name;
  const { name, matchLabels: labels } = workload;
  if (workload.node.tryFindChild(ID)) return name;
  const metadata = { name, namespace: workload.metadata.namespace, labels };
  const set = ApiObject.of(workload);
  set.addDependency(new kplus.ServiceAccount(workload, ID, { metadata }));
  // The workload exists before its engine is asked, and cdk8s-plus takes this only in the constructor.
  set.addJsonPatch(JsonPatch.add('/spec/template/spec/serviceAccountName', name));
  return name;
}
