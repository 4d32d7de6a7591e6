import { EngineProfile, Series, Signals } from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';

/**
 * Each connection takes a file descriptor and a port of Erlang, of which rabbitmq-env allows 65,536. This is the smaller
 * limit: https://www.rabbitmq.com/docs/networking#open-file-handle-limit
 */
function connectionLimit(series: Series): string {
  const files = series('rabbitmq_process_max_fds');
  return `(${series('erlang_vm_port_limit')} < ${files} or ${files})`;
}

const signals = (series: Series): Signals => ({
  connections: `${series('rabbitmq_process_open_fds')} / ${connectionLimit(series)}`,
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
  exporter: { signals },
};
