/** Goal: each answer that counting gives about a stated guarantee is the answer of the whole search. */
import { admittedBy, APART, budgetOf, subjectIn, web } from './manifests';
import { type Stated, statedText } from '../../src/manifest/stated';
import { monitorsFor } from '../../src/prove/question/guarantees';
import { problemOf } from '../../src/prove/question/scenarios';
import { check } from '../../src/prove/search';
import { trialsOf } from '../../src/prove/stated';
import { type Subject, subjectOf } from '../../src/subject';
import { ORDER_GUARD_LABEL } from '../../src/manifest/guards/names';
import { sampled } from '../breadth';

const PARALLEL = 'podManagementPolicy: Parallel';
const YOUNG = 'minReadySeconds: 10';
const rolling = (fields: string): string => `updateStrategy: {rollingUpdate: {${fields}}}`;

type Row = readonly [replicas: number, spec: readonly string[], budget: string, kubernetes: string, more?: string];

function subjectFor([replicas, spec, budget, kubernetes, more = '']: Row): Subject {
  const annotations = `cdk8s-stateful/readiness: ${/majority|ordinal-0|peers-of-last-run/.exec(more)?.[0] ?? 'self'}`;
  const service = 'clusterIP: None, publishNotReadyAddresses: true';
  const text =
    web(spec.join('\n  '), { replicas, annotations, service, pod: more.includes('apart') ? APART : '' }).replace(
      'name: web, ',
      `$&labels: {${more.includes('guard') ? `${ORDER_GUARD_LABEL}: 'true'` : ''}}, `,
    ) + (budget && budgetOf(budget));
  const { manifest, cluster, kubernetes: version } = subjectIn(text, { kubernetes });
  return subjectOf(manifest, version, admittedBy(text, { kubernetes }), { ...cluster, hasGuardPolicies: true });
}

const ONE = 'maxUnavailable: 1';

const ROWS: readonly Row[] = [
  [3, [], ONE, '1.34'],
  [3, [PARALLEL, YOUNG], ONE, '1.34', 'guard apart peers-of-last-run'],
  [4, [PARALLEL], ONE, '1.34'],
  [3, [PARALLEL], ONE, '1.38', 'guard'],
  [4, [], 'minAvailable: 2', '1.28'],
  [4, [rolling('maxUnavailable: 2')], 'maxUnavailable: 25%', '1.37'],
  [4, [PARALLEL], 'minAvailable: 50%', '1.37'],
  [4, [PARALLEL, rolling('partition: 2')], ONE, '1.38'],
  [4, [PARALLEL, rolling('maxUnavailable: 50%')], ONE, '1.38'],
  [4, [PARALLEL, rolling('partition: 3')], '', '1.34'],
  [3, [PARALLEL, YOUNG], ONE, '1.37', 'guard'],
  [3, [PARALLEL, YOUNG], ONE, '1.33', 'guard'],
  [3, [YOUNG], ONE, '1.33', 'ordinal-0'],
  [4, [PARALLEL, YOUNG], ONE, '1.34'],
  [5, [PARALLEL], ONE, '1.34', 'majority'],
  [4, [PARALLEL], ONE, '1.34', 'guard majority'],
  [3, [PARALLEL, 'updateStrategy: {type: RollingUpdate}'], 'maxUnavailable: 0', '1.34'],
  [3, ['updateStrategy: {type: Recreate}'], ONE, '1.38'],
];

test.each(sampled(4, ROWS).map((row) => [row] as const))(
  'counting agrees with the search for %j',
  (row) => {
    const set = subjectFor(row);
    const numbers = Array.from({ length: set.replicas }, (_, index) => index + 1);
    const lines: Stated[] = [
      { id: 'stated/keeps-volumes' },
      { id: 'stated/updates-in-order' },
      ...numbers.map((pods): Stated => ({ id: 'stated/updates-at-most', pods })),
      ...numbers.map((pods): Stated => ({
        id: 'stated/at-least-ready',
        pods,
        during: ['update', 'scale-down', 'drain'],
      })),
    ];
    const answers = lines.flatMap((stated) =>
      trialsOf(stated, set, 1).flatMap(({ counted, ...trial }) => {
        if (counted === undefined) return [];
        const limits = { maxStates: 3_000_000, reduces: false };
        const { violations, exploration } = check(problemOf(set, trial, 1), monitorsFor([stated.id]), limits);
        const holds = violations.size > 0 ? false : exploration.frontier === 0 || 'not known';
        return [{ trial: `${statedText(stated)}, when ${trial.title}`, counted: counted.holds, holds }];
      }),
    );
    expect(answers.filter(({ counted, holds }) => counted !== holds)).toEqual([]);
    expect(new Set(answers.map(({ counted }) => counted))).toEqual(new Set([true, false]));
  },
  600_000,
);
