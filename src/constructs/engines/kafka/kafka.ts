import { Duration } from 'cdk8s';
import { Access } from '../../model/options/accounts-options';
import { KAFKA_AUTHORIZER, KAFKA_NAMING } from './databases';
import { KAFKA_PROFILE } from './profile';
import * as kplus from '../../kplus';
import { AccountSupport } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { EngineProfile } from '../../model/contract/engine-profile';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { PINNED, script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { clientTask } from '../../toolkit/dumps/backup-task';
import { clientPorts, officialImage } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume } from '../../toolkit/logins/credentials';
import { addJavaAgent } from '../../toolkit/metrics/java-agent';
import { checkSingleLines } from '../../toolkit/server/configuration';
import { addServer, CERTIFICATES, identityOf, members, voters } from '../../toolkit/server/server';
import { ZONE_VALUES } from '../../toolkit/server/zone';
import { heap } from '../../toolkit/sizing/sizes';
import { refuseWithoutCertificate } from '../../toolkit/tls/certificates';
import { refuse } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';

const CLIENT_PORT = clientPorts('apache/kafka').client;
const CONTROLLER_PORT = 9093;
/** A controller without data announces that at this port. A server with data serves its log end offsets there. */
const EMPTY_PORT = 9099;
/** The image declares a volume here, which would hide a claim that is mounted above it. */
const DATA = '/var/lib/kafka/data';

/** The number of copies of each record. */
const COPIES = 3;
/** The largest `int` of Java, about 25 days. */
const LONGEST_TIMEOUT_MS = 2 ** 31 - 1;

/** Writes all messages to the log of the container. The levels are the same as in the distribution. */
const KAFKA_LOGGING = `appender.console.type=Console
appender.console.name=console
appender.console.layout.type=PatternLayout
appender.console.layout.pattern=[%d] %p %m (%c)%n
rootLogger.level=INFO
rootLogger.appenderRef.console.ref=console
logger.requests.name=kafka.request.logger
logger.requests.level=WARN
`;

/** Options of `Engine.kafka`. */
export interface KafkaOptions {
  /** The tag of the official image, such as '4.3.1': 4.0 or later, with all three numbers. */
  readonly version: string;

  /**
   * Settings in `server.properties`, such as `{ 'log.retention.hours': '24' }`. They override the defaults of this
   * library. A change restarts the servers one by one.
   *
   * @default - the defaults of Kafka, but with a replication factor of 3 and a `min.insync.replicas` of 2, if there are
   * that many servers. Each broker syncs a record before it confirms it. A large `log.flush.interval.messages` is
   * faster, and loses acknowledged records if all brokers lose power
   * @see https://kafka.apache.org/documentation/#configuration
   */
  readonly configuration?: { [name: string]: string };

  /**
   * Whether clients and servers have to log in. With `false`, each pod that reaches the servers can read and change
   * everything, and connections are encrypted only with a certificate of yours.
   *
   * @default true
   */
  readonly authentication?: boolean;

  /**
   * An image that contains `/javaagent.jar` of OpenTelemetry, for metrics.
   *
   * @default 'ghcr.io/open-telemetry/opentelemetry-operator/autoinstrumentation-java:2.30.0'
   * @see https://github.com/open-telemetry/opentelemetry-java-instrumentation
   */
  readonly exporterImage?: string;
}

/**
 * A Kafka cluster without ZooKeeper. See `Engine.kafka`.
 *
 * The user and the paths are the same as in the official image.
 *
 * @see https://github.com/apache/kafka/tree/trunk/docker/jvm
 */
export class Kafka extends BuiltInEngine {
  public readonly applicationName = 'kafka';
  public readonly profile: EngineProfile;
  declare public readonly issuance?: Issuance;
  public readonly image: string;
  /** A server accepts clients once the controllers have elected a leader. */
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** The server hands over each partition that it leads, and flushes its log. */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps = officialImage('apache/kafka').securityContext;
  public readonly supportsTls: boolean = true;
  public readonly reloadsCertificates: boolean = true;
  public readonly supportsZones: boolean = true;

