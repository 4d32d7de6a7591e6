import { IConstruct } from 'constructs';
import * as kplus from '../kplus';

/** How a workload gets its connection settings. */
export interface ConnectOptions {
  /**
   * The name of a variable, such as `DATABASE_URL`, that gets a URL with user and password. The workload then gets none
   * of the engine's other variables, so it can connect to several databases.
   *
   * @default - no URL, but the variables that the drivers of the engine read, such as `PGHOST` and `PGPASSWORD`
   */
  readonly url?: string;

  /**
   * The names of the containers and init containers that get the settings.
   *
   * @default - all
   */
  readonly containers?: string[];

  /**
   * For a workload in another namespace: the name of a Secret there with the keys of the role's Secret, and with
   * `ca.crt` if the servers have certificates. Pods can only read the Secrets of their own namespace.
   *
   * @default - the Secret of the role; a workload in another namespace is an error
   */
  readonly secretName?: string;

  /**
   * A Service of the engine, such as `read-only`. The workload then does not use the pooler.
   *
   * @default - the Service that takes writes
   */
  readonly service?: string;

  /**
   * Whether the workload connects through the pooler, if `addPooler` adds one. Write `false` for a workload that needs
   * a session of its own, for example for `LISTEN`.
   *
   * @default true
   */
  readonly pooled?: boolean;
}

/** A program that changes the tables of a database for a new release of an application. */
export interface MigrationOptions {
  /** The image. The migration runs once for each image, so use a new tag or a digest for each release. */
  readonly image: string;

  /**
   * The command.
   *
   * @default - the entry point of the image
   */
  readonly command?: string[];

  /**
   * The arguments of the command.
   *
   * @default - those of the image
   */
  readonly args?: string[];

  /**
   * The workloads whose new pods start only after the migration has succeeded. The Job gets the security context, the
   * Secrets for registries and the choice of nodes from the first one.
   *
   * @default - no workload waits
   */
  readonly before?: IConstruct[];

  /**
   * The name of a variable that gets a URL. The migration always gets the variables of the engine, such as `PGHOST`.
   *
   * @default - the names with which the workloads in `before` connect to this database
   */
  readonly url?: string;

  /**
   * Further environment variables.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * Requests and limits of the migration.
   *
   * @default - none
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}

/** How long a client keeps a connection to the server. */
export enum PoolMode {
  /** Until it disconnects. Everything works as without a pooler, but idle clients use up the pool. */
  SESSION = 'session',

  /** For one transaction. `SET`, `LISTEN`, temporary tables and advisory locks do not last beyond it. */
  TRANSACTION = 'transaction',
}

/** Options of PgBouncer. */
export interface PoolerOptions {
  /**
   * How long a client keeps a connection to the server.
   *
   * @default PoolMode.TRANSACTION
   * @see https://www.pgbouncer.org/features.html
   */
  readonly mode?: PoolMode;

  /**
   * The number of pods. Each opens up to `default_pool_size` connections to the primary for each role and database.
   *
   * @default - 2, but no more than there are servers
   */
  readonly replicas?: number;

  /**
   * Settings of PgBouncer, such as `{ default_pool_size: '10' }`. A change replaces its pods.
   *
   * @default - those of PgBouncer, with 1000 clients for each pod
   * @see https://www.pgbouncer.org/config.html
   */
  readonly parameters?: { [name: string]: string };

  /**
   * Requests and limits of PgBouncer.
   *
   * @default - 10 millicores and 64 MiB, with a limit of 256 MiB
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * An image with `sh`, and `pgbouncer` 1.21 or later on its path.
   *
   * @default 'ghcr.io/cloudnative-pg/pgbouncer:1.25.2'
   */
  readonly image?: string;
}
