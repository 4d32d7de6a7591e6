/** Gives the copy of the old version its own packages. That version was merged, so its lock file is trusted. */
import { existsSync, rmSync } from 'fs';
import { join, posix } from 'path';
import { LOCKS, upwardsFrom } from './locked';
import { runCommands } from './run-command';

/** By lock file. pnpm switches to the version that a project names in `packageManager`. */
export const INSTALL_COMMANDS: Readonly<Record<string, string>> = {
  'package-lock.json': 'npm ci --no-audit --no-fund',
  'pnpm-lock.yaml': 'npx --yes pnpm@10 install --frozen-lockfile',
  'bun.lock': 'bun install --frozen-lockfile',
};

/** Undefined if the copy lacks this lock file, or if it is the lock file of another package manager. */
export const installCommandFor = (tree: string, lock: string): string | undefined =>
  existsSync(join(tree, lock)) ? INSTALL_COMMANDS[posix.basename(lock)] : undefined;

/** Installs the packages of a lock file, and returns why that has failed, if it has. */
export type Installer = (lock: string) => string | undefined;

/** @param packages the folders of the copy that have a package.json */
export function installerFor(tree: string, packages: readonly string[]): Installer {
  const results = new Map<string, string | undefined>();
  const hasLock = (folder: string): boolean => LOCKS.some((name) => existsSync(join(tree, folder, name)));
  return (lock) => {
    if (results.has(lock)) return results.get(lock);
    const folder = posix.dirname(lock);
    // These have links into the working folder, through which the package manager must not write.
    for (const member of packages.filter((each) => upwardsFrom(each).find(hasLock) === folder)) {
      rmSync(join(tree, member, 'node_modules'), { recursive: true, force: true });
    }
    const [failure] = runCommands([{ command: installCommandFor(tree, lock)!, tree, folder, env: {} }]);
    results.set(lock, failure?.reason);
    return failure?.reason;
  };
}
