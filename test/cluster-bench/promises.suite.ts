/**
 * Goal: `diagnose` says of each promise what a real control plane does, and its commands restore a broken promise. The
 * tests share the policies of one cluster, which the first test installs. `REWRITE=1` keeps the objects for
 * test/diagnose/promises.test.ts.
 */
import { Bench, isReady } from './bench';
import { ZONAL_CLASS } from './volumes';
import { CORE } from '../../src/cli/core';
import type { Diagnosis } from '../../src/diagnose';
import { runCli } from '../cli/fake';
import { commandsOf, keepObjects, verdictsOf } from '../diagnose/promised';
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';
import { pause } from '../nodes/processes';

const PIPED = ' | npx --no cdk8s-stateful diagnose';
const GET = snippet('how-to/unstick-a-rollout', 'kubectl get po,', { [PIPED]: '' }).trim();
const [ORDER, PROTECTION, ZONE] = ['the order guard', 'deletion protection', 'survives the loss of a zone'];
const READY = 'at least 2 ready during update, scale-down, drain';

/** Flux puts its kinds into the category `all`. */
const KIND_OF_FLUX = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'kustomizations.kustomize.toolkit.fluxcd.io' },
  spec: {
    group: 'kustomize.toolkit.fluxcd.io',
    scope: 'Namespaced',
    names: { kind: 'Kustomization', plural: 'kustomizations', categories: ['all'] },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
};

let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start();
  await bench.apply(JSON.stringify(ZONAL_CLASS));
});
afterAll(() => bench?.end());

const program = (props: string, guarantees = ''): string => `
const db = new StatefulWorkload(chart, 'db', {
  podMetadata: { labels: { app: 'db' } }, replicas: 3, podManagementPolicy: PodManagementPolicy.PARALLEL, antiAffinity: AntiAffinity.NONE,
  securityContext: { user: 1000, fsGroup: 1000 }, ${props}
});
db.addContainer({ name: 'server', image: 'registry.test/server:1', portNumber: 7000, readiness: Probe.fromTcpSocket({ port: 7000 }), resources: {} })
  .mount('/data', db.addClaim('data', { storage: Size.gibibytes(1), storageClassName: 'zonal' }));
${guarantees && `db.declareFailover(Failover.ANY_MEMBER); db.require(${guarantees});`}`;
const GUARDS = 'guards: { order: true, deletionProtection: true, installedPolicies: true },';
const GUARDED = program(GUARDS, 'Guarantee.atLeastReady(2), Guarantee.keepsVolumes()');
const SPREAD = 'topologySpreadConstraints: [{ topology: Topology.ZONE }],';

/** Applies only the objects of the namespace, as the restore of its backup does. */
async function apply(namespace: string, text: string): Promise<void> {
  const items = synthesized(text, namespace);
  await bench.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}

async function deploy(namespace: string, text: string): Promise<void> {
  await bench.type(`kubectl create namespace ${namespace} && kubectl create configmap unrelated -n ${namespace}`);
  await bench.type(`kubectl create serviceaccount default -n ${namespace} || true`);
  await apply(namespace, text);
  await bench.settled(namespace);
}

async function diagnose(namespace: string, options = ''): Promise<Diagnosis> {
  const input = await bench.output(`${GET} -n ${namespace} ${options} || true`, '', 60);
  const terminal = { stdin: () => Buffer.from(input), now: () => Date.now() / 1000 };
  if (process.env.VERBOSE) process.stdout.write(`${runCli(['diagnose'], CORE, terminal).out}\n`);
  return JSON.parse(runCli(['diagnose', '--output', 'json'], CORE, terminal).out);
}

async function keep(name: string, namespace: string): Promise<void> {
  const { items } = JSON.parse(await bench.type(`${GET.replace('yaml', 'json')} -n ${namespace}`));
  keepObjects(name, namespace, items);
}

