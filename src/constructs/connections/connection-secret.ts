import { clientSettingsOf, requireDriver, requirePlainAddress } from './client-settings';
import { dnsSubdomain } from '../../admission/names';
import { ClientSettings, Login } from '../model/contract/client';
import { LOGIN_KEYS } from '../model/names';
import { ConnectionSecretOptions } from '../model/options/connect-options';
import { Servers } from '../model/servers';
import { urlAroundPassword } from '../toolkit/logins/variables';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

/** A Secret with address, login and URL, which the Deployment for accounts writes. */
export class ConnectionSecret {
  /**
   * @param service gives the Service to use in place of the engine's
   * @throws if the URL would not work
   */
  constructor(
    private readonly servers: Servers,
    public readonly name: string,
    private readonly login: Login,
    private readonly options: ConnectionSecretOptions,
    private readonly service: () => string | undefined,
  ) {
    const { scope, engine, request } = servers;
    requireName(scope, 'the name of a connection Secret', name, dnsSubdomain);
    requireDriver(scope, servers, options.driver);
    const settings = this.settings();
    requirePlainAddress(scope, settings);
    if (!settings.url) {
      const instead = "Use clientHost for the address, and the role's secretName for the login";
      refuse(scope, `${engine.applicationName} has no URL with a password`, `'${name}' would lack it`, instead);
    }
    if (request.tls && options.caFile === undefined) {
      refuse(
        scope,
        `the servers have a certificate, and the connection Secret '${name}' has no caFile`,
        'its users could not verify the servers',
        `Mount the CA certificate of the Secret '${request.tls.name}' in their pods, and write its path as caFile`,
      );
    }
  }

  /** The host name has the namespace, so that a copy of the Secret works in any other. */
  public settings(): ClientSettings {
    const { workload, request } = this.servers;
    const { database, user, secretName } = this.login;
    const { namespace } = workload.metadata;
    const domain = namespace === undefined ? '' : `.${namespace}.svc`;
    return clientSettingsOf(this.servers, {
      database,
      user,
      password: { secretName, key: LOGIN_KEYS.password },
      host: (service) => `${workload.name}-${this.service() ?? service}${domain}`,
      authority: request.tls && this.options.caFile,
      driver: this.options.driver,
    });
  }

  /** Its line of the file `connection-secrets`, which accounts/copy-passwords.sh describes. */
  public fields(): string[] {
    const { database, user } = this.login;
    const settings = this.settings();
    return [this.name, user, settings.host, String(settings.port), database, ...urlAroundPassword(user, settings)];
  }
}
