/** Goal: the tutorial leads to a row that is read back, on real nodes that enforce its NetworkPolicies. */
import { SECTIONS, Tutorial } from './tutorial';
import { HELPERS } from '../../src/images/helpers';
import { postgresqlImage } from '../engines/postgresql/images';
import { Cluster } from '../nodes/cluster';
import { withRegistry } from '../../src/constructs/toolkit/images/default-image';

let cluster: Cluster;
let tutorial: Tutorial;
const POOLER = SECTIONS.indexOf('A pooler');

beforeAll(() => {
  cluster = new Cluster({ imageOf: postgresqlImage });
  cluster.enforcesPolicies = true;
  cluster.load('docker.io/library/postgres:17-trixie', withRegistry(HELPERS.curl.image), HELPERS.pooler.image);
  cluster.load(withRegistry(HELPERS.haproxy.image));
  tutorial = new Tutorial((command) =>
    cluster.type(command).catch((error) => {
      throw new Error(`${error.message}\n${cluster.describe()}`);
    }),
  );
});

afterAll(async () => {
  tutorial.end();
  await cluster.end();
});

const itemsOf = (kind: string): any[] => JSON.parse(cluster.kubectl(['get', kind, '--output=json'])).items;

test('an application reads its row, and each of its pods starts after its migration', async () => {
  await tutorial.follow(SECTIONS.slice(0, POOLER));
  const pods = itemsOf('pods');
  const migrations = pods.filter(({ metadata }) => metadata.name.startsWith('orders-shop-migrate-'));
  const ends = migrations.map(({ status }) => status.initContainerStatuses.at(-1).state.terminated.finishedAt).sort();
  const api = pods.find(({ metadata }) => metadata.name.startsWith('api-') && !metadata.deletionTimestamp);
  expect(ends).toHaveLength(2);
  expect(api.status.containerStatuses[0].state.running.startedAt >= ends[1]).toBe(true);
});

test('it reads the row through the pooler, and the last section leaves nothing behind', async () => {
  await tutorial.follow(SECTIONS.slice(POOLER));
  const left = itemsOf('secrets,configmaps,jobs,persistentvolumeclaims,statefulsets,deployments').map(
    ({ metadata }) => metadata.name,
  );
  expect(left).toEqual(['kube-root-ca.crt']);
});
