/**
 * Rules that the API server enforces for a StatefulSet, through ValidatingAdmissionPolicies. They need Kubernetes 1.30,
 * and no operator, webhook or pod. Adding or removing a guard restarts no pod.
 */
export interface Guards {
  /**
   * The StatefulSet controller may delete a ready pod only while all other pods are ready, and it scales down one pod at
   * a time. So an update waits for a pod that is down, also if the update would repair that pod: then delete the pod.
   *
   * The guard does not hold up evictions, `kubectl delete pod`, the deletion of unready pods, or a scale-down to zero.
   *
   * @default false
   */
  readonly order?: boolean;

  /**
   * The API server refuses to delete the PVCs of the pods, and their namespace. Argo CD, Flux and Helm keep the
   * protection when you remove this property or the whole construct. Each refusal has the command that releases it.
   *
   * @default false
   */
  readonly deletionProtection?: boolean;

  /**
   * Whether a platform team has installed the policies that `cdk8s-stateful explain guards` prints. The construct then
   * writes no cluster-scoped object. Tell the checker with `guardPolicies: true` in the cluster profile.
   *
   * @default false
   */
  readonly installedPolicies?: boolean;
}
