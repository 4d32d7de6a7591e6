/** Goal: a cluster of 1.7.0 whose servers cannot get a certificate one by one is never closed by accident. */
import { releasedLibrary } from '../disasters/released-library';
import { answerOfPlan, followPlan } from '../edits/steps';
import { CASSANDRA } from '../engines/cassandra/target';
import { ETCD } from '../engines/etcd/target';
import { NATS } from '../engines/nats/target';
import { endedAfter } from '../engines/shared/drill';
import { ZOOKEEPER } from '../engines/zookeeper/target';
import { builtIn, Fixture } from '../fixture/fixture';
import { judge } from '../fixture/judge';
import { commandsOfRefusal } from '../refusals/advice';

const ROWS = [
  ...[ETCD, ZOOKEEPER, NATS].map((target) => ({ target, replicas: 3 })),
  { target: ETCD, replicas: 1 },
  { target: CASSANDRA, replicas: 2 },
];

/** The client of etcd and ZooKeeper is an old pod of the application, and has no certificate. */
async function stopsUnplanned(database: Fixture): Promise<void> {
  const { cluster } = database;
  const recording = await database.record();
  const others = database.runs.slice(0, -1);
  const closed = builtIn(database.synthesize());
  cluster.apply(closed);
  const [deletePod] = await commandsOfRefusal(cluster, 'servers-without-certificate');
  // With two servers, the client of Cassandra needs both.
  if (others.length > 1) await recording.moreWrites();
  expect(database.runs.slice(0, -1)).toEqual(others);
  const open = database.synthesize({ props: { tls: false } });
  database.apply(open);
  cluster.prune(closed, open);
  await cluster.type(deletePod);
  await database.settled();
  await recording.moreWrites();
  await database.stop(recording);
}

test.each(ROWS)('$target.descriptor.title with $replicas', ({ target, replicas }) =>
  endedAfter(new Fixture(target, { props: { replicas }, connect: { withTls: {} } }), async (database) => {
    await database.start({ library: releasedLibrary('1.7.0') });
    expect(answerOfPlan(database, database.synthesize())).toContain('certificates');
    if (replicas > 1) await stopsUnplanned(database);
    else await database.stop(await database.record());

    await followPlan(database, database.synthesize());
    await database.settled();
    expect(await judge(database, await database.record())).toMatchObject({ lost: [], foreign: [] });
    expect(await database.client.ask('served')).toMatch(/^[0-9A-F]+$/);
    if (target.port) expect(await database.client.run('elements', { isAnonymous: true })).toMatchObject({ status: 1 });
    if (target !== ETCD) return;
    const members = 'etcdctl --endpoints=https://shop-client:2379 member list';
    expect(await database.cluster.type(`kubectl exec shop-0 -c members -- ${members}`)).not.toContain('http://');
  }),
);
