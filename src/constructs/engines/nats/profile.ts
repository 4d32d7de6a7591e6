import { EngineProfile, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';

/** nats-io/prometheus-nats-exporter: collector/jsz.go */
const signals = (series: Series): Signals => ({
  primary: series('jetstream_server_total_streams', 'is_meta_leader="true"'),
  connections: `${series('gnatsd_varz_connections')} / ${series('gnatsd_varz_max_connections')}`,
  writes: { of: 'messages', counters: [series('gnatsd_varz_in_msgs')] },
});

export const NATS_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
