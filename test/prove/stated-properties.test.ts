/** Goal: for generated manifests, each printed remedy passes as a whole, and `prove`, `plan` and `verify` agree. */
import { read } from './manifests';
import { manifests, PARALLEL, retention, rolling, statedIn, type Variant, verified } from './stating';
import { prove } from '../../src/prove';
import { IS_THOROUGH } from '../breadth';
import { temporaryFolder } from '../cli/fake';
import { planOf } from '../plan/manifests';

const folder = temporaryFolder();

const LINES = [
  'at least 2 ready',
  'at least 1 ready',
  'at least 3 ready during update',
  'at least 2 ready during update, drain',
  'at least 2 ready during scale-down, drain',
  'keeps volumes',
  'updates in order',
  'updates at most 1',
  'scales down in order',
  'starts in order',
  'starts from nothing',
];

const CHOICES: readonly (readonly Variant[])[] = [
  [1, 2, 3, 3, 4].map((replicas) => ({ replicas })),
  [{}, PARALLEL, { ...PARALLEL, guard: true }, { ...PARALLEL, votes: true }],
  [0, 1, 1, 2].map((budget) => ({ budget })),
  [{}, {}, {}, rolling({ partition: 1 }), { updateStrategy: { type: 'OnDelete' } }],
  [{}, {}, {}, retention({ whenScaled: 'Delete' }), retention({ whenDeleted: 'Delete' })],
  [{}, {}, {}, { range: [2, 4] }, { range: [3, 4], keda: true, replicas: undefined }],
];

function caseOf(seed: number): { line: string; variant: Variant; kubernetes: string } {
  let state = seed * 7919;
  const pick = <T>(all: readonly T[]): T => all[((state = (state * 48271) % 0x7fffffff) >> 8) % all.length];
  return {
    line: pick(LINES),
    variant: Object.assign({}, ...CHOICES.map(pick)),
    kubernetes: pick(['1.34', '1.34', '1.37', '1.38']),
  };
}

/** What a reader does for each printed step. */
const STEPS: readonly (readonly [RegExp, (variant: any, value: string) => Variant])[] = [
  [/PodDisruptionBudget (?:with|to) maxUnavailable: 1/, () => ({ budget: 1 })],
  [/write replicas: (\d+)/, (_, count) => ({ replicas: Number(count) })],
  [/minReplica(?:s|Count): (\d+)/, ({ range }, count) => ({ range: [Number(count), range[1]] })],
  [/add guards/, () => ({ guard: true })],
  [/RollingUpdate, without maxUnavailable/, () => rolling({})],
  [/write partition: (\d+)/, (_, partition) => rolling({ partition: Number(partition) })],
  [/write when\w+: Retain/, () => retention({})],
  [/podManagementPolicy: (\w+)/, (_, podManagementPolicy) => ({ podManagementPolicy })],
];

const following = (advice: string, variant: Variant): Variant =>
  STEPS.reduce(
    (done, [words, step]) => (words.test(advice) ? { ...done, ...step(done, words.exec(advice)![1]) } : done),
    variant,
  );

const CASES = [
  ...Array.from({ length: IS_THOROUGH ? 150 : 12 }, (_, index) => caseOf(index + 1)),
  // Its remedy is to state less.
  { line: 'at least 2 ready', variant: { ...PARALLEL, guard: true }, kubernetes: '1.38' },
];
const seen = { remedies: 0, proofs: 0 };

test.each(CASES)('%j', ({ line, variant, kubernetes }) => {
  const yaml = manifests(line, variant);
  const [{ cells, summary }] = prove(read(yaml), { kubernetes }).sets;
  const isProved = summary!.statements.some(({ topic, status }) => topic === 'stated' && status === 'proved');
  seen.proofs += Number(isProved);
  expect({
    plan: statedIn(manifests('', variant), yaml, kubernetes).map(({ fails }) => !fails),
    verify: verified(folder(), yaml, { kubernetes }).out.includes('verified PROVED stated/'),
  }).toEqual({ plan: [isProved], verify: isProved });

  const advice = cells.find(({ guarantee, diagnostic }) => guarantee.startsWith('stated/') && diagnostic)?.diagnostic!
    .advice;
  if (!advice?.endsWith('With that, it is proved')) return;
  seen.remedies++;
  const changed = manifests(/state "(.*)"/.exec(advice)?.[1] ?? line, following(advice, variant));
  expect({
    advice,
    prove: prove(read(changed), { kubernetes }).exitCode,
    plan: planOf(yaml, changed, { kubernetes }).exitCode,
  }).toEqual({ advice, prove: 0, plan: 0 });
});

test('the cases have proofs and remedies', () => {
  expect(Math.min(seen.proofs, seen.remedies)).toBeGreaterThan(0);
});
