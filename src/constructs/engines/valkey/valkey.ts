import { Duration, Size } from 'cdk8s';
import { addValkeyExporter } from './exporter';
import { valkeyAccounts } from './accounts';
import { withCacheOptions } from './cache';
import { addMember, addStandalone, IMAGE, LINES_FILE, PORT, SENTINEL_PORT } from './containers';
import { memorySettings } from './memory';
import { VALKEY_PROFILE } from './profile';
import { addProxy, PROXY_PORT } from './proxy';
import { HELPERS } from '../../../images/helpers';
import { parseLines } from '../../../images/parameters/dialect';
import * as kplus from '../../kplus';
import { AccountSupport, UnmetNeed } from '../../model/contract/account-support';
import { Client, ClientSettings } from '../../model/contract/client';
import { EngineProfile } from '../../model/contract/engine-profile';
import { DatabaseRequest, DatabaseTask } from '../../model/contract/request-and-tasks';
import { script } from '../../scripts/script';
import { BuiltInEngine } from '../../toolkit/base/built-in-engine';
import { requireRelease } from '../../toolkit/images/release';
import { credentialsOf } from '../../toolkit/logins/credentials';
import { CERTIFICATES } from '../../toolkit/server/server';
import { keepReferences } from '../../toolkit/server/user-variables';
import { authority, certificates } from '../../toolkit/tls/certificates';
import { fillPlaceholders } from '../../validation/placeholders';
import { refuse, warn } from '../../validation/refuse';
import { values } from '../../pod-parts/container-parts';
import { ClientService } from '../../workload/options/client-service';
import { ReadinessModel } from '../../workload/options/readiness-model';
import { StatefulWorkload } from '../../workload/stateful-workload';
import { harmfulSettings, needsCertificate, needsStandbys } from '../../toolkit/server/needs';
import { Issuance } from '../../model/contract/issuance';
import { unlessOwnTls } from '../../toolkit/tls/issuance';
import { offerTls, PROXY_TLS_PORT, TLS_PORT, withoutIssued } from './offered-tls';
import { Driver } from '../../model/options/connect-options';

/** Options of `Engine.valkey` and `Engine.redis`. */
export interface ValkeyOptions {
  /** The tag of the official image, such as '9.1' or '8.1-alpine': 7.2 or later, and 6.2 for Redis. */
  readonly version: string;

  /**
   * Makes the server a cache with this memory limit, of which two fifths hold data. It evicts the least recently
   * used keys, writes nothing to disk, and starts empty after each restart. It is `standalone` unless you write
   * `sentinel`, and the database has `Claim.none()` unless you write `claim`.
   *
   * @default - the server keeps its data, and refuses writes when its memory is full
   */
  readonly cacheMemory?: Size;

  /**
   * Server settings, such as `{ 'maxmemory-policy': 'allkeys-lru' }`. They override the defaults of this library. A
   * change restarts the servers one by one.
   *
   * @default - the defaults of Valkey, but with an append-only file that is synced before each answer, unless the
   * server is a cache. `{ appendfsync: 'everysec' }` is faster, and loses the last second in a power cut. With a memory
   * limit, `maxmemory` is 40% of that limit
   * @see https://valkey.io/topics/valkey.conf/
   */
  readonly configuration?: { [name: string]: string };

  /**
   * Lines of a configuration file, for directives that repeat or have several arguments, such as
   * `rename-command FLUSHALL ""`. They override `configuration`.
   *
   * @default - none
   */
  readonly configurationLines?: string[];

  /**
   * Whether Sentinels replace a lost primary. Without them, ordinal 0 is always the primary, and any client can write
   * through the Service `<name>-read-write`; while that server is away, nobody can. Do not change it for a database
   * that has replicas: a server other than ordinal 0 may have the latest writes.
   *
   * @default - true, unless the server is `standalone`
   */
  readonly sentinel?: boolean;

  /**
   * One server without Sentinel and without the code for replicas: the manifests are less than half as long. Clients
   * connect as with `sentinel: false`. A change between the two restarts the server, which keeps its data.
   *
   * @default - true with `cacheMemory`, unless you write `sentinel`. Otherwise false: `replicas` can grow without a
   * restart
   */
  readonly standalone?: boolean;

  /**
   * The name by which clients ask Sentinel for the primary. Set it before the first start.
   *
   * @default - the name of the database
   */
  readonly primaryName?: string;

