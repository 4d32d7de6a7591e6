import { ApiObject } from 'cdk8s';
import { ClientSettings, Login } from './login';
import { labelFrom, shortHash } from './names';
import { ConnectOptions } from './options';
import { certificateFile, Servers } from './servers';
import { addVariables, driverVariables, urlVariables } from './variables';
import { Container, containersOf, differ, Pod, podSelectorOf, requirePod, Variable } from './workloads';
import { dnsSubdomain } from '../../admission/names';
import { SecretKey } from '../accounts/login';
import { LOGIN_KEYS } from '../accounts/names';
import { SharedEngine } from '../engines/shared/shared-engine';
import { editRendered } from '../overrides';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';

/** For pods without labels, which a NetworkPolicy could not select. */
const CLIENT_LABEL = 'cdk8s-stateful/client';

/** The choices that are only known when the workload is rendered. */
export interface Route {
  /** The Service to use in place of the engine's. */
  readonly service: () => string | undefined;
  /** The names of variables for URLs. `undefined` stands for the variables of the engine. */
  readonly forms: () => (string | undefined)[];
}

/** One workload that uses one login. It edits the workload whenever that is rendered. */
export class Connection {
  private readonly authority?: SecretKey;

  /** @throws if the pods could not read the Secrets, or if the engine has no URLs */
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
    this.authority = authority && (secretName ? { secretName, key: 'ca.crt' } : authority);
    const { url: parts, port } = this.settings();
    this.requireService(port);
    if (url !== undefined && !parts) {
      refuse(
        object,
        `${servers.engine.applicationName} has no URL with a password`,
        `its drivers could not read ${url}`,
        'Leave url out: the workload then gets a variable for each setting',
      );
    }
    editRendered(object, (json) => this.edit(json));
  }

  public settings(): ClientSettings {
    const { engine, workload, request } = this.servers;
    if (!(engine instanceof SharedEngine)) {
      refuse(
        this.servers.scope,
        `the engine ${engine.applicationName} cannot declare databases for applications`,
        'the database would not exist',
        'Use clientHost for the address, and a Secret of your own',
      );
    }
    // Without a namespace of its own, the workload may be applied to any. The long name resolves in all.
    const { namespace } = workload.metadata;
    const domain = namespace === undefined || namespace === this.object.metadata.namespace ? '' : `.${namespace}.svc`;
    return engine.clientSettings(workload, request, {
      database: this.login.database,
      user: this.login.user,
      password: this.secretKey(LOGIN_KEYS.password),
      host: (service) => `${workload.name}-${this.route.service() ?? service}${domain}`,
      authority: this.authority && `${this.authorityFolder()}/ca.crt`,
    });
  }

  private edit(json: any): void {
    const pod = requirePod(this.object, json);
    const containers = this.chosenContainers(pod);
    for (const container of containers) addVariables(this.object, container, this.variables());
    if (this.authority) this.mountAuthority(pod, containers, this.authority);
    if (!podSelectorOf(json)) {
      pod.metadata = { ...pod.metadata, labels: { [CLIENT_LABEL]: shortHash([json.kind, json.metadata.name]) } };
    }
  }

  private variables(): Variable[] {
    const settings = this.settings();
    return this.route
      .forms()
      .flatMap((url) =>
        url === undefined
          ? driverVariables(settings)
          : urlVariables(url, this.login.user, this.secretKey(LOGIN_KEYS.urlPassword), settings),
      );
  }

  private secretKey(key: string): SecretKey {
    return { secretName: this.options.secretName ?? this.login.secretName, key };
  }

  private chosenContainers(pod: Pod): Container[] {
    const all = containersOf(pod);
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
  private mountAuthority(pod: Pod, containers: readonly Container[], { secretName, key }: SecretKey): void {
    const name = this.authorityVolume();
    const volume = { name, secret: { secretName, items: [{ key, path: 'ca.crt' }] } };
    const mount = { name, mountPath: this.authorityFolder(), readOnly: true };
    // A workload may have several logins to the same servers.
    const replacing = <T extends { name: string }>(list: T[] = [], entry: T): T[] => [
      ...list.filter((each) => each.name !== name),
      entry,
    ];
    pod.spec.volumes = replacing(pod.spec.volumes, volume);
    for (const container of containers) container.volumeMounts = replacing(container.volumeMounts, mount);
  }

  private authorityVolume(): string {
    const {
      name,
      metadata: { namespace },
    } = this.servers.workload;
    return labelFrom(differ(namespace, this.object.metadata.namespace) ? `${name}-${namespace}` : name, 'authority');
  }

  private authorityFolder(): string {
    return `/etc/${this.authorityVolume()}`;
  }

  private requireService(port: number): void {
    const {
      options: { service },
      servers: { engine, request },
    } = this;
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
    const {
      object,
      login,
      options: { url, secretName },
      servers: {
        workload,
        request: { tls },
      },
    } = this;
    if (url !== undefined && !/^[A-Za-z_][\w.-]*$/.test(url)) {
      refuse(
        object,
        `url is '${url}'`,
        'it is the name of the variable that gets the URL',
        "Write a name of letters, digits and underscores, such as url: 'DATABASE_URL'",
      );
    }
    if (secretName !== undefined) {
      requireName(object, 'secretName', secretName, dnsSubdomain);
    } else if (differ(workload.metadata.namespace, object.metadata.namespace)) {
      refuse(
        object,
        `it is in the namespace '${object.metadata.namespace}', and the Secret '${login.secretName}' in ` +
          `'${workload.metadata.namespace}'`,
        'pods can only read the Secrets of their own namespace',
        `Move it there, or copy the Secret${tls ? ", with the servers' ca.crt," : ''} to its namespace and write ` +
          'connect(workload, { secretName })',
      );
    }
  }
}
