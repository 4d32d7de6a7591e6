/** Goal: after the loss of everything but the bucket, one apply brings back the rows and rights of an aged database. */
import { MONGODB } from './mongodb';
import { mysqlCommands } from './mysql';
import { POSTGRESQL } from './postgresql';
import { Site, startBucket } from './site';
import { DrillSubject } from './subject';
import { VALKEY } from './valkey';
import { mariadb } from '../engines/mariadb/descriptor';
import { mariadbImage } from '../engines/mariadb/images';
import { mysql } from '../engines/mysql/descriptor';
import { mysqlImage } from '../engines/mysql/images';
import { backupsIn, endedAfter } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';

/** Clients reach any of them, so each has to have the same data. */
const GALERA_SERVERS = [0, 1, 2].map((ordinal) => `db-${ordinal}.db-headless`);

const SUBJECTS: { readonly [name: string]: DrillSubject } = {
  PostgreSQL: POSTGRESQL,
  MySQL: { descriptor: mysql, imageOf: mysqlImage, replicas: 3, ...mysqlCommands('mysql', 'db-read-write') },
  MariaDB: {
    descriptor: mariadb,
    imageOf: mariadbImage,
    replicas: 3,
    ...mysqlCommands('mariadb', 'db-client', GALERA_SERVERS),
  },
  MongoDB: MONGODB,
  Valkey: VALKEY,
};

let bucket: Cluster;
beforeEach(() => void (bucket = startBucket()));
afterEach(() => bucket.end());

/** Returns the description of the database at its last backup. */
async function age(site: Site, { server, described, verified }: DrillSubject): Promise<string> {
  site.apply();
  await site.rolledOut();
  expect(await site.runJob('backup')).toMatch(/^succeeded/);
  await site.output('db-0', server.age);
  site.apply({ passwordVersion: 2 });
  await site.rolledOut();
  const description = await site.output('db-0', server.describe);
  for (const part of described) expect(description).toContain(part);

  expect(await site.runJob('backup')).toMatch(/^succeeded.*Deleted db-/s);
  const [file] = backupsIn(site.cluster);
  expect(await site.runJob('verify')).toMatch(new RegExp(`^succeeded.*Verified ${file}: ${verified}`, 's'));
  return description;
}

/** Stops the restore half-way, sees that nothing uses the database, and kills the pod. */
async function interruptRestore(site: Site, { server }: DrillSubject): Promise<void> {
  const { cluster } = site;
  await cluster.until('a server is ready', () => cluster.areReady('db-0'));
  await cluster.untilSucceeds('a part is restored', () => site.run('db-0', server.awaitPart));
  const restore = site.findPod('db-restore')!;
  restore.setFrozen(true);
  const refusal = await site.runJob('backup');
  expect(refusal).toMatch(/^failed.*backup-before-restore/s);
  expect(await cluster.type(/kubectl .*/.exec(refusal)![0])).not.toContain('No resources');
  expect((await site.run('db-0', server.logIn)).status).not.toBe(0);
  expect(cluster.kubectl(['get', 'secrets', '--output=name'])).not.toContain('login');
  await cluster.delete(restore.name, 0);
  expect(await site.outcomeOf('db-restore')).toMatch(/^succeeded.*Beginning again.*Restored db-/s);
}

async function recover(site: Site, subject: DrillSubject, description: string): Promise<void> {
  const { client, server } = subject;
  site.apply({ passwordVersion: 2, restore: {} });
  await interruptRestore(site, subject);
  await site.rolledOut();
  expect(await site.outcomeOf('db-shop-migrate')).toContain('found 1000 orders');
  expect(await site.output('db-0', server.describe)).toBe(description);
  await site.output('db-0', server.logIn);
  expect((await site.run('auditor', client.write)).status).not.toBe(0);
  expect(await site.output('shop', client.write)).toBe('1001');

  // An update of the library runs the Job again, when the bucket has newer backups.
  expect(await site.runJob('backup')).toMatch(/^succeeded/);
  await site.cluster.type('kubectl delete job --selector app.kubernetes.io/name=restore --cascade=foreground');
  site.apply({ passwordVersion: 2, restore: {} });
  expect(await site.outcomeOf('db-restore')).toMatch(/^succeeded.*is restored already/s);
  expect(await site.output('auditor', client.count)).toBe('1001');
}

test.each(Object.entries(SUBJECTS))('%s comes back from the bucket', async (_, subject) => {
  let description = '';
  const lost = new Site(subject, bucket);
  await endedAfter(lost.cluster, async () => void (description = await age(lost, subject)));
  const rebuilt = new Site(subject, bucket);
  await endedAfter(rebuilt.cluster, () => recover(rebuilt, subject, description));
});
