import { ApiObject, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { asBuiltIn } from '../toolkit/base/built-in-engine';
import { showScriptsLast } from '../scripts/order';
import { AccountsDeployment } from './accounts-deployment';
import { DatabaseRole } from './database-role';
import { copiesSecretName, Declarations, DeclaredDatabase } from './declarations';
import {
  parseLocale,
  refuseAccounts,
  requireAttribute,
  requireExtension,
  requireLevel,
  requireOneDatabase,
  requirePublication,
  requireSoleUse,
} from './engine-features';
import { SharedLogins } from './shared-logins';
import { CREDENTIALS_ANNOTATION, DATABASES_ANNOTATION } from '../../manifest/annotations';
import { unique } from '../../manifest/grouped';
import { DatabaseConnections } from '../connections/database-connections';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { AccountSupport, SqlRunner } from '../model/contract/account-support';
import { SecretKey } from '../model/contract/client';
import { Issuance } from '../model/contract/issuance';
import { DatabaseRequest } from '../model/contract/request-and-tasks';
import { ACCOUNTS_ROLE, accountsName, issuedCertificateName, POOLER } from '../model/names';
import { Access, LogicalDatabaseOptions, PasswordOptions, RoleAttribute } from '../model/options/accounts-options';
import { BoundSecret, Credentials } from '../model/options/credentials';
import { isFollowing } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { DatabasePods } from '../pods/database-pods';
import { overrideEnvValue } from '../render/overrides';
import { metadataFor } from '../render/plain-object';
import { declaredDatabase, requireAccountName, userOf } from '../toolkit/logins/application-databases';
import { MIGRATOR_SUFFIX } from '../toolkit/logins/lock-timeout';
import { refuse, warn } from '../validation/refuse';
import { StatefulWorkload } from '../workload/stateful-workload';
import { requireSamePassword } from './same-password';

/** The passwords, databases and roles of a StatefulDatabase. The `AccountsDeployment` exists only where they need it. */
export class Accounts extends Construct implements Declarations {
  public readonly setName: string;
  public readonly databases: DeclaredDatabase[] = [];
  public readonly roles: DatabaseRole[] = [];
  public readonly credentials?: BoundSecret;
  public readonly credentialKeys = new Set<string>();
  public readonly issuance?: Issuance;
  public hasRestore = false;
  public readonly migrators = new Set<DatabaseRole>();
  public readonly currentJobs: ApiObject[] = [];
  public readonly sharedLogins = new SharedLogins();
  public hasPooler = false;
  public followedSecret?: string;
  public readonly followsBucket: boolean;
  /** The StatefulDatabase sets this before any role is declared. */
  public connections!: DatabaseConnections;

  private support?: AccountSupport;
  private request?: DatabaseRequest;
  private deployment?: AccountsDeployment;

  constructor(
    private readonly servers: Construct,
    private readonly workload: StatefulWorkload,
    private readonly props: StatefulDatabaseProps,
    private readonly pods: DatabasePods,
    private readonly certificateNames: readonly string[],
  ) {
    super(servers, 'Accounts');
    this.setName = workload.name;
    this.followsBucket = isFollowing(props) && props.follows!._backups !== undefined;
    const isIssued = props.tlsSecretName === issuedCertificateName(workload.name);
    if (isIssued) this.issuance = asBuiltIn(props.engine)?.issuance;
    this.credentials = props.credentials && this.bind(props.credentials, 'credentials', this.credentialKeys);
    workload._accountSources = () => this.sourcesOfServers();
  }

  /** Whether there is a Deployment. That can change until synthesis. */
  public get isDeployed(): boolean {
    return this.deployment !== undefined;
  }

  /** Whether that Deployment is a client of the servers, or becomes one with their first role. */
  public get isClient(): boolean {
    return this.databases.length > 0 || this.credentials?.isGenerated === true;
  }

  public get issuedNames(): string[] {
    const announced = asBuiltIn(this.props.engine)?.announcedNames?.(this.workload, this.request!) ?? [];
    // A pooler that is added later starts before a renewal could reach it.
    const pooler = profileOf(this.props.engine).clients.hasPooler ? [`${this.setName}-${POOLER}`] : [];
    return unique([...this.certificateNames, ...announced, ...pooler]);
  }

  /** Engines read their passwords with `envValue`, so that is where keys are noted, and get their other names. */
  public secretForEngine(): kplus.ISecret | undefined {
    if (!this.credentials) return undefined;
    const { secretName, keys } = this.credentials;
    const secret = kplus.Secret.fromSecretName(this, 'Credentials', secretName);
    overrideEnvValue(secret, (key, options) => {
      if (!options?.optional) this.credentialKeys.add(key);
      return kplus.EnvValue.fromSecretValue({ secret, key: keys[key] ?? key }, options);
    });
    return secret;
  }

  /** Call it after the engine has added its servers. */
  public start(request: DatabaseRequest): void {
    const { workload } = this;
    this.request = request;
    this.hasRestore = request.restore ?? false;
    const engine = asBuiltIn(this.props.engine);
    if (!engine?.stepToAccounts?.(request)) this.support = engine?.accountSupport?.(workload, request);
    if (this.credentials?.isGenerated || this.issuance) this.deploy();
    const secret = this.credentials?.secretName;
    if (secret && readsAtStart(workload, secret)) workload.metadata.addAnnotation(CREDENTIALS_ANNOTATION, secret);
    this.annotateDatabases();
  }

  /** Makes the Deployment write the Secret of the pooler. */
  public servePooler(): void {
    this.hasPooler = true;
  }

  /** See `AccountsDeployment`, which exists as soon as a program has a role to connect with. */
  public shareLogin(secretName: string, workload: ApiObject, authority: () => SecretKey | undefined): string {
    return this.deployment!.shareLogin(secretName, workload, authority);
  }

  /** Copies all passwords to the namespace of a follower, and returns the name of the copy. */
  public sharePasswords(secretName: string, follower: ApiObject): string {
    this.deploy();
    return this.shareLogin(secretName, follower, () => undefined);
  }

  public jobKeys(jobs: readonly ApiObject[]): { [key: string]: string } {
    return this.deployment!.jobKeys(jobs);
  }

  public bind(credentials: Credentials, suffix: string, keys: ReadonlySet<string>): BoundSecret {
    const metadata = metadataFor(this.workload, `${this.setName}-${suffix}`, this.props.labels);
    return credentials._bind(this, { name: metadata.name, metadata, keys });
  }

  public addDatabase(name: string, options: LogicalDatabaseOptions): DeclaredDatabase {
    const support = this.requireSupport();
    const { naming, hasPrefixes } = support;
    requireAccountName(this.servers, 'database', name, naming.engine, naming.databases);
    if (this.databases.some((each) => each.name === name)) {
      refuse(
        this.servers,
        `there are two databases '${name}'`,
        'both would be the same database',
        `Give one of them another name, or get the first one with database('${name}')`,
      );
    }
    const locale = options.locale === undefined ? undefined : parseLocale(this.servers, support, options.locale);
    const publications = [...new Set(options.publications)];
    for (const publication of publications) requirePublication(this.servers, support, publication);
    const owner = this.ownerFor(name, options);
    const isWholeServer = options.wholeServer ?? hasPrefixes;
    const database: DeclaredDatabase = { name, owner, extensions: new Map(), locale, publications, isWholeServer };
    this.grant(owner, name, Access.OWNER);
    this.addAttributes(owner, options.attributes);
    for (const extension of options.extensions ?? []) this.addExtension(database, extension);
    this.databases.push(database);
    requireSoleUse(this.servers, support, this.databases);
    this.annotateDatabases();
    this.deploy();
    return database;
  }

  public database(name: string): DeclaredDatabase {
    const found = this.databases.find((each) => each.name === name);
    if (found) return found;
    if (!this.support) return this.addDatabaseOfStart(name);
    const names = this.databases.map((each) => each.name);
    return refuse(
      this.servers,
      `no database '${name}' is declared`,
      'the application would have nothing to connect to',
      `${names.length > 0 ? `Write one of ${names.join(', ')}, or declare` : 'Declare'} it first, with addDatabase`,
    );
  }

  public addRole(database: string, name: string, options: PasswordOptions): DatabaseRole {
    const { naming } = this.requireSupport();
    const requireFree = (user: string): void => {
      requireAccountName(this.servers, 'role', user, naming.engine, naming.roles);
      if (!this.roles.some((each) => usersOf(each).includes(user))) return;
      refuse(
        this.servers,
        `the role '${user}' is declared twice`,
        'a role has one password, in all databases of these servers',
        'Write another name, or give the first role access to this database with grant',
      );
    };
    requireFree(name);
    const role = DatabaseRole._create(this, database, name, options);
    usersOf(role).slice(1).forEach(requireFree);
    this.roles.push(role);
    return role;
  }

  public grant(role: DatabaseRole, database: string, access: Access): void {
    requireOneDatabase(this.servers, this.requireSupport(), role, database);
    role._grants.set(database, access);
  }

  public requireAccess(access: Access): void {
    requireLevel(this.servers, this.requireSupport(), access);
  }

  public get limitsLockWaits(): boolean {
    return this.support?.knowsMigratorsBy === 'declaration';
  }

  /** Warns if the servers cannot tell that the role is a migration's. The Job of SQL files sets its timeout itself. */
  public warnOfUnknownMigrator(name: string): void {
    if (this.support?.knowsMigratorsBy !== 'name') return;
    if (name.endsWith(MIGRATOR_SUFFIX)) return;
    warn(
      this.servers,
      `a migration logs in as '${name}'`,
      `only a user whose name ends with ${MIGRATOR_SUFFIX} gives up a wait for a lock, so this migration can block the application`,
      `Write user: '${name}${MIGRATOR_SUFFIX}', or leave user out`,
    );
  }

  public sqlRunner(): SqlRunner {
    return (
      this.support?.sqlRunner ??
      refuse(
        this.servers,
        `the engine ${this.props.engine.applicationName} cannot run SQL files`,
        'that is only for PostgreSQL, MySQL and MariaDB',
        "Write addMigration({ image, command }) with the engine's own client",
      )
    );
  }

  public addExtension({ extensions }: DeclaredDatabase, name: string, version = extensions.get(name)): void {
    requireExtension(this.servers, this.requireSupport(), name, version);
    extensions.set(name, version);
  }

  public addAttributes(role: DatabaseRole, attributes: readonly RoleAttribute[] = []): void {
    for (const attribute of attributes) {
      requireAttribute(this.servers, this.requireSupport(), attribute);
      role._attributes.add(attribute);
    }
  }

  /**
   * For an engine that creates its `databases` when servers start. The Deployment then only writes the Secrets for
   * `connect`, so a program that does not ask for such a database has none.
   */
  private addDatabaseOfStart(name: string): DeclaredDatabase {
    const entries = asBuiltIn(this.props.engine)?.databases ?? this.refuse();
    const entry = declaredDatabase(this.workload, entries, name);
    const user = userOf(entry);
    const credentials = Credentials.fromSecretName(entry.credentialsSecretName);
    const owner = this.role(user) ?? DatabaseRole._create(this, name, user, { credentials });
    if (!this.roles.includes(owner)) this.roles.push(owner);
    const database: DeclaredDatabase = { name, owner, extensions: new Map() };
    this.databases.push(database);
    this.deploy();
    return database;
  }

  /** The role of this name, if there is one and the options say nothing of its password. Otherwise a new role. */
  private ownerFor(database: string, options: LogicalDatabaseOptions): DatabaseRole {
    const { user = database } = options;
    const owner = this.role(user);
    if (owner === undefined) return this.addRole(database, user, options);
    requireSamePassword(this.servers, owner, database, options);
    return owner;
  }

  private role(name: string): DatabaseRole | undefined {
    return this.roles.find((each) => each.name === name);
  }

  private requireSupport(): AccountSupport {
    return this.support ?? this.refuse();
  }

  private refuse(): never {
    return refuseAccounts(this.servers, this.props.engine, this.request!);
  }

  private annotateDatabases(): void {
    const ofEngine = asBuiltIn(this.props.engine)?.databases ?? [];
    if (ofEngine.length + this.databases.length === 0) return;
    const produce = (): string => {
      const names = new Set([...ofEngine, ...this.databases].map(({ name }) => name));
      return [...names].sort().join('\n');
    };
    this.workload.metadata.addAnnotation(DATABASES_ANNOTATION, Lazy.any({ produce }));
  }

  private deploy(): void {
    if (!this.deployment) {
      this.deployment = new AccountsDeployment(this, this.workload, this.props, this.request!.image);
      this.pods.add(ApiObject.of(this.deployment), { role: ACCOUNTS_ROLE, destination: 'api-server' });
      showScriptsLast(this.deployment.configMap);
    }
    if (this.databases.length > 0) this.deployment.checkLogins(this.support);
  }

  private sourcesOfServers(): kplus.k8s.VolumeProjection[] {
    // Both are optional, so that the first declaration does not change the pod template.
    return [
      { configMap: { name: accountsName(this.setName), optional: true } },
      { secret: { name: copiesSecretName(this), optional: true } },
    ];
  }
}

const readsAtStart = ({ initContainers, containers }: StatefulWorkload, secret: string): boolean =>
  [...initContainers, ...containers]
    .flatMap(({ env }) => Object.values(env.variables))
    .some(({ valueFrom }) => valueFrom?.secretKeyRef?.name === secret);

const usersOf = (role: DatabaseRole): string[] => [...role._revoked, ...role._logins.map(({ user }) => user)];
