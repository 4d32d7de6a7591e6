import type { Refusal } from './refusal';

/** Refusals of the scripts that decide which server founds, copies or takes over. */
export const PEER_REFUSALS: readonly Refusal[] = [];
