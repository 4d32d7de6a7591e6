import { bitnami } from './bitnami';
import { FOUR_LETTERS } from './zookeeper';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';

export const CLICKHOUSE: Engine = {
  name: 'clickhouse',
  imageNames: ['clickhouse', 'clickhouse-server'],
  clientPorts: { native: 9000, http: 8123 },
  probes: [{ matches: /\/ping\b/, model: READY_SELF, why: 'a server answers it by itself' }],
  keepsData: true,
  lastingSettings: [
    {
      what: 'the database',
      name: /^CLICKHOUSE_DB$/,
      ifChanged: 'ignored',
      unset: '',
      instead: 'create the database with SQL too, before clients use the new name',
      source: 'github.com/ClickHouse/ClickHouse, docker/server/entrypoint.sh',
    },
  ],
  images: [
    bitnami('clickhouse'),
    {
      repository: /^(?:clickhouse\/clickhouse-server|library\/clickhouse)$/,
      example: 'clickhouse/clickhouse-server:25.3',
      source: 'github.com/ClickHouse/ClickHouse, docker/server: VOLUME and useradd',
      user: 101,
      startsAsRoot: true,
      configuration: '/etc/clickhouse-server',
      folders: [{ path: '/var/lib/clickhouse', volume: '/var/lib/clickhouse' }],
    },
  ],
};

export const CLICKHOUSE_KEEPER: Engine = {
  name: 'clickhouse-keeper',
  imageNames: ['clickhouse-keeper'],
  source: 'clickhouse.com/docs, Keeper HTTP API: /ready reports hasLeader; it has the four-letter words of ZooKeeper',
  keepsData: true,
  quorum: ALWAYS,
  probes: [
    { matches: /\/ready\b/, checksAnswer: true, model: READY_MAJORITY, why: 'it needs a leader' },
    ...FOUR_LETTERS,
  ],
  leave: 'take them out of raft_configuration (reconfig remove), one by one',
};
