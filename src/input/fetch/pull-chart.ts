/** Downloads a chart with `helm pull`, from a chart repository or an OCI registry. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { chartUrl, indexOfChart, withOrigin } from './chart-index';
import { type Login, loginFor } from './credentials';
import {
  BOUNDS,
  type DownloadContext,
  type Downloaded,
  type DownloadFailure,
  MAX_BYTES,
  networkEnvironment,
  TOO_LARGE,
} from './download';
import { withRelay } from './relay';
import { addressOf, chartInRegistry, type ChartSource, type Files, isVersion } from './source';
import { type Output, type ProgramResult, runProgram } from '../render/run-program';
import { withSlashes } from '../units/paths';

const UNPACKED = 'unpacked';
const REGISTRY_CONFIG = 'registry.json';
const REPOSITORY_CONFIG = 'repositories.yaml';
/** The name under which helm knows the repository, and the file in which it keeps its index. */
const REPOSITORY = 'source';
const INDEX_FILE = `${REPOSITORY}-index.yaml`;
/** helm takes every tag for a version. For a tag such as `stable` it pulls this one, and the relay asks for the tag. */
const TAG_ALIAS = '0.0.0';

interface HelmContext extends DownloadContext {
  readonly helm: string;
}

type Pulled = Output | DownloadFailure;

export function pullChart(source: ChartSource, context: DownloadContext): Downloaded {
  const { address, folder, programs } = context;
  const helm = programs('helm');
  if (helm === undefined) return { cause: 'not installed', reason: 'there is no helm on this machine' };
  if (!/^\w[\w.+-]*(?:\/\w[\w.+-]*)*$/.test(source.name)) {
    return { reason: `${source.name} is not the name of a chart` };
  }
  const pulled = address.startsWith('oci:')
    ? pullFromRegistry(source, { ...context, helm }, isPlainRegistry(source, address))
    : pullFromIndex(source, { ...context, helm });
  if (pulled.reason !== undefined) return pulled;
  const unpacked = join(folder, UNPACKED);
  const chart = readdirSync(unpacked)
    .map((name) => join(unpacked, name))
    .find((candidate) => statSync(join(candidate, 'Chart.yaml'), { throwIfNoEntry: false })?.isFile());
  if (chart === undefined) return { reason: 'it is not a chart' };
  const files = readFolder(chart);
  const digest = /^Digest: (sha256:[0-9a-f]{64})$/m.exec(`${Buffer.from(pulled.output)}\n${pulled.log ?? ''}`)?.[1];
  return files === undefined ? TOO_LARGE : { files, ...(digest && { digest }) };
}

function addressAtRelay(relay: Login, address: string): string {
  const origin = address.startsWith('oci:') ? relay.origin.replace('http:', 'oci:') : relay.origin;
  return address.replace(/^\w+:\/\/[^/]+/, origin);
}

/** Container tools expect no TLS on the loopback interface, either. */
const isPlainRegistry = ({ isInsecure }: ChartSource, address: string): boolean =>
  isInsecure === true || /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(new URL(address).hostname);

function runHelm({ helm, folder }: HelmContext, args: readonly string[], input?: string): ProgramResult {
  const environment = {
    ...networkEnvironment(folder),
    HELM_REGISTRY_CONFIG: join(folder, REGISTRY_CONFIG),
    HELM_REPOSITORY_CONFIG: join(folder, REPOSITORY_CONFIG),
    HELM_REPOSITORY_CACHE: folder,
  };
  return runProgram(helm, args, { input, bounds: BOUNDS, environment });
}

function pullArguments(folder: string, version: string): string[] {
  const args = ['pull', '--untar', `--untardir=${join(folder, UNPACKED)}`];
  return version === '' ? args : [...args, `--version=${version}`];
}

