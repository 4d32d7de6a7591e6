import { Duration, Size } from 'cdk8s';
import { addresses } from './addresses';
import { isAlpine, requireSenders, requireUser, requireVersion, warnOfIgnored } from './checks';
import { officialTag } from './official-tag';
import { POSTGRESQL_PROFILE } from './profile';
import { dataDirectories } from './volumes';
import { HELPERS } from '../../../../images/helpers';
import { LOCAL_SUPERUSER_ANNOTATION } from '../../../../manifest/annotations';
import { PARAMETERS_KEY } from '../../../../manifest/parameters-file';
import * as kplus from '../../../kplus';
import { AccountSupport, Declared, UnmetNeed } from '../../../model/contract/account-support';
import { Client, ClientSettings } from '../../../model/contract/client';
import { DatabaseRequest, DatabaseTask } from '../../../model/contract/request-and-tasks';
import { ArchiveSupport } from '../../../model/contract/task-plan';
import { pinScripts, script } from '../../../scripts/script';
import { BuiltInEngine } from '../../../toolkit/base/built-in-engine';
import { officialImage } from '../../../toolkit/images/official-image';
import { ACCOUNTS, accountsVolume, credentialsOf } from '../../../toolkit/logins/credentials';
import { addExporter } from '../../../toolkit/metrics/exporter';
import { configuration } from '../../../toolkit/server/configuration';
import { harmfulSettings } from '../../../toolkit/server/needs';
import { userSettings } from '../../../toolkit/server/user-variables';
import { mountCertificates } from '../../../toolkit/tls/certificates';
import { UNPRIVILEGED, values } from '../../../pod-parts/container-parts';
import { ClientService } from '../../../workload/options/client-service';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { accountsScript, postgresqlAccounts } from '../accounts/accounts';
import { hostBasedAuthentication, Logins, userNameMaps } from '../authentication';
import { postgresqlSettings } from '../client-settings';
import { ContainerParts } from '../container-parts';
import { BUCKET_FILES, ContinuousBackups } from '../continuous/continuous-backups';
import { unmetNeeds } from '../needs';
import { PostgresqlOptions } from '../options';
import { MAX_WAL_SENDERS, memorySizes, reservedConnections, scratchSettings, settings } from '../parameters';
import { CERTIFICATES, CONFIGURATION, MEMORY, PORT, SOCKET } from '../paths';
import { SplitParameters } from '../server/reload';
import { CREDENTIAL_KEYS, task } from '../task';
import { Issuance } from '../../../model/contract/issuance';
import { demandsTls, unlessOwnTls } from '../../../toolkit/tls/issuance';

const METRICS_PORT = 9187;
const OWN_TLS = /^(ssl(_(cert|key)_file)?|config_file)$/i;

/**
 * The base class of all modes of PostgreSQL. See `Engine.postgresql`, and `Patroni` for the recommended form.
 *
 * The user and the paths are the same as in the official images. Another image may need another `securityContext`.
 *
 * @see https://github.com/docker-library/postgres
 */
export abstract class Postgresql extends BuiltInEngine {
  public readonly applicationName = 'postgresql';
  public readonly profile = POSTGRESQL_PROFILE;
  public readonly image: string;
  public readonly hasImageOfUser: boolean;
  /**
   * A fast shutdown ends with a checkpoint. According to the documentation of the image, even 90 seconds may be too
   * short.
   */
  public readonly terminationGracePeriod = Duration.minutes(5);
  public readonly securityContext: kplus.PodSecurityContextProps;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;

  protected abstract readonly hasStandbys: boolean;
  /** How the Service for writes selects the primary. */
  protected abstract readonly primary: Pick<ClientService, 'onlyOrdinal0' | 'roleLabels'>;

