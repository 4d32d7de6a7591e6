/** Goal: one call gives the StatefulSet of another library its guarantees and guards, or says why it cannot. */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { Chart, Include, Testing } from 'cdk8s';
import { textOf } from './program';
import { AnyStatefulSet, type AnyStatefulSetOptions, Guarantee, GuardPolicies, Outage } from '../../src';
import { prove } from '../../src/prove';
import { temporaryFolder } from '../cli/fake';
import { snippet } from '../docs/manual';
import { synthesized } from '../docs/program';
import { read } from '../prove/manifests';
import { apart, HOSTNAME, sample } from '../prove/outage-manifests';
import { ANNOTATION, PARALLEL } from '../prove/stating';

const folder = temporaryFolder();
const ONE = sample('keeps volumes', { pod: apart(HOSTNAME), spec: PARALLEL });
const TWO = `${ONE}\n---\n${ONE.replace(/\bdb\b/g, 'cache')}`;
const guarantees = [Guarantee.survives(Outage.NODE), Guarantee.atLeastReady(2)];
const guards = { order: true, deletionProtection: true };

function included(yaml: string, options: AnyStatefulSetOptions, hasPolicies = true): any[] {
  const url = join(folder(), 'chart.yaml');
  writeFileSync(url, yaml);
  const chart = new Chart(Testing.app(), 'chart');
  AnyStatefulSet.require(new Include(chart, 'included', { url }), options);
  if (hasPolicies) new GuardPolicies(chart, 'guards');
  return Testing.synth(chart);
}

test('an included StatefulSet keeps its own lines, and gets both guards', () => {
  const { exitCode, sets } = prove(read(textOf(included(ONE, { guarantees, guards }))));
  const ticks = sets[0].summary!.statements.filter(({ topic, status }) => topic === 'stated' && status === 'proved');
  expect(ticks.map(({ text }) => text)).toEqual(['keeps volumes', ...guarantees.map(({ text }) => text)]);
  expect([exitCode, sets[0].summary!.deletionProtection]).toEqual([0, true]);
  expect(prove(read(textOf(included(ONE, { guarantees })))).exitCode).toBe(1);
});

test('the example of the manual marks a StatefulSet of cdk8s-plus', () => {
  const objects = synthesized(snippet('reference/guarantees/stated', 'const cache'));
  expect(objects.find(({ kind }) => kind === 'StatefulSet').metadata).toMatchObject({
    annotations: { [ANNOTATION]: 'updates in order' },
    labels: { 'cdk8s-stateful/order-guard': 'true' },
  });
});

test('name chooses one of several StatefulSets', () => {
  expect(() => included(TWO, { guarantees })).toThrow(/2 StatefulSets.*Write one of these in name: db and cache/s);
  const sets = included(TWO, { guarantees, name: 'cache' }).filter(({ kind }) => kind === 'StatefulSet');
  expect(sets.map(({ metadata }) => metadata.annotations[ANNOTATION].includes('survives'))).toEqual([false, true]);
});

test.each<[object, RegExp]>([
  [{ guarantees, name: 'bd' }, /no StatefulSet called bd/],
  [{ guarantee: guarantees, guards }, /unknown option/],
  [{}, /neither guarantees nor guards/],
  [{ guarantees: ['keeps volumes'] }, /no Guarantee/],
  [{ guards: { deleteProtection: true } }, /Write deletionProtection/],
])('options that would have no effect are refused (%#)', (options, message) =>
  expect(() => included(ONE, options)).toThrow(message),
);

test('guards need the policies', () => {
  expect(() => included(ONE, { guards }, false)).toThrow(/no GuardPolicies.*installedPolicies: true/);
  expect(included(ONE, { guards: { ...guards, installedPolicies: true } }, false)).toContainEqual(
    expect.objectContaining({ kind: 'ServiceAccount', metadata: expect.objectContaining({ namespace: 'shop' }) }),
  );
});
