/**
 * The charts `redis` and `valkey`: one server, a primary with replicas, or servers with Sentinel. Redis stays Redis,
 * because Valkey cannot read the files of Redis 7.4 and later.
 *
 * bitnami/charts, redis/templates and valkey/templates
 */
import { type Settings, settingsOf } from './settings';
import { redisSteps, type OldServers } from './steps';
import { metadataOf } from '../../../manifest/metadata';
import { call, commented } from '../../program/code';
import type { SecretKey, ChartWorkload } from '../../release/chart-workload';
import { findStorage } from '../../release/volumes';
import { type Adopter, CannotAdopt, type AsDatabase, type AsEmptyDatabase } from '../adopter';
import { isYes, takeExporter, versionOf } from '../shared/bitnami';
import { newCertificate } from '../shared/carried-settings';
import { exactVersion } from '../shared/same-server';

const SYNC_COMMENT = "Slower than before. With 'everysec', a power cut loses the last second, as it did.";
/** The settings that decide what a server loads. */
const LOADING = /^(?:append\w+|dbfilename|databases|loadmodule|rename-command|aof-\S+)(?: |$)/;

export const redis: Adopter = { images: ['redis'], takeOver: (servers) => takeOver('redis', servers) };
export const valkey: Adopter = { images: ['valkey'], takeOver: (servers) => takeOver('valkey', servers) };

function takeOver(product: 'redis' | 'valkey', servers: readonly ChartWorkload[]): AsDatabase | AsEmptyDatabase {
  const prefix = product.toUpperCase();
  const primaries = servers.filter(
    (server) => !/^(?:slave|replica)$/.test(server.take(`${prefix}_REPLICATION_MODE`) ?? ''),
  );
  const [primary] = primaries;
  const [watcher] = primary?.markContainers(/^sentinel$/, 'replaced', 'the construct has its own') ?? [];
  if (
    primaries.length !== 1 ||
    (primary.replicas > 1 && watcher === undefined) ||
    primary.peek(`${prefix}_EXTERNAL_MASTER_HOST`)
  ) {
    throw new CannotAdopt(
      `${servers[0].name} has ` +
        `${primaries.length === 0 ? 'no primary in the input' : 'several primaries, or one outside of the release'}, ` +
        'and a StatefulDatabase has one. Give the command the whole release of the primary',
    );
  }
  const version = releaseOf(primary);
  if (version[0] * 100 + version[1] < 602) {
    throw new CannotAdopt(
      `${primary.name} runs Redis ${version.join('.')}, which cannot pause its writes. ` +
        'Upgrade it to 6.2 or later first: bitnamilegacy has the images',
    );
  }
  if (primary.markContainers(/^kubectl-shared$/, 'open').length > 0) {
    throw new CannotAdopt(
      `${primary.name} has a Service that follows the primary of Sentinel ` +
        '(sentinel.masterService), and the construct has none. Let its clients ask Sentinel first',
    );
  }
  if (watcher && primary.replicas % 2 === 0) {
    throw new CannotAdopt(
      `${primary.name} has ${primary.replicas} Sentinels, and the construct needs an odd number ` +
        'for their votes. Add a replica first',
    );
  }
  const all = servers.map((server) => readServer(server, product, version[0]));
  const { settings, password, certificate, hasMetrics, port, data } = all[servers.indexOf(primary)];
  servers.forEach((server, index) => noteOthers(server, all[index].settings, settings));
  const storage = findStorage(primary, data);
  if (storage !== undefined && storage.within !== '') {
    throw new CannotAdopt(
      `the data of ${primary.name} lie in a directory of their mount, and the new server reads its ` +
        'root. Restore a backup to a new database',
    );
  }
  const sentinel = watcher && sentinelOf(primary, product, settings, password !== undefined);
  const appendonly = settings.single.appendonly?.toLowerCase() ?? 'no';
  const isAppendOnly = appendonly === 'yes';
  const beginsToSync =
    isAppendOnly && storage !== undefined && !/^allkeys-/i.test(settings.single['maxmemory-policy'] ?? '');
  const old: OldServers = { prefix, version: version.join('.'), port, data, isAppendOnly, sentinel };
  const common = {
    primary,
    dataPath: data,
    engine: call(`Engine.${product}`, {
      version: version.join('.'),
      sentinel: sentinel ? undefined : false,
      primaryName: sentinel?.name,
      domain: sentinel?.domain,
      authentication: password ? undefined : false,
      configuration: {
        maxmemory: commented('No limit, as before. Without this line, it is 40% of the memory limit.', '0'),
        ...(beginsToSync && { appendfsync: commented(SYNC_COMMENT, 'always') }),
        ...settings.single,
        appendonly: old.isAppendOnly
          ? undefined
          : commented('With yes, the server would start empty. Change it with CONFIG SET first.', 'no'),
      },
      configurationLines: settings.lines.length > 0 ? settings.lines : undefined,
    }),
    replicas: servers.reduce((sum, server) => sum + server.replicas, 0),
  };
  if (storage === undefined) return cache(common, password !== undefined, certificate !== undefined, hasMetrics);
  if (!old.isAppendOnly && settings.single.save === '') {
    primary.ledger.note(
      primary.set,
      'save',
      'open',
      'the server saves nothing,' +
        ' but the steps leave it a dump.rdb that it loads at each start. Delete that file after the last step',
    );
  }
  const host = `${primary.name}-0.${primary.spec.serviceName ?? ''}${sentinel?.domain ? `.${sentinel.domain}` : ''}`;

  const loading = [...settings.lines, ...Object.entries(settings.single).map((each) => each.join(' '))].filter((line) =>
    LOADING.test(line),
  );
  return {
    ...common,
    credentials: password && { password },
    certificate,
    props: { metrics: hasMetrics || undefined },
    roles: sentinel
      ? {}
      : Object.fromEntries(servers.map((server) => [server.name, server === primary ? 'read-write' : 'read-only'])),
    ports: {
      [product]: 6379,
      ...(sentinel && { [`${product}-sentinel`]: 26379 }),
      ...(hasMetrics && { metrics: 9121 }),
    },
    steps: redisSteps(primary, old, loading, host),
    notTried: [
      version[0] < 7 && `Redis ${version[0]}`,
      loading.some((line) => line.startsWith('loadmodule')) && 'Redis with modules',
      certificate !== undefined && (sentinel !== undefined || servers.length > 1) && 'replicas with TLS',
    ].find((kind) => kind !== false),
  };
}

