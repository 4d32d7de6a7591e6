import { Construct, IConstruct } from 'constructs';
import { Login } from './login';
import { DatabaseConnections } from '../connections/database-connections';
import { Login as ClientLogin, SecretKey } from '../model/contract/client';
import { slugOf } from '../model/names';
import { Access, PasswordOptions, RoleAttribute } from '../model/options/accounts-options';
import { ConnectionSecretOptions, ConnectOptions } from '../model/options/connect-options';
import { BoundSecret, Credentials } from '../model/options/credentials';
import { refuse } from '../validation/refuse';
import { requireWhole } from '../validation/require';

/** Each revoked version is a line in the ConfigMap. That is enough for a rotation each week, for 19 years. */
const MAX_VERSION = 1000;

/**
 * The servers that a role belongs to.
 *
 * @internal
 */
export interface RoleScope extends Construct {
  readonly setName: string;
  readonly connections: DatabaseConnections;
  readonly followsBucket: boolean;
  bind(credentials: Credentials, suffix: string, keys: ReadonlySet<string>): BoundSecret;
}

/** A role that applications log in with. `addDatabase`, `addRole` and `addReader` declare one. */
export class DatabaseRole extends Construct {
  /** @internal */
  public static _create(accounts: RoleScope, database: string, name: string, options: PasswordOptions): DatabaseRole {
    return new DatabaseRole(accounts, database, name, options);
  }

  /** The name of the role. */
  public readonly name: string;

  /** The database for which the role was declared. */
  public readonly databaseName: string;

  /** The name to log in with: the name of the role, and from `passwordVersion` 2 on `<name>_v<version>`. */
  public readonly user: string;

  /**
   * The Secret with the keys `username`, `password` and `password-urlencoded`. It is created in the cluster as soon as
   * the login works, so a pod that needs it waits for its database.
   */
  public readonly secretName: string;

  /**
   * The user's Secret with the password. Undefined if the password is generated.
   *
   * @internal
   */
  public readonly _source?: SecretKey;

  /**
   * The versions that can log in, the present one last.
   *
   * @internal
   */
  public readonly _logins: Login[];

  /**
   * The names of the versions that can no longer log in.
   *
   * @internal
   */
  public readonly _revoked: string[];

  /**
   * The access of the role, by the name of the database.
   *
   * @internal
   */
  public readonly _grants = new Map<string, Access>();

  /** @internal */
  public readonly _attributes = new Set<RoleAttribute>();

  /**
   * The options with which the role was declared, with their defaults.
   *
   * @internal
   */
  public readonly _password: Required<PasswordOptions>;

  private readonly accounts: RoleScope;

  private constructor(accounts: RoleScope, database: string, name: string, options: PasswordOptions) {
    super(accounts, `Role-${slugOf(name)}`);
    this.accounts = accounts;
    const { credentials = Credentials.generated(), passwordVersion: version = 1 } = options;
    const { oldestPasswordVersion: oldest = Math.max(1, version - 1) } = options;
    requireVersions(this, version, oldest);
    this._password = { credentials, passwordVersion: version, oldestPasswordVersion: oldest };
    const users = Array.from({ length: version }, (_, index) => (index === 0 ? name : `${name}_v${index + 1}`));
    const secretOf = (user: string): string => `${accounts.setName}-login-${slugOf(user)}`;
    this.name = name;
    this.databaseName = database;
    this.user = users[version - 1];
    this.secretName = secretOf(this.user);
    const { secretName, keys, isGenerated } = accounts.bind(credentials, `password-${slugOf(this.user)}`, PASSWORD);
    this._source = isGenerated ? undefined : { secretName, key: keys.password ?? 'password' };
    this._revoked = users.slice(0, oldest - 1);
    this._logins = users.slice(oldest - 1).map((user) => ({
      user,
      key: `login.${slugOf(user)}`,
      secretName: secretOf(user),
      source: user === this.user ? this._source : undefined,
    }));
  }

  /**
   * Connects a workload with this role. Its containers get the address, the user, the password and the CA
   * certificate, and its pods a rule in the NetworkPolicy.
   *
   * @param workload a workload of any release of cdk8s-plus, a `KubeDeployment`, a plain `ApiObject`, or an object of
   * an included file or chart
   * @param options a URL or the application's own variables, its driver, and its settings for TLS
   * @throws if the construct has no workload, or several
   */
  public connect(workload: IConstruct, options: ConnectOptions = {}): void {
    this.accounts.connections.connect(this._login(this.databaseName), workload, options);
  }

  /**
   * Declares a Secret for a chart or another program, with the keys `host`, `port`, `dbname`, `username`, `password`
   * and `uri`. It is written in the cluster once the login works, and keeps its name after a rotation.
   *
   * @param name the name of the Secret, in the namespace of the servers
   * @param options further keys, and the form of the URL
   * @throws if the engine has no URLs, or if the servers have a certificate and `caFile` is missing
   */
  public addConnectionSecret(name: string, options: ConnectionSecretOptions = {}): void {
    this.accounts.connections.addSecret(this._login(this.databaseName), name, options);
  }

  /** @internal */
  public _login(database: string): ClientLogin {
    const { user, secretName } = this;
    if (!this.accounts.followsBucket || this._source) return { database, user, secretName };
    return refuse(
      this,
      `the role '${this.name}' of a follower of a bucket has a generated password`,
      'until a takeover, its data have the password of the source, so no client could log in',
      'Give the role credentials: Credentials.fromSecretName(name) on both sides, with the same password. Or connect in the merge of the takeover',
    );
  }
}

const PASSWORD = new Set(['password']);

function requireVersions(where: Construct, version: number, oldest: number): void {
  requireWhole(where, 'passwordVersion', version, 1);
  requireWhole(where, 'oldestPasswordVersion', oldest, 1);
  if (version > MAX_VERSION) {
    refuse(where, `passwordVersion is ${version}`, `it counts rotations, up to ${MAX_VERSION}`, 'Raise it by one');
  }
  if (oldest <= version) return;
  refuse(
    where,
    `oldestPasswordVersion is ${oldest}, and passwordVersion is ${version}`,
    'nobody could log in',
    `Write at most ${version}`,
  );
}
