import { NO_OBJECTS } from '../../src/manifest/nearby';
import { podTemplates } from '../../src/subject/pod-groups';
import { read } from '../plan/manifests';

test('the pods of a ReplicationController can be clients, like those of any workload', () => {
  const { others } = read(`apiVersion: v1
kind: ReplicationController
metadata: {name: shop}
spec: {template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: shop}]}}}
`).manifests;
  expect(podTemplates({ ...NO_OBJECTS, others })).toMatchObject([
    { title: 'ReplicationController shop', labels: { app: 'shop' } },
  ]);
});
