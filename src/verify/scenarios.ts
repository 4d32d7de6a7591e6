import type { Claim, SetFields } from './certificate';
import { MAX_SLOTS } from '../cluster/fields';
import {
  CASCADE_BACKGROUND,
  CASCADE_FOREGROUND,
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_ALL_PODS,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_ANY_POD,
  EDIT_DELETE_LOST_NODE,
  EDIT_DELETE_POD,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  EDIT_FORCE_DELETE_ANY_POD,
  EDIT_LOSE_ANY_NODE,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_TAINT_LOST_NODE,
  EDIT_TEMPLATE,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  type Edit,
  type EditKind,
  type Problem,
} from '../cluster/problem';

/** A problem without edits, as far as the checker derives it from the fields of the manifest. */
export type Undisturbed = Omit<
  Problem,
  'readiness' | 'names' | 'placement' | 'budget' | 'budgetAmount' | 'evictsUnhealthy'
>;

type Verdict = Claim['verdict'];

/**
 * The scenarios, written independently of the prover from docs/reference/command-line.md, to detect a prover that
 * leaves out events of a scenario.
 */
export interface Scenario {
  /** The numbers of replicas that may be explored for a set: its own, or fewer if these are enough. */
  readonly replicas?: (replicas: number, faults: number) => readonly number[];
  /** The possible differences from the problem without edits. */
  readonly differs: (undisturbed: Undisturbed, set: SetFields, verdict: Verdict) => readonly Partial<Problem>[];
}

const edit = (kind: EditKind, argument = 0): Edit => ({ kind, argument });
const repeated = (kind: EditKind, times: number): Edit[] => Array.from({ length: times }, () => edit(kind));
const edits = (...all: Edit[]): Partial<Problem>[] => [{ edits: all }];
const templates = (count: number, broken: number, ...all: Edit[]): Partial<Problem>[] => [
  { templates: count, brokenTemplates: broken, edits: all },
];
const atMost =
  (count: number) =>
  (replicas: number): number[] => [Math.min(replicas, count)];
const orAtMost =
  (...counts: readonly number[]) =>
  (replicas: number): number[] => [replicas, ...counts.map((count) => Math.min(replicas, count))];
const PAIR = 2;
const TRIO = 3;
const FIVE = 5;
const MOST_DRAINS = 3;
const MOST_SCALED = 2;

/** The numbers of replicas after a scale-down: two fewer, but at least a majority of those that vote. */
const fewer = ({ replicas, voters }: Undisturbed): number[] => [
  Math.max(0, replicas - 2),
  Math.max(Math.floor(Math.min(voters || replicas, replicas) / 2) + 1, replicas - 2),
];

const lost = (kind: EditKind): Scenario => ({
  replicas: atMost(PAIR),
  differs: () => [{ nodes: true, nodeFaults: true, faults: 0, edits: [edit(EDIT_LOSE_ANY_NODE), edit(kind)] }],
});
const deleted = (cascade: number): Scenario => ({
  replicas: orAtMost(TRIO),
  differs: () => [{ settled: false, edits: [edit(EDIT_DELETE_SET, cascade)] }],
});

/** Anything may happen at any time, starting from nothing. */
const FREE: Partial<Problem> = {
  partition: 0,
  freeEdits: true,
  faults: -1,
  settled: false,
  everyStart: true,
  workQueue: false,
};
const ANY_NUMBER = 2 * MAX_SLOTS;

/**
 * A window of two ordinals is enough for any number of replicas (docs/explanation/how-the-search-works.md). A proof
 * leaves out guards that only prevent actions; a refutation must hold with them.
 */
function twoOrdinals(
  { maxUnavailableIsPercent, onDelete, recreates }: Omit<Undisturbed, 'replicas'>,
  verdict: Verdict,
): Partial<Problem>[] {
  const order = {
    ...FREE,
    claims: 0,
    whenScaledDelete: false,
    whenDeletedDelete: false,
    templates: PAIR + 2,
    leftovers: false,
  };
  const budget = maxUnavailableIsPercent ? { maxUnavailable: ANY_NUMBER, maxUnavailableIsPercent: false } : {};
  // If one of two stays ready, one is taken at a time, which leaves a majority of three or more. Under OnDelete there
  // is no rollout to complete, and no budget for one.
  if (verdict === 'PROVED') {
    return [
      {
        ...order,
        peers: 1,
        ...(onDelete || recreates ? {} : { freeCompletion: true, noRollingUpdateBlock: false, ...budget }),
      },
    ];
  }
  const end = { ...FREE, everyStart: false, settled: true, leftovers: false };
  return [order, end, { ...end, settled: false, freeEdits: false }, { ...end, templates: 2, brokenTemplates: 0b10 }];
}

/** A refutation starts from a set at rest. */
const oneOrdinal = (verdict: Verdict): Partial<Problem>[] => [
  { ...FREE, ...(verdict === 'PROVED' ? { nodes: true, nodeFaults: true } : { settled: true, everyStart: false }) },
];

