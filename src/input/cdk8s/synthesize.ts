import { existsSync, rmSync } from 'fs';
import { delimiter, join } from 'path';
import { type App, hasManifests, PACKAGE } from './apps';
import { compilationsFor } from './compile';
import { upwardsFrom } from './locked';
import { type Command, type CommandFailure, runCommands } from './run-command';
import { CREATIONS_FILE } from '../../manifest/creations';
import type { Sentence } from '../../manifest/diagnostic';
import { diskFrom, filesOn } from '../disk';
import { isBelow } from '../units/paths';

/** Only installed packages are used: npx and uv would fetch missing ones. */
const ENVIRONMENT: NodeJS.ProcessEnv = { npm_config_yes: 'false', UV_NO_SYNC: '1', GIT_OPTIONAL_LOCKS: '0' };

/** A command as it is typed in the root of the repository. */
export const commandInFolder = (folder: string, command: string): string =>
  folder === '.' ? command : `cd ${folder} && ${command}`;

export interface Refusal {
  readonly reason: Sentence;
  readonly advice?: Sentence;
}

/** Why an app must not run, or cannot. Undefined if it can. */
export function refusalToRun({ folder }: App, root: string, mayRun: boolean): Refusal | undefined {
  if (!mayRun) return { reason: '--no-render forbids to run its code' };
  if (process.env.GITHUB_EVENT_NAME === 'pull_request_target') {
    return {
      reason:
        'a workflow on pull_request_target has the secrets of the repository,' +
        ' and must not run code of the pull request',
      advice: 'run it on pull_request',
    };
  }
  const isInstalled = upwardsFrom(folder).some((above) =>
    ['node_modules', '.pnp.cjs'].some((name) => existsSync(join(root, above, name))),
  );
  if (isInstalled || !existsSync(join(root, folder, PACKAGE))) return undefined;
  return { reason: 'its packages are not installed', advice: `install them: ${commandInFolder(folder, 'npm ci')}` };
}

export interface Failure extends CommandFailure, Pick<Command, 'folder' | 'command'> {
  /** Whether the command has succeeded, and may have written its manifests elsewhere. */
  readonly lacksOutput?: boolean;
}

/** One version of an app, in its copy of the repository. */
export interface Synthesis {
  readonly app: App;
  readonly tree: string;
  /** Whether its types were checked when it was merged. ts-node spends most of its time on them. */
  readonly isMerged: boolean;
}

/** Synthesizes the versions at the same time. Returns why each has failed, if it has. */
export function synthesize(versions: readonly Synthesis[]): (Failure | undefined)[] {
  return synthesizeTogether(versions).map((failure, index) => {
    if (failure === undefined || failure.isKilled) return failure;
    // The versions may compete for a lock or a port, and an imported `const enum` needs the types.
    return synthesizeTogether([{ ...versions[index], isMerged: false }])[0];
  });
}

/** The file in which the apps of a copy record where they create their constructs. */
export const creationsFileOf = (tree: string): string => `${tree}.creations`;

function synthesizeTogether(versions: readonly Synthesis[]): (Failure | undefined)[] {
  for (const { app, tree } of versions) removeOutput(app, tree);
  const queues = versions.map((version) => {
    const file = creationsFileOf(version.tree);
    return commandsFor(version).map((step) => ({ ...step, env: { ...step.env, [CREATIONS_FILE]: file } }));
  });
  const failures = new Map<string, Failure>();
  const nextCommands = () => queues.flatMap((queue) => queue.shift() ?? []).filter(({ tree }) => !failures.has(tree));
  for (let commands = nextCommands(); commands.length > 0; commands = nextCommands()) {
    for (const [index, failure] of runCommands(commands).entries()) {
      const { tree, folder, command } = commands[index];
      if (failure !== undefined) failures.set(tree, { ...failure, folder, command });
    }
  }
  return versions.map((version) => failures.get(version.tree) ?? checkOutput(version));
}

export function commandsFor({ app, tree, isMerged }: Synthesis): Command[] {
  const env: NodeJS.ProcessEnv = { ...ENVIRONMENT, CDK8S_OUTDIR: join(tree, app.output) };
  // As under `npx cdk8s synth`, the command finds the programs of the app's packages.
  const programs = upwardsFrom(app.folder).map((folder) => join(tree, folder, 'node_modules/.bin'));
  env.PATH = [...programs, process.env.PATH].join(delimiter);
  if (isMerged) env.TS_NODE_TRANSPILE_ONLY = 'true';
  return [...compilationsFor(app, tree), app].map(({ folder, command }) => ({ command, tree, folder, env }));
}

function checkOutput({ app, tree }: Synthesis): Failure | undefined {
  const { filesBelow } = filesOn(diskFrom(tree), '.');
  const names = [app.output, app.folder].flatMap(filesBelow);
  if (hasManifests(app, names)) return undefined;
  return { ...app, reason: `it writes no manifests into ${app.output}`, isKilled: false, lacksOutput: true };
}

/** As `cdk8s synth` does, so that the manifests of a chart that is gone do not stay. */
export function removeOutput({ folder, output }: App, tree: string): void {
  if (output !== folder && !isBelow(output, folder)) rmSync(join(tree, output), { recursive: true, force: true });
}
