import { ApiObject } from 'cdk8s';
import { clientSettingsOf, requireDriver, warnOfDriver } from './client-settings';
import { conditionalVariables, Form, isForNode, requireForm, withOwnUrl } from './form';
import { warnOfForm } from './form-warnings';
import { AuthorityMount, CA_BUNDLE, trustInNode } from './node-trust';
import { dnsSubdomain } from '../../admission/names';
import { Client, ClientSettings, Login, SecretKey } from '../model/contract/client';
import { LOGIN_KEYS } from '../model/names';
import { ConnectOptions, Driver } from '../model/options/connect-options';
import { certificateFile, Servers } from '../model/servers';
import { labelFrom } from '../render/names';
import { editRendered, Phase } from '../render/phases';
import { Container, containersOf, differ, Pod, replaceByName, requirePod, Variable } from '../render/workloads';
import {
  addDefaults,
  addVariables,
  namedVariables,
  requireVariableNames,
  uniqueVariables,
  urlVariables,
  variablesFrom,
} from '../toolkit/logins/variables';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';
import { labelPods } from '../workload/peer';

/** The choices that are only known when the workload is rendered. */
export interface Route {
  /** The Service to use in place of the engine's. */
  readonly service: () => string | undefined;
  readonly forms: () => Form[];
  /** Default: `connect`. */
  readonly phase?: Phase;
}

/** One workload that uses one login. It edits the workload whenever that is rendered. */
export class Connection {
  private readonly authority?: SecretKey;
  /** The Secret with the login in the namespace of the workload, if that is not the role's own. */
  private readonly copy?: string;

  /** @throws if the options are wrong for this engine */
  constructor(
    private readonly servers: Servers,
    public readonly login: Login,
    public readonly object: ApiObject,
    public readonly options: ConnectOptions,
    private readonly route: Route,
  ) {
    this.requireOptions();
    const { url, secretName } = options;
    const authority = certificateFile(servers, 'ca.crt');
    this.copy = secretName;
    if (secretName === undefined && differ(servers.workload.metadata.namespace, object.metadata.namespace)) {
      this.copy = servers.accounts.shareLogin(login.secretName, object, authority);
    }
    this.authority = authority && (this.copy ? { secretName: this.copy, key: 'ca.crt' } : authority);
    const settings = this.settings();
    this.requireService(settings.port);
    requireForm(object, options, this.settings(options.driver));
    if (url !== undefined && !settings.url) {
      refuse(
        object,
        `${servers.engine.applicationName} has no URL with a password`,
        `its drivers could not read ${url}`,
        'Leave url out: the workload then gets a variable for each setting',
      );
    }
    editRendered(object, route.phase ?? 'connect', (json) => this.edit(json));
  }

  public settings(driver?: Driver): ClientSettings {
    return clientSettingsOf(this.servers, this.client(driver));
  }

  public warnOfOptions(): void {
    const { object, options } = this;
    warnOfForm(object, options, this.client(options.driver), this.settings(options.driver));
  }

  private client(driver: Driver | undefined): Client {
    const { workload } = this.servers;
    // Without a namespace of its own, the workload may be applied to any. The long name resolves in all.
    const { namespace } = workload.metadata;
    const domain = namespace === undefined || namespace === this.object.metadata.namespace ? '' : `.${namespace}.svc`;
    return {
      database: this.login.database,
      user: this.login.user,
      password: this.secretKey(LOGIN_KEYS.password),
      host: (service) => `${workload.name}-${this.route.service() ?? service}${domain}`,
      authority: this.authority && `${this.authorityFolder()}/ca.crt`,
      driver,
      service: this.options.service,
    };
  }