export const SCENARIOS: ReadonlyMap<string, Scenario> = new Map<string, Scenario>([
  [
    'placement',
    {
      replicas: orAtMost(FIVE),
      differs: ({ faults }) => [{ nodes: true, onlyPlacing: true, settled: false, faults: Math.max(1, faults) }],
    },
  ],
  ['bootstrap', { replicas: orAtMost(TRIO, FIVE), differs: () => [{ settled: false }] }],
  ['restart-all', { replicas: orAtMost(TRIO, FIVE), differs: () => edits(edit(EDIT_DELETE_ALL_PODS)) }],
  ['pod-deleted', { differs: () => edits(edit(EDIT_DELETE_ANY_POD)) }],
  [
    'scale-up',
    {
      differs: ({ replicas }) => [
        { slots: replicas + 2, edits: [edit(EDIT_REPLICAS, replicas + 2)] },
        // The second problem asks whether all of them find a node and a volume.
        { slots: replicas + 2, replicas: replicas + 2, nodes: true, onlyPlacing: true, settled: false, faults: 0 },
      ],
    },
  ],
  ['scale-down', { differs: (set) => fewer(set).flatMap((to) => edits(edit(EDIT_REPLICAS, to))) }],
  [
    'rescale-during-termination',
    { differs: ({ replicas }) => edits(edit(EDIT_REPLICAS, replicas - 1), edit(EDIT_REPLICAS, replicas)) },
  ],
  ['roll-image', { differs: () => templates(2, 0, edit(EDIT_TEMPLATE, 1)) }],
  ['bad-roll-then-fix', { differs: () => templates(3, 0b010, edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 2)) }],
  ['roll-young', { differs: () => templates(2, 0, edit(EDIT_TEMPLATE, 1)).map((roll) => ({ ...roll, young: true })) }],
  [
    'rollback',
    {
      // Each of the two changes and each fault takes at most one member away, and the others are a majority.
      replicas: (replicas, faults) => orAtMost(FIVE, 2 * (2 + faults) + 1)(replicas),
      differs: () => templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 0)),
    },
  ],
  [
    'canary',
    {
      differs: ({ replicas }) =>
        templates(
          2,
          0,
          edit(EDIT_PARTITION, replicas),
          edit(EDIT_TEMPLATE, 1),
          edit(EDIT_PARTITION, replicas - 1),
          edit(EDIT_PARTITION, 0),
        ),
    },
  ],
  [
    'on-delete',
    {
      differs: ({ replicas, onDelete }) =>
        templates(
          2,
          0,
          ...(onDelete ? [] : [edit(EDIT_ON_DELETE, 1)]),
          edit(EDIT_TEMPLATE, 1),
          edit(EDIT_DELETE_POD, replicas - 1),
          ...(replicas > 1 ? [edit(EDIT_DELETE_POD, 0)] : []),
        ),
    },
  ],
  [
    'node-lost',
    {
      replicas: orAtMost(TRIO),
      differs: ({ faults }) => [
        { nodes: true, nodeFaults: true, faults: Math.max(0, faults - 1), edits: [edit(EDIT_LOSE_ANY_NODE)] },
      ],
    },
  ],
  [
    'drain-each-node',
    {
      replicas: orAtMost(TRIO, FIVE),
      differs: () =>
        Array.from({ length: MOST_DRAINS }, (_, more) => ({
          nodes: true,
          faults: 0,
          edits: repeated(EDIT_DRAIN_ANY_NODE, more + 1),
        })),
    },
  ],
  ['force-deletion', lost(EDIT_FORCE_DELETE_ANY_POD)],
  ['node-deleted', lost(EDIT_DELETE_LOST_NODE)],
  ['node-out-of-service', lost(EDIT_TAINT_LOST_NODE)],
  ['delete', deleted(CASCADE_BACKGROUND)],
  ['delete-foreground', deleted(CASCADE_FOREGROUND)],
  [
    'delete-and-recreate',
    {
      replicas: orAtMost(TRIO),
      differs: () => edits(edit(EDIT_DELETE_SET, CASCADE_BACKGROUND), edit(EDIT_CREATE_SET)),
    },
  ],
  ['orphan-and-readopt', { differs: () => edits(edit(EDIT_DELETE_SET, CASCADE_ORPHAN), edit(EDIT_CREATE_SET)) }],
  [
    'claim-deleted',
    {
      replicas: orAtMost(FIVE),
      differs: () => [{ workQueue: true, edits: [edit(EDIT_DELETE_ANY_CLAIM), edit(EDIT_DELETE_ANY_POD)] }],
    },
  ],
  [
    'retention-changes',
    {
      differs: (set) =>
        fewer(set).flatMap((to) =>
          edits(
            edit(EDIT_REPLICAS, to),
            set.whenScaledDelete ? edit(EDIT_WHEN_SCALED, 0) : edit(EDIT_WHEN_DELETED, set.whenDeletedDelete ? 0 : 1),
          ),
        ),
    },
  ],
  [
    'autoscale',
    {
      differs: ({ replicas }, { minReplicas, maxReplicas }) => {
        if (minReplicas === null || maxReplicas === null) return [];
        const most = Math.max(minReplicas, Math.min(maxReplicas, minReplicas + MOST_SCALED));
        return [{ slots: Math.max(replicas, most), autoscalesFrom: minReplicas, autoscalesTo: most }];
      },
    },
  ],
  [
    'stale-caches',
    {
      replicas: (replicas) => [Math.min(replicas, PAIR), 1],
      differs: ({ replicas }) => [
        {
          ...templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, 0))[0],
          settled: false,
          staleCaches: true,
          claims: 0,
          whenScaledDelete: false,
          whenDeletedDelete: false,
          workQueue: false,
        },
        // A single replica is also explored with its claim, and is added again.
        ...(replicas > 1
          ? []
          : [
              {
                ...templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, 0), edit(EDIT_REPLICAS, 1))[0],
                settled: false,
                staleCaches: true,
                staleClaims: true,
                workQueue: false,
              },
            ]),
      ],
    },
  ],
  [
    'every replica count',
    {
      replicas: () => [1, PAIR],
      differs: ({ replicas, ...base }, _, verdict) =>
        replicas === 1 ? oneOrdinal(verdict) : twoOrdinals(base, verdict),
    },
  ],
]);
