import { Chart, Size, Testing } from 'cdk8s';
import { Cpu, PercentOrAbsolute, PodManagementPolicy } from 'cdk8s-plus-28';
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { proofOf, refutedRules } from '../../examples/proof';
import { DisruptionBudget, StatefulDatabase, StatefulDatabaseProps } from '../../src';

/** Proves the databases of all engines whose servers vote, and checks that a wrong start order is refused. */
const VOTING = Object.fromEntries(ENGINES.filter(({ voting }) => voting).map((each) => [each.name, each]));
const NAMES = Object.keys(VOTING);

function synthesize(name: string, replicas: number, more: Partial<StatefulDatabaseProps> = {}): string {
  const app = Testing.app();
  new StatefulDatabase(new Chart(app, 'chart'), name, {
    engine: engineOf(VOTING[name]),
    replicas,
    storage: Size.gibibytes(10),
    ...secretsOf(VOTING[name]),
    tlsSecretName: 'certificate',
    resources: { cpu: { request: Cpu.millis(500) }, memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } },
    ...more,
  });
  return app.synthYaml();
}

describe.each([3, 5])('with %d servers', (replicas) => {
  // Prove them together, because databases that behave alike are explored once.
  const { sets } = proofOf(NAMES.map((name) => ({ path: `${name}.yaml`, text: synthesize(name, replicas) })));

  test.each(NAMES)('%s is proved without warnings, and has only the expected limits', (name) => {
    const own = sets.filter(({ where }) => where.file === `${name}.yaml`);
    expect(own.map(({ verdict }) => verdict)).toEqual(['PROVED']);
    expect(own.flatMap(({ diagnostics }) => diagnostics)).toEqual([]);
    expect(refutedRules(own, 'error')).toEqual([]);
    // With Parallel, the controller may replace a pod while another one is missing.
    const known = ['availability/quorum'];
    expect(refutedRules(own, 'limit').filter((rule) => !known.includes(rule))).toEqual([]);
  });
});

test.each(NAMES)('%s is refused if its servers start one after another', (name) => {
  expect(() => synthesize(name, 3, { podManagementPolicy: PodManagementPolicy.ORDERED_READY })).toThrow(
    name === 'rabbitmq' ? 'never restart in order' : 'never start in order',
  );
});

// With five servers, a majority would be three, but only three vote, so their majority is two.
test.each(['kafka', 'clickhouse'])(
  'a disruption budget that allows evicting two servers of %s is refuted, because only three of five vote',
  (name) => {
    const { sets } = proofOf([
      {
        path: 'a.yaml',
        text: synthesize(name, 5, { disruptionBudget: DisruptionBudget.maxUnavailable(PercentOrAbsolute.absolute(2)) }),
      },
    ]);
    expect(refutedRules(sets, 'error')).toEqual(['availability/quorum']);
  },
);
