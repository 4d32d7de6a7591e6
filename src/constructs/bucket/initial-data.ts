import { TaskScheduling } from './backups';
import { Bucket } from './bucket';
import * as kplus from '../kplus';
import { madeBy } from '../validation/factory-call';

/** The pod of the Job that loads a dump. A restore of continuous backups runs in the first server instead. */
export interface InitialDataOptions {
  /**
   * Requests and limits of the pod. A dump from a bucket is on the disk of the node while it loads, so request
   * `ephemeralStorage` for a large dump.
   *
   * @default - requests of 100m CPU and 128 MiB. Valkey and Redis get the resources of a server
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The nodes on which the pod may run.
   *
   * @default - the nodes that the servers may run on
   */
  readonly scheduling?: TaskScheduling;
}

/** Options of `InitialData.fromBackupsInClaim`, which choose a backup. */
export interface BackupChoiceOptions extends InitialDataOptions {
  /**
   * The name of the database or workload that has written the backups.
   *
   * @default - the name of this one
   */
  readonly name?: string;

  /**
   * For dumps and volumes, the namespace of that database, if several with its name have written to the same place.
   *
   * @default - the only one, or this database's own if all others are older. Otherwise the restore fails and lists them
   */
  readonly namespace?: string;

  /**
   * The recovery target time in UTC, such as `2026-01-02T03:04:05Z`. Of dumps, the last that began by then is restored.
   *
   * @default - the latest write that was backed up
   */
  readonly time?: string;

  /**
   * One dump, such as `orders-20260102T030000Z.sql.gz`, in place of `name`, `namespace` and `time`. This is also how
   * PostgreSQL with failover restores a dump from a bucket. A subclass of `DatabaseEngine` with dumps requires it.
   *
   * @default - the newest backup. The restore fails if that may come from a server that had started empty
   */
  readonly file?: string;
}

/** Options of `InitialData.fromBackups`. */
export interface FromBackupsOptions extends BackupChoiceOptions {
  /**
   * For continuous backups, the history, if several databases with that name have written to the bucket at the same
   * time.
   *
   * @default - the last one with a backup from before `time`. If that is in doubt, the restore fails and lists them
   */
  readonly history?: string;

  /**
   * The `encryptionSecretName` of the backups.
   *
   * @default - they are not encrypted
   */
  readonly encryptionSecretName?: string;

  /**
   * A PVC that the dump is downloaded to, if it is too large for the disk of a node. OpenSearch and Elasticsearch need
   * one with ReadWriteMany, because their servers read the snapshot. The file stays there.
   *
   * @default - an `emptyDir`
   */
  readonly scratchClaim?: kplus.IPersistentVolumeClaim;
}

/** Options of `InitialData.fromArchive`. Write either `bucket` or `claim`. */
export interface FromArchiveOptions extends InitialDataOptions {
  /**
   * The bucket and the path that were the `objectStore` of the backups.
   *
   * @default - the archive is in `claim`
   */
  readonly bucket?: Bucket;

  /**
   * The PVC that was the `archive`. It is mounted read-only.
   *
   * @default - the archive is in `bucket`
   */
  readonly claim?: kplus.IPersistentVolumeClaim;

  /**
   * The name of the database that has written the archive.
   *
   * @default - the name of this database
   */
  readonly name?: string;

  /**
   * The namespace of that database, if several with its name have written to the archive.
   *
   * @default - the only one, or this database's own if all others are older. Otherwise the restore fails and lists them
   */
  readonly namespace?: string;

  /**
   * The recovery target time in UTC, such as `2026-01-02T03:04:05Z`.
   *
   * @default - the end of the archive
   */
  readonly time?: string;

  /**
   * A PVC with room for the data, a dump of them, and the WAL from a bucket, if the disk of a node lacks that.
   *
   * @default - an `emptyDir`
   */
  readonly scratchClaim?: kplus.IPersistentVolumeClaim;
}

/** Options of an import, which loads a dump or a server into the databases of `addDatabase`. */
export interface ImportOptions extends InitialDataOptions {
  /**
   * For each declared database that is imported, its name in the source: `{ shop: 'shop_production' }`.
   *
   * @default - a single database goes to the only declared one. Otherwise each goes to the one of the same name, and the
   * import fails if a dump has one that is not declared
   */
  readonly databases?: { [declaredName: string]: string };

  /**
   * For PostgreSQL, schemas to leave out with all that they contain, such as a provider's own schemas.
   *
   * @default - none
   */
  readonly excludeSchemas?: string[];

  /**
   * The image with the client programs, such as `postgres:17`, if the programs in the servers' image are too old.
   * PostgreSQL needs a `psql` of August 2025 or later, such as 17.6.
   *
   * @default - the image of the servers
   */
  readonly image?: string;
}

/** Options of `InitialData.fromDump`. */
export interface FromDumpOptions extends ImportOptions {
  /**
   * For a dump that `Backups.toBucket` has written, its `encryptionSecretName`.
   *
   * @default - the dump is not encrypted
   */
  readonly encryptionSecretName?: string;
}

