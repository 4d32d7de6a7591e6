/**
 * Measures `prove` of one StatefulSet by its replicas and placement, without a cache. The exit code is 1 if an ordinary
 * set, a set with stated guarantees or an engine misses the goal.
 *
 *   npm run bench -- sizes [ordinary] [stated] [engines] [others]
 */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { type Cost, costOf, withPackage } from './cost';
import { grouped, table } from './table';
import { constructVariants } from '../projenrc/construct-variants';
import { EXIT } from '../src/manifest/exit-code';
import { APART, budgetOf, spreadBy, web } from '../test/prove/manifests';
import { manifests as stated, type Variant } from '../test/prove/stating';

/** The goal: in times the processor time of `node -e 0`, and in megabytes. */
const MOST_STARTS = 30;
const MOST_MEGABYTES = 300;

interface Group {
  readonly counts: readonly number[];
  readonly sets: readonly (readonly [title: string, manifests: (replicas: number) => string])[];
  readonly hasGoal: boolean;
}

const PARALLEL = 'podManagementPolicy: Parallel';
const PLACEMENTS = { 'anywhere': '', 'one on a node': APART, 'spread over zones': spreadBy() };
const service = 'clusterIP: None, publishNotReadyAddresses: true';

function withZones(engine: string, replicas: number): string {
  const variant = constructVariants().find(({ title }) => title === `${engine}, zones, ${replicas}`)!;
  return variant
    .objects()!
    .map((object) => JSON.stringify(object))
    .join('\n---\n');
}

function stating(replicas: number, variant: Variant): string {
  const lines = `at least ${replicas - 1} ready\nkeeps volumes\nupdates in order`;
  return stated(lines, { replicas, minReadySeconds: 10, ...variant });
}

const GROUPS: { readonly [name: string]: Group } = {
  ordinary: {
    counts: [3, 7, 12, 30, 100, 1000],
    sets: ['OrderedReady', 'Parallel'].flatMap((policy) =>
      Object.entries(PLACEMENTS).map(
        ([where, pod]) =>
          [
            `${policy}, ${where}`,
            (replicas: number) => web(`podManagementPolicy: ${policy}`, { replicas, pod }) + budgetOf(),
          ] as const,
      ),
    ),
    hasGoal: true,
  },
  stated: {
    counts: [3, 5, 9, 15, 250],
    sets: [
      ['OrderedReady', (replicas) => stating(replicas, {})],
      [
        'Parallel, with the order guard',
        (replicas) => stating(replicas, { podManagementPolicy: 'Parallel', guard: true }),
      ],
    ],
    hasGoal: true,
  },
  engines: {
    counts: [3, 6, 9],
    sets: ['postgresql with failover', 'kafka', 'cassandra', 'opensearch', 'elasticsearch'].map((engine) => [
      engine,
      (replicas) => withZones(engine, replicas),
    ]),
    hasGoal: true,
  },
  others: {
    counts: [30, 1000],
    sets: [
      [
        'each waits for its predecessor, in zones',
        (replicas) =>
          web(PARALLEL, { replicas, service, pod: spreadBy(), annotations: 'cdk8s-stateful/readiness: predecessor' }),
      ],
      [
        'members in zones, without a budget',
        (replicas) =>
          web(PARALLEL, { replicas, service, pod: spreadBy(), annotations: 'cdk8s-stateful/readiness: majority' }),
      ],
    ],
    hasGoal: false,
  },
};

withPackage((folder, program) => {
  const start = Array.from({ length: 5 }, () => costOf(folder, '-e', '0').seconds).sort((a, b) => a - b)[2];
  const meetsGoal = ({ exitCode, seconds, megabytes }: Cost): boolean =>
    exitCode === EXIT.passed && seconds <= MOST_STARTS * start && megabytes < MOST_MEGABYTES;
  const measure = (manifests: string, hasGoal: boolean): string => {
    const file = join(folder, 'manifests.yaml');
    writeFileSync(file, manifests);
    const cost = costOf(folder, program, 'prove', file);
    if (hasGoal && !meetsGoal(cost)) process.exitCode = 1;
    const time = hasGoal ? `${(cost.seconds / start).toFixed(0)}x` : `${cost.seconds.toFixed(0)} s`;
    return `${time}, ${cost.megabytes.toFixed(0)} MB${cost.exitCode === EXIT.passed ? '' : `, exit ${cost.exitCode}`}`;
  };
  console.log(`node -e 0: ${start.toFixed(3)} s`);
  const wanted = process.argv.slice(2);
  for (const [name, { counts, sets, hasGoal }] of Object.entries(GROUPS)) {
    if (wanted.length > 0 && !wanted.includes(name)) continue;
    const rows = sets.map(([title, manifests]) => [
      title,
      ...counts.map((count) => measure(manifests(count), hasGoal)),
    ]);
    console.log(`\n${table([[name, ...counts.map(grouped)], ...rows])}`);
  }
});
