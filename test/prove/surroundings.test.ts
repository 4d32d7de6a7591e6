import { subjectIn, web } from './manifests';
import {
  MAX_UNAVAILABLE,
  MAX_UNAVAILABLE_PERCENT,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  NAMES_NEVER,
  NAMES_PUBLISHED,
  NAMES_WHEN_READY,
  NO_BUDGET,
  SEVERAL_BUDGETS,
} from '../../src/cluster/problem';

/** Goal: the Services, budgets and workloads that concern a set are found by namespace and labels, and have the same effect as in a real cluster. */
const MAJORITY = { annotations: 'cdk8s-stateful/readiness: majority' };
const budget = (spec: string, name = 'web', labels = 'app: nginx'): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {${spec}, selector: {matchLabels: {${labels}}}}\n`;
const deployment = (namespace: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: other, namespace: ${namespace}}
spec: {selector: {matchLabels: {app: nginx}}, template: {metadata: {labels: {app: nginx}}, spec: {containers: [{name: a, image: 'a:1'}]}}}
`;

test.each([
  ['a headless Service', { service: 'clusterIP: None' }, NAMES_WHEN_READY],
  [
    'a headless Service with publishNotReadyAddresses',
    { service: 'clusterIP: None, publishNotReadyAddresses: true' },
    NAMES_PUBLISHED,
  ],
  ['a Service with a cluster IP', { service: 'clusterIP: 10.96.0.9' }, NAMES_NEVER],
  ['a Service that is not among the files', { serviceName: 'elsewhere' }, NAMES_PUBLISHED],
  ['no Service', { serviceName: "''" }, NAMES_NEVER],
])('when the names of pods resolve with %s', (_, options, names) => {
  expect(subjectIn(web('', { ...MAJORITY, ...options })).problem.names).toBe(names);
});

test.each([', selector: {}', ''])('the names of pods resolve if the Service has manual endpoints: %j', (selector) => {
  expect(subjectIn(web('', MAJORITY).replace(', selector: {app: nginx}', selector)).problem.names).toBe(
    NAMES_PUBLISHED,
  );
});

test('names are not restricted if pods need no peers', () => {
  expect(subjectIn(web('', { service: 'clusterIP: 10.96.0.9' })).problem.names).toBe(NAMES_PUBLISHED);
});

test.each([
  ['no budget', '', NO_BUDGET, 0],
  ['a budget that selects other pods', budget('maxUnavailable: 1', 'web', 'app: other'), NO_BUDGET, 0],
  ['maxUnavailable', budget('maxUnavailable: 1'), MAX_UNAVAILABLE, 1],
  ['maxUnavailable in percent', budget('maxUnavailable: 30%'), MAX_UNAVAILABLE_PERCENT, 30],
  ['minAvailable', budget('minAvailable: 2'), MIN_AVAILABLE, 2],
  ['minAvailable in percent', budget('minAvailable: 51%'), MIN_AVAILABLE_PERCENT, 51],
  [
    'a budget without an amount, which allows no eviction',
    budget('unhealthyPodEvictionPolicy: IfHealthyBudget'),
    MAX_UNAVAILABLE,
    0,
  ],
  ['two budgets', budget('maxUnavailable: 1') + budget('minAvailable: 2', 'second'), SEVERAL_BUDGETS, 0],
])('the budget of a problem: %s', (_, budgets, kind, amount) => {
  expect(subjectIn(web() + budgets).problem).toMatchObject({
    budget: kind,
    budgetAmount: amount,
    evictsUnhealthy: false,
  });
});

test('unhealthyPodEvictionPolicy AlwaysAllow is part of the problem', () => {
  expect(
    subjectIn(web() + budget('maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow')).problem.evictsUnhealthy,
  ).toBe(true);
});

test('sharesBudget is true if the budget also selects pods of another workload in the namespace', () => {
  const shares = (objects: string): boolean => subjectIn(web() + objects).sharesBudget;
  expect(shares(budget('minAvailable: 2'))).toBe(false);
  expect(shares(budget('minAvailable: 2') + deployment('default'))).toBe(true);
  expect(shares(budget('minAvailable: 2') + deployment('elsewhere'))).toBe(false);
  expect(shares(deployment('default'))).toBe(false);
});
