import { Api, Change } from './api';
import { ScriptedNodes } from './scripted-nodes';
import { pause } from '../nodes/processes';

/** Goal: nothing of the bench runs on after its end. One pod that is still looked at keeps jest from exiting. */

const added = (kind: string, name: string): Change => ({
  type: 'ADDED',
  object: {
    apiVersion: 'v1',
    kind,
    metadata: { name, uid: name },
    spec: { nodeName: 'node-0', containers: [] },
    status: {},
  },
});

test('nodes that have ended start no pod for a change that was still on its way', async () => {
  const watches = new Map<string, (change: Change) => void>();
  const api = { watch: watches.set.bind(watches), patch: async () => undefined } as unknown as Api;
  const seen = new Set<string>();
  const nodes = new ScriptedNodes(api, {}, ({ metadata }) => {
    seen.add(metadata.name);
    return { stage: 'ready' };
  });
  await nodes.start();
  watches.get('/api/v1/nodes')!(added('Node', 'node-0'));
  watches.get('/api/v1/pods')!(added('Pod', 'early'));
  while (seen.size === 0) await pause(0.05);
  nodes.end();
  watches.get('/api/v1/pods')!(added('Pod', 'late'));
  await pause(1);
  expect([...seen]).toEqual(['early']);
});
