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
   * The variable for the path of the CA certificate. It is left out for a connection without TLS.
   *
   * @default - none
   */
  readonly caFile?: string;

  /**
   * The variable for whether to encrypt: `true` for a connection with TLS, and otherwise `false`.
   *
   * @default - none
   */
  readonly tls?: string;

  /**
   * The variable for PostgreSQL's `sslmode`: `verify-full` for a connection with TLS, and otherwise `disable`.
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
   * Whether the connection may use the certificate that the database issues. Write `false` for a driver that cannot read
   * its CA.
   *
   * @default true - it does if its settings can make the driver verify the servers. `prove` names the others
   */
  readonly tls?: boolean;

  /**
   * Further settings for TLS. With them, the connection uses TLS whenever the servers have a certificate. Write `{}` for
   * an application whose code reads the CA.
   *
   * @default - none
   */
  readonly withTls?: ConditionalSettings;

  /**
   * Further settings for a connection without TLS.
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
   * A Service of the engine, such as `read-only`, or `standbys` for PostgreSQL with failover. The workload then does not use the pooler.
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
   * The path at which the users of the Secret mount the CA certificate. It is required for TLS.
   *
   * @default - none
   */
  readonly caFile?: string;

  /**
   * Whether the settings use the TLS that the servers only offer. Write `true` once the pods mount the CA at `caFile`.
   *
   * @default - only if the servers demand TLS
   */
  readonly tls?: boolean;

  /**
   * Whether the address leads to the pooler, if `addPooler` adds a pooler.
   *
   * @default false - a chart often runs its migrations with the same Secret
   */
  readonly pooled?: boolean;
}
