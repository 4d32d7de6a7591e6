/** Downloads a chart with `helm pull`, from a chart repository or an OCI registry. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { type Login, loginFor } from './credentials';
import { BOUNDS, type DownloadContext, type Downloaded, MAX_BYTES, networkEnvironment, TOO_LARGE } from './download';
import { withRelay } from './relay';
import { type ChartSource, type Files, isVersion } from './source';
import { type ProgramResult, runProgram } from '../render/run-program';
import { withSlashes } from '../units/paths';

export function pullChart(source: ChartSource, { address, folder, programs, logins }: DownloadContext): Downloaded {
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
      : withRelay(login, isRegistry, (relay) =>
          runPull(source, { helm, folder, address: addressAtRelay(relay, address), relay }),
        );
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

const UNPACKED = 'unpacked';
const REGISTRY_CONFIG = 'registry.json';

interface HelmCall extends Pick<DownloadContext, 'address' | 'folder'> {
  readonly helm: string;
  /** Present if the address is that of a relay. */
  readonly relay?: Login;
}

function addressAtRelay(relay: Login, address: string): string {
  const origin = address.startsWith('oci:') ? relay.origin.replace('http:', 'oci:') : relay.origin;
  return address.replace(/^\w+:\/\/[^/]+/, origin);
}

/** Container tools expect no TLS on the loopback interface, either. */
const isPlainRegistry = ({ isInsecure }: ChartSource, address: string): boolean =>
  isInsecure === true || /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(new URL(address).hostname);

function runHelm({ helm, folder }: HelmCall, args: readonly string[], input?: string): ProgramResult {
  const environment = { ...networkEnvironment(folder), HELM_REGISTRY_CONFIG: join(folder, REGISTRY_CONFIG) };
  return runProgram(helm, args, { input, bounds: BOUNDS, environment });
}

function pullArguments(folder: string, version: string): string[] {
  const args = ['pull', '--untar', `--untardir=${join(folder, UNPACKED)}`];
  return version === '' ? args : [...args, `--version=${version}`];
}

function pullFromRegistry(source: ChartSource, call: HelmCall): ProgramResult {
  const { address, folder, relay } = call;
  const suffix = referenceSuffix(source);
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
function referenceSuffix({ digest, isTag, version }: ChartSource): string {
  if (digest !== undefined) return `@${digest}`;
  return isTag && version !== '' && !isVersion(version) ? `:${version}` : '';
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
