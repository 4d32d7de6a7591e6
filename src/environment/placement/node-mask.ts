import type { ClusterNode } from '..';

/** A set of nodes as a Placement has it: one bit for each node, by its index. */
export const nodeMask = (nodes: readonly ClusterNode[], includes: (node: ClusterNode) => boolean): number =>
  nodes.reduce((mask, node, index) => (includes(node) ? mask | (1 << index) : mask), 0);

export const hasNode = (mask: number, index: number): boolean => ((mask >>> index) & 1) === 1;

export const hasAllNodes = (mask: number, nodes: number): boolean => (nodes & ~mask) === 0;
