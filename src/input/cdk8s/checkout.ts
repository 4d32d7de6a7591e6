/** Copies of the repository in temporary folders, in which apps can run without a trace in the working folder. */
import { copyFileSync, lstatSync, mkdirSync, readlinkSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { searchableText } from '../../manifest/text';
import { declares, type Version } from './apps';
import { type Base, git } from '../git/git';
import type { Listing } from '../git/listings';

/** The files of a version, with the contents of those that can declare an app. */
export const versionOf = ({ names, bytesOf }: Listing): Version => ({
  names,
  declarations: new Map(
    names.filter(declares).flatMap((name) => {
      const bytes = bytesOf(name);
      return bytes === undefined ? [] : [[name, searchableText(bytes)]];
    }),
  ),
});

/** Writes the files of the commit into an empty folder. The index of the repository stays as it is. */
export function checkOut({ commit, root }: Base, tree: string): void {
  const options = { cwd: root, env: { GIT_INDEX_FILE: `${tree}.index`, GIT_LFS_SKIP_SMUDGE: '1' } };
  const problem = `the files of ${commit} cannot be written to ${tree}`;
  git(['read-tree', commit], problem, options);
  git(['checkout-index', '--all', `--prefix=${tree}/`], problem, options);
  connect(tree, root);
}

/** Copies the present files into an empty folder. */
export function copyFiles({ root }: Base, names: readonly string[], tree: string): void {
  for (const name of names) {
    const from = join(root, name);
    const to = join(tree, name);
    const file = lstatSync(from, { throwIfNoEntry: false });
    mkdirSync(dirname(to), { recursive: true });
    if (file?.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
    // Git also names submodules, and files that were deleted.
    if (file?.isFile()) copyFileSync(from, to);
  }
  connect(tree, root);
}

/** Apps can ask git for the present commit, such as for an image's tag, and get the same answer in both versions. */
function connect(tree: string, root: string): void {
  const repository = git(['rev-parse', '--absolute-git-dir'], 'the repository cannot be found', { cwd: root });
  writeFileSync(join(tree, '.git'), `gitdir: ${repository}`);
}
