/** Two servers lose their volumes while the third is away, and DNS leads from its name to one of the two. */
import { untilRefusal } from './refusals';
import { ETCD } from '../../engines/etcd/target';
import { MARIADB } from '../../engines/mariadb/target';
import { MYSQL } from '../../engines/mysql/target';
import { endedAfter } from '../../engines/shared/drill';
import { VALKEY } from '../../engines/valkey/target';
import { ZOOKEEPER } from '../../engines/zookeeper/target';
import { Fixture } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { pause } from '../../nodes/processes';

test.concurrent.each([
  { name: 'Valkey', target: VALKEY, options: { sentinel: false }, refusal: 'replicas-silent' },
  { name: 'Galera', target: MARIADB, refusal: 'members-silent' },
  { name: 'Group replication', target: MYSQL, refusal: 'members-silent' },
  { name: 'ZooKeeper', target: ZOOKEEPER, refusal: 'empty-voter' },
  // Before `isFormed`, with which no member would bootstrap a cluster.
  { name: 'etcd', target: ETCD, refusal: 'etcd-empty-member' },
])('$name: the answer of one pod does not count for two', ({ target, options, refusal }) =>
  endedAfter(new Fixture(target, { options }), async (database) => {
    const { cluster } = database;
    await database.deploy();
    await cluster.powerOff(...PODS);
    cluster.loseClaim('data-shop-0');
    cluster.loseClaim('data-shop-1');
    cluster.bringBack('shop-0', 'shop-1');
    await untilRefusal(database, 0, refusal);
    const pod = cluster.pod('shop-0');
    pod.misdirect('shop-2.shop-headless', cluster.pod('shop-1').address);
    await pause(20);
    // A script that goes on takes its refusal back.
    expect(pod.readFile('/dev/termination-log')).toContain(`Refused (${refusal})`);
  }),
);
