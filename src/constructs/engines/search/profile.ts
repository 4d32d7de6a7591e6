import { delayGraph, EngineProfile, Series, Signals } from '../../model/contract/engine-profile';

/** prometheus-community/elasticsearch_exporter: collector/cluster_health.go. Without a master, there is no health. */
function signals(series: Series): Signals {
  const health = (colors: string): string =>
    `${series('elasticsearch_cluster_health_status', `color=~"${colors}"`)} == 1`;
  return {
    primary: health('green|yellow'),
    lag: health('yellow'),
    writes: { of: 'documents', counters: [series('elasticsearch_indices_indexing_index_total')] },
    delay: delayGraph(
      'unassigned shards',
      'short',
      series('elasticsearch_cluster_health_unassigned_shards'),
      'cluster',
    ),
  };
}

export const SEARCH_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 2048, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'snapshots', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
