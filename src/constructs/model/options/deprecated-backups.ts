import { Cron, Duration } from 'cdk8s';
import { TaskScheduling, VerifyOptions } from './backups';
import * as kplus from '../../kplus';

/**
 * A directory in S3, Google Cloud Storage, Azure Blob Storage or any other store that rclone supports.
 *
 * @see https://rclone.org/overview/
 * @deprecated Write a `Bucket`.
 */
export interface ObjectStore {
  /** The bucket and the directory in it, such as `backups/production`. Databases with different names can share it. */
  readonly path: string;

  /**
   * The name of an existing Secret with the settings of the store. Its keys are the options of rclone in capitals. For
   * S3: `TYPE` with the value `s3`, `PROVIDER`, `REGION` or `ENDPOINT`, `ACCESS_KEY_ID` and `SECRET_ACCESS_KEY`. With
   * `ENV_AUTH` set to `true`, rclone uses the identity of `serviceAccountName` instead of a key. With
   * `NO_CHECK_BUCKET` set to `true`, it does not create a bucket that is missing.
   */
  readonly secretName: string;

  /**
   * The name of an existing ServiceAccount with a cloud identity for the store. Only the pods that upload or download
   * use it, and with `defaultDeny` they may reach the node's agent for such identities.
   *
   * @default - the `serviceAccount` of the database, which the servers use too
   */
  readonly serviceAccountName?: string;

  /**
   * The image of rclone. It needs a shell.
   *
   * @default 'docker.io/rclone/rclone:1.76.1'
   */
  readonly image?: string;
}

/**
 * The schedule and the destination of backups.
 *
 * @deprecated Write `Backups`.
 */
export interface BackupOptions {
  /** The schedule, such as `Cron.daily()`. */
  readonly schedule: Cron;

  /**
   * The PVC that backups are written to. Create it outside of the database, or it is deleted with the database. Its
   * storage should not be on the nodes either.
   */
  readonly claim: kplus.IPersistentVolumeClaim;

  /**
   * A store that each backup is copied to from the PVC. Nothing is ever deleted there, so give the bucket a rule that
   * deletes old objects. That rule must not cover continuous backups.
   *
   * @default - none: backups are lost with the PVC
   */
  readonly objectStore?: ObjectStore;

  /**
   * The number of backups to keep in the PVC. At least 1. The PVC needs room for one more. Backups of another
   * history, such as those from before a lost volume, are neither counted nor deleted.
   *
   * @default 7
   */
  readonly keep?: number;

  /**
   * The time after which a backup or a verification fails, with all of its attempts. Until then, no later run starts.
   *
   * @default - 23 hours. Before `Defaults.V1_3`, a backup has no limit
   */
  readonly timeout?: Duration;

  /**
   * Restores the newest backup regularly, as a test. For PostgreSQL, MySQL, MariaDB, MongoDB, Valkey and Redis.
   *
   * @default - no backup is tested
   */
  readonly verify?: VerifyOptions;

  /**
   * Requests and limits of the pod that makes the backup.
   *
   * @default - requests of 100m CPU and 128 MiB, and from `Defaults.V1_3` on the limits of the servers. Dumping a large
   * row may need many times its size
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The nodes on which the backup may run.
   *
   * @default - from `Defaults.V1_3` on, the nodes that the servers may run on. Before, any node without taints
   */
  readonly scheduling?: TaskScheduling;
}

/**
 * The backup that a new database starts with.
 *
 * Only an empty database is filled; one with data is never touched. With PostgreSQL, MySQL, MariaDB, MongoDB and
 * Valkey, logins and migrations wait until the restore is complete, so applications can be in the same apply.
 *
 * @deprecated Write `InitialData`.
 */
export interface RestoreOptions {
  /** The PVC with the backups. */
  readonly claim: kplus.IPersistentVolumeClaim;

  /**
   * The name of the backup file, such as `orders-20260102T030000Z.sql.gz`.
   *
   * @default - the newest backup of a database with this name. The restore fails if that may come from a server that
   * had started empty, or if databases in several namespaces have written backups under this name
   */
  readonly file?: string;

  /**
   * The namespace of the database whose backups are restored, if several databases with this name have written to the
   * PVC or the path. Not with `file`. Backups name their namespace from 1.4.0 on.
   *
   * @default - the only one, or this database's own if all others are older. Otherwise the restore fails and lists them
   */
  readonly fromNamespace?: string;

  /**
   * For PostgreSQL, in place of a file: replays the `archive` of a database with this name from `objectStore`, up to a
   * time in UTC, such as `2026-01-02T03:04:05Z`, or with `latest` to its end. The PVC needs room for the archive, the
   * data and a dump.
   *
   * @default - a file is restored
   * @deprecated Write `InitialData.fromBackups(bucket, { time })`, for what `Backups.toBucket` has written.
   */
  readonly pointInTime?: string;

  /**
   * Requests and limits of the pod that restores.
   *
   * @default - requests of 100m CPU and 128 MiB. With `Defaults.V1_4`, Valkey and Redis get the resources of a server
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * A store from which the file is first copied to the PVC, which may be empty.
   *
   * @default - none: the file is in the PVC
   */
  readonly objectStore?: ObjectStore;

  /**
   * The nodes on which the restore may run.
   *
   * @default - from `Defaults.V1_3` on, the nodes that the servers may run on. Before, any node without taints
   */
  readonly scheduling?: TaskScheduling;
}
