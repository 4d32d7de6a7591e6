import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { compiledInto } from '../cli/compiled';
import { SET } from '../plan/manifests';

export const ROOT = resolve(__dirname, '../..');

/** A git repository whose only commit defines a database, and the compiled command line beside it. */
export function scratchRepository() {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  const repository = join(folder, 'repository');
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: repository, encoding: 'utf8' }).trim();
  mkdirSync(join(repository, 'apps'), { recursive: true });
  git('init', '-q', '-b', 'main');
  git('config', 'user.name', 'Test');
  git('config', 'user.email', 'test@example.com');
  writeFileSync(join(repository, 'apps/db.yaml'), SET);
  git('add', '.');
  git('commit', '-qm', 'Run a database');

  /** Checks out the merge of a branch that changes a README, after a change of the set that the API server refuses was merged. */
  const mergeAfterOthers = () => {
    git('switch', '-qf', 'main');
    const stale = git('rev-parse', 'main');
    git('switch', '-qC', 'readme');
    writeFileSync(join(repository, 'README.md'), stale);
    git('add', 'README.md');
    git('commit', '-qm', 'Write a README');
    git('switch', '-q', 'main');
    writeFileSync(
      join(repository, 'apps/db.yaml'),
      git('show', 'main:apps/db.yaml').replace(/\d+(?=Gi)/, (size) => `${size}0`),
    );
    git('commit', '-qam', 'Grow the volumes');
    git('switch', '-q', '--detach');
    git('merge', '-q', '--no-ff', '--no-edit', 'readme');
    return { stale, target: git('rev-parse', 'main'), head: git('rev-parse', 'readme') };
  };
  const program = compiledInto(join(folder, 'program'));
  return {
    folder,
    repository,
    program,
    git,
    mergeAfterOthers,
    remove: () => rmSync(folder, { recursive: true }),
  };
}
