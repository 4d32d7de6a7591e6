import { SQL_DIALECT } from './sql-dialect';
import { AccountSupport } from '../../../model/contract/account-support';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { Access } from '../../../model/options/accounts-options';
import { isFollowing } from '../../../model/servers';
import { script } from '../../../scripts/script';
import { values } from '../../../pod-parts/container-parts';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { POSTGRESQL_NAMING } from '../databases';
import { PostgresqlOptions } from '../options';
import { CERTIFICATES, CONFIGURATION, PORT, SLOT_LIMIT_FILE, SLOT_REPORT_FILE } from '../paths';
import { demandsTls } from '../../../toolkit/tls/issuance';

/** The script that applies the accounts in the pod of a server. */
export const accountsScript = (): string =>
  script('postgresql/accounts/accounts.sh', {
    files: `${CONFIGURATION}/*.conf ${CERTIFICATES}/tls.crt`,
    slot_limit_file: SLOT_LIMIT_FILE,
    slot_report_file: SLOT_REPORT_FILE,
  });

export function postgresqlAccounts(
  { name }: StatefulWorkload,
  request: DatabaseRequest,
  { parameters = {} }: PostgresqlOptions,
): AccountSupport {
  const isReadOnly = /^(?:on|t|y|1)/i.test(parameters.default_transaction_read_only ?? '');
  return {
    naming: POSTGRESQL_NAMING,
    access: Object.values(Access),
    hasExtensions: true,
    hasAttributes: true,
    hasLocales: true,
    hasPublications: true,
    sqlRunner: { script: script('postgresql/accounts/migrate-with-retries.sh'), dialect: SQL_DIALECT },
    knowsMigratorsBy: 'declaration',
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
        ...(isReadOnly ? { IS_READ_ONLY: 'yes' } : {}),
        ...(isFollowing(request) ? { IS_FOLLOWER: 'yes' } : {}),
        ...(demandsTls(request) ? { PGSSLMODE: 'require' } : {}),
      }),
    },
  };
}
