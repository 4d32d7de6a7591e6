/** Goal: nothing is published whose two main examples have not run in the official images. */
import { bash, kind, newNamespace, useKind } from './cluster';
import { APPLICATION_IMAGE, imageNames, productionObjects, laptopObjects, withoutOperators } from './objects';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { Cluster } from '../nodes/cluster';

useKind();
let cluster: Cluster;
beforeEach(() => void (cluster = newNamespace()));
afterEach(() => cluster.end());

async function awaitAllImages(objects: readonly object[]): Promise<void> {
  const started = () =>
    [...cluster.pods.values()].flatMap((pod) =>
      imageNames(
        [...(pod.spec.initContainers ?? []), ...pod.spec.containers].filter(({ name }) => pod.hasStarted(name)),
      ),
    );
  for (const image of imageNames(objects)) await cluster.until(`${image} has run`, () => started().includes(image));
}

test("the laptop's application reads the row of its migration", async () => {
  const script = `if [ "$0" = migrate ]; then exec psql "$DATABASE_URL" -c 'CREATE TABLE items AS SELECT 42'; fi
      until psql "$DATABASE_URL" -Atc 'TABLE items'; do sleep 1; done; exec sleep infinity`;
  const dockerfile = `FROM postgres:17-trixie\nUSER 1000\nENTRYPOINT ${JSON.stringify(['sh', '-c', script])}`;
  bash(`docker build --tag ${APPLICATION_IMAGE} -`, dockerfile);
  kind(['load', 'docker-image', APPLICATION_IMAGE]);
  const objects = laptopObjects();
  cluster.applyAsUser(objects);
  await cluster.until('it prints the row', () =>
    cluster.podsNamed('shop-api').some((pod) => /^42$/m.test(pod.log('main'))),
  );
  await awaitAllImages(objects);
});

test('the production example starts, makes a backup, and fails over', async () => {
  const member = (map: string, key: string) =>
    cluster.type(`kubectl get configmap ${map} --ignore-not-found --output=jsonpath={.metadata.annotations.${key}}`);
  const sql = (pod: string, text: string) =>
    cluster.untilSucceeds(text, () => cluster.exec(pod, 'postgresql', ['psql', '-U', 'postgres', '-qAtc', text]));
  const objects = withoutOperators(productionObjects(cluster.namespace));
  new Store(cluster);
  cluster.applyAsUser(objects);
  await cluster.settled('orders');
  await cluster.until('a standby is synchronous', async () => (await member('orders-sync', 'sync_standby')) !== '');
  const primary = await member('orders-leader', 'leader');
  await sql(primary, 'CREATE TABLE kept AS SELECT 42');
  await cluster.type(snippet('how-to/run-a-database', 'kubectl create job'));
  await cluster.type('kubectl wait --for=condition=Complete --timeout=10m job/orders-backup-now');
  await awaitAllImages(objects);
  const standby = await member('orders-sync', 'sync_standby');
  await cluster.delete(primary);
  expect(await sql(standby, 'DELETE FROM kept RETURNING *')).toBe('42');
});
