import { Cron, Size } from 'cdk8s';
import * as kplus from '../../kplus';
import { Backups } from '../../bucket/backups';
import { InitialData } from '../../bucket/initial-data';
import { Source, Takeover } from '../options/source';
import { Zones } from '../options/zones';

/** The options of a database that its engine needs. */
export interface DatabaseRequest {
  /** The number of servers. */
  readonly replicas: number;

  /** The size of the data volume of each server: `initialStorage` if it is set, otherwise `storage`. */
  readonly storage: Size;

  /**
   * The size that the data volume can reach: `maxStorage`, or else `storage` beside `initialStorage`.
   *
   * @default - the volume keeps its size
   */
  readonly grownStorage?: Size;

  /**
   * The storage class of every PVC.
   *
   * @default - the default class of the cluster
   */
  readonly storageClassName?: string;

  /** The image of the servers. */
  readonly image: string;

  /**
   * Requests and limits of each server.
   *
   * @default - none
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The Secret with the passwords that the engine needs.
   *
   * @default - none
   */
  readonly credentials?: kplus.ISecret;

  /**
   * Whether that Secret is generated. It then has each key that the engine reads with `envValue`, except optional keys.
   *
   * @default false
   */
  readonly generatedCredentials?: boolean;

  /**
   * The Secret with `tls.crt`, `tls.key` and `ca.crt`. Undefined unless the engine sets `supportsTls`.
   *
   * @default - none: connections are unencrypted
   */
  readonly tls?: kplus.ISecret;

  /**
   * Whether the database issues that certificate itself. It does so only for the engines of this library.
   *
   * @default false
   */
  readonly generatedCertificate?: boolean;

  /**
   * The way in which servers learn their zones. Undefined unless the engine sets `supportsZones`.
   *
   * @default - they do not
   */
  readonly zones?: Zones;

  /**
   * Whether metrics are enabled. `addMetrics` then adds an exporter.
   *
   * @default false
   */
  readonly metrics?: boolean;

  /**
   * Whether a Job loads a backup or an import into the new database.
   *
   * @default false
   */
  readonly restore?: boolean;

  /**
   * Whether the user allows an empty database in place of one that is lost.
   *
   * @default - the user has not said so
   */
  readonly mayStartEmpty?: boolean;

  /**
   * Whether the database has a bootstrap marker, which records outside of the volumes that it exists. Only engines of
   * this library have one.
   *
   * @default false
   */
  readonly recorded?: boolean;

  /**
   * The PVC that backups are written to, for engines whose servers write them.
   *
   * @default - there are no backups in a PVC
   */
  readonly backupClaim?: kplus.IPersistentVolumeClaim;

  /**
   * The PVC with the backup to restore, for engines whose servers read it.
   *
   * @default - nothing is restored from a PVC
   */
  readonly restoreClaim?: kplus.IPersistentVolumeClaim;

  /**
   * The backups to a bucket.
   *
   * @default - there are none, or they go to `backupClaim` alone
   */
  readonly backups?: Backups;

  /**
   * The property `initialData` of the database.
   *
   * @default - it is not set
   */
  readonly initialData?: InitialData;

  /**
   * The property `follows` of the database. Only PostgreSQL with failover gets it.
   *
   * @default - it is not set
   */
  readonly follows?: Source;

  /**
   * The property `takeover` of the database.
   *
   * @default - it is not set
   */
  readonly takeover?: Takeover;
}

/** A command that runs outside the pods of the servers, such as a backup, with the user and groups of the servers. */
export interface DatabaseTask {
  /** The command. */
  readonly command: string[];

  /**
   * The image.
   *
   * @default - the image of the servers
   */
  readonly image?: string;

  /**
   * Environment variables.
   *
   * @default - none
   */
  readonly environment?: { [name: string]: kplus.EnvValue };

  /**
   * More volumes, such as a ConfigMap with scripts. A backup or restore always has the volume at `/backups`.
   *
   * @default - none
   */
  readonly mounts?: kplus.VolumeMount[];

  /**
   * A command that runs first, in the same pod, such as one that copies a tool from another image to a volume.
   *
   * @default - none
   */
  readonly prepare?: DatabaseTask;

  /**
   * More ports of the servers that the command connects to. A NetworkPolicy that restricts the clients opens them to
   * it.
   *
   * @default - only the ports for clients
   */
  readonly ports?: number[];
}

/** A task that the servers need regularly, such as a repair. */
export interface MaintenanceTask {
  /** The suffix of the name of its CronJob, such as `repair`. */
  readonly name: string;

  /** The schedule. */
  readonly schedule: Cron;

  /** The task. */
  readonly task: DatabaseTask;
}
