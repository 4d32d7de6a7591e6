/**
 * Prepares the cdk8s apps of a fresh checkout, for the CI jobs in `integrations`: `plan` needs their packages, and
 * `prove` their manifests. A failure shows in the reports of both, which name the app.
 */
import { spawnSync } from 'child_process';
import { existsSync } from 'fs';
import { join, relative } from 'path';
import { type App, appsIn, isConcerned } from './apps';
import { versionOf } from './checkout';
import { pairsToRun } from '.';
import { INSTALL_COMMANDS } from './install';
import { upwardsFrom } from './locked';
import { commandsFor } from './synthesize';
import { hasOutput } from './unsynthesized';
import { CREDENTIALS } from '../fetch/credentials';
import { findMergeBase } from '../git/git';
import { listVersions } from '../git/listings';
import { realPath } from '../real-path';
import { withSlashes } from '../units/paths';

export interface PrepareOptions {
  /** The path that is checked. */
  readonly path: string;
  /** The commit that `plan` compares with. */
  readonly revision: string;
  /** Whether apps run only if that commit has one. */
  readonly needsOldApp: boolean;
  /** The environment of the apps. */
  readonly env: NodeJS.ProcessEnv;
}

export function prepareApps({ path, revision, needsOldApp, env }: PrepareOptions): void {
  const base = findMergeBase(revision);
  const root = realPath(base.root);
  const listings = listVersions(base);
  const before = versionOf(listings.before);
  if (needsOldApp && appsIn(before).length === 0) return;
  const checked = withSlashes(relative(root, realPath(path))) || '.';
  const apps = pairsToRun(before, versionOf(listings.after)).flatMap((pair) => pair.new ?? []);
  for (const app of apps) {
    if (!isConcerned(app, checked) || app.syntaxError !== undefined) continue;
    install(app, root, env);
    if (hasOutput(app, root)) continue;
    for (const step of commandsFor({ app, tree: root, isMerged: false })) {
      if (!succeeds(step.command, join(root, step.folder), { ...env, ...step.env })) break;
    }
  }
}

/** Installs where the app or its workspace has its lock file, unless an earlier step has installed the packages. */
function install(app: App, root: string, env: NodeJS.ProcessEnv): void {
  for (const folder of upwardsFrom(app.folder).map((above) => join(root, above))) {
    if (existsSync(join(folder, 'node_modules'))) return;
    const lock = Object.keys(INSTALL_COMMANDS).find((name) => existsSync(join(folder, name)));
    if (lock === undefined) continue;
    succeeds(INSTALL_COMMANDS[lock], folder, env);
    return;
  }
}

function succeeds(command: string, cwd: string, env: NodeJS.ProcessEnv): boolean {
  const withoutLogins = { ...env, [CREDENTIALS]: undefined };
  return spawnSync(command, { cwd, env: withoutLogins, shell: true, stdio: 'inherit' }).status === 0;
}
