import { ApiObject } from 'cdk8s';
import { ClientAuthority } from './client-authority';
import { clientSettingsOf, requireDriver, warnOfDriver } from './client-settings';
import { conditionalVariables, Form, isForNode, requireForm, withOwnUrl } from './form';
import { warnOfForm } from './form-warnings';
import { CA_BUNDLE, hasOwn, isTrusted, trust, warnOfOwn } from './trust';
import { verifiesServers } from './verification';
import { dnsSubdomain } from '../../admission/names';
import { PLAIN_CONNECTIONS_ANNOTATION } from '../../manifest/annotations';
import { unique } from '../../manifest/grouped';
import { Client, ClientSettings, Login, SecretKey } from '../model/contract/client';
import { LOGIN_KEYS, POOLER } from '../model/names';
import { ConnectOptions, Driver } from '../model/options/connect-options';
import { authorityForClients, Servers } from '../model/servers';
import { editRendered, Phase } from '../render/phases';
import { Container, containersOf, differ, Pod, requirePod, Variable } from '../render/workloads';
import {
  addDefaults,
  namedVariables,
  NODE_CA_VARIABLE,
  requireVariableNames,
  uniqueVariables,
  urlVariables,
  variablesFrom,
} from '../toolkit/logins/variables';
import { addVariables, chosenContainers, domainOf } from '../pod-parts/client-containers';
import { namedServices } from '../toolkit/base/built-in-engine';
import { refuse } from '../validation/refuse';
import { requireName } from '../validation/require';
import { labelPods } from '../pod-parts/peer';

/** The choices that are only known when the workload is rendered. */
export interface Route {
  /** The Service to use in place of the engine's. */
  readonly service: () => string | undefined;
  readonly forms: () => Form[];
  /** Default: `connect`. */
  readonly phase?: Phase;
}

/** The settings that one container gets in one form. */
interface Wiring {
  readonly form: Form;
  readonly client: Client;
  readonly settings: ClientSettings;
  /** The variables that get the path of the CA. */
  readonly caVariables: readonly string[];
}

const driverDefaults = ({ form: { url, variables }, settings }: Wiring): Variable[] =>
  variablesFrom((url !== undefined && !variables ? settings.besideUrl : settings.driverDefaults) ?? {});

const arePlain = (wirings: readonly Wiring[]): boolean => wirings.every(({ client }) => client.authority === undefined);

const OF_WORKLOAD = new WeakMap<ApiObject, readonly Connection[]>();

