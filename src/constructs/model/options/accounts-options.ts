import { TaskScheduling } from '../../bucket/backups';
import { Credentials } from './credentials';

/** The password of a role. */
export interface PasswordOptions {
  /**
   * The source of the password: a Secret with the key `password`. If the password changes there, the servers have the
   * new one within two minutes, and refuse the old one from then on.
   *
   * @default Credentials.generated()
   */
  readonly credentials?: Credentials;

  /**
   * Raise it by one to rotate the password without a failed request. From version 2 on, the role logs in as
   * `<role>_v<version>`, with the same privileges and a password of its own. Connected workloads roll out with the new
   * login, while their old pods keep the previous one.
   *
   * If you provide the password, give each version a Secret of its own.
   *
   * @default 1
   */
  readonly passwordVersion?: number;

  /**
   * The oldest version that can still log in. After a rotation, set it to `passwordVersion` to revoke the old password.
   *
   * @default - the version before `passwordVersion`
   */
  readonly oldestPasswordVersion?: number;
}

/** Options of `StatefulDatabase.addDatabase`. The password belongs to the owner. */
export interface LogicalDatabaseOptions extends PasswordOptions {
  /**
   * The role that owns the database. Several databases can have the same owner.
   *
   * @default - the name of the database
   */
  readonly user?: string;

  /**
   * Extensions of PostgreSQL, such as `vector`. The image of the servers must have them. They are created with those
   * that they require, and never dropped. `updateExtension` updates one.
   *
   * @default - none
   */
  readonly extensions?: string[];

  /**
   * The locale of a new PostgreSQL database, which decides the order of text: `C`, another locale that the image has,
   * or a language tag of ICU, such as `de-DE`. An existing database cannot change it, so `plan` fails for an edit.
   *
   * @default - the locale of the servers: `en_US.utf8` with the official image
   */
  readonly locale?: string;

  /**
   * The names of PostgreSQL publications `FOR ALL TABLES`, for change data capture. They need `wal_level: 'logical'`,
   * and are never dropped. A table with neither a primary key nor a replica identity then refuses updates and deletes.
   *
   * @default - none
   */
  readonly publications?: string[];

  /**
   * Attributes of the owner in PostgreSQL. They outlive a rotation, and one that you remove here is revoked.
   *
   * @default - none
   */
  readonly attributes?: RoleAttribute[];

  /**
   * For Valkey and Redis: whether the database has all keys and channels, as libraries expect. It then has to be the
   * only database. Otherwise it has the keys and channels that begin with its name and a colon.
   *
   * @default - true
   */
  readonly wholeServer?: boolean;
}

/** Options of `LogicalDatabase.addRole`. */
export interface DatabaseRoleOptions extends PasswordOptions {
  /** What the role may do in the database. */
  readonly access: Access;

  /**
   * Attributes of the role in PostgreSQL. They outlive a rotation, and one that you remove here is revoked.
   *
   * @default - none
   */
  readonly attributes?: RoleAttribute[];
}

/** Options of the Deployment `<name>-accounts`, which hands the passwords to the servers and tries each login. */
export interface AccountsOptions {
  /**
   * An image with a shell and curl, for the requests to the API server. The Job `<name>-record-*` and the helper
   * containers of migrations run it, too.
   *
   * @default 'docker.io/curlimages/curl:8.23.0'
   */
  readonly image?: string;

  /**
   * An image with glibc and OpenSSL 3, if the database issues its own certificate. An init container copies `openssl`
   * out of it.
   *
   * @default 'docker.io/library/haproxy:3.2'
   */
  readonly opensslImage?: string;

  /**
   * The nodes that its pod may run on.
   *
   * @default - the nodes that the servers may run on
   */
  readonly scheduling?: TaskScheduling;
}

/** The privileges of a role in a database. */
export enum Access {
  /** Read all data, also in tables that are created later. */
  READ_ONLY = 'read-only',

  /** Read and change all data, but not the schema. In MongoDB, it can also create and drop collections and indexes. */
  READ_WRITE = 'read-write',

  /** Everything that the owner of the database may do, such as migrations. New objects belong to the owner. */
  OWNER = 'owner',
}

/**
 * An attribute of a PostgreSQL role.
 *
 * @see https://www.postgresql.org/docs/current/role-attributes.html
 */
export enum RoleAttribute {
  /** Create databases. */
  CREATEDB = 'CREATEDB',

  /** Create roles. Before PostgreSQL 16, such a role can make itself a superuser. */
  CREATEROLE = 'CREATEROLE',

  /** Use logical replication slots, which show all changes of a database. */
  REPLICATION = 'REPLICATION',

  /** Bypass row-level security. */
  BYPASSRLS = 'BYPASSRLS',
}
