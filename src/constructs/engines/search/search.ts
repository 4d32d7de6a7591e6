import { ApiObject, Duration, JsonPatch } from 'cdk8s';
import { mountRepositories, repositorySetting, snapshotTask } from './backup';
import { EXPORTER, searchNaming, SearchSecurity, searchStartFiles } from './databases';
import { SEARCH_PROFILE } from './profile';
import { HELPERS } from '../../../images/helpers';
import * as kplus from '../../kplus';
import { ApplicationDatabase } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { EngineProfile } from '../../model/contract/engine-profile';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { PINNED, pinScripts, script, ScriptPath } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { searchExistingClaim } from '../../toolkit/bootstrap/existing-claim';
import { withRegistry } from '../../toolkit/images/default-image';
import { clientPorts, memberPorts, officialImage, OfficialImage } from '../../toolkit/images/official-image';
import { isAtLeast, requireRelease } from '../../toolkit/images/release';
import { databaseVariables } from '../../toolkit/logins/application-databases';
import { credentialsOf } from '../../toolkit/logins/credentials';
import { addExporter } from '../../toolkit/metrics/exporter';
import { configMap } from '../../toolkit/server/configuration';
import { addServer, members } from '../../toolkit/server/server';
import { heap } from '../../toolkit/sizing/sizes';
import { refuseWithoutCertificate } from '../../toolkit/tls/certificates';
import { refuse } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { Issuance } from '../../model/contract/issuance';

const PORT = clientPorts('elasticsearch').client;
const METRICS_PORT = 9114;
const SHARES_PROCESSES = '/spec/template/spec/shareProcessNamespace';

/**
 * The id of the pod: the only random value that its containers share without a Secret. Whoever may read the pod knows
 * it, and gets with it no more than the port of the metrics shows to everybody.
 */
const EXPORTER_PASSWORD = kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_UID);

/** The number of servers that form a new cluster. Later ones join it. */
const FOUNDERS = 3;

/** The folder of certificates within the configuration folder. Servers can read no files outside it. */
export const CERTIFICATES = 'certificates';

/** Options of `Engine.opensearch` and `Engine.elasticsearch`. */
export interface SearchOptions {
  /** The tag of the image, such as '3.4.0' of OpenSearch or '9.5.2' of Elasticsearch, with all three numbers. */
  readonly version: string;

  /**
   * Applications, each with a user of its own. With the name `shop`, the user has all rights in the index `shop` and in
   * indices whose names begin with `shop-`, and none elsewhere. `database(name).connect(workload)` gives the
   * login to an application.
   *
   * @default - none: only the administrator can log in
   */
  readonly databases?: ApplicationDatabase[];

  /**
   * Whether the cluster exists. Servers without data then join it instead of forming a new one. Set this once the
   * cluster runs. It restarts no server.
   *
   * @default false
   */
  readonly isFormed?: boolean;

  /**
   * Server settings, such as `{ 'node.store.allow_mmap': 'true' }`. They override the defaults of this library. A
   * change restarts the servers one by one.
   *
   * @default - the defaults of the server, but files are not mapped into memory: that needs a kernel setting that most
   * nodes do not have
   */
  readonly configuration?: { [name: string]: string };

  /**
   * The image of the exporter, which runs if metrics are enabled.
   *
   * @default 'quay.io/prometheuscommunity/elasticsearch-exporter:v1.9.0'
   * @see https://github.com/prometheus-community/elasticsearch_exporter
   */
  readonly exporterImage?: string;

  /**
   * An image with a statically linked BusyBox, for backups and restores. Some images of the servers have no `tar`.
   *
   * @default 'docker.io/library/busybox:1.37.0-musl'
   */
  readonly shellImage?: string;
}

/** The differences between OpenSearch and Elasticsearch. */
export interface SearchProduct {
  readonly name: string;
  readonly image: string;
  /** The oldest supported release. */
  readonly since: readonly [number, number];
  /** A supported version, for error messages. */
  readonly example: string;
  /** The setting that lists the servers that form a new cluster. */
  readonly founders: string;
  /** The variable with Java options. */
  readonly javaOptions: string;
  /** The beginning of the names of its Java properties. */
  readonly propertyPrefix: string;
  /** Whether the image starts an init process, which reaps orphans. */
  readonly hasInit?: boolean;
  /** The administrator, and the variable with the password. */
  readonly user: string;
  readonly password: string;
  /** Whether the server refuses all logins until the index with the users exists. */
  readonly refusesEarly?: boolean;
  /** The setting, and its value, that gives everybody full access. */
  readonly open: readonly [string, string];
  /** Matches variables that the image treats as settings, and describes their names for the error message. */
  readonly settings: readonly [RegExp, string];
  /** Settings that require passwords and encryption. */
  readonly closed: { readonly [name: string]: string };
  readonly security: SearchSecurity;
  /** Whether the administrator may restore the templates and settings in a snapshot. */
  readonly restoresGlobalState: boolean;
  /** The first release that takes a renewed certificate without a restart, and the settings that it needs for that. */
  readonly reload: { readonly since: readonly number[]; readonly settings: { readonly [name: string]: string } };
  /** More variables for the image. */
  readonly environment?: { readonly [name: string]: string };
  /** Replaces the content of `opensearch-security/internal_users.yml` in the image. */
  readonly users?: string;
}

