import { existsSync, rmSync } from 'fs';
import { join } from 'path';
import { type App, hasManifests, PACKAGE } from './apps';
import { compilationsFor } from './compile';
import { upwardsFrom } from './locked';
import { runCommand } from './run-command';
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

export interface Failure {
  /** The folder in which the command ran. */
  readonly folder: string;
  readonly command: string;
  readonly reason: Sentence;
}

/** Synthesizes an app in a copy of the repository. Returns why that has failed, if it has. */
export function synthesize(app: App, tree: string): Failure | undefined {
  removeOutput(app, tree);
  const commands = [...compilationsFor(app, tree), app];
  for (const { folder, command } of commands) {
    const env = { ...ENVIRONMENT, CDK8S_OUTDIR: join(tree, app.output) };
    const reason = runCommand(command, { tree, folder, env });
    if (reason !== undefined) return { folder, command, reason };
  }
  const { filesBelow } = filesOn(diskFrom(tree), '.');
  const names = [app.output, app.folder].flatMap(filesBelow);
  return hasManifests(app, names) ? undefined : { ...app, reason: `it writes no manifests into ${app.output}` };
}

/** As `cdk8s synth` does, so that the manifests of a chart that is gone do not stay. */
export function removeOutput({ folder, output }: App, tree: string): void {
  if (output !== folder && !isBelow(output, folder)) rmSync(join(tree, output), { recursive: true, force: true });
}
