/** Two servers lose their volumes while the third is away, and DNS leads from its name to one of the two. */
import { etcd, mysql, postgresql, valkey, zookeeper } from './clients';
import { Servers } from './servers';
import { endedAfter } from '../../engines/shared/drill';
import { pause } from '../../nodes/processes';

test.concurrent.each([
  { name: 'PostgreSQL', client: postgresql({}), refusal: 'replicas-silent' },
  { name: 'Valkey', client: valkey(false), refusal: 'replicas-silent' },
  { name: 'Galera', client: mysql('mariadb', false), refusal: 'members-silent' },
  { name: 'Group replication', client: mysql('mysql', false), refusal: 'members-silent' },
  { name: 'ZooKeeper', client: zookeeper(), refusal: 'empty-voter' },
  { name: 'etcd', client: etcd(), refusal: 'etcd-empty-member' },
])('$name: the answer of one pod does not count for two', ({ client, refusal }) =>
  endedAfter(new Servers(client), async (servers) => {
    const { cluster } = servers;
    await servers.deploy(3);
    await servers.stop(0, 1, 2);
    cluster.loseClaim('data-db-0');
    cluster.loseClaim('data-db-1');
    servers.start(0, 1);
    await servers.refusal(0, refusal);
    const pod = cluster.pod('db-0');
    pod.misdirect('db-2.db-headless', cluster.pod('db-1').address);
    await pause(20);
    // A script that goes on takes its refusal back.
    expect(pod.readFile('/dev/termination-log')).toContain(`Refused (${refusal})`);
  }),
);
