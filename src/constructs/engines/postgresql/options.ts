/** Options of `Engine.postgresql`. */
export interface PostgresqlOptions {
  /**
   * The tag of the official image, such as '17-trixie' or '17.10-trixie'. It begins with the major version, at least
   * 14.
   *
   * It should also name the Debian release: another release sorts text differently, and breaks existing indexes. A
   * version alone, such as '17' or '17.10', gets '-trixie', except a minor version that is older than that release.
   */
  readonly version: string;

  /**
   * Whether the superuser `postgres` can log in over the network. If not, it can log in only within the pods of the
   * servers, and dumps use the read-only role `backup`. A change restarts no server. If a Job loads `initialData`, the
   * superuser has that access until you remove that property.
   *
   * @default - false with `Credentials.generated()`, otherwise true
   */
  readonly superuserAccess?: boolean;

  /**
   * Automatic failover with Patroni: a standby replaces a lost primary in about half a minute, without losing an
   * acknowledged write. An init container copies Patroni into the pod, and the servers get a Role for the Kubernetes
   * API. Each commit waits for one standby. If none is left, commits wait, and with fewer than three servers the primary
   * commits alone. These options choose its images.
   *
   * @default - `{}`, unless the server is `standalone`
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/postgresql.md#failover
   */
  readonly failover?: PostgresqlFailover;

  /**
   * One server in one container, without the code for standbys: the manifests are less than half as long. It cannot
   * have more `replicas`, `failover` or `upgradeFrom`, and its backups are dumps. Removing this option
   * adds failover, with the steps that `plan` prints, and only a restore leads back.
   *
   * @default false - `replicas` can grow without a restart
   */
  readonly standalone?: boolean;

  /**
   * Upgrades the data in place to the major release of `version`, with pg_upgrade. Nobody can write while the primary
   * copies its data. If a check fails, the old release keeps running, and the Job `<name>-initialize-*` fails. Each
   * volume needs room for a second copy, because the old data stay.
   *
   * @default - a server refuses the data of another major release
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/postgresql.md
   */
  readonly upgradeFrom?: PostgresqlUpgrade;

  /**
   * Server settings, such as `{ max_connections: '200' }`. They override the defaults of this library. A change is
   * reloaded where possible. Otherwise it restarts the servers one by one.
   *
   * @default - the defaults of PostgreSQL, but `wal_keep_size` is a tenth of the storage, and `max_wal_size` at most
   * that. The larger `wal_keep_size` is, the longer a standby can be down and still catch up. With a memory limit,
   * `shared_buffers` is a quarter of it, and `effective_cache_size` three quarters
   * @see https://www.postgresql.org/docs/current/runtime-config.html
   */
  readonly parameters?: { [name: string]: string };

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'quay.io/prometheuscommunity/postgres-exporter:v0.19.0'
   * @see https://github.com/prometheus-community/postgres_exporter
   */
  readonly exporterImage?: string;
}

/** Automatic failover of PostgreSQL, with Patroni. */
export interface PostgresqlFailover {
  /**
   * The image out of which an init container copies Patroni, such as a mirror of the default. It needs `patroni` 4.1 or
   * later on its PATH, and glibc 2.33 or later. Its PostgreSQL is not used, so it works with any `version`. Continuous
   * backups copy `pgbackrest` out of it, and only with them can you set both this and `image`.
   *
   * @default 'docker.io/percona/percona-distribution-postgresql:17.12.1-4'
   */
  readonly patroniImage?: string;

  /**
   * An image for the servers that has Patroni 4.1 or later and Python on its PATH, so that they are not copied. To get
   * one, build `integrations/patroni/Dockerfile` of this library.
   *
   * Its base has to be the tag that `version` names: the paths depend on the major version, and the order of text in
   * indexes on the Debian release.
   *
   * @default - the servers run in their usual image, with the Patroni of `patroniImage`
   */
  readonly image?: string;
}

/** The PostgreSQL release that an upgrade starts from. */
export interface PostgresqlUpgrade {
  /** The major release, such as '17'. */
  readonly version: string;

  /**
   * An image with the programs and extensions of that release. They run within the new image, so both have to be of the
   * same release of Debian or Alpine.
   *
   * @default - the official image, with the same distribution as the new one
   */
  readonly image?: string;
}
