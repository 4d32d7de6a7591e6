import { EngineProfile } from '../../model/contract/engine-profile';

export const CASSANDRA_PROFILE: EngineProfile = {
  requiresCredentials: true,
  server: { memory: 2048, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { isMultiTarget: false, signals: () => ({}) },
};
