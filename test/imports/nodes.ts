/** Databases on real nodes. A suite that imports this file gets a store in another namespace. */
import { Bucket, StatefulDatabaseProps } from '../../src';
import { ADDRESS, Store } from '../continuous/store';
import { toolImage } from '../engines/shared/tool-images';
import { Edit } from '../fixture/example';
import { Fixture, Target } from '../fixture/fixture';
import { Cluster } from '../nodes/cluster';

const SECRETS = {
  'bucket-key': { AWS_ACCESS_KEY_ID: 'key\n', AWS_SECRET_ACCESS_KEY: 'secret\n' },
  'backup-passphrase': { passphrase: 'long enough\n' },
};

export let elsewhere: Cluster;
let store: Store;
beforeAll(() => {
  elsewhere = new Cluster({ imageOf: (name) => toolImage(name)! });
  store = new Store(elsewhere);
});
afterAll(() => elsewhere.end());

export const bucketAt = (path: string): Bucket =>
  Bucket.s3({ name: 'shop-backups', path, secretName: 'bucket-key', ...ADDRESS });
export const listClaims = ({ cluster }: Fixture): string =>
  cluster.kubectl(['get', 'pvc', '--output=jsonpath={range .items[*]}{.metadata.name} {.status.phase},{end}']);

export function createFixture(
  target: Target,
  props: Partial<StatefulDatabaseProps>,
  declare?: Edit['declare'],
): Fixture {
  const site = new Fixture(target, { props, declare, secrets: SECRETS });
  store.connect(site.cluster);
  return site;
}
