/**
 * Goal: with `failover`, no answered write is lost, and two servers never accept writes together. The synthesized objects
 * run unchanged on real nodes. One database goes through all events, in their order.
 */
import { Database, startCluster } from './failover';
import { Cluster } from '../../nodes/cluster';
import { API_SERVER } from '../../nodes/pod';
import { pause } from '../../nodes/processes';

/** Seconds: twice as long as the lock of the primary lasts. */
const LONG = 60;

// The first run installs the servers.
jest.setTimeout(900_000);

let cluster: Cluster;
let orders: Database;
beforeAll(async () => {
  cluster = startCluster();
  orders = new Database(cluster, 'orders');
  await orders.deploy();
  await orders.startWriters();
});
// An event that fails must not leave its fault to the next.
afterEach(() =>
  cluster.pods.forEach((pod) => {
    if (!orders.members.includes(pod.name) || !pod.spec.nodeName) return;
    pod.setFrozen(false);
    pod.mend();
  }),
);
afterEach(() => {
  cluster.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
});
afterAll(() => cluster?.end());

const others = (member: string): string[] => orders.members.filter((each) => each !== member);
const addressesOf = (members: readonly string[]): string[] => members.map((member) => orders.pod(member).address);
const server = (member: string) => orders.pod(member).container('postgresql');

async function losePrimary(primary: string): Promise<string> {
  orders.powerOff(primary);
  const next = await orders.replaced(primary);
  await orders.isWritten();
  await orders.powerOn(primary);
  return next;
}

/** Cuts a pod off until the condition is met. */
async function cutOff(member: string, addresses: readonly string[], until: () => Promise<unknown>): Promise<void> {
  orders.pod(member).setUnreachable(addresses);
  await until();
  await orders.isWritten();
  orders.pod(member).setUnreachable([]);
}

async function fillVolume(primary: string, freeMebibytes: number): Promise<void> {
  const filler = '/var/lib/postgresql/data/filler';
  await orders.exec(primary, ['sh', '-c', `cat /dev/zero > ${filler}; truncate -s -${freeMebibytes}M ${filler}`]);
  try {
    // The log needs a new segment.
    await orders.until('the server has stopped', async () =>
      (await orders.execute(primary, 'SELECT txid_current(); SELECT pg_switch_wal()')).stderr.includes('connection'),
    );
    await orders.replaced(primary);
    await orders.isWritten();
  } finally {
    await orders.until('there is room again', async () => (await orders.exec(primary, ['rm', filler])).status === 0);
  }
}

