/** Goal: engines without imports come back from a bucket, on real nodes. */
import { bucketAt, createFixture } from './nodes';
import { Backups, InitialData } from '../../src';
import { awaitJob, outcomeOf, runJob } from '../drill/jobs';
import { ETCD } from '../engines/etcd/target';
import { NATS } from '../engines/nats/target';
import { endedAfter } from '../engines/shared/drill';
import { ZOOKEEPER } from '../engines/zookeeper/target';
import { checkSet } from '../fixture/history';
import { INITIAL_DATA_IGNORED, pattern, RESTORED_ALREADY } from '../messages';

test.each(Object.entries({ NATS, etcd: ETCD, ZooKeeper: ZOOKEEPER }))(
  '%s comes back from the bucket, and a later Job changes nothing',
  async (name, target) => {
    const bucket = bucketAt(name);
    const replicas = name === 'NATS' ? 3 : 1;
    const lost = createFixture(target, { replicas, backups: Backups.toBucket(bucket) });
    await endedAfter(lost, async () => {
      await lost.deploy();
      await lost.stop(await lost.record());
      expect(await runJob(lost, 'backup')).toMatch(/^succeeded.*Uploaded/s);
    });
    await endedAfter(
      createFixture(target, { replicas, initialData: InitialData.fromBackups(bucket) }),
      async (site) => {
        await site.deploy();
        await awaitJob(site, 'restore');
        await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
        site.apply();
        expect(await outcomeOf(site, 'shop-restore')).toMatch(
          pattern`^succeeded.*(${RESTORED_ALREADY}|${INITIAL_DATA_IGNORED})`,
        );
        const elements = await site.client.ask<number[]>('elements', {});
        expect(elements).not.toEqual([]);
        expect(checkSet(lost.calls, elements)).toEqual({ lost: [], foreign: [] });
      },
    );
  },
);
