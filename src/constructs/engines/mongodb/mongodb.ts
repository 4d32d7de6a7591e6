import { Duration } from 'cdk8s';
import { withParameterMap } from './parameter-map';
import { MONGODB_PROFILE } from './profile';
import { cacheSize, checkpointPeriod, needsStorage, oplogSize } from './sizes';
import { HELPERS } from '../../../images/helpers';
import { LEAVING_ANNOTATION } from '../../../manifest/annotations';
import * as kplus from '../../kplus';
import { AccountSupport, Naming, UnmetNeed } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { Access } from '../../model/options/accounts-options';
import { PINNED, REPLICAS_FILE, script, SCRIPTS } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { backupTask, clientTask } from '../../toolkit/dumps/backup-task';
import { clientPorts, officialImage } from '../../toolkit/images/official-image';
import { requireRelease } from '../../toolkit/images/release';
import { ACCOUNTS, accountsVolume, credentialsOf } from '../../toolkit/logins/credentials';
import { addExporter } from '../../toolkit/metrics/exporter';
import { addServer, CERTIFICATES, startupAttempts } from '../../toolkit/server/server';
import { refuse, warn } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { harmfulSettings, needsCertificate } from '../../toolkit/server/needs';
import { Issuance } from '../../model/contract/issuance';
import { demandsTls, unlessOwnTls } from '../../toolkit/tls/issuance';

const IMAGE = officialImage('mongo');
const PORT = clientPorts('mongo').client;
const METRICS_PORT = 9216;
/** A server without data announces that at this port. */
const EMPTY_PORT = 27016;
const SETTINGS = '/etc/mongod-settings';

/** https://www.mongodb.com/docs/manual/reference/limits/ */
const MAX_VOTERS = 7;

/** https://www.mongodb.com/docs/manual/reference/limits/#naming-restrictions */
const MONGODB_NAMING: Naming = {
  engine: 'MongoDB',
  databases: { reserved: /^(admin|config|local)$/i, maxLength: 63, without: '/\\. "$' },
  roles: { reserved: /^(root|exporter|__system)$/, maxLength: 63 },
};

/** Options of `Engine.mongodb`. */
export interface MongodbOptions {
  /** The tag of the official image, such as '8.0' or '8.0.26': 7.0 or later, with two numbers at least. */
  readonly version: string;

  /**
   * Server settings by their full names, such as `{ 'storage.oplogMinRetentionHours': '24' }`. They override the
   * defaults of this library. A change restarts the servers one by one.
   *
   * @default - the defaults of MongoDB. The cache follows the memory, and the oplog follows the storage
   * @see https://www.mongodb.com/docs/manual/reference/configuration-options/
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'docker.io/percona/mongodb_exporter:0.47.2'
   * @see https://github.com/percona/mongodb_exporter
   */
  readonly exporterImage?: string;
}

/**
 * A replica set of MongoDB. See `Engine.mongodb`.
 *
 * The user and the paths are the same as in the official image. Its entry point is not used: it would create a user on
 * each server, and a replica set can only be created by servers without data.
 *
 * @see https://github.com/docker-library/mongo
 */
