import { Naming } from '../../model/contract/account-support';

/** https://github.com/apache/cassandra/blob/cassandra-5.0/src/java/org/apache/cassandra/schema/SchemaConstants.java */
export const CASSANDRA_NAMING: Naming = {
  engine: 'Cassandra',
  databases: {
    reserved: /^system(_(accord|auth|cluster_metadata|distributed|metrics|schema|traces|views|virtual_schema))?$/i,
    maxLength: 48,
    only: { pattern: /^\w+$/, description: 'letters, digits and underscores' },
  },
  roles: { reserved: /^cassandra$/, maxLength: 255 },
};

/** Lets `cqlsh` log in with login.py. The server is in the same pod, so only Jobs verify it, with SSL_VALIDATE. */
export const CQLSHRC = `[auth_provider]
module = login
classname = login
[ssl]
validate = false
`;