  constructor(private readonly options: KafkaOptions) {
    super();
    const { version, authentication = true } = options;
    this.image = `apache/kafka:${version}`;
    this.profile = { ...KAFKA_PROFILE, requiresCredentials: authentication };
    if (authentication) this.issuance = {};
  }

  public voters(request: DatabaseRequest): number {
    return voters(request);
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: CLIENT_PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'Kafka',
      version: this.options.version,
      since: [4, 0],
      parts: 3,
      why: 'images are tagged with all three numbers, and releases before 4.0 may expect ZooKeeper',
      example: '4.3.1',
    });
    if (request.credentials && !this.profile.requiresCredentials) {
      const why = 'nobody would be asked for the password';
      refuse(workload, 'authentication is false, and Kafka has credentials', why, 'Leave one of the two out');
    }
    requireEncryption(workload, request);
    checkSingleLines(workload, { name: 'server.properties', continuesLines: true }, this.options.configuration);
    const server = addServer(workload, request, {
      name: 'kafka',
      command: ['sh', `${PINNED}/start.sh`],
      args: Object.entries(this.settings(workload, request)).map(([name, value]) => `${name}=${value}`),
      ports: { client: CLIENT_PORT, controller: CONTROLLER_PORT, empty: EMPTY_PORT },
      environment: {
        ...values({
          CLUSTER_ID: clusterId(workload),
          CONTROLLERS: String(voters(request)),
          ...(request.tls ? { CERTIFICATES } : {}),
          KAFKA_HEAP_OPTS: heap(request),
        }),
        ...(request.credentials ? { PASSWORD: request.credentials.envValue('password') } : {}),
      },
      dataPath: DATA,
      scripts: {
        'start.sh': script('kafka/start.sh', { empty_port: EMPTY_PORT, ...ZONE_VALUES }),
        'catch-up.sh': script('kafka/catch-up.sh'),
        'hand-over.sh': script('kafka/hand-over.sh', { empty_port: EMPTY_PORT }),
        'tell-ends.sh': script('kafka/tell-ends.sh', { empty_port: EMPTY_PORT }),
        'renew.sh': script('kafka/renew.sh'),
        'log4j2.properties': KAFKA_LOGGING,
        ...(request.credentials ? { 'databases.sh': script('kafka/databases.sh') } : {}),
      },
      readiness: kplus.Probe.fromCommand(['bash', '-c', script('kafka/ready.sh')], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
    });
    if (request.credentials) server.mount(ACCOUNTS, accountsVolume(workload, request, []), { readOnly: true });
  }

  public stepToAccounts({ credentials }: DatabaseRequest): string | undefined {
    return credentials ? undefined : 'leave authentication out of the options of the engine';
  }

  public clientSettings(workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const hasOwnNames = this.options.configuration?.['advertised.listeners'] !== undefined;
    return {
      host,
      port: CLIENT_PORT,
      advertisedHosts: hasOwnNames ? undefined : members(workload, request, (name) => name),
      variables: {
        KAFKA_BOOTSTRAP_SERVERS: `${host}:${CLIENT_PORT}`,
        KAFKA_SECURITY_PROTOCOL: 'SASL_SSL',
        KAFKA_SASL_MECHANISM: 'SCRAM-SHA-512',
        KAFKA_PREFIX: `${client.database}.`,
        KAFKA_SASL_USERNAME: client.user,
        KAFKA_SASL_PASSWORD: client.password,
        KAFKA_CA_FILE: client.authority,
      },
    };
  }

  /** The brokers verify these names of each other. */
  public announcedNames(workload: StatefulWorkload, request: DatabaseRequest): string[] {
    const listeners = this.options.configuration?.['advertised.listeners']?.split(',') ?? [];
    return listeners
      .map((listener) => listener.split('://')[1]?.split(':')[0] ?? '')
      .flatMap((host) =>
        members(workload, request, (own, ordinal) =>
          host.replace('$(POD_HOST)', own).replace('$(POD_NAME)', `${workload.name}-${ordinal}`),
        ),
      )
      .filter((host) => host !== '' && !host.includes('$('));
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addJavaAgent(workload, {
      image: this.options.exporterImage,
      system: 'experimental-kafka-broker',
      variable: 'JAVA_AGENT',
    });
  }

  public backup(workload: StatefulWorkload, _request: DatabaseRequest): DatabaseTask {
    return refuse(
      workload,
      'the engine kafka has no backup of its own',
      'the tools of its image cannot write records with their offsets to a file and back',
      'Leave backups out, and copy the topics to another cluster with MirrorMaker',
    );
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const check = clientTask(workload, request, script('kafka/check.sh'), 'client');
    const environment = { ...check.environment, ...values({ PORT: String(CLIENT_PORT) }) };
    return { naming: KAFKA_NAMING, access: [Access.OWNER], check: { ...check, environment } };
  }

  private settings(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    const copies = String(Math.min(COPIES, request.replicas));
    const written = String(Math.min(COPIES - 1, request.replicas));
    const controllers = members(
      workload,
      { ...request, replicas: voters(request) },
      (host, ordinal) => `${ordinal}@${host}:${CONTROLLER_PORT}`,
    );
    const protocol = request.tls ? 'SSL' : 'PLAINTEXT';
    return {
      'log.dirs': `${DATA}/log`,
      'controller.quorum.voters': controllers.join(),
      'controller.listener.names': 'CONTROLLER',
      // By default, a server exits after a minute without a majority, and its controller with it. Two such servers can
      // miss each other in their back-offs: RegistrationTimeoutEvent in Kafka's BrokerLifecycleManager.
      'initial.broker.registration.timeout.ms': String(LONGEST_TIMEOUT_MS),
      'inter.broker.listener.name': 'CLIENT',
      'advertised.listeners': `CLIENT://$(POD_HOST):${CLIENT_PORT}`,
      'listener.security.protocol.map': `CLIENT:${request.credentials ? 'SASL_SSL' : protocol},CONTROLLER:${protocol}`,
      ...(request.tls ? encryption() : {}),
      ...(request.credentials ? KAFKA_AUTHORIZER : {}),
      // Otherwise the copies of a record can all be in page caches, which one power cut empties.
      'log.flush.interval.messages': '1',
      'default.replication.factor': copies,
      'min.insync.replicas': written,
      'offsets.topic.replication.factor': copies,
      'transaction.state.log.replication.factor': copies,
      'transaction.state.log.min.isr': written,
      'share.coordinator.state.topic.replication.factor': copies,
      'share.coordinator.state.topic.min.isr': written,
      ...this.options.configuration,
    };
  }
}

/** @throws if there are passwords but no certificates, because the port of the controllers supports no passwords */
function requireEncryption(workload: StatefulWorkload, request: DatabaseRequest): void {
  if (!request.credentials || request.tls) return;
  const why =
    'everybody could read passwords on the network, and change the cluster through the port of the controllers';
  refuseWithoutCertificate(workload, 'Kafka has credentials and no certificate', why);
}

/** 16 bytes in Base64. The first letter is replaced, because a hyphen would look like an option. */
const clusterId = (workload: StatefulWorkload): string => `K${identityOf(workload).toString('base64url').slice(1)}`;

/** https://kafka.apache.org/documentation/#brokerconfigs_ssl.keystore.type */
function encryption(): { [name: string]: string } {
  return {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': '/tmp/server.pem',
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': `${CERTIFICATES}/ca.crt`,
    // Only the controllers check certificates: clients need none.
    'listener.name.controller.ssl.client.auth': 'required',
  };
}
