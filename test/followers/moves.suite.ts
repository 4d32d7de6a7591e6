/** Goal: the steps that `plan` prints for a move end with the data moved, and a fourth server keeps the zone guarantee. */
import { Backups, Guarantee, InitialData, Outage, Zones } from '../../src';
import { Store } from '../continuous/store';
import { outcomeOf, runJob } from '../drill/jobs';
import { expectProved, SPREAD } from '../drill/outages';
import { followPlan } from '../edits/steps';
import { MARIADB } from '../engines/mariadb/target';
import { ask } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { endedAfter, withCluster } from '../engines/shared/drill';
import { BUCKET } from '../engines/shared/stored-backup';
import { toolImage } from '../engines/shared/tool-images';
import { Fixture } from '../fixture/fixture';
import { judge } from '../fixture/judge';

const NO_LOSS = { lost: [], foreign: [] };

test('PostgreSQL moves to another storage class under writes, one volume at a time', () =>
  endedAfter(new Fixture(POSTGRESQL), async (database) => {
    await database.start();
    const recording = await database.record();
    await followPlan(database, database.synthesize({ props: { storageClassName: 'expanding' } }));
    expect(await judge(database, recording)).toMatchObject(NO_LOSS);
    const classes = await database.cluster.type("kubectl get pvc '--output=jsonpath={..storageClassName}'");
    expect(classes).toBe('expanding expanding expanding');
  }));

test('MariaDB moves to another namespace through its backups', () =>
  withCluster({ imageOf: (name) => toolImage(name)! }, async (home) => {
    const store = new Store(home);
    await endedAfter(
      new Fixture(MARIADB, { props: { replicas: 1, backups: Backups.toBucket(BUCKET) } }),
      async (old) => {
        store.connect(old.cluster);
        await old.start();
        await old.stop(await old.record());
        expect(await runJob(old, 'backup')).toMatch(/^succeeded/);
        const initialData = InitialData.fromBackups(BUCKET, { name: old.name, namespace: old.cluster.namespace });
        await endedAfter(new Fixture(MARIADB, { props: { replicas: 1, initialData } }), async (moved) => {
          store.connect(moved.cluster);
          await moved.start();
          expect(await outcomeOf(moved, 'shop-restore')).toMatch(/^succeeded/);
          const [before, after] = await Promise.all([old, moved].map(({ client }) => client.ask<number[]>('elements')));
          expect(before.length).toBeGreaterThan(0);
          expect(after.toSorted()).toEqual(before.toSorted());
        });
      },
    );
  }));

test('four servers in three zones lose the zone with two of them, and a Service leads to the standbys', () => {
  const props = { ...SPREAD.props, replicas: 4, zones: Zones.fromNode() };
  const fixture = new Fixture(POSTGRESQL, {
    props,
    declare: (servers) => {
      servers.require(Guarantee.survives(Outage.ZONE));
      servers.clientHost('standbys');
      return servers.addDatabase('shop');
    },
  });
  return endedAfter(fixture, async (database) => {
    const { cluster } = database;
    expectProved(database.synthesize(), 1);
    await database.start();
    const zoneOf = (pod: string): string => cluster.pod(pod).metadata.annotations['cdk8s-stateful/zone'];
    const [leader, neighbour] = database.pods.filter((pod) =>
      database.pods.some((other) => other !== pod && zoneOf(other) === zoneOf(pod)),
    );
    await cluster.until(`${leader} is the primary`, async () => {
      await database.run(leader, `patronictl failover --force --candidate ${leader}`);
      return (await database.roles())[0] === leader;
    });
    const synchronous = () =>
      ask(cluster, leader, "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'");
    await cluster.until(
      'a standby in another zone is synchronous',
      async () => !['', neighbour].includes(await synchronous()),
    );
    await database.settled();
    const behind = await cluster.type(
      "kubectl get endpointslices -l kubernetes.io/service-name=shop-standbys '--output=jsonpath={..targetRef.name}'",
    );
    expect(behind.split(' ').toSorted()).toEqual(database.pods.filter((pod) => pod !== leader));

    const recording = await database.record();
    await cluster.powerOff(leader, neighbour);
    await recording.moreWrites(50);
    cluster.bringBack(leader, neighbour);
    expect(await judge(database, recording)).toMatchObject(NO_LOSS);
  });
});