  constructor(protected readonly options: PostgresqlOptions) {
    super();
    this.image = options.failover?.image ?? `postgres:${officialTag(options.version)}`;
    this.issuance = unlessOwnTls(Object.keys(options.parameters ?? {}), OWN_TLS, { isOptional: true });
    this.hasImageOfUser = options.failover?.image !== undefined;
    this.securityContext = officialImage(isAlpine(options.version) ? 'postgres:alpine' : 'postgres').securityContext;
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [
      { name: 'read-write', port: PORT, portName: 'postgresql', ...this.primary },
      { name: 'read-only', port: PORT, portName: 'postgresql' },
    ];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const directories = dataDirectories(requireVersion(workload, this.options.version));
    requireUser(workload, request.image);
    const credentials = credentialsOf(request);
    requireSenders(workload, request.replicas, this.options.parameters?.max_wal_senders ?? MAX_WAL_SENDERS);
    const environment = {
      POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
      ...values({ PGDATA: directories.data, ...addresses(workload, request) }),
    };
    const containers = this.addContainers(workload, request, {
      common: { image: request.image, resources: request.resources, securityContext: UNPRIVILEGED },
      environment,
      preparation: {
        ...values({ VOLUME: directories.mount }),
        REPLICATION_PASSWORD: credentials.envValue('replication-password'),
      },
    });
    // A validation runs at synthesis, when the user has added all variables and volumes.
    workload.node.addValidation({
      validate: () => {
        warnOfIgnored(workload);
        return [];
      },
    });

    const data = workload.addClaim('data', { storage: request.storage, storageClassName: request.storageClassName });
    const continuous = this.continuousBackups(workload, request);
    const scripts = { ...this.scripts(), 'accounts.sh': accountsScript(), ...continuous?.scripts };
    const logins = this.logins(workload, request);
    if (!logins.superuser) workload.metadata.addAnnotation(LOCAL_SUPERUSER_ANNOTATION, 'postgres');
    const rules = this.loginRules(logins);
    const files = configuration(workload, {
      ...scripts,
      ...this.filesOfOtherPods(),
      ...(this.hasStandbys && { replicas: String(request.replicas) }),
      'sizes.conf': this.sizesFile(request),
      [PARAMETERS_KEY]: this.userParameters(request).file,
      ...rules,
      ...continuous?.files,
      'pg_ident.conf': userNameMaps(logins),
    });
    const memory = { medium: kplus.EmptyDirMedium.MEMORY };
    const passwords = kplus.Volume.fromEmptyDir(workload, 'Passwords', 'replication', memory);
    // The default of container runtimes is 64 MiB, which is too little for parallel queries.
    const shared = kplus.Volume.fromEmptyDir(workload, 'SharedMemory', 'shared-memory', memory);
    const liveFiles = [...Object.keys(rules), 'replicas', 'sizes.conf', PARAMETERS_KEY];
    if (continuous) liveFiles.push(...BUCKET_FILES);
    liveFiles.push(...this.furtherLiveFiles());
    const accounts = accountsVolume(workload, request, CREDENTIAL_KEYS, liveFiles);
    for (const container of containers) {
      container.mount(directories.mount, data);
      container.mount(CONFIGURATION, files, { readOnly: true });
      container.mount(ACCOUNTS, accounts, { readOnly: true });
      if (this.hasStandbys) container.mount(MEMORY, passwords);
      container.mount('/dev/shm', shared);
      mountCertificates(container, workload, request, CERTIFICATES);
    }
    pinScripts(workload, containers, files, scripts);
  }

  /**
   * The exporter connects through the socket of the server, where it needs no password, and has the rights of the role
   * pg_monitor.
   */
  public addMetrics(workload: StatefulWorkload, _request: DatabaseRequest): number {
    return addExporter(workload, {
      image: this.options.exporterImage ?? HELPERS.postgresqlExporter.image,
      envVariables: { DATA_SOURCE_NAME: kplus.EnvValue.fromValue(`host=${SOCKET} user=exporter dbname=postgres`) },
      port: METRICS_PORT,
      socket: SOCKET,
      // Request and limit are equal, so that the exporter never causes the eviction of its pod.
      resources: {
        cpu: { request: kplus.Cpu.millis(10) },
        memory: { request: Size.mebibytes(64), limit: Size.mebibytes(64) },
      },
    });
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    const user = this.logins(workload, request).backupRole ? 'backup' : 'postgres';
    return { command: ['sh', '-c', script('postgresql/dumps/backup.sh')], ...task(workload, request, user) };
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return { command: ['sh', '-c', script('postgresql/dumps/restore.sh')], ...task(workload, request, 'postgres') };
  }

