import { Duration, Size } from 'cdk8s';
import { ZOOKEEPER_PROFILE } from './profile';
import * as kplus from '../../kplus';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { PINNED, pinScripts, script, SCRIPTS } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { clientPorts, memberPorts, officialImage } from '../../toolkit/images/official-image';
import { checkTag } from '../../toolkit/images/release';
import { configuration } from '../../toolkit/server/configuration';
import { CERTIFICATES, members } from '../../toolkit/server/server';
import { plannedMemory } from '../../toolkit/sizing/sizes';
import { certificates, clientFiles, mountCertificates } from '../../toolkit/tls/certificates';
import { refuse, warn } from '../../validation/refuse';
import { UNPRIVILEGED, values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';
import { Client, ClientSettings } from '../../model/contract/client';

const CLIENT_PORT = clientPorts('zookeeper').client;
const SECURE_CLIENT_PORT = 2281;
const { server: SERVER_PORT, leaderElection: ELECTION_PORT } = memberPorts('zookeeper');
const IMAGE = officialImage('zookeeper');
const [DATA, DATA_LOG] = IMAGE.folders.map(({ path }) => path);
const METRICS_PORT = 7000;
/** A server without data announces that at this port. */
const EMPTY_PORT = 2182;
/** The servers of a new ensemble receive a backup at this port. */
const RESTORE_PORT = 2183;
const QUORUM_PORTS = { server_port: SERVER_PORT, election_port: ELECTION_PORT };
/**
 * In memory, not on the claim, because it contains the private key. ZooKeeper recognizes the format by the extension.
 */
const KEYSTORE = '/run/zookeeper/server.pem';

/** Settings of the observer that makes a backup. Its log grows by 1 MiB instead of 64. */
const OBSERVER = { peerType: 'observer', quorumListenOnAllIPs: 'false', preAllocSize: '1024' };

/** Options of `Engine.zookeeper`. */
export interface ZookeeperOptions {
  /**
   * The tag of the official image: 3.5 or later.
   *
   * @default '3.9'
   */
  readonly version?: string;

  /**
   * The size of a second volume for the transaction log of each server. Every write waits for this log. The snapshots
   * are on the first volume.
   *
   * @default - `initialStorage` if it is set, otherwise `storage`
   */
  readonly logStorage?: Size;

  /**
   * More settings in `zoo.cfg`, such as `{ maxSessionTimeout: '60000' }`. They override the defaults of this library. A
   * change restarts the servers one by one.
   *
   * @default - none
   * @see https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_configuration
   */
  readonly configuration?: { [name: string]: string };
}

/**
 * A ZooKeeper ensemble. See `Engine.zookeeper`.
 *
 * The user and the paths are the same as in the official image. Another image may need another `securityContext`.
 *
 * @see https://github.com/31z4/zookeeper-docker
 */
export class Zookeeper extends BuiltInEngine {
  public readonly applicationName = 'zookeeper';
  public readonly profile = ZOOKEEPER_PROFILE;
  public readonly image: string;
  /** Without a majority, a server is ready when it answers `ruok`. With `srvr` alone, the model would be `MAJORITY`. */
  public readonly readinessModel = ReadinessModel.SELF;
  public readonly terminationGracePeriod = Duration.seconds(30);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean;

  constructor(private readonly options: ZookeeperOptions = {}) {
    super();
    this.image = `zookeeper:${options.version ?? '3.9'}`;
    // Before 3.9, the port for clients keeps its first certificate.
    this.reloadsCertificates = !/^3\.[0-8]\b/.test(options.version ?? '');
    const issuance = { needsFullStop: true, hasClientCertificate: true } as const;
    this.issuance = unlessOwnTls(Object.keys(options.configuration ?? {}), /^(ssl|secureClientPort)/, issuance);
  }

  public clientServices(request: DatabaseRequest): ClientService[] {
    // The first port stays for the running clients of servers that do not have the certificate yet.
    if (request.generatedCertificate) return [{ name: 'client', port: CLIENT_PORT, tlsPort: SECURE_CLIENT_PORT }];
    return [{ name: 'client', port: clientPort(request) }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    checkVersion(workload, this.options.version ?? '3.9');
    if (request.generatedCredentials) {
      refuse(
        workload,
        'ZooKeeper is to have generated passwords',
        'its servers ask for none',
        'Leave credentials out: clients log in with the certificate that connect gives them',
      );
    }
    const { storage, storageClassName } = request;
    const data = workload.addClaim('data', { storage, storageClassName });
    const log = workload.addClaim('datalog', { storage: this.options.logStorage ?? storage, storageClassName });

    const server = workload.addContainer({
      name: 'zookeeper',
      image: request.image,
      command: ['bash', `${PINNED}/start.sh`],
      resources: request.resources,
      envVariables: {
        POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
        ...serverVariables(workload, request, { ...settings(request, KEYSTORE), ...this.options.configuration }),
        ...(request.tls ? values({ CERTIFICATES, KEYSTORE }) : {}),
      },
      ports: [
        { number: clientPort(request), name: 'client' },
        { number: SERVER_PORT, name: 'server' },
        { number: ELECTION_PORT, name: 'leader-election' },
        { number: EMPTY_PORT, name: 'empty' },
      ],
      startup: ruok({ failureThreshold: 360 }),
      liveness: ruok({ failureThreshold: 6 }),
      readiness: kplus.Probe.fromCommand(['bash', `${PINNED}/ready.sh`], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(10),
      }),
      securityContext: UNPRIVILEGED,
    });
    server.mount(DATA, data);
    server.mount(DATA_LOG, log);
    const scripts = {
      'start.sh': script('zookeeper/start.sh', {
        server_port: SERVER_PORT,
        empty_port: EMPTY_PORT,
        restore_flag: `${SCRIPTS}/restore`,
      }),
      'ready.sh': script('zookeeper/ready.sh', { server_port: SERVER_PORT }),
      'receive.sh': script('zookeeper/receive.sh', { restore_port: RESTORE_PORT }),
    };
    // A file marks the restore, so that its removal restarts no server.
    const files = configuration(workload, { ...scripts, ...(request.restore && { restore: 'yes' }) });
    server.mount(SCRIPTS, files, { readOnly: true });
    pinScripts(workload, [server], files, scripts);
    mountCertificates(server, workload, request, CERTIFICATES);
    if (request.tls) {
      server.mount(
        '/run/zookeeper',
        kplus.Volume.fromEmptyDir(workload, 'Keystore', 'keystore', { medium: kplus.EmptyDirMedium.MEMORY }),
      );
    }
  }

  public clientSettings(_workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const [host, port] = [client.host('client'), clientPort(request)];
    const { certificate, key, keystore } = clientFiles(client);
    const variables = {
      ZOOKEEPER_SERVERS: `${host}:${port}`,
      ZOOKEEPER_CA_FILE: client.authority,
      ZOOKEEPER_CERT_FILE: certificate,
      ZOOKEEPER_KEY_FILE: key,
      CLIENT_JVMFLAGS: keystore && javaFlags(keystore, client.authority!),
    };
    return { host, port, variables };
  }

  /** The server exports metrics itself, at the port that `settings` sets. */
  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    for (const server of workload.containers) server.addPort({ number: METRICS_PORT, name: 'metrics' });
    return METRICS_PORT;
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const keystore = '/tmp/server.pem';
    // The observer needs the settings of the user, such as `jute.maxbuffer`, but it has folders of its own.
    const own = Object.entries(this.options.configuration ?? {}).filter(([name]) => !/^data(Log)?Dir$/.test(name));
    const lines: { [name: string]: string } = {
      ...settings({ ...request, metrics: false }, keystore),
      ...Object.fromEntries(own),
      ...OBSERVER,
    };
    delete lines.secureClientPort;
    return task(workload, request, script('zookeeper/backup.sh', QUORUM_PORTS), {
      ...serverVariables(workload, request, lines),
      ...(request.tls ? values({ KEYSTORE: keystore }) : {}),
    });
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const HOSTS = members(workload, request, (host) => host).join(' ');
    const text = script('zookeeper/restore.sh', { ...QUORUM_PORTS, restore_port: RESTORE_PORT });
    return task(workload, request, text, values({ HOSTS }));
  }
}

