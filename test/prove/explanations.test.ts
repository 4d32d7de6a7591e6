import { profile, read, web } from './manifests';
import { structOf } from '../../src/admission/codec';
import type { ProveOptions } from '../../src/prove';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import type { Ending, Explanation } from '../../src/prove/question/guarantees/guarantee';
import { LETS_THROUGH } from '../../src/prove/question/guarantees/placement';
import { SCENARIOS } from '../../src/prove/question/scenarios';
import { CLAIM_GONE, LOST_NODE, WAITS } from '../../src/prove/search/causes';
import { FILTERS } from '../../src/prove/timeline/scheduling-texts';
import { chosenSubject } from '../../src/subject/chosen';

/**
 * Goal: the explanation of a refutation describes this set, names a field that exists, and says what to do.
 * Method: a row for each situation with an explanation of its own, with the severity, the field and some words of the explanation. No text may have a gap,
 * such as an undefined name.
 */
const PARALLEL = 'podManagementPolicy: Parallel';
const NO_BLOCK = 'updateStrategy: {type: RollingUpdate}';
const YOUNG = `${PARALLEL}\n  minReadySeconds: 5`;
const DELETES = 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}';
const MAJORITY = { annotations: 'cdk8s-stateful/readiness: majority' };
const PEERS = { annotations: 'cdk8s-stateful/readiness: peers-of-last-run' };
const PUBLISHED = { service: 'clusterIP: None, publishNotReadyAddresses: true' };
const budget = (spec: string, name = 'web'): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {${spec}selector: {matchLabels: {app: nginx}}}\n`;
const waitingFor = (name: string, until = `nslookup ${name}`): string =>
  web('', {
    ...PUBLISHED,
    pod: `initContainers: [{name: wait, image: 'busybox:1.36.1', command: [sh, -c, 'until ${until}; do sleep 1; done']}]`,
  });
const withoutService = (text: string): string => text.slice(text.indexOf('---'));

const ENDING: Ending = { cause: WAITS, asleep: false, slot: 1, unhealthyCondemned: 0 };
const kept = (filter?: 'volume' | 'free volume' | 'taint', drained = 'node-1'): Partial<Ending> => ({
  obstacle: { pod: 'web-1', why: 'web-1 is Pending, as it says', drained, ...(filter === undefined ? {} : { filter }) },
});

interface Given {
  readonly text?: string;
  readonly options?: ProveOptions;
  readonly ending?: Partial<Ending>;
}
type Row = readonly [scenario: string, expected: string, words: string, given?: Given];

const SITUATIONS: { readonly [guarantee: string]: readonly Row[] } = {
  'identity/at-most-one': [
    ['roll-image', 'error spec.template.spec.terminationGracePeriodSeconds', 'two processes of web-0 can run at once'],
    ['force-deletion', 'limit of every set spec.template.spec', 'switch the machine off'],
  ],
  'order/create': [
    ['bootstrap', 'error spec', 'a pod is created before its predecessors are ready'],
    ['stale-caches', 'limit of every set spec.podManagementPolicy', 'from Kubernetes 1.36 on this is rarer'],
    [
      'stale-caches',
      'limit of every set spec.podManagementPolicy',
      'use a lock or an epoch"',
      { options: { kubernetes: '1.36' } },
    ],
  ],
  'order/terminate': [
    ['scale-down', 'error spec', 'a pod is deleted while one above it still exists'],
    ['stale-caches', 'limit of every set spec.podManagementPolicy', 'a controller with stale caches'],
  ],
  'order/update': [
    ['roll-image', 'error spec', 'a pod is replaced out of order'],
    ['stale-caches', 'limit of every set spec.podManagementPolicy', 'a controller with stale caches'],
    [
      'roll-image',
      'limit spec.minReadySeconds',
      'this is 1.33.',
      { text: web(YOUNG), options: { kubernetes: '1.33' } },
    ],
    ['roll-image', 'error spec', 'a pod is replaced out of order', { text: web(YOUNG) }],
    ['roll-image', 'error spec', 'a pod is replaced out of order', { options: { kubernetes: '1.33' } }],
    [
      'roll-image',
      'limit spec.minReadySeconds',
      'replaces all pods at once',
      { text: web(YOUNG), options: { kubernetes: '1.37' } },
    ],
  ],
  'storage/sticky': [['roll-image', 'error spec', 'a process runs without its PVC']],
  'storage/kept': [
    ['autoscale', 'error spec.persistentVolumeClaimRetentionPolicy.whenScaled', 'whenever load is low'],
    [
      'stale-caches',
      'avoidable limit spec.persistentVolumeClaimRetentionPolicy.whenScaled',
      'without having seen that the replica was added again',
    ],
    [
      'retention-changes',
      'avoidable limit spec.persistentVolumeClaimRetentionPolicy.whenScaled',
      'does not keep the PVC',
    ],
    [
      'rescale-during-termination',
      'avoidable limit spec.persistentVolumeClaimRetentionPolicy.whenScaled',
      'soon up again deletes the data of web-2',
      { text: web(DELETES) },
    ],
    ['scale-down', 'error spec', 'a PVC is deleted when up to two replicas are removed'],
  ],
  'storage/single-writer': [
    ['node-deleted', 'limit of every set spec.volumeClaimTemplates', 'the volume of web-0'],
    ['pod-deleted', 'error spec.volumeClaimTemplates', 'the volume of web-0'],
  ],
  'storage/binds': [
    ['scale-up', 'limit spec.replicas', 'one finds no volume', { ending: kept('free volume') }],
    [
      'placement',
      'error spec.volumeClaimTemplates.0.spec',
      'web-1 is Pending, as it says',
      { ending: kept('free volume') },
    ],
    ['placement', 'error spec.volumeClaimTemplates.0.spec', 'a pod stays Pending'],
    [
      'placement',
      'error spec.volumeClaimTemplates.0.spec.accessModes',
      'write accessModes: [ReadWriteOnce]',
      {
        text: web().replace('accessModes: [ReadWriteOnce]', 'accessModes: [ReadWriteMany]'),
        options: profile('storageClasses: [{name: standard, provisioner: ebs.csi.aws.com}]'),
      },
    ],
  ],
  'placement/schedulable': [
    ['scale-up', 'limit spec.replicas', 'one finds no node', { ending: kept('taint') }],
    ['placement', 'error spec.template.spec', 'write a toleration of the taint', { ending: kept('taint') }],
    ['placement', 'error spec.template.spec', '"add a node"', { ending: kept() }],
    ['placement', 'error spec.template.spec', 'a pod stays Pending'],
    [
      'placement',
      'error spec.volumeClaimTemplates',
      'so its volume is made before the pod has a node',
      {
        options: profile(
          'nodes: [{name: a, zone: west}, {name: b, zone: east}]\nstorageClasses: [{name: standard, volumeBindingMode: Immediate}]',
        ),
      },
    ],
    [
      'placement',
      'error spec.volumeClaimTemplates',
      'so its volume is made before the pod has a node',
      {
        options: profile(
          'nodes: [{name: a, zone: west, allocatable: {pods: 3}}]\nstorageClasses: [{name: standard, volumeBindingMode: Immediate}]',
        ),
      },
    ],
    [
      'placement',
      'error spec.template.spec',
      'a replica of web finds no node',
      {
        options: profile(
          'nodes: [{name: a, zone: west, allocatable: {pods: 2}}]\nstorageClasses: [{name: standard, volumeBindingMode: Immediate}]',
        ),
      },
    ],
    ['force-deletion', 'limit spec.template.spec', '"a pod is deleted by force"', { ending: kept('taint') }],
    ['node-out-of-service', 'limit spec.template.spec', '"a node is given up"', { ending: kept('taint') }],
    [
      'force-deletion',
      'limit spec.template.spec',
      'deleted by force from a lost node, a pod finds no other node',
      { ending: kept('taint') },
    ],
    [
      'node-deleted',
      'limit spec.volumeClaimTemplates',
      'a node of web is given up, a pod whose volume no other node reaches',
      { ending: kept('volume') },
    ],
    ['node-deleted', 'error spec.template.spec', 'a replica of web finds no node'],
  ],
  'network/peers': [
    [
      'bootstrap',
      'error spec.serviceName',
      'the Service nginx gives out the addresses of ready pods only',
      { text: web(PARALLEL, MAJORITY) },
    ],
    [
      'bootstrap',
      'error spec.serviceName',
      'so they have no names of their own',
      { text: web(PARALLEL, { ...MAJORITY, service: 'type: ClusterIP' }) },
    ],
    [
      'bootstrap',
      'error spec.serviceName',
      'keep this Service for clients',
      { text: web(PARALLEL, { ...MAJORITY, service: 'type: ClusterIP' }) },
    ],
  ],
  'boot/completes': [
    [
      'bootstrap',
      'error spec.podManagementPolicy',
      'web-0 waits for a majority, and web-1 is not created',
      { text: web('', MAJORITY) },
    ],
    [
      'bootstrap',
      'error spec.podManagementPolicy',
      'Parallel, and publishNotReadyAddresses: true in its Service',
      { text: web('', MAJORITY) },
    ],
    [
      'bootstrap',
      'error spec.podManagementPolicy',
      'then apply it with podManagementPolicy: Parallel"',
      { text: web('', { ...MAJORITY, ...PUBLISHED }) },
    ],
    [
      'bootstrap',
      'error spec.podManagementPolicy',
      'web does not become ready when the StatefulSet is created',
      { text: web(PARALLEL, MAJORITY) },
    ],
    ['bootstrap', 'error spec.podManagementPolicy', 'web does not become ready when the StatefulSet is created'],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'wait waits for web-7.nginx, for ever',
      { text: waitingFor('web-7.nginx') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'wait for an existing pod, or write enough replicas for web-7',
      { text: waitingFor('web-7.nginx') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'before its server runs, so nothing ever answers',
      { text: waitingFor('-', 'curl -s http://nginx/') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'do not wait in wait: the server itself',
      { text: waitingFor('-', 'curl -s http://nginx/') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'only after the wait; under OrderedReady',
      { text: waitingFor('web-2.nginx').replace(', publishNotReadyAddresses: true', '') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'in the Service nginx, or do not wait; and write podManagementPolicy: Parallel',
      { text: waitingFor('web-2.nginx').replace(', publishNotReadyAddresses: true', '') },
    ],
    [
      'bootstrap',
      'error spec.template.spec.initContainers.0',
      'under OrderedReady the controller creates a pod only when',
      { text: waitingFor('web-2.nginx') },
    ],
  ],
  'boot/restarts': [
    [
      'restart-all',
      'error spec.podManagementPolicy',
      'and none is created before web-0 is ready',
      { text: web('', PEERS) },
    ],
  ],
  'rollout/converges': [
    [
      'scale-down',
      'limit spec.podManagementPolicy',
      'may wait for a peer that was removed"',
      { text: web(PARALLEL, PEERS) },
    ],
    ['node-lost', 'limit of every set spec.template.spec', 'stay Terminating', { ending: { cause: LOST_NODE } }],
    [
      'claim-deleted',
      'limit of every set spec.volumeClaimTemplates',
      'kubectl delete pod web-1',
      { ending: { cause: CLAIM_GONE } },
    ],
    [
      'scale-down',
      'limit of every set spec.podManagementPolicy',
      'two pods fail while scaling down',
      { ending: { unhealthyCondemned: 2 } },
    ],
    ['scale-down', 'error spec', 'does not become what its spec asks for', { ending: { unhealthyCondemned: 1 } }],
    [
      'scale-down',
      'error spec',
      'does not become what its spec asks for',
      { text: web(PARALLEL), ending: { unhealthyCondemned: 2 } },
    ],
    [
      'rescale-during-termination',
      'avoidable limit spec.persistentVolumeClaimRetentionPolicy.whenScaled',
      'until the StatefulSet is touched or resynced',
      { text: web(DELETES), ending: { asleep: true } },
    ],
    [
      'rescale-during-termination',
      'avoidable limit spec.persistentVolumeClaimRetentionPolicy.whenScaled',
      'web-2 is missing for ever',
      { text: web(DELETES) },
    ],
    ['scale-down', 'error spec', 'does not become what its spec asks for', { text: web(DELETES) }],
    ['rescale-during-termination', 'error spec', 'does not become what its spec asks for'],
    [
      'pod-deleted',
      'error spec.podManagementPolicy',
      'web never becomes ready again: web-0 waits for a majority',
      { text: web('', MAJORITY) },
    ],
    ['pod-deleted', 'error spec', 'does not become what its spec asks for', { text: web(PARALLEL, MAJORITY) }],
    [
      'roll-image',
      'avoidable limit spec.updateStrategy',
      'create and delete a pod of web for ever',
      { text: web(`${PARALLEL}\n  ${NO_BLOCK}`) },
    ],
    ['roll-image', 'error spec', 'does not become what its spec asks for', { text: web(NO_BLOCK) }],
  ],
  'rollout/recovers': [
    ['bad-roll-then-fix', 'limit spec.podManagementPolicy', 'real servers may recover', { text: web(PARALLEL, PEERS) }],
    ['bad-roll-then-fix', 'limit of every set spec.podManagementPolicy', 'kubernetes#67250'],
    ['bad-roll-then-fix', 'error spec', 'does not become what its spec asks for', { text: web(PARALLEL) }],
    [
      'bad-roll-then-fix',
      'limit spec.podManagementPolicy',
      'need the broken ones for a quorum',
      { text: web(PARALLEL, MAJORITY) },
    ],
    [
      'bad-roll-then-fix',
      'limit spec.updateStrategy',
      'the broken pods use up maxUnavailable',
      { text: web(PARALLEL), options: { kubernetes: '1.35.0' } },
    ],
    [
      'bad-roll-then-fix',
      'limit of every set spec.podManagementPolicy',
      'kubernetes#67250',
      { options: { kubernetes: '1.35.0' } },
    ],
  ],
  'storage/released': [
    [
      'delete',
      'limit spec.persistentVolumeClaimRetentionPolicy.whenDeleted',
      'kubectl delete pvc www-web-0',
      { text: web(DELETES) },
    ],
  ],
  'availability/standby': [
    ['drain-each-node', 'limit metadata.name', 'can take the last standby of web', { text: web(PARALLEL, PEERS) }],
    ['roll-image', 'limit of every set spec.podManagementPolicy', 'no standby is left', { text: web(PARALLEL, PEERS) }],
  ],
  'availability/quorum': [
    [
      'drain-each-node',
      'warning metadata.name',
      'draining nodes takes the majority of web away',
      { text: web('', MAJORITY) },
    ],
    ['drain-each-node', 'question metadata.name', 'among the files given', { text: withoutService(web('', MAJORITY)) }],
    [
      'drain-each-node',
      'error metadata.name',
      'maxUnavailable: 3 and the selector',
      { text: web('', { ...MAJORITY, replicas: 7 }) + budget('minAvailable: 3, ') },
    ],
    ['roll-image', 'limit spec.podManagementPolicy', 'kubernetes#123911', { text: web('', MAJORITY) }],
    ['roll-image', 'limit spec.podManagementPolicy', 'kubernetes#96218', { text: web(PARALLEL, MAJORITY) }],
    [
      'roll-image',
      'limit spec.minReadySeconds',
      'replaces all pods at once',
      { text: web(YOUNG, MAJORITY), options: { kubernetes: '1.37' } },
    ],
    [
      'scale-down',
      'limit spec.podManagementPolicy',
      'kubernetes#96218',
      { text: web(YOUNG, MAJORITY), options: { kubernetes: '1.37' } },
    ],
  ],
  'availability/drainable': [
    [
      'drain-each-node',
      'error metadata.name',
      'go: maxUnavailable is 0;',
      { text: web() + budget('maxUnavailable: 0, ') },
    ],
    [
      'drain-each-node',
      'error metadata.name',
      'go: maxUnavailable is 0%;',
      { text: web() + budget('maxUnavailable: 0%, ') },
    ],
    [
      'drain-each-node',
      'error metadata.name',
      'go: minAvailable is 67%, which is rounded up to all pods;',
      { text: web() + budget('minAvailable: 67%, ') },
    ],
    ['drain-each-node', 'error metadata.name', 'minAvailable\\":null', { text: web() + budget('minAvailable: 3, ') }],
    [
      'drain-each-node',
      'error metadata.name',
      'has neither minAvailable nor maxUnavailable;',
      { text: web() + budget('') },
    ],
    [
      'drain-each-node',
      'error metadata.name',
      'kubectl delete poddisruptionbudget two',
      { text: web() + budget('maxUnavailable: 1, ') + budget('maxUnavailable: 1, ', 'two') },
    ],
    [
      'drain-each-node',
      'error spec.template.spec',
      'web-1 does not become ready again',
      { text: web() + budget('maxUnavailable: 1, ') },
    ],
    [
      'drain-each-node',
      'error spec.template.spec',
      'or add a second node wherever their volumes are',
      { text: web() + budget('maxUnavailable: 1, '), ending: kept('volume') },
    ],
    [
      'drain-each-node',
      'error spec.template.spec',
      'topologyKey: kubernetes.io/hostname"',
      { text: web() + budget('maxUnavailable: 1, '), ending: kept('taint') },
    ],
  ],
};

/** The schema of a field of a set, by its path. */
function typeAt(path: Explanation['path']): string | undefined {
  return path.reduce<string | undefined>((type, name) => {
    const [, list, struct] = /^\*?(\[\])?\*?(\w+)/.exec(type ?? '') ?? [];
    return typeof name === 'number' ? list && struct : structOf(struct)?.get(name)?.type;
  }, 'StatefulSet');
}

/** All texts within, such as those of a runbook. */
const textsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(textsIn)
      : [];

const rows = Object.entries(SITUATIONS).flatMap(([guarantee, each]) =>
  each.map(([scenario, expected, words, given]) => ({ guarantee, scenario, expected, words, ...given })),
);

test.each(rows)(
  '$guarantee in $scenario: $expected: $words',
  ({ guarantee, scenario, expected, words, text = web(), options = {}, ending }) => {
    const { subject } = chosenSubject(read(text), options);
    const [guaranteeOfRow] = GUARANTEES.filter(({ id }) => id === guarantee);
    const [scenarioOfRow] = SCENARIOS.filter(({ name }) => name === scenario);
    const { severity, everySet, avoidable, path, remedy, where, ...texts } = guaranteeOfRow.explain(
      subject,
      scenarioOfRow,
      { ...ENDING, ...ending },
    );
    expect(`${avoidable ? 'avoidable ' : ''}${severity}${everySet ? ' of every set' : ''} ${path.join('.')}`).toBe(
      expected,
    );
    expect(JSON.stringify({ ...texts, remedy })).toContain(words);
    expect(typeAt(path)).toBeDefined();
    expect(remedy ?? 'kubectl delete pod').toMatch(/^kubectl \w+ [\w-]/);
    expect(where?.line).not.toBe(0);
    expect(Object.keys(texts.runbook ?? { event: '', effect: '', action: '' })).toEqual(['event', 'effect', 'action']);
    // No sentence has a gap where a name or a value was missing.
    expect(textsIn(texts).filter((each) => /^\s*$|^\W|\s{2}|\s[,;:.)]|\s$|undefined|\(\)|null,? /.test(each))).toEqual(
      [],
    );
  },
);

test.each([
  ['maxUnavailable: 0', budget('maxUnavailable: 0, ')],
  ['minAvailable: 3', budget('minAvailable: 3, ')],
  ['selector: ', budget('maxUnavailable: 1, ') + budget('maxUnavailable: 1, ', 'two')],
])('the location of a finding about a budget is its field %s', (shown, budgets) => {
  const text = web() + budgets;
  const { where } = GUARANTEES.find(({ id }) => id === 'availability/drainable')!.explain(
    chosenSubject(read(text), {}).subject,
    SCENARIOS[0],
    ENDING,
  );
  expect(text.split('\n')[where!.line - 1].slice(where!.column - 1)).toMatch(new RegExp(`^${shown}`));
});

test('each scheduling filter that rejects a pod has its own advice', () => {
  const advice = FILTERS.map((filter) => LETS_THROUGH[filter]);
  expect(new Set(advice).size).toBe(FILTERS.length);
  expect(advice.filter((each) => !/^(use|write|ask for|add|label) .*\w$/.test(each))).toEqual([]);
});

test('every explored guarantee has situations in this test', () =>
  expect(Object.keys(SITUATIONS).sort()).toEqual(GUARANTEES.map(({ id }) => id).sort()));
