import { Api, Change } from './api';
import { Kubelet } from './kubelet';

/**
 * Goal: nothing of the bench runs on after its end. One pod that is still looked at keeps jest from exiting.
 */

const CHANGE: Change = {
  type: 'MODIFIED',
  object: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db-0', namespace: 'default', uid: '1' }, spec: { nodeName: 'node-0', containers: [] } },
};

test('a kubelet that has ended starts no pod for a change that was still on its way', async () => {
  const run = jest.fn(() => ({ ready: true, delete: async () => undefined }));
  const kubelet = new Kubelet({ patch: async () => undefined } as unknown as Api, run);
  const living = kubelet.see(CHANGE);
  kubelet.end();
  await living;
  const late = kubelet.see(CHANGE);
  // So that a failure does not hang.
  kubelet.end();
  await late;
  expect(run).toHaveBeenCalledTimes(1);
});