  /**
   * The DNS suffix of the host names that Sentinel answers with, such as `shop.svc.cluster.local`. Clients in other
   * namespaces need it if they ask Sentinel. Set it before the first start.
   *
   * @default - none: only pods of the same namespace can resolve the names
   */
  readonly domain?: string;

  /**
   * Whether clients need a password. Without one, everybody who can reach a server can read and change everything, so
   * name its `clients`. Only without Sentinel.
   *
   * @default true
   */
  readonly authentication?: boolean;

  /**
   * The image of HAProxy, which forwards clients to the primary. It runs with Sentinel.
   *
   * @default 'docker.io/library/haproxy:3.2'
   */
  readonly proxyImage?: string;

  /**
   * The image of the exporter, which runs if metrics are enabled. It needs a shell.
   *
   * @default 'docker.io/oliver006/redis_exporter:v1.100.0-alpine'
   * @see https://github.com/oliver006/redis_exporter
   */
  readonly exporterImage?: string;
}

/**
 * Valkey or Redis, with Sentinel or with a fixed primary. See `Engine.valkey`.
 *
 * The user and the paths are the same as in the official images of Valkey and Redis.
 *
 * @see https://github.com/valkey-io/valkey-container
 */
export class Valkey extends BuiltInEngine {
  public readonly applicationName: string;
  public readonly image: string;
  /**
   * A replica needs a primary. With Sentinel it is the primary of the last run, or a server that a majority elects, and
   * the first start needs all servers.
   */
  public readonly readinessModel: ReadinessModel;
  /** A primary waits for its replicas, and flushes its memory to disk. */
  public readonly terminationGracePeriod = Duration.minutes(2);
  public readonly securityContext: kplus.PodSecurityContextProps = IMAGE.securityContext;
  public readonly needsMajority: boolean;
  public readonly supportsTls: boolean = true;
  declare public readonly issuance?: Issuance;
  public readonly reloadsCertificates: boolean = true;
  public readonly cacheMemory?: Size;
  public readonly isCache: boolean;

  private readonly options: ValkeyOptions;
  private readonly hasSentinel: boolean;

  constructor(options: ValkeyOptions, product: 'valkey' | 'redis' = 'valkey') {
    super();
    options = withCacheOptions(options);
    this.options = options;
    this.applicationName = product;
    this.cacheMemory = options.cacheMemory;
    this.isCache = mayDropData(options);
    this.image = `${product === 'valkey' ? 'valkey/valkey' : product}:${options.version}`;
    const settings = [...Object.keys(options.configuration ?? {}), ...(options.configurationLines ?? [])];
    this.issuance = unlessOwnTls(settings, /^[ \t]*tls-(port|cert-file)\b/im, { isOptional: true });
    this.hasSentinel = options.sentinel ?? !options.standalone;
    this.needsMajority = this.hasSentinel;
    this.readinessModel = this.hasSentinel ? ReadinessModel.MAJORITY : ReadinessModel.ORDINAL_0;
  }

