import { Size, Testing } from 'cdk8s';
import { constructVariants } from '../../projenrc/construct-variants';
import { resultsOf } from '../../projenrc/known-results';
import { modelDigest } from '../../projenrc/model-digest';
import { ordinarySets } from '../../projenrc/ordinary-sets';
import { StatefulDatabase } from '../../src';
import { digestOf, packed, unpacked } from '../../src/cache/known';
import { MODEL, RESULTS } from '../../src/cache/known-results';
import { readProvable } from '../../src/library/charts';
import { prove } from '../../src/prove';
import type { Explorer } from '../../src/prove/question/explorer';
import { shapeText } from '../../src/prove/question/shape';
import { outcomeIn } from '../../src/prove/search/outcome';
import { IS_THOROUGH, sampled } from '../breadth';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';

/** Goal: nobody has to believe the results that come with the package. Method: they are computed again. */
const KNOWN = unpacked(RESULTS);

test('the results are those of the present model; if not, run `npm run generate -- known`', () => {
  expect(MODEL).toBe(modelDigest());
});

test('a search of ordinary sets has the same results', () => {
  const found = resultsOf(sampled(4, ordinarySets()));
  expect(found.size).toBeGreaterThan(50);
  expect([...found].filter(([key, text]) => KNOWN.get(key) !== text)).toEqual([]);
  if (IS_THOROUGH) expect(KNOWN.size).toBe(found.size);
});

function known(key: string): string {
  const text = KNOWN.get(digestOf(key));
  if (text === undefined) throw new Error(`the package has no result of ${key}`);
  return text;
}

function expectNoSearch(objects: readonly object[]): void {
  const explorer: Explorer = { recall: known, explore: (shape) => outcomeIn(known(shapeText(shape))) };
  expect(prove(readProvable(objects).input, { explorer }).sets).not.toEqual([]);
}

test('the variants of the constructs need no search', () => {
  const sample = constructVariants().filter((_, index) => IS_THOROUGH || index % 47 === 0);
  const written = sample.map(({ objects }) => objects()).filter((objects) => objects !== undefined);
  expect(written.length).toBeGreaterThan(0.7 * sample.length);
  for (const objects of written) expectNoSearch(objects!);
}, 900_000);

test.each(ENGINES.map((engine) => [engine.name, engine] as const))(
  '%s needs no search in any of its modes',
  (_, engine) => {
    for (const { options, isOpen, replicas: only } of [
      { options: {}, isOpen: false, replicas: undefined },
      ...Object.values(engine.modes ?? {}),
    ]) {
      for (const replicas of only ? [only] : sampled(1, [5, 3, 1])) {
        const chart = Testing.chart();
        const props = { engine: engineOf(engine, options), replicas, storage: Size.gibibytes(1) };
        new StatefulDatabase(chart, 'db', { ...props, ...(isOpen ? {} : secretsOf(engine)) });
        expectNoSearch(Testing.synth(chart));
      }
    }
  },
);

test.each(
  sampled(
    2,
    [...ENGINES].sort((a, b) => Number(b.name === 'postgresql') - Number(a.name === 'postgresql')),
  ),
)('$name is decided without a search for each number of servers up to nine', (engine) => {
  const explorer: Explorer = { recall: known, explore: (shape) => outcomeIn(known(shapeText(shape))) };
  const needsOdd = engineOf(engine).needsMajority;
  const most = engine.name === 'mongodb' ? 7 : 9;
  for (let replicas = 1; replicas <= most; replicas += needsOdd ? 2 : 1) {
    const chart = Testing.chart();
    const props = { engine: engineOf(engine), replicas, storage: Size.gibibytes(1) };
    new StatefulDatabase(chart, 'db', { ...props, ...secretsOf(engine) });
    const { sets } = prove(readProvable(chart).input, { explorer });
    expect([replicas, sets[0].verdict]).toEqual([replicas, 'PROVED']);
  }
});

test('packed results can be read again', () => {
  const results = new Map([
    ['0123456789abcdef', '{"a b":1}'],
    ['76543210fedcba98', 'null'],
    ['89abcdef01234567', '{"a b":1}'],
  ]);
  expect(unpacked(packed(results))).toEqual(results);
});

/** The shape that the proof of an ordinary set begins with. */
function firstShape(): string {
  const shapes: string[] = [];
  const explorer: Explorer = {
    explore: (shape) => {
      shapes.push(shapeText(shape));
      throw new Error('one is enough');
    },
  };
  expect(() => prove(readProvable(ordinarySets()[0].objects()!).input, { explorer })).toThrow('one is enough');
  return shapes[0];
}

test.each([
  ['used in the package', MODEL, true],
  ['ignored if the package has another model', modelDigest().replace(/./g, '0'), false],
  ['ignored if the program runs from source', undefined, false],
])('the results are %s', (_, digest, isUsed) => {
  // projenrc/bundle.js writes the digest into the package.
  const defined = globalThis as { MODEL_DIGEST?: string };
  if (digest !== undefined) defined.MODEL_DIGEST = digest;
  jest.isolateModules(() => {
    const { knownOutcome } = jest.requireActual<typeof import('../../src/cache/known')>('../../src/cache/known');
    expect(knownOutcome(firstShape()) !== undefined).toBe(isUsed);
    expect(knownOutcome('another shape')).toBeUndefined();
  });
  delete defined.MODEL_DIGEST;
});
