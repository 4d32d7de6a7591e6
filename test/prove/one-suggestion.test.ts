/** Goal: a suggestion stands once, and says what to write. */
import { read } from './manifests';
import { prove } from '../../src/prove';
import { text } from '../../src/report/prove/text';
import { changed, SET } from '../plan/manifests';

test('a missing rollingUpdate block, which refutes two guarantees, is one suggestion', () => {
  const fields = 'replicas: 1\n  podManagementPolicy: Parallel\n  updateStrategy: { type: RollingUpdate }';
  const report = prove(read(changed(SET, 'replicas: 3', fields)), {
    guarantees: ['rollout/converges', 'rollout/recovers'],
  });
  expect(text(report, { source: () => undefined }).match(/partition:\s+0/g)).toHaveLength(1);
});

test('a name that is too long for the labels of the pods gets the length to keep to', () => {
  const [{ cells }] = prove(read(changed(SET, 'name: db', `name: ${'a'.repeat(55)}`)), {
    guarantees: ['rollout/admitted'],
  }).sets;
  expect(cells[0].diagnostic!.advice).toContain('at most 52 characters');
});
