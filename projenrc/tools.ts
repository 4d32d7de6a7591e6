/**
 * The npm packages that `npm start` and `npm test` do not need. Each folder of projenrc/tools pins a set of them, which
 * is installed in .cache/tools on first use. `tools.ts SET PROGRAM [ARGUMENTS]` runs a program of a set.
 * A Java package needs the jsii-runtime of jsii-pacmak's version, so raise jsii-pacmak only to a version that Maven has.
 */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync } from 'fs';
import { createRequire } from 'module';
import { dirname, join } from 'path';
import { ROOT } from './files';
import { run, runMain } from './shell';

type ToolSet = 'browser' | 'cdk8s' | 'check' | 'jsii' | 'kernel' | 'pictures';

const FILES = ['package.json', 'package-lock.json'];

function isInstalled(source: string, folder: string): boolean {
  if (!existsSync(folder)) return false;
  return FILES.every((name) => readFileSync(join(source, name)).equals(readFileSync(join(folder, name))));
}

/** The folder appears only when it is complete, because an installation may be interrupted or run twice at once. */
function install(source: string, folder: string): void {
  mkdirSync(dirname(folder), { recursive: true });
  const unfinished = realpathSync(mkdtempSync(`${folder}-`));
  try {
    for (const name of FILES) cpSync(join(source, name), join(unfinished, name));
    run('npm', ['ci', '--prefix', unfinished, '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error']);
    if (isInstalled(source, folder)) return;
    rmSync(folder, { recursive: true, force: true });
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}

/** Installs a set if it is missing or out of date. Returns its node_modules. */
export function installTools(set: ToolSet): string {
  const source = join(ROOT, 'projenrc/tools', set);
  const folder = join(ROOT, '.cache/tools', set);
  if (!isInstalled(source, folder)) install(source, folder);
  return join(folder, 'node_modules');
}

export const toolProgram = (set: ToolSet, name: string): string => join(installTools(set), '.bin', name);

export const requireTool = <Module>(set: ToolSet, name: string): Module => createRequire(installTools(set))(name);

if (require.main === module) runMain(([set, name, ...args]) => run(toolProgram(set as ToolSet, name), args));
