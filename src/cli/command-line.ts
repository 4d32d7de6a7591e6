/**
 * The program, in each of its threads. The package has it as one file (projenrc/bundle.js), with which index.ts and
 * threads/main-thread.ts start the threads.
 */
import { isMainThread, workerData } from 'worker_threads';
import { processStreams } from './output/terminal';
import { runInMainThread } from './run-in-thread';
import type { HelperData, ProofThreadData } from './threads/data';
import { helpToProve } from './threads/helper-thread';
import { proveInThread } from './threads/proof-thread';

if (isMainThread) {
  runInMainThread(processStreams());
} else {
  const data = workerData as HelperData | ProofThreadData;
  if ('port' in data) helpToProve(data);
  else proveInThread(data);
}