/**
 * OpenSearch, which is a fork of Elasticsearch, and Elasticsearch. See `Engine.opensearch` and `Engine.elasticsearch`.
 */
export class Search extends BuiltInEngine {
  public readonly applicationName: string;
  public readonly image: string;
  public readonly databases: readonly ApplicationDatabase[];
  public readonly readinessModel = ReadinessModel.MAJORITY;
  /** The server flushes its memory to disk. */
  public readonly terminationGracePeriod = Duration.minutes(2);
  public readonly securityContext: kplus.PodSecurityContextProps;
  public readonly supportsTls: boolean = true;
  public readonly reloadsCertificates: boolean;
  declare public readonly issuance?: Issuance;
  public readonly supportsZones: boolean = true;

  private readonly officialImage: OfficialImage;
  private readonly product: SearchProduct;
  private readonly options: SearchOptions;

  constructor(product: SearchProduct, options: SearchOptions) {
    super();
    this.databases = options.databases ?? [];
    this.product = product;
    this.options = options;
    this.applicationName = product.name.toLowerCase();
    this.image = `${product.image}:${options.version}`;
    this.reloadsCertificates = isAtLeast(options.version, product.reload.since);
    // Nothing would restart an earlier release for a renewal.
    if (this.reloadsCertificates && this.profile.requiresCredentials) this.issuance = {};
    this.officialImage = officialImage(product.image);
    this.securityContext = this.officialImage.securityContext;
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: PORT }];
  }

  public get profile(): EngineProfile {
    const [setting, value] = this.product.open;
    return { ...SEARCH_PROFILE, requiresCredentials: String(this.options.configuration?.[setting]) !== value };
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { name, since, example, environment, ...product } = this.product;
    requireRelease(workload, {
      engine: name,
      version: this.options.version,
      since,
      parts: 3,
      why: 'images are tagged with all three numbers, and older releases need other settings',
      example,
    });
    requireNames(workload, product.settings, this.options.configuration);
    const password = this.password(workload, request);
    const hasExporterUser = password !== undefined && request.metrics === true;
    const hasScript = this.databases.length > 0 || hasExporterUser || request.zones !== undefined || request.recorded;
    const scripts = hasScript ? searchStartFiles(product, this.databases, this.officialImage.dataPath) : {};
    const ready = script('search/ready.sh', {
      admin_user: password ? product.user : '',
      password_variable: password ? product.password : '',
      refuses_early: password && product.refusesEarly ? 'yes' : '',
    });
    // Servers read this only when they start without data. In the pod template, a change would restart all.
    const files = configMap(workload, {
      ...(this.options.isFormed ? {} : { founders: founders(workload, request) }),
      ...scripts,
    });
    const container = addServer(workload, request, {
      name: this.applicationName,
      ...(hasScript ? { command: ['bash', `${PINNED}/start.sh`], args: [...product.security.entrypoint] } : {}),
      ports: { client: PORT, transport: memberPorts(this.product.image).transport },
      environment: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        ...(password ? { [product.password]: password } : {}),
        ...(hasExporterUser ? { EXPORTER_PASSWORD } : {}),
        [product.founders]: kplus.EnvValue.fromConfigMap(files, 'founders', { optional: true }),
        ...values({ ...environment, [product.javaOptions]: this.javaOptions(request) }),
        ...values(this.settings(workload, request, password !== undefined)),
        ...databaseVariables(workload, this.databases, searchNaming(name)),
      },
      dataPath: this.officialImage.dataPath,
      certificatesPath: `${this.officialImage.configuration}/${CERTIFICATES}`,
      readiness: kplus.Probe.fromCommand(['sh', '-c', ready], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(10),
      }),
    });
    if (hasScript) {
      const volume = kplus.Volume.fromConfigMap(workload, 'ConfigurationVolume', files, { name: 'configuration' });
      pinScripts(workload, [container], volume, scripts);
    } else {
      searchExistingClaim(workload, {
        image: withRegistry(this.image),
        script: script('search/search-volume.sh', { data_folder: this.officialImage.dataPath }),
        entrypoint: product.security.entrypoint,
      });
    }
    // Otherwise Java is PID 1, and the children of each probe that times out stay as zombies.
    if (!product.hasInit) ApiObject.of(workload).addJsonPatch(JsonPatch.add(SHARES_PROCESSES, true));
    if (password) this.mountUsers(workload, container);
    mountRepositories(workload, request, container);
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, 'search/backup.sh', request.backupClaim!);
  }

  public restore(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, request, 'search/restore.sh', request.restoreClaim!);
  }

  public clientSettings(_workload: StatefulWorkload, _request: DatabaseRequest, client: Client): ClientSettings {
    const host = client.host('client');
    const prefix = this.product.name.toUpperCase();
    return {
      host,
      port: PORT,
      variables: {
        [`${prefix}_URL`]: `https://${host}:${PORT}`,
        [`${prefix}_INDEX`]: client.database,
        [`${prefix}_USERNAME`]: client.user,
        [`${prefix}_PASSWORD`]: client.password,
        [`${prefix}_CA_FILE`]: client.authority,
      },
      url: { scheme: 'https' },
    };
  }

  public addMetrics(workload: StatefulWorkload, request: DatabaseRequest): number {
    const password = this.password(workload, request);
    return addExporter(workload, {
      image: this.options.exporterImage ?? HELPERS.searchExporter.image,
      // The server is in the same pod, so its certificate need not be verified.
      args: [`--es.uri=${password ? 'https' : 'http'}://127.0.0.1:${PORT}`, '--es.ssl-skip-verify'],
      envVariables: password && {
        POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
        ...values({ ES_USERNAME: `${EXPORTER}-$(POD_NAME)` }),
        ES_PASSWORD: EXPORTER_PASSWORD,
      },
      port: METRICS_PORT,
      // With the user of the server, it could read the passwords in the environment of that process.
      isNobody: !this.product.hasInit,
    });
  }

  private task(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    path: ScriptPath,
    claim: kplus.IPersistentVolumeClaim,
  ): DatabaseTask {
    const {
      product: { user, restoresGlobalState },
      options: { shellImage },
    } = this;
    const password = this.password(workload, request);
    return snapshotTask(workload, request, { path, claim, user, password, restoresGlobalState, shellImage });
  }

  /** By default, the server keeps the addresses of the others for a minute, on top of the cache of the cluster. */
  private javaOptions(request: DatabaseRequest): string {
    const cache = `-D${this.product.propertyPrefix}.networkaddress.cache`;
    return [heap(request) ?? [], `${cache}.ttl=1`, `${cache}.negative.ttl=1`].flat().join(' ');
  }

  /** Mounts the file with the initial users. */
  private mountUsers(workload: StatefulWorkload, container: kplus.Container): void {
    if (!this.product.users) return;
    const file = 'internal_users.yml';
    const users = workload.addConfigurationFiles('users', { [file]: this.product.users });
    const folder = `${this.officialImage.configuration}/opensearch-security`;
    container.mount(`${folder}/${file}`, users, { subPath: file, readOnly: true });
  }

  private settings(
    workload: StatefulWorkload,
    request: DatabaseRequest,
    isClosed: boolean,
  ): { [name: string]: string } {
    const {
      product: { closed, reload },
      options: { configuration },
    } = this;
    return {
      'cluster.name': workload.name,
      'node.name': '$(POD_NAME)',
      'network.host': '0.0.0.0',
      'network.publish_host': '$(POD_IP)',
      'discovery.seed_hosts': workload.serviceName,
      // Otherwise it needs a higher vm.max_map_count than most nodes have, which only a privileged container can set.
      'node.store.allow_mmap': 'false',
      ...(request.zones ? { 'cluster.routing.allocation.awareness.attributes': 'zone' } : {}),
      ...(isClosed ? { ...closed, ...(this.reloadsCertificates ? reload.settings : {}) } : {}),
      // Programs in JavaScript may pass numbers and booleans.
      ...Object.fromEntries(Object.entries(configuration ?? {}).map(([name, value]) => [name, String(value)])),
      ...repositorySetting(workload, request, configuration?.['path.repo']),
    };
  }

  /** @throws unless there are a password and certificates, or the user explicitly chose full access for everybody */
  private password(workload: StatefulWorkload, request: DatabaseRequest): kplus.EnvValue | undefined {
    const { credentials, tls } = request;
    const {
      name,
      open: [setting, value],
    } = this.product;
    const isOpen = !this.profile.requiresCredentials;
    if (isOpen && (credentials || tls || this.databases.length > 0)) {
      refuse(
        workload,
        `${name} is given a Secret, and '${setting}' is ${value}`,
        'nobody would be asked for the password, and nothing would be encrypted',
        'Leave that setting out, or credentials, tlsSecretName and databases',
      );
    }
    if (isOpen) return undefined;
    const why = 'it asks for passwords only where connections are encrypted';
    const open = `. Or let everybody who reaches it read and change everything: configuration: { '${setting}': '${value}' }`;
    if (!tls) refuseWithoutCertificate(workload, `${name} has no certificate`, why, open);
    return credentialsOf(request).envValue('password');
  }
}

/** The servers that form a new cluster. A majority of them is enough to start. */
function founders(workload: StatefulWorkload, request: DatabaseRequest): string {
  const replicas = Math.min(FOUNDERS, request.replicas);
  return members(workload, { ...request, replicas }, (_, ordinal) => `${workload.name}-${ordinal}`).join();
}

/** @throws if the image would silently ignore a setting */
function requireNames(
  workload: StatefulWorkload,
  [names, parts]: SearchProduct['settings'],
  configuration: { [name: string]: string } = {},
): void {
  for (const [name, value] of Object.entries(configuration)) {
    if (names.test(name) && value !== '') continue;
    refuse(
      workload,
      `the setting '${name}' is '${value}'`,
      `the image ignores settings unless they have a value, and ${parts} in their name`,
      "Write its full name and a value, such as { 'node.processors': '4' }",
    );
  }
}
