import { Construct } from 'constructs';
import { addPolicies, sharePolicies } from './guards';
import { sharedObjects } from '../../manifest/guards/objects';

/**
 * The four ValidatingAdmissionPolicies that enforce the `guards` of all StatefulSets in a cluster, with their bindings.
 * They need Kubernetes 1.30, and affect only the StatefulSets that ask for a guard.
 *
 * Add it once for each cluster, to the chart of the platform. The databases and workloads of the same app then write
 * only namespaced objects, whether they are created before or after it. In another app, write `installedPolicies`.
 *
 * Leave these objects in the cluster when you delete an application. Up to Kubernetes 1.37, the order guard is off after
 * a deletion of all its bindings, until the API server restarts.
 */
export class GuardPolicies extends Construct {
  constructor(scope: Construct, id: string) {
    super(scope, id);
    addPolicies(this, 'Policy', sharedObjects());
    sharePolicies(this);
  }
}