/** Types the commands. The package is not installed here, so the output of its own command comes as input. */
async function follow(diagnosis: Diagnosis): Promise<void> {
  expect(commandsOf(diagnosis)).not.toEqual([]);
  for (const command of commandsOf(diagnosis)) {
    const [, own, rest = command] = /^npx --no cdk8s-stateful (.*) \| (.*)$/.exec(command) ?? [];
    await bench.type(rest, own ? runCli(own.split(' '), CORE).out : '', 150);
  }
}

async function until(what: string, isSo: () => Promise<boolean>): Promise<void> {
  for (let attempt = 0; !(await isSo()); attempt++) {
    if (attempt === 120) throw new Error(`not ${what}`);
    await pause(1);
  }
}

const isRefused = (command: string): Promise<boolean> =>
  bench.type(`${command} --dry-run=server`).then(
    () => false,
    () => true,
  );
const isProtected = (namespace: string, claim = 'data-db-0') =>
  isRefused(`kubectl delete pvc ${claim} -n ${namespace}`);
const isWatched = async (namespace: string): Promise<boolean> =>
  (
    await bench.type(`kubectl annotate statefulset db cdk8s-stateful/check=x --dry-run=server -n ${namespace}`)
  ).includes('Warning');

async function expectAllHold(namespace: string): Promise<void> {
  await bench.settled(namespace);
  await until('all promises kept', async () => (await diagnose(namespace)).exitCode === 0);
  expect(new Set(Object.values(verdictsOf(await diagnose(namespace))))).toEqual(new Set(['holds']));
}

test('a restored namespace has no policies', async () => {
  await deploy('shop', GUARDED);
  expect([await isProtected('shop'), await isWatched('shop')]).toEqual([false, false]);
  const diagnosis = await diagnose('shop');
  await keep('no-policies', 'shop');
  expect(diagnosis.exitCode).toBe(1);
  expect(verdictsOf(diagnosis)).toEqual({
    [READY]: 'broken',
    'keeps volumes': 'holds',
    [ORDER]: 'broken',
    [PROTECTION]: 'broken',
  });
  await follow(diagnosis);
  await until('guarded', async () => (await isProtected('shop')) && isWatched('shop'));
  await expectAllHold('shop');
  await keep('guarded', 'shop');
}, 400_000);

test.each([
  ['the marker is released', 'annotate serviceaccount db-deletion-protection cdk8s-stateful/may-be-deleted=true'],
  ['a PVC is released', 'annotate pvc data-db-0 cdk8s-stateful/may-be-deleted=true'],
  [
    'the marker lists other PVCs',
    "annotate serviceaccount db-deletion-protection --overwrite 'cdk8s-stateful/may-be-unlisted=data-db-*' 'cdk8s-stateful/protected-pvcs=store-db-*'",
  ],
])(
  '%s',
  async (_, command) => {
    await bench.type(`kubectl -n shop ${command}`);
    await until('unprotected', async () => !(await isProtected('shop')));
    const diagnosis = await diagnose('shop');
    expect([diagnosis.exitCode, verdictsOf(diagnosis)]).toMatchObject([
      1,
      { [ORDER]: 'holds', [PROTECTION]: 'broken' },
    ]);
    await follow(diagnosis);
    await until('protected', () => isProtected('shop'));
    await expectAllHold('shop');
  },
  400_000,
);

test('a user who may not list the policies or the nodes gets an answer', async () => {
  const resources =
    'pods,services,replicationcontrollers,persistentvolumeclaims,resourcequotas,serviceaccounts,events,configmaps';
  const ofGroups = '*.apps,*.batch,*.autoscaling,*.policy';
  await bench.type(`kubectl create role team -n shop --verb=list '--resource=${resources},${ofGroups}'`);
  await bench.type('kubectl create rolebinding team -n shop --role=team --user=developer');
  const expected = { [READY]: 'unknown', 'keeps volumes': 'holds', [ORDER]: 'unknown', [PROTECTION]: 'unknown' };
  const answer = async () => {
    const diagnosis = await diagnose('shop', '--as=developer');
    return [diagnosis.exitCode, diagnosis.sets[0].state, diagnosis.workloads, verdictsOf(diagnosis)];
  };
  expect(await answer()).toEqual([3, 'SETTLED', [], expected]);
  await bench.type('kubectl create clusterrole nodes --verb=list --resource=nodes');
  await bench.type('kubectl create clusterrolebinding nodes --clusterrole=nodes --user=developer');
  expect(await answer()).toEqual([3, 'SETTLED', [], expected]);
}, 400_000);

