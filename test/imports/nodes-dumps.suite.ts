/** Goal: MySQL, MariaDB, MongoDB and Valkey start from a dump, on real nodes. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bucketAt, createFixture, listClaims } from './nodes';
import { Backups, InitialData } from '../../src';
import { snippet } from '../docs/manual';
import { awaitJob, runJob } from '../drill/jobs';
import { MONGODB_DRILL } from '../drill/mongodb';
import { mysqlCommands } from '../drill/mysql';
import { VALKEY_DRILL } from '../drill/valkey';
import { MARIADB } from '../engines/mariadb/target';
import { MONGODB } from '../engines/mongodb/target';
import { MYSQL } from '../engines/mysql/target';
import { endedAfter } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { VALKEY } from '../engines/valkey/target';
import { Edit } from '../fixture/example';
import { Target } from '../fixture/fixture';

const declareShop: Edit['declare'] = (servers) => servers.addDatabase('shop');

/** A second database starts from the dump of an aged one, and takes the next write. Its claim is bound at once. */
describe.each([
  ['MariaDB', 'import', MARIADB, mysqlCommands('mariadb', 'shop-client')],
  ['MySQL', 'import', MYSQL, mysqlCommands('mysql', 'shop-read-write')],
  ['MongoDB', 'import', MONGODB, MONGODB_DRILL],
  ['Valkey', 'restore', VALKEY, VALKEY_DRILL],
] as const)('%s', (name, way, target: Target, { client, server }) => {
  test(`${way} of an encrypted dump`, async () => {
    const bucket = bucketAt(name);
    const options = { encryptionSecretName: 'backup-passphrase' };
    let file = '';
    await endedAfter(
      createFixture(target, { replicas: 1, backups: Backups.toBucket(bucket, options) }, declareShop),
      async (old) => {
        await old.start();
        expect(await old.asApplication(client.migrate)).toMatchObject({ status: 0 });
        await old.ask(0, server.age);
        const outcome = await runJob(old, 'backup');
        file = /Uploaded (\S+) to/.exec(outcome)?.[1] ?? outcome;
      },
    );
    const backups = Backups.toClaim(backupClaim());
    const initialData =
      way === 'import' ? InitialData.fromDump(bucket, file, options) : InitialData.fromBackups(bucket, options);
    await endedAfter(
      createFixture(target, { replicas: name === 'MongoDB' ? 1 : 3, initialData, backups }, declareShop),
      async (site) => {
        site.cluster.provision('backups', 64);
        await site.start();
        expect(await site.asApplication(client.write)).toMatchObject({ status: 0, stdout: '1001\n' });
        await awaitJob(site, 'bind');
        expect(listClaims(site)).toContain('backups Bound');
      },
    );
  });
});

test('a group of MySQL names each table without a primary key', () => {
  const initialData = InitialData.fromDumpInClaim(backupClaim(), 'shop.sql');
  return endedAfter(createFixture(MYSQL, { replicas: 1, initialData }, declareShop), async (site) => {
    const tables = ['a', 'b'].map(
      (name) => `CREATE TABLE \`${name}\` (id int);\nINSERT INTO \`${name}\` VALUES (1);\n`,
    );
    writeFileSync(join(site.cluster.claim('backups'), 'shop.sql'), `${tables.join('')}-- Dump completed\n`);
    site.apply();
    const follow = snippet('how-to/move-in-and-out', 'follow', { orders: 'shop' });
    await site.cluster.until('the import is refused', async () =>
      (await site.cluster.type(follow)).includes('Refused'),
    );
    expect(await site.cluster.type(follow)).toMatch(/`a`: ERROR 3098.*primary key\.\n.*`b`: ERROR 3098/);
  });
});
