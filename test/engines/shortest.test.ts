/** Goal: a program with only an engine, replicas and storage is safe, for each engine. */
import { Chart, Size, Testing } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { proofOf } from '../../examples/proof';
import { StatefulDatabase } from '../../src';
import { warningsOf } from '../constructs/warnings';

const PROGRAMS = ENGINES.map((descriptor) => {
  const app = Testing.app();
  const chart = new Chart(app, 'shop');
  new StatefulDatabase(chart, 'db', { engine: engineOf(descriptor), replicas: 3, storage: Size.gibibytes(10) });
  let text = '';
  warningsOf(() => (text = app.synthYaml()));
  return { name: descriptor.name, text, objects: loadAll(text) as any[] };
});

describe.each(PROGRAMS)('$name', ({ text, objects }) => {
  test('passes prove', () => {
    const { exitCode, sets } = proofOf([{ path: 'shop.yaml', text }]);
    expect({ exitCode, verdicts: sets.map(({ verdict }) => verdict) }).toEqual({ exitCode: 0, verdicts: ['PROVED'] });
  });

  test('has a NetworkPolicy that admits only named pods', () => {
    const { template } = objects.find(({ kind }) => kind === 'StatefulSet').spec;
    const { podSelector, ingress } = objects.find(({ kind }) => kind === 'NetworkPolicy').spec;
    expect(template.metadata.labels).toMatchObject(podSelector.matchLabels);
    const selectors = ingress.flatMap(({ from = [{}] }: any) => from.map((peer: any) => peer.podSelector?.matchLabels));
    expect(selectors).not.toEqual([]);
    for (const labels of selectors) expect(labels['app.kubernetes.io/instance']).toMatch(/^db\b/);
  });

  test('has the bootstrap marker', () => {
    const { volumes } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
    expect(JSON.stringify(volumes)).toContain('"db-record"');
    expect(objects.some(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('db-record-'))).toBe(true);
  });
});
