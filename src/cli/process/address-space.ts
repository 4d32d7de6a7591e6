/** Runs under a limit of the address space (`ulimit -v`), as batch systems and shared hosts set it. */
import { readFileSync } from 'fs';

const GIBIBYTE = 2 ** 30;
const PAGE = 2 ** 16;
/** Without it, V8 reserves 10 GiB for each WebAssembly memory, so that it needs no bounds checks. */
const CHECKS_BOUNDS = '--disable-wasm-trap-handler';
/** A thread takes 1 GiB, and its search up to two memories of 4 GiB. */
const THREAD = 10 * GIBIBYTE;
const DESCRIPTOR = /\/(?:dev|proc\/self)\/fd\/(\d{1,3})$/;

/** In bytes. Infinity without a limit, and on systems other than Linux, which do not enforce one. */
function addressSpace(): number {
  try {
    return Number(/^Max address space +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity);
  } catch {
    return Infinity;
  }
}

export const threadsInAddressSpace = (): number => Math.max(1, Math.floor(addressSpace() / THREAD));

/** Node.js takes the option only at its start. */
export const needsRestart = (): boolean => !process.execArgv.includes(CHECKS_BOUNDS) && addressSpace() < Infinity;

/** Runs the same command in a process whose memories reserve at most a quarter of the limit, and ends as it does. */
export function restartWithinLimit(): void {
  const { spawn } = module.require('child_process') as typeof import('child_process');
  const pages = Math.floor(Math.min(addressSpace() / 4, 4 * GIBIBYTE) / PAGE);
  const options = [...process.execArgv, CHECKS_BOUNDS, `--wasm-max-mem-pages=${pages}`];
  // The shell passes `<(command)` as a file descriptor.
  const open = [0, 1, 2, ...process.argv.flatMap((word) => DESCRIPTOR.exec(word)?.[1] ?? []).map(Number)];
  const stdio = Array.from({ length: Math.max(...open) + 1 }, (_, fd) => (open.includes(fd) ? fd : 'ignore'));
  const child = spawn(process.execPath, [...options, ...process.argv.slice(1)], { stdio });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill(signal));
  child.on('exit', (code, signal) => {
    if (signal === null) process.exitCode = code!;
    else process.removeAllListeners(signal).kill(process.pid, signal);
  });
}