/** The steps would stop the servers, and their keys would be gone. */
const cache = (
  common: Omit<AsEmptyDatabase, 'manualCopyAdvice'>,
  hasPassword: boolean,
  hasTls: boolean,
  hasMetrics: boolean,
): AsEmptyDatabase => ({
  ...common,
  props: {
    claim: call('Claim.none'),
    credentials: hasPassword ? call('Credentials.generated') : undefined,
    ...(hasTls ? newCertificate(common.primary) : {}),
    metrics: hasMetrics || undefined,
  },
  manualCopyAdvice:
    'Its data are not on a PVC, so they end with its pods. Deploy the new cache, and switch the clients to ' +
    'it. If they need the old keys, copy those with MIGRATE first.',
});

/** Each minor release may have another format of its files, so a tag such as `7` is not enough. */
function releaseOf(server: ChartWorkload): number[] {
  const version = versionOf(server);
  return version.length > 1 ? version : exactVersion(server).split('.').map(Number);
}

interface ServerSettings extends Pick<OldServers, 'port' | 'data'> {
  readonly settings: Settings;
  readonly password?: SecretKey;
  readonly certificate?: AsDatabase['certificate'];
  readonly hasMetrics: boolean;
}

function readServer(server: ChartWorkload, product: string, major: number): ServerSettings {
  const prefix = product.toUpperCase();
  const password = server.secret(`${prefix}_PASSWORD`);
  if (password === undefined && server.peek(`${prefix}_PASSWORD`, `${prefix}_PASSWORD_FILE`)) {
    throw new CannotAdopt(
      `the password of ${server.name} is not in a Secret. Move it to one first: ` + 'auth.existingSecret',
    );
  }
  server.markVariables(/ALLOW_EMPTY_PASSWORD/, 'taken');
  const ofReplication = '(?:MASTER|PRIMARY)_(?:HOST|PORT_NUMBER|PASSWORD(?:_FILE)?)|SENTINEL_(?:PORT|TLS_\\w+)';
  server.markVariables(
    new RegExp(`POD_NAME|${prefix}_(?:${ofReplication})`),
    'replaced',
    'the construct sets up the replication',
  );
  if (JSON.stringify(server.container.lifecycle ?? {}).includes('/prestop-')) {
    server.mark(['lifecycle', 'preStop'], 'replaced', 'the construct has its own');
  }
  const settings = settingsOf(server, product, product === 'redis' && major >= 8);
  return {
    settings,
    password,
    certificate: isYes(server.take(`${prefix}_TLS_ENABLED`)) ? certificateOf(server, prefix) : undefined,
    hasMetrics: takeExporter(
      server,
      /^REDIS_(?:ALIAS|USER|ADDR|PASSWORD(?:_FILE)?|EXPORTER_(?:WEB_LISTEN_ADDRESS|TLS_\w+))$|^VALKEY_/,
    ),
    port: server.take(`${prefix}_TLS_PORT`, `${prefix}_PORT`) ?? '6379',
    data:
      server.take(`${prefix}_DATA_DIR`) ??
      server.volumeMounts.find(({ name }) => name === `${product}-data`)?.mountPath ??
      '/data',
  };
}

