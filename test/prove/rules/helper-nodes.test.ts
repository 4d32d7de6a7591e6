import { Node, NodeTaintQuery } from 'cdk8s-plus-28';
import { HELPERS, findingsBy, shop, workloadsIn } from './database';
import { object } from './sound';

const check = (text: string) => findingsBy('hygiene/helper-nodes', text);
const TAINTED = object('v1', 'Node', 'a', 'spec: {taints: [{key: dedicated, value: db, effect: NoSchedule}]}', '');
const SHOP = shop({ edit: ({ workload }) => workload.scheduling.tolerate(Node.tainted(NodeTaintQuery.is('dedicated', 'db'))) });

it('reports the pods that lack the tolerations of the servers', () => {
  expect(workloadsIn(check(SHOP + TAINTED))).toEqual(HELPERS);
});

it('accepts another node, and nodes that are not known', () => {
  expect(check(SHOP + TAINTED + object('v1', 'Node', 'b', '', ''))).toEqual([]);
  expect(check(SHOP)).toEqual([]);
});
