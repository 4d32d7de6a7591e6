import { Duration } from 'cdk8s';
import { Access } from '../../model/options/accounts-options';
import { HELPERS } from '../../../images/helpers';
import { RABBITMQ_NAMING } from './databases';
import { RABBITMQ_PROFILE } from './profile';
import * as kplus from '../../kplus';
import { AccountSupport } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { clientTask } from '../../toolkit/dumps/backup-task';
import { clientPorts, memberPorts, officialImage } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume, mountAccounts, credentialsOf } from '../../toolkit/logins/credentials';
import { checkSingleLines } from '../../toolkit/server/configuration';
import { addServer, CERTIFICATES, members } from '../../toolkit/server/server';
import { mebibytes, plannedMemory } from '../../toolkit/sizing/sizes';
import { authority } from '../../toolkit/tls/certificates';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { demandsTls, unlessOwnTls } from '../../toolkit/tls/issuance';
import { Driver } from '../../model/options/connect-options';

const IMAGE = officialImage('rabbitmq');
const { epmd: EPMD_PORT, distribution: DISTRIBUTION_PORT } = memberPorts('rabbitmq');
const PORT = clientPorts('rabbitmq').client;
const TLS_PORT = clientPorts('rabbitmq').tls;
const MANAGEMENT_PORT = clientPorts('rabbitmq').management;
const MANAGEMENT_TLS_PORT = 15671;
const METRICS_PORT = 15692;
/** A server without data announces that at this port. */
const EMPTY_PORT = 25670;
const SETTINGS = '/etc/rabbitmq-settings';
const MEMBERS = '/etc/rabbitmq-members';

/** Options of `Engine.rabbitmq`. */
export interface RabbitmqOptions {
  /**
   * The tag of the official image, such as '4.1' or '4.1.4-management': 4.0 or later. One with `alpine` needs another
   * `securityContext`.
   */
  readonly version: string;

  /**
   * Settings in `rabbitmq.conf`, such as `{ consumer_timeout: '3600000' }`. They override the defaults of this library.
   * A change restarts the servers one by one.
   *
   * @default - the defaults of RabbitMQ, but queues are replicated unless clients declare another type
   * @see https://www.rabbitmq.com/docs/configure
   */
  readonly configuration?: { [name: string]: string };

  /**
   * An image with `sh` and `curl`, for backups and restores.
   *
   * @default 'docker.io/curlimages/curl:8.23.0'
   */
  readonly backupImage?: string;
}

/**
 * A RabbitMQ cluster. See `Engine.rabbitmq`.
 *
 * The user and the paths are the same as in the official image with Ubuntu, not with Alpine.
 *
 * @see https://github.com/docker-library/rabbitmq
 */
