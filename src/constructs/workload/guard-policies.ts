import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { editRendered } from '../render/phases';
import { sharePolicies } from './guards';
import { sharedObjects } from '../../manifest/guards/objects';

/**
 * The five ValidatingAdmissionPolicies that enforce the `guards` of all StatefulSets in a cluster, with their bindings.
 * They need Kubernetes 1.30, and affect each `StatefulDatabase`, and each other StatefulSet that asks for a guard.
 *
 * Add it once for each cluster, to the chart of the platform. It serves the databases and workloads of the same app,
 * whether they are created before or after it. A program in another app that asks for a guard writes
 * `installedPolicies`.
 *
 * Leave these objects in the cluster when you delete an application. Up to Kubernetes 1.37, the order guard is off after
 * a deletion of all its bindings, until the API server restarts.
 */
export class GuardPolicies extends Construct {
  constructor(scope: Construct, id: string) {
    super(scope, id);
    for (const [index, written] of sharedObjects().entries()) {
      // Resolvers and patches change an object in place, and all constructs share the specs of the policies.
      const object = new ApiObject(this, `Policy-${index}`, JSON.parse(JSON.stringify(written)));
      // A chart gives its namespace to cluster-scoped objects too.
      editRendered(object, 'complete', ({ metadata }) => delete metadata.namespace);
    }
    sharePolicies(this);
  }
}
