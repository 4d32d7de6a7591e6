/** The part of WebAssembly used here. TypeScript declares it for browsers only. */
interface WebAssemblyApi {
  readonly Memory: new (limits: { readonly initial: number; readonly maximum: number }) => WebAssemblyMemory;
  readonly Module: new (code: Uint8Array) => object;
  readonly Instance: new (
    module: object,
    imports: { readonly env: { readonly memory: WebAssemblyMemory } },
  ) => { readonly exports: Record<string, unknown> };
}

export interface WebAssemblyMemory {
  readonly buffer: ArrayBuffer;
  /** Grows by this many pages, in place. Throws a RangeError if there are not enough. */
  grow(pages: number): number;
}

/** A page of its memory, in bytes. */
export const PAGE = 1 << 16;
/** The most pages that a memory can have: 4 GiB. */
export const MOST_PAGES = 1 << 16;

/** This process cannot explore because of the options or limits that it was started with. */
export class CannotExplore extends Error {}
export class NoAddressSpace extends CannotExplore {}

/** @throws CannotExplore if this process has no WebAssembly */
export function webAssembly(): WebAssemblyApi {
  const api: WebAssemblyApi | undefined = (globalThis as unknown as { WebAssembly?: WebAssemblyApi }).WebAssembly;
  if (api === undefined) {
    throw new CannotExplore('nothing can be explored in a process without WebAssembly: run node without --jitless');
  }
  return api;
}

/** Whether this thread has ever got a memory. Undefined before its first attempt. */
let hasGotMemory: boolean | undefined;

/**
 * A memory of this many pages, full of zeros, that can grow to the maximum. Engines reserve address space for the
 * maximum and more, which takes no memory.
 *
 * @throws NoAddressSpace if the process may not reserve that much
 */
export function openMemory(pages: number): WebAssemblyMemory {
  const { Memory } = webAssembly();
  // Before it fails, V8 collects all garbage three times. That helps only if there is an earlier memory to free.
  if (hasGotMemory !== false) {
    try {
      const memory = new Memory({ initial: pages, maximum: MOST_PAGES });
      hasGotMemory = true;
      return memory;
    } catch {
      hasGotMemory ??= false;
    }
  }
  throw new NoAddressSpace(
    'nothing can be explored with so little address space: node reserves up to 10 GB of it without using them,' +
      ' so raise the limit (ulimit -v unlimited); ' +
      'what a run uses is bounded by --max-memory',
  );
}