export class Rabbitmq extends BuiltInEngine {
  public readonly applicationName = 'rabbitmq';
  public readonly profile = RABBITMQ_PROFILE;
  public readonly image: string;
  /** At its start, a server waits for the servers that ran when it stopped. */
  public readonly readinessModel = ReadinessModel.PEERS_OF_LAST_RUN;
  public readonly terminationGracePeriod = Duration.minutes(10);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: RabbitmqOptions) {
    super();
    this.image = `rabbitmq:${options.version}`;
    const own = /^(listeners\.ssl|ssl_options|management\.ssl)\b/;
    this.issuance = unlessOwnTls(Object.keys(options.configuration ?? {}), own, { isOptional: true });
  }

  public clientServices(request: DatabaseRequest): ClientService[] {
    const offered = (tlsPort: number) => (request.generatedCertificate ? { tlsPort } : {});
    return [
      { name: 'client', port: clientPort(request), portName: 'amqp', ...offered(TLS_PORT) },
      { name: 'management', port: MANAGEMENT_PORT, ...offered(MANAGEMENT_TLS_PORT) },
    ];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'RabbitMQ',
      version: this.options.version,
      since: [4, 0],
      why: 'before 4.0 queues of the kind that is the default there are not replicated',
      example: '4.1',
    });
    const credentials = credentialsOf(request);
    const ready = script('rabbitmq/ready.sh', { client_port: clientPort(request) });
    const server = addServer(workload, request, {
      name: 'rabbitmq',
      command: ['bash', `${SETTINGS}/start.sh`],
      ports: {
        amqp: clientPort(request),
        epmd: EPMD_PORT,
        distribution: DISTRIBUTION_PORT,
        empty: EMPTY_PORT,
        management: MANAGEMENT_PORT,
        metrics: METRICS_PORT,
        ...(request.generatedCertificate && { 'amqps': TLS_PORT, 'management-tls': MANAGEMENT_TLS_PORT }),
      },
      environment: {
        ...values({
          RABBITMQ_NODENAME: 'rabbit@$(POD_HOST)',
          RABBITMQ_USE_LONGNAME: 'true',
          RABBITMQ_CONFIG_FILE: `${SETTINGS}/rabbitmq.conf`,
          RABBITMQ_CONFIG_FILES: MEMBERS,
          RABBITMQ_ENABLED_PLUGINS_FILE: `${SETTINGS}/enabled_plugins`,
          // Log to the container, not to files.
          RABBITMQ_LOGS: '-',
          RABBITMQ_DEFAULT_USER: 'admin',
          ...(request.tls ? { CERTIFICATES, RABBITMQ_CONF_ENV_FILE: '/tmp/rabbitmq-env.conf' } : {}),
        }),
        RABBITMQ_DEFAULT_PASS: credentials.envValue('password'),
        RABBITMQ_ERLANG_COOKIE: credentials.envValue('erlang-cookie'),
      },
      dataPath: IMAGE.dataPath,
      // Servers read this only when they start without data. In the pod template, a new number of servers would restart
      // all.
      files: {
        'members.conf': members(
          workload,
          request,
          (host, ordinal) => `cluster_formation.classic_config.nodes.${ordinal + 1} = rabbit@${host}\n`,
        ).join(''),
      },
      filesPath: MEMBERS,
      readiness: kplus.Probe.fromCommand(['bash', '-c', ready], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
      lifecycle: { preStop: kplus.Handler.fromCommand(['sh', '-c', script('rabbitmq/stop.sh')]) },
    });
    const { configuration = {} } = this.options;
    checkSingleLines(workload, { name: 'rabbitmq.conf' }, configuration);
    const settings = workload.addConfigurationFiles('settings', {
      'start.sh': script('rabbitmq/start.sh', {
        client_port: PORT,
        tls_port: TLS_PORT,
        distribution_port: DISTRIBUTION_PORT,
        empty_port: EMPTY_PORT,
      }),
      'databases.sh': script('rabbitmq/databases.sh'),
      'rabbitmq.conf': lines({ ...defaults(request), ...diskLimits(request, configuration), ...configuration }),
      'enabled_plugins': '[rabbitmq_management,rabbitmq_prometheus].\n',
    });
    server.mount(SETTINGS, settings, { readOnly: true });
    server.mount(ACCOUNTS, accountsVolume(workload, request, []), { readOnly: true });
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const port = client.authority ? TLS_PORT : PORT;
    return {
      host,
      port,
      variables: {
        RABBITMQ_HOST: host,
        RABBITMQ_PORT: String(port),
        RABBITMQ_VHOST: client.database,
        RABBITMQ_USER: client.user,
        RABBITMQ_PASSWORD: client.password,
        RABBITMQ_CA_FILE: client.authority,
      },
      // https://www.rabbitmq.com/docs/uri-query-parameters
      url: {
        scheme: client.authority ? 'amqps' : 'amqp',
        path: [client.database],
        parameters: { cacertfile: client.authority },
      },
      verifiedBy: client.driver === Driver.NODE ? ['url'] : [],
    };
  }

  /** The server exports metrics itself. */
  public addMetrics(_workload: StatefulWorkload, _request: DatabaseRequest): number {
    return METRICS_PORT;
  }

  /** Only definitions: RabbitMQ cannot copy messages while it runs. */
  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, script('rabbitmq/backup.sh'), {});
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const variables = { SERVERS: request.replicas < 3 ? '1' : '3' };
    const task = this.task(workload, request, script('rabbitmq/restore.sh'), variables);
    return { ...task, mounts: [...task.mounts!, mountAccounts(workload, request)] };
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const check = clientTask(workload, request, script('rabbitmq/check.sh'), 'client');
    const environment = { ...check.environment, ...values({ PORT: String(PORT), TLS_PORT: String(TLS_PORT) }) };
    return { naming: RABBITMQ_NAMING, access: [Access.OWNER], check: { ...check, environment } };
  }

  private task(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    text: string,
    variables: { [name: string]: string },
  ): DatabaseTask {
    const host = `${workload.name}-management`;
    const plain = `http://${host}:${MANAGEMENT_PORT}`;
    const URL = request.tls ? `https://${host}:${managementTlsPort(request)}` : plain;
    return {
      image: this.options.backupImage ?? HELPERS.curl.image,
      command: ['sh', '-c', text],
      environment: {
        ...values({
          NAME: workload.name,
          URL,
          ...(request.generatedCertificate && { PLAIN_URL: plain }),
          ...variables,
        }),
        ...(request.tls ? values({ CURL_CA_BUNDLE: `${CERTIFICATES}/ca.crt` }) : {}),
        PASSWORD: credentialsOf(request).envValue('password'),
      },
      mounts: authority(workload, request, CERTIFICATES),
    };
  }
}

