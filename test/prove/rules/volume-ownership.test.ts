import { one, saidBy } from './server';

const said = saidBy('hygiene/volume-ownership');
const having = (storage: string, context: string, mode = 'ReadWriteOnce') =>
  said('a:1', {
    claim: `accessModes: [${mode}], resources: {requests: {storage: ${storage}}}`,
    pod: `securityContext: {${context}}`,
  });

it('reports an fsGroup for a large volume', () => {
  expect(having('2Ti', 'fsGroup: 1000')).toEqual(one('warning', 'every file on a volume of 2Ti'));
  expect(having('101Gi', 'fsGroup: 1000, fsGroupChangePolicy: Always')).toHaveLength(1);
});

it('accepts the policy, a small volume, a shared one, and a pod without a group', () => {
  expect(having('2Ti', 'fsGroup: 1000, fsGroupChangePolicy: OnRootMismatch')).toEqual([]);
  expect(having('100Gi', 'fsGroup: 1000')).toEqual([]);
  expect(having('2Ti', 'fsGroup: 1000', 'ReadWriteMany')).toEqual([]);
  expect(having('2Ti', 'runAsUser: 1000')).toEqual([]);
});
