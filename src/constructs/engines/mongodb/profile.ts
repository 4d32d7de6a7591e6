import {
  BY_POD,
  delayGraph,
  EngineProfile,
  MAX_LAG_SECONDS,
  Series,
  Signals,
} from '../../model/contract/engine-profile';
import { Driver } from '../../model/options/connect-options';
import { script } from '../../scripts/script';

/** percona/mongodb_exporter: exporter/metrics.go, with the fields of replSetGetStatus. Dates are in milliseconds. */
function signals(series: Series): Signals {
  const applied = (states: string): string => series('mongodb_members_optimeDate', `member_state=~"${states}"`);
  const newest = `max ${BY_POD} (${applied('PRIMARY')})`;
  const behind = `${newest} - min ${BY_POD} (${applied('SECONDARY|RECOVERING')})`;
  const count = (types: string): string =>
    `sum ${BY_POD} (${series('mongodb_ss_connections', `conn_type=~"${types}"`)})`;
  return {
    primary: `${series('mongodb_myState')} == 1`,
    lag: `${behind} > ${1000 * MAX_LAG_SECONDS}`,
    connections: `${count('current')} / ${count('current|available')}`,
    writes: { of: 'operations', counters: [series('mongodb_ss_opcounters', 'legacy_op_type=~"insert|update|delete"')] },
    delay: delayGraph('the slowest secondary', 'ms', behind, 'namespace'),
  };
}

export const MONGODB_PROFILE: EngineProfile = {
  requiresCredentials: true,
  discoveryService: 'client',
  server: { memory: 512, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [Driver.NODE], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: {
    checksFirst: true,
    isInMemory: false,
    importer: { text: () => script('imports/mongodb.sh'), port: 27017, hasSchemas: false },
  },
  exporter: { signals },
};
