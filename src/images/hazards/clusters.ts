/** The servers with only a few harmful settings. */
import { type HazardTable, matches, unless } from './hazard';
import type { Assignment } from '../parameters/dialect';

const isTrue = matches(/^(true|t|1|)$/);
const asWritten = (assignment: Assignment): Assignment[] => [assignment];
const UNSYNCED = 'writes are acknowledged before they are on the disk, so a power cut loses the last of them';

/** https://etcd.io/docs/latest/op-guide/configuration/ */
export const ETCD_HAZARDS: HazardTable = {
  normalize: ([name, value]) => [
    [
      name
        .replace(/^ETCD_/, '')
        .toLowerCase()
        .replaceAll('_', '-'),
      value,
    ],
  ],
  hazards: [
    { names: 'unsafe-no-fsync', risks: ['unsynced'], when: isTrue, harm: UNSYNCED },
    {
      names: 'force-new-cluster',
      risks: ['unreplicated'],
      when: isTrue,
      needs: ['hasReplicas'],
      harm: 'each server that starts removes the other members',
    },
  ],
};

/** https://zookeeper.apache.org/doc/current/zookeeperAdmin.html, "Unsafe Options" */
export const ZOOKEEPER_HAZARDS: HazardTable = {
  normalize: ([name, value]) => [[name.replace(/^zookeeper\./, ''), value]],
  hazards: [{ names: 'forceSync', risks: ['unsynced'], when: matches(/^no$/), harm: UNSYNCED }],
};

/** conf/cassandra.yaml */
export const CASSANDRA_HAZARDS: HazardTable = {
  normalize: asWritten,
  hazards: [
    { names: 'commitlog_sync', risks: ['unsynced'], when: matches(/^periodic$/), harm: UNSYNCED },
    {
      names: 'default_keyspace_rf',
      risks: ['unreplicated'],
      when: matches(/^1$/),
      needs: ['hasReplicas'],
      harm: 'a keyspace that names no replication factor has only one copy',
    },
  ],
};

/** https://docs.nats.io/running-a-nats-service/configuration */
export const NATS_HAZARDS: HazardTable = {
  normalize: ([name, value]) => [[name.replace(/^jetstream\./, ''), value]],
  hazards: [{ names: 'sync_interval', risks: ['unsynced'], when: unless(/^"?always\b/), harm: UNSYNCED }],
};

/** The discovery settings of Elasticsearch and OpenSearch. */
export const SEARCH_HAZARDS: HazardTable = {
  normalize: asWritten,
  hazards: [
    {
      names: 'discovery.type',
      risks: ['unreplicated'],
      when: matches(/^single-node$/),
      needs: ['hasReplicas'],
      harm: 'each server forms a cluster of its own',
    },
    {
      names: 'cluster.routing.allocation.enable',
      risks: ['unreplicated'],
      when: unless(/^all$/),
      needs: ['hasReplicas'],
      harm: 'the replicas of new shards get no server',
    },
  ],
};