function certificateOf(server: ChartWorkload, prefix: string): AsDatabase['certificate'] {
  const clients = new RegExp(`${prefix}_TLS_AUTH_CLIENTS`);
  if (isYes(server.peek(clients.source))) {
    server.markVariables(
      clients,
      'open',
      'the new servers do not ask clients for a certificate. Restrict access with `clients`',
    );
  }
  server.markVariables(clients, 'taken');
  return Object.fromEntries(
    [
      ['tls.crt', 'CERT'],
      ['tls.key', 'KEY'],
      ['ca.crt', 'CA'],
    ].map(([file, name]) => {
      const found = server.secretAt(server.take(`${prefix}_TLS_${name}_FILE`) ?? '');
      if (found === undefined) {
        throw new CannotAdopt(`${server.name} has no ${file} in a Secret, and the construct needs one. Add it first`);
      }
      return [file, found];
    }),
  );
}

function noteOthers(server: ChartWorkload, own: Settings, taken: Settings): void {
  const names = [
    ...Object.keys(own.single).filter((name) => own.single[name] !== taken.single[name]),
    ...own.lines.filter((line) => !taken.lines.includes(line)).map((line) => line.split(' ')[0]),
  ];
  for (const name of new Set(names)) {
    server.ledger.note(server.set, `setting ${name}`, 'open', 'all servers get the settings of the primary');
  }
}

function sentinelOf(
  server: ChartWorkload,
  product: string,
  { script }: Settings,
  hasPassword: boolean,
): NonNullable<OldServers['sentinel']> & { readonly domain?: string } {
  const container = server.pod.containers.find(({ name }) => name === 'sentinel')!;
  const fileOf = (volume: string, key: string): string => server.fileOfVolume(volume, key)?.text ?? '';
  const configuration = fileOf('config', 'sentinel.conf');
  const name = /^[ \t]*sentinel monitor (\S+)/m.exec(configuration)?.[1];
  if (name === undefined) {
    throw new CannotAdopt(
      `the input lacks sentinel.conf of ${server.name}. Give the command the ConfigMaps of the ` + 'release, too',
    );
  }
  if (!hasPassword || !fileOf('start-scripts', 'start-sentinel.sh').includes('requirepass')) {
    throw new CannotAdopt(
      `the Sentinels of ${server.name} have no password, and the Sentinels of the construct need a password. ` +
        'Set auth.enabled and auth.sentinel first',
    );
  }
  if ((server.spec.volumeClaimTemplates ?? []).some((claim) => metadataOf(claim).name === 'sentinel-data')) {
    throw new CannotAdopt(
      `the Sentinels of ${server.name} keep their state on PVCs, where it would be outdated in a ` +
        `rollback. Restore a backup to a new database with Engine.${product}`,
    );
  }
  for (const [, setting] of configuration.matchAll(/^[ \t]*((?:sentinel )?[a-z][\w-]*)/gm)) {
    const isOwn = /^(?:dir|port|sentinel (?:monitor|down-after-milliseconds|failover-timeout|parallel-syncs))$/.test(
      setting,
    );
    server.ledger.note(
      server.set,
      `sentinel.conf: ${setting}`,
      isOwn ? 'replaced' : 'open',
      isOwn
        ? 'the construct has its own'
        : 'the construct has no option for it. Do without it, or use SENTINEL SET after each start',
    );
  }
  const service = `${server.spec.serviceName ?? ''}.`;
  const headless = /HEADLESS_SERVICE="([\w.-]+)"/.exec(script)?.[1] ?? '';
  return {
    name,
    port: String((container.ports ?? [])[0]?.containerPort ?? 26379),
    domain: headless.startsWith(service) ? headless.slice(service.length) : undefined,
  };
}
