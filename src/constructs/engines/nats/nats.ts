import { Duration } from 'cdk8s';
import { IConstruct } from 'constructs';
import { Access } from '../../model/options/accounts-options';
import { NATS_PROFILE } from './profile';
import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { AccountSupport, Naming } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { ConnectOptions, Driver } from '../../model/options/connect-options';
import { script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { withRegistry } from '../../toolkit/images/default-image';
import { clientPorts, memberPorts } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume, mountAccounts, credentialsOf } from '../../toolkit/logins/credentials';
import { addExporter } from '../../toolkit/metrics/exporter';
import { configMap } from '../../toolkit/server/configuration';
import { addServer, CERTIFICATES, members, startupAttempts } from '../../toolkit/server/server';
import { goMemory, plannedMemory } from '../../toolkit/sizing/sizes';
import { authority, RELOAD_ANNOTATION } from '../../toolkit/tls/certificates';
import { refuse, warn } from '../../validation/refuse';
import { UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';
import { NODE_CA_VARIABLE } from '../../toolkit/logins/variables';

const CLIENT_PORT = clientPorts('nats').client;
const CLUSTER_PORT = memberPorts('nats').cluster;
const MONITOR_PORT = clientPorts('nats').monitor;
const METRICS_PORT = 7777;
const DATA = '/data';
const SETTINGS = '/etc/nats-settings';
/** The complete configuration. In memory, because it contains the password of the routes. */
const PREPARED = '/run/nats';

const ACCOUNTS_FILE = 'accounts.conf';

/** Lines of `nats.conf` that prepare.sh replaces. They are comments, so the file is also valid as it is. */
const FILE_STORE = '# prepare.sh: max_file_store';
const ROUTES = '# prepare.sh: authorization and routes';

/** The name of an account appears in subjects, in file paths, and in the protocol between servers. */
const NAMING: Naming = {
  engine: 'NATS',
  databases: { reserved: /^(APPLICATIONS|SYSTEM)$/, without: ' \t./*>"$' },
  roles: { reserved: /^(application|system)$/, without: "'" },
};

/** Options of `Engine.nats`. */
export interface NatsOptions {
  /** The tag of the official image, such as '2.14.7' or '2.14-alpine': 2.11 or later. */
  readonly version: string;

  /**
   * Server settings in the syntax of its configuration file, such as `{ max_payload: '8MB' }`. A change restarts the
   * servers one by one.
   *
   * @default - the defaults of NATS, but JetStream writes a message to disk before it is acknowledged
   * @see https://docs.nats.io/running-a-nats-service/configuration
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'docker.io/natsio/prometheus-nats-exporter:0.20.1'
   * @see https://github.com/nats-io/prometheus-nats-exporter
   */
  readonly exporterImage?: string;

  /**
   * An image with a shell, for the init container that completes the configuration. Servers that reload accounts or
   * certificates run in it too, so it then needs `nats-server`.
   *
   * @default - the image of the servers if its tag has `alpine`, otherwise `nats:<version>-alpine`
   */
  readonly shellImage?: string;

  /**
   * An image with the command `nats`, for backups, restores, and the test of each login.
   *
   * @default 'docker.io/natsio/nats-box:0.19.2'
   * @see https://github.com/nats-io/nats-box
   */
  readonly backupImage?: string;
}

/**
 * NATS with JetStream. See `Engine.nats`.
 *
 * @see https://github.com/nats-io/nats-docker
 */
export class Nats extends BuiltInEngine {
  public readonly applicationName = 'nats';
  public readonly profile = NATS_PROFILE;
  public readonly image: string;
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** In lame duck mode, the server hands over its streams and disconnects its clients within 30 seconds. */
  public readonly terminationGracePeriod = Duration.minutes(1);
  public readonly securityContext: kplus.PodSecurityContextProps = { user: 1000, group: 1000, fsGroup: 1000 };
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: NatsOptions) {
    super();
    this.image = `nats:${options.version}`;
    const issuance = { isOptional: true, needsFullStop: true } as const;
    this.issuance = unlessOwnTls(Object.keys(options.configuration ?? {}), /^(tls|allow_non_tls)$/i, issuance);
  }

  public checkDriver(where: IConstruct, { url }: ConnectOptions): void {
    if (url === undefined) return;
    warn(
      where,
      `the Node clients of NATS ignore the login in ${url}`,
      'with the URL alone, they get Authorization Violation',
      'Leave url out, and pass NATS_URL, NATS_USER and NATS_PASSWORD to the client as servers, user and pass',
    );
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: CLIENT_PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'NATS',
      version: this.options.version,
      since: [2, 11],
      why: 'before 2.11 a server without a majority is never ready, and a tag without a release moves to the next one',
      example: '2.14.7',
    });
    checkSingleServer(workload, request);
    const credentials = credentialsOf(request);
    // Servers read this when they start. In the pod template, a new number of servers would restart all.
    const others = configMap(workload, {
      routes: members(workload, request, (host) => `nats://${host}:${CLUSTER_PORT}`).join(),
    });
    const routes = kplus.EnvValue.fromConfigMap(others, 'routes');
    const { configuration = {} } = this.options;
    // A block `cluster` of the user replaces ours, with the routes in it.
    const hasOwnCluster = 'cluster' in configuration;
    const hasShell = this.hasShell(request);
    if (request.tls && !hasShell) workload.metadata.addAnnotation(RELOAD_ANNOTATION, request.tls.name);
    const server = addServer(workload, hasShell ? { ...request, image: this.shellImage(request) } : request, {
      name: 'nats',
      command: hasShell ? ['sh', `${SETTINGS}/start.sh`] : ['nats-server'],
      args: [`--config=${PREPARED}/nats.conf`, ...(hasOwnCluster ? ['--routes=$(ROUTES)'] : [])],
      ports: { client: CLIENT_PORT, cluster: CLUSTER_PORT, monitor: MONITOR_PORT },
      environment: {
        ...(hasOwnCluster ? { ROUTES: routes } : {}),
        ...(request.tls && hasShell ? values({ CERTIFICATES }) : {}),
        ...values(goMemory(request)),
        PASSWORD: credentials.envValue('password'),
        SYSTEM_PASSWORD: credentials.envValue('system-password'),
        // The server parses variables like its configuration file, so strings need quotes.
        QUOTED_PASSWORD: kplus.EnvValue.fromValue("'$(PASSWORD)'"),
        QUOTED_SYSTEM_PASSWORD: kplus.EnvValue.fromValue("'$(SYSTEM_PASSWORD)'"),
      },
      dataPath: DATA,
      // Succeeds when the server has the state of the cluster and its share of the streams.
      startup: healthy('', { failureThreshold: startupAttempts(10) }),
      liveness: healthy('?js-enabled-only=true', { failureThreshold: 6 }),
      readiness: healthy('?js-server-only=true', { periodSeconds: Duration.seconds(5) }),
      // On SIGTERM alone, the server would drop all clients at once: server/signal.go
      lifecycle: { preStop: kplus.Handler.fromCommand(['nats-server', '--signal', 'ldm=1']) },
    });
    const accounts = hasShell ? `  include ./${ACCOUNTS_FILE}\n` : '';
    const accountsFile = `${PREPARED}/${ACCOUNTS_FILE}`;
    const settings = workload.addConfigurationFiles('settings', {
      'nats.conf': configurationFile(workload, request, accounts, configuration),
      'prepare.sh': script('nats/prepare.sh', {
        accounts_file: accountsFile,
        client_port: CLIENT_PORT,
        file_store_line: FILE_STORE,
        routes_line: ROUTES,
      }),
      ...(hasShell ? { 'start.sh': script('nats/start.sh', { accounts_file: accountsFile, data_folder: DATA }) } : {}),
    });
    if (hasShell) server.mount(SETTINGS, settings, { readOnly: true });
    if (hasShell) server.mount(ACCOUNTS, accountsVolume(workload, request, []), { readOnly: true });
    const prepare = workload.addInitContainer({
      name: 'prepare',
      image: this.shellImage(request),
      command: ['sh', `${SETTINGS}/prepare.sh`, `${SETTINGS}/nats.conf`, `${PREPARED}/nats.conf`],
      envVariables: {
        ...values({ DATA }),
        ROUTES: routes,
        SYSTEM_PASSWORD: credentials.envValue('system-password'),
        ROUTE_PASSWORD: credentials.envValue('route-password', { optional: true }),
      },
      resources: request.resources,
      securityContext: UNPRIVILEGED,
    });
    const prepared = kplus.Volume.fromEmptyDir(workload, 'Prepared', 'prepared', {
      medium: kplus.EmptyDirMedium.MEMORY,
    });
    prepare.mount(DATA, server.mounts.find(({ path }) => path === DATA)!.volume);
    prepare.mount(SETTINGS, settings, { readOnly: true });
    prepare.mount(PREPARED, prepared);
    server.mount(PREPARED, prepared, hasShell ? {} : { readOnly: true });
  }

  public stepToAccounts(request: DatabaseRequest): string | undefined {
    return this.hasShell(request) ? undefined : "write an image with a shell, whose name has 'alpine'";
  }

  /** The server loads certificates and accounts on SIGHUP, and it takes a shell to send one. */
  private hasShell(request: DatabaseRequest): boolean {
    const { image } = request;
    return [this.image, withRegistry(this.image)].includes(image) || image.includes('alpine');
  }

  private shellImage(request: DatabaseRequest): string {
    const { image } = request;
    const { shellImage, version } = this.options;
    // A hyphen within a placeholder, as in `${MINOR:-14}`, begins no variant.
    const [release] = version.split(/-(?![^{]*\})/);
    return shellImage ?? (image.includes('alpine') ? image : withRegistry(`nats:${release}-alpine`));
  }

  public clientSettings(_workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const scheme = client.authority ? 'tls' : 'nats';
    const login = { NATS_USER: client.user, NATS_PASSWORD: client.password };
    return {
      host,
      port: CLIENT_PORT,
      variables: {
        NATS_URL: `${scheme}://${host}:${CLIENT_PORT}`,
        ...login,
        NATS_CA: client.authority,
      },
      url: { scheme },
      besideUrl: client.driver === Driver.NODE ? login : undefined,
      // The clients for Node use TLS whenever a server offers it.
      caVariables: () => (request.generatedCertificate ? [NODE_CA_VARIABLE] : []),
      verifiedBy: client.driver === Driver.NODE ? ['url', 'variables'] : [],
    };
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addExporter(workload, {
      image: this.options.exporterImage ?? HELPERS.natsExporter.image,
      args: [`-port=${METRICS_PORT}`, '-varz', '-connz', '-routez', '-jsz=all', `http://127.0.0.1:${MONITOR_PORT}`],
      port: METRICS_PORT,
    });
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, script('nats/backup.sh'));
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, script('nats/restore.sh'), { COPIES: request.replicas < 3 ? '1' : '3' });
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const peers = members(workload, request, (host) => urlOf(host, request));
    const check = this.client(workload, request, script('nats/check.sh'), { PEERS: peers.join(' ') });
    return { naming: NAMING, access: [Access.OWNER], check, hasOneDatabasePerRole: true };
  }

  /** A backup or restore logs in to each account. */
  private task(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    text: string,
    variables: { [name: string]: string } = {},
  ): DatabaseTask {
    const { environment, mounts = [], ...client } = this.client(workload, request, text, variables);
    return {
      ...client,
      environment: {
        ...environment,
        PASSWORD: credentialsOf(request).envValue('password'),
      },
      mounts: this.hasShell(request) ? [...mounts, mountAccounts(workload, request)] : mounts,
    };
  }

  private client(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    text: string,
    variables: { [name: string]: string },
  ): DatabaseTask {
    return {
      image: this.options.backupImage ?? HELPERS.natsBox.image,
      command: ['sh', '-c', text],
      environment: {
        ...values({ NAME: workload.name, NATS_URL: urlOf(`${workload.name}-client`, request), ...variables }),
        ...(request.tls ? values({ NATS_CA: `${CERTIFICATES}/ca.crt` }) : {}),
      },
      mounts: authority(workload, request, CERTIFICATES),
    };
  }
}

