/** Goal: the strategy Recreate from the construct to the proof, its certificate, its replay and its plan. */
import { Testing, Yaml } from 'cdk8s';
import { read } from './manifests';
import { KubernetesVersion, StatefulWorkload, UpdateStrategy } from '../../src';
import { prove, replay } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { verify } from '../../src/verify';
import { planOf } from '../plan/manifests';
import { certify, sha256 } from '../verify/certify';

const kubernetes = '1.38';

function members(tag: number): string {
  const chart = Testing.chart();
  new StatefulWorkload(chart, 'db', {
    metadata: { annotations: { 'cdk8s-stateful/quorum': 'majority' } },
    replicas: 3,
    containers: [{ image: `example.com/db:${tag}`, portNumber: 80, securityContext: { user: 1000 } }],
    updateStrategy: UpdateStrategy.recreate(),
    kubernetes: KubernetesVersion.of(kubernetes),
  });
  return Yaml.stringify(...Testing.synth(chart));
}

const INPUT = read(members(1));
const UPDATES = {
  kubernetes,
  scenarios: ['roll-image', 'bad-roll-then-fix'],
  guarantees: ['availability/quorum', 'rollout/recovers'],
};

test('it costs the majority in each update, and recovers from a broken image', () => {
  const { exitCode, sets } = prove(INPUT, { ...UPDATES, failOn: 'avoidable' });
  expect(exitCode).toBe(0);
  expect(JSON.stringify(sets[0].summary)).toContain('each update takes the majority, because Recreate stops all pods');
  expect(new Set(sets[0].cells.map(({ guarantee, verdict }) => `${guarantee} ${verdict}`))).toEqual(
    new Set(['availability/quorum REFUTED', 'rollout/recovers PROVED']),
  );
  expect(prove(INPUT, { ...UPDATES, failOn: 'limit' }).exitCode).toBe(1);
});

test('the default version rejects it', () => expect(prove(INPUT).sets[0].verdict).toBe('INVALID'));

test('its certificate is verified', () => expect(verify(certify(INPUT, UPDATES), sha256).exitCode).toBe(0));

test('kubectl has no rollout status for it', () => {
  const lines = replay(INPUT, { kubernetes, scenario: 'roll-image' }).steps.flatMap(({ rollout }) => rollout);
  expect(new Set(lines)).toEqual(new Set(['error: rollout status is only available for RollingUpdate strategy type']));
});

test('a plan says that all pods stop together', () => {
  const text = planText(planOf(members(1), members(2), { kubernetes })).replace(/\s+/g, ' ');
  expect(text).toContain('all at once; nothing serves until new pods are ready');
});
