/** Types the install lines of the README as they are. */
import { rmSync } from 'fs';
import { join } from 'path';
import { emptyFolder, project, ROOT } from './packed';
import { succeed } from './shell';
import { snippet } from '../docs/manual';

export const INSTALL_COMMANDS = { npm: snippet('README', 'npm install'), pnpm: snippet('README', 'pnpm add') };

export const ENV = {
  PATH: `${project(['pnpm@10'])}/node_modules/.bin:${process.env.PATH}`,
  GIT_AUTHOR_NAME: 'test',
  GIT_COMMITTER_NAME: 'test',
  EMAIL: 'test@example.com',
};

export const typeIn = (folder: string, command: string): string => succeed('bash', ['-c', command], folder, ENV);

/** A clone whose branch `main` is the last commit, not the work tree. It has no installed packages. */
export function freshClone(): string {
  const clone = join(emptyFolder(), 'cdk8s-stateful');
  succeed('git', ['clone', '--quiet', ROOT, clone], ROOT);
  typeIn(clone, 'git switch --force-create main');
  return clone;
}

/** Replaces the project beside the clone. Returns its folder. */
export function newProject(clone: string, install: string): string {
  const folder = join(clone, '../shop');
  rmSync(folder, { recursive: true, force: true });
  typeIn(clone, [snippet('README', 'mkdir'), snippet('README', 'npm init'), install].join(' && '));
  return folder;
}
