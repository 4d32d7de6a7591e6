/** Consequences that need options, JSON or a synthesized chart. All others are folders in testdata (changes.test.ts). */
import { Size, Testing } from 'cdk8s';
import { SET, changed, planOf, setPlanOf } from './manifests';
import { Credentials, Engine, StatefulDatabase } from '../../src';
import { planText } from '../../src/report/plan/text';

test('standbys of Engine.postgresql start with fewer connections than the primary has', () => {
  const [old, wanted] = [200, 50].map((connections) => {
    const chart = Testing.chart();
    const engine = Engine.postgresql({ version: '17', parameters: { max_connections: String(connections) } });
    const storage = Size.gibibytes(10);
    new StatefulDatabase(chart, 'db', {
      name: 'db',
      engine,
      replicas: 3,
      storage,
      credentials: Credentials.fromSecretName('c'),
    });
    return Testing.synth(chart)
      .map((each) => JSON.stringify(each))
      .join('\n---\n');
  });
  const plan = planOf(old, wanted);
  expect(planText(plan)).toMatch(/^ROLLS     db  parameters.max_connections: 200 -> 50\n/);
  expect(plan.exitCode).toBe(0);
});

test('guarantees are proved while a change is applied and reverted, and for the steps that replace a refused change', () => {
  const proved = (written: string) => [
    ...new Set(setPlanOf(SET, written).verdicts.map((each) => `${each.scenario} ${each.verdict}`)),
  ];
  expect(proved(changed(SET, 'server:1.0', 'server:1.1'))).toEqual(['change PROVED', 'change-and-back PROVED']);
  expect(proved(changed(SET, '10Gi', '20Gi'))).toEqual(['recipe PROVED']);
  expect(proved(SET)).toEqual([]);
});

test('an accepted consequence is shown with its reason, and an acceptance that matches nothing is an error', () => {
  const etcd = changed(
    changed(SET, 'example.com/server:1.0', 'quay.io/coreos/etcd:v3.5.1'),
    'replicas: 3',
    'replicas: 5',
  );
  const written = changed(etcd, 'replicas: 5', 'replicas: 3');
  const accepted = planOf(etcd, written, { accept: [{ id: 'db/quorum', reason: 'removed before' }] });
  expect(accepted.exitCode).toBe(0);
  expect(planText(accepted)).toContain('  accepted  quorum: removed before\n');
  expect(() => planOf(etcd, written, { accept: [{ id: 'db/data-loss', reason: 'none' }] })).toThrow(
    'there are db/quorum',
  );
});

test('the refusal of another object can be accepted, too', () => {
  const service = (port: number): string =>
    `apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: web}, ports: [{port: ${port}}]}\n`;
  expect(planOf(service(80), service(-1)).exitCode).toBe(1);
  const accepted = planOf(service(80), service(-1), { accept: [{ id: 'web/rejected', reason: 'a test' }] });
  expect(accepted.exitCode).toBe(0);
  expect(planText(accepted)).toContain('  accepted  rejected: a test\n');
});

test('what a refused change does after the steps that replace it is accepted on its own', () => {
  const old = changed(SET, 'example.com/server:1.0', 'postgres:16.4');
  const written = changed(changed(old, 'postgres:16.4', 'postgres:17.2'), '10Gi', '20Gi');
  const rejected = { id: 'db/rejected', reason: 'planned' };
  expect(planOf(old, written, { accept: [rejected] }).exitCode).toBe(1);
  expect(planOf(old, written, { accept: [rejected, { id: 'db/engine-version', reason: 'dumped' }] }).exitCode).toBe(0);
});

test('a higher first ordinal removes the pod that the replicas of an asynchronous MySQL follow', () => {
  const chart = Testing.chart();
  const engine = Engine.mysql({ version: '9.7', asynchronous: true });
  new StatefulDatabase(chart, 'db', {
    name: 'db',
    engine,
    replicas: 3,
    storage: Size.gibibytes(10),
    credentials: Credentials.fromSecretName('c'),
  });
  const [old, wanted] = [{}, { ordinals: { start: 1 } }].map((more) =>
    Testing.synth(chart)
      .map((each) => JSON.stringify(each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, ...more } } : each))
      .join('\n---\n'),
  );
  const plan = planOf(old, wanted);
  expect(plan.exitCode).toBe(1);
  expect(planText(plan)).toContain(`BREAKS    db  first ordinal 0 -> 1
  needed    db-0: the other pods become ready only after the first one
  writes    none if the primary is db-0
`);
});
