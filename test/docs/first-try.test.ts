/** Goal: each program for a first try can be scheduled on kind with one node and two CPUs. */
import { Chart } from 'cdk8s';
import { snippet } from './manual';
import { runProgram } from './program';
import { app as shop } from '../../examples/shop/main';
import { TRANSLATED } from '../package/programs';

/** kind's own pods request 950m. */
const FREE_MILLICORES = 2000 - 950;

function objectsOf(program: string): any[] {
  const objects: any[] = [];
  runProgram(program.replace('app.synth()', 'objects.push(...chart.toJson())'), { objects });
  return objects;
}

function millicoresOf({ resources }: any): number {
  const cpu = String(resources?.requests?.cpu ?? resources?.limits?.cpu ?? 0);
  return cpu.endsWith('m') ? parseInt(cpu) : Number(cpu) * 1000;
}

const sum = (numbers: number[]) => numbers.reduce((total, each) => total + each, 0);

/** A Deployment has one more pod during its rollout, which holds its request while it waits for the migration. */
function requestOf({ kind, spec: { replicas = 1, template } }: any): number {
  const { containers, initContainers = [] } = template.spec;
  const pods = kind === 'Deployment' ? replicas + 1 : replicas;
  return pods * Math.max(sum(containers.map(millicoresOf)), ...initContainers.map(millicoresOf));
}

test.each<[string, () => any[]]>([
  ['the program for a laptop', () => objectsOf(snippet('how-to/run-on-your-platform', 'import '))],
  ['the tutorial', () => objectsOf(snippet('tutorials/first-database', 'import { App'))],
  ['the program in Python, Java and Go', () => objectsOf(TRANSLATED)],
  ['the first stage of examples/shop', () => (shop.node.findChild('development') as Chart).toJson()],
])('%s', (_, synthesize) => {
  const workloads = synthesize().filter(({ spec }) => spec?.template);
  expect(sum(workloads.map(requestOf))).toBeLessThanOrEqual(FREE_MILLICORES);
  // Each server needs a node of its own.
  const servers = workloads.filter(({ kind }) => kind === 'StatefulSet').map(({ spec }) => spec.replicas);
  expect(Math.max(...servers)).toBe(1);
});
