import { EngineProfile, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';

/** Only file descriptors limit connections: https://www.rabbitmq.com/docs/networking#open-file-handle-limit */
const signals = (series: Series): Signals => ({
  connections: `${series('rabbitmq_process_open_fds')} / ${series('rabbitmq_process_max_fds')}`,
  writes: { of: 'messages', counters: [series('rabbitmq_global_messages_received_total')] },
  failure: {
    alert: 'DatabasePublishersBlocked',
    expr: `${series('rabbitmq_alarms_free_disk_space_watermark')} > 0 or ${series('rabbitmq_alarms_memory_used_watermark')} > 0`,
    summary: 'publishers are blocked, because a volume or the memory is nearly full',
    isCritical: true,
  },
});

export const RABBITMQ_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: undefined,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { isMultiTarget: false, signals },
};
