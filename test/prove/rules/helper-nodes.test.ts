import { Node, NodeTaintQuery } from 'cdk8s-plus-28';
import { type Shop, evaluate, findingsBy, shop, workloadsIn } from './database';
import { object } from './sound';
import { planOf } from '../../plan/manifests';

const check = (text: string) => findingsBy('hygiene/helper-nodes', text);
const TAINTED = object('v1', 'Node', 'a', 'spec: {taints: [{key: dedicated, value: db, effect: NoSchedule}]}', '');
const edit: Shop['edit'] = ({ workload }) =>
  workload.scheduling.tolerate(Node.tainted(NodeTaintQuery.is('dedicated', 'db')));
const SHOP = shop({ edit });

it('reports a migration, whose application lacks the tolerations of the servers', () => {
  const findings = check(SHOP + TAINTED);
  expect(workloadsIn(findings)).toEqual(['db-orders-migrate']);
  const [, node] = /scheduling\.tolerate\((.*)\) of the application/.exec(
    findings.map(({ advice }) => advice).join('\n'),
  )!;
  const mended = shop({
    edit: (database, api) => {
      edit(database, api);
      api.scheduling.tolerate(evaluate(`node: ${node}`).node);
    },
  });
  expect(check(mended + TAINTED)).toEqual([]);
});

it('reports a pod whose own scheduling replaces those tolerations', () => {
  const adviceFor = (options: string) =>
    check(shop({ edit, typed: `accounts: { ${options} }` }) + TAINTED).find(({ message }) =>
      message.includes('db-accounts'),
    )?.advice;
  const advice = adviceFor("scheduling: { tolerate: Node.tainted(NodeTaintQuery.exists('other')) }");
  expect(adviceFor(/^write (.*) in the options of the accounts/.exec(advice!)![1])).toBeUndefined();
});

it('accepts another node, and nodes that are not known', () => {
  expect(check(SHOP + TAINTED + object('v1', 'Node', 'b', '', ''))).toEqual([]);
  expect(check(SHOP)).toEqual([]);
});

describe('servers that find no node', () => {
  function adviceFor(text: string): string {
    const stuck = planOf('', text).sets[0].consequences.filter(({ rule }) => rule === 'stuck');
    return stuck.flatMap(({ details }) => details.flatMap(({ lines }) => lines)).join('\n');
  }

  it('get the line that lets them share one', () => {
    const node = object('v1', 'Node', 'a', '', '');
    const [, typed] = /write (.*) in the StatefulDatabase/.exec(adviceFor(SHOP + node))!;
    expect(adviceFor(shop({ typed }) + node)).toBe('');
  });

  it('get the line that tolerates a taint', () => {
    const props = { replicas: 1 };
    const [, node] = /workload\.scheduling\.tolerate\((.*)\) of/.exec(adviceFor(shop({ props }) + TAINTED))!;
    const mended = shop({
      props,
      edit: ({ workload }) => workload.scheduling.tolerate(evaluate(`node: ${node}`).node),
    });
    expect(adviceFor(mended + TAINTED)).toBe('');
  });
});
