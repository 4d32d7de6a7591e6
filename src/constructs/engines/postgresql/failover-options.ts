/** Automatic failover of PostgreSQL, with Patroni. */
export interface PostgresqlFailover {
  /**
   * The image out of which an init container copies Patroni, such as a mirror of the default. It needs `patroni` 4.1 or
   * later on its PATH, and glibc 2.33 or later. Its PostgreSQL is not used, so it serves each `version`.
   * For backups to a bucket it also needs `pgbackrest`, and then may stand beside `image`.
   *
   * @default 'percona/percona-distribution-postgresql:17.10-1'
   */
  readonly patroniImage?: string;

  /**
   * An image for the servers that has Patroni 4.1 or later and Python on its PATH, so that nothing is copied. To get
   * one, build `integrations/patroni/Dockerfile` of this library.
   *
   * Its base has to be the tag that `version` names: the paths depend on the major version, and the order of text in
   * indexes on the Debian release.
   *
   * @default - the servers run in their usual image, with the Patroni of `patroniImage`
   */
  readonly image?: string;
}
