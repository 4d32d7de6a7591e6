/** Goal: the policies belong to the cluster, and their releases work with the applications of other releases. */
import { readFileSync } from 'fs';
import { App, ApiObject, Chart, JsonPatch, Testing } from 'cdk8s';
import { addGuarded, BOTH, guarded, sharedPolicies, textOf } from './program';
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

const INSTALLED = guarded('shop', { guards: { ...BOTH, installedPolicies: true } });

function appWith(isPlatformFirst: boolean): { app: App; shop: Chart; platform: Chart } {
  const app = Testing.app();
  const platform = new Chart(app, 'platform', { namespace: 'platform' });
  const shop = new Chart(app, 'shop', { namespace: 'shop' });
  if (isPlatformFirst) new GuardPolicies(platform, 'guards');
  addGuarded(shop);
  if (!isPlatformFirst) new GuardPolicies(platform, 'guards');
  return { app, shop, platform };
}

describe('GuardPolicies', () => {
  test('has the objects that `explain guards` prints, without a namespace', () => {
    const printed = parseAllDocuments(guardsText()).flatMap((document) => document.toJS() ?? []);
    expect(printed).toHaveLength(8);
    expect(Testing.synth(appWith(true).platform)).toEqual(printed);
  });

  test.each([true, false])(
    'leaves the workloads of its app only namespaced objects (it comes first: %s)',
    (isFirst) => {
      const { app, shop } = appWith(isFirst);
      expect(Testing.synth(shop)).toEqual(expect.arrayContaining(INSTALLED));
      expect(app.synthYaml().match(/^kind: /gm)).toHaveLength(INSTALLED.length + 8);
    },
  );

  test('changes nothing in another app', () => {
    appWith(true);
    expect(guarded('shop')).toHaveLength(INSTALLED.length + 8);
  });

  test('counts for the matchers of a chart in its app, and is in no overview of that chart', () => {
    const { shop } = appWith(false);
    (shop.node.findChild('db') as StatefulWorkload).require(Guarantee.atLeastReady(2));
    const scenarios = ['roll-image'];
    expect(shop).toBeProved({ scenarios, guarantees: ['hygiene/guards'], failOn: 'warning' });
    expect(Testing.synth(shop)).not.toBeProved({ scenarios, guarantees: ['hygiene/guards'], failOn: 'warning' });
    expect(shop).toUpgradeSafelyFrom(Testing.synth(shop));
    expect(overview(shop, { complete: true })).not.toContain('Admission');
  });

  test('a report says when only the cluster profile has the policies', () => {
    const reportOf = (objects: any[], options = {}) =>
      text(prove(read(textOf(objects)), { scenarios: ['roll-image'], ...options }), {});
    expect(reportOf(INSTALLED, profile('guardPolicies: true'))).toContain('From the cluster profile: the policies');
    expect(reportOf([...INSTALLED, ...sharedPolicies()])).not.toContain('From the cluster profile');
  });
});

describe.each(GUARD_RELEASES)('release %s', (release) => {
  function chartOf(form: string): Chart {
    const program = { exports: {} as any };
    const load = (name: string): unknown => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name);
    new Function('require', 'module', readFileSync(releasedFile(release, 'program.js.txt'), 'utf8'))(load, program);
    return program.exports.chartOf(form);
  }
  /** Without the restart that another correction of an engine can bring to `orders`. */
  const rowsOf = (old: any[], next: any[]): string[] =>
    affectedBy(planOf(textOf(old), textOf(next))).flatMap(({ name, consequences }) =>
      consequences
        .filter(({ rule }) => name !== 'orders' || rule === 'guards')
        .map(({ headline, rule }) => `${headline} ${name}/${rule}`),
    );

  describe.each(['own', 'no-namespace', 'installed'] as const)('the form %s', (form) => {
    const released = releasedGuards(release, form);
    const present = Testing.synth(chartOf(form));

    test('keeps its objects, their names and its pods', () => {
      const [before, after] = [released, present].map((objects) =>
        // The name of a Job has the checksum of its pod.
        objects.map(({ kind, metadata, spec }) => [
          kind,
          kind === 'Job' || metadata.name,
          metadata.name === 'db' && spec.template,
        ]),
      );
      expect(after).toEqual(before);
      expect(rowsOf(released, present)).toEqual([]);
    });
  });

  test.each(['OrderGuard-0', 'OrderGuard-5', 'DeletionProtection'])(
    'a patch of %s changes the complete overview',
    (id) => {
      const chart = chartOf('own');
      const unpatched = overview(chartOf('own'), { complete: true });
      const patch =
        id === 'DeletionProtection'
          ? JsonPatch.add('/metadata/annotations/argocd.argoproj.io~1sync-wave', '3')
          : JsonPatch.add('/spec/matchPolicy', 'Exact');
      const object = chart.node.findChild('db').node.findChild(id) as ApiObject;
      object.addJsonPatch(
        id === 'OrderGuard-0' ? JsonPatch.replace('/spec/validations/0/messageExpression', "'wait'") : patch,
      );
      expect(overview(chart, { complete: true })).not.toBe(unpatched);
    },
  );

  test.each<[string, any[]]>([
    ['its own policies', releasedGuards(release, 'own')],
    ['its policies without a namespace', releasedGuards(release, 'no-namespace')],
    [
      'its policies with a present application',
      [
        ...releasedGuards(release, 'shared'),
        ...guarded('shop', { readinessModel: ReadinessModel.MAJORITY, guards: { ...BOTH, installedPolicies: true } }),
      ],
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
