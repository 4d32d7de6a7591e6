import { Duration } from 'cdk8s';
import { MARIADB_NAMING, MYSQL_NAMING, mysqlSettings } from './databases';
import {
  Dialect,
  MARIADB_DIALECT,
  MARIADB_REPLICA,
  MYSQL_DIALECT,
  mysqlReplica,
  ReplicaDialect,
  verifyTask,
} from './dialects';
import type { MariadbOptions } from './mariadb-options';
import { asynchronousProfile } from './profile';
import {
  addMysqlExporter,
  backupScript,
  encryption,
  issuanceWith,
  LOCAL_USER,
  mysqlAccounts,
  probes,
  restoreScript,
  STORED_PROGRAMS,
  temporaryTables,
  warnOfUbi,
} from './protocol';
import { connectionReserve, findSetting, logBytes, logFileSize, redoLog } from './sizes';
import * as kplus from '../../kplus';
import { AccountSupport, Naming, UnmetNeed } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { EngineProfile } from '../../model/contract/engine-profile';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { PINNED, REPLICAS_FILE, script, SCRIPTS } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { backupTask } from '../../toolkit/dumps/backup-task';
import { clientPorts, officialImage } from '../../toolkit/images/official-image';
import { isAtLeast, requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume, credentialsOf } from '../../toolkit/logins/credentials';
import { CERTIFICATES, addServer } from '../../toolkit/server/server';
import { harmfulSettings } from '../../toolkit/server/needs';
import { userSettings } from '../../toolkit/server/user-variables';
import { plannedMemory } from '../../toolkit/sizing/sizes';
import { refuse } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { withLockTimeout } from './lock-timeout';
import { Issuance } from '../../model/contract/issuance';

const PORT = clientPorts('mysql').client;
const REPLICATION = { replication_user: 'replicator', log_table: 'mysql.cdk8s_stateful_logs' };
/** The primary listens at this port until it is open to clients. */
const CLOSED = { closed_port: 3307 };

/** In MiB. */
const DEFAULT_BUFFER_POOL = 128;

/** Clients in the pod read this file, because MYSQL_HOME names its folder. */
const CLIENT_CONFIGURATION = '[client]\nuser=root\nsocket=/run/mysqld/mysqld.sock\n';
const RETENTION = Duration.days(30);

interface Product {
  readonly naming: Naming;
  readonly since: readonly [number, number];
  readonly example: string;
  readonly admin: string;
  readonly dialect: Dialect;
  readonly replica: (version: string) => ReplicaDialect;
  /** The memory of a server without data, in MiB, that `plannedMemory` does not allow for. */
  readonly idleMemory: number;
  readonly settings: { readonly [name: string]: string };
  readonly purgeSettings?: { readonly [name: string]: string };
}

const PRODUCTS: { readonly [name in 'mariadb' | 'mysql']: Product } = {
  mariadb: {
    naming: MARIADB_NAMING,
    since: [10, 5],
    example: '11.8',
    admin: 'mariadb-admin',
    dialect: MARIADB_DIALECT,
    replica: () => MARIADB_REPLICA,
    idleMemory: 0,
    // The defaults of MySQL. MariaDB would log statements, and keep its logs forever.
    settings: { binlog_format: 'ROW', sync_binlog: '1', expire_logs_days: String(RETENTION.toDays()) },
    // From 11.4 on, MariaDB would keep all logs while it has no replica.
    purgeSettings: { loose_slave_connections_needed_for_purge: '0' },
  },
  mysql: {
    naming: MYSQL_NAMING,
    since: [5, 7],
    example: '9.7',
    admin: 'mysqladmin',
    dialect: MYSQL_DIALECT,
    replica: mysqlReplica,
    idleMemory: 448,
    // The X protocol would listen at port 33060, which no Service uses. MySQL 5.7 does not know the option.
    settings: { loose_mysqlx: 'OFF' },
  },
};

