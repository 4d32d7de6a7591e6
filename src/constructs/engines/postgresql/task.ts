import { CERTIFICATES } from './paths';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { credentialsOf } from '../../toolkit/logins/credentials';
import { authority } from '../../toolkit/tls/certificates';
import { values } from '../../pod-parts/container-parts';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The keys of the Secret of the servers. */
export const CREDENTIAL_KEYS = ['password', 'replication-password'];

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
      PGPASSWORD: credentialsOf(request).envValue(key),
    },
    mounts: authority(workload, request, CERTIFICATES),
  };
}
