/** Goal: a database gets failover, and recovers from losses that need a new database for their test. */
import { onFourNodes, startNodes, stopNodes, survivesWithPatroni } from './failover';
import { STANDALONE } from './variants';
import { untilLogged } from './waits';
import { followPlan } from '../../edits/steps';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { PODS } from '../../fixture/target';
import { Cluster } from '../../nodes/cluster';
import { pause } from '../../nodes/processes';

let database: Fixture;
let cluster: Cluster;
beforeEach(() => {
  database = onFourNodes();
  cluster = database.cluster;
});
afterEach(() => database?.end());

test('the steps of `plan` give a standalone server failover, under writes', async () => {
  await database.start(STANDALONE);
  const addFailover = () => followPlan(database, database.synthesize());
  await survives(database, 'failover is added, with the steps of `plan`', addFailover, { table: 'failover' });
});

test('without its volume and the store, the first server copies the others instead of beginning anew', async () => {
  await database.start();
  await survivesWithPatroni(database, 'the volume of ordinal 0 and all ConfigMaps of Patroni are lost', async () => {
    stopNodes(database, ...PODS);
    await cluster.type('kubectl delete configmap -l cdk8s-stateful/cluster=shop');
    await cluster.type('kubectl delete --wait=false pvc/data-shop-0 pod/shop-0');
    await startNodes(database, 'shop-0');
    await untilLogged(database, 'shop-0', 'prepare', /Refused \(members-silent\)/);
    await pause(10);
    await startNodes(database, 'shop-1', 'shop-2');
  });
});

test('running servers create their lost ConfigMaps again, and may create no other', async () => {
  await database.start();
  const labelled = 'configmap -l cdk8s-stateful/cluster=shop';
  await survivesWithPatroni(database, 'all ConfigMaps of Patroni are deleted', async () => {
    await cluster.type(`kubectl delete ${labelled}`);
    const names = () => cluster.type(`kubectl get ${labelled} -o name`);
    await cluster.until('they are back', async () => /config\n.*leader\n.*sync\n/s.test(await names()));
  });
  const { namespace, name } = JSON.parse(await cluster.type('kubectl get serviceaccount shop -o json')).metadata;
  const create = `kubectl create configmap other --as system:serviceaccount:${namespace}:${name} 2>&1 || true`;
  expect(await cluster.type(create)).toContain('forbidden');
});

test('a database whose claims were all deleted begins anew with the command in its log', async () => {
  database.keep({ props: { replicas: 2, mayStartEmpty: true } });
  await database.start();
  await cluster.type('kubectl delete statefulset shop --cascade=foreground && kubectl delete pvc --all');
  database.apply();
  await cluster.type(await untilLogged(database, 'shop-0', 'prepare', /kubectl .* delete .*/));
  await database.settled();
  expect(await database.roles()).toEqual(['shop-0', 'shop-1']);
});