function task(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  text: string,
  variables: { [name: string]: kplus.EnvValue },
): DatabaseTask {
  return {
    command: ['bash', '-c', text],
    environment: { ...values({ NAME: workload.name, ...(request.tls ? { CERTIFICATES } : {}) }), ...variables },
    mounts: certificates(workload, request, CERTIFICATES),
    ports: [SERVER_PORT, ELECTION_PORT, RESTORE_PORT],
  };
}

/** The variables from which the entry point of the image writes the configuration. */
function serverVariables(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  lines: { [name: string]: string },
): { [name: string]: kplus.EnvValue } {
  const heap = plannedMemory(request);
  return values({
    ZOO_SERVERS: ensemble(workload, request),
    ZOO_4LW_COMMANDS_WHITELIST: 'ruok,srvr,mntr',
    ZOO_CFG_EXTRA: configurationLines(workload, lines),
    // In ticks of two seconds. With the image's 5, the leader drops a follower or a backup that needs more than about
    // ten seconds for the snapshot, and it begins again: Leader.getTickOfInitialAckDeadline.
    ZOO_INIT_LIMIT: '30',
    // In hours. By default, old snapshots and logs are never deleted, and fill the volume.
    ZOO_AUTOPURGE_PURGEINTERVAL: '1',
    // By default the heap is 1000 MB, whatever the limit is:
    // https://github.com/apache/zookeeper/blob/master/bin/zkEnv.sh
    ...(heap ? { ZK_SERVER_HEAP: String(heap) } : {}),
  });
}

