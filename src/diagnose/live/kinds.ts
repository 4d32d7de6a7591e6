/** The kinds that the causes need, as kubectl calls them. `all` has pods, workloads and autoscalers. */
export const LIVE_KINDS = [
  'all',
  'pvc',
  'pv',
  'sc',
  'volumeattachments',
  'controllerrevisions',
  'nodes',
  'pdb',
  'quota',
  'sa',
  'events',
];
