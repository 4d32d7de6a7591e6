/** Goal: a running database survives an update of this library, from every release. */
import { basename } from 'node:path';
import { loadAll } from 'js-yaml';
import { ENGINES } from '.';
import { RELEASES, samplesOf } from './shared/releases';
import { planOf } from '../plan/manifests';
import { frozenText } from '../released/frozen';

const CASES = ENGINES.flatMap((engine) =>
  RELEASES.flatMap((release) => samplesOf(engine, release)).map((sample) => ({
    ...sample,
    name: `${engine.name}, ${basename(sample.file)}`,
  })),
);

const keysOf = (objects: any[]): string[] =>
  objects
    .filter(({ kind }) => kind === 'ConfigMap')
    .flatMap(({ metadata, data = {} }) => Object.keys(data).map((key) => `${metadata.name}/${key}`));

test.each(CASES)('$name', ({ file, synthesize }) => {
  const [old, present] = [frozenText(file), synthesize()];
  const plan = planOf(old, present);
  expect(plan.sets.flatMap(({ consequences }) => consequences).filter(({ fails }) => fails)).toEqual([]);
  expect(plan).toMatchObject({
    accepted: true,
    sets: [{ end: 'settled', claims: { created: [], deleted: [], left: [] } }],
  });
  // Until the rollout has replaced them, old pods read their files from the new ConfigMaps.
  expect(keysOf(loadAll(present))).toEqual(expect.arrayContaining(keysOf(loadAll(old))));
});
