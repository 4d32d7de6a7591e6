/** Goal: counting gives no tick where the pods that are left lack their majority. The refuter saw that with seed 200248. */
import { read } from './manifests';
import { manifests, PARALLEL, verified } from './stating';
import { prove } from '../../src/prove';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();

test.each([
  ['at least 2 ready during drain', { replicas: 5, budget: 3, votes: true }, false],
  ['at least 2 ready during drain', { replicas: 5, budget: 3 }, true],
  ['at least 2 ready during drain', { replicas: 5, budget: 2, votes: true }, true],
  ['at least 1 ready during update', { replicas: 2, guard: true, votes: true }, false],
  ['at least 1 ready during update', { replicas: 2, guard: true }, true],
])('%s, for %j', (line, variant, holds) => {
  const yaml = manifests(line, { ...PARALLEL, ...variant });
  const cells = prove(read(yaml)).sets[0].cells.filter(({ guarantee }) => guarantee === 'stated/at-least-ready');
  expect([...new Set(cells.map(({ verdict }) => verdict))]).toEqual(
    holds ? ['PROVED'] : expect.arrayContaining(['REFUTED']),
  );
  expect(verified(folder(), yaml).out).not.toContain('wrong');
});
