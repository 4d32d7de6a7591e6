import { delayGraph, EngineProfile, Series, Signals } from '../../model/contract/engine-profile';

/** Only a leader has this gauge: LeaderZooKeeperServer.registerMetrics. */
const signals = (series: Series, replicas: number): Signals => ({
  primary: series('synced_followers'),
  lag: `${series('synced_followers')} < ${replicas - 1}`,
  writes: { of: 'transactions', counters: [series('proposal_count')] },
  delay: delayGraph('followers that are not in sync', 'short', `${replicas - 1} - ${series('synced_followers')}`),
});

export const ZOOKEEPER_PROFILE: EngineProfile = {
  requiresCredentials: false,
  discoveryService: undefined,
  server: { memory: 512, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false, hasNoRoles: true },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
