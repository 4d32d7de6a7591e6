/** Flags for the V8 of Node.js 20. Later ones have other flags and tiers. */
import { setFlagsFromString } from 'v8';

const hasFlags = process.versions.v8.startsWith('11.');

/**
 * Most step functions run only until their steps are learned, so optimizing them takes longer than it saves: a quarter
 * of the processor time of an ordinary proof.
 */
export function optimizeLater(): void {
  if (hasFlags) setFlagsFromString('--interrupt-budget=600000 --max-inlined-bytecode-size-cumulative=300');
}

/** Most objects that are read stay until the end, so each collection of a small young generation only copies them. */
export function collectLater(): void {
  if (hasFlags) setFlagsFromString('--semi-space-growth-factor=16');
}
