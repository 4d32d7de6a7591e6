/** Goal: no fault of the growth stops a pod, `diagnose` names each fault, and its way out works. Each test goes on from the last. */
import { App, Chart, Size } from 'cdk8s';
import { capacities, EXPANDING, untilCapacities } from './claims';
import { HELPERS } from '../../src/images/helpers';
import { StatefulWorkload } from '../../src';
import { GROWTH_CONTAINER } from '../../src/manifest/growth';
import { diagnosisOfText } from '../diagnose/live';
import { toolImage } from '../engines/shared/tool-images';
import { IDLE } from '../fixture/client';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import { API_SERVER } from '../nodes/pod';
import { liveObjects } from '../refusals/advice';

function program(maxMebibytes: number): any[] {
  const chart = new Chart(new App(), 'test');
  const set = new StatefulWorkload(chart, 'store', {
    replicas: 2,
    securityContext: { user: 1000, fsGroup: 1000 },
  });
  const sizes = { storage: Size.mebibytes(512), maxStorage: Size.mebibytes(maxMebibytes) };
  const data = set.addClaim('data', { ...sizes, ...EXPANDING });
  set.addContainer({ name: 'store', image: HELPERS.curl.image, command: IDLE }).mount('/data', data);
  return chart.toJson();
}

let cluster: Cluster;
let uids: string[];
const podUids = (): string[] => ['store-0', 'store-1'].map((name) => cluster.pod(name).metadata.uid);
const fill = (): unknown => cluster.fillClaim('data-store-0', 0.3);
const allowExpansion = (isAllowed: boolean) =>
  cluster.type(`kubectl patch storageclass expanding --patch='{"allowVolumeExpansion": ${isAllowed}}'`);
const setQuota = (size: string) =>
  cluster.apply([{ kind: 'ResourceQuota', metadata: { name: 'team' }, spec: { hard: { 'requests.storage': size } } }]);

async function untilDiagnosed(wanted: RegExp): Promise<string[]> {
  let commands: string[] = [];
  await cluster.until(`diagnose says ${wanted}`, async () => {
    await pause(3);
    const [{ state, what, steps }] = diagnosisOfText(await liveObjects(cluster)).sets;
    commands = steps.flatMap(({ command }) => command ?? []);
    return wanted.test(`${state} ${what}`);
  });
  return commands;
}

beforeAll(async () => {
  cluster = new Cluster({ imageOf: (name) => toolImage(name)! });
  await allowExpansion(false);
  cluster.apply(program(3072));
  await cluster.rolledOut('store');
  uids = podUids();
});
afterEach(() =>
  expect([podUids(), cluster.areReady('store-0', 'store-1'), cluster.pod('store-0').restarts]).toEqual([uids, true, 0]),
);
afterAll(async () => {
  await allowExpansion(true);
  await cluster.end();
});

test('a class that cannot expand shows while the volumes are still empty', async () => {
  await untilDiagnosed(/growth-class/);
  await allowExpansion(true);
});

test('a quota refuses the growth, until it is raised. The peer follows', async () => {
  setQuota('1200Mi');
  await cluster.type("kubectl wait resourcequota/team --for=jsonpath='{.status.used.requests\\.storage}'=1Gi");
  fill();
  const [command] = await untilDiagnosed(/growth-quota/);
  expect(await cluster.type(command)).toContain('1200Mi');
  setQuota('100Gi');
  await untilCapacities(cluster, '1Gi 1Gi');
  await untilDiagnosed(/^SETTLED/);
});

test('without the API server, the volume grows when that is back', async () => {
  const pod = cluster.pod('store-0');
  pod.setUnreachable([API_SERVER]);
  fill();
  await cluster.until('the sidecar has no answer', () => pod.log(GROWTH_CONTAINER).includes('curl: (28)'));
  expect(await capacities(cluster)).toBe('1Gi 1Gi');
  pod.setUnreachable([]);
  await cluster.until('it has grown', async () => (await capacities(cluster)).startsWith('2Gi'));
});

test('the last step ends at the limit, and a higher limit needs no new pod', async () => {
  fill();
  await cluster.until('it has grown', async () => (await capacities(cluster)).startsWith('3Gi'));
  fill();
  await untilDiagnosed(/growth-at-limit/);
  cluster.apply(program(5120));
  await untilCapacities(cluster, '5Gi 5Gi');
  await untilDiagnosed(/^SETTLED/);
});

test('the pods may change no other PVC, and delete none', async () => {
  const may = (what: string) =>
    cluster.type(`kubectl auth can-i ${what} --as=system:serviceaccount:${cluster.namespace}:store || true`);
  const asked = [
    'patch pvc/data-store-1',
    'patch pvc/data-store-2',
    'patch pvc/other',
    'delete pvc/data-store-0',
    'create pvc',
  ];
  expect((await Promise.all(asked.map(may))).join('')).toBe('yes\nno\nno\nno\nno\n');
});
