import { EngineProfile, Series, Signals } from '../../model/contract/engine-profile';

/** https://etcd.io/docs/v3.6/metrics/ */
const signals = (series: Series): Signals => ({
  primary: `${series('etcd_server_has_leader')} == 1`,
  lag: `${series('etcd_server_proposals_committed_total')} - ${series('etcd_server_proposals_applied_total')} > 1000`,
});

export const ETCD_PROFILE: EngineProfile = {
  requiresCredentials: false,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { isMultiTarget: false, signals },
};
