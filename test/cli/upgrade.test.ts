import { upgradeOf, upgradeText, versionsIn } from '../../src/cli/proof/upgrade';
import { prove } from '../../src/prove';
import { read, web } from '../prove/manifests';

const PARALLEL = 'podManagementPolicy: Parallel';
const told = (range: string, spec: string, options: object): string =>
  upgradeText(upgradeOf(range, read(web(spec)), options, prove));

test('a range has one version of each minor, the older first', () => {
  expect(versionsIn('1.33..1.35.2')).toEqual([
    { minor: 33, patch: 13 },
    { minor: 34, patch: 4 },
    { minor: 35, patch: 2 },
  ]);
  for (const range of ['1.35..1.33', '1.35..1.35', '1.33..x'])
    expect(() => versionsIn(range)).toThrow(`--kubernetes ${range} is not a range of versions`);
});

test('new findings are listed with the version that brings them', () => {
  const text = told('1.36..1.37', `${PARALLEL}\n  minReadySeconds: 10`, {
    guarantees: ['order/update'],
    scenarios: ['roll-young'],
    faults: 0,
  });
  expect(text.replace(/\s+/g, ' ')).toContain(
    'from 1.37.3 new: order/update: an update of web replaces all pods at once that have not been ready',
  );
});

test('guarantees that are no longer promised are listed with the reason', () => {
  const text = told('1.36..1.37', 'updateStrategy: {rollingUpdate: {maxUnavailable: 2}}', {
    scenarios: ['roll-image'],
    faults: 0,
  });
  expect(text).toContain(
    '\n  from 1.37.3  order/update is not promised: maxUnavailable lets 2 pods be replaced at once\n',
  );
  expect(text).not.toContain('gone:');
});

test('a guarantee that one version does not decide is not a difference', () => {
  const text = told('1.36..1.37', '', {
    guarantees: ['rollout/converges'],
    scenarios: ['roll-image'],
    faults: 0,
    maxStates: 10,
  });
  expect(text).toContain('not compared, as not every version decides it: rollout/converges;');
  expect(text).not.toMatch(/new:|gone:/);
});

test('a single line says that all versions give the same answers', () => {
  const text = told('1.35..1.36', '', { guarantees: ['order/create'], scenarios: ['bootstrap'], faults: 0 });
  expect(text).toBe('Kubernetes 1.35.12 to 1.36.8: the same in all 2 minor versions.\n');
});

test('a run that fails under the newest version says so, also if all versions agree', () => {
  const input = read(web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'));
  const options = { guarantees: ['storage/kept'] };
  expect(upgradeText(upgradeOf('1.35..1.36', input, options, prove)).replace(/\s+/g, ' ')).toContain(
    'Exit 1: the manifests do not pass under 1.36.8. For the reasons, run prove with --kubernetes 1.36.8.',
  );
  expect(prove(input, { ...options, kubernetes: '1.36.8' }).exitCode).toBe(1);
});

test('the upgrade to 1.34 itself replaces every pod if revisions are not compared by meaning', () => {
  const options = { guarantees: ['order/create'], scenarios: ['bootstrap'], faults: 0 };
  expect(
    told('1.33..1.34', '', { ...options, featureGates: { StatefulSetSemanticRevisionComparison: false } }),
  ).toContain('the upgrade alone replaces every pod');
  expect(told('1.33..1.34', '', options)).not.toContain('replaces every pod');
});

describe('the upgrade to 1.38', () => {
  const toldOfMembers = (spec: string, scenario: string, replicas = 3): string => {
    const input = read(web(spec, { replicas, annotations: 'cdk8s-stateful/quorum: majority' }));
    const options = { guarantees: ['availability/quorum'], scenarios: [scenario] };
    return upgradeText(upgradeOf('1.37..1.38', input, options, prove)).replace(/\s+/g, ' ');
  };

  test('lets a canary of a Parallel set take a second member, but no other update', () => {
    expect(toldOfMembers(PARALLEL, 'canary')).toContain(
      'new: availability/quorum: a canary of web takes a second member',
    );
    expect(toldOfMembers(PARALLEL, 'roll-image')).not.toContain('new:');
    expect(toldOfMembers('', 'canary')).toContain('the same in all 2 minor versions');
  });

  test('admits Recreate, which takes the majority in each update', () => {
    const text = toldOfMembers('updateStrategy: {type: Recreate}', 'roll-image');
    expect(text).toContain('new: availability/quorum: each update of web stops all its members');
    expect(text).toContain('release candidate 1.38.0-rc.0');
  });

  test('names changes of behaviour that no verdict shows', () => {
    const strategy = 'updateStrategy: {rollingUpdate: {partition: 2, maxUnavailable: 50%}}';
    const text = toldOfMembers(`${PARALLEL}\n  ${strategy}`, 'pod-deleted', 4);
    expect(text).toContain('a scale-down deletes its pods before missing ones are created');
    expect(text).toContain('an update no longer waits for unavailable pods below the partition');
    expect(text).toContain('maxUnavailable: 50% is of the pods from the partition on: 1 instead of 2');
  });
});
