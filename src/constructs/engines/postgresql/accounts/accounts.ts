import { POSTGRESQL_NAMING } from './databases';
import { CERTIFICATES, CONFIGURATION, PORT, SLOT_LIMIT_FILE } from '../paths';
import { Access } from '../../../accounts/access';
import { AccountSupport } from '../../../accounts/account-support';
import { Defaults, hasDefaults } from '../../../database/defaults';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { DatabaseRequest } from '../../database-request';
import { ApplicationDatabase } from '../../shared/application-databases';
import { script } from '../../shared/script';
import { values } from '../../shared/values';

/** The keys of the Secret of the servers. */
export const CREDENTIAL_KEYS = ['password', 'replication-password'];

/** The script that applies the accounts in the pod of a server. */
export const accountsScript = (request: DatabaseRequest): string =>
  script('postgresql/accounts/accounts.sh', {
    files: `${CONFIGURATION}/*.conf ${CERTIFICATES}/tls.crt`,
    slot_limit_file: SLOT_LIMIT_FILE,
    uses_reserve: String(hasDefaults(request, Defaults.V1_4)),
  });

export function postgresqlAccounts(
  { name }: StatefulWorkload,
  isEncrypted: boolean,
  databases: readonly ApplicationDatabase[],
): AccountSupport {
  return {
    databases,
    naming: POSTGRESQL_NAMING,
    access: Object.values(Access),
    hasExtensions: true,
    hasAttributes: true,
    files: {
      'roles.sql': script('postgresql/accounts/roles.sql'),
      'grants.sql': script('postgresql/accounts/grants.sql'),
    },
    check: {
      command: ['sh', '-c', script('postgresql/accounts/check.sh')],
      environment: values({
        PGHOST: `${name}-read-write`,
        PGPORT: String(PORT),
        PGCONNECT_TIMEOUT: '5',
        PGCLIENTENCODING: 'UTF8',
        ...(isEncrypted ? { PGSSLMODE: 'require' } : {}),
      }),
    },
  };
}
