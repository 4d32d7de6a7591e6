import { availableParallelism } from 'os';
import { MessageChannel, parentPort } from 'worker_threads';
import type { HelpRequest, ProofThreadData } from './data';
import { type HelpersTask, helpersAt } from './helpers';
import { FIRST_HELPER } from './reservations';
import { threadsInAddressSpace } from '../process/address-space';
import { runInThread } from '../run-in-thread';

function startHelpers({ helpers, ...task }: HelpersTask) {
  const ports = Array.from({ length: helpers }, (_, helper) => {
    const { port1, port2 } = new MessageChannel();
    const request: HelpRequest = { thread: FIRST_HELPER + helper, ...task, port: port2 };
    parentPort!.postMessage(request, [port2]);
    return port1;
  });
  return helpersAt(ports, task.reservations);
}

/** Runs the proving thread: the whole command line except signals and streams. */
export function proveInThread({ interrupted, ...streams }: ProofThreadData): void {
  process.exitCode = runInThread(streams, {
    interrupted: () => Atomics.load(interrupted, 0) !== 0,
    processors: Math.min(availableParallelism(), threadsInAddressSpace()),
    startHelpers,
  });
}
