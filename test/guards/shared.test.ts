/** Goal: the policies belong to the cluster, and their releases work with the applications of other releases. */
import { readFileSync } from 'fs';
import { App, ApiObject, Chart, JsonPatch, Testing } from 'cdk8s';
import { addGuarded, guarded, sharedPolicies, textOf } from './program';
import { GUARD_RELEASES, releasedFile, releasedGuards } from './releases';
import { GuardPolicies, Guarantee, ReadinessModel, StatefulWorkload } from '../../src';
import { overview } from '../../src/jest';
import { affectedBy } from '../../src/plan/report';
import { prove } from '../../src/prove';
import { guardsText } from '../../src/report/guards-text';
import { text } from '../../src/report/prove/text';
import { parseAllDocuments } from 'yaml';
import { planOf } from '../plan/manifests';
import { profile, read } from '../prove/manifests';

const INSTALLED = guarded('shop');

function appWith(isPlatformFirst: boolean): { app: App; shop: Chart; platform: Chart } {
  const app = Testing.app();
  const platform = new Chart(app, 'platform', { namespace: 'platform' });
  const shop = new Chart(app, 'shop', { namespace: 'shop' });
  if (isPlatformFirst) new GuardPolicies(platform, 'guards');
  addGuarded(shop, { guards: { order: true, deletionProtection: true } });
  if (!isPlatformFirst) new GuardPolicies(platform, 'guards');
  return { app, shop, platform };
}

describe('GuardPolicies', () => {
  test('has the objects that `explain guards` prints, without a namespace', () => {
    const printed = parseAllDocuments(guardsText()).flatMap((document) => document.toJS() ?? []);
    expect(printed).toHaveLength(10);
    expect(Testing.synth(appWith(true).platform)).toEqual(printed);
  });

  test.each([true, false])(
    'leaves the workloads of its app only namespaced objects (it comes first: %s)',
    (isFirst) => {
      const { app, shop } = appWith(isFirst);
      expect(Testing.synth(shop)).toEqual(expect.arrayContaining(INSTALLED));
      expect(app.synthYaml().match(/^kind: /gm)).toHaveLength(INSTALLED.length + 10);
    },
  );

  test('a binding of the same name and another spec is an error, whatever its namespace', () => {
    const binding = sharedPolicies().find(({ kind }) => kind.endsWith('Binding'));
    const readWith = (spec: object) => {
      const copy = { ...binding, metadata: { ...binding.metadata, namespace: 'other' }, spec };
      return read(textOf([...sharedPolicies(), copy]));
    };
    expect(readWith(binding.spec).diagnostics).toEqual([]);
    expect(() => readWith({ ...binding.spec, validationActions: ['Warn'] })).toThrow('was already defined');
  });

  test('does not count for another app', () => {
    appWith(true);
    expect(() => guarded('shop', { guards: { order: true } })).toThrow(/no GuardPolicies.*installedPolicies: true/);
  });

  test('counts for the matchers of a chart in its app, and is in no overview of that chart', () => {
    const { shop } = appWith(false);
    (shop.node.findChild('db') as StatefulWorkload).require(Guarantee.atLeastReady(2));
    const scenarios = ['roll-image'];
    expect(shop).toBeProved({ scenarios, guarantees: ['hygiene/guards'], failOn: 'warning' });
    expect(Testing.synth(shop)).not.toBeProved({ scenarios, guarantees: ['hygiene/guards'], failOn: 'warning' });
    expect(shop).toUpgradeSafelyFrom(Testing.synth(shop));
    expect(overview(shop)).not.toContain('Admission');
  });

  test('a report says when only the cluster profile has the policies', () => {
    const reportOf = (objects: any[], options = {}) =>
      text(prove(read(textOf(objects)), { scenarios: ['roll-image'], ...options }), {});
    expect(reportOf(INSTALLED, profile('guardPolicies: true'))).toContain('From the cluster profile: the policies');
    expect(reportOf([...INSTALLED, ...sharedPolicies()])).not.toContain('From the cluster profile');
  });
});

/** Runs the program of 1.7.0 with the present code. */
function chartOf(form: string): Chart {
  const program = { exports: {} as any };
  const load = (name: string): unknown => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name);
  new Function('require', 'module', readFileSync(releasedFile('1.7.0', 'program.js.txt'), 'utf8'))(load, program);
  return program.exports.chartOf(form);
}

/** Without the other changes that a release can bring to `orders`. */
const rowsOf = (old: any[], next: any[], options: object = {}): string[] =>
  affectedBy(planOf(textOf(old), textOf(next), options)).flatMap(({ name, consequences }) =>
    consequences
      .filter(({ rule }) => !name.startsWith('orders') || rule === 'guards')
      .map(({ headline, rule }) => `${headline} ${name}/${rule}`),
  );

test('a patch of the marker changes the overview', () => {
  const chart = chartOf('installed');
  const marker = chart.node.findChild('db').node.findChild('DeletionProtection') as ApiObject;
  marker.addJsonPatch(JsonPatch.add('/metadata/annotations/argocd.argoproj.io~1sync-wave', '3'));
  expect(overview(chart)).not.toBe(overview(chartOf('installed')));
});

describe.each(GUARD_RELEASES)('release %s', (release) => {
  test('with installed policies, the markers and the pods of the workload stay', () => {
    const [released, present] = [releasedGuards(release, 'installed'), Testing.synth(chartOf('installed'))];
    const lasting = (objects: any[]): unknown[] =>
      objects.flatMap(({ metadata, spec }) => {
        if (metadata.name.endsWith('-deletion-protection')) return [metadata.name, metadata.labels];
        return metadata.name === 'db' ? spec.template : [];
      });
    expect(lasting(released)).toHaveLength(5);
    expect(lasting(present)).toEqual(lasting(released));
    expect(rowsOf(released, present, profile('guardPolicies: 2.0.0'))).toEqual([]);
    // The database of 1.7.0 has minReadySeconds, which only the present policies replace.
    expect(rowsOf(released, present)).toEqual(release === '1.7.0' ? ['BREAKS orders/guards'] : []);
  });

  test.each<[string, any[]]>([
    ['its own policies', releasedGuards(release, 'own')],
    ['its policies without a namespace', releasedGuards(release, 'no-namespace')],
    [
      'its policies with a present application',
      [...releasedGuards(release, 'shared'), ...guarded('shop', { readinessModel: ReadinessModel.MAJORITY })],
    ],
    ['its application with the present policies', [...sharedPolicies(), ...releasedGuards(release, 'installed')]],
  ])('the checker counts on %s', (_, objects) => {
    const { sets } = prove(read(textOf(objects)), {
      scenarios: ['scale-down'],
      guarantees: ['order/terminate', 'hygiene/guards'],
    });
    for (const { cells, summary, diagnostics } of sets) {
      expect(cells).toContainEqual(expect.objectContaining({ guarantee: 'order/terminate', verdict: 'PROVED' }));
      expect(summary!.deletionProtection).toBe(true);
      expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
    }
  });

  test('the platform updates its policies without a warning', () => {
    expect(rowsOf(releasedGuards(release, 'shared'), sharedPolicies())).toEqual([]);
  });

  test('one merge moves its program to the shared policies', () => {
    const chart = chartOf('own');
    const platform = new Chart(chart.node.root, 'platform');
    new GuardPolicies(platform, 'guards');
    const moved = [platform, chart].flatMap((each) => Testing.synth(each));
    expect(rowsOf(releasedGuards(release, 'own'), moved).sort()).toEqual([
      'CHANGES db/guards',
      'CHANGES orders/guards',
    ]);
  });
});