function clientPort(request: DatabaseRequest): number {
  return request.tls ? SECURE_CLIENT_PORT : CLIENT_PORT;
}

/** The list of members. With certificates, the unencrypted client port is open only within the pod, for the probes. */
function ensemble(workload: StatefulWorkload, request: DatabaseRequest): string {
  const client = request.tls ? `127.0.0.1:${CLIENT_PORT}` : CLIENT_PORT;
  return members(
    workload,
    request,
    (host, ordinal) => `server.${ordinal + 1}=${host}:${SERVER_PORT}:${ELECTION_PORT};${client}`,
  ).join(' ');
}

function settings(request: DatabaseRequest, keystore: string): { [name: string]: string } {
  return {
    // Listen on every address, because the own DNS name may not resolve yet when a server starts.
    'quorumListenOnAllIPs': 'true',
    // Since 3.9, everybody at its port 8080 can download and replace all data, whatever the ACLs of the nodes are.
    'admin.enableServer': 'false',
    // A standalone server has no port at which a backup could get its data.
    'standaloneEnabled': 'false',
    // Otherwise a follower would try for all of ZOO_INIT_LIMIT to reach a leader that is gone: Learner.connectToLeader.
    'connectToLearnerMasterLimit': '5',
    ...(request.metrics
      ? {
          'metricsProvider.className': 'org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider',
          'metricsProvider.httpPort': String(METRICS_PORT),
        }
      : {}),
    ...(request.tls ? encryption(request, keystore) : {}),
  };
}

/**
 * Encrypts connections between servers and from clients:
 * https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_authOptions
 */
function encryption({ generatedCertificate }: DatabaseRequest, keystore: string): { [name: string]: string } {
  const stores = (prefix: string) => ({
    [`${prefix}.keyStore.location`]: keystore,
    [`${prefix}.trustStore.location`]: `${CERTIFICATES}/ca.crt`,
    // ZooKeeper cannot recognize the format by the extension .crt.
    [`${prefix}.trustStore.type`]: 'PEM',
  });
  return {
    'serverCnxnFactory': 'org.apache.zookeeper.server.NettyServerCnxnFactory',
    'secureClientPort': String(SECURE_CLIENT_PORT),
    'sslQuorum': 'true',
    'sslQuorumReloadCertFiles': 'true',
    'client.certReload': 'true',
    ...stores('ssl'),
    ...stores('ssl.quorum'),
    // Servers would look up the name of a peer by its address, and the addresses of pods have no names. A certificate
    // of the same authority is enough.
    'ssl.quorum.hostnameVerification': 'false',
    // The program's own issuer may give clients no certificate. They can use the authentication of ZooKeeper.
    'ssl.clientAuth': generatedCertificate ? 'need' : 'none',
  };
}

/** The system properties with which the client for Java uses TLS. zkCli.sh reads them from CLIENT_JVMFLAGS. */
function javaFlags(keystore: string, authority: string): string {
  const properties = {
    'client.secure': 'true',
    'clientCnxnSocket': 'org.apache.zookeeper.ClientCnxnSocketNetty',
    'ssl.keyStore.location': keystore,
    'ssl.trustStore.location': authority,
    'ssl.trustStore.type': 'PEM',
  };
  return Object.entries(properties)
    .map(([name, value]) => `-Dzookeeper.${name}=${value}`)
    .join(' ');
}

/** The settings in one line, as the image expects them in ZOO_CFG_EXTRA. */
function configurationLines(workload: StatefulWorkload, lines: { [name: string]: string }): string {
  for (const [name, value] of Object.entries(lines)) {
    if (!/\s/.test(name + value)) continue;
    refuse(
      workload,
      `the ZooKeeper setting '${name}' is '${value}'`,
      'the image splits its settings at white space',
      'Remove the white space, or put zoo.cfg into an image of your own',
    );
  }
  return Object.entries(lines)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

function ruok(options: kplus.CommandProbeOptions): kplus.Probe {
  return kplus.Probe.fromCommand(['bash', '-c', script('zookeeper/alive.sh')], {
    periodSeconds: Duration.seconds(10),
    timeoutSeconds: Duration.seconds(5),
    ...options,
  });
}

function checkVersion(workload: StatefulWorkload, version: string): void {
  checkTag(workload, 'ZooKeeper', version, '3.9');
  if (!/^3\.[0-4]\b/.test(version)) return;
  warn(
    workload,
    `the ZooKeeper version is '${version}'`,
    'releases before 3.5 do not read the list of members',
    "Write a later one, such as '3.9'",
  );
}