/**
 * MariaDB or MySQL with one primary, and replicas that read its binary log. See `asynchronous` in their options.
 *
 * The scripts log in with a password, so the servers can run as any user.
 */
export class AsynchronousMysql extends BuiltInEngine {
  public readonly applicationName: string;
  public readonly profile: EngineProfile;
  public readonly image: string;
  public readonly readinessModel = ReadinessModel.ORDINAL_0;
  /** If it is killed earlier, the server recovers at its next start. */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean;

  private readonly product: Product;
  private readonly options: MariadbOptions;

  constructor(name: keyof typeof PRODUCTS, options: MariadbOptions) {
    super();
    this.applicationName = name;
    this.profile = asynchronousProfile(name);
    this.product = PRODUCTS[name];
    this.options = options;
    this.image = `${name}:${options.version}`;
    // Before 8.0.16, MySQL has no statement for that.
    this.reloadsCertificates = name === 'mariadb' || isAtLeast(options.version, [8, 1]) || options.version === '8.0';
    this.issuance = issuanceWith(options.configuration);
    this.securityContext = officialImage(name).securityContext;
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [
      { name: 'read-write', port: PORT, portName: 'mysql', onlyOrdinal0: true },
      { name: 'read-only', port: PORT, portName: 'mysql' },
    ];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { naming, since, example } = this.product;
    const { version } = this.options;
    requireRelease(workload, {
      engine: naming.engine,
      version,
      since,
      parts: 2,
      why: 'a tag that names no release moves to the next one, whose data the one before does not read',
      example,
    });
    // With metrics, a volume provides the folder of the socket.
    if (!request.metrics) warnOfUbi(workload, request);
    const { dataPath } = officialImage(this.applicationName);
    const { datadir = `${dataPath}/data`, ...settings } = this.settings(workload, request);
    const keys = request.replicas > 1 ? ['password', 'replication-password'] : ['password'];
    const credentials = credentialsOf(request);
    const { admin, dialect } = this.product;
    const { client } = dialect;
    const replica = this.product.replica(version);
    const alive = script('mysql/asynchronous-alive.sh', { admin });
    const ready = script('mysql/asynchronous-ready.sh', { admin, client, replica: replica.replica, pinned: PINNED });
    const hasReplicas = request.replicas > 1;
    const server = addServer(workload, request, {
      name: this.applicationName,
      command: ['bash', `${PINNED}/start.sh`],
      args: Object.entries(withLockTimeout(settings)).map(([name, value]) => option(name, value)),
      ports: { mysql: PORT },
      environment: {
        ...values({ DATABASE: workload.name, SERVICE: workload.serviceName, DATA: datadir, MYSQL_HOME: SCRIPTS }),
        ...(request.tls && this.reloadsCertificates && values({ CERTIFICATES })),
        PASSWORD: credentials.envValue('password'),
        ...(hasReplicas ? { REPLICATION_PASSWORD: credentials.envValue('replication-password') } : {}),
        ...(this.limitsLogs && values({ LOG_BYTES: String(logBytes(request)) })),
      },
      dataPath,
      scripts: {
        'start.sh': script('mysql/asynchronous-start.sh', { ...dialect, ...REPLICATION, local_user: LOCAL_USER }),
        'databases.sh': script('mysql/databases.sh'),
        ...(hasReplicas && replicationScripts(client, replica)),
      },
      files: { 'my.cnf': CLIENT_CONFIGURATION, ...(hasReplicas && { replicas: String(request.replicas) }) },
      filesPath: SCRIPTS,
      ...probes(alive, hasReplicas ? ready : script('mysql/asynchronous-ready-alone.sh', { admin })),
    });
    server.mount(ACCOUNTS, accountsVolume(workload, request, keys, ['replicas']), { readOnly: true });
  }

