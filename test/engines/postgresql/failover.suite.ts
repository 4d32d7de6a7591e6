/**
 * Goal: with `failover`, no answered write is lost, and two servers never accept writes together. One database goes
 * through the events that engine.suite.ts and disasters.suite.ts lack.
 */
import { onFourNodes, startNodes, stopNodes, successorOf, survivesWithPatroni } from './failover';
import { patroniRoles } from './replication';
import { execute } from './sql';
import { Fixture } from '../../fixture/fixture';
import { Recording } from '../../fixture/recording';
import { PODS } from '../../fixture/target';
import { Cluster } from '../../nodes/cluster';
import { API_SERVER } from '../../nodes/pod';
import { pause } from '../../nodes/processes';

/** Seconds: at least twice as long as the lock of the primary lasts. */
const LONG = 60;
/** The share of the example's volume that is half of a WAL segment. */
const HALF_A_SEGMENT = 8 / 10_240;

let database: Fixture;
let cluster: Cluster;
beforeAll(() => {
  database = onFourNodes();
  cluster = database.cluster;
  return database.start();
});
// An event that fails must not leave its fault to the next.
afterEach(() => {
  for (const pod of cluster.pods.values()) {
    if (!PODS.includes(pod.name) || !pod.spec.nodeName) continue;
    pod.setFrozen(false);
    pod.mend();
  }
  cluster.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
});
afterAll(() => database?.end());

function testEvent(event: string, cause: (primary: string, recording: Recording) => Promise<unknown>): void {
  test(event, () => survivesWithPatroni(database, event, cause));
}

async function losePrimary(primary: string, recording: Recording): Promise<string> {
  stopNodes(database, primary);
  const successor = await successorOf(database, primary);
  await recording.moreWrites();
  await startNodes(database, primary);
  return successor;
}

async function loseApiServer(pods: readonly string[], recording: Recording): Promise<void> {
  const roles = await database.roles();
  for (const pod of pods) cluster.pod(pod).setUnreachable([API_SERVER]);
  await pause(LONG);
  await recording.moreWrites();
  for (const pod of pods) cluster.pod(pod).mend();
  expect(await database.roles()).toEqual(roles);
}

async function fillVolume(primary: string, recording: Recording, free: number): Promise<void> {
  const grow = cluster.fillClaim(`data-${primary}`, free);
  try {
    await cluster.until('the server has stopped', async () => {
      const { stderr } = await execute(cluster, primary, 'SELECT txid_current(); SELECT pg_switch_wal()');
      return stderr.includes('connection');
    });
    await successorOf(database, primary);
    await recording.moreWrites();
  } finally {
    grow();
  }
}

// These come first: later, the primary has so many WAL segments to recycle that it needs no new one.
testEvent('the volume of the primary is full', (primary, recording) => fillVolume(primary, recording, 0));
// Patroni can then still write its files, and start the server as a standby.
testEvent('the volume of the primary has no room for WAL', (primary, recording) =>
  fillVolume(primary, recording, HALF_A_SEGMENT),
);

testEvent('the node of the primary is lost', losePrimary);

testEvent('the node of the synchronous standby is lost', async (_, recording) => {
  const [, standby] = await patroniRoles(database);
  stopNodes(database, standby);
  await recording.moreWrites();
  await startNodes(database, standby);
});

testEvent('the primary is killed, and starts again', (primary) => database.kill(primary));

testEvent('Patroni of the primary hangs', async (primary) => {
  const pod = cluster.pod(primary);
  const { restarts } = pod;
  pod.setFrozen(true, 'patroni');
  await cluster.until('the liveness probe ends it', () => pod.restarts > restarts);
});

testEvent('Patroni of the primary hangs, and so does its kubelet', async (primary, recording) => {
  const pod = cluster.pod(primary);
  pod.setKubeletFrozen(true);
  pod.setFrozen(true, 'patroni');
  await successorOf(database, primary);
  await recording.moreWrites();
  await pause(10);
  pod.setFrozen(false);
  pod.setKubeletFrozen(false);
});

testEvent('the primary cannot reach the API server', (primary, recording) => loseApiServer([primary], recording));

testEvent('no server can reach the API server', (_, recording) => loseApiServer(PODS, recording));

testEvent('the primary can reach neither the API server nor its standbys', async (primary, recording) => {
  const standbys = PODS.filter((pod) => pod !== primary).map((pod) => cluster.pod(pod).address);
  cluster.pod(primary).setUnreachable([API_SERVER, ...standbys]);
  await successorOf(database, primary);
  await recording.moreWrites();
  cluster.pod(primary).mend();
});

testEvent('the primary is killed, and its volume is lost', async (primary) => {
  stopNodes(database, primary);
  await cluster.type(`kubectl delete --wait=false pvc/data-${primary} pod/${primary}`);
  await startNodes(database, primary);
  await successorOf(database, primary);
});

testEvent('two primaries are lost, one after the other', async (primary, recording) => {
  const second = await losePrimary(primary, recording);
  stopNodes(database, second);
  // Without a standby that has confirmed its writes, nobody is promoted.
  await pause(LONG);
  await startNodes(database, second);
});

testEvent('each node is drained', async () => {
  for (const node of PODS.map((pod) => cluster.pod(pod).spec.nodeName)) {
    await cluster.type(`kubectl drain ${node} --pod-selector app.kubernetes.io/instance=shop --delete-emptydir-data`);
    cluster.kubectl(['uncordon', node]);
    await database.settled();
  }
});

testEvent('a switchover', async (primary) => {
  expect((await database.run(primary, 'patronictl switchover --force')).stdout).toContain('Successfully');
  await successorOf(database, primary);
});

test('the pods can change only their own pods and ConfigMaps, and read no Secret', async () => {
  const can = (action: string) =>
    cluster.type(`kubectl auth can-i ${action} --as system:serviceaccount:${cluster.namespace}:shop || true`);
  expect(await can('patch pod/shop-2')).toBe('yes\n');
  const forbidden = [
    'patch pod/other',
    'patch cm/shop-configuration',
    'get secrets',
    'create pods',
    'delete pod/shop-0',
  ];
  expect(await Promise.all(forbidden.map(can))).toEqual(forbidden.map(() => 'no\n'));
});

test("Patroni's API changes nothing without its password", async () => {
  const patch =
    "import urllib.request as r; r.urlopen(r.Request('http://127.0.0.1:8008/config', b'{\"pause\": true}', method='PATCH'))";
  expect((await cluster.exec('shop-0', 'postgresql', ['python3', '-c', patch])).stderr).toContain('401');
});
