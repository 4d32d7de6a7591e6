/** Downloads a source with the program that its users have: helm, git or kustomize. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { type Login, loginFor } from './credentials';
import { withRelay } from './relay';
import { type ChartSource, type Content, type Files, type GitSource, isVersion, type Source } from './source';
import { isChartFile } from '../charts/files';
import { contentsOf, filesAt } from '../git/commit';
import { isKustomizationFile } from '../kustomize/kustomization';
import type { Programs } from '../render/program';
import { type ProgramFailure, type ProgramResult, runProgram } from '../render/run-program';
import { folderOf, isInFolders, withSlashes } from '../units/paths';

/** The unpacked size of a source. The largest public charts have 7 MiB. */
export const MAX_BYTES = 64 * 1024 * 1024;
const BOUNDS = { seconds: 120, bytes: MAX_BYTES };

/** The name of the only file of a `FileSource`. */
export const FETCHED_FILE = 'manifests.yaml';

export interface DownloadContext {
  /** The result of `addressOf`. */
  readonly address: string;
  /** An empty folder, which is also the home of the programs. */
  readonly folder: string;
  readonly programs: Programs;
  readonly logins: readonly Login[];
}

export type Downloaded = (Content & { readonly reason?: undefined }) | ProgramFailure;

export function download(source: Source, context: DownloadContext): Downloaded {
  if (source.kind === 'chart') return pull(source, context);
  if (source.kind === 'git') return clone(source, context);
  return load(context);
}

/** The way to the network, and the authorities that the machine trusts. */
const OF_NETWORK = /^(?:(?:https?|no|all)_proxy|SSL_CERT_(?:FILE|DIR)|GIT_SSL_CAINFO)$/i;

const networkOf = (home: string): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => OF_NETWORK.test(name))),
  HOME: home,
  TMPDIR: home,
});

const TOO_LARGE: ProgramFailure = { cause: 'too large', reason: `it has more than ${MAX_BYTES} bytes` };

function pull(source: ChartSource, { address, folder, programs, logins }: DownloadContext): Downloaded {
  const helm = programs('helm');
  if (helm === undefined) return { cause: 'not installed', reason: 'there is no helm on this machine' };
  if (!/^\w[\w.+-]*(?:\/\w[\w.+-]*)*$/.test(source.name)) {
    return { reason: `${source.name} is not the name of a chart` };
  }
  const isRegistry = address.startsWith('oci:');
  const runPull = isRegistry ? pullFromRegistry : pullFromIndex;
  const { host } = new URL(address);
  const origin = isRegistry ? `${isPlainRegistry(source, address) ? 'http' : 'https'}://${host}` : address;
  const login = loginFor(origin, logins);
  const pulled =
    login === undefined
      ? runPull(source, { helm, folder, address })
      : withRelay(login, isRegistry, (relay) => runPull(source, { helm, folder, address: via(relay, address), relay }));
  if (pulled.reason !== undefined) return pulled;
  const unpacked = join(folder, UNPACKED);
  const chart = readdirSync(unpacked)
    .map((name) => join(unpacked, name))
    .find((candidate) => statSync(join(candidate, 'Chart.yaml'), { throwIfNoEntry: false })?.isFile());
  if (chart === undefined) return { reason: 'it is not a chart' };
  const files = filesIn(chart);
  const digest = /^Digest: (sha256:[0-9a-f]{64})$/m.exec(`${Buffer.from(pulled.output)}\n${pulled.log ?? ''}`)?.[1];
  return files === undefined ? TOO_LARGE : { files, ...(digest && { digest }) };
}

const UNPACKED = 'unpacked';
const REGISTRY_CONFIG = 'registry.json';

interface HelmCall extends Pick<DownloadContext, 'address' | 'folder'> {
  readonly helm: string;
  /** Present if the address is that of a relay. */
  readonly relay?: Login;
}

function via(relay: Login, address: string): string {
  const origin = address.startsWith('oci:') ? relay.origin.replace('http:', 'oci:') : relay.origin;
  return address.replace(/^\w+:\/\/[^/]+/, origin);
}

/** Container tools expect no TLS on the loopback interface, either. */
const isPlainRegistry = ({ isInsecure }: ChartSource, address: string): boolean =>
  isInsecure === true || /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(new URL(address).hostname);

function runHelm({ helm, folder }: HelmCall, args: readonly string[], input?: string): ProgramResult {
  const environment = { ...networkOf(folder), HELM_REGISTRY_CONFIG: join(folder, REGISTRY_CONFIG) };
  return runProgram(helm, args, { input, bounds: BOUNDS, environment });
}

function pullArguments(folder: string, version: string): string[] {
  const args = ['pull', '--untar', `--untardir=${join(folder, UNPACKED)}`];
  return version === '' ? args : [...args, `--version=${version}`];
}

