import { Duration } from 'cdk8s';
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
import { addServer, CERTIFICATES } from '../../toolkit/server/server';
import { harmfulSettings } from '../../toolkit/server/needs';
import { userSettings } from '../../toolkit/server/user-variables';
import { plannedMemory } from '../../toolkit/sizing/sizes';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { MARIADB_NAMING, mysqlSettings } from '../mysql/databases';
import { MARIADB_DIALECT, verifyTask } from '../mysql/dialects';
import { withLockTimeout } from '../mysql/lock-timeout';
import { MariadbOptions } from '../mysql/mariadb-options';
import { MARIADB_PROFILE } from '../mysql/profile';
import {
  addMysqlExporter,
  backupScript,
  encryption,
  issuanceWith,
  mysqlAccounts,
  probes,
  restoreScript,
  STORED_PROGRAMS,
  warnOfUbi,
} from '../mysql/protocol';
import { connectionReserve, redoLog, ringSize } from '../mysql/sizes';
import { Issuance } from '../../model/contract/issuance';
import { demandsTls } from '../../toolkit/tls/issuance';

const IMAGE = officialImage('mariadb');
const PORT = clientPorts('mariadb').client;

/**
 * MariaDB with Galera. See `Engine.mariadb`.
 *
 * The user and the paths are the same as in the official image.
 *
 * @see https://github.com/MariaDB/mariadb-docker
 */
export class Mariadb extends BuiltInEngine {
  public readonly applicationName = 'mariadb';
  public readonly profile = MARIADB_PROFILE;
  public readonly image: string;
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** If it is killed earlier, the server recovers at its next start. */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean = true;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  constructor(private readonly options: MariadbOptions) {
    super();
    this.image = `mariadb:${options.version}`;
    this.issuance = issuanceWith(options.configuration);
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: PORT }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    requireRelease(workload, {
      engine: 'MariaDB',
      version: this.options.version,
      since: [10, 11],
      why: 'a tag that names no release moves to the next one, whose data the one before does not read',
      example: '11.8',
    });
    warnOfUbi(workload, request);
    requireSocketUser(workload, request.image, 'mariadb', 'mysql');
    const server = addServer(workload, request, {
      name: 'mariadb',
      command: ['bash', `${PINNED}/start.sh`],
      args: Object.entries(withLockTimeout(this.settings(workload, request))).map(
        ([name, value]) => `${name}=${value}`,
      ),
      ports: { client: PORT, replication: 4567, increments: 4568, copies: 4444, positions: 4569 },
      environment: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        ...values({ DATABASE: workload.name, SERVICE: workload.serviceName }),
        ...(request.tls ? values({ CERTIFICATES }) : {}),
        ...(request.generatedCertificate && values({ TLS_OPTIONAL: 'yes' })),
        PASSWORD: passwordOf(request),
      },
      dataPath: IMAGE.dataPath,
      scripts: {
        'start.sh': script('mariadb/start.sh', {
          replicas_file: REPLICAS_FILE,
          create_exporter: MARIADB_DIALECT.create_exporter,
        }),
        'member.sh': script('mariadb/member.sh', { replicas_file: REPLICAS_FILE }),
        'databases.sh': script('mysql/databases.sh'),
      },
      files: { replicas: String(request.replicas) },
      filesPath: SCRIPTS,
      ...probes(script('mariadb/alive.sh'), script('mariadb/ready.sh')),
    });
    server.mount(ACCOUNTS, accountsVolume(workload, request, ['password'], ['replicas']), { readOnly: true });
    // A server that shuts down leaves the cluster, whose majority shrinks with it.
    workload.metadata.addAnnotation(LEAVING_ANNOTATION, 'any');
  }

  public unmetNeeds(request: DatabaseRequest): UnmetNeed[] {
    const settings = Object.entries(this.options.configuration ?? {});
    return harmfulSettings(this.applicationName, request, settings, { hasFailover: true });
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    const facts = { naming: MARIADB_NAMING, client: 'mariadb', service: 'client' };
    return mysqlAccounts(workload, request, facts);
  }

  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addMysqlExporter(workload, this.options.exporterImage);
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const password = passwordOf(request);
    return backupTask(workload, request, { script: backupScript('mariadb', 'client'), service: 'client', password });
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const password = passwordOf(request);
    return backupTask(workload, request, { script: restoreScript('mariadb'), service: 'client', password });
  }

  public verify(): DatabaseTask {
    return verifyTask(MARIADB_DIALECT, this.options.configuration);
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    return mysqlSettings(this.applicationName, client.host('client'), client);
  }

  private settings(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
    const memory = plannedMemory(request);
    return {
      wsrep_on: 'ON',
      wsrep_provider: '/usr/lib/galera/libgalera_smm.so',
      wsrep_cluster_name: workload.name,
      wsrep_sst_method: 'mariabackup',
      // The system user `mysql`, which needs no password within the pod.
      wsrep_sst_auth: 'mysql:',
      ...providerOptions(request),
      // The Service spreads connections over all servers, so a read has to wait for acknowledged writes.
      wsrep_sync_wait: '1',
      binlog_format: 'ROW',
      innodb_autoinc_lock_mode: '2',
      skip_name_resolve: 'ON',
      ...(memory ? { innodb_buffer_pool_size: `${Math.floor((memory * 2) / 3)}M` } : {}),
      ...redoLog(request, 'mariadb', this.options.configuration),
      ...connectionReserve(this.options.configuration),
      ...STORED_PROGRAMS,
      ...encryption(request),
      ...userSettings(workload, this.options.configuration),
    };
  }
}

const passwordOf = (request: DatabaseRequest): kplus.EnvValue => credentialsOf(request).envValue('password');

/** https://galeracluster.com/library/documentation/galera-parameters.html */
function providerOptions(request: DatabaseRequest): { [name: string]: string } {
  const options: string[] = [];
  // For an issued certificate, encryption.sh chooses these.
  if (demandsTls(request)) {
    options.push(
      'socket.ssl=YES',
      `socket.ssl_ca=${CERTIFICATES}/ca.crt`,
      `socket.ssl_cert=${CERTIFICATES}/tls.crt`,
      `socket.ssl_key=${CERTIFICATES}/tls.key`,
    );
  }
  // A server that has missed more writes than this file holds needs a full copy.
  options.push(`gcache.size=${ringSize(request)}`);
  return { wsrep_provider_options: options.join(';') };
}