  /** With Sentinel the primary can change, so clients ask for it, or go through the proxy. */
  public clientServices({ generatedCertificate }: DatabaseRequest): ClientService[] {
    const tlsPort = generatedCertificate ? TLS_PORT : undefined;
    const readWrite = { name: 'read-write', port: PORT, portName: this.applicationName, tlsPort };
    const readOnly = { ...readWrite, name: 'read-only' };
    if (!this.hasSentinel) return [{ ...readWrite, onlyOrdinal0: true }, readOnly];
    const ofProxy = { targetPort: PROXY_PORT, tlsTargetPort: tlsPort && PROXY_TLS_PORT };
    return [{ name: 'sentinel', port: SENTINEL_PORT }, readOnly, { ...readWrite, ...ofProxy }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { applicationName: name, hasSentinel } = this;
    const isValkey = name === 'valkey';
    requireRelease(workload, {
      engine: isValkey ? 'Valkey' : 'Redis',
      version: this.options.version,
      since: isValkey ? [7, 2] : [6, 2],
      why: 'a tag that names no release moves to the next one, whose files the one before does not read',
      example: isValkey ? '9.1' : '8.2',
    });
    checkNames(workload, this.options);
    const args = Object.entries(this.settings(request)).flatMap(([setting, value]) => [`--${setting}`, `${value}`]);
    const server = { ...this.options, name, args, hasSentinel, password: passwordOf(workload, request, this.options) };
    if (this.options.standalone) {
      requireAlone(workload, request, this.options);
      addStandalone(workload, withoutIssued(request), server);
    } else {
      addMember(workload, withoutIssued(request), server);
      if (hasSentinel) addProxy(workload, this.options.proxyImage ?? HELPERS.haproxy.image);
    }
    if (request.generatedCertificate) offerTls(workload, request);
  }

  public get profile(): EngineProfile {
    return { ...VALKEY_PROFILE, requiresCredentials: this.options.authentication ?? true };
  }

  public unmetNeeds(request: DatabaseRequest): UnmetNeed[] {
    const { configuration = {}, configurationLines = [] } = this.options;
    const settings = [...Object.entries(configuration), ...parseLines(configurationLines.join('\n'))];
    const lacksFile = Number(configuration['tls-port']) > 0 && !('tls-cert-file' in configuration);
    return [
      ...(lacksFile ? needsCertificate(request, 'tls-port') : []),
      ...needsStandbys(request, 'min-replicas-to-write', Number(configuration['min-replicas-to-write'])),
      ...harmfulSettings(this.applicationName, request, settings, { hasFailover: this.hasSentinel }),
    ];
  }

  public accountSupport(workload: StatefulWorkload, request: DatabaseRequest): AccountSupport {
    return valkeyAccounts(workload, withoutIssued(request), {
      hasSentinel: this.hasSentinel,
      version: this.options.version,
    });
  }

  public clientSettings({ name }: StatefulWorkload, request: DatabaseRequest, client: Client): ClientSettings {
    const { primaryName = name } = this.options;
    const isSentinel = this.hasSentinel && client.service === 'sentinel';
    const port = client.authority && request.generatedCertificate ? TLS_PORT : PORT;
    const scheme = client.authority ? 'rediss' : 'redis';
    const defaultUser = 'default';
    const login = {
      REDIS_PREFIX: `${client.database}:`,
      REDIS_USERNAME: client.user,
      REDIS_PASSWORD: client.password,
      REDIS_CA_FILE: client.authority,
    };
    const sentinel = {
      REDIS_SENTINEL_HOST: client.host('sentinel'),
      REDIS_SENTINEL_PORT: String(SENTINEL_PORT),
      REDIS_MASTER_NAME: primaryName,
    };
    if (isSentinel) {
      const url = { scheme: `${scheme}+sentinel`, path: [primaryName, '0'] };
      return {
        host: sentinel.REDIS_SENTINEL_HOST,
        port: SENTINEL_PORT,
        variables: { ...sentinel, ...login },
        url,
        defaultUser,
        hasNoTls: request.generatedCertificate,
      };
    }
    const host = client.host('read-write');
    const address = { REDIS_HOST: host, REDIS_PORT: String(port) };
    // An application may ask the Sentinels instead.
    const hasBoth = this.hasSentinel && client.service === undefined && port === PORT;
    return {
      host,
      port,
      variables: { ...address, ...(hasBoth && sentinel), ...login },
      url: { scheme },
      verifiedBy: client.driver === Driver.NODE ? ['url'] : [],
      defaultUser,
    };
  }

  public addMetrics(workload: StatefulWorkload, request: DatabaseRequest): number {
    return addValkeyExporter(workload, withoutIssued(request), this.options.exporterImage);
  }

  public backup(workload: StatefulWorkload, request: DatabaseRequest): DatabaseTask {
    return this.task(workload, withoutIssued(request), script('valkey/backup.sh'));
  }

  public restore(workload: StatefulWorkload, written: DatabaseRequest): DatabaseTask {
    const request = withoutIssued(written);
    const task = this.task(workload, request, script('valkey/restore.sh'), scratchVariables(this.options));
    // Its scratch server sends the keys, and cannot use TLS without a certificate.
    return { ...task, mounts: certificates(workload, request, CERTIFICATES) };
  }

  public verify(): DatabaseTask {
    const environment = userValues(scratchVariables(this.options), []);
    return { command: ['sh', '-c', script('valkey/verify.sh')], environment };
  }

  private task(workload: StatefulWorkload, request: DatabaseRequest, text: string, more: Variables = {}): DatabaseTask {
    const own = {
      ...values({ NAME: workload.name, CERTIFICATES: request.tls ? CERTIFICATES : '' }),
      PASSWORD: passwordOf(workload, request, this.options),
    };
    const ownNames = Object.keys({ ...own, ...workload.containers[0].env.variables });
    const primary: Variables = this.hasSentinel ? { PRIMARY_NAME: this.options.primaryName || workload.name } : {};
    return {
      command: ['sh', '-c', text],
      environment: { ...own, ...userValues({ ...primary, ...more }, ownNames) },
      mounts: authority(workload, request, CERTIFICATES),
    };
  }

  private settings(request: DatabaseRequest): { [name: string]: string } {
    // A cache that refuses writes for lack of a replica would only fail its application.
    const writesAlone = this.hasSentinel && this.isCache;
    const syncs = !this.isCache && this.cacheMemory === undefined;
    return {
      appendonly: 'yes',
      ...(syncs && { appendfsync: 'always' }),
      ...memorySettings(request, this.options),
      // Replicas answer once a second, so this is the shortest lag.
      ...(this.hasSentinel && (writesAlone ? { 'min-replicas-to-write': '0' } : { 'min-replicas-max-lag': '1' })),
      ...this.options.configuration,
      ...(this.options.configurationLines && { include: LINES_FILE }),
    };
  }
}

function mayDropData({ configuration = {}, configurationLines = [] }: ValkeyOptions): boolean {
  const lines = [...Object.entries(configuration).map((entry) => entry.join(' ')), ...configurationLines];
  const has = (pattern: RegExp): boolean => lines.some((line) => pattern.test(line));
  return has(/^maxmemory-policy +allkeys-/) || (has(/^appendonly +no/) && has(/^save[ "']*$/));
}

/** @throws if a standalone server would have peers */
function requireAlone(workload: StatefulWorkload, { replicas }: DatabaseRequest, options: ValkeyOptions): void {
  const { cacheMemory, sentinel } = options;
  if (replicas <= 1 && !sentinel) return;
  refuse(
    workload,
    `a standalone server has ${sentinel ? 'a Sentinel' : `${replicas} replicas`}`,
    'it has no code for replication, so each server would have data of its own',
    cacheMemory
      ? 'Write replicas: 1, or sentinel: true without standalone'
      : 'Leave standalone out. Without Sentinel, write sentinel: false in its place. The server keeps its data',
  );
}

/** The `loadmodule` lines of the user. */
function modulesOf({ configuration: { loadmodule } = {}, configurationLines = [] }: ValkeyOptions): string[] {
  const lines = configurationLines.filter((line) => /^\s*loadmodule\s/i.test(line));
  return loadmodule ? [`loadmodule ${loadmodule}`, ...lines] : lines;
}

/** Warns if Sentinel cannot use the names. */
function checkNames(workload: StatefulWorkload, { primaryName, domain }: ValkeyOptions): void {
  if (primaryName && /[\s"'\\,]/.test(fillPlaceholders(primaryName))) {
    warn(
      workload,
      `primaryName is '${primaryName}'`,
      'Sentinel takes no white space, quotes, backslashes or commas in it',
      "Write a name such as 'mymaster'",
    );
  }
  if (domain && !/^[\w.-]+$/.test(fillPlaceholders(domain))) {
    warn(
      workload,
      `domain is '${domain}'`,
      'it is the end of host names, and no server could resolve another',
      "Write a domain such as 'shop.svc.cluster.local'",
    );
  }
}

type Variables = { [name: string]: string };

/** The settings without which a scratch server cannot load a backup. */
function scratchVariables(options: ValkeyOptions): Variables {
  const variables: Variables = {};
  const modules = modulesOf(options);
  if (modules.length > 0) variables.MODULES = modules.join('\n');
  if (options.configuration?.databases) variables.DATABASES = String(options.configuration.databases);
  return variables;
}

function userValues(variables: Variables, ownNames: readonly string[]): { [name: string]: kplus.EnvValue } {
  const escaped = Object.entries(variables).map(([name, text]) => [name, keepReferences(text, ownNames)]);
  return values(Object.fromEntries(escaped));
}

function passwordOf(workload: StatefulWorkload, request: DatabaseRequest, options: ValkeyOptions): kplus.EnvValue {
  if (options.authentication ?? true) {
    return credentialsOf(request).envValue('password');
  }
  const hasSentinel = options.sentinel ?? !options.standalone;
  if (hasSentinel || request.restore || request.credentials) {
    refuse(
      workload,
      'authentication is false, and the database has Sentinels, a Secret or a backup to restore',
      'each of them needs a password',
      'Leave authentication out, or write sentinel: false and leave out credentials and initialData',
    );
  }
  return kplus.EnvValue.fromValue('');
}
