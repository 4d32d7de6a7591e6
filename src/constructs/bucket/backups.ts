import { Cron, Duration, Size } from 'cdk8s';
import { Bucket } from './bucket';
import * as kplus from '../kplus';
import { madeBy } from '../validation/factory-call';

/** The options that `Backups.toBucket` and `Backups.toClaim` share. */
export interface BackupsOptions {
  /**
   * The schedule of the backups.
   *
   * @default Cron.daily()
   */
  readonly schedule?: Cron;

  /**
   * Restores the newest backup regularly, as a test. For PostgreSQL, MySQL, MariaDB, MongoDB, Valkey and Redis. Of a
   * backup of volumes, it reads each file.
   *
   * @default - no backup is tested
   */
  readonly verify?: VerifyOptions;

  /**
   * The time after which a backup or a verification fails, with all of its attempts. A continuous backup runs in the
   * primary, and goes on when its Job has timed out.
   *
   * @default - 23 hours
   */
  readonly timeout?: Duration;

  /**
   * Requests and limits of the pod that makes the backup. A dump for a bucket is on the disk of the node until it is
   * uploaded, so request `ephemeralStorage` for a large one. The primary itself takes a continuous backup, and this pod
   * only waits for it. For a backup of volumes, they apply to each container that runs restic.
   *
   * @default - requests of 100m CPU and 128 MiB. restic requests 10m and 32 MiB, and has a limit of 1 GiB
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The nodes on which the backup may run.
   *
   * @default - the nodes that the servers may run on
   */
  readonly scheduling?: TaskScheduling;
}

/** The data of the members of a StatefulSet. */
export enum MemberData {
  /** Each member has all data. One member is backed up, and each member restores that backup. */
  SAME = 'same',
  /** Each member has data of its own. Each is backed up, and each ordinal restores its own backup. */
  OWN = 'own',
}

/**
 * The options for the volumes of a `StatefulWorkload`, a custom engine or `VolumeBackups`. Write `command`,
 * `immutablePaths` or both, because a copy of the files of a running server may not open.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/volume-backups.md
 */
export interface VolumeBackupOptions extends BackupsOptions {
  /**
   * A command that writes a consistent snapshot to the directory `/backup`, or lets the server write it there. It runs
   * beside the server, with its image, variables and mounts. A restore puts these files into `dataPath`.
   *
   * @default - none
   */
  readonly command?: string[];

  /**
   * The directory of the server for which the snapshot of `command` stands.
   *
   * @default - the mount path of the only PVC that is not within `immutablePaths`
   */
  readonly dataPath?: string;

  /**
   * Directories of the server whose files never change once they are written, such as uploads. They are copied as they
   * are, after the snapshot of `command`.
   *
   * @default - none
   */
  readonly immutablePaths?: string[];

  /**
   * Whether the members have the same data, or each member has its own.
   *
   * @default - required for a StatefulSet that has volumeClaimTemplates and not exactly one replica
   */
  readonly members?: MemberData;

  /**
   * The size of an ephemeral PVC for `/backup` in each pod, for a snapshot that is too large for the disk of a node.
   *
   * @default - an `emptyDir`
   */
  readonly snapshotStorage?: Size;

  /**
   * The image of a static BusyBox, which starts `command`, for a mirror.
   *
   * @default 'docker.io/library/busybox:1.37.0-musl'
   */
  readonly shellImage?: string;
}

/** Options of `Backups.toBucket`. */
export interface BucketBackupOptions extends VolumeBackupOptions {
  /**
   * How far back a restore can go, in whole days. Older backups expire after each successful one.
   *
   * @default - nothing expires
   */
  readonly retention?: Duration;

  /**
   * The name of an existing Secret whose entry `passphrase` encrypts the backups before they leave the pod. Keep a copy
   * outside of the cluster: without it, no backup can be restored.
   *
   * @default - only the encryption of the store
   */
  readonly encryptionSecretName?: string;

  /**
   * A PVC that holds each dump until it is uploaded, for one that is too large for the disk of a node. OpenSearch and
   * Elasticsearch need one with ReadWriteMany, because their servers write the snapshots.
   *
   * @default - an `emptyDir`
   */
  readonly scratchClaim?: kplus.IPersistentVolumeClaim;
}

/** Options of `Backups.toClaim`. */
export interface ClaimBackupOptions extends BackupsOptions {
  /**
   * The number of backups to keep. At least 1. The PVC needs room for one more. Backups of another history, such as
   * those from before a lost volume, are neither counted nor deleted.
   *
   * @default 7
   */
  readonly keep?: number;
}

/**
 * The backups of a database, or of the volumes of a workload.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/backups.md
 */
export class Backups {
  /**
   * Backups that need only a bucket. PostgreSQL with failover backs up continuously, and can be restored to any time
   * within `retention`. The others write a dump at each run. Kafka and ClickHouse have no backups.
   * The volumes of a workload or a custom engine are copied with restic: see `VolumeBackupOptions`.
   */
  public static toBucket(bucket: Bucket, options: BucketBackupOptions = {}): Backups {
    return madeBy('toBucket', { bucket, ...options }, new Backups(options, bucket));
  }

  /**
   * Dumps in a PVC, for a cluster without an object store. They are lost with that PVC, so create it outside of the
   * database, on storage that is not on the nodes.
   */
  public static toClaim(claim: kplus.IPersistentVolumeClaim, options: ClaimBackupOptions = {}): Backups {
    return madeBy('toClaim', { claim, ...options }, new Backups(options, undefined, { claim }));
  }

  /**
   * Undefined for backups to a PVC, which no engine gets in its request.
   *
   * @internal
   */
  public readonly _bucket: Bucket;
  /** @internal */
  public readonly _inClaim?: { readonly claim: kplus.IPersistentVolumeClaim };
  /** @internal */
  public readonly _options: BucketBackupOptions & ClaimBackupOptions;

  private constructor(options: BackupsOptions, bucket: Bucket | undefined, inClaim?: Backups['_inClaim']) {
    this._bucket = bucket!;
    this._inClaim = inClaim;
    this._options = options;
  }
}

/**
 * The nodes on which a backup or a restore may run, such as those that can mount its PVC.
 */
export interface TaskScheduling {
  /**
   * The labels that the node must have.
   *
   * @default - the labels that the servers require
   */
  readonly attract?: kplus.LabeledNode;

  /**
   * The taints that the node may have.
   *
   * @default - the taints that the servers tolerate
   */
  readonly tolerate?: kplus.TaintedNode;
}

/**
 * A regular test of the newest backup. A CronJob restores it into a scratch server in its own pod, checks it, and fails
 * if it is damaged, has no data or does not load. With a bucket, it tests the copy there.
 */
export interface VerifyOptions {
  /** The schedule, such as `Cron.weekly()`. */
  readonly schedule: Cron;

  /**
   * Requests and limits of the scratch server.
   *
   * @default - the requests and limits of a server
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The size of an ephemeral PVC of the database's storage class, for the restored data and a downloaded dump. It lasts
   * as long as its pod, and the CronJob keeps the pods of its last success and its last failure.
   *
   * @default - an `emptyDir`, on the disk of the node
   */
  readonly storage?: Size;

  /**
   * The name of a Secret with a key that can only list and read the bucket. It has the same entries as the Secret of
   * the bucket.
   *
   * @default - the key of the bucket, which can also delete backups
   */
  readonly secretName?: string;
}
