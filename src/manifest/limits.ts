/**
 * Limits for the input. The parser has no reliable bounds, and the input may come from any pull request. Each limit is
 * far above real manifests and far below what exhausts a machine.
 */
export const LIMITS = {
  bytesPerFile: 64 * 1024 * 1024,
  totalBytes: 512 * 1024 * 1024,
  documentsPerFile: 100_000,
  /** For documents that are parsed into a tree. Documents that are only skimmed need no memory. */
  bytesPerDocument: 4 * 1024 * 1024,
  /** Collections inside one another, aliases expanded. */
  depth: 64,
  aliasesPerDocument: 100,
  /** Scalars, sequences, mappings and keys of one document, after its aliases have been expanded. */
  nodesPerDocument: 500_000,
  /** In UTF-16 code units, as JavaScript counts. */
  scalarLength: 1024 * 1024,
  /** Text of one document that is parsed again, because js-yaml stopped where Kubernetes does not (events.ts). */
  rereadLength: 16 * 1024 * 1024,
} as const;

export type Limits = { readonly [Name in keyof typeof LIMITS]: number };

/** The pods of a whole cluster (Kubernetes, "Considerations for large clusters"). */
export const MAX_REPLICAS = 150_000;
