import { DatabaseEngine } from '../model/contract/database-engine';
import { EngineProfile } from '../model/contract/engine-profile';
import { asBuiltIn } from '../toolkit/base/built-in-engine';

const CUSTOM_PROFILE: EngineProfile = {
  requiresCredentials: false,
  discoveryService: undefined,
  server: { memory: 256, awaitsLostData: false, restartsForCertificate: false },
  clients: { drivers: [], hasPooler: false },
  backups: { method: 'dumps', locksTables: false },
  restore: { checksFirst: false, isInMemory: false, importer: undefined },
  exporter: { signals: () => ({}) },
};

/** The profile of any engine, also of `Engine.custom` and of a user's subclass. */
export const profileOf = (engine: DatabaseEngine): EngineProfile => asBuiltIn(engine)?.profile ?? CUSTOM_PROFILE;
