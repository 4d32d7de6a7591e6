/** Goal: the count of the pods in a node or zone agrees with a list of all placements that a scheduler can reach. */
import { read } from './manifests';
import { apart, constraint, HOSTNAME, sample, ZONE } from './outage-manifests';
import { admitted } from '../../src/admission/admitted';
import { kubernetesOf } from '../../src/environment/kubernetes';
import { directAnswer } from '../../src/prove/stated';
import { subjectOf } from '../../src/subject';

interface Rules {
  readonly zones: string;
  readonly replicas: number;
  readonly apartBy?: string;
  readonly spreads: readonly { key: string; maxSkew: number; minDomains?: number }[];
}

/** The pods by the value of a label, from the pods on each node. */
function countsBy(key: string, zones: string, pods: readonly number[]): Map<string, number> {
  const counts = new Map<string, number>();
  pods.forEach((count, node) => {
    const value = key === ZONE ? zones[node] : String(node);
    counts.set(value, (counts.get(value) ?? 0) + count);
  });
  return counts;
}

function admits({ zones, apartBy, spreads }: Rules, pods: readonly number[], node: number): boolean {
  const here = (key: string): number => countsBy(key, zones, pods).get(key === ZONE ? zones[node] : String(node))!;
  if (apartBy !== undefined && here(apartBy) > 0) return false;
  return spreads.every(({ key, maxSkew, minDomains = 1 }) => {
    const counts = [...countsBy(key, zones, pods).values()];
    return here(key) + 1 - (counts.length < minDomains ? 0 : Math.min(...counts)) <= maxSkew;
  });
}

/** All complete placements, where pods are placed and removed in any order. */
function placements(rules: Rules): number[][] {
  const seen = new Map([['', [...rules.zones].map(() => 0)]]);
  const total = (pods: number[]): number => pods.reduce((sum, each) => sum + each, 0);
  for (const pods of seen.values()) {
    pods.forEach((count, node) => {
      const isAdded = total(pods) < rules.replicas && admits(rules, pods, node);
      for (const step of [...(isAdded ? [1] : []), ...(count > 0 ? [-1] : [])]) {
        const next = pods.map((each, at) => (at === node ? each + step : each));
        if (!seen.has(next.join())) seen.set(next.join(), next);
      }
    });
  }
  return [...seen.values()].filter((pods) => total(pods) === rules.replicas);
}

const SPREADS: Rules['spreads'][] = [
  [],
  ...[ZONE, HOSTNAME].flatMap((key) => [
    [{ key, maxSkew: 1 }],
    [{ key, maxSkew: 2 }],
    [{ key, maxSkew: 2, minDomains: 3 }],
  ]),
  [ZONE, HOSTNAME].map((key) => ({ key, maxSkew: 1 })),
];

test.each(['ab', 'aab', 'abc', 'aabb', 'aaabc', 'aabbcc'])('nodes in the zones %s', (zones) => {
  const kubernetes = kubernetesOf({});
  const verdicts: string[] = [];
  for (const replicas of [2, 3, 4, 5, 7]) {
    for (const apartBy of [undefined, HOSTNAME, ZONE]) {
      for (const spreads of SPREADS) {
        const all = placements({ zones, replicas, apartBy, spreads });
        if (all.length === 0) continue;
        const topologySpreadConstraints = spreads.map(({ key, ...more }) => constraint(key, more));
        const pod = { ...(apartBy && apart(apartBy)), topologySpreadConstraints };
        const { manifests } = admitted(read(sample('', { replicas, zones, pod })).manifests, kubernetes);
        const subject = subjectOf(manifests.statefulSets[0], kubernetes, manifests);
        for (const [place, key] of [
          ['node', HOSTNAME],
          ['zone', ZONE],
        ] as const) {
          const left = replicas - Math.max(...all.flatMap((pods) => [...countsBy(key, zones, pods).values()]));
          for (const pods of [left, left + 1].filter(Boolean)) {
            const stated = { id: 'stated/ready-after-loss', pods, outage: place } as const;
            const { verdict } = directAnswer({ stated, subject, manifests })!;
            const right = pods <= left ? 'holds' : 'breaks';
            const found = { replicas, apartBy, spreads, place, pods };
            expect({ ...found, verdict: verdict === 'undecided' ? right : verdict }).toEqual({
              ...found,
              verdict: right,
            });
            // One spread with a skew of 1 is what teams write.
            if (spreads.length < 2 && spreads.every(({ maxSkew }) => maxSkew === 1)) verdicts.push(verdict);
          }
        }
      }
    }
  }
  expect([...new Set(verdicts)].sort()).toEqual(['breaks', 'holds']);
});
