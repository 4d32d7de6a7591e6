import { CREDENTIAL_KEYS } from './accounts/accounts';
import { CERTIFICATES } from './paths';
import * as kplus from '../../kplus';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { DatabaseRequest } from '../database-request';
import { DatabaseTask } from '../database-task';
import { authority } from '../shared/certificates';
import { requireCredentials } from '../shared/credentials';
import { values } from '../shared/values';

export const credentialsOf = (workload: StatefulWorkload, request: DatabaseRequest): kplus.ISecret =>
  requireCredentials(workload, request, 'PostgreSQL', CREDENTIAL_KEYS);

/**
 * Variables of libpq with which a task connects to the primary:
 * https://www.postgresql.org/docs/current/libpq-envars.html
 */
export function task(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  user: string,
  key = 'password',
): Pick<DatabaseTask, 'environment' | 'mounts'> {
  return {
    environment: {
      ...values({
        NAME: workload.name,
        PGHOST: `${workload.name}-read-write`,
        PGUSER: user,
        ...(request.tls ? { PGSSLMODE: 'verify-full', PGSSLROOTCERT: `${CERTIFICATES}/ca.crt` } : {}),
      }),
      PGPASSWORD: credentialsOf(workload, request).envValue(key),
    },
    mounts: authority(workload, request, CERTIFICATES),
  };
}
