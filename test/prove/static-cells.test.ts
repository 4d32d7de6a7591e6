import { SOUND, manifestsIn } from './rules/sound';
import { kubernetesOf } from '../../src/environment/kubernetes';
import type { RunQuery } from '../../src/prove/question';
import { staticCells } from '../../src/prove/verdict/static-cells';
import { subjectOf } from '../../src/subject';

const pod = (name: string) => `---\napiVersion: v1\nkind: Pod\nmetadata: {name: ${name}, namespace: shop}\n`;

/** The results for the set if these rules are requested. */
function resultsFor(text: string, guarantees: readonly string[]) {
  const manifests = manifestsIn(text);
  const subject = subjectOf(manifests.statefulSets[0], kubernetesOf({}), manifests);
  return staticCells(subject, ({ check }) => check(subject, manifests), { guarantees } as RunQuery);
}

test('a guarantee has a cell with its first finding, and its other findings are diagnostics', () => {
  const { cells, diagnostics } = resultsFor(SOUND + pod('db-1') + pod('db-2'), ['identity/undisturbed']);
  expect(
    cells.map(({ guarantee, verdict, severity, diagnostic }) => [guarantee, verdict, severity, diagnostic?.message]),
  ).toEqual([['identity/undisturbed', 'REFUTED', 'error', 'Pod db-1 has the name of a pod of StatefulSet db']]);
  expect(diagnostics.map(({ message }) => message)).toEqual(['Pod db-2 has the name of a pod of StatefulSet db']);
});

test('hygiene rules have diagnostics but no cell, and only if they are requested', () => {
  const untagged = SOUND.replace('db:17.2', 'db');
  expect(resultsFor(untagged, ['hygiene/image-tag'])).toMatchObject({
    cells: [],
    diagnostics: [{ rule: 'hygiene/image-tag' }],
  });
  expect(resultsFor(untagged, ['hygiene/resources'])).toEqual({ cells: [], diagnostics: [], isShortened: false });
});