function pullFromRegistry(source: ChartSource, call: HelmCall): ProgramResult {
  const { address, folder, relay } = call;
  const suffix = suffixOf(source);
  // Other text would become a part of the address.
  if (!/^(?:|@sha\d+:[0-9a-f]+|:\w[\w.+-]*)$/.test(suffix)) {
    return { reason: `${suffix.slice(1)} is not a tag or a digest` };
  }
  const auths = relay ? { [new URL(address).host]: { auth: btoa(`${relay.user}:${relay.password}`) } } : {};
  writeFileSync(join(folder, REGISTRY_CONFIG), JSON.stringify({ auths }), { mode: 0o600 });
  const args = pullArguments(folder, suffix === '' ? source.version : '');
  if (isPlainRegistry(source, address)) args.push('--plain-http');
  return runHelm(call, [...args, '--', address + suffix]);
}

function pullFromIndex({ name, version }: ChartSource, call: HelmCall): ProgramResult {
  const { address, folder, relay } = call;
  const login = relay === undefined ? [] : [`--username=${relay.user}`, '--password-stdin'];
  const added = runHelm(call, ['repo', 'add', ...login, '--', 'source', address], relay?.password);
  if (added.reason !== undefined) return added;
  return runHelm(call, [...pullArguments(folder, version), '--', `source/${name}`]);
}

/** The digest or the tag behind the address of a chart in a registry. Empty if helm resolves a version. */
function suffixOf({ digest, isTag, version }: ChartSource): string {
  if (digest !== undefined) return `@${digest}`;
  return isTag && version !== '' && !isVersion(version) ? `:${version}` : '';
}

/** Undefined if the files are too large. */
function filesIn(folder: string): Files | undefined {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .sort()
    .map((name) => ({ name, stats: statSync(join(folder, name)) }))
    .filter(({ stats }) => stats.isFile());
  if (files.reduce((sum, { stats }) => sum + stats.size, 0) > MAX_BYTES) return undefined;
  return new Map(files.map(({ name }) => [withSlashes(name), readFileSync(join(folder, name))]));
}

function clone({ revision }: GitSource, { address, folder, programs, logins }: DownloadContext): Downloaded {
  const git = programs('git');
  if (git === undefined) return { cause: 'not installed', reason: 'there is no git on this machine' };
  if (!/^(?:\w[\w./+@-]*)?$/.test(revision)) return { reason: `${revision} is not a branch, a tag or a commit` };
  const repository = join(folder, 'repository');
  const login = loginFor(address, logins);
  const header = login && `Authorization: Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
  const environment = {
    ...networkOf(folder),
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_TERMINAL_PROMPT: '0',
    GIT_ALLOW_PROTOCOL: 'https:http',
    // git would send the header to the target of a redirect, too.
    ...(header && {
      GIT_CONFIG_COUNT: '2',
      GIT_CONFIG_KEY_0: 'http.extraHeader',
      GIT_CONFIG_VALUE_0: header,
      GIT_CONFIG_KEY_1: 'http.followRedirects',
      GIT_CONFIG_VALUE_1: 'false',
    }),
  };
  for (const args of [
    ['init', '--quiet', '--template=', repository],
    ['-C', repository, 'fetch', '--quiet', '--depth=1', '--no-tags', '--', address, revision || 'HEAD'],
  ]) {
    const result = runProgram(git, args, { bounds: BOUNDS, environment });
    if (result.reason !== undefined) return result;
  }
  const all = filesAt('FETCH_HEAD', repository).filter(
    ({ isLink, name }) => !isLink && !name.split('/').includes('..'),
  );
  const rendered = new Set(
    all
      .map(({ name }) => name)
      .filter((name) => isKustomizationFile(name) || isChartFile(name))
      .map(folderOf),
  );
  const files = all.filter(
    ({ name, size }) => /\.ya?ml$/.test(name) || (size <= MAX_IN_CONFIG && isInFolders(rendered, name)),
  );
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_BYTES) return TOO_LARGE;
  const contents = contentsOf(files, repository);
  return { files: new Map(files.map(({ name }, at) => [name, contents[at]])) };
}

/** The limit of a ConfigMap: other files that a kustomization or a chart reads are smaller. */
const MAX_IN_CONFIG = 1024 * 1024;

function load({ address, folder, programs }: DownloadContext): Downloaded {
  const kustomize = programs('kustomize');
  const program = kustomize ?? programs('kubectl');
  if (program === undefined) {
    return { cause: 'not installed', reason: 'there is neither kustomize nor kubectl on this machine' };
  }
  const root = join(folder, 'kustomization');
  mkdirSync(root);
  writeFileSync(join(root, 'kustomization.yaml'), JSON.stringify({ resources: [address] }));
  const args = [kustomize === undefined ? 'kustomize' : 'build', root];
  const result = runProgram(program, args, { bounds: BOUNDS, environment: networkOf(folder) });
  return result.reason === undefined ? { files: new Map([[FETCHED_FILE, result.output]]) } : result;
}
