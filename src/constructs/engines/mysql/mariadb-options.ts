/** Options of `Engine.mariadb`. */
export interface MariadbOptions {
  /** The tag of the official image, such as '11.8': 10.11 or later, and with `asynchronous` 10.5 or later. */
  readonly version: string;

  /**
   * Runs one primary, ordinal 0, and replicas that read its binary log, instead of Galera. Any number of servers and
   * all kinds of tables work, from 10.5 on. There is no failover: writes stop while the primary is down, and replicas
   * may lack its last writes. Clients connect to the Service `<name>-read-write`, or read from any server at
   * `<name>-read-only`, both at port 3306. With replicas, the Secret also needs the key `replication-password`.
   *
   * Binary logs are kept for 30 days, and take at most a fifth of the storage. Do not change this option for a database
   * that exists.
   *
   * @default false
   */
  readonly asynchronous?: boolean;

  /**
   * Server settings, such as `{ max_connections: '500' }`. They override the defaults of this library. A change
   * restarts the servers one by one.
   *
   * @default - the defaults of MariaDB, except those on the page of `Engine.mariadb`. With a memory limit,
   * `innodb_buffer_pool_size` is half of it
   * @see https://mariadb.com/docs/server/server-management/variables-and-modes/server-system-variables
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'docker.io/prom/mysqld-exporter:v0.18.0'
   * @see https://github.com/prometheus/mysqld_exporter
   */
  readonly exporterImage?: string;
}
