import { Duration } from 'cdk8s';
import {
  CLUSTER_PORT,
  KEEPER_PORT,
  logRetention,
  memberFiles,
  MEMBERS,
  METRICS_PORT,
  PLAIN_PORTS,
  portsOf,
  profilesOf,
  RAFT_PORT,
  serverFile,
  settingsFile,
  splitProfiles,
  usersFile,
} from './configuration';
import { clickhouseUsers, databasesFile } from './databases';
import { CLICKHOUSE_PROFILE } from './profile';
import { APPLIED_LIVE_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { ApplicationDatabase } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { searchExistingClaim } from '../../toolkit/bootstrap/existing-claim';
import { withRegistry } from '../../toolkit/images/default-image';
import { officialImage } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { credentialsOf } from '../../toolkit/logins/credentials';
import { configurationName } from '../../toolkit/server/configuration';
import { addServer, startupAttempts, voters } from '../../toolkit/server/server';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';

const IMAGE = officialImage('clickhouse/clickhouse-server');

/**
 * Options of `Engine.clickhouse`.
 *
 * @stability experimental
 */
export interface ClickhouseOptions {
  /** The tag of the official image, such as '26.8' or '26.8-alpine': 25.3 or later, with two numbers at least. */
  readonly version: string;

  /**
   * Databases for applications, each with a user that has all rights in it, and none elsewhere. They are created when
   * servers start, and never deleted. `database(name).connect(workload)` gives the login to an
   * application.
   *
   * @default - none: only `default` can log in
   */
  readonly databases?: ApplicationDatabase[];

  /**
   * Server settings by their full names, such as `{ 'merge_tree.parts_to_throw_insert': '600' }`. They override the
   * defaults of this library. An attribute has an `@`: `{ 'trace_log.@remove': '1' }`. A change restarts the servers
   * one by one. Settings of queries begin with `profiles.default.`, and need no restart.
   *
   * @default - the defaults of ClickHouse, but an insert is on the disk before it is acknowledged. From three servers
   * on, it also waits for a majority, unless `profiles.default.insert_quorum` is '0'. With a memory limit,
   * `max_server_memory_usage` is three quarters of it
   * @see https://clickhouse.com/docs/operations/server-configuration-parameters/settings
   */
  readonly configuration?: { [name: string]: string };
}

/**
 * ClickHouse with Keeper in its first three servers. See `Engine.clickhouse`.
 *
 * The user and the paths are the same as in the official images. Some of them have no shell, so files and variables
 * configure the server, and the entry point of the images is not used.
 *
 * @see https://github.com/ClickHouse/ClickHouse/tree/master/docker/server
 */
export class Clickhouse extends BuiltInEngine {
  public readonly applicationName = 'clickhouse';
  public readonly profile = CLICKHOUSE_PROFILE;
  public readonly image: string;
  public readonly databases: readonly ApplicationDatabase[];
  /** The server opens its ports when Keeper has a leader. */
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** The server finishes running writes and merges. */
  public readonly terminationGracePeriod = Duration.minutes(2);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;

  constructor(private readonly options: ClickhouseOptions) {
    super();
    this.databases = options.databases ?? [];
    this.image = `clickhouse/clickhouse-server:${options.version}`;
    const issuance = { isOptional: true, needsFullStop: true } as const;
    this.issuance = unlessOwnTls(
      Object.keys(options.configuration ?? {}),
      /^(openSSL|https_port|tcp_port_secure)\b/,
      issuance,
    );
  }

  public voters(request: DatabaseRequest): number {
    return voters(request);
  }

  public clientServices(request: DatabaseRequest): ClientService[] {
    const ports = portsOf(request);
    return (['client', 'http'] as const).map((name) =>
      request.generatedCertificate
        ? { name, port: PLAIN_PORTS[name], tlsPort: ports[name] }
        : { name, port: ports[name] },
    );
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'ClickHouse',
      version: this.options.version,
      since: [25, 3],
      parts: 2,
      why: 'a tag that names no release moves to the next one, and older ones are not maintained any more',
      example: '26.8',
    });
    const credentials = credentialsOf(request);
    process.emitWarning(
      `${workload.node.path}: Engine.clickhouse is experimental: its manifests have never run against a server. Try them before you rely on them.`,
      { type: 'ExperimentalWarning', code: 'CDK8S_STATEFUL_CLICKHOUSE' },
    );
    const ports = portsOf(request);
    const command = ['clickhouse-server', '--config-file=/etc/clickhouse-server/config.xml'];
    const data_folder = IMAGE.dataPath;
    const has_own_path = this.options.configuration?.path === undefined ? '' : 'yes';
    const start = script('clickhouse/start.sh', { data_folder, client_port: ports.client, has_own_path });
    if (!request.recorded && !this.image.includes('distroless')) {
      const search = script('clickhouse/search-volume.sh', { data_folder, has_own_path });
      searchExistingClaim(workload, { image: withRegistry(this.image), script: search });
    }
    const { profiles, server: configuration } = splitProfiles(this.options.configuration ?? {});
    const users = usersFile(profilesOf(workload, request, profiles), this.databases.length > 0);
    const server = addServer(workload, request, {
      name: 'clickhouse',
      command: request.recorded ? ['bash', '-c', start, 'start', ...command] : command,
      ports: {
        ...ports,
        ...(request.tls ? { cluster: CLUSTER_PORT } : {}),
        ...(request.generatedCertificate && { 'plain-client': PLAIN_PORTS.client, 'plain-http': PLAIN_PORTS.http }),
        keeper: KEEPER_PORT,
        raft: RAFT_PORT,
        metrics: METRICS_PORT,
      },
      environment: {
        // `clickhouse-client` reads this variable, too.
        CLICKHOUSE_PASSWORD: credentials.envValue('password'),
        INTERSERVER_PASSWORD: credentials.envValue('interserver-password'),
        KEEPER_IDENTITY: credentials.envValue('keeper-identity', { optional: true }),
        ...values({
          MEMBER: `${MEMBERS}/$(POD_NAME).xml`,
          // Without the watchdog process, the server itself receives the signal to stop.
          CLICKHOUSE_WATCHDOG_ENABLE: '0',
        }),
        ...clickhouseUsers(workload, this.databases),
      },
      dataPath: IMAGE.dataPath,
      // In the pod template, a new number of servers would restart every server.
      files: { ...memberFiles(workload, request), 'users.xml': users },
      filesPath: MEMBERS,
      startup: kplus.Probe.fromTcpSocket({ port: ports.client, failureThreshold: startupAttempts(10) }),
      liveness: kplus.Probe.fromTcpSocket({ port: ports.client, failureThreshold: 6 }),
      readiness: kplus.Probe.fromHttpGet('/ping', {
        port: ports.http,
        scheme: request.tls ? kplus.ConnectionScheme.HTTPS : undefined,
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
    });
    workload.metadata.addAnnotation(APPLIED_LIVE_ANNOTATION, `${configurationName(workload)}/users.xml`);
    const settings = workload.addConfigurationFiles('settings', {
      ...(this.databases.length > 0 ? { 'databases.xml': databasesFile(this.databases) } : {}),
      'server.xml': serverFile(workload, request),
      // Files are read in alphabetical order, so this one overrides the others.
      'settings.xml': settingsFile(workload, { ...logRetention(configuration), ...configuration }),
    });
    server.mount('/etc/clickhouse-server/config.d', settings, { readOnly: true });
  }

  /** Most clients speak HTTP. */
  public clientSettings(_workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('http');
    const port = (client.authority ? portsOf(request) : PLAIN_PORTS).http;
    return {
      host,
      port,
      variables: {
        CLICKHOUSE_HOST: host,
        CLICKHOUSE_PORT: String(port),
        CLICKHOUSE_DATABASE: client.database,
        CLICKHOUSE_USER: client.user,
        CLICKHOUSE_PASSWORD: client.password,
        CLICKHOUSE_CA_FILE: client.authority,
      },
      url: { scheme: client.authority ? 'https' : 'http', path: [''], parameters: { database: client.database } },
    };
  }

  /** The server exports metrics itself. */
  public addMetrics(_workload: StatefulWorkload, _request: DatabaseRequest): number {
    return METRICS_PORT;
  }
}
