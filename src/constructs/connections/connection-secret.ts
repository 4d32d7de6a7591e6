import { clientSettingsOf, requireDriver } from './client-settings';
import { requireForm, withOwnUrl } from './form';
import { dnsSubdomain } from '../../admission/names';
import { Client, ClientSettings, Login } from '../model/contract/client';
import { LOGIN_KEYS } from '../model/names';
import { ConnectionSecretOptions } from '../model/options/connect-options';
import { Servers } from '../model/servers';
import { SETTING_NAMES, settingValues, urlAroundPassword } from '../toolkit/logins/variables';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

const KEY = /^\w[\w.-]{0,252}$/;
/** The keys that each connection Secret has, by their setting. */
const USUAL_KEYS: { readonly [setting: string]: string } = {
  host: 'host',
  port: 'port',
  database: 'dbname',
  user: 'username',
  password: LOGIN_KEYS.password,
  url: 'uri',
};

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
    if (!settings.url) {
      const instead = "Use clientHost for the address, and the role's secretName for the login";
      refuse(scope, `${engine.applicationName} has no URL with a password`, `'${name}' would lack it`, instead);
    }
    requireForm(scope, { ...options, url: USUAL_KEYS.url, variables: options.keys }, settings);
    this.requireKeys();
    if (request.tls && !this.isPlain && options.caFile === undefined) {
      refuse(
        scope,
        `the servers have a certificate, and the connection Secret '${name}' has no caFile`,
        'its users could not verify the servers',
        `Mount the CA certificate of the Secret '${request.tls.name}' in their pods, and write its path as caFile`,
      );
    }
  }

  /** Whether it leaves out the TLS that the servers offer. */
  public get isPlain(): boolean {
    return this.servers.accounts.issuance?.isOptional === true && this.options.tls !== true;
  }

  public settings(): ClientSettings {
    return clientSettingsOf(this.servers, this.client());
  }

  /** Its line of the file `connection-secrets`, which accounts/copy-passwords.sh describes. */
  public fields(): string[] {
    const { database, user } = this.login;
    const settings = withOwnUrl(this.settings(), this.options, this.client());
    return [this.name, user, settings.host, String(settings.port), database, ...urlAroundPassword(user, settings)];
  }

  /** Its lines of the file `connection-keys`, which accounts/copy-passwords.sh describes. */
  public keyRows(): string[][] {
    const { keys = {} } = this.options;
    const values = settingValues(this.client(), this.settings());
    const rows = keys.url === undefined ? [] : [[this.name, keys.url, 'url']];
    for (const setting of SETTING_NAMES) {
      const [key, value] = [keys[setting], values[setting]];
      if (key === undefined || value === undefined) continue;
      rows.push(typeof value === 'string' ? [this.name, key, setting, value] : [this.name, key, setting]);
    }
    return rows;
  }

  /** The host name has the namespace, so that a copy of the Secret works in any other. */
  private client(): Client {
    const { workload, request } = this.servers;
    const { database, user, secretName } = this.login;
    const { namespace } = workload.metadata;
    const domain = namespace === undefined ? '' : `.${namespace}.svc`;
    return {
      database,
      user,
      password: { secretName, key: LOGIN_KEYS.password },
      host: (service) => `${workload.name}-${this.service() ?? service}${domain}`,
      authority: request.tls && !this.isPlain ? this.options.caFile : undefined,
      driver: this.options.driver,
    };
  }

  private requireKeys(): void {
    const { scope } = this.servers;
    const settings = ['url', ...SETTING_NAMES];
    const taken = new Set([...Object.values(USUAL_KEYS), LOGIN_KEYS.urlPassword]);
    for (const [setting, key] of Object.entries(this.options.keys ?? {})) {
      if (key === undefined || key === USUAL_KEYS[setting]) continue;
      const wrong = `the keys of the connection Secret '${this.name}' have ${setting}: '${key}'`;
      if (!settings.includes(setting))
        refuse(scope, wrong, 'there is no such setting', `Write any of ${settings.join(', ')}`);
      if (!KEY.test(key)) refuse(scope, wrong, 'that cannot be a key', "Write letters, digits, '_', '-' and '.'");
      if (taken.has(key)) refuse(scope, wrong, 'that key has another value', 'Write another key');
      taken.add(key);
    }
  }
}
