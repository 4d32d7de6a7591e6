/** Goal: `diagnose` shows when the production example cannot fail over, and its commands restore that without a lost row. */
import { typeAll, untilAdvised, untilDiagnosis, untilWell } from './diagnosed';
import { application, createSite, deploy, edited, EXAMPLE, expectNextWrite, rolesOf } from './production';
import { Store } from '../continuous/store';
import { diagnosisOfText } from '../diagnose/live';
import { commandsOf, verdictsOf } from '../diagnose/promised';
import { untilAnswer } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';

const ZONE = 'topology.kubernetes.io/zone';
const ZONE_PATH = '{.metadata.labels.topology\\.kubernetes\\.io/zone}';
const NODES = ['node-1', 'node-2', 'node-3', 'node-4', 'node-5'];
const SURVIVES = 'survives the loss of a zone';
/** The bucket of the tests is within the cluster, so it would be lost with the cluster. */
const PROGRAM =
  edited(EXAMPLE, 'Duration.minutes(5), Outage.CLUSTER', 'Duration.seconds(0), Outage.VOLUME') + application();

let site: Fixture;
let zones = '';
const rows: number[] = [];
const type = (command: string): Promise<string> => site.cluster.type(command);
const volumeOf = (pod: string): Promise<string> => type(`kubectl get pvc data-${pod} -o jsonpath={.spec.volumeName}`);
const patronictl = (pod: string, words: string) => type(`kubectl exec ${pod} -c postgresql -- patronictl ${words}`);
const untilSettled = () => untilDiagnosis(site, 'all is well', ({ sets: [{ state }] }) => state === 'SETTLED');
const spareNodes = (): string[] =>
  NODES.filter((node) => site.pods.every((pod) => site.cluster.pod(pod).spec.nodeName !== node));

beforeAll(async () => {
  site = createSite();
  site.cluster.ensureNodes(5);
  new Store(site.cluster);
  zones = await type(
    `kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} ${ZONE}=${ZONE_PATH}{"\\n"}{end}'`,
  );
  await deploy(site, PROGRAM);
  await expectNextWrite(site, rows);
});
afterEach(() => expectNextWrite(site, rows));
afterAll(async () => {
  for (const line of zones.split('\n').filter(Boolean)) await type(`kubectl label node --overwrite ${line}`);
  await site?.end();
});

test('all volumes are in one zone', async () => {
  const { primary } = await rolesOf(site);
  const nodeOf = (pod: string): string => site.cluster.pod(pod).spec.nodeName;
  const zoneOf = (pod: string) => type(`kubectl get node ${nodeOf(pod)} -o 'jsonpath=${ZONE_PATH}'`);
  const standbys = site.pods.filter((pod) => pod !== primary);
  const home = await zoneOf(primary);
  // As if the two spare nodes, and their zones, had come after the volumes.
  const others = await Promise.all(standbys.map(async (pod) => ({ node: nodeOf(pod), zone: await zoneOf(pod) })));
  const spare = spareNodes();
  for (const [at, { node, zone }] of others.entries())
    await type(
      `kubectl label node ${node} --overwrite ${ZONE}=${home} && kubectl label node ${spare[at]} --overwrite ${ZONE}=${zone}`,
    );
  for (const pod of site.pods) await type(`kubectl label pv ${await volumeOf(pod)} ${ZONE}=${home}`);
  const kept = await volumeOf(primary);

  const diagnosis = await untilDiagnosis(
    site,
    'standbys-in-one-zone',
    (each) => verdictsOf(each)[SURVIVES] === 'broken',
  );
  await typeAll(site, commandsOf(diagnosis));
  await untilWell(site, 'production');
  expect(new Set(await Promise.all(site.pods.map(zoneOf))).size).toBe(3);
  expect([(await rolesOf(site)).primary, await volumeOf(primary)]).toEqual([primary, kept]);
});

test('no standby is synchronous', async () => {
  const { primary } = await rolesOf(site);
  await patronictl(primary, 'edit-config --force --set synchronous_mode=false');
  await typeAll(site, await untilAdvised(site, 'no-synchronous-standby', /patronictl list/));
  await patronictl(primary, 'edit-config --force --set synchronous_mode=true');
  await untilWell(site);
});

test('a parameter of edit-config lets commits return early', async () => {
  const { primary } = await rolesOf(site);
  const untilCommits = (value: string) => untilAnswer(site, primary, 'SHOW synchronous_commit', value);
  await patronictl(primary, 'edit-config --force --pg synchronous_commit=off');
  await untilCommits('off');
  await typeAll(site, await untilAdvised(site, 'edited-parameter', /synchronous_commit=null/));
  await untilCommits('on');
  await untilWell(site);
});