export class Mongodb extends BuiltInEngine {
  public readonly applicationName = 'mongodb';
  public readonly profile = MONGODB_PROFILE;
  public readonly image: string;
  /** A new server copies the data of the primary, which needs a majority. The first start needs all servers. */
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** A primary hands over, gives running operations 15 seconds, and flushes its memory to disk. */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: MongodbOptions) {
    super();
    this.image = `mongo:${options.version}`;
    this.issuance = unlessOwnTls(Object.keys(options.configuration ?? {}), /^net(\.(tls|ssl)\b|$)/, {
      isOptional: true,
    });
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'MongoDB',
      version: this.options.version,
      since: [7, 0],
      parts: 2,
      why: 'a tag that names no release moves to the next one, which may refuse the data of the one before',
      example: '8.0',
    });
    requireVoters(workload, request);
    checkSingleSettings(workload, this.options.configuration);
    const credentials = credentialsOf(request);
    const server = addServer(workload, request, {
      name: 'mongodb',
      command: ['bash', `${PINNED}/start.sh`],
      args: [`--replSet=${workload.name}`, `--config=${SETTINGS}/mongod.conf`],
      ports: { client: PORT },
      environment: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        NAMESPACE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE),
        ...values({
          DATABASE: workload.name,
          // Clients connect to members by these names, so they have to resolve in every namespace.
          DOMAIN: `${workload.serviceName}.$(NAMESPACE).svc`,
          HOST: '$(POD_NAME).$(DOMAIN)',
          CERTIFICATES: request.tls ? CERTIFICATES : '',
          ...(request.generatedCertificate && { TLS_OPTIONAL: 'yes' }),
          // The MongoDB shell writes its logs here. The default of the image is the data folder.
          HOME: '/tmp',
        }),
        PASSWORD: credentials.envValue('password'),
        KEY: credentials.envValue('keyfile'),
      },
      dataPath: IMAGE.dataPath,
      scripts: {
        'start.sh': script('mongodb/start.sh', {
          replicas_file: REPLICAS_FILE,
          data_folder: IMAGE.dataPath,
          empty_port: EMPTY_PORT,
        }),
        'join.js': script('mongodb/join.js'),
        'remove-members.js': script('mongodb/remove-members.js'),
        'may-resync.js': script('mongodb/may-resync.js'),
        'shrink.sh': script('mongodb/shrink.sh'),
        'shrink.js': script('mongodb/shrink.js'),
        'accounts.js': script('mongodb/accounts.js'),
        'certificates.js': script('mongodb/certificates.js'),
        'prefer-tls.js': script('mongodb/prefer-tls.js'),
        'exporter.js': script('mongodb/exporter.js'),
        'ready.sh': script('mongodb/ready.sh'),
      },
      files: { replicas: String(request.replicas) },
      filesPath: SCRIPTS,
      // The port opens after recovery.
      startup: kplus.Probe.fromCommand(['bash', '-c', script('mongodb/started.sh')], {
        periodSeconds: Duration.seconds(2),
        timeoutSeconds: Duration.seconds(5),
        failureThreshold: startupAttempts(2),
      }),
      liveness: kplus.Probe.fromTcpSocket({ port: PORT, failureThreshold: 6 }),
      readiness: kplus.Probe.fromCommand(['bash', `${PINNED}/ready.sh`], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(10),
      }),
    });
    const settings = workload.addConfigurationFiles('settings', { 'mongod.conf': this.settings(request) });
    server.mount(SETTINGS, settings, { readOnly: true });
    server.mount(ACCOUNTS, accountsVolume(workload, request, ['password'], ['replicas']), { readOnly: true });
    workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'minority');
  }

  public unmetNeeds(request: DatabaseRequest): UnmetNeed[] {
    const { configuration = {} } = this.options;
    const lacksFile = /TLS/.test(configuration['net.tls.mode']) && !('net.tls.certificateKeyFile' in configuration);
    return [
      ...(lacksFile ? needsCertificate(request, 'net.tls.mode') : []),
      ...needsStorage(request),
      ...harmfulSettings(this.applicationName, request, Object.entries(configuration)),
    ];
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const check = clientTask(workload, request, script('mongodb/check.sh'), 'client');
    return { naming: MONGODB_NAMING, access: Object.values(Access), check };
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return task(workload, request, script('mongodb/backup.sh'));
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return task(workload, request, script('mongodb/restore.sh'));
  }

  public verify(): DatabaseTask {
    return { command: ['bash', '-c', script('mongodb/verify.sh')] };
  }

  /** User and password are separate variables, because special characters in a URI would have to be escaped. */
  public clientSettings({ name }: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const parameters = {
      replicaSet: name,
      authSource: 'admin',
      tls: client.authority && 'true',
      tlsCAFile: client.authority,
      connectTimeoutMS: CONNECT_TIMEOUT_MS,
    };
    const options = Object.entries(parameters)
      .filter(([, value]) => value)
      .map((entry) => entry.join('='))
      .join('&');
    return {
      host,
      port: PORT,
      variables: {
        MONGODB_URI: `mongodb://${host}/${encodeURIComponent(client.database)}?${options}`,
        MONGODB_DATABASE: client.database,
        MONGODB_USER: client.user,
        MONGODB_PASSWORD: client.password,
      },
      url: { scheme: 'mongodb', path: [client.database], parameters },
      verifiedBy: ['url', 'variables'],
    };
  }

  /** The image of the exporter has no shell, so the servers create its user. */
  public addMetrics(workload: StatefulWorkload, request: DatabaseRequest): number {
    const password = credentialsOf(request).envValue('exporter-password');
    workload.containers[0].env.addVariable('EXPORTER_PASSWORD', password);
    // The server is in the same pod, so its certificate need not be verified.
    const encryption = demandsTls(request) ? '?tls=true&tlsInsecure=true' : '';
    return addExporter(workload, {
      image: this.options.exporterImage ?? HELPERS.mongodbExporter.image,
      args: ['--collector.diagnosticdata', '--collector.replicasetstatus'],
      envVariables: {
        ...values({ MONGODB_URI: `mongodb://127.0.0.1:${PORT}/admin${encryption}`, MONGODB_USER: 'exporter' }),
        MONGODB_PASSWORD: password,
      },
      port: METRICS_PORT,
    });
  }

  private settings(request: DatabaseRequest): string {
    const settings = {
      'storage.dbPath': IMAGE.dataPath,
      'net.bindIpAll': 'true',
      'security.keyFile': '/tmp/key',
      ...(request.tls ? ENCRYPTION : {}),
      // The server can then join members without TLS. start.sh raises the mode when there are none.
      ...(request.generatedCertificate && { 'net.tls.mode': 'allowTLS' }),
      ...cacheSize(request),
      ...oplogSize(request),
      ...checkpointPeriod(request),
      ...withParameterMap(this.options.configuration),
    };
    return Object.entries(settings)
      .map(([name, value]) => `${name}: ${value}\n`)
      .join('');
  }
}

