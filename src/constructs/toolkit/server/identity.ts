import { createHash } from 'crypto';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** An id of a database: 16 bytes, derived from its namespace and name, so that it never changes. */
export function identityOf({ name, metadata }: StatefulWorkload): Buffer {
  return createHash('sha256')
    .update(`${metadata.namespace ?? ''}/${name}`)
    .digest()
    .subarray(0, 16);
}
