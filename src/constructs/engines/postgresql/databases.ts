import { Naming } from '../../model/contract/account-support';

/** One less than NAMEDATALEN: https://www.postgresql.org/docs/current/sql-syntax-lexical.html#SQL-SYNTAX-IDENTIFIERS */
const MAX_BYTES = 63;

/** `replicator`, `exporter` and `backup` are roles of the construct. PostgreSQL reserves the others. */
export const POSTGRESQL_NAMING: Naming = {
  engine: 'PostgreSQL',
  databases: { reserved: /^(postgres|template[01])$/, maxLength: MAX_BYTES },
  roles: { reserved: /^(postgres|replicator|exporter|backup|public|none|pg_.*)$/s, maxLength: MAX_BYTES },
};