test('the account of the scheduled job sees all promises', async () => {
  await bench.type(snippet('how-to/check-promises', 'permissions'));
  await bench.apply(JSON.stringify(KIND_OF_FLUX));
  await bench.type(`kubectl wait crd/${KIND_OF_FLUX.metadata.name} --for=condition=Established`);
  const asAccount = '-n shop --as=system:serviceaccount:shop:diagnose';
  await until('refused for Flux', async () =>
    (
      await bench.output(`kubectl api-resources > /dev/null; kubectl get all ${asAccount} 2>&1 || true`, '', 60)
    ).includes('kustomizations'),
  );
  const diagnosis = await diagnose('shop', '--as=system:serviceaccount:shop:diagnose');
  expect([diagnosis.exitCode, verdictsOf(diagnosis)]).toEqual([0, verdictsOf(await diagnose('shop'))]);
}, 400_000);

test('the budget in the cluster is another than the budget in the manifests', async () => {
  await deploy('budget', program('', 'Guarantee.nodeUpgradesFinish()'));
  await expectAllHold('budget');
  await bench.type(
    'kubectl delete pdb --all -n budget && kubectl create pdb db -n budget --selector=app=db --max-unavailable=0',
  );
  await bench.type('kubectl wait pdb/db -n budget --for=jsonpath={.status.desiredHealthy}=3');
  const diagnosis = await diagnose('budget');
  expect(verdictsOf(diagnosis)).toEqual({ 'node upgrades finish': 'broken' });
  bench.changes('budget');
  await follow(diagnosis);
  await expectAllHold('budget');
  expect(bench.changes('budget')).toEqual([]);
}, 400_000);

const podsIn = (namespace: string): any[] => bench.nodes.all('Pod', namespace);

/** The other zones come later: until then, their nodes have the label of the first zone too. */
async function deployInOneZone(namespace: string, text: string): Promise<void> {
  const label = (zones: readonly string[]) =>
    bench.type(
      zones
        .map((zone, at) => `kubectl label node node-${at} --overwrite topology.kubernetes.io/zone=${zone}`)
        .join(' && '),
    );
  await bench.type('kubectl cordon node-1 node-2');
  await label(['zone-a', 'zone-a', 'zone-a']);
  await deploy(namespace, text);
  await label(['zone-a', 'zone-b', 'zone-c']);
  await bench.type('kubectl uncordon node-1 node-2');
}

/** Follows the advice until all holds. No more than one pod is down, and no volume is deleted. */
async function expectSpread(namespace: string, rounds: number): Promise<void> {
  const volumes = Object.values(await bench.volumes(namespace));
  let fewest = 3;
  const count = (): void => void (fewest = Math.min(fewest, podsIn(namespace).filter(isReady).length));
  bench.nodes.watchers.add(count);
  for (let round = 0; round < rounds; round++) {
    let diagnosis!: Diagnosis;
    await until('advised', async () => commandsOf((diagnosis = await diagnose(namespace))).length > 0);
    await follow(diagnosis);
    await until('bound', async () => Object.values(await bench.volumes(namespace)).filter(Boolean).length === 3);
  }
  await expectAllHold(namespace);
  bench.nodes.watchers.delete(count);
  expect(new Set(podsIn(namespace).map(({ spec }) => spec.nodeName)).size).toBe(3);
  expect(fewest).toBe(2);
  await bench.type(`kubectl get pv ${volumes.join(' ')}`);
}

test('the volumes landed in one zone, before the cluster had more', async () => {
  await deployInOneZone(
    'crowded',
    program(GUARDS + SPREAD, 'Guarantee.survives(Outage.ZONE), Guarantee.atLeastReadyAfter(2, Outage.ZONE)'),
  );
  await keep('one-zone', 'crowded');
  expect(verdictsOf(await diagnose('crowded'))).toMatchObject({ [ZONE]: 'broken' });
  await expectSpread('crowded', 1);
  await keep('three-zones', 'crowded');
}, 600_000);

