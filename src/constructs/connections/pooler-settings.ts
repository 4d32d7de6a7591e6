import { IConstruct } from 'constructs';
import { PoolerOptions, PoolMode } from '../model/options/pooler-options';
import { Servers } from '../model/servers';
import { clientPorts } from '../toolkit/images/official-image';
import { refuse } from '../validation/refuse';

export const PORT = clientPorts('postgres').client;
export const USERS_FILE = '/users/userlist.txt';
export const CERTIFICATES = '/certificates';

/** The pod and its Service rely on these. */
const FIXED = {
  listen_addr: '*',
  listen_port: String(PORT),
  unix_socket_dir: '',
  auth_type: 'scram-sha-256',
  auth_file: USERS_FILE,
};

const DEFAULTS = {
  // PgBouncer's default is 100, which is no more than the servers accept.
  max_client_conn: '1000',
  // Drivers prepare statements without being asked. This is PgBouncer's default only since 1.24.
  max_prepared_statements: '200',
  // The JDBC driver sends the first. node-postgres sends the limits, if the application sets them. PgBouncer cannot
  // pass them on.
  ignore_startup_parameters: 'extra_float_digits,statement_timeout,lock_timeout,idle_in_transaction_session_timeout',
  // After a restart or a failover of the primary, clients would otherwise be refused for 15 seconds.
  server_login_retry: '1',
  // A lost node closes no connection, and the Service leads to it until the failover. These settings end connections
  // that wait for it. pooler.sh ends those that have something to send.
  server_connect_timeout: '5',
  tcp_keepidle: '5',
  tcp_keepintvl: '2',
  tcp_keepcnt: '4',
};

const ENCRYPTED = {
  client_tls_sslmode: 'require',
  // Without it, PgBouncer does not start in an image that has no authorities of its own.
  client_tls_ca_file: `${CERTIFICATES}/ca.crt`,
  client_tls_cert_file: `${CERTIFICATES}/tls.crt`,
  client_tls_key_file: `${CERTIFICATES}/tls.key`,
  server_tls_sslmode: 'verify-full',
  server_tls_ca_file: `${CERTIFICATES}/ca.crt`,
};

/**
 * The text of pgbouncer.ini: https://www.pgbouncer.org/config.html
 *
 * @throws if a parameter is not one line of that file, or would break the pod
 */
export function poolerSettings(
  where: IConstruct,
  { workload, request }: Servers,
  options: PoolerOptions,
  hasCertificate: boolean,
): string {
  const { mode = PoolMode.TRANSACTION, parameters = {} } = options;
  for (const [name, value] of Object.entries(parameters)) {
    if (!/^[a-z][a-z0-9_]*$/.test(name) || /[\0\r\n]/.test(value)) {
      const why = 'PgBouncer would not read it as one setting';
      refuse(where, `a parameter is ${JSON.stringify(`${name} = ${value}`)}`, why, 'Write its name and one line');
    }
    if (Object.hasOwn(FIXED, name)) {
      refuse(where, `parameters has ${name}`, 'the pod and the Service of the pooler rely on it', 'Leave it out');
    }
  }
  const encryption = { ...ENCRYPTED, ...(request.generatedCertificate && { client_tls_sslmode: 'prefer' }) };
  const settings = { ...FIXED, pool_mode: mode, ...DEFAULTS, ...(hasCertificate && encryption), ...parameters };
  return [
    '[databases]',
    `* = host=${workload.name}-read-write port=${PORT}`,
    '[pgbouncer]',
    ...Object.entries(settings).map(([name, value]) => `${name} = ${value}`.trimEnd()),
    '',
  ].join('\n');
}
