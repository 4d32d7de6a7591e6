/**
 * Whether a PVC is kept when its pod no longer needs it.
 */
export enum ClaimRetention {
  /** The PVC and its data stay until somebody deletes them. */
  RETAIN = 'Retain',

  /** The PVC is deleted after its pod. The reclaim policy of the volume decides whether the data is deleted too. */
  DELETE = 'Delete',
}

/**
 * When PVCs made from templates are deleted.
 *
 * @see https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention
 */
export interface PersistentVolumeClaimRetentionPolicy {
  /**
   * Whether PVCs are kept when the StatefulSet is deleted.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenDeleted?: ClaimRetention;

  /**
   * Whether PVCs are kept when scaling down removes their pods. With `DELETE`, an autoscaler deletes data.
   *
   * @default ClaimRetention.RETAIN
   */
  readonly whenScaled?: ClaimRetention;
}
