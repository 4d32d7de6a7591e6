import { EngineProfile, Series, Signals } from '../../model/contract/engine-profile';

const signals = (series: Series): Signals => ({
  writes: { of: 'requests', counters: [series('cassandra_client_request_count_total', 'cassandra_operation="write"')] },
});

export const CASSANDRA_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: 'client',
  server: { memory: 2048, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
