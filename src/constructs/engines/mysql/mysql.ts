import { Duration } from 'cdk8s';
import { MYSQL_NAMING, mysqlSettings } from './databases';
import { MYSQL_DIALECT, verifyTask } from './dialects';
import { caches, smallBuffers, transactionLimit } from './group-memory';
import { MYSQL_PROFILE } from './profile';
import {
  addMysqlExporter,
  backupScript,
  encryption,
  issuanceWith,
  EXPORTER_ACCOUNT,
  mysqlAccounts,
  probes,
  restoreScript,
  STORED_PROGRAMS,
  temporaryTables,
} from './protocol';
import { connectionReserve, logBytes, logFileSize, redoLog } from './sizes';
import { HELPERS } from '../../../images/helpers';
import { LEAVING_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { AccountSupport, UnmetNeed } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { PINNED, REPLICAS_FILE, script, SCRIPTS } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { backupTask } from '../../toolkit/dumps/backup-task';
import { clientPorts, officialImage, requireSocketUser } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume, credentialsOf } from '../../toolkit/logins/credentials';
import { addServer, CERTIFICATES, identityOf } from '../../toolkit/server/server';
import { harmfulSettings } from '../../toolkit/server/needs';
import { userSettings } from '../../toolkit/server/user-variables';
import { refuse } from '../../validation/refuse';
import { SMALL, UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { withLockTimeout } from './lock-timeout';
import { Issuance } from '../../model/contract/issuance';
import { demandsTls } from '../../toolkit/tls/issuance';

/** The proxy, which forwards to the primary, has the default port of MySQL, because most clients need the primary. */
const PROXY_PORT = clientPorts('mysql').client;
const PORT = 3307;
const IMAGE = officialImage('mysql');

/** https://dev.mysql.com/doc/refman/8.4/en/group-replication-limitations.html */
const MAX_MEMBERS = 9;

const KEYS = ['password', 'replication-password'];
const RETENTION = 'binlog_expire_logs_seconds';

/** Forwards connections to the primary. member.sh sets its address. */
const PROXY_CONFIGURATION = `global
  stats socket ipv4@127.0.0.1:3308 level admin
  maxconn 4000
  hard-stop-after 5s
defaults
  mode tcp
  option tcpka
  timeout connect 3s
  retries 1
  timeout client 1d
  timeout server 1d
listen primary
  bind :::3306 v4v6
  server server 127.0.0.1:3307 disabled
`;

/** Options of `Engine.mysql`. */
export interface MysqlOptions {
  /** The tag of the official image, such as '9.7': 8.4 or later, and with `asynchronous` 5.7 or later. */
  readonly version: string;

  /**
   * Runs one primary, ordinal 0, and replicas that read its binary log, instead of a group. Any number of servers and
   * all kinds of tables work, from 5.7 on. There is no failover: writes stop while the primary is down, and replicas
   * may lack its last writes. Clients connect to the Service `<name>-read-write`, or read from any server at
   * `<name>-read-only`, both at port 3306. With replicas, the Secret also needs the key `replication-password`.
   *
   * With `replicas: 1`, this is a plain MySQL server: one container, without a proxy and without group replication.
   * Binary logs are kept for 30 days, and take at most a fifth of the storage. A group of one
   * server can change to this mode, if you also write `podManagementPolicy: PodManagementPolicy.PARALLEL`. Do not
   * change this option for any other database that exists.
   *
   * @default false
   */
  readonly asynchronous?: boolean;

  /**
   * Server settings, such as `{ max_connections: '500' }`. They override the defaults of this library. A change
   * restarts the servers one by one.
   *
   * @default - the defaults of MySQL, except those on the page of `Engine.mysql`. With a memory limit, the caches fit
   * into it. The binary logs of a group are kept for two days, and take at most a fifth of the storage, unless you set
   * `binlog_expire_logs_seconds`
   * @see https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The image of HAProxy, which forwards clients to the primary. It does not run with `asynchronous`.
   *
   * @default 'docker.io/library/haproxy:3.2'
   */
  readonly proxyImage?: string;

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'docker.io/prom/mysqld-exporter:v0.18.0'
   * @see https://github.com/prometheus/mysqld_exporter
   */
  readonly exporterImage?: string;
}

/**
 * MySQL with group replication. See `Engine.mysql`.
 *
 * The user and the paths are the same as in the official image.
 *
 * @see https://github.com/docker-library/mysql
 */
export class Mysql extends BuiltInEngine {
  public readonly applicationName = 'mysql';
  public readonly profile = MYSQL_PROFILE;
  public readonly image: string;
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** If it is killed earlier, the server recovers at its next start. */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: MysqlOptions) {
    super();
    this.image = `mysql:${options.version}`;
    this.issuance = issuanceWith(options.configuration);
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [
      { name: 'read-write', port: PROXY_PORT, portName: 'mysql' },
      { name: 'read-only', port: PORT, portName: 'mysql' },
    ];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireGroupRelease(workload, this.options.version);
    requireRelease(workload, {
      engine: 'MySQL',
      version: this.options.version,
      since: [8, 4],
      parts: 2,
      why: 'a tag that names no release moves to the next one, whose data the one before does not read',
      example: '9.7',
    });
    requireSocketUser(workload, request.image, 'mysql', 'mysql');
    requireGroupSize(workload, request);
    const credentials = credentialsOf(request);
    const sizes = asOptions({ ...smallBuffers(request), ...transactionLimit(request) });
    const server = addServer(workload, request, {
      name: 'mysql',
      command: ['bash', `${PINNED}/start.sh`],
      args: asOptions(withLockTimeout(this.settings(workload, request))),
      ports: { server: PORT },
      environment: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        ...values({ DATABASE: workload.name, SERVICE: workload.serviceName }),
        ...(request.tls ? values({ CERTIFICATES }) : {}),
        // Users who set a retention may have readers of the log that rely on it.
        ...(RETENTION in (this.options.configuration ?? {}) ? {} : values({ LOG_BYTES: String(logBytes(request)) })),
        PASSWORD: credentials.envValue('password'),
        REPLICATION_PASSWORD: credentials.envValue('replication-password'),
      },
      dataPath: IMAGE.dataPath,
      scripts: {
        'start.sh': script('mysql/start.sh', {
          exporter_account: EXPORTER_ACCOUNT,
          replicas_file: REPLICAS_FILE,
          sizes: sizes.join(' '),
        }),
        'member.sh': script('mysql/member.sh', { replicas_file: REPLICAS_FILE }),
        'databases.sh': script('mysql/databases.sh'),
      },
      files: { 'haproxy.cfg': PROXY_CONFIGURATION, 'replicas': String(request.replicas) },
      filesPath: SCRIPTS,
      ...probes('mysqladmin ping', script('mysql/ready.sh')),
      lifecycle: { preStop: kplus.Handler.fromCommand(['sh', '-c', script('mysql/leave.sh')]) },
    });
    server.mount(ACCOUNTS, accountsVolume(workload, request, KEYS, ['replicas']), { readOnly: true });
    // A server that shuts down leaves the group, whose majority shrinks with it.
    workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'any');
    const files = server.mounts.find(({ path }) => path === SCRIPTS)!;
    workload
      .addContainer({
        name: 'proxy',
        image: this.options.proxyImage ?? HELPERS.haproxy.image,
        command: ['haproxy', '-db', '-f', `${SCRIPTS}/haproxy.cfg`],
        ports: [{ number: PROXY_PORT, name: 'mysql' }],
        resources: SMALL,
        readiness: kplus.Probe.fromTcpSocket({ port: PROXY_PORT, periodSeconds: Duration.seconds(5) }),
        securityContext: UNPRIVILEGED,
      })
      .mount(SCRIPTS, files.volume, { readOnly: true });
  }

  public unmetNeeds(request: DatabaseRequest): UnmetNeed[] {
    const settings = Object.entries(this.options.configuration ?? {});
    return harmfulSettings(this.applicationName, request, settings, { hasFailover: true });
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const facts = { naming: MYSQL_NAMING, client: 'mysql', service: 'read-write' };
    return mysqlAccounts(workload, request, facts);
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    const members = '--collect.perf_schema.replication_group_members';
    return addMysqlExporter(workload, this.options.exporterImage, members);
  }

  /** Reads from a secondary, if there is one. */
  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const password = credentialsOf(request).envValue('password');
    const task = backupTask(workload, request, { script: backupScript('mysql'), service: 'read-only', password });
    // That Service does not have the default port of clients.
    return { ...task, environment: { ...task.environment, ...values({ MYSQL_TCP_PORT: String(PORT) }) } };
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const password = credentialsOf(request).envValue('password');
    return backupTask(workload, request, { script: restoreScript('mysql'), service: 'read-write', password });
  }

  public verify(): DatabaseTask {
    return verifyTask(MYSQL_DIALECT, this.options.configuration);
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    return mysqlSettings(this.applicationName, client.host('read-write'), client);
  }

  private settings(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    return {
      port: String(PORT),
      report_host: '$(POD_HOST)',
      skip_name_resolve: 'ON',
      gtid_mode: 'ON',
      enforce_gtid_consistency: 'ON',
      // The X protocol would listen at port 33060, which no Service uses.
      mysqlx: 'OFF',
      ...binaryLogs(request),
      ...redoLog(request, 'mysql', this.options.configuration),
      ...connectionReserve(this.options.configuration),
      ...group(workload),
      // A group takes no write to a table without a primary key.
      sql_generate_invisible_primary_key: 'ON',
      ...STORED_PROGRAMS,
      ...encryption(request),
      ...verification(request),
      ...caches(workload, request),
      ...temporaryTables(request),
      ...userSettings(workload, this.options.configuration),
    };
  }
}

