import { rmSync, writeSync } from 'fs';
import { getHeapStatistics } from 'v8';
import { Worker } from 'worker_threads';
import type { HelpRequest, HelperData, ProofThreadData, Unfinished } from './data';
import { breakQueue } from './queue-state';
import { abandon } from './reservations';
import { EXIT } from '../../manifest/exit-code';
import type { Streams } from '../output/terminal';
import { now } from '../process/machine';

/** The exit code of a shell for a process ended by Ctrl-C. */
const ENDED_BY_INTERRUPT = 130;
/**
 * Milliseconds within which a second interrupt repeats the first: `timeout` signals its child and then the group, and
 * npm forwards a Ctrl-C that the terminal sends to the whole group.
 */
const ECHO = 500;
const INTERRUPTED = 'interrupted: the report so far follows; Ctrl-C again ends the run without it\n';
const ABANDONED = 'interrupted: there is no report\n';

/**
 * Proves in a worker thread, so that the main thread can handle signals: a proof is one long call. The first Ctrl-C, or
 * the SIGTERM that CI systems send before they kill, ends the run with the results so far; a second Ctrl-C ends the
 * process without them. Other modules are loaded in the worker only.
 *
 * @param program the file that each worker loads
 */
export function proveInWorker(program: string, streams: Streams): void {
  const interrupted = new Int32Array(new SharedArrayBuffer(4));
  const data: ProofThreadData = { interrupted, ...streams };
  const proof = new Worker(program, { argv: process.argv.slice(2), workerData: data });
  const helpers: Worker[] = [];
  const unfinished: string[] = [];
  let first: number | undefined;
  let isAbandoned = false;
  const interrupt = () => {
    if (first !== undefined) return;
    first = now();
    Atomics.store(interrupted, 0, 1);
    // The progress may stand on this line.
    process.stderr.write(`${streams.progressColumns === undefined ? '' : '\n'}${INTERRUPTED}`);
  };
  process.on('SIGTERM', interrupt);
  process.on('SIGINT', () => {
    if (first === undefined || now() - first <= ECHO) return interrupt();
    isAbandoned = true;
    void proof.terminate();
  });
  proof.on('message', (message: HelpRequest | Unfinished) => {
    if ('temporary' in message) unfinished.push(message.temporary);
    else helpers.push(helperFor(message, program, interrupted));
  });
  proof.on('error', (error: NodeJS.ErrnoException) => {
    // An output error has set an exit code of its own by now.
    process.exitCode ??= error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? EXIT.inconclusive : EXIT.internal;
    process.stderr.write(
      error.code === 'ERR_WORKER_OUT_OF_MEMORY'
        ? outOfMemory()
        : `cdk8s-stateful failed, and that is its own fault, not the manifest's: ${JSON.stringify(error.message)}\n`,
    );
  });
  // By now, all messages have arrived.
  proof.on('exit', (exitCode) => {
    if (isAbandoned) {
      for (const file of unfinished) rmSync(file, { force: true });
      writeSync(2, ABANDONED);
      process.exit(ENDED_BY_INTERRUPT);
    }
    process.exitCode ??= exitCode;
    for (const helper of helpers) void helper.terminate();
  });
}

function outOfMemory(): string {
  const limit = Math.round(getHeapStatistics().heap_size_limit / 2 ** 20);
  return (
    `error: Node.js may take ${limit} MiB of memory, which is not enough for these files and their report:` +
    ` prove fewer files at a time, or set NODE_OPTIONS=--max-old-space-size=${2 * limit}\n`
  );
}

function helperFor(request: HelpRequest, program: string, interrupted: Int32Array): Worker {
  const data: HelperData = { ...request, interrupted };
  const helper = new Worker(program, { workerData: data, transferList: [request.port] });
  // The proving thread takes over its shapes, and reports the error if it recurs.
  helper.on('error', () => {
    abandon(request.reservations, request.thread);
    breakQueue(request.queue);
  });
  return helper;
}
