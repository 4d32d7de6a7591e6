import { APART, read, web } from './manifests';
import { prove, replayToken } from '../../src/prove';
import { problemOf, SCENARIOS } from '../../src/prove/question/scenarios';
import { chosenSubject } from '../../src/subject/chosen';
import { sampled } from '../breadth';

/** Goal: an ordinary set is proved for any number of replicas, with few more states than three replicas need. */
const budget =
  '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}\n';
const proved = (spec: string, pod: string, replicas: number, annotations: string) =>
  prove(read(web(spec, { pod, replicas, annotations }) + budget));
const PARALLEL = 'podManagementPolicy: Parallel';

test.each(
  sampled(2, [
    ['OrderedReady, each waits for ordinal 0', '', '', 'cdk8s-stateful/readiness: ordinal-0'],
    ['Parallel, each on a node of its own', PARALLEL, APART, ''],
    ['OrderedReady', '', '', ''],
    ['Parallel', PARALLEL, '', ''],
    ['OrderedReady, each on a node of its own', '', APART, ''],
  ]),
)(
  '30 replicas get the same verdicts as 3, with at most three times as many states: %s',
  (_, spec, pod, annotations) => {
    const [few, many] = [proved(spec, pod, 3, annotations), proved(spec, pod, 30, annotations)];
    expect(few.exitCode).toBe(0);
    expect(many.exitCode).toBe(0);
    expect(many.sets[0].cells.filter(({ verdict }) => !['PROVED', 'REFUTED'].includes(verdict))).toEqual([]);
    // Both replica counts have the same verdicts.
    const guarantees = ({ sets }: typeof few) =>
      [...new Set(sets[0].cells.map(({ guarantee, verdict }) => `${guarantee} ${verdict}`))].sort();
    expect(guarantees(many)).toEqual(guarantees(few));
    expect(many.explored).toBeLessThan(3 * few.explored);
  },
);

test.each(['readiness: majority', 'quorum: majority'])(
  '30 Parallel members with %s have verdicts for all scenarios within 50,000 states each',
  (annotation) => {
    const members = web(PARALLEL, {
      replicas: 30,
      annotations: `cdk8s-stateful/${annotation}`,
      service: 'clusterIP: None, publishNotReadyAddresses: true',
    });
    const scenarios = [
      'bootstrap',
      'restart-all',
      'rollback',
      'claim-deleted',
      'node-lost',
      'drain-each-node',
      'delete',
      'delete-foreground',
      'delete-and-recreate',
    ];
    const {
      sets: [{ cells }],
    } = prove(read(members + budget), {
      guarantees: ['boot/completes', 'boot/restarts', 'rollout/converges', 'availability/quorum'],
      scenarios,
    });
    expect(cells.filter(({ verdict }) => !['PROVED', 'REFUTED'].includes(verdict))).toEqual([]);
    expect(cells).toContainEqual(
      expect.objectContaining({ guarantee: 'availability/quorum', scenario: 'rollback', verdict: 'PROVED' }),
    );
    for (const { exploration } of cells) expect(exploration!.states).toBeLessThan(50_000);
  },
);

describe('members that wait for the peers of their last run', () => {
  const PUBLISHED = 'clusterIP: None, publishNotReadyAddresses: true';
  const peers = (replicas: number, spec = PARALLEL, service = PUBLISHED) =>
    read(web(spec, { replicas, service, annotations: 'cdk8s-stateful/readiness: peers-of-last-run' }) + budget);

  test.each(
    sampled(3, [
      'node-lost',
      'drain-each-node',
      'rollback',
      'bootstrap',
      'restart-all',
      'delete',
      'delete-and-recreate',
    ]),
  )('nine get the verdicts of the search of all four: %s', (scenario) => {
    const [four, nine] = [4, 9].map((replicas) => {
      const { cells } = prove(peers(replicas), { scenarios: [scenario] }).sets[0];
      // Nine have more standbys to spare.
      const own = cells.filter((cell) => cell.scenario === scenario && cell.guarantee !== 'availability/standby');
      return [...new Set(own.map(({ guarantee, verdict }) => `${guarantee} ${verdict}`))].sort();
    });
    expect(four).not.toEqual([]);
    expect(nine).toEqual(four);
  });

  test.each([
    [3, PARALLEL, PUBLISHED],
    [9, '', PUBLISHED],
    [9, PARALLEL, 'clusterIP: None'],
  ])('a restart of nine explores %i with "%s" and "%s"', (replicas, spec, service) => {
    const scenario = SCENARIOS.find(({ name }) => name === 'restart-all')!;
    const { subject } = chosenSubject(peers(9, spec, service), {});
    expect(problemOf(subject, scenario, 1).replicas).toBe(replicas);
  });

  test('a token from the search of all seven still replays its own problem', () => {
    const manifests = web(PARALLEL, {
      replicas: 7,
      service: PUBLISHED,
      annotations: 'cdk8s-stateful/readiness: peers-of-last-run',
    });
    const noEviction = budget.replace('maxUnavailable: 1', 'maxUnavailable: 0');
    expect(replayToken(read(manifests + noEviction), { token: '1_lcO6AIAAACsPe2vAAs5HBxg' })).toMatchObject({
      sameProblem: true,
      counterexample: expect.anything(),
    });
  });
});
