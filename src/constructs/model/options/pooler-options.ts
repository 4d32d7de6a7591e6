import * as kplus from '../../kplus';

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
   * @default - the defaults of PgBouncer, with 1000 clients for each pod
   * @see https://www.pgbouncer.org/config.html
   */
  readonly parameters?: { [name: string]: string };

  /**
   * Requests and limits of PgBouncer.
   *
   * @default - requests of 10m CPU and 64 MiB, with a limit of 256 MiB
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * An image with `sh`, and `pgbouncer` 1.21 or later on its path.
   *
   * @default 'ghcr.io/cloudnative-pg/pgbouncer:1.26.2'
   */
  readonly image?: string;
}
