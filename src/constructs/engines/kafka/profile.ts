import { delayGraph, EngineProfile, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';

/** The rules for kafka-broker in OpenTelemetry's Java agent. */
const signals = (series: Series): Signals => ({
  primary:
    `${series('kafka_controller_active_count')} == 1` +
    ` unless on (namespace) ${series('kafka_partition_offline')} > 0`,
  writes: { of: 'messages', counters: [series('kafka_message_count_total')] },
  delay: delayGraph('under-replicated partitions', 'short', series('kafka_partition_underReplicated')),
  failure: {
    alert: 'DatabaseCopiesBehind',
    expr: `${series('kafka_partition_underReplicated')} > 0`,
    summary: 'copies of a partition have fallen behind',
  },
});

export const KAFKA_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: 'client',
  server: { memory: 1024, awaitsLostData: false, restartsForCertificate: true },
  clients: { drivers: [Driver.NODE], hasPooler: false },
  backups: { method: 'none', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals },
};
