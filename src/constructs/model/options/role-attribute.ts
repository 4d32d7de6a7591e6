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
