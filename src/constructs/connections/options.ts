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
}
