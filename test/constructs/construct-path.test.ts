/** Goal: a finding in a synthesized file leads to the construct that made it. */
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { Construct } from 'constructs';
import { Engine, StatefulDatabase } from '../../src';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';
import { inScratchRepository, write } from '../cli/scratch-repository';
import { planOf } from '../plan/manifests';

inScratchRepository();

/** The official image lacks this extension. */
function manifests(parent: string, extensions = ['vector']): string {
  const chart = new Chart(Testing.app(), 'shop');
  const engine = Engine.postgresql({ version: '17' });
  const props = { engine, replicas: 1, storage: Size.gibibytes(1), clients: [] };
  new StatefulDatabase(new Construct(chart, parent), 'orders', props).addDatabase('shop', { extensions });
  return Yaml.stringify(...Testing.synth(chart));
}

test.each([
  ['text', '(construct shop/backend/orders)'],
  ['markdown', '**construct:** shop/backend/orders'],
  ['json', '"construct": "shop/backend/orders"'],
  ['sarif', '"fullyQualifiedName": "shop/backend/orders"'],
])('prove names it in %s', (format, expected) => {
  write({ 'shop.k8s.yaml': manifests('backend') });
  const { out, exitCode } = runCli(['prove', 'shop.k8s.yaml', '--output', format], CORE);
  expect(out).toContain(expected);
  expect(exitCode).toBe(1);
});

test('a construct that moves restarts nothing', () => {
  const { sets } = planOf(manifests('backend', []), manifests('storage', []));
  expect(sets.flatMap(({ consequences }) => consequences.map(({ rule }) => rule))).toEqual([]);
});
