/** Goal: point-in-time recovery of PostgreSQL survives the cluster. */
import { Testing } from 'cdk8s';
import { awaitJob, outcomeOf, runJob } from './jobs';
import { POSTGRESQL_DRILL } from './postgresql';
import { createSite, restoring, startBucket } from './site';
import * as kplus from '../../src/constructs/kplus';
import { ask } from '../engines/postgresql/sql';
import { FIXED_PRIMARY, ONE_SERVER } from '../engines/postgresql/variants';
import { archiveWal } from '../engines/postgresql/waits';
import { endedAfter } from '../engines/shared/drill';
import { combine, Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { Cluster } from '../nodes/cluster';

let bucket: Cluster;
let afterSecondOrder: string;

function withSite(edit: Edit, check: (site: Fixture) => Promise<void>): Promise<void> {
  const archive = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'archive', 'archive');
  return endedAfter(createSite(POSTGRESQL_DRILL, bucket, combine(edit, { options: { archive } })), check);
}

// The only backup has one order. Two more are only in the log, each in a segment of its own.
beforeAll(() => {
  bucket = startBucket();
  // A fixed primary stays on the first timeline.
  return withSite(combine(FIXED_PRIMARY, ONE_SERVER), async (site) => {
    const sql = (statement: string) => ask(site.cluster, 'shop-0', statement, 'shop');
    const order = async () => {
      await sql('INSERT INTO orders DEFAULT VALUES');
      await sql('SELECT pg_sleep(1)');
      await archiveWal(site, 'shop-0');
    };
    await site.start();
    await awaitJob(site, 'migration');
    await order();
    expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
    await order();
    afterSecondOrder = await sql(`SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
    await order();
    expect(await runJob(site, 'archive')).toMatch(/^succeeded/);
  });
});
afterAll(() => bucket.end());

async function recover(site: Fixture, pointInTime: string): Promise<string> {
  await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
  site.apply(restoring({ pointInTime }));
  return outcomeOf(site, 'shop-restore');
}

test('a time outside of the archive is refused, and `latest` brings back the writes since the backup, with failover', () =>
  withSite({}, async (site) => {
    expect(await recover(site, '2001-01-01T00:00:00Z')).toMatch(/^failed.*archive-no-base-backup/s);
    expect(await recover(site, '2101-01-01T00:00:00Z')).toMatch(/^failed.*archive-incomplete/s);
    expect(await recover(site, 'latest')).toMatch(/^succeeded/);
    expect(await outcomeOf(site, 'shop-shop-migrate')).toContain('found 3 orders');
  }));

test('a gap is not taken for the end of the archive, and a time before it is reached', () =>
  withSite(ONE_SERVER, async (site) => {
    const addLaterSegment = `cd /tmp/bucket/production/shop-archive; first=$(ls | head -n 1)
      echo | rclone --config= rcat --s3-provider=Rclone --s3-endpoint=http://127.0.0.1:9000 --s3-access-key-id=key \\
        --s3-secret-access-key=secret ":s3:bucket/production/shop-archive/$first/0000000100000000000000F0.gz"`;
    expect(await bucket.exec('s3', 's3', ['sh', '-c', addLaterSegment])).toMatchObject({ status: 0 });
    expect(await recover(site, 'latest')).toMatch(/^failed.*archive-incomplete/s);
    expect(await recover(site, afterSecondOrder)).toMatch(/^succeeded/);
    expect(await outcomeOf(site, 'shop-shop-migrate')).toContain('found 2 orders');
  }));
