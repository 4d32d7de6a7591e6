/** Goal: point-in-time recovery of PostgreSQL survives the cluster. */
import { asSuperuser, POSTGRESQL } from './postgresql';
import { Site, startBucket } from './site';
import { endedAfter } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';

let bucket: Cluster;
let afterSecondOrder: string;

function withSite(replicas: number, check: (site: Site) => Promise<void>): Promise<void> {
  const site = new Site({ ...POSTGRESQL, replicas, options: replicas > 1 ? { failover: {} } : {} }, bucket);
  return endedAfter(site.cluster, () => check(site));
}

// The only backup has one order. Two more are only in the log, each in a segment of its own.
beforeAll(() => {
  bucket = startBucket();
  return withSite(1, async (site) => {
    const ask = (sql: string) => site.output('db-0', asSuperuser(sql));
    const order = async () => {
      await site.output('shop', POSTGRESQL.client.write);
      const segment = await ask('SELECT pg_sleep(1) \\gset\nSELECT pg_walfile_name(pg_switch_wal())');
      await site.cluster.untilSucceeds('it is archived', () => site.run('db-0', `ls /archive/db/*/${segment}.gz`));
    };
    site.apply({ hasArchive: true });
    await site.rolledOut();
    await order();
    expect(await site.runJob('backup')).toMatch(/^succeeded/);
    await order();
    afterSecondOrder = await ask(`SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
    await order();
    expect(await site.runJob('archive')).toMatch(/^succeeded/);
  });
});
afterAll(() => bucket.end());

async function recover(site: Site, pointInTime: string): Promise<string> {
  await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
  site.apply({ hasArchive: true, restore: { pointInTime } });
  return site.outcomeOf('db-restore');
}

test('a time outside of the archive is refused, and `latest` brings back the writes since the backup, with failover', () =>
  withSite(2, async (site) => {
    expect(await recover(site, '2001-01-01T00:00:00Z')).toMatch(/^failed.*archive-no-base-backup/s);
    expect(await recover(site, '2101-01-01T00:00:00Z')).toMatch(/^failed.*archive-incomplete/s);
    expect(await recover(site, 'latest')).toMatch(/^succeeded/);
    expect(await site.outcomeOf('db-shop-migrate')).toContain('found 3 orders');
  }));

test('a gap is not taken for the end of the archive, and a time before it is reached', () =>
  withSite(1, async (site) => {
    const addLaterSegment = `cd /tmp/bucket/production/db-archive; first=$(ls | head -n 1)
      echo | rclone --config= rcat --s3-provider=Rclone --s3-endpoint=http://127.0.0.1:9000 --s3-access-key-id=key \\
        --s3-secret-access-key=secret ":s3:bucket/production/db-archive/$first/0000000100000000000000F0.gz"`;
    expect(await bucket.exec('s3', 's3', ['sh', '-c', addLaterSegment])).toMatchObject({ status: 0 });
    expect(await recover(site, 'latest')).toMatch(/^failed.*archive-incomplete/s);
    expect(await recover(site, afterSecondOrder)).toMatch(/^succeeded/);
    expect(await site.outcomeOf('db-shop-migrate')).toContain('found 2 orders');
  }));
