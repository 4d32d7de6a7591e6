import { delayGraph, EngineProfile, Series, Signals } from '../../model/contract/engine-profile';

/** https://etcd.io/docs/v3.6/metrics/ */
function signals(series: Series): Signals {
  const committed = series('etcd_server_proposals_committed_total');
  const unapplied = `${committed} - ${series('etcd_server_proposals_applied_total')}`;
  return {
    primary: `${series('etcd_server_has_leader')} == 1`,
    lag: `${unapplied} > 1000`,
    writes: { of: 'proposals', counters: [committed] },
    delay: delayGraph('entries to apply', 'short', unapplied),
  };
}

export const ETCD_PROFILE: EngineProfile = {
  requiresCredentials: false,
  discoveryService: undefined,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false, hasNoRoles: true },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
