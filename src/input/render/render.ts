/** Runs the user's kustomize, helm and helmfile. */
import { createHash } from 'crypto';
import { posix } from 'path';
import { inCopy } from './copy';
import type { Programs } from './program';
import { BOUNDS, type Bounds, OFFLINE, runProgram, type RunOptions, type ProgramResult } from './run-program';
import { SERVED } from '../../manifest/registered';
import type { Progress } from '../progress';
import type { Copy } from '../units/repository-files';
import { maskToolError } from './masked-error';

/** One run of a program, with all files that it may read. */
export type Job = KustomizeJob | HelmJob | HelmfileJob;

interface JobFiles {
  readonly folder: string;
  readonly copy: Copy;
}

export interface KustomizeJob extends JobFiles {
  readonly program: 'kustomize';
  /** Whether the folder itself is built: it refers to folders that the copy cannot have. */
  readonly isInPlace?: boolean;
}

export interface HelmJob extends JobFiles {
  readonly program: 'helm';
  /** Files of the copy. The last one wins. */
  readonly values?: readonly string[];
  /** As `helm template --set` takes them. */
  readonly set?: readonly string[];
  readonly setString?: readonly string[];
  readonly release?: string;
  readonly namespace?: string;
  readonly includesCrds?: boolean;
  readonly skipsHooks?: boolean;
  readonly checksSchema?: boolean;
  /** @default - the version of the cluster */
  readonly kubeVersion?: string;
  /** Versions of the API that the cluster serves beside its own. */
  readonly apiVersions?: readonly string[];
  /** Asks for a second rendering, in which random values differ. In the next second, times differ too. */
  readonly repeat?: 'at once' | 'next second';
}

/** `helmfile print-env` of the folder's helmfile.yaml.gotmpl. */
export interface HelmfileJob extends JobFiles {
  readonly program: 'helmfile';
}

export type Render = (job: Job) => ProgramResult;

export const NO_RENDER: Render = () => ({ cause: 'forbidden', reason: '--no-render forbids it' });

export interface RendererOptions extends Pick<Progress, 'progress'> {
  readonly programs: Programs;
  /** The version of Kubernetes that charts are rendered for. */
  readonly kubernetes: string;
  readonly bounds?: Bounds;
}

/** After this many timeouts, no further job runs. Otherwise a small file could ask for hours. */
const MAX_TIMEOUTS = 3;

/** Runs equal jobs only once: between two versions of a repository, most files do not change. */
export function createRenderer(options: RendererOptions): Render {
  const known = new Map<string, ProgramResult>();
  let timeouts = 0;
  const run = (job: Job, copied: (path: string) => string): ProgramResult => {
    if (timeouts >= MAX_TIMEOUTS) {
      return { cause: 'timeout', reason: `it was not tried, because ${MAX_TIMEOUTS} others have taken too long` };
    }
    const result = runJob(job, copied, options);
    if (result.reason !== undefined && result.cause === 'timeout') timeouts += 1;
    return result;
  };
  return (job) => {
    if (job.program === 'kustomize' && job.isInPlace) return run(job, (path) => path);
    const key = jobDigest(job);
    const earlier = known.get(key);
    if (earlier !== undefined) return earlier;
    options.progress?.(`rendering ${(job.program === 'helm' && job.release) || job.folder}`);
    const result = inCopy(job.copy, (copied) => run(job, copied));
    options.progress?.('');
    known.set(key, result);
    return result;
  };
}

function jobDigest({ copy, ...rest }: Job): string {
  const hash = createHash('sha256').update(JSON.stringify(rest));
  copy.forEach((content, file) => hash.update(`\n${JSON.stringify(file)} ${content.length}\n`).update(content));
  return hash.digest('hex');
}

const notInstalled = (program: string): ProgramResult => ({
  cause: 'not installed',
  reason: `there is no ${program} on this machine`,
});

/** @param copied leads from a path of the repository to the path of its copy */
function runJob(job: Job, copied: (path: string) => string, options: RendererOptions): ProgramResult {
  const { programs, kubernetes, bounds = BOUNDS } = options;
  const input = job.program === 'helm' ? { ...job, values: job.values ?? [] } : job;
  const run: RunOptions = { bounds, mask: (error) => maskToolError(input, error) };
  if (job.program === 'kustomize') return runKustomize(copied(job.folder), programs, run);
  const helm = programs('helm');
  if (helm === undefined) return notInstalled('helm');
  if (job.program === 'helm') {
    if (job.repeat === 'next second') sleepUntilNextSecond();
    return runProgram(helm, helmArgs(job, copied, kubernetes), run);
  }
  const helmfile = programs('helmfile');
  if (helmfile === undefined) return notInstalled('helmfile');
  const file = copied(posix.join(job.folder, 'helmfile.yaml.gotmpl'));
  const environment = { ...OFFLINE, HELMFILE_DISABLE_INSECURE_FEATURES: 'true' };
  const args = [`--helm-binary=${helm}`, `--file=${file}`, 'print-env', '--output=json'];
  return runProgram(helmfile, args, { ...run, environment });
}

function sleepUntilNextSecond(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000 - (Date.now() % 1000));
}

/** helm reads `--values` as CSV, so a comma in a name would begin another path, anywhere on the machine. */
const asOneValue = (path: string): string => (/[,"\r\n]/.test(path) ? `"${path.replaceAll('"', '""')}"` : path);

export function runKustomize(path: string, programs: Programs, options: RunOptions): ProgramResult {
  // With `./`, kustomize does not take a folder's name for an option or an address.
  const folder = /^(?:\/|[A-Za-z]:)/.test(path) ? path : `./${path}`;
  const kustomize = programs('kustomize');
  if (kustomize !== undefined) return runProgram(kustomize, ['build', folder], options);
  const kubectl = programs('kubectl');
  if (kubectl !== undefined) return runProgram(kubectl, ['kustomize', folder], options);
  return { cause: 'not installed', reason: 'there is neither kustomize nor kubectl on this machine' };
}

/**
 * The arguments of `helm template`. The kinds are listed, because helm alone knows only the versions of the API: charts
 * that ask for a kind would write a removed one.
 */
function helmArgs(job: HelmJob, copied: (path: string) => string, kubernetes: string): string[] {
  const { apiVersions = [], values = [], set = [], setString = [] } = job;
  const args = ['template', '--skip-tests', `--kube-version=${job.kubeVersion || kubernetes}`];
  args.push(`--api-versions=${[...SERVED, ...apiVersions].join()}`);
  if (!job.checksSchema) args.push('--skip-schema-validation');
  if (job.includesCrds) args.push('--include-crds');
  if (job.skipsHooks) args.push('--no-hooks');
  if (job.namespace !== undefined) args.push(`--namespace=${job.namespace}`);
  for (const file of values) args.push(`--values=${asOneValue(copied(file))}`);
  for (const assignment of set) args.push(`--set=${assignment}`);
  for (const assignment of setString) args.push(`--set-string=${assignment}`);
  // Names from the repository follow, which must not be taken for options.
  args.push('--');
  if (job.release !== undefined) args.push(job.release);
  return [...args, copied(job.folder)];
}