/**
 * A driver ends the operations on a silent server after this time plus its heartbeat of ten seconds. The default is up
 * to 30 seconds, long after the election.
 */
const CONNECT_TIMEOUT_MS = '5000';

/** https://www.mongodb.com/docs/manual/tutorial/configure-ssl/ */
const ENCRYPTION: { readonly [name: string]: string } = {
  'net.tls.mode': 'requireTLS',
  'net.tls.certificateKeyFile': '/tmp/server.pem',
  'net.tls.CAFile': `${CERTIFICATES}/ca.crt`,
  // Clients log in with passwords.
  'net.tls.allowConnectionsWithoutCertificates': 'true',
};

function task(workload: StatefulWorkload, request: DatabaseRequest, text: string): DatabaseTask {
  const password = credentialsOf(request).envValue('password');
  return backupTask(workload, request, { script: text, service: 'client', password });
}

/** Values are YAML, and may go on in indented lines. */
function checkSingleSettings(workload: StatefulWorkload, settings: { readonly [name: string]: string } = {}): void {
  for (const [name, value] of Object.entries(settings)) {
    if (!/[\r\n]/.test(name) && !/[\r\n]\S/.test(value)) continue;
    warn(
      workload,
      `the setting ${JSON.stringify(name)} of MongoDB has a line end`,
      'the next line would be another setting in mongod.conf',
      'Write each setting as an entry of its own',
    );
  }
}

function requireVoters(workload: StatefulWorkload, { replicas }: DatabaseRequest): void {
  if (replicas <= MAX_VOTERS) return;
  refuse(
    workload,
    `MongoDB has ${replicas} servers`,
    `at most ${MAX_VOTERS} can vote, and the replica set could not be created`,
    `Write at most ${MAX_VOTERS} replicas`,
  );
}
