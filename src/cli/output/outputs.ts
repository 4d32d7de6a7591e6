import type { Terminal } from './terminal';
import { writeFile } from './write-file';
import { realPath } from '../../input/real-path';
import { UsageError } from '../../input/usage-error';
import { once } from '../../manifest/once';
import { atWidth, presentWidth, WIDTH } from '../../report/format/layout';

const FORMATS = ['text', 'json'] as const;
export type Format = (typeof FORMATS)[number];

/** The formats of `prove`, `plan` and `merge`. */
export const REPORT_FORMATS = [...FORMATS, 'html', 'markdown', 'github', 'gitlab', 'junit', 'sarif'] as const;
export type ReportFormat = (typeof REPORT_FORMATS)[number];

/** The formats of `diagnose`. The others need lines of files, which live objects do not have. */
export const DIAGNOSE_FORMATS = ['text', 'json', 'markdown', 'github', 'junit'] as const;
export type DiagnoseFormat = (typeof DIAGNOSE_FORMATS)[number];

/** The formats of `replay`. */
export const REPLAY_FORMATS = [...FORMATS, 'html'] as const;

export const ADOPT_FORMATS = FORMATS;

/** One `--output`: a format, and a file or standard output. */
export interface Output<F extends string = ReportFormat> {
  readonly format: F;
  readonly file?: string;
}

/** Parses `text`, `json` and `json=report.json`. Standard output takes one format, by default text. */
export function parseOutputs(values: readonly string[]): Output<Format>[];
/** @param formats the formats of the command, the default first */
export function parseOutputs<F extends string>(values: readonly string[], formats: readonly F[]): Output<F>[];
export function parseOutputs(values: readonly string[], formats: readonly string[] = FORMATS): Output<string>[] {
  const outputs = values.map((value) => parseOutput(value, formats));
  const standard = outputs.filter((output) => output.file === undefined);
  if (standard.length > 1)
    throw new UsageError('standard output takes one format: give the others a file, such as --output json=report.json');
  return standard.length === 1 ? outputs : [{ format: formats[0] }, ...outputs];
}

function parseOutput(value: string, formats: readonly string[]): Output<string> {
  const [, name, file] = /^([^=]*)(?:=(.*))?$/s.exec(value)!;
  const format = formats.find((known) => known === name);
  if (format === undefined) throw new UsageError(`unknown output ${name}; known are ${formats.join(', ')}`);
  if (file === '') throw new UsageError(`--output ${value} names no file: write --output ${name}=FILE`);
  return { format, file };
}

/** Refuses outputs that are not files, or would overwrite an input or each other. Called before any work is done. */
export function checkOutputs(outputs: readonly Pick<Output, 'file'>[], inputs: readonly string[]): void {
  const read = once(() => new Set(inputs.map(realPath)));
  const written = new Set<string>();
  for (const { file } of outputs) {
    if (file === undefined) continue;
    if (file === '-')
      throw new UsageError(
        '- is not a file: leave the file out to write to standard output, or write ./- for a file of that name',
      );
    const path = realPath(file);
    if (read().has(path)) throw new UsageError(`${file} is read by this run, so nothing is written over it`);
    if (written.has(path))
      throw new UsageError(`${file} is named twice, and would hold only what is written last: name another file`);
    written.add(path);
  }
}

/**
 * Writes every output piece by piece, files first: once the text appears on the terminal, the files are complete. A
 * file that cannot be written is an error only after all other outputs, so that the report is not lost with it.
 *
 * @param failures errors of files that were written before, such as a certificate
 */
export function writeOutputs<F extends string>(
  outputs: readonly Output<F>[],
  terminal: Terminal,
  render: (output: Output<F>) => string | Iterable<string>,
  failures: readonly string[] = [],
): void {
  // Files have the same lines, whatever terminal the command runs in.
  const rendered = outputs.map((output) => ({
    file: output.file,
    pieces: inPieces(atWidth(output.file === undefined ? presentWidth() : WIDTH, () => render(output))),
  }));
  const unwritten = rendered.flatMap(({ file, pieces }) =>
    file === undefined ? [] : failureOf(() => writeFile(file, pieces)),
  );
  for (const { file, pieces } of rendered) if (file === undefined) for (const piece of pieces) terminal.out(piece);
  const all = [...failures, ...unwritten];
  if (all.length > 0) throw new UsageError(all.join('; '));
}

/** The error of writing a file, if there is one. */
export function failureOf(write: () => void): string[] {
  try {
    write();
    return [];
  } catch (error) {
    if (error instanceof UsageError) return [error.message];
    throw error;
  }
}

/** Strings are wrapped, because iterating over one gives its characters. */
const inPieces = (text: string | Iterable<string>): Iterable<string> => (typeof text === 'string' ? [text] : text);
