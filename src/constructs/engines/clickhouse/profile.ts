import { delayGraph, EngineProfile, MAX_LAG_SECONDS, Series, Signals } from '../../model/contract/engine-profile';

/** The tables system.metrics and system.asynchronous_metrics. */
const signals = (series: Series): Signals => ({
  primary: `${series('ClickHouseMetrics_ReadonlyReplica')} == 0`,
  lag: `${series('ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay')} > ${MAX_LAG_SECONDS}`,
  writes: { of: 'rows', counters: [series('ClickHouseProfileEvents_InsertedRows')] },
  delay: delayGraph('the slowest table', 's', series('ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay')),
});

export const CLICKHOUSE_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 1024, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'none', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
