import { IDS, MANY, key, problemIn, subject } from './shapes';
import { layoutOf } from '../../src/cluster/layout';
import { ANYWHERE, BINDS_WITH_POD } from '../../src/cluster/placement';
import { MIN_AVAILABLE, NAMES_NEVER, type Problem } from '../../src/cluster/problem';
import { monitorsFor } from '../../src/prove/question/guarantees';
import { UNREAD_FIELDS, shapeOf } from '../../src/prove/question/shape';
import { check } from '../../src/prove/search';
import { outcomeText } from '../../src/prove/search/outcome';

/** Goal: questions of one shape have the same answer, state by state. */

/** Other values for fields that a problem may not read. */
const OTHERS: readonly Partial<Problem>[] = [
  { names: NAMES_NEVER },
  { peers: 7, voters: 1 },
  { budget: MIN_AVAILABLE, budgetAmount: 2, evictsUnhealthy: true },
  { budgetAmount: 3, evictsUnhealthy: true },
  { waitsForOwnWrites: true, collectorChecksVersion: false },
  {
    placement: {
      ...ANYWHERE,
      zones: [0, 1],
      room: [1, 1],
      eligible: 3,
      apart: 1,
      binding: BINDS_WITH_POD,
      places: [1, 2],
      singleNode: true,
    },
  },
  { parallel: true, noGracePeriod: true },
  { replacesUnavailableFirst: true, completesEveryUpdate: true },
];

const PROBLEMS: readonly (readonly [string, Problem])[] = [
  ...[
    'placement',
    'bootstrap',
    'roll-image',
    'drain-each-node',
    'stale-caches',
    'claim-deleted',
    'delete-and-recreate',
  ].map((name): [string, Problem] => [name, problemIn(subject(), name)]),
  [
    'bootstrap with a majority',
    problemIn(subject('', { annotations: 'cdk8s-stateful/readiness: majority', replicas: 3 }), 'bootstrap'),
  ],
  [
    'whenScaled: Delete',
    problemIn(subject('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'), 'rescale-during-termination'),
  ],
];

describe('unread fields', () => {
  test.each(PROBLEMS)('%s: other values in unread fields give the same outcome', (_, problem) => {
    const ids = IDS.filter((id) => id !== 'availability/quorum');
    const whole = outcomeText(check(problem, monitorsFor(ids), { maxStates: MANY }));
    expect(outcomeText(check(shapeOf(problem, ids, MANY).problem, monitorsFor(ids), { maxStates: MANY }))).toBe(whole);
    for (const other of OTHERS) {
      const changed = { ...problem, ...other };
      if (key(changed, ids) !== key(problem, ids)) continue;
      expect(layoutOf(changed)).toEqual(layoutOf(problem));
      expect(outcomeText(check(changed, monitorsFor(ids), { maxStates: MANY }))).toBe(whole);
    }
  });

  test('each entry of UNREAD_FIELDS is used by a test above', () => {
    const used = UNREAD_FIELDS.filter((unread) =>
      PROBLEMS.some(
        ([, problem]) =>
          unread.in(problem, []) &&
          OTHERS.some((other) => {
            const fields = Object.keys(unread.canonical) as (keyof Problem)[];
            return fields.every((field) => field in other) && key({ ...problem, ...other }, []) === key(problem, []);
          }),
      ),
    );
    expect(used.map(({ why }) => why)).toEqual(UNREAD_FIELDS.map(({ why }) => why));
  });
});
