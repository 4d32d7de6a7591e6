import { one, other, saidBy } from './server';

const said = saidBy('hygiene/vertical-autoscaler');
const having = (policy: string, replicas = 1, target = 'StatefulSet, name: db') =>
  said('a:1', {
    replicas,
    objects: [
      other(
        'autoscaling.k8s.io/v1 VerticalPodAutoscaler',
        'size',
        `spec: {targetRef: {kind: ${target}}, updatePolicy: {${policy}}}`,
      ),
    ],
  });

it.each(['minReplicas: 1', 'updateMode: Auto, minReplicas: 1', 'updateMode: Recreate, minReplicas: 1'])(
  'reports %s',
  (policy) => {
    expect(having(policy)).toEqual(one('warning', 'VerticalPodAutoscaler size evicts the only pod'));
  },
);

it('accepts modes that evict nothing, several pods, and the autoscaler of another workload', () => {
  expect(having('updateMode: Initial, minReplicas: 1')).toEqual([]);
  expect(having('updateMode: "Off", minReplicas: 1')).toEqual([]);
  expect(having('minReplicas: 1', 3)).toEqual([]);
  expect(having('minReplicas: 1', 1, 'Deployment, name: db')).toEqual([]);
});

it('accepts the default of the updater, which leaves a single pod alone', () =>
  expect(having('updateMode: Auto')).toEqual([]));
