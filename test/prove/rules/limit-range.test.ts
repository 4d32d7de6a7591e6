import { SOUND, findingsOf, object } from './sound';

const rule = 'hygiene/limit-range';
const limits = (item: string) =>
  findingsOf(rule, SOUND + object('v1', 'LimitRange', 'small', `spec: {limits: [${item}]}`));

it.each([
  [
    '{type: Container, max: {memory: 512Mi}}',
    'pod of StatefulSet db: resources.requests.memory of db is 1Gi, and the maximum is 512Mi',
  ],
  [
    '{type: Container, min: {cpu: 1}}',
    'pod of StatefulSet db: resources.requests.cpu of db is 500m, and the minimum is 1',
  ],
  [
    '{type: Container, max: {cpu: 1}, default: {cpu: 2}}',
    'pod of StatefulSet db: resources.limits.cpu of db is 2, and the maximum is 1',
  ],
  [
    '{type: PersistentVolumeClaim, min: {storage: 10Gi}}',
    'PVC of StatefulSet db: resources.requests.storage of data is 1Gi, and the minimum is 10Gi',
  ],
])('reports %s', (item, text) => {
  expect(limits(item)).toEqual([`error LimitRange small refuses every ${text}`]);
});

it.each([
  '{type: Container, max: {memory: 1Gi}, min: {cpu: 500m}}',
  '{type: Container, default: {cpu: 4}}',
  '{type: Pod, max: {cpu: 1m}}',
])('accepts %s', (item) => {
  expect(limits(item)).toEqual([]);
});
