/** What a role may do in a database. */
export enum Access {
  /** Read all data, also in tables that are created later. */
  READ_ONLY = 'read-only',

  /** Read and change all data, but not the schema. */
  READ_WRITE = 'read-write',

  /** Everything that the owner of the database may do, such as migrations. New objects belong to the owner. */
  OWNER = 'owner',
}
