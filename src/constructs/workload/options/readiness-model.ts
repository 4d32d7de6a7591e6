/**
 * The pods that a replica needs in order to become ready. From this `prove` derives whether the StatefulSet starts, and
 * whether it restarts after all pods were lost at once.
 */
export enum ReadinessModel {
  /** No other pod. */
  SELF = 'self',

  /** The pod with the lowest ordinal, such as a primary that a standby copies. */
  ORDINAL_0 = 'ordinal-0',

  /** The pod with the next lower ordinal. */
  PREDECESSOR = 'predecessor',

  /**
   * More than half of the replicas. Needs `PodManagementPolicy.PARALLEL`: in order, the first pod would wait for pods
   * that are created only after it is ready.
   */
  MAJORITY = 'majority',

  /**
   * The peers that it knew when it stopped, such as the members of a RabbitMQ or Galera cluster. The first start works
   * in any order. After all pods were lost at once, the first pod waits for the others, so this needs
   * `PodManagementPolicy.PARALLEL`.
   */
  PEERS_OF_LAST_RUN = 'peers-of-last-run',
}
