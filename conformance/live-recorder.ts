/** Builds the recorder of a version of Kubernetes, and runs it. */
import { spawnSync } from 'node:child_process';
import { join, relative } from 'node:path';
import { RECORDER, go, hasModuleFile, makeModuleFile, moduleFile, removeModuleFile } from './live-modules';
import type { Scenario } from './live-scenario';
import type { Trace } from './trace-format';
import { UsageError } from '../src/input/usage-error';

/** The profiles of random scenarios (recorder/profiles.go). */
export const PROFILES = [
  'default',
  'rollout',
  'claims',
  'minready',
  'lag',
  'budget',
  'recreate',
  'adoption',
  'revisions',
  'errors',
  'deletion',
];

/** A request for random scenarios with the seeds `seed`, `seed + 1` ... */
export interface Random {
  readonly profile: string;
  readonly seed: number;
  readonly count: number;
}

const BINARIES = join(__dirname, '..', '.cache', 'recorder');

/** The build tags for the client-go of a version: recorder/queue_untyped.go and recorder/handler_options.go. */
function tagsOf(version: string): string[] {
  const minor = Number(version.split('.')[1]);
  if (minor <= 30) return ['-tags', 'untypedqueue'];
  return minor >= 38 ? ['-tags', 'handleroptions'] : [];
}

/** The program to build: recorder/ runs the controller, recorder/verdicts the API server's validation. */
type Program = 'controller' | 'verdicts';

/** Builds a program and returns its path. Creates the module file if the version has none. */
export function build(version: string, of: Program = 'controller'): string {
  if (hasModuleFile(version)) return builtWith(version, of);
  makeModuleFile(version);
  try {
    return builtWith(version, of);
  } catch (error) {
    // A module file that stays would make the version a known one.
    removeModuleFile(version);
    throw error;
  }
}

function builtWith(version: string, of: Program): string {
  const [program, folder] =
    of === 'controller' ? [join(BINARIES, version), '.'] : [join(BINARIES, `${of}-${version}`), `./${of}`];
  const modules = ['-mod=mod', `-modfile=${relative(RECORDER, moduleFile(version))}`];
  const { status, stderr } = go([
    'build',
    ...modules,
    ...tagsOf(version),
    '-ldflags',
    `-s -w -X main.version=v${version}`,
    '-o',
    program,
    folder,
  ]);
  if (status !== 0) throw new UsageError(`The recorder cannot be built with Kubernetes ${version}:\n${stderr.trim()}`);
  return program;
}

export function recordRandom(program: string, { profile, seed, count }: Random): Buffer {
  return output(program, ['-profile', profile, '-seed', `${seed}`, '-count', `${count}`], '');
}

export function recordScenarios(program: string, text: string): Buffer {
  return output(program, ['-scenarios', '-'], text);
}

export function recordVerdicts(program: string, manifests: string): Buffer {
  return output(program, [], manifests);
}

export const tracesOf = (recording: Buffer) =>
  recording
    .toString('utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Trace);

export const retraced = (program: string, scenarios: readonly Scenario[]) =>
  tracesOf(recordScenarios(program, JSON.stringify(scenarios)));

/** The largest output in bytes. A thousand scenarios take 200 MB. */
const MOST = 2 ** 30;

function output(program: string, args: readonly string[], input: string): Buffer {
  const { status, error, stdout, stderr } = spawnSync(program, args, { input, maxBuffer: MOST });
  if (error !== undefined)
    throw new UsageError(`The recorder cannot be run, or records too much at once: ${error.message}`);
  if (status !== 0) throw new UsageError(stderr.toString('utf8').trim());
  return stdout;
}
