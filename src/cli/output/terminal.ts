import { writeSync } from 'fs';
import { isatty } from 'tty';
import { styleText } from 'util';
import { readToEnd } from '../../input/read-to-end';
import { EXIT } from '../../manifest/exit-code';
import { PLAIN, type Palette } from '../../report/format/palette';
import type { Machine } from '../process/machine';

/** The input, output and environment of the commands, besides files. */
export interface Terminal {
  readonly out: (text: string) => void;
  readonly error: (text: string) => void;
  readonly stdin: () => Uint8Array;
  /** Whether standard input is a keyboard, so that a command without a path would wait for ever. */
  readonly isTyped?: boolean;
  /** The colours of `out`. */
  readonly palette: Palette;
  /** The width of `out`, if it is a terminal. */
  readonly columns?: number;
  /** Shows the progress on a line that is overwritten. Absent where standard error is no terminal. */
  readonly progress?: (line: string) => void;
  /** The variables of the process. */
  readonly environment?: NodeJS.ProcessEnv;
  /** Whether to print the stack trace of an internal error. */
  readonly debug: boolean;
  /** The present day in UTC, such as `2027-01-31`. */
  readonly today: () => string;
  /** The present time, in seconds since the epoch. */
  readonly now: () => number;
  /** The clock, the memory and the other threads. Without it, only the number of states bounds a run. */
  readonly machine?: Machine;
}

/** The terminal as the main thread sees it: other threads cannot query the streams. */
export interface Streams {
  readonly colours: boolean;
  /** The width of the terminal on standard output, if it is one. */
  readonly columns?: number;
  /** The width of the terminal on standard error, if it is one that can overwrite a line. */
  readonly progressColumns?: number;
}

/** Queries the streams and handles their errors. Called in the main thread, through which all others write. */
export function processStreams(): Streams {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', closedOrFull);
  const { CI, NO_COLOR, TERM } = process.env;
  const isDumb = TERM === 'dumb';
  return {
    colours: process.stdout.isTTY && !NO_COLOR && !isDumb,
    // A terminal that does not know its width says 0.
    ...(process.stdout.isTTY && process.stdout.columns > 0 ? { columns: process.stdout.columns } : {}),
    ...(process.stderr.isTTY && !CI && !isDumb ? { progressColumns: process.stderr.columns || 80 } : {}),
  };
}

export function terminalOn({ colours, columns, progressColumns }: Streams): Terminal {
  return {
    out: (text) => void process.stdout.write(text),
    error: (text) => void process.stderr.write(text),
    stdin: () => readToEnd(0, 'standard input'),
    isTyped: isatty(0),
    palette: colours ? COLOURS : PLAIN,
    ...(columns === undefined ? {} : { columns }),
    ...(progressColumns === undefined
      ? {}
      : { progress: (line: string) => writeNow(overwriting(line, progressColumns - 1)) }),
    environment: process.env,
    debug: Boolean(process.env.DEBUG),
    today: () => new Date().toISOString().slice(0, 'yyyy-mm-dd'.length),
    now: () => Date.now() / 1000,
  };
}

/** Ends with spaces, because they erase the previous line in every terminal. */
const overwriting = (line: string, width: number): string =>
  `\r${line.slice(0, width).padEnd(width)}${line === '' ? '\r' : ''}`;

/** Not through process.stderr: in a worker thread the event loop flushes it, and that does not run during a proof. */
function writeNow(line: string): void {
  try {
    writeSync(2, line);
  } catch {
    // A lost line is harmless: the next one replaces it.
  }
}

/**
 * A closed pipe, as with `| head`, is not an error and does not change the exit code. Any other error, such as a full
 * disk, must not let half a report pass for a whole one.
 */
function closedOrFull(error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE') return;
  process.exitCode = EXIT.unreadable;
  try {
    writeSync(2, `error: the output cannot be written: ${error.code}\n`);
  } catch {
    // Standard error is closed too; the exit code remains.
  }
}

const COLOURS: Palette = {
  strong: (text) => styleText('bold', text),
  faint: (text) => styleText('dim', text),
  good: (text) => styleText('green', text),
  bad: (text) => styleText(['bold', 'red'], text),
  doubtful: (text) => styleText('yellow', text),
};