/** With `loose_`, the server ignores settings of plugins that are not loaded yet, while it creates the data folder. */
const optional = (name: string): string =>
  /^(?:group_replication_|clone_|mysqlx)/.test(name) ? `loose_${name}` : name;

const asOptions = (settings: { readonly [name: string]: string }): string[] =>
  Object.entries(settings).map(([name, value]) => `--${optional(name)}=${value}`);

function requireGroupRelease(workload: StatefulWorkload, version: string): void {
  if (!/^(5\.7|8\.[0-3])\b/.test(version)) return;
  refuse(
    workload,
    `the MySQL version is '${version}'`,
    'a group needs 8.4 or later',
    "Write asynchronous: true, which runs this release without failover, or a version such as '9.7'",
  );
}

function requireGroupSize(workload: StatefulWorkload, { replicas }: DatabaseRequest): void {
  if (replicas <= MAX_MEMBERS) return;
  refuse(
    workload,
    `there are ${replicas} MySQL servers`,
    `a group has at most ${MAX_MEMBERS} members, and the other servers would never become ready`,
    `Write ${MAX_MEMBERS} replicas or fewer`,
  );
}

/**
 * By default, binary logs are kept for 30 days, whatever the volume holds. All members write the same log, so their
 * volumes would fill on the same day. A member that needs a deleted log copies another member instead.
 */
