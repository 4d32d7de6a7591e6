import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { certificateLogin } from './certificate-login';
import { hostsOf, warnOfAdvertisedHosts } from './client-settings';
import { Connection, Route } from './connection';
import { ConnectionSecret } from './connection-secret';
import { Form } from './form';
import { Pooler } from './pooler';
import { PLAIN_SECRETS_ANNOTATION } from '../../manifest/annotations';
import { yieldToMigrationsOf } from '../migrations/backup-turns';
import { forEachDerived, registerDerived } from '../migrations/derived-jobs';
import { Migration } from '../migrations/migration';
import { MIGRATE } from '../migrations/migration-pod';
import { Migrations } from '../migrations/migrations';
import { MigrationRequest } from '../migrations/require-migration';
import { Login } from '../model/contract/client';
import { ACCOUNTS_ROLE, POOLER, taskLabels } from '../model/names';
import { ConnectionSecretOptions, ConnectOptions } from '../model/options/connect-options';
import { PoolerOptions } from '../model/options/pooler-options';
import { isFollowing, Servers } from '../model/servers';
import { AppIndex, RenderedWorkload } from '../render/app-index';
import { editRendered } from '../render/phases';
import { differ, podOf, secretNamesOf, workloadObject } from '../render/workloads';
import { refuse, warn } from '../validation/refuse';
import { ingressRule, labelAtSynthesis, podsRule } from '../pod-parts/peer';

/** The workloads that use one StatefulDatabase. They may come in any order, so they are resolved when rendered. */
export class DatabaseConnections {
  public readonly secrets: ConnectionSecret[] = [];
  private readonly connections: Connection[] = [];
  private readonly migrations = new Map<string, Migrations>();
  private pooler?: Pooler;
  private policy?: ApiObject;

  constructor(private readonly servers: Servers) {}

  /** Gives the pods of a workload the settings for a login, and lets them through the NetworkPolicy. */
  public connect(login: Login, workload: IConstruct, options: ConnectOptions = {}): void {
    const object = workloadObject(workload);
    const { egress } = this.servers.pods;
    const service = (): string | undefined =>
      options.service ?? (this.pooler && options.pooled !== false ? POOLER : undefined);
    egress?.allowClient(object, () => this.targets());
    this.add(login, object, options, { service, forms: () => [options] }).warnOfOptions();

    forEachDerived(object, (migration) => {
      const { job, migrations } = migration;
      if (migrations.servers === this.servers && migrations.database === login.database) return;
      const forms = (): Form[] => (migration.inherits(options) ? [options] : []);
      egress?.allowClient(job, () => this.targets());
      this.add(login, job, { ...options, containers: [MIGRATE] }, { service, forms });
    });
  }

  /** For the engines that have no roles. */
  public connectByCertificate(workload: IConstruct, options: ConnectOptions): void {
    this.connect(certificateLogin(this.servers, options), workload, options);
  }

  public addSecret(login: Login, name: string, options: ConnectionSecretOptions): void {
    const service = (): string | undefined => (this.pooler && options.pooled ? POOLER : undefined);
    const secret = new ConnectionSecret(this.servers, name, login, options, service);
    this.secrets.push(secret);
    this.addCertificateNames(hostsOf(secret.settings()));
    const plain = this.secrets.filter(({ isPlain }) => isPlain).map((each) => each.name);
    if (plain.length > 0) this.servers.workload.metadata.addAnnotation(PLAIN_SECRETS_ANNOTATION, plain.join('\n'));
  }

  /** @returns the Job */
  public addMigration(login: Login, options: MigrationRequest): ApiObject {
    if (isFollowing(this.servers.props)) {
      refuse(this.servers.scope, 'a follower has a migration', 'it takes no writes', 'Add the migration to its source');
    }
    const application = options.before?.at(0) ?? options.after?.at(0);
    const migrations =
      this.migrations.get(login.database) ??
      new Migrations(this.servers, login.database, application && workloadObject(application));
    this.migrations.set(login.database, migrations);
    const { url, driver, urlScheme, urlParameters, tls, withTls, withoutTls } = options;
    const own: Form = { url, driver, urlScheme, urlParameters, tls, withTls, withoutTls };
    const connect = (added: Migration): string => {
      const forms = (): Form[] => (options.sql ? [{ withTls: {} }] : this.formsOf(added, own));
      // Tools for migrations hold locks for a session, which a pooler does not keep.
      const route: Route = { service: () => undefined, forms, phase: 'complete' };
      const connection = this.add(login, added.job, { ...own, containers: [MIGRATE] }, route);
      // A driver that comes from a workload has had its warning there.
      if (driver !== undefined) connection.warnOfOptions();
      const { host, port } = connection.settings();
      return `${host}:${port}`;
    };
    const migration = new Migration(migrations, options, connect);
    yieldToMigrationsOf(this.servers, login.user);
    if (migration.isDerived) registerDerived(migration.workloads[0], migration);
    return migration.job;
  }

