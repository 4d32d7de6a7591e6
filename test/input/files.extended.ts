/** Goal: named pipes are read or refused, and never block the reader. */
import { execFileSync } from 'child_process';
import { closeSync, mkdirSync, openSync, writeFileSync, writeSync } from 'fs';
import { join } from 'path';
import { readFiles } from '../../src/input/files';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const noInput = () => {
  throw new Error('standard input was not asked for');
};
const at = (...path: string[]) => join(folder(), ...path);
const names = (paths: string[], stdin: () => Uint8Array = noInput) => {
  const {
    files,
    unread: [unread],
  } = readFiles(paths, stdin);
  if (unread !== undefined) throw new Error(unread.message);
  return files.map((file) => file.path.replace(`${folder()}/`, ''));
};

function write(path: string, text = 'a: 1\n'): string {
  mkdirSync(join(at(path), '..'), { recursive: true });
  writeFileSync(at(path), text);
  return at(path);
}

test('a pipe that pretends to be a manifest is refused in one line', () => {
  write('a.yaml');
  execFileSync('mkfifo', [at('pipe.yaml')]);
  expect(() => names([folder()])).toThrow(/pipe\.yaml is not a regular file: use - to read standard input$/);
});

test('the pipe that a shell makes of <(command) is read to its end', () => {
  execFileSync('mkfifo', [at('pipe')]);
  // Linux opens a pipe for both ends at once without waiting for another process.
  const both = openSync(at('pipe'), 'r+');
  const reader = openSync(at('pipe'), 'r');
  writeSync(both, 'kind: A\n');
  closeSync(both);
  const { files } = readFiles([`/dev/fd/${reader}`], noInput);
  closeSync(reader);
  expect(files.map(({ path, bytes }) => [path, String(bytes)])).toEqual([[`/dev/fd/${reader}`, 'kind: A\n']]);
});