function binaryLogs(request: DatabaseRequest): { [name: string]: string } {
  return {
    [RETENTION]: String(Duration.days(2).toSeconds()),
    ...logFileSize(request),
  };
}

/**
 * Members connect to each other like clients: at the same port, with a password and encryption.
 * https://dev.mysql.com/doc/refman/8.4/en/group-replication-system-variables.html
 */
function group(workload: StatefulWorkload): { [name: string]: string } {
  return {
    group_replication_group_name: groupName(workload),
    group_replication_local_address: `$(POD_HOST):${PORT}`,
    group_replication_communication_stack: 'MYSQL',
    group_replication_ssl_mode: 'REQUIRED',
    group_replication_recovery_use_ssl: 'ON',
    // member.sh starts it.
    group_replication_start_on_boot: 'OFF',
    group_replication_autorejoin_tries: '0',
    group_replication_exit_state_action: 'READ_ONLY',
    // Expels a silent member after five seconds. With the default, a lost primary is replaced after about 22.
    group_replication_member_expel_timeout: '0',
    // A member that loses the majority leaves the group after 30 seconds, and member.sh joins it again.
    group_replication_unreachable_majority_timeout: '30',
  };
}

/** A UUID (RFC 9562, version 8). It is part of every transaction id, so it must never change. */
const groupName = (workload: StatefulWorkload): string =>
  identityOf(workload)
    .toString('hex')
    .replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-8$3-8$4-');

/** With the program's certificate, the members verify each other. An issued one has to reach a running group in a rollout. */
function verification(request: DatabaseRequest): { [name: string]: string } {
  if (!demandsTls(request)) return {};
  return {
    // Without the host name: OpenSSL rejects wildcards with few dots, such as `*.shop-headless`.
    group_replication_ssl_mode: 'VERIFY_CA',
    group_replication_recovery_ssl_ca: `${CERTIFICATES}/ca.crt`,
  };
}
