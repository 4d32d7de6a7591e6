import { Naming } from '../../model/contract/account-support';

/** A database for an application, and the role that owns it. */
export interface PostgresqlDatabase {
  /** The name of the database. At most 63 bytes. */
  readonly name: string;

  /**
   * The name of an existing Secret in the namespace of the chart. Its key `password` has the password of the role,
   * and the servers follow its changes.
   */
  readonly credentialsSecretName: string;

  /**
   * The role that owns the database and that the application logs in with.
   *
   * @default - the name of the database
   */
  readonly user?: string;
}

/** One less than NAMEDATALEN: https://www.postgresql.org/docs/current/sql-syntax-lexical.html#SQL-SYNTAX-IDENTIFIERS */
const MAX_BYTES = 63;

/** `replicator`, `exporter` and `backup` are roles of the construct. PostgreSQL reserves the others. */
export const POSTGRESQL_NAMING: Naming = {
  engine: 'PostgreSQL',
  databases: { reserved: /^(postgres|template[01])$/, maxLength: MAX_BYTES },
  roles: { reserved: /^(postgres|replicator|exporter|backup|public|none|pg_.*)$/s, maxLength: MAX_BYTES },
};
