import { ApiObject } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { Accounts } from './accounts';
import { DatabaseRole } from './database-role';
import { DeclaredDatabase } from './declarations';
import { MigrationRequest } from '../migrations/require-migration';
import { slugOf } from '../model/names';
import { Access, DatabaseRoleOptions, PasswordOptions } from '../model/options/accounts-options';
import { ConnectionSecretOptions, ConnectOptions } from '../model/options/connect-options';
import { MigrateOptions, MigrationOptions, SqlMigrationOptions } from '../model/options/migration-options';
import { MIGRATOR_SUFFIX } from '../toolkit/logins/lock-timeout';
import { refuse } from '../validation/refuse';

/**
 * A database within the servers of a StatefulDatabase, with the role that owns it. `addDatabase` declares one.
 *
 * The running servers apply all declarations. If you remove one, its database, role, extension or publication stays.
 */
export class LogicalDatabase extends Construct {
  /** @internal */
  public static _of(accounts: Accounts, declared: DeclaredDatabase): LogicalDatabase {
    const id = `Database-${slugOf(declared.name)}`;
    return (
      (accounts.node.tryFindChild(id) as LogicalDatabase | undefined) ?? new LogicalDatabase(accounts, id, declared)
    );
  }

  /** The name of the database. */
  public readonly name: string;

  /** The role that owns the database. */
  public readonly owner: DatabaseRole;

  private readonly accounts: Accounts;
  private readonly migrators = new Map<string, DatabaseRole>();
  private readonly declared: DeclaredDatabase;

  private constructor(accounts: Accounts, id: string, declared: DeclaredDatabase) {
    super(accounts, id);
    this.accounts = accounts;
    this.declared = declared;
    this.name = declared.name;
    this.owner = declared.owner;
  }

  /**
   * Connects a workload as the owner. Its containers get the address, the user, the password and the CA
   * certificate, and its pods a rule in the NetworkPolicy.
   *
   * @param workload a workload of any release of cdk8s-plus, a `KubeDeployment`, a plain `ApiObject`, or an object of
   * an included file or chart
   * @param options a URL or the application's own variables, its driver, and its settings for TLS
   * @throws if the construct has no workload, or several
   */
  public connect(workload: IConstruct, options: ConnectOptions = {}): void {
    this.accounts.connections.connect(this.owner._login(this.name), workload, options);
  }

  /**
   * Declares a Secret for a chart or another program, with the keys `host`, `port`, `dbname`, `username`, `password`
   * and `uri` of the owner. It is written in the cluster once the login works, and keeps its name after a rotation.
   *
   * @param name the name of the Secret, in the namespace of the servers
   * @param options further keys, and the form of the URL
   * @throws if the engine has no URLs, or if the servers have a certificate and `caFile` is missing
   */
  public addConnectionSecret(name: string, options: ConnectionSecretOptions = {}): void {
    this.accounts.connections.addSecret(this.owner._login(this.name), name, options);
  }

  /**
   * Adds a Job that runs once for each image of a workload, with its variables, volumes and other databases. It logs in
   * with a role of its own that has the privileges of the owner.
   *
   * @param workload the application. Its new pods wait for the migration, unless that runs `afterRollout`
   * @param options the command of the migration
   * @returns the Job, for JSON patches. In the manifest, its name ends with a checksum of its pod
   */
  public migrate(workload: IConstruct, options: MigrateOptions): ApiObject {
    const { afterRollout, otherWorkloads = [], ...request } = options;
    const workloads = [workload, ...otherWorkloads];
    return this.addJob(afterRollout ? { ...request, after: workloads } : { ...request, before: workloads });
  }

  /**
   * Adds a migration Job, as `migrate` does, for a tool that has an image of its own.
   *
   * @param options the program, and the workloads whose new pods wait for it
   * @returns the Job, for JSON patches. In the manifest, its name ends with a checksum of its pod
   */
  public addMigration(options: MigrationOptions): ApiObject {
    // In a program without types, the image may be missing.
    return this.addJob({ ...options, image: options.image ?? '' });
  }

  /**
   * Adds a migration Job that runs SQL files, such as a seed. It needs no image of yours. The database
   * records each file, and runs it only once. The Job fails for a file that has changed since.
   *
   * @param options the files, and the workloads whose new pods wait for them
   * @returns the Job, for JSON patches. In the manifest, its name ends with a checksum of its pod
   * @throws unless the engine is PostgreSQL, MySQL or MariaDB, or if the files are too large
   */
  public addSqlMigration(options: SqlMigrationOptions): ApiObject {
    const { files = {}, before, after, user } = options;
    return this.addJob({ before, after, user, sql: { files, runner: this.accounts.sqlRunner() } });
  }

  /**
   * Declares an extension of PostgreSQL. The image of the servers must have it.
   *
   * @param name such as `vector`
   * @throws if the engine has no extensions
   */
  public addExtension(name: string): void {
    this.accounts.addExtension(this.declared, name);
  }

  /**
   * Declares an extension of PostgreSQL with a version. The servers update an earlier one, and leave a later one.
   *
   * @param name such as `vector`
   * @param version such as `0.8.1`. The image of the servers must have it
   * @throws if the engine has no extensions
   */
  public updateExtension(name: string, version: string): void {
    this.accounts.addExtension(this.declared, name, version);
  }

  /**
   * Declares a further role.
   *
   * @param name the name of the role, which is the same in all databases of these servers
   * @param options its privileges in this database, and its password
   * @throws if the name is taken, or if the engine does not allow it
   */
  public addRole(name: string, options: DatabaseRoleOptions): DatabaseRole {
    this.accounts.requireAccess(options.access);
    const role = this.accounts.addRole(this.name, name, options);
    this.accounts.addAttributes(role, options.attributes);
    this.grant(role, options.access);
    return role;
  }

  /**
   * Declares a role that can read all data of this database, and change none. Not for RabbitMQ, NATS, Kafka and Redis
   * 6.2.
   *
   * @param name the name of the role
   * @param options its password
   */
  public addReader(name: string, options: PasswordOptions = {}): DatabaseRole {
    return this.addRole(name, { ...options, access: Access.READ_ONLY });
  }

  /**
   * Gives a role of another database access to this one.
   *
   * @param role a role of the same servers
   * @param access what it may do here
   * @throws if the role has other access to this database already
   */
  public grant(role: DatabaseRole, access: Access): void {
    this.accounts.requireAccess(access);
    if (!this.accounts.roles.includes(role)) {
      refuse(
        this,
        `the role '${role.name}' belongs to other servers`,
        'these servers do not have it',
        'Declare a role here, with addRole',
      );
    }
    const present = role._grants.get(this.name) ?? access;
    if (present !== access) {
      refuse(
        this,
        `the role '${role.name}' gets the access ${access} to '${this.name}', and has ${present}`,
        'a role has one level of access to a database',
        'Remove one of the two',
      );
    }
    this.accounts.grant(role, this.name, access);
  }

  private addJob(request: MigrationRequest): ApiObject {
    const { user: name = this.name + MIGRATOR_SUFFIX } = request;
    const role = this.migrators.get(name) ?? this.addRole(name, { access: Access.OWNER });
    this.migrators.set(name, role);
    this.accounts.migrators.add(role);
    if (!request.sql) this.accounts.warnOfUnknownMigrator(name);
    const { user, secretName } = role;
    return this.accounts.connections.addMigration({ database: this.name, user, secretName }, request);
  }
}
