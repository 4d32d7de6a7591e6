/** Shared by the programs in this folder: reading recordings (one JSON object per line, also gzipped), and exit codes. */
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { UsageError } from '../src/input/usage-error';

/** Unreadable input. It is reported in one line, without a stack trace. */
export class BadInput extends Error {}

const IS_RECORDING = /\.jsonl(\.gz)?$/;

/** These files, and all recordings in these folders and their subfolders, sorted by name. */
export function recordingFiles(paths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    if (!statOf(path).isDirectory()) return [path];
    const inside = readdirSync(path)
      .sort()
      .map((name) => join(path, name));
    return inside.flatMap((entry) =>
      statOf(entry).isDirectory() ? recordingFiles([entry]) : IS_RECORDING.test(entry) ? [entry] : [],
    );
  });
}

function statOf(path: string) {
  try {
    return statSync(path);
  } catch {
    throw new BadInput(`${path}: there is no such file or folder`);
  }
}

export function recordedLines<T>(file: string): T[] {
  return contentOf(file)
    .split('\n')
    .flatMap((line, index) => {
      if (line.trim() === '') return [];
      try {
        return [JSON.parse(line) as T];
      } catch (error) {
        throw new BadInput(`${file}:${index + 1}: this is not a line of JSON: ${(error as Error).message}`);
      }
    });
}

function contentOf(file: string): string {
  try {
    const bytes = readFileSync(file);
    return (file.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
  } catch (error) {
    throw new BadInput(`${basename(file)}: ${(error as Error).message}`);
  }
}

const FAILURE = 1;
const BAD_INPUT = 2;

/** Prints the last line of a comparison and returns its exit code. Nothing compared counts as a failure. */
export function concluded(compared: number, mismatches: number): number {
  console.log(`${compared} compared, ${mismatches} mismatches`);
  return mismatches === 0 && compared > 0 ? 0 : FAILURE;
}

/** Runs a comparison of recordings and sets the exit code, which is 2 for unreadable input. */
export function runComparison(paths: readonly string[], compare: (files: readonly string[]) => number): void {
  try {
    process.exitCode = compare(recordingFiles(paths));
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    console.error(error.message);
    process.exitCode = BAD_INPUT;
  }
}

/** Runs a program with options and sets the exit code. User errors are reported in one line, with code 2. */
export function runMain(main: (args: readonly string[]) => number): void {
  try {
    process.exitCode = main(process.argv.slice(2));
  } catch (error) {
    if (!isUserError(error)) throw error;
    console.error(error.message);
    process.exitCode = 2;
  }
}

/** Also Node's errors about unknown options and missing files. */
function isUserError(error: unknown): error is Error {
  return (
    error instanceof UsageError ||
    (error instanceof Error && 'code' in error && /^(ERR_PARSE_ARGS_|ENO|EACC|EIS|EPERM)/.test(String(error.code)))
  );
}
