import { ordinarySets } from '../../projenrc/ordinary-sets';
import { digestOf, unpacked } from '../../src/cache/known';
import { RESULTS } from '../../src/cache/known-results';
import { readProvable } from '../../src/library/charts';
import { proveWithAnswers } from '../../src/prove';
import { certificateOf } from '../../src/prove/certificate';
import type { Explorer } from '../../src/prove/question/explorer';
import { shapeText } from '../../src/prove/question/shape';
import { outcomeIn } from '../../src/prove/search/outcome';
import { verify } from '../../src/verify';
import { sampled } from '../breadth';
import { sha256 } from '../verify/certify';

/**
 * Goal: the verdicts that come from the results in the package are right, even if the search that made them is wrong.
 * Method: ordinary sets are proved from these results alone, and `verify` checks a certificate of the answers.
 */
const KNOWN = unpacked(RESULTS);

function known(key: string): string {
  const text = KNOWN.get(digestOf(key));
  if (text === undefined) throw new Error(`the package has no result of ${key}: run \`npm run generate -- known\``);
  return text;
}

const explorer: Explorer = { recall: known, explore: (shape) => outcomeIn(known(shapeText(shape))) };

test('`verify` confirms the answers about ordinary sets', () => {
  const checked = new Set<string>();
  const isNew = (key: string): boolean => !checked.has(key) && Boolean(checked.add(key));
  for (const { objects, kubernetes } of sampled(1, ordinarySets())) {
    const written = objects();
    if (written === undefined) continue;
    const { input } = readProvable(written);
    const { report, answers: all } = proveWithAnswers(input, { kubernetes, explorer });
    // Most sets share most answers.
    const answers = all.filter(({ answer: { problem, guarantee, verdict } }) =>
      isNew(JSON.stringify([problem, guarantee, verdict])),
    );
    const { claims } = verify(
      certificateOf({ report, answers, manifests: input.manifests, faults: 1 }, sha256),
      sha256,
    );
    expect(claims.filter(({ found }) => found !== 'verified')).toEqual([]);
  }
  expect(checked.size).toBeGreaterThan(100);
}, 1_800_000);
