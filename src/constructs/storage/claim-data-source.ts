/**
 * The initial contents of the volumes. Every PVC of the template gets its own copy, including PVCs that are added by
 * later scaling.
 *
 * @see https://kubernetes.io/docs/concepts/storage/persistent-volumes/#volume-populators-and-data-sources
 */
export class ClaimDataSource {
  /**
   * A snapshot of a volume. Ask for at least as much storage as that volume has.
   *
   * @param name the name of the VolumeSnapshot, in the namespace of the StatefulSet
   */
  public static volumeSnapshot(name: string): ClaimDataSource {
    return new ClaimDataSource('VolumeSnapshot', name, 'snapshot.storage.k8s.io');
  }

  /**
   * Another PVC, whose volume is cloned. It must have the same storage class.
   *
   * @param name the name of the PersistentVolumeClaim, in the namespace of the StatefulSet
   */
  public static persistentVolumeClaim(name: string): ClaimDataSource {
    return new ClaimDataSource('PersistentVolumeClaim', name);
  }

  /**
   * An object for a volume populator that is installed in the cluster.
   *
   * @param apiGroup such as `populators.example.com`
   * @param kind such as `Backup`
   * @param name the name of the object, in the namespace of the StatefulSet
   */
  public static custom(apiGroup: string, kind: string, name: string): ClaimDataSource {
    return new ClaimDataSource(kind, name, apiGroup);
  }

  private constructor(
    /** The kind of the object. */
    public readonly kind: string,
    /** The name of the object. */
    public readonly name: string,
    /** The API group of the object. Undefined for the core group. */
    public readonly apiGroup?: string,
  ) {}
}
