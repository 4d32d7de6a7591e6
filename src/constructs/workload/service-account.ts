import { ApiObject, JsonPatch } from 'cdk8s';
import * as kplus from '../kplus';
import { metadataFor } from '../render/plain-object';

const ID = 'ServiceAccount';

/** Returns the name of the servers' ServiceAccount, and first creates one if the user has given none. */
export function ensureServiceAccount(workload: kplus.Workload): string {
  const present = workload.serviceAccount ?? (workload.node.tryFindChild(ID) as kplus.IServiceAccount | undefined);
  if (present) return present.name;
  const { name } = workload;
  const metadata = metadataFor(workload, name);
  ApiObject.of(workload).addDependency(new kplus.ServiceAccount(workload, ID, { metadata }));
  setAccountName(workload, name);
  return name;
}

/** Gives the servers an existing ServiceAccount, unless they have one. Returns the name of theirs. */
export function preferServiceAccount(workload: kplus.Workload, name: string): string {
  if (!workload.serviceAccount && !workload.node.tryFindChild(ID)) {
    kplus.ServiceAccount.fromServiceAccountName(workload, ID, name);
    setAccountName(workload, name);
  }
  return ensureServiceAccount(workload);
}

/** The workload exists before its engine is asked, and cdk8s-plus takes this only in the constructor. */
function setAccountName(workload: kplus.Workload, name: string): void {
  ApiObject.of(workload).addJsonPatch(JsonPatch.add('/spec/template/spec/serviceAccountName', name));
}