  public unmetNeeds(request: DatabaseRequest): UnmetNeed[] {
    const settings = Object.entries(this.options.configuration ?? {});
    return harmfulSettings(this.applicationName, request, settings);
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const { naming } = this.product;
    const reserved = new RegExp(`${naming.roles.reserved!.source}|^${REPLICATION.replication_user}$`);
    return mysqlAccounts(workload, request, {
      naming: { ...naming, roles: { ...naming.roles, reserved } },
      client: this.applicationName,
      service: 'read-write',
    });
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addMysqlExporter(workload, this.options.exporterImage);
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, backupScript(this.applicationName), 'read-only');
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, restoreScript(this.applicationName), 'read-write');
  }

  public verify(): DatabaseTask {
    return verifyTask(this.product.dialect, this.options.configuration);
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    return mysqlSettings(this.applicationName, client.host('read-write'), client);
  }

  private task(workload: StatefulWorkload, request: DatabaseRequest, text: string, service: string): DatabaseTask {
    const credentials = credentialsOf(request);
    return backupTask(workload, request, { script: text, service, password: credentials.envValue('password') });
  }

  private settings(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    const { configuration = {} } = this.options;
    const hasLog = configuration.skip_log_bin !== 'ON';
    if (!hasLog && request.replicas > 1) {
      refuse(
        workload,
        `there are ${request.replicas} servers, and skip_log_bin is set`,
        'the replicas read the binary log of the primary, and would never become ready',
        'Leave skip_log_bin out and deploy that first. Then add the replicas',
      );
    }
    const timeout = `${this.product.replica(this.options.version).replica.toLowerCase()}_net_timeout`;
    return {
      skip_name_resolve: 'ON',
      // By default, the logs are named after the host, which changes when a volume is restored under another name.
      ...(hasLog ? { log_bin: 'mysql-bin' } : {}),
      relay_log: 'mysql-relay-bin',
      ...this.product.settings,
      ...(this.limitsLogs && { ...logFileSize(request), ...this.product.purgeSettings }),
      ...redoLog(request, this.applicationName, configuration),
      ...connectionReserve(configuration),
      // Also limits an attempt to connect. With the default, a replica waits a minute for a deleted pod.
      ...(request.replicas > 1 ? { [timeout]: '10' } : {}),
      ...this.bufferPool(request),
      // MySQL 5.7 lacks the setting, and 8.0 overflows into memory-mapped files first.
      ...(this.applicationName === 'mysql' && isAtLeast(this.options.version, [8, 4]) ? temporaryTables(request) : {}),
      ...STORED_PROGRAMS,
      ...encryption(request),
      ...userSettings(workload, configuration),
    };
  }

  /** Users who set a retention may have readers of the log that rely on it. */
  private get limitsLogs(): boolean {
    const retention = findSetting(this.options.configuration, 'binlog_expire_logs_seconds', 'expire_logs_days');
    return retention === undefined;
  }

  /** Two thirds of the memory that an idle server leaves, if that is more than the default. */
  private bufferPool(request: DatabaseRequest): { [name: string]: string } {
    const size = Math.floor((((plannedMemory(request) ?? 0) - this.product.idleMemory) * 2) / 3);
    const isSet =
      findSetting(this.options.configuration, 'innodb_buffer_pool_size', 'innodb_dedicated_server') !== undefined;
    return size > DEFAULT_BUFFER_POOL && !isSet ? { innodb_buffer_pool_size: `${size}M` } : {};
  }
}

function replicationScripts(client: string, dialect: ReplicaDialect): { [name: string]: string } {
  const { dump, replica, change, source } = dialect;
  const common = { client, dump, replica, replicas_file: REPLICAS_FILE };
  return {
    'primary.sh': script('mysql/primary.sh', { ...common, ...CLOSED, change, source }),
    'replica.sh': script('mysql/replica.sh', { ...common, ...CLOSED, ...dialect, ...REPLICATION }),
    'take-over.sh': script('mysql/take-over.sh', common),
  };
}

/** Some options with `skip` take no value. */
const option = (name: string, value: string): string =>
  /^skip[-_]/.test(name) && value === 'ON' ? `--${name}` : `--${name}=${value}`;
