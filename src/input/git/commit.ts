/** The files of a commit. Git only reads: it checks nothing out, and touches neither the index nor the working tree. */
import { git } from './git';
import { UsageError } from '../usage-error';

export interface CommitFile {
  readonly name: string;
  readonly blob: string;
  readonly size: number;
  /** The content of a symbolic link is its target. */
  readonly isLink: boolean;
}

/** A line of `git ls-tree -l`. The mode of a regular file begins with 100. */
const TREE_ENTRY = /^(?<mode>\d+) blob (?<blob>[0-9a-f]+) +(?<size>\d+)\t(?<name>[^]*)$/;

/** Leaves out submodules, which are other repositories. */
export function listCommit(commit: string, root: string): CommitFile[] {
  const output = git(['ls-tree', '-r', '-z', '-l', commit], `the files of ${commit} cannot be listed`, { cwd: root });
  const files: CommitFile[] = [];
  for (const line of output.toString().split('\0')) {
    const { mode, blob, size, name } = TREE_ENTRY.exec(line)?.groups ?? {};
    if (name !== undefined) files.push({ name, blob, size: Number(size), isLink: !mode.startsWith('100') });
  }
  return files;
}

/** Reads all files with one process: one for each would take longer than the plan. */
export function readBlobs(files: readonly CommitFile[], root: string): Buffer[] {
  if (files.length === 0) return [];
  const problem = 'the files of the commit cannot be read';
  const input = files.map(({ blob }) => `${blob}\n`).join('');
  const contents = parseBlobs(git(['cat-file', '--batch'], problem, { cwd: root, input }));
  return files.map(({ blob }) => {
    const content = contents.get(blob);
    if (content === undefined) throw new UsageError(`${problem}: ${blob} is missing`);
    return content;
  });
}

/** Parses the output of `git cat-file --batch`: contents by the names of the blobs, without those that are missing. */
export function parseBlobs(output: Buffer): Map<string, Buffer> {
  const contents = new Map<string, Buffer>();
  for (let at = 0; at < output.length;) {
    const start = output.indexOf('\n', at) + 1;
    const [blob, , size] = output.toString('latin1', at, start - 1).split(' ');
    // `BLOB missing`, or `BLOB blob SIZE`, the content and a line break.
    if (size !== undefined) contents.set(blob, output.subarray(start, start + Number(size)));
    at = size === undefined ? start : start + Number(size) + 1;
  }
  return contents;
}