  /** @returns the Deployment */
  public addPooler(options: PoolerOptions): ApiObject {
    const { scope, engine, profile } = this.servers;
    if (!profile.clients.hasPooler) {
      const wrong = `the engine ${engine.applicationName} has no pooler`;
      refuse(scope, wrong, 'PgBouncer is for PostgreSQL', 'Leave addPooler out, and use the pool of the driver');
    }
    if (this.pooler) refuse(scope, 'there are two poolers', 'one serves all databases', 'Call addPooler once');
    this.pooler = new Pooler(this.servers, options);
    if (this.policy) this.pooler.closeLike(this.policy);
    const hosts = [...this.connections, ...this.secrets].map((each) => each.settings().host);
    this.addCertificateNames([`${this.servers.workload.name}-${POOLER}`, ...hosts]);
    return this.pooler.deployment;
  }

  /**
   * Adds the rules for all connected workloads to the NetworkPolicy of the servers. Those behind the pooler have one,
   * too: their old pods connect directly while the pooler is introduced.
   *
   * @param listed the clients for which the policy has rules already
   * @param isUnasked whether the program names no `clients`, so that the user may not know of the policy
   */
  public admitIn(policy: ApiObject, ports: readonly number[], listed: readonly IConstruct[], isUnasked: boolean): void {
    const { scope, workload, accounts } = this.servers;
    this.policy = policy;
    labelAtSynthesis(policy, () => this.usersOfSecrets());
    editRendered(policy, 'connect', ({ spec }) => {
      if (this.secrets.length > 0) AppIndex.of(scope).noteSynthesis(scope);
      const connected = this.connections.map(({ object }) => object);
      const found = [...connected, ...this.usersOfSecrets()];
      if (found.length === 0 && listed.length === 0 && isUnasked && !isFollowing(this.servers.props))
        this.warnOfLockout();
      const isListed = ({ node }: ApiObject): boolean =>
        listed.some((client) => client.node === node || client.node.defaultChild?.node === node);
      const own = [...(accounts.isClient ? [ACCOUNTS_ROLE] : []), ...(this.pooler ? [POOLER] : [])];
      const rules = [
        ...found.filter((each) => !isListed(each)).map((each) => ingressRule(each, ports)),
        ...own.map((role) => podsRule({ matchLabels: taskLabels(workload, role) }, undefined, ports)),
      ];
      spec.ingress.push(...new Map(rules.map((rule) => [JSON.stringify(rule), rule])).values());
    });
  }

  private add(login: Login, object: ApiObject, options: ConnectOptions, route: Route): Connection {
    const connection = new Connection(this.servers, login, object, options, route);
    this.connections.push(connection);
    const settings = connection.settings();
    this.addCertificateNames(hostsOf(settings));
    warnOfAdvertisedHosts(object, settings, this.servers);
    return connection;
  }

  /** A migration gets its own login under the names by which its workloads know the database. */
  private formsOf(migration: Migration, own: Form): Form[] {
    const { workloads, isDerived, migrations } = migration;
    const ofWorkloads = this.connections.filter(
      ({ object, login }) => workloads.includes(object) && login.database === migrations.database,
    );
    const inherited = ofWorkloads
      .filter(({ object, options }) => !isDerived || (object === workloads[0] && migration.inherits(options)))
      .map(({ options }): Form => options);
    const driver = own.driver ?? inherited.at(0)?.driver;
    const tls = own.tls ?? inherited.at(0)?.tls;
    const ofJob = { ...own, driver, tls };
    if (!isDerived) return own.url === undefined ? [ofJob, ...inherited] : [{ driver, tls }, ofJob];
    return inherited.length > 0 ? inherited : [{}];
  }

  /** The workloads of this app and namespace that name a connection Secret. */
  private usersOfSecrets(): ApiObject[] {
    if (this.secrets.length === 0) return [];
    const { scope, workload } = this.servers;
    const index = AppIndex.of(scope);
    const usersOfSecret = ({ name }: ConnectionSecret): RenderedWorkload[] =>
      index.workloadsWith(name).filter(({ json }) => secretNamesOf(podOf(json)).includes(name));
    const users = this.secrets.flatMap(usersOfSecret).map(({ object }) => object);
    return users.filter(({ metadata }) => !differ(metadata.namespace, workload.metadata.namespace));
  }

  /** The labels of the pods that clients connect to. */
  private targets(): { [key: string]: string }[] {
    const { workload } = this.servers;
    return this.pooler ? [workload.matchLabels, taskLabels(workload, POOLER)] : [workload.matchLabels];
  }

  private addCertificateNames(hosts: readonly string[]): void {
    const { certificateNames } = this.servers;
    for (const host of hosts) if (!certificateNames.includes(host)) certificateNames.push(host);
  }

  private warnOfLockout(): void {
    warn(
      this.servers.scope,
      'no pod of this app is connected, and clients is empty',
      'the NetworkPolicy locks the application out, unless another policy admits it',
      "Use connect, or select its pods: clients: [Pods.select(chart, 'Application', { labels: { app: 'shop' } })]",
    );
  }
}