const EVENTS: [string, (primary: string) => Promise<unknown>][] = [
  ['the node of the primary is lost', losePrimary],
  [
    'the node of the synchronous standby is lost',
    async (primary) => {
      const standby = await orders.ask(
        primary,
        "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'",
      );
      orders.powerOff(standby);
      await orders.isWritten();
      await orders.powerOn(standby);
    },
  ],
  ['a rolling update', () => cluster.type('kubectl rollout restart statefulset orders')],
  [
    'each node is drained',
    async () => {
      for (const node of orders.members.map((member) => orders.pod(member).spec.nodeName)) {
        await cluster.type(
          `kubectl drain ${node} --pod-selector app.kubernetes.io/instance=orders --delete-emptydir-data && kubectl uncordon ${node}`,
        );
        await orders.settled();
      }
    },
  ],
  [
    'the primary is killed, and starts again',
    async (primary) => {
      server(primary).signal('SIGKILL');
      await pause(5);
    },
  ],
  [
    'the node of the primary freezes',
    async (primary) => {
      // With its kubelet, so no probe ends the container.
      const pod = orders.pod(primary);
      pod.setKubeletFrozen(true);
      pod.setFrozen(true);
      await orders.replaced(primary);
      await orders.isWritten();
      pod.setFrozen(false);
      pod.setKubeletFrozen(false);
      await pause(5);
    },
  ],
  [
    'Patroni of the primary hangs',
    async (primary) => {
      const { restarts } = orders.pod(primary);
      server(primary).signalAll('SIGSTOP', 'patroni');
      await orders.until('the liveness probe ends it', () => orders.pod(primary).restarts > restarts);
    },
  ],
  [
    'Patroni of the primary hangs, and so does its kubelet',
    async (primary) => {
      const pod = orders.pod(primary);
      pod.setKubeletFrozen(true);
      pod.setFrozen(true, 'patroni');
      await orders.replaced(primary);
      await orders.isWritten();
      await pause(10);
      pod.setFrozen(false);
      pod.setKubeletFrozen(false);
    },
  ],
  [
    'the primary cannot reach the API server',
    async (primary) => {
      await cutOff(primary, [API_SERVER], () => pause(LONG));
      expect(await orders.primary()).toBe(primary);
    },
  ],
  [
    'the primary cannot reach its standbys',
    (primary) => cutOff(primary, addressesOf(others(primary)), () => pause(LONG)),
  ],
  [
    'the primary can reach neither',
    (primary) => cutOff(primary, [API_SERVER, ...addressesOf(others(primary))], () => orders.replaced(primary)),
  ],
  [
    'no server can reach the API server',
    async (primary) => {
      for (const member of orders.members) orders.pod(member).setUnreachable([API_SERVER]);
      await pause(LONG);
      await orders.isWritten();
      for (const member of orders.members) orders.pod(member).setUnreachable([]);
      expect(await orders.primary()).toBe(primary);
    },
  ],
  [
    'all nodes lose power, and come back',
    async () => {
      orders.powerOff(...orders.members);
      await orders.powerOn(...orders.members);
    },
  ],
  [
    'the primary is killed, and its volume is lost',
    async (primary) => {
      orders.powerOff(primary);
      await cluster.type(`kubectl delete pvc data-${primary} --wait=false; kubectl delete pod ${primary} --wait=false`);
      await orders.powerOn(primary);
      await orders.replaced(primary);
    },
  ],
  ['the volume of the primary is full', (primary) => fillVolume(primary, 0)],
  // Patroni can then still write its files, and start the server as a standby.
  ['the volume of the primary has no room for WAL', (primary) => fillVolume(primary, 4)],
  [
    'two primaries are lost, one after the other',
    async (primary) => {
      orders.powerOff(primary);
      const second = await orders.replaced(primary);
      await orders.isWritten();
      await orders.powerOn(primary);
      orders.powerOff(second);
      // Without a standby that has confirmed its writes, nobody is promoted.
      await pause(LONG);
      await orders.powerOn(second);
    },
  ],
];

test.each(EVENTS)('%s', (name, event) =>
  orders.trial(name, async (primary) => {
    await event(primary);
  }),
);

test('the pods can change only their own pods and ConfigMaps, and read no Secret', async () => {
  const can = (what: string): Promise<string> =>
    cluster.type(`kubectl auth can-i ${what} --as system:serviceaccount:${cluster.namespace}:orders || true`);
  const asked = [
    'patch pod/orders-2',
    'patch pod/workers-1',
    'patch configmap/orders-configuration',
    'get secrets',
    'create pods',
    'delete pod/orders-0',
  ];
  expect(await Promise.all(asked.map(can))).toEqual(['yes\n', ...Array(asked.length - 1).fill('no\n')]);
});

test("Patroni's API changes nothing without its password, and patronictl has it", async () => {
  const primary = await orders.primary();
  const patch =
    "import urllib.request as r; r.urlopen(r.Request('http://127.0.0.1:8008/config', b'{\"pause\": true}', method='PATCH'))";
  expect((await orders.exec(primary, ['python3', '-c', patch])).stderr).toContain('401');
  await orders.trial('a switchover', async () => {
    expect(await orders.exec(primary, ['patronictl', 'switchover', '--force'])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('Successfully'),
    });
    await orders.replaced(primary);
  });
});
