import { delayGraph, EngineProfile, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';

/** oliver006/redis_exporter: exporter/info.go. A replica confirms each second, and is dropped after a minute. */
function signals(series: Series): Signals {
  return {
    primary: series('redis_instance_info', 'role="master"'),
    lag: `${series('redis_master_link_up')} == 0 or ${series('redis_connected_slave_lag_seconds')} > 10`,
    connections: `${series('redis_connected_clients')} / ${series('redis_max_clients')}`,
    writes: { of: 'all commands', counters: [series('redis_commands_processed_total')] },
    delay: delayGraph('since the last acknowledgement', 's', series('redis_connected_slave_lag_seconds'), 'slave_ip'),
  };
}

export const VALKEY_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: 'sentinel',
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: true, isInMemory: true, importer: undefined },
  exporter: { signals },
};