  private edit(json: any): void {
    const forms = this.route.forms();
    if (forms.length === 0) return;
    const pod = requirePod(this.object, json);
    const variables = uniqueVariables([
      ...forms.flatMap((form) => variablesFrom(conditionalVariables(form, this.client(form.driver)))),
      ...forms.flatMap((form) => this.variables(form)),
    ]);
    const defaults = forms.flatMap((form) => this.driverDefaults(form));
    const isNode = forms.some(isForNode);
    for (const container of this.chosenContainers(pod)) {
      addVariables(this.object, container, variables);
      addDefaults(container, defaults);
      if (!this.authority) continue;
      const mount = this.mountAuthority(pod, container, this.authority);
      if (isNode) trustInNode(this.servers, { object: this.object, pod, container }, mount);
    }
    labelPods(json);
  }

  private variables(form: Form): Variable[] {
    const { url, variables: names, driver } = form;
    const settings = withOwnUrl(this.settings(driver), form, this.client(driver));
    if (url === undefined && !names) return variablesFrom(settings.variables);
    const named = namedVariables(names ?? {}, this.client(driver), settings);
    if (url === undefined) return named;
    const password = this.secretKey(settings.url!.isVerbatim ? LOGIN_KEYS.password : LOGIN_KEYS.urlPassword);
    return [...urlVariables(url, this.login.user, password, settings), ...named];
  }

  private driverDefaults({ url, variables, driver }: Form): Variable[] {
    const { besideUrl = {}, driverDefaults = {} } = this.settings(driver);
    return variablesFrom(url !== undefined && !variables ? besideUrl : driverDefaults);
  }

  private secretKey(key: string): SecretKey {
    return { secretName: this.copy ?? this.login.secretName, key };
  }

  private chosenContainers(pod: Pod): Container[] {
    const all = containersOf(pod).filter(({ name }) => name !== CA_BUNDLE);
    const names = [...new Set(this.options.containers)];
    return names.length === 0
      ? all
      : names.map(
          (name) =>
            all.find((container) => container.name === name) ??
            refuse(
              this.object,
              `it has no container '${name}'`,
              'the application would not get its connection settings',
              `In containers, write any of ${all.map((container) => `'${container.name}'`).join(', ')}`,
            ),
        );
  }

  /** Mounts only the certificate: the Secret also has the private key of the servers. */
  private mountAuthority(pod: Pod, container: Container, { secretName, key }: SecretKey): AuthorityMount {
    const name = this.authorityVolume();
    const { trustBundle } = this.servers;
    const items = [{ key: trustBundle ? (trustBundle.key ?? 'ca.crt') : key, path: 'ca.crt' }];
    const volume = trustBundle
      ? { name, configMap: { name: trustBundle.configMapName, items } }
      : { name, secret: { secretName, items } };
    const mount = { name, mountPath: this.authorityFolder(), readOnly: true };
    // A workload may have several logins to the same servers.
    pod.spec.volumes = replaceByName(pod.spec.volumes, volume);
    container.volumeMounts = replaceByName(container.volumeMounts, mount);
    return mount;
  }

  private authorityVolume(): string {
    const { name, metadata } = this.servers.workload;
    const { namespace } = metadata;
    return labelFrom(differ(namespace, this.object.metadata.namespace) ? `${name}-${namespace}` : name, 'authority');
  }

  private authorityFolder(): string {
    return `/etc/${this.authorityVolume()}`;
  }

  private requireService(port: number): void {
    const { service } = this.options;
    const { engine, request } = this.servers;
    const names = engine
      .clientServices(request)
      .filter((each) => each.port === port)
      .map(({ name }) => name);
    if (service === undefined || names.includes(service)) return;
    refuse(
      this.object,
      `service is '${service}'`,
      `the engine ${engine.applicationName} has no such Service at the port ${port}`,
      `Write one of ${names.join(', ')}`,
    );
  }

  private requireOptions(): void {
    const { object, options } = this;
    requireVariableNames(object, options);
    requireDriver(object, this.servers, options.driver);
    warnOfDriver(object, this.servers, options);
    if (options.secretName !== undefined) requireName(object, 'secretName', options.secretName, dnsSubdomain);
  }
}
