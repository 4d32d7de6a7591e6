import { Cron, Duration } from 'cdk8s';
import { CASSANDRA_NAMING, CQLSHRC } from './databases';
import { CASSANDRA_PROFILE } from './profile';
import * as kplus from '../../kplus';
import { ApplicationDatabase } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest, DatabaseTask, MaintenanceTask } from '../../model/contract/request-and-tasks';
import { PINNED, REPLICAS_FILE, script, SCRIPTS } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { clientPorts, memberPorts, officialImage } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { databaseVariables } from '../../toolkit/logins/application-databases';
import { credentialsOf } from '../../toolkit/logins/credentials';
import { addJavaAgent } from '../../toolkit/metrics/java-agent';
import { addServer, CERTIFICATES } from '../../toolkit/server/server';
import { ZONE_VALUES } from '../../toolkit/server/zone';
import { javaMemory, mebibytes } from '../../toolkit/sizing/sizes';
import { authority } from '../../toolkit/tls/certificates';
import { refuse } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';

const IMAGE = officialImage('cassandra');
const PORT = clientPorts('cassandra').client;
/** The port of agent.py in the container of each server. */
const AGENT_PORT = 7010;

/** The number of copies of each row. */
const COPIES = 3;

const SUNDAY_NIGHT = Cron.schedule({ minute: '0', hour: '3', weekDay: '0' });

/** Options of `Engine.cassandra`. */
export interface CassandraOptions {
  /** The tag of the official image, such as '5.0': 4.1 or later. */
  readonly version: string;

  /**
   * Keyspaces for applications, each with a role that has all rights in it, and none elsewhere. They are created when
   * servers start, and never deleted. `database(name).connect(workload)` gives the login to an
   * application.
   *
   * @default - none: only `cassandra` can log in
   */
  readonly databases?: ApplicationDatabase[];

  /**
   * Settings in `cassandra.yaml`, such as `{ concurrent_writes: '64' }`. They override the defaults of this library. A
   * change restarts the servers one by one.
   *
   * @default - the defaults of Cassandra, but a write is on disk before it is acknowledged
   * @see https://cassandra.apache.org/doc/latest/cassandra/managing/configuration/cass_yaml_file.html
   */
  readonly configuration?: { [name: string]: string };

  /**
   * Whether the CronJob `<name>-repair` compares the copies of all rows. Turn it off only if something else repairs,
   * such as Reaper: without repairs, deleted rows can reappear.
   *
   * @default - true with more than one server
   */
  readonly repair?: boolean;

  /**
   * The schedule of repairs. Each has to end within `gc_grace_seconds` of the one before, by default ten days.
   *
   * @default - Sundays at 03:00
   */
  readonly repairSchedule?: Cron;

  /**
   * An image that contains `/javaagent.jar` of OpenTelemetry, for metrics.
   *
   * @default 'ghcr.io/open-telemetry/opentelemetry-operator/autoinstrumentation-java:2.30.0'
   * @see https://github.com/open-telemetry/opentelemetry-java-instrumentation
   */
  readonly exporterImage?: string;
}

/**
 * A Cassandra cluster. See `Engine.cassandra`.
 *
 * The user and the paths are the same as in the official image.
 *
 * @see https://github.com/docker-library/cassandra
 */
export class Cassandra extends BuiltInEngine {
  public readonly applicationName = 'cassandra';
  public readonly profile = CASSANDRA_PROFILE;
  public readonly image: string;
  public readonly databases: readonly ApplicationDatabase[];
  /** Only the first start needs other servers: the first server waits until all are there and new. */
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** The server finishes pending requests, and flushes its memory to disk. */
  public readonly terminationGracePeriod = Duration.minutes(10);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;
  public readonly supportsZones: boolean = true;

