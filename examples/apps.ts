import type { App } from 'cdk8s';
import { app as etcd } from './etcd/main';
import { app as guarded } from './guarded/main';
import { app as mysql } from './mysql/main';
import { app as mysqlStateful } from './mysql-stateful/main';
import { app as postgresql } from './postgresql/main';
import { app as valkey } from './valkey/main';
import { app as web } from './web/main';
import { app as zookeeper } from './zookeeper/main';
import { app as zookeeperEnsemble } from './zookeeper-ensemble/main';

export interface Example {
  /** Name of the folder. */
  readonly name: string;
  readonly description: string;
  /** Expected limits, beside those that no manifest of this kind can avoid. */
  readonly limits?: readonly string[];
  readonly app: App;
  /** The options with which `npm start -- NAME` replays a scenario. */
  readonly replay?: string;
}

export const APPS: readonly Example[] = [
  {
    name: 'web',
    description: 'nginx, twice: on the standard class and on a faster one',
    app: web,
    replay: '--set default/web --scenario roll-image',
  },
  {
    name: 'zookeeper',
    description: 'ZooKeeper, three servers with a claim each',
    app: zookeeper,
    replay: '--scenario bootstrap',
  },
  {
    name: 'zookeeper-ensemble',
    description: 'ZooKeeper, three servers that elect a leader',
    app: zookeeperEnsemble,
    replay: '--scenario roll-image',
  },
  { name: 'mysql', description: 'MySQL with a configuration file', app: mysql, replay: '--scenario bootstrap' },
  {
    name: 'mysql-stateful',
    description: 'MySQL in a namespace of its own',
    app: mysqlStateful,
    replay: '--scenario pod-deleted',
  },
  {
    name: 'etcd',
    description: 'etcd as a custom engine',
    limits: ['availability/quorum'],
    app: etcd,
    replay: '--scenario restart-all',
  },
  {
    name: 'valkey',
    description: 'Valkey, a primary and two replicas with Sentinel',
    limits: ['availability/quorum'],
    app: valkey,
  },
  {
    name: 'postgresql',
    description: 'PostgreSQL, a primary and two standbys',
    limits: ['rollout/converges'],
    app: postgresql,
    replay: '--scenario restart-all',
  },
  { name: 'guarded', description: 'PostgreSQL with the order guard and deletion protection', app: guarded },
];