function pullFromRegistry({ digest, isTag, version }: ChartSource, context: HelmContext, isPlain: boolean): Pulled {
  const { address, folder, logins } = context;
  const tag = digest === undefined && isTag && version !== '' && !isVersion(version) ? version : undefined;
  // Other text would become a part of the address.
  const isValid = digest === undefined ? /^(?:\w[\w.+-]*)?$/.test(tag ?? '') : /^sha\d+:[0-9a-f]+$/.test(digest);
  if (!isValid) return { reason: `${digest ?? tag} is not a tag or a digest` };

  const pull = (from: string, options: readonly string[], auths: object): ProgramResult => {
    writeFileSync(join(folder, REGISTRY_CONFIG), JSON.stringify({ auths }), { mode: 0o600 });
    if (digest !== undefined)
      return runHelm(context, [...pullArguments(folder, ''), ...options, '--', `${from}@${digest}`]);
    return runHelm(context, [
      ...pullArguments(folder, tag === undefined ? version : TAG_ALIAS),
      ...options,
      '--',
      from,
    ]);
  };
  const { origin } = new URL(address.replace('oci:', isPlain ? 'http:' : 'https:'));
  const login = loginFor(origin, logins);
  if (login === undefined && tag === undefined) return pull(address, isPlain ? ['--plain-http'] : [], {});
  const alias = tag === undefined ? undefined : { name: TAG_ALIAS, tag };
  return withRelay({ origin, login, isRegistry: true, alias }, (relay) => {
    const auths = { [new URL(relay.origin).host]: { auth: btoa(`${relay.user}:${relay.password}`) } };
    return pull(addressAtRelay(relay, address), ['--plain-http'], auths);
  });
}

function pullFromIndex(source: ChartSource, context: HelmContext): Pulled {
  const login = loginFor(context.address, context.logins);
  if (login === undefined) return pullIndexed(source, context, undefined);
  return withRelay({ origin: login.origin, login, isRegistry: false }, (relay) => pullIndexed(source, context, relay));
}

function pullIndexed(source: ChartSource, context: HelmContext, relay: Login | undefined): Pulled {
  const { address, folder, indexes } = context;
  const url = relay === undefined ? address : addressAtRelay(relay, address);
  const whole = indexes.get(address) ?? loadIndex(url, context, relay);
  indexes.set(address, whole);
  if (typeof whole !== 'string') return whole;

  // The addresses in the index have to lead to the relay, too.
  const index = withOrigin(indexOfChart(whole, source.name), address, url);
  writeFileSync(join(folder, INDEX_FILE), index);
  const repositories = [{ name: REPOSITORY, url, username: relay?.user, password: relay?.password }];
  writeFileSync(join(folder, REPOSITORY_CONFIG), JSON.stringify({ repositories }), { mode: 0o600 });

  const inRegistry = index.includes('oci://') ? findInRegistry(source, index, context) : undefined;
  const registry = inRegistry && addressOf(inRegistry);
  if (inRegistry === undefined || registry === undefined) {
    return runHelm(context, [...pullArguments(folder, source.version), '--', `${REPOSITORY}/${source.name}`]);
  }
  const pulled = pullFromRegistry(inRegistry, { ...context, address: registry }, false);
  return pulled.reason === undefined ? pulled : { ...pulled, address: registry };
}

function loadIndex(url: string, context: HelmContext, relay: Login | undefined): string | DownloadFailure {
  const login = relay === undefined ? [] : [`--username=${relay.user}`, '--password-stdin'];
  const added = runHelm(context, ['repo', 'add', ...login, '--', REPOSITORY, url], relay?.password);
  return added.reason === undefined ? readFileSync(join(context.folder, INDEX_FILE), 'utf8') : added;
}

/**
 * The chart in a registry at which an index points, as the index of Bitnami does. The registry has a login of its own.
 */
function findInRegistry({ name, version }: ChartSource, index: string, context: HelmContext): ChartSource | undefined {
  const search = runHelm(context, ['search', 'repo', '--output=json', `--version=${version}`]);
  if (search.reason !== undefined) return undefined;
  const found: { name: string; version: string }[] = JSON.parse(Buffer.from(search.output).toString());
  const resolved = found.find((chart) => chart.name === `${REPOSITORY}/${name}`);
  const url = resolved && chartUrl(index, name, resolved.version);
  const { path, tag } = /^(?<path>oci:\/\/[^@]+):(?<tag>[^:/]+)$/.exec(url ?? '')?.groups ?? {};
  return path === undefined ? undefined : { ...chartInRegistry(path, tag), isTag: true };
}

/** Undefined if the files are too large. */
function readFolder(folder: string): Files | undefined {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .sort()
    .map((name) => ({ name, stats: statSync(join(folder, name)) }))
    .filter(({ stats }) => stats.isFile());
  if (files.reduce((sum, { stats }) => sum + stats.size, 0) > MAX_BYTES) return undefined;
  return new Map(files.map(({ name }) => [withSlashes(name), readFileSync(join(folder, name))]));
}
