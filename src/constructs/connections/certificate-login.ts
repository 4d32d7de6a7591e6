import { Login } from '../model/contract/client';
import { issuedClientName } from '../model/names';
import { ConnectOptions } from '../model/options/connect-options';
import { Servers } from '../model/servers';
import { refuse } from '../validation/refuse';

/**
 * The login of etcd and ZooKeeper. Without TLS, it has no Secret.
 *
 * @throws if the database cannot give a client what it needs
 */
export function certificateLogin(
  { scope, engine, profile, request, workload }: Servers,
  options: ConnectOptions,
): Login {
  const { applicationName } = engine;
  if (!profile.clients.hasNoRoles) {
    const instead = "Connect to one of its databases: addDatabase('shop').connect(workload)";
    refuse(scope, `connect is called on the servers of ${applicationName}`, 'a client of them needs a role', instead);
  }
  if (request.tls && !request.generatedCertificate) {
    refuse(
      scope,
      `connect is called, and the certificate of ${applicationName} comes from your own issuer`,
      'the database has no key with which to sign a client certificate',
      "Mount the client's files yourself, use clientHost('client') for the address, and list the workload in clients",
    );
  }
  const setting = (['database', 'user', 'password'] as const).find((name) => options.variables?.[name] !== undefined);
  if (setting !== undefined) {
    refuse(scope, `variables has ${setting}`, `a client of ${applicationName} has none`, `Leave ${setting} out`);
  }
  return { database: '', user: '', secretName: issuedClientName(workload.name), isCertificate: true };
}
