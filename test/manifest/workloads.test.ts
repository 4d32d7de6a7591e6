import type { JsonObject } from '../../src/manifest/json';
import { allContainers, claimNames, isWorkload, podLabels, podSpec } from '../../src/manifest/workloads';

const template = {
  metadata: { labels: { app: 'db' } },
  spec: {
    initContainers: [{ name: 'setup' }],
    containers: [{ name: 'db' }],
    volumes: [{ name: 'tmp' }, { name: 'data', persistentVolumeClaim: { claimName: 'files' } }],
  },
};

test.each<JsonObject>([
  { kind: 'Pod', ...template },
  { kind: 'Deployment', spec: { template } },
  { kind: 'Rollout', spec: { template } },
  { kind: 'CronJob', spec: { jobTemplate: { spec: { template } } } },
])('finds the pods of a $kind', (workload) => {
  const pod = podSpec(workload);
  expect(podLabels(workload)).toEqual({ app: 'db' });
  expect(allContainers(pod).map(({ name }) => name)).toEqual(['db', 'setup']);
  expect(claimNames(pod)).toEqual(['files']);
});

test.each<JsonObject>([{ kind: 'Secret' }, { kind: 'CronJob', spec: { jobTemplate: 'none' } }])(
  'a $kind without a template has no containers',
  (object) => expect(allContainers(podSpec(object))).toEqual([]),
);

test('a custom resource with the kind of a workload is none', () => {
  expect(isWorkload({ apiVersion: 'apps/v1', kind: 'StatefulSet' })).toBe(true);
  expect(isWorkload({ apiVersion: 'apps.kruise.io/v1beta1', kind: 'StatefulSet' })).toBe(false);
});