/** A server in a cluster is never healthy without a route to another. It logs "Waiting for routing to be established". */
function checkSingleServer(workload: StatefulWorkload, request: DatabaseRequest): void {
  if (request.replicas !== 1) return;
  refuse(
    workload,
    'NATS has one server',
    'JetStream waits for a route to another, so a new server never becomes ready',
    'Write replicas: 3, and on a single node also antiAffinity: AntiAffinity.PREFERRED',
  );
}

const urlOf = (host: string, { tls }: DatabaseRequest): string => `${tls ? 'tls' : 'nats'}://${host}:${CLIENT_PORT}`;

function healthy(query: string, options: kplus.HttpGetProbeOptions): kplus.Probe {
  return kplus.Probe.fromHttpGet(`/healthz${query}`, {
    port: MONITOR_PORT,
    timeoutSeconds: Duration.seconds(5),
    ...options,
  });
}

function configurationFile(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  accounts: string,
  more: { [name: string]: string },
): string {
  const { tls } = request;
  const memory = plannedMemory(request);
  // By default, streams in memory may take 75% of the node, whatever the limit of the container is.
  const memoryStore = memory ? `  max_memory_store: ${Math.floor((memory * 2) / 3)}MB\n` : '';
  const files = (verify: string) =>
    tls
      ? `tls { cert_file: ${CERTIFICATES}/tls.crt, key_file: ${CERTIFICATES}/tls.key, ca_file: ${CERTIFICATES}/ca.crt${verify} }`
      : '';
  return `server_name: $POD_NAME
port: ${CLIENT_PORT}
http_port: ${MONITOR_PORT}
lame_duck_duration: 30s
${files('')}${request.generatedCertificate ? '\nallow_non_tls: true' : ''}

jetstream {
  store_dir: ${DATA}/jetstream
  # A message is on the disk before it is acknowledged. The default is to write every two minutes.
  sync_interval: always
  ${FILE_STORE}
${memoryStore}}

cluster {
  name: ${workload.name}
  port: ${CLUSTER_PORT}
  # Clients have the name of the Service, and no use for addresses of pods.
  no_advertise: true
  ${ROUTES}
  ${files(', verify: true')}
}

accounts {
  APPLICATIONS { jetstream: enabled, users: [{ user: application, password: $QUOTED_PASSWORD }] }
  SYSTEM { users: [{ user: system, password: $QUOTED_SYSTEM_PASSWORD }] }
${accounts}}
system_account: SYSTEM

${Object.entries(more)
  .map(([name, value]) => `${name}: ${value}\n`)
  .join('')}`;
}
