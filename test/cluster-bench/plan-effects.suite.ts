/**
 * Goal: real controllers do what `plan` says. Each row of the table names a case of
 * test/plan/testdata, words of its answer, and a command whose output confirms them once the change is synced.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Bench } from './bench';
import { Trial, detailsOf } from './trial';
import { planText } from '../../src/report/plan/text';
import { SET, changed, planOf } from '../plan/manifests';
import { DOWN_TOGETHER, pattern } from '../messages';

const GATES = { MaxUnavailableStatefulSet: true };

// Concurrent tests start before `beforeAll` has ended.
const started = Bench.start(GATES);
afterAll(async () => (await started).end());

const field = (resource: string, path: string): string => `kubectl get ${resource} -o jsonpath='{${path}}'`;
const RESTARTED = 'kubectl delete pod --all --wait=false; kubectl events';

test.concurrent.each([
  ['claim-larger-than-its-volume', 'is smaller than it asks for', 'kubectl events', 'requested PV is too small'],
  ['claim-of-a-removed-class', 'gets no volume', 'kubectl events', 'storageclass.storage.k8s.io .* not found'],
  [
    'claim-removed-as-its-volume-is-retained',
    'the data stay on its volume',
    field('pv NAMESPACE', '.status.phase'),
    'Released',
  ],
  ['claim-renamed-on-a-volume-that-is-deleted', 'is deleted with its data', 'kubectl get pv NAMESPACE', 'not found'],
  [
    'retained-claim-removed-while-mounted',
    'the next pod that starts waits for data',
    RESTARTED,
    'persistentvolumeclaim "data" \\(not found\\|is being deleted\\)',
  ],
  [
    'argo-cd-replaces-a-claim',
    'spec is immutable',
    'kubectl apply view-last-applied pvc data | kubectl replace -f -',
    'spec is immutable',
  ],
  [
    'deployment-rolls-on-a-claim-for-one-pod',
    'the new pod waits for data',
    'kubectl events',
    'FailedScheduling.*ReadWriteOncePod',
  ],
  ['deployment-service-account-removed', 'no pod starts again', RESTARTED, 'serviceaccount "blog" not found'],
  [
    'deployment-replicas-left-to-autoscaler',
    'replicas 4 -> 1',
    'kubectl events',
    'Scaled down replica set .* from 4 to 1',
  ],
  ['service-loses-its-deployment', 'selects no pod', field('endpointslices', '.items[*].endpoints'), '^null$'],
  [
    'budget-allows-no-eviction',
    'may be evicted',
    field('pdb blog', '.status.expectedPods}/{.status.currentHealthy}/{.status.disruptionsAllowed'),
    '1/1/0',
  ],
  [
    'namespace-enforces-pod-security',
    'refuses each new pod',
    RESTARTED,
    'violates PodSecurity "baseline:latest": host namespaces',
  ],
  [
    'namespace-removed-without-its-set',
    'deleted with it: data-db-0, data-db-1',
    'kubectl get pvc',
    'No resources found',
  ],
])('%s', async (name, words, command, shown) => {
  // Objects without a namespace need names of their own.
  const [old, written] = ['old.yaml', 'new.yaml'].map((file) =>
    readFileSync(join(__dirname, '../plan/testdata', name, file), 'utf8')
      .replaceAll(', namespace: shop', '')
      .replace(/(?<=[nN]ame: )(?:shop|disk|fast)\b/g, 'NAMESPACE'),
  );
  const trial = await Trial.of(await started, name, old, written);
  expect(planText(trial.plan).replace(/\s+/g, ' ')).toContain(words);
  const inNamespace = `kubectl() { command kubectl -n ${name} "$@"; }`;
  await trial.bench.type(`${inNamespace}
    for each in $(kubectl get deployment -o name); do kubectl rollout status $each; done
    for each in $(kubectl get pvc -o name); do kubectl wait $each --for=jsonpath={.status.phase}=Bound; done`);
  await trial.sync();
  await trial.bench.type(`${inNamespace}
    until { ${command.replace('NAMESPACE', name)}; } 2>&1 | grep '${shown}'; do sleep 1; done`);
});

test.concurrent.each(['Parallel', 'OrderedReady'])(
  'the command in the line "if bad" repairs the set after the revert: %s',
  async (policy) => {
    const name = `if-bad-${policy.toLowerCase()}`;
    const set = changed(
      SET,
      '  replicas: 3\n',
      `$&  podManagementPolicy: ${policy}\n  updateStrategy: { rollingUpdate: { maxUnavailable: 2 } }\n`,
    );
    const trial = await Trial.of(await started, name, set, changed(set, 'server:1.0', 'server:missing'));
    const [line] = detailsOf(planOf(trial.old, trial.written, { featureGates: GATES })).find(
      ({ label }) => label === 'if bad',
    )!.lines;
    expect(line).toMatch(pattern`^db-1, db-2 ${DOWN_TOGETHER}`);
    await trial.bench.apply(trial.written);
    await trial.bench
      .type(`until kubectl wait pod db-1 -n ${name} --for=jsonpath={.status.containerStatuses[0].ready}=false; do sleep 1; done
    kubectl wait statefulset db -n ${name} --for=jsonpath={.status.readyReplicas}=1`);
    await trial.bench.apply(trial.old);
    await trial.type(/kubectl .*/.exec(line)![0]);
    await trial.settled();
    expect(await trial.get('pods', '{.items[*].spec.containers[0].image}')).not.toContain('missing');
  },
);
