import { writeFileSync } from 'fs';
import { join } from 'path';
import { KNOWING } from '../../src/cache/known';
import { StatefulValidation, type ValidationContext, type Violation } from '../../src/plugin';
import { prove } from '../../src/prove';
import { STATEFUL_SET, temporaryFolder } from '../cli/fake';
import { cell, HOSTILE, error, refuted, report, set, sound } from '../report/fixture';

// The prover is mocked: these tests are about the output for a given report.
jest.mock('../../src/prove', () => ({ ...jest.requireActual('../../src/prove'), prove: jest.fn() }));
const proveMock = jest.mocked(prove);

const folder = temporaryFolder();

/** Runs the validation as cdk8s-cli does, and records its output. */
async function validated(properties: object = {}, changed: Partial<ValidationContext> = {}) {
  const manifest = join(folder(), 'web.k8s.yaml');
  writeFileSync(manifest, STATEFUL_SET);
  const violations: Violation[] = [];
  const logs: string[] = [];
  let submitted: { status: string; metadata: unknown } | undefined;
  await new StatefulValidation(properties).validate({
    manifests: [manifest],
    metadata: {},
    logger: { log: (message) => logs.push(message) },
    report: {
      addViolation: (violation) => violations.push(violation),
      submit: (status, metadata) => {
        submitted = { status, metadata };
      },
    },
    ...changed,
  });
  return { violations, logs, submitted };
}

test('a proved app succeeds, and says so', async () => {
  proveMock.mockReturnValue(sound);
  expect(await validated()).toEqual({
    violations: [],
    logs: [expect.stringContaining('PASSED')],
    submitted: { status: 'success', metadata: { 'Stateful sets': '1', 'Kubernetes': '1.34.4' } },
  });
});

test('a refuted guarantee is a violation, with what to do', async () => {
  proveMock.mockReturnValue(refuted);
  const { violations, logs, submitted } = await validated();
  expect(submitted?.status).toBe('failure');
  expect(violations).toEqual([
    {
      ruleName: 'boot/completes',
      recommendation: `${error.diagnostic?.message}: ${error.diagnostic?.reason}`,
      fix: 'set podManagementPolicy: Parallel',
      violatingResources: [
        { resourceName: 'db', locations: ['dist/db.k8s.yaml:6:3'], manifestPath: 'dist/db.k8s.yaml' },
      ],
    },
  ]);
  expect(logs.join()).toContain('kubectl  prints "Waiting for 1 pods to be ready..."');
});

test('limits and warnings are violations only where they fail the run', async () => {
  proveMock.mockReturnValue(refuted);
  expect((await validated({ failOn: 'warning' })).violations.map((violation) => violation.ruleName)).toEqual([
    'boot/completes',
    'rollout/recovers',
    'hygiene/probes',
  ]);
});

test('what is neither proved nor refuted fails too, and says why', async () => {
  proveMock.mockReturnValue(
    report({ sets: [set({ cells: [cell('storage/kept', 'scale-down', { verdict: 'BOUNDED' })] })], exitCode: 3 }),
  );
  const { violations, submitted } = await validated();
  expect(submitted?.status).toBe('failure');
  expect(violations.map((violation) => violation.recommendation)).toEqual([
    'BOUNDED, so not proved: storage/kept holds in scale-down',
  ]);
});

test('nothing but manifests goes to standard output where the manifests go there', async () => {
  proveMock.mockReturnValue(refuted);
  expect((await validated({}, { stdout: true })).logs).toEqual([]);
});

test('an app without stateful sets succeeds', async () => {
  proveMock.mockReturnValue(report({ sets: [] }));
  expect((await validated()).submitted?.status).toBe('success');
});

test('places name the construct that cdk8s-cli has on record', async () => {
  proveMock.mockReturnValue(sound);
  await validated({}, { metadata: { web: { path: 'app/web' } } });
  expect(proveMock.mock.calls[0][0].manifests.statefulSets[0].at('spec').construct).toBe('app/web');
});

test('a set whose name another object has too is not reported under the construct of that object', async () => {
  proveMock.mockReturnValue({
    ...refuted,
    sets: refuted.sets.map((each) => ({ ...each, where: { ...each.where, construct: undefined } })),
  });
  const { violations } = await validated({}, { metadata: { db: { path: 'shop/db/NetworkPolicy/Resource' } } });
  expect(violations[0].violatingResources[0].resourceName).toBe('StatefulSet/db');
});

test('the properties reach the prover', async () => {
  proveMock.mockReturnValue(sound);
  const properties = {
    failOn: 'limit',
    scenarios: ['canary'],
    faults: 0,
    kubernetes: '1.35',
    featureGates: { MaxUnavailableStatefulSet: true },
  };
  await validated(properties);
  expect(proveMock.mock.calls[0][1]).toEqual({ ...properties, explorer: KNOWING });
});

test('a cluster profile is read, from the path that is given', async () => {
  proveMock.mockReturnValue(sound);
  const path = join(folder(), 'cluster.yaml');
  writeFileSync(path, 'nodes: [{name: a}]');
  await validated({ cluster: path });
  expect(proveMock.mock.calls[0][1]).toEqual({
    explorer: KNOWING,
    failOn: 'avoidable',
    cluster: { path, bytes: Buffer.from('nodes: [{name: a}]') },
  });
  await expect(validated({ cluster: join(folder(), 'none.yaml') })).rejects.toThrow('none.yaml');
});

test.each([
  [{ fault: 1 }, 'unknown property fault; known are failOn, scenarios, faults, kubernetes, featureGates, cluster'],
  [{ cluster: { nodes: [] } }, 'the property cluster is {"nodes":[]}: write the path of a file'],
  [{ failOn: 'never' }, 'the property failOn is "never": write one of avoidable, error, limit, question, warning'],
  [{ scenarios: 'canary' }, 'the property scenarios is "canary": write a list of names'],
  [{ faults: -1 }, 'the property faults is -1: write a whole number from 0 on'],
  [{ kubernetes: 1.35 }, 'the property kubernetes is 1.35: write a version in quotes, such as "1.35"'],
  [
    { featureGates: { A: 'true' } },
    'the property featureGates is {"A":"true"}: write a map from names to true or false',
  ],
  [{ featureGates: 'A=true' }, 'the property featureGates is "A=true": write a map from names to true or false'],
])('the properties %j are refused', async (properties, message) => {
  await expect(validated(properties)).rejects.toThrow(message);
});

test('no text of the user reaches the terminal unescaped', async () => {
  const diagnostic = { ...error.diagnostic!, message: HOSTILE, advice: HOSTILE };
  proveMock.mockReturnValue(report({ exitCode: 1, sets: [set({ name: HOSTILE, cells: [{ ...error, diagnostic }] })] }));
  const { violations, logs } = await validated();
  const words = violations.flatMap((each) => [
    each.ruleName,
    each.recommendation,
    each.fix,
    each.violatingResources[0].resourceName,
  ]);
  for (const text of [...words, ...logs]) expect(text).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]/);
});
