import { IConstruct } from 'constructs';
import * as kplus from '../../kplus';

/** A family of drivers that need their own form of the URL, or of the settings for TLS. */
export enum Driver {
  /**
   * node-postgres, postgres.js, mysql2, ioredis, node-redis, amqplib, nats.js, KafkaJS, and the libraries that use them.
   * With TLS, the container gets `NODE_EXTRA_CA_CERTS`, so the process trusts the CA of the servers for all hosts.
   */
  NODE = 'node',

  /** Prisma's client and its command line. The container gets `NODE_EXTRA_CA_CERTS`, too. */
  PRISMA = 'prisma',

  /** The JDBC driver of PostgreSQL, MySQL or MariaDB. MySQL's driver needs a trust store to verify a certificate. */
  JDBC = 'jdbc',
}

/** The names of the environment variables that an application reads. It gets only those that have a name. */
export interface VariableNames {
  /**
   * The variable for the host name.
   *
   * @default - none
   */
  readonly host?: string;

  /**
   * The variable for the port.
   *
   * @default - none
   */
  readonly port?: string;

  /**
   * The variable for `HOST:PORT`.
   *
   * @default - none
   */
  readonly address?: string;

  /**
   * The variable for the name of the database.
   *
   * @default - none
   */
  readonly database?: string;

  /**
   * The variable for the user.
   *
   * @default - none
   */
  readonly user?: string;

  /**
   * The variable for the password.
   *
   * @default - none
   */
  readonly password?: string;

  /**
   * The variable for the path of the CA certificate. It is left out while the servers have no certificate.
   *
   * @default - none
   */
  readonly caFile?: string;

  /**
   * The variable for whether to encrypt: `true` while the servers have a certificate, and otherwise `false`.
   *
   * @default - none
   */
  readonly tls?: string;

  /**
   * The variable for PostgreSQL's `sslmode`: `verify-full` while the servers have a certificate, and otherwise `disable`.
   *
   * @default - none
   */
  readonly sslMode?: string;
}

/** Further keys of a connection Secret, by the names that a chart reads. Each has the value of such a variable. */
export interface ConnectionSecretKeys extends VariableNames {
  /**
   * The key for the URL with user and password.
   *
   * @default - only `uri`
   */
  readonly url?: string;
}

/** Changes to a connection URL. */
export interface UrlOptions {
  /**
   * The scheme, such as `postgres` or `postgresql+psycopg`.
   *
   * @default - the scheme of the engine and the driver
   */
  readonly urlScheme?: string;

  /**
   * Further parameters, such as `{ application_name: 'shop' }`. Each entry replaces a parameter of the same name, and
   * an empty value removes it. `{caFile}` in a value stands for the path of the CA certificate.
   *
   * @default - only the parameters of the engine and the driver
   */
  readonly urlParameters?: { [name: string]: string };
}

/** Settings that an application gets only with TLS, or only without it. */
export interface ConditionalSettings extends UrlOptions {
  /**
   * Environment variables with their values. `{caFile}` in a value stands for the path of the CA certificate.
   *
   * @default - none
   */
  readonly env?: { [name: string]: string };
}

/** Options for an application that does not read the usual settings of its driver. */
export interface ApplicationOptions extends UrlOptions {
  /**
   * Further settings while the servers have a certificate. Write `{}` for an application that needs none, if synthesis
   * warns of it.
   *
   * @default - none
   */
  readonly withTls?: ConditionalSettings;

  /**
   * Further settings while the servers have no certificate.
   *
   * @default - none
   */
  readonly withoutTls?: ConditionalSettings;
}

/** How a workload gets its connection settings. */
export interface ConnectOptions extends ApplicationOptions {
  /**
   * The name of a variable, such as `DATABASE_URL`, that gets a URL with user and password. It replaces the engine's
   * variables, so the workload can connect to several databases. The password also is in `<name>_PASSWORD`.
   *
   * @default - no URL, but the variables that the drivers of the engine read, such as `PGHOST` and `PGPASSWORD`
   */
  readonly url?: string;

  /**
   * The application's own names for the settings, such as `{ host: 'DB_HOST', password: 'DB_PASS' }`.
   *
   * @default - the names that the drivers of the engine read, unless there is a `url`
   */
  readonly variables?: VariableNames;

  /**
   * The family of the application's driver.
   *
   * @default - the forms that the engine's own clients read, as do psycopg, pgx and the drivers of MongoDB
   */
  readonly driver?: Driver;