/** One workload that uses one login. It edits the workload whenever that is rendered. */
export class Connection {
  private readonly authority?: ClientAuthority;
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
    const { url } = options;
    this.copy = options.secretName ?? this.shareLogin();
    if (servers.request.tls) this.authority = new ClientAuthority(servers, login, object, this.copy);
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
    OF_WORKLOAD.set(object, [...(OF_WORKLOAD.get(object) ?? []), this]);
    editRendered(object, route.phase ?? 'connect', (json) => this.edit(json));
  }

  public settings(driver?: Driver): ClientSettings {
    return clientSettingsOf(this.servers, this.client({ driver }, !this.isTlsOptional));
  }

  public warnOfOptions(): void {
    const { object, options } = this;
    // Where TLS is optional, a form that lacks a setting for it gets a connection without it.
    warnOfForm(object, options, this.client(options, !this.isTlsOptional), this.settings(options.driver));
  }

  private get isTlsOptional(): boolean {
    return this.servers.accounts.issuance?.isOptional ?? false;
  }

  /** @returns the name of the copy, if the workload needs one */
  private shareLogin(): string | undefined {
    const { servers, login, object } = this;
    const { accounts, request, workload } = servers;
    const hasSecret = !login.isCertificate || request.tls !== undefined;
    if (!hasSecret || !differ(workload.metadata.namespace, object.metadata.namespace)) return undefined;
    const authority = () => (login.isCertificate ? undefined : authorityForClients(servers, accounts.hasPooler));
    return accounts.shareLogin(login.secretName, object, authority);
  }

  private client({ driver }: Form, usesTls: boolean): Client {
    const { workload } = this.servers;
    const domain = domainOf(workload.metadata.namespace, this.object);
    return {
      database: this.login.database,
      user: this.login.user,
      password: this.secretKey(LOGIN_KEYS.password),
      host: (service) => `${workload.name}-${this.route.service() ?? service}${domain}`,
      authority: usesTls && this.authority ? `${this.authority.folder}/ca.crt` : undefined,
      takesVariables: true,
      driver,
      service: this.options.service,
    };
  }

  private wiring(form: Form, usesTls: boolean): Wiring {
    const client = this.client(form, usesTls);
    const settings = clientSettingsOf(this.servers, client);
    const kind = form.variables ? 'names' : form.url === undefined ? 'variables' : 'url';
    const ofNode = client.authority !== undefined && isForNode(form) ? [NODE_CA_VARIABLE] : [];
    return { form, client, settings, caVariables: unique([...(settings.caVariables?.(kind) ?? []), ...ofNode]) };
  }

  private verifies(form: Form): boolean {
    const [plain, secure] = [false, true].map((usesTls) => this.wiring(form, usesTls).settings);
    return this.authority !== undefined && (!this.isTlsOptional || verifiesServers(form, plain, secure));
  }

  private chooseWiring(form: Form, container: Container): Wiring {
    const secure = this.wiring(form, true);
    if (!this.isTlsOptional) return secure;
    // The copy of another tool may lack the CA.
    const isInTheWay =
      this.options.secretName !== undefined || this.overridesOwn(secure, container) || this.disturbsOthers(secure);
    return (form.withTls !== undefined || !isInTheWay) && this.verifies(form) ? secure : this.wiring(form, false);
  }

  /** Whether TLS needs a variable to which the program has given another value. */
  private overridesOwn(secure: Wiring, container: Container): boolean {
    const { caVariables } = secure;
    const others = this.variables(secure).filter(({ name }) => !caVariables.includes(name));
    return (
      caVariables.some((name) => hasOwn(this.object, container, name)) ||
      others.some(({ name, value }) => container.env?.some((own) => own.name === name && own.value !== value))
    );
  }

  /** libpq applies its variables to each connection, also to that with another PostgreSQL. */
  private disturbsOthers({ form, settings }: Wiring): boolean {
    const isPlain = (other: Connection): boolean =>
      other.servers !== this.servers && other.settings().sslMode !== undefined && !other.verifies(other.options);
    const setsMode = settings.sslMode !== undefined && (form.url === undefined || form.variables !== undefined);
    return setsMode && OF_WORKLOAD.get(this.object)!.some(isPlain);
  }

  private edit(json: any): void {
    const forms = this.route.forms();
    if (forms.length === 0) return;
    const pod = requirePod(this.object, json);
    const candidates = containersOf(pod).filter(({ name }) => name !== CA_BUNDLE);
    for (const container of chosenContainers(this.object, candidates, this.options.containers)) {
      const wirings = forms.map((form) => this.chooseWiring(form, container));
      this.editContainer(pod, container, wirings);
      if (this.authority && arePlain(wirings)) this.notePlain(json);
    }
    labelPods(json);
  }

  private editContainer(pod: Pod, container: Container, wirings: readonly Wiring[]): void {
    const { servers, object } = this;
    const caVariables = unique(wirings.flatMap((wiring) => wiring.caVariables));
    const own = caVariables.filter((name) => hasOwn(object, container, name));
    const variables = uniqueVariables([
      ...wirings.flatMap(({ form, client }) => variablesFrom(conditionalVariables(form, client))),
      ...wirings.flatMap((wiring) => this.variables(wiring)),
    ]);
    // An earlier connection with TLS may have set these.
    const isShared = ({ name, value }: Variable): boolean =>
      isTrusted(container, name) ||
      (name === 'PGSSLMODE' && (container.env ?? []).some((each) => each.name === name && each.value === value));
    addVariables(
      object,
      container,
      variables.filter((each) => !isShared(each)),
    );
    addDefaults(container, wirings.flatMap(driverDefaults));
    if (caVariables.length === 0 && arePlain(wirings)) return;
    const mount = this.authority!.mountIn(pod, container, this.route.service() === POOLER);
    for (const name of caVariables) {
      if (own.includes(name)) warnOfOwn(servers, object, container, name);
      else trust(servers, pod, container, name, mount);
    }
  }

  private notePlain({ metadata }: any): void {
    const { name, metadata: ofServers } = this.servers.workload;
    const database = differ(ofServers.namespace, metadata.namespace) ? `${ofServers.namespace}/${name}` : name;
    const earlier: string[] = metadata.annotations?.[PLAIN_CONNECTIONS_ANNOTATION]?.split('\n') ?? [];
    metadata.annotations = {
      ...metadata.annotations,
      [PLAIN_CONNECTIONS_ANNOTATION]: unique([...earlier, database]).join('\n'),
    };
  }

  private variables({ form, client, settings: ofEngine }: Wiring): Variable[] {
    const { url, variables: names } = form;
    const settings = withOwnUrl(ofEngine, form, client);
    if (url === undefined && !names) return variablesFrom(settings.variables);
    const named = namedVariables(names ?? {}, client, settings);
    if (url === undefined) return named;
    const password = this.secretKey(settings.url!.isVerbatim ? LOGIN_KEYS.password : LOGIN_KEYS.urlPassword);
    return [...urlVariables(url, this.login.user, password, settings), ...named];
  }

  private secretKey(key: string): SecretKey {
    return { secretName: this.copy ?? this.login.secretName, key };
  }

  private requireService(port: number): void {
    const { service } = this.options;
    const { engine, request } = this.servers;
    this.servers.useService?.(service);
    const names = namedServices(engine, request)
      .filter((each) => each.port === port || each.tlsPort === port)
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
    if (options.tls === false && this.servers.request.tls && !this.isTlsOptional) {
      refuse(object, 'tls is false', `${this.servers.workload.name} refuses clients without TLS`, 'Leave tls out');
    }
    if (options.secretName !== undefined) requireName(object, 'secretName', options.secretName, dnsSubdomain);
  }
}
