import { spawnSync } from 'child_process';
import { tmpdir } from 'os';
import { join, relative, resolve, sep } from 'path';
import { LIMITS } from '../../manifest/limits';
import { maskText } from '../../manifest/secrets/free-text';
import { linear } from '../../manifest/linear';

/** The output of a program, or the reason why there is none. */
export type ProgramResult = Output | ProgramFailure;

export interface Output {
  readonly output: Uint8Array;
  /** The program's standard error. */
  readonly log?: string;
  readonly reason?: undefined;
}

export interface ProgramFailure {
  readonly reason: string;
  /** Absent where the program ran and failed. */
  readonly cause?: 'forbidden' | 'not installed' | 'timeout' | 'too large' | 'no room';
}

export interface Bounds {
  readonly seconds: number;
  readonly bytes: number;
}

/** Rendering a folder usually takes a tenth of a second. */
export const BOUNDS: Bounds = { seconds: 30, bytes: LIMITS.totalBytes };

/** The programs run without PATH and without the user's settings and credentials. */
const NOWHERE = join(tmpdir(), 'cdk8s-stateful-has-no-home');
const ENVIRONMENT: NodeJS.ProcessEnv = {
  PATH: '',
  TZ: 'UTC',
  HOME: NOWHERE,
  KUBECONFIG: join(NOWHERE, 'config'),
  HELM_PLUGINS: NOWHERE,
  ...(process.env.SystemRoot === undefined ? {} : { SystemRoot: process.env.SystemRoot }),
};

/** The proxy has port 0, so that an unexpected request fails at once. */
export const OFFLINE: NodeJS.ProcessEnv = Object.fromEntries(
  ['HTTP_PROXY', 'HTTPS_PROXY', 'http_proxy', 'https_proxy'].map((name) => [name, 'http://127.0.0.1:0']),
);

export interface RunOptions {
  readonly input?: string;
  /** Masks the values of the input in an error. Logins and the like are always masked. */
  readonly mask?: (error: string) => string;
  /** @default BOUNDS */
  readonly bounds?: Bounds;
  /** Added to an environment that is almost empty. @default OFFLINE */
  readonly environment?: NodeJS.ProcessEnv;
}

/** Runs a program without a shell, and ends it when it takes too long or writes too much. */
export function runProgram(file: string, args: readonly string[], options: RunOptions = {}): ProgramResult {
  const { input = '', bounds: { seconds, bytes } = BOUNDS, environment = OFFLINE, mask = (text) => text } = options;
  const env = { ...ENVIRONMENT, ...environment };
  const { stdout, stderr, status, signal, error } = spawnSync(file, args, {
    input,
    env,
    timeout: seconds * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: bytes,
    windowsHide: true,
  });
  const code = (error as NodeJS.ErrnoException | undefined)?.code;
  if (code === 'ETIMEDOUT') return { cause: 'timeout', reason: `it took more than ${seconds} s` };
  if (code === 'ENOBUFS') return { cause: 'too large', reason: `it wrote more than ${bytes} bytes` };
  if (error !== undefined) return { reason: error.message };
  const log = stderr.toString();
  if (status === 0) return { output: stdout, log };
  return { reason: extractError(mask(log)) ?? `it ended with ${signal ?? `exit code ${status}`}` };
}

/**
 * The prefix of Go's loggers: `E1222 03:36:17.123456 4711 run.go:72] ` or `2026/12/22 03:36:17 `. It is removed,
 * because the same input has to give the same report.
 */
const LOG_PREFIX = /^(?:[IWEF]\d{4} [\d:.]+ +\d+ [^\]\s]+\] |\d{4}\/\d\d\/\d\d [\d:.]+ )/;

/** The error in a tool's output: everything from the line that begins with `Error:`, or the last line. */
function extractError(errors: string): string | undefined {
  // For a missing file, kustomize lists all ways in which it tried to read it.
  const [, missing] = linear(/(?:open|stat) (\/[^:\n]+): no such file or directory/).exec(errors) ?? [];
  if (missing !== undefined) return `${relative('.', missing)} is not there`;
  const all = errors.split(/\r?\n/).map((line) => line.trim().replace(LOG_PREFIX, ''));
  const lines = all.filter((line) => line !== '').map(withoutLogger);
  const at = lines.findIndex((line) => /^error:/i.test(line));
  if (lines.length === 0) return undefined;
  const error = lines.slice(at, lines.at(-1) === '>' && at >= 0 ? -1 : undefined).join(' ');
  return maskText(shortenError(error.replace(/^error:\s*/i, '')));
}

/**
 * Shortens an error to its cause. kustomize wraps it once for each kustomization on the way, and prints Go values with
 * their addresses, which differ from run to run.
 */
const shortenError = (error: string): string =>
  error
    .replace(
      linear(/^.*recursed accumulation of path '([^']*)': (.*?)[\\"]*$/),
      (_, folder: string, cause: string) => `in ${folder}: ${cause.replace(linear(/\\+"/g), '"')}`,
    )
    // helm names each template that includes the one with the error.
    .replace(/^(?:template: \S+ executing .*? error calling (?:include|tpl): )+/, '')
    // kustomize quotes a whole patch, in which any value can be a secret.
    .replace(linear(/ with config: `.*`:/), ':')
    .replace(linear(/\[patch: ".*"\]/), '[patch: ***]')
    .replace(linear(/ &\{0x[^}]*\}/g), '')
    .replace(linear(/resid\.ResId\{.*?Kind:"(\w*)".*?Name:"([^"]*)"[^}]*\}/g), '$1 $2')
    .replace(' Use --debug flag to render out invalid YAML', '')
    .replaceAll(resolve('.') + sep, '');

/** The kubectl of some vendors logs its error as `"command failed" err="no such \\"folder\\""`. */
function withoutLogger(line: string): string {
  // An error of several lines stands between `<` and `>`.
  if (line === '"command failed" err=<') return 'error:';
  const [, quoted] = /^"command failed" err=(".*")$/.exec(line) ?? [];
  if (quoted === undefined) return line;
  return quoted
    .slice(1, -1)
    .replace(/\\(["\\])/g, '$1')
    .replace(/^error:\s*/i, '');
}