  /**
   * The names of the containers and init containers that get the settings.
   *
   * @default - all
   */
  readonly containers?: string[];

  /**
   * The name of a copy of the role's Secret that another tool makes in the namespace of the workload. It also needs
   * `ca.crt` if the servers have certificates.
   *
   * @default - the Secret of the role, which the database copies to the namespace of the workload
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

/** The keys, the address and the URL of a connection Secret. */
export interface ConnectionSecretOptions extends UrlOptions {
  /**
   * Further keys, such as `{ url: 'mongo-uri' }` or `{ password: 'REDIS_PASSWORD' }`.
   *
   * @default - only the usual keys
   */
  readonly keys?: ConnectionSecretKeys;

  /**
   * The family of the driver that reads the URL.
   *
   * @default - the form that the engine's own clients read
   */
  readonly driver?: Driver;

  /**
   * The path at which the users of the Secret mount the CA certificate. It is required if the servers have TLS.
   *
   * @default - none
   */
  readonly caFile?: string;

  /**
   * Whether the address leads to the pooler, if `addPooler` adds a pooler.
   *
   * @default false - a chart often runs its migrations with the same Secret
   */
  readonly pooled?: boolean;
}

/** The ways in which a migration differs from the workload that it is derived from. */
export interface MigrateOptions {
  /**
   * The command.
   *
   * @default - the command of the workload's container
   */
  readonly command?: string[];

  /**
   * The arguments of the command, in place of the workload's arguments. Write these, or a `command`.
   *
   * @default - none
   */
  readonly args?: string[];

  /**
   * The name of the container from which the migration is derived.
   *
   * @default - the first container
   */
  readonly container?: string;

  /**
   * Whether it runs when the old pods are gone, so that it can drop what they used. For Deployments and StatefulSets.
   *
   * @default false - it runs before the new pods start
   */
  readonly afterRollout?: boolean;

  /**
   * Further workloads of the release, such as a worker. The migration runs before or after their rollouts, too.
   *
   * @default - none
   */
  readonly otherWorkloads?: IConstruct[];

  /**
   * Further environment variables. They replace the workload's variables of the same names.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * Requests and limits of the migration.
   *
   * @default - the requests and limits of the workload's container
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}

/** A migration with an image of its own. */
export interface MigrationOptions extends ApplicationOptions {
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
   * @default - the arguments of the image
   */
  readonly args?: string[];

  /**
   * The workloads whose new pods start only after the migration has succeeded. The Job gets the security context, the
   * image pull Secrets and the choice of nodes from the first one.
   *
   * @default - no workload waits
   */
  readonly before?: IConstruct[];

  /**
   * The Deployments and StatefulSets whose old pods have to be gone first, for a migration that drops what they use.
   *
   * @default - it waits for no rollout
   */
  readonly after?: IConstruct[];

  /**
   * The name of a variable that gets a URL. The migration always gets the variables of the engine, such as `PGHOST`.
   *
   * @default - the names with which its workloads connect to this database
   */
  readonly url?: string;

  /**
   * The family of the tool's driver.
   *
   * @default - the one with which its first workload connects to this database
   */
  readonly driver?: Driver;

  /**
   * Further environment variables.
   *
   * @default - none
   */
  readonly envVariables?: { [name: string]: kplus.EnvValue };

  /**
   * Requests and limits of the migration.
   *
   * @default - requests of 100m CPU and 128 MiB, and the limits of the servers
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The name of the role that the migration logs in with.
   *
   * @default - `<database>_migration`
   */
  readonly user?: string;
}

/** A migration of SQL files, which the client in the servers' image runs. */
export interface SqlMigrationOptions {
  /**
   * The SQL by the name of its file, such as `{ '1-seed.sql': readFileSync('seed.sql', 'utf8') }`. Each file runs once,
   * in the order of the names, with `2` before `10`. Together they may take 240 KiB of a ConfigMap.
   *
   * The files may be a folder of Flyway, dbmate, goose, golang-migrate or Prisma. Down migrations do not run.
   */
  readonly files: { [name: string]: string };

  /**
   * The workloads whose new pods start only after all files have run.
   *
   * @default - no workload waits
   */
  readonly before?: IConstruct[];

  /**
   * The Deployments and StatefulSets whose rollouts have to end first, such as one that creates the tables for a seed.
   *
   * @default - it waits for no rollout
   */
  readonly after?: IConstruct[];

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
   * @default 'ghcr.io/cloudnative-pg/pgbouncer:1.26.1'
   */
  readonly image?: string;
}