/** Options of `InitialData.fromServer`. */
export interface FromServerOptions extends ImportOptions {
  /**
   * The name of an existing Secret with the URL of the source, such as `postgresql://USER:PASSWORD@HOST/DATABASE`. The
   * user only has to read.
   */
  readonly urlSecretName: string;

  /**
   * The entry of that Secret.
   *
   * @default 'url'
   */
  readonly urlSecretKey?: string;

  /**
   * The name of an existing ConfigMap whose entry `ca.crt` has the CA of the source. The import then requires TLS, and
   * verifies the host name, unless the URL has PostgreSQL's `sslmode=verify-ca` or MySQL's `ssl-mode=VERIFY_CA`.
   *
   * @default - PostgreSQL and MongoDB follow the URL. MySQL and MariaDB use TLS if it is offered, and verify nothing
   */
  readonly caConfigMapName?: string;

  /**
   * With `defaultDeny`, the port that the import may reach. Synthesis cannot read it from the URL.
   *
   * @default - 5432, 3306 or 27017, by engine
   */
  readonly egressPort?: number;
}

/** @internal */
export type FilePlace =
  | { readonly bucket: Bucket; readonly claim?: undefined }
  | { readonly claim: kplus.IPersistentVolumeClaim; readonly bucket?: undefined };

/**
 * Only `backups` can be continuous backups. `own-dump` is a named file in a bucket, or any backup in a claim.
 *
 * @internal
 */
export type InitialDataSpec =
  | ({ readonly source: 'backups'; readonly bucket: Bucket; readonly claim?: undefined } & FromBackupsOptions)
  | ({ readonly source: 'own-dump' | 'archive' } & FilePlace & FromBackupsOptions)
  | ({ readonly source: 'dump'; readonly file: string } & FilePlace & FromDumpOptions)
  | ({ readonly source: 'server' } & FromServerOptions);

/**
 * The data that a new database starts with. A database that has data is never touched. With PostgreSQL, MySQL, MariaDB,
 * MongoDB and Valkey, applications cannot log in before the data are complete, except as the administrator.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/how-to/move-in-and-out.md
 */
export class InitialData {
  /** Restores what `Backups.toBucket` has written, for this database or workload, or for another. The backups are only read. */
  public static fromBackups(bucket: Bucket, options: FromBackupsOptions = {}): InitialData {
    const source = options.file === undefined ? 'backups' : 'own-dump';
    return madeBy('fromBackups', { bucket, ...options }, new InitialData({ ...options, source, bucket }));
  }

  /** Restores what `Backups.toClaim` has written. */
  public static fromBackupsInClaim(
    claim: kplus.IPersistentVolumeClaim,
    options: BackupChoiceOptions = {},
  ): InitialData {
    return madeBy(
      'fromBackupsInClaim',
      { claim, ...options },
      new InitialData({ ...options, source: 'own-dump', claim }),
    );
  }

  /**
   * Replays the WAL that the option `archive` of PostgreSQL has written, up to release 1.7.0 of this library. The new
   * database needs the major version of the old one.
   */
  public static fromArchive(options: FromArchiveOptions): InitialData {
    return madeBy('fromArchive', options, new InitialData({ ...(options as FilePlace), source: 'archive' }));
  }

  /**
   * Imports a file of `pg_dump`, `pg_dumpall`, `mysqldump`, `mariadb-dump` or `mongodump --archive`, also a gzipped one.
   * It loads with the privileges of the declared owner, who then owns the data. Its own roles and grants are left out.
   *
   * @param bucket the bucket with the dump
   * @param file its name below the `path` of the bucket
   * @param options the databases to import
   */
  public static fromDump(bucket: Bucket, file: string, options: FromDumpOptions = {}): InitialData {
    return madeBy(
      'fromDump',
      { bucket, file, ...options },
      new InitialData({ ...options, source: 'dump', bucket, file }),
    );
  }

  /**
   * The same as `fromDump`, for a file in a PVC, which is mounted read-only.
   *
   * @param claim the PVC with the dump
   * @param file its path in the PVC. The user or the group of the servers has to be able to read it
   * @param options the databases to import
   */
  public static fromDumpInClaim(
    claim: kplus.IPersistentVolumeClaim,
    file: string,
    options: ImportOptions = {},
  ): InitialData {
    return madeBy(
      'fromDumpInClaim',
      { claim, file, ...options },
      new InitialData({ ...options, source: 'dump', claim, file }),
    );
  }

  /**
   * Dumps a running PostgreSQL, MySQL, MariaDB or MongoDB, and imports that as `fromDump` does. **Stop the writes to the
   * source first**: later writes are not copied.
   */
  public static fromServer(options: FromServerOptions): InitialData {
    return madeBy('fromServer', options, new InitialData({ ...options, source: 'server' }));
  }

  /** @internal */
  public readonly _spec: InitialDataSpec;

  private constructor(spec: InitialDataSpec) {
    this._spec = spec;
  }
}