  constructor(private readonly options: CassandraOptions) {
    super();
    this.databases = options.databases ?? [];
    this.image = `cassandra:${options.version}`;
    const issuance = { isOptional: true, needsFullStop: true } as const;
    this.issuance = unlessOwnTls(
      Object.keys(options.configuration ?? {}),
      /^(client|server)_encryption_options/,
      issuance,
    );
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'Cassandra',
      version: this.options.version,
      since: [4, 1],
      parts: 2,
      why: 'settings changed their names with 4.1, and a tag without a release moves to the next one',
      example: '5.0',
    });
    addServer(workload, request, {
      name: 'cassandra',
      command: ['bash', `${PINNED}/start.sh`],
      args: Object.entries(this.settings(workload, request)).map(([name, value]) => `${name}: ${value}`),
      ports: { client: PORT, internode: memberPorts('cassandra').internode, waiting: 7009, agent: AGENT_PORT },
      environment: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        POD_NAMESPACE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE),
        ...values({
          // The name is all that keeps a server out of another cluster, whose pod may have got the address of a peer.
          ...(this.options.configuration?.cluster_name
            ? {}
            : { NEW_CLUSTER_NAME: `${workload.name}.$(POD_NAMESPACE)` }),
          COPIES: copies(request),
        }),
        ...this.heap(request),
        ...clusterVariables(workload, request),
        ...databaseVariables(workload, this.databases, CASSANDRA_NAMING),
      },
      dataPath: IMAGE.dataPath,
      scripts: {
        'start.sh': script('cassandra/start.sh', { replicas_file: REPLICAS_FILE, ...ZONE_VALUES }),
        'agent.py': script('cassandra/agent.py', {
          AGENT_PORT,
          SYSTEM_KEYSPACES: CASSANDRA_NAMING.databases.reserved!.source,
        }),
        'tasks.py': script('cassandra/tasks.py', { AGENT_PORT, REPLICAS_FILE }),
        'cqlshrc': CQLSHRC,
        'login.py': script('cassandra/login.py'),
        ...(this.databases.length > 0 ? { 'databases.sh': script('cassandra/databases.sh') } : {}),
      },
      files: { replicas: String(request.replicas) },
      filesPath: SCRIPTS,
      readiness: kplus.Probe.fromCommand(['bash', '-c', script('cassandra/ready.sh')], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
    });
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addJavaAgent(workload, {
      image: this.options.exporterImage,
      system: 'experimental-cassandra',
      variable: 'METRICS_AGENT',
    });
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    if (this.options.configuration?.data_file_directories !== undefined) {
      refuse(
        workload,
        "Cassandra has a backup, and its configuration has 'data_file_directories'",
        `the backup reads only ${IMAGE.dataPath}/data, and would miss the rows in other directories`,
        'Leave that setting or backup out',
      );
    }
    return task(workload, request, ['bash', '-c', script('cassandra/backup.sh', { scripts_folder: SCRIPTS })]);
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return task(workload, request, ['bash', '-c', script('cassandra/restore.sh', { scripts_folder: SCRIPTS })]);
  }

  public maintenance(workload: StatefulWorkload, request: DatabaseRequest): MaintenanceTask[] {
    // A stopped database keeps its CronJob, suspended: `kubectl apply` would leave it running if it were missing here.
    const { repair = request.replicas !== 1, repairSchedule: schedule = SUNDAY_NIGHT } = this.options;
    if (!repair) return [];
    return [{ name: 'repair', schedule, task: task(workload, request, ['python3', `${SCRIPTS}/tasks.py`, 'repair']) }];
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    return {
      host,
      port: PORT,
      variables: {
        CASSANDRA_CONTACT_POINTS: host,
        CASSANDRA_PORT: String(PORT),
        CASSANDRA_LOCAL_DATACENTER: 'dc1',
        CASSANDRA_KEYSPACE: client.database,
        CASSANDRA_USERNAME: client.user,
        CASSANDRA_PASSWORD: client.password,
        CASSANDRA_CA_FILE: client.authority,
      },
    };
  }

  private settings({ name }: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    return {
      cluster_name: JSON.stringify(name),
      listen_address: '$(POD_IP)',
      rpc_address: '0.0.0.0',
      broadcast_rpc_address: '$(POD_IP)',
      endpoint_snitch: 'GossipingPropertyFileSnitch',
      partitioner: 'org.apache.cassandra.dht.Murmur3Partitioner',
      num_tokens: '16',
      allocate_tokens_for_local_replication_factor: String(COPIES),
      default_keyspace_rf: copies(request),
      authenticator: 'PasswordAuthenticator',
      authorizer: 'CassandraAuthorizer',
      // Write to disk before answering. With the example files, up to ten seconds of writes could be lost.
      commitlog_sync: 'batch',
      // Exit on disk errors, so that the pod fails visibly. By default the server keeps running and refuses clients.
      disk_failure_policy: 'die',
      commit_failure_policy: 'die',
      ...hintLimit(request),
      ...(request.tls ? encryption(request) : {}),
      ...this.options.configuration,
    };
  }

  /** Half of the planned memory is the heap, a quarter is for buffers outside the heap. */
  private heap(request: DatabaseRequest): { [name: string]: kplus.EnvValue } {
    const memory = javaMemory(request);
    return values({
      MAX_HEAP_SIZE: `${Math.floor(memory / 2)}M`,
      // The server of 5.0 ignores this with a warning, but nodetool can exit without it: CASSANDRA-20745.
      HEAP_NEWSIZE: `${Math.floor(memory / 8)}M`,
      JVM_EXTRA_OPTS: `-XX:MaxDirectMemorySize=${Math.floor(memory / 4)}m`,
    });
  }
}

/** The variables with which scripts reach all servers. */
function clusterVariables(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: kplus.EnvValue } {
  return {
    ...values({ DATABASE: workload.name, SERVICE: workload.serviceName, ...(request.tls ? { CERTIFICATES } : {}) }),
    PASSWORD: credentialsOf(request).envValue('password'),
  };
}

/** A task that asks the agents of the servers. */
function task(workload: StatefulWorkload, request: DatabaseRequest, command: string[]): DatabaseTask {
  const scripts = workload.containers[0].mounts.find(({ path }) => path === SCRIPTS)!;
  return {
    command,
    environment: { ...values({ NAME: workload.name }), ...clusterVariables(workload, request) },
    mounts: [scripts, ...authority(workload, request, CERTIFICATES)],
    ports: [AGENT_PORT],
  };
}

/** By default, a server keeps three hours of the writes that a peer has missed, of any size: CASSANDRA-17142. */
function hintLimit(request: DatabaseRequest): { [name: string]: string } {
  const storage = mebibytes(request.storage);
  return { max_hints_size_per_host: `${Math.ceil(storage / 10)}MiB` };
}

const copies = ({ replicas }: DatabaseRequest): string => String(Math.min(COPIES, replicas));

/** https://cassandra.apache.org/doc/latest/cassandra/managing/operating/security.html */
function encryption({ generatedCertificate }: DatabaseRequest): { [name: string]: string } {
  const files =
    'ssl_context_factory: {class_name: org.apache.cassandra.security.PEMBasedSslContextFactory}, ' +
    `keystore: /tmp/server.pem, truststore: ${CERTIFICATES}/ca.crt`;
  return {
    client_encryption_options: `{enabled: true, ${generatedCertificate ? 'optional: true, ' : ''}${files}}`,
    server_encryption_options: `{internode_encryption: all, require_client_auth: true, ${files}}`,
  };
}
