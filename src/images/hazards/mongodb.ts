/** https://www.mongodb.com/docs/manual/reference/configuration-options/, and parameters/ beside it */
import { type Hazard, type HazardTable, isLimitBelow, matches, needing, unless } from './hazard';
import { isObject, type Json } from '../../manifest/json';
import { yamlValue } from '../../manifest/yaml';
import type { Assignment } from '../parameters/dialect';
import { linear } from '../../manifest/linear';

const [isTrue, isFalse] = [matches(/^(true|1)$/), matches(/^(false|0)$/)];

/** A value is YAML, and a map stands for the settings with its keys after a dot. */
const normalize = ([name, value]: Assignment): Assignment[] => flatten(name, yamlValue(value) ?? value);

function flatten(name: string, value: Json | undefined): Assignment[] {
  if (!isObject(value)) return [[name, String(value)]];
  return Object.entries(value).flatMap(([key, inner]) => flatten(name === '' ? key : `${name}.${key}`, inner));
}

const SERVER: readonly Hazard[] = [
  {
    names: 'storage.dbPath',
    risks: ['unknown'],
    when: unless(/^\/data\/db(\/|$)/),
    harm: 'the volume is at /data/db, and other directories are lost with the pod',
  },
  {
    names: 'storage.engine',
    risks: ['corrupts'],
    when: unless(/^wiredtiger$/),
    harm: 'only WiredTiger keeps the data on the volume',
  },
  { names: 'storage.journal.enabled', harm: 'the journal is always on, and a server with this option does not start' },
  {
    names: 'storage.syncPeriodSecs setParameter.syncdelay',
    when: (value) => Number(value) === 0 || Number(value) > 600,
    harm: 'the journal and the oplog are shortened only at a checkpoint, so they can fill the volume',
  },
  {
    names: 'storage.wiredTiger.engineConfig.configString',
    risks: ['unsynced'],
    when: matches(linear(/log=\([^)]*enabled=false|checkpoint_sync=false|method=none/)),
    harm: 'the files are not synced, so a power cut loses acknowledged writes',
  },
  {
    names: 'setParameter.notablescan',
    when: isTrue,
    harm: 'the server refuses queries without an index, which migrations and restores may need',
  },
  {
    names: 'setParameter.cursorTimeoutMillis',
    risks: ['noBackups'],
    when: isLimitBelow(10_000),
    harm: 'a dump loses its cursor while it writes a batch',
    advice: 'write at least 10000',
  },
  {
    names: 'setParameter.enableLocalhostAuthBypass',
    risks: ['noBackups'],
    when: isFalse,
    harm: 'servers with new volumes cannot create the replica set or its first user, also for a restore',
  },
  {
    names: 'setParameter.authenticationMechanisms',
    risks: ['unknown'],
    when: unless(/scram-sha/),
    harm: 'accounts and backups log in with SCRAM',
    advice: 'add SCRAM-SHA-256',
  },
  {
    names: 'net.tls.allowConnectionsWithoutCertificates',
    risks: ['unknown'],
    when: isFalse,
    harm: 'probes, accounts and backups have no client certificate',
  },
  {
    names: 'net.port',
    risks: ['unknown'],
    when: unless(/^27017$/),
    harm: 'probes, members and backups use the port 27017',
  },
  {
    names: 'net.bindIpAll',
    risks: ['unknown'],
    when: isFalse,
    harm: 'other members and backups need the address of the pod',
  },
  {
    names: 'net.maxIncomingConnections',
    when: isLimitBelow(50),
    harm: 'members, probes and backups count too, so a few clients lock them out',
    advice: 'write at least 50, and more than the pools of all clients',
  },
];

const REPLICATION: readonly Hazard[] = [
  {
    names: 'setParameter.enableElectionHandoff',
    when: isFalse,
    harm: 'a primary that stops names no successor, so each rollout pauses writes until an election times out',
  },
  {
    names: 'setParameter.createRollbackDataFiles',
    when: isFalse,
    harm: 'a former primary keeps no copy of the writes that it rolls back',
  },
  {
    names: 'setParameter.rollbackTimeLimitSecs',
    when: isLimitBelow(60),
    harm: 'a former primary that has to roll back more seconds of writes cannot rejoin',
  },
];

export const MONGODB_HAZARDS: HazardTable = {
  normalize,
  hazards: [...needing(['isOwn'], SERVER), ...needing(['hasReplicas'], REPLICATION)],
};
