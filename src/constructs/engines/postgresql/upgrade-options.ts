/** The release that the data of a PostgreSQL have before an upgrade. */
export interface PostgresqlUpgrade {
  /** The major release, such as '17'. */
  readonly version: string;

  /**
   * An image with the programs and extensions of that release. They run within the new image, so both have to be of the
   * same release of Debian or Alpine.
   *
   * @default - the official image, of the same system as the new one
   */
  readonly image?: string;
}