test('Patroni is paused, and the primary is replaced', async () => {
  const { primary } = await rolesOf(site);
  await patronictl(primary, 'pause --wait');
  await untilAdvised(site, 'patroni-paused', /patronictl resume/);
  await site.cluster.delete(primary);
  await typeAll(site, await untilAdvised(site, 'patroni-paused-without-primary', /patronictl resume/));
  await untilWell(site);
});

test('the headless Service is deleted', async () => {
  const { other } = await rolesOf(site);
  await type('kubectl delete service orders-headless');
  await typeAll(site, await untilAdvised(site, 'headless-service-deleted', /orders-headless/));
  // A new pod finds the primary by its name.
  await site.cluster.delete(other);
  await rolesOf(site);
  await untilWell(site);
});

test('the RoleBinding is deleted, and then a standby restarts', async () => {
  const { other } = await rolesOf(site);
  await type('kubectl delete rolebinding orders');
  await typeAll(site, await untilAdvised(site, 'role-binding-deleted', /create rolebinding/));
  await untilSettled();

  await type(`kubectl delete rolebinding orders && kubectl delete pod ${other}`);
  // Without the Roles in its input, diagnose has only the refusal of the new pod.
  let commands: string[] = [];
  await site.cluster.until('the new pod names the RoleBinding', async () => {
    commands = commandsOf(diagnosisOfText(await type('kubectl get sts,pods -o json')));
    return commands.some((each) => each.includes('create rolebinding'));
  });
  await typeAll(site, commands);
  await rolesOf(site);
  await untilSettled();
});

test('the PersistentVolume of a standby is gone', async () => {
  const { other } = await rolesOf(site);
  const lost = await volumeOf(other);
  await type(
    `kubectl delete pv ${lost} --wait=false && kubectl patch pv ${lost} -p '{"metadata":{"finalizers":null}}'`,
  );
  await type(
    `kubectl wait pvc/data-${other} --for=jsonpath={.status.phase}=Lost --timeout=2m && kubectl delete pod ${other}`,
  );
  await typeAll(site, await untilAdvised(site, 'standby-claim-lost', /delete pvc/));
  await rolesOf(site);
  expect(await volumeOf(other)).not.toBe(lost);
});

test('a standby cannot start, because its data are damaged', async () => {
  const { other } = await rolesOf(site);
  await type(
    `kubectl exec ${other} -c postgresql -- sh -c 'rm -r $PGDATA/pg_notify && kill -QUIT $(head -n 1 $PGDATA/postmaster.pid)'`,
  );
  await typeAll(
    site,
    (await untilAdvised(site, 'standby-damaged', /patronictl reinit/)).filter((each) => each.includes('reinit')),
  );
  await rolesOf(site);
  await untilWell(site);
});

test('the volume of a standby is where no node is', async () => {
  const { other } = await rolesOf(site);
  const lost = await volumeOf(other);
  await type(`kubectl label pv ${lost} --overwrite ${ZONE}=gone && kubectl delete pod ${other}`);
  await typeAll(site, await untilAdvised(site, 'standby-volume-lost', /delete pvc/));
  await rolesOf(site);
  // The scheduler can still count the deleted pod, and these volumes keep no pod in its zone. diagnose then moves the pod.
  const settled = await untilSettled();
  if (verdictsOf(settled)[SURVIVES] === 'broken') await typeAll(site, commandsOf(settled));
  await untilWell(site);
  expect(await volumeOf(other)).not.toBe(lost);
});

test('the node of a standby is lost, and only that node reaches its volume', async () => {
  const { cluster } = site;
  const { other } = await rolesOf(site);
  const pod = cluster.pod(other);
  const node = pod.spec.nodeName;
  // A zone with one node stands in for a local disk.
  const zone = 'alone';
  const [spare] = spareNodes();
  await type(`kubectl label node ${node} --overwrite ${ZONE}=${zone}`);
  await type(`kubectl label pv ${await volumeOf(other)} --overwrite ${ZONE}=${zone}`);
  cluster.setKubeletFrozen(node, true);
  try {
    pod.kill();
    await type(`kubectl wait node/${node} --for=condition=Ready=Unknown --timeout=3m`);
    // Kubernetes does this after five minutes.
    await type(`kubectl delete pod ${other} --wait=false`);
    const commands = await untilAdvised(site, 'standby-node-lost', /delete pvc/);
    await type(`kubectl label node ${spare} --overwrite ${ZONE}=${zone}`);
    await typeAll(site, commands);
    await rolesOf(site);
  } finally {
    cluster.setKubeletFrozen(node, false);
  }
});