const clientPort = (request: DatabaseRequest): number => (demandsTls(request) ? TLS_PORT : PORT);

const managementTlsPort = (request: DatabaseRequest): number =>
  demandsTls(request) ? MANAGEMENT_PORT : MANAGEMENT_TLS_PORT;

function defaults(request: DatabaseRequest): { [name: string]: string } {
  const memory = plannedMemory(request);
  return {
    'cluster_formation.peer_discovery_backend': 'classic_config',
    // After the last retry, a server would form a cluster of its own.
    'cluster_formation.discovery_retry_limit': '1000000',
    'cluster_partition_handling': 'pause_minority',
    'default_queue_type': 'quorum',
    // Queues get a copy on new servers, and drop the copy on servers that were removed from the cluster.
    'quorum_queue.continuous_membership_reconciliation.enabled': 'true',
    'quorum_queue.continuous_membership_reconciliation.auto_remove': 'true',
    'quorum_queue.continuous_membership_reconciliation.target_group_size': '3',
    // Let `admin` log in from other pods.
    'loopback_users': 'none',
    ...(memory ? { total_memory_available_override_value: `${memory}MiB` } : {}),
    ...(request.tls ? encryption(request) : {}),
  };
}

/**
 * Blocks publishers while there is still room for the messages that are under way, and for copying the write-ahead log
 * into the files of the queues. With the default of 50 MB, the volumes of all servers fill to the last byte.
 *
 * @see https://www.rabbitmq.com/docs/production-checklist#resource-limits-disk-space
 */
function diskLimits(request: DatabaseRequest, own: { [name: string]: string }): { [name: string]: string } {
  const size = mebibytes(request.storage);
  // 2 GiB as with the cluster operator, but between a tenth and a third of the storage.
  const free = Math.floor(Math.min(Math.max(2048, size / 10), size / 3));
  // The default of the log is 512 MiB. It is also held in memory, of which a busy server needs four times as much:
  // https://www.rabbitmq.com/docs/quorum-queues#resource-use
  const room = Math.min(free, plannedMemory(request) ?? Infinity);
  const log = Math.min(512, Math.ceil(room / 4));
  return {
    // An absolute limit would override a relative one of the user.
    ...('disk_free_limit.relative' in own ? {} : { 'disk_free_limit.absolute': String(free * 2 ** 20) }),
    'raft.wal_max_size_bytes': String(log * 2 ** 20),
  };
}

/** https://www.rabbitmq.com/docs/ssl */
function encryption(request: DatabaseRequest): { [name: string]: string } {
  const files = (prefix: string) => ({
    [`${prefix}.cacertfile`]: `${CERTIFICATES}/ca.crt`,
    [`${prefix}.certfile`]: `${CERTIFICATES}/tls.crt`,
    [`${prefix}.keyfile`]: `${CERTIFICATES}/tls.key`,
  });
  return {
    ...(demandsTls(request) ? { 'listeners.tcp': 'none' } : { 'management.tcp.port': String(MANAGEMENT_PORT) }),
    'listeners.ssl.default': String(TLS_PORT),
    ...files('ssl_options'),
    'management.ssl.port': String(managementTlsPort(request)),
    ...files('management.ssl'),
  };
}

function lines(settings: { [name: string]: string }): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name} = ${value}\n`)
    .join('');
}