test('the volumes landed in one zone, before the spread was added', async () => {
  await deployInOneZone('spread', program(''));
  await apply('spread', program(SPREAD, 'Guarantee.survives(Outage.ZONE)'));
  await until('stuck', async () => (await diagnose('spread')).sets[0].state === 'STUCK');
  await keep('spread-added', 'spread');
  expect(verdictsOf(await diagnose('spread'))).toEqual({ [ZONE]: 'broken' });
  await expectSpread('spread', 2);
}, 600_000);

test('protection that stays behind keeps a pod from returning', async () => {
  await deploy('scaled', GUARDED);
  await apply('scaled', program('persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE },'));
  await bench.settled('scaled');
  await bench.type(
    'kubectl scale statefulset db --replicas=2 -n scaled && kubectl wait pod/db-2 --for=delete -n scaled',
  );
  await bench.type('kubectl scale statefulset db --replicas=3 -n scaled');
  await pause(5);
  expect(podsIn('scaled')).toHaveLength(2);
  await keep('protected-claim', 'scaled');
  await follow(await diagnose('scaled'));
  await bench.settled('scaled');
}, 400_000);

test('the last dump is too old, and its CronJob is suspended', async () => {
  const text = `
const db = new StatefulDatabase(chart, 'db', {
  engine: Engine.valkey({ version: '9.1' }), replicas: 3, storage: Size.gibibytes(1), clients: [], ${GUARDS}
  backups: Backups.toBucket(bucket, { schedule: Cron.daily() }),
});
db.require(Guarantee.losesAtMost(Duration.hours(30), Outage.CLUSTER));`;
  const line = 'loses at most 30 hours after the loss of the cluster';
  await deploy('dumps', text);
  const endJobs = setInterval(() => {
    for (const { metadata } of podsIn('dumps').filter((pod) => pod.metadata.labels['job-name'] && isReady(pod)))
      bench.api
        .patch(`/api/v1/namespaces/dumps/pods/${metadata.name}/status`, { status: { phase: 'Succeeded' } })
        .catch(() => undefined);
  }, 500);
  try {
    await bench.type(`kubectl patch cronjob db-backup -n dumps -p '{"spec":{"suspend":true}}'`);
    await bench.type('kubectl label statefulset db cdk8s-stateful/order-guard- -n dumps');
    for (const order of ['broken', 'holds']) {
      const diagnosis = await diagnose('dumps');
      expect(verdictsOf(diagnosis)).toEqual({ [line]: 'broken', [ORDER]: order, [PROTECTION]: 'holds' });
      await follow(diagnosis);
    }
  } finally {
    clearInterval(endJobs);
  }
  expect(verdictsOf(await diagnose('dumps'))).toMatchObject({ [line]: 'holds' });
  await keep('dumps', 'dumps');
}, 400_000);

test('an urgent update passes a pod that cannot be repaired', async () => {
  await deploy('urgent', GUARDED);
  const node = podsIn('urgent').find(({ metadata }) => metadata.name === 'db-0').spec.nodeName;
  await bench.type(`kubectl label pv ${(await bench.volumes('urgent'))['data-db-0']} topology.kubernetes.io/zone=gone`);
  await bench.type(
    'kubectl delete pod db-0 -n urgent && kubectl set image statefulset/db server=registry.test/server:2 -n urgent',
  );
  await until(`db-0 kept from ${node}`, async () => (await diagnose('urgent')).sets[0].state === 'STUCK');
  await keep('urgent-update', 'urgent');
  const imageOf = (name: string) =>
    podsIn('urgent').find((pod) => pod.metadata.name === name && isReady(pod))?.spec.containers[0].image;
  for (const name of ['db-2', 'db-1']) {
    const [command] = /kubectl delete pod \S+ -n urgent/.exec((await diagnose('urgent')).sets[0].why.join('\n'))!;
    await bench.type(command);
    await until(`${name} updated`, async () => imageOf(name) === 'registry.test/server:2');
  }
}, 400_000);
