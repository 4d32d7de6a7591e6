/**
 * Rules that the API server enforces for a StatefulSet, through ValidatingAdmissionPolicies. They need Kubernetes 1.30,
 * and no operator, webhook or pod. Adding or removing a guard restarts no pod.
 *
 * The policies belong to the cluster. A `StatefulDatabase` has both guards by default, and they do nothing without the
 * policies. If you write `true` for a guard, synthesis fails unless the app has `GuardPolicies`, or `installedPolicies`.
 */
export interface Guards {
  /**
   * The StatefulSet controller may delete a ready pod only while all other pods are ready, and it scales down one pod at
   * a time. So an update waits for a pod that is down, also if the update would repair that pod: then delete the pod.
   *
   * A drain waits for an update that can go on. The guard does not hold up `kubectl delete pod`, the deletion of unready pods, or a scale-down to zero.
   * From Kubernetes 1.38 on, a scale-down with the policy Parallel does not wait for a pod that is down.
   *
   * @default - true for a `StatefulDatabase`, unless it may start empty, or its updates take several pods at once
   */
  readonly order?: boolean;

  /**
   * The API server refuses to delete the PVCs of the pods, and their namespace. That keeps the data, and does not
   * keep the servers running: the StatefulSet and its pods can still be deleted.
   *
   * Argo CD, Flux and Helm keep the protection when you remove this property or the whole construct. Each refusal has
   * the command that releases it.
   *
   * @default - true for a `StatefulDatabase`, unless it may start empty, is disposable, or its retention policy deletes PVCs
   */
  readonly deletionProtection?: boolean;

  /**
   * Whether the cluster gets the policies from another app or repository: from `GuardPolicies`, or from the output of
   * `cdk8s-stateful explain guards`. Tell the checker with `guardPolicies` in the cluster profile.
   *
   * @default - true if the app has `GuardPolicies`
   */
  readonly installedPolicies?: boolean;
}