  public verify(): DatabaseTask {
    return {
      command: ['sh', '-c', script('postgresql/dumps/verify.sh'), 'sh', ...scratchSettings(this.options.parameters)],
    };
  }

  public archiveSupport(workload: StatefulWorkload, request: DatabaseRequest): ArchiveSupport {
    const { parameters } = this.options;
    const command = ['sh', '-c', script('postgresql/archive/restore-to-time.sh'), 'sh', ...scratchSettings(parameters)];
    return {
      download: script('postgresql/archive/download-archive.sh'),
      restore: { command, ...task(workload, request, 'postgres') },
    };
  }

  public clientSettings(_workload: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    return postgresqlSettings(request, client);
  }

  public unmetNeeds(request: DatabaseRequest, declared: Declared): UnmetNeed[] {
    const { parameters = {} } = this.options;
    const archivesWal = this.profile.backups.method === 'continuous' && request.backups !== undefined;
    const facts = { hasFailover: this.hasStandbys, archivesWal };
    return [
      ...unmetNeeds(this.options, request, declared),
      ...harmfulSettings(this.applicationName, request, Object.entries(parameters), facts),
    ];
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    return postgresqlAccounts(workload, request, this.options);
  }

  protected logins(workload: StatefulWorkload, request: DatabaseRequest): Logins {
    const { restore, generatedCredentials } = request;
    const { superuserAccess = !generatedCredentials } = this.options;
    return {
      encrypted: demandsTls(request),
      superuser: restore || superuserAccess,
      backupRole: !superuserAccess,
      localReplication: this.hasStandbys,
      anyUser: workload.securityContext.user !== this.securityContext.user,
    };
  }

  /** Adds the containers that mount the data. */
  protected abstract addContainers(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    parts: ContainerParts,
  ): kplus.Container[];

  /** The files of the ConfigMap that these containers run. */
  protected abstract scripts(): { [name: string]: string };

  /** Further files of the ConfigMap that running servers load. */
  protected furtherLiveFiles(): string[] {
    return [];
  }

  /** Files of the ConfigMap that only the pods of another mode mount. */
  protected filesOfOtherPods(): { [name: string]: string } {
    return {};
  }

  protected continuousBackups(workload: StatefulWorkload, request: DatabaseRequest): ContinuousBackups | undefined {
    return this.profile.backups.method === 'continuous' ? ContinuousBackups.of(workload, request) : undefined;
  }

  /** The files of the ConfigMap that say who may log in. */
  protected loginRules(logins: Logins): { [name: string]: string } {
    return { 'pg_hba.conf': hostBasedAuthentication(logins) };
  }

  /** Splits the user's parameters into those that need a restart, and those that running servers reload. */
  protected abstract userParameters(request: DatabaseRequest): SplitParameters;

  protected commandOfServer(workload: StatefulWorkload, request: DatabaseRequest): string[] {
    const own = userSettings(workload, this.userParameters(request).atStart);
    return ['postgres', ...settings({ listen_addresses: '*', ...this.parameters(request, {}), ...own })];
  }

  /** The settings that follow the size of the claim. They are in a file, so that a larger claim restarts no server. */
  protected abstract sizesFile(request: DatabaseRequest): string;

  /**
   * The library's own parameters, which the user's parameters override.
   *
   * @param replication the settings by which standbys follow the primary
   */
  protected parameters(request: DatabaseRequest, replication: { [name: string]: string }): { [name: string]: string } {
    return {
      // The scripts and the exporter expect the socket here. Images may have another default.
      unix_socket_directories: SOCKET,
      hba_file: `${CONFIGURATION}/pg_hba.conf`,
      ident_file: `${CONFIGURATION}/pg_ident.conf`,
      ...replication,
      ...memorySizes(request),
      ...reservedConnections(request, this.options),
      ...(request.tls
        ? { ssl: 'on', ssl_cert_file: `${CERTIFICATES}/tls.crt`, ssl_key_file: `${CERTIFICATES}/tls.key` }
        : {}),
    };
  }
}
