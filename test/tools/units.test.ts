/** Goal: the rules that need more than one object or one unit: ancestors, other units, order, and unknown tools. */
import { KEEP, claim, definition } from './trials';
import { type Manifest, applier, application, applierOf, inNamespace, kustomization, merged, sideOf } from './versions';
import type { Applier } from '../../src/manifest/applier';
import { planOfUnits } from '../../src/plan';
import { pauseSteps, resumeSteps } from '../../src/plan/tools/pause';
import type { PlanUnit } from '../../src/plan/units/unit';
import { planText } from '../../src/report/plan/text';

const side = (objects: Manifest[], by?: Applier) => sideOf(inNamespace('shop', objects), by);
const unit = (old: Manifest[], now: Manifest[], by?: Applier, after = by): PlanUnit => ({
  before: side(old, by),
  after: side(now, after),
});
const removed = (objects: Manifest[], by: Applier): PlanUnit => ({
  before: side(objects, { ...by, isRemoved: true }),
  after: side([]),
});

/** The text without its line wraps. */
function answer(units: PlanUnit[], untouched: Manifest[] = []): string {
  const others = Object.values(side(untouched).manifests).flat();
  const plan = planOfUnits(units, { untouched: (kind) => others.filter((each) => each.kind === kind) });
  return planText(plan).replace(/\n {3,}/g, ' ');
}

const by = (tool: Applier['tool'], settings?: Manifest): Applier => applierOf(tool, 'shop', { objects: [], settings });
const annotated = (annotations: Manifest): Manifest => ({ metadata: { annotations } });
const flux = (spec: Manifest = {}): Applier =>
  applier('Flux Kustomization', merged(kustomization('root', 'flux-system'), { spec }));

const set = (spec: Manifest = {}, container: Manifest = {}, storage = '1Gi'): Manifest => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db' },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: 'db' } },
    template: {
      metadata: { labels: { app: 'db' } },
      spec: { containers: [{ name: 'db', image: 'example.com/db:1', ...container }] },
    },
    volumeClaimTemplates: [
      { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } },
    ],
    ...spec,
  },
});

const LOSS = /^DATA LOSS PersistentVolumeClaim data[^]*Exit 1/;

describe('the parent decides whether a removed applier is deleted', () => {
  const release = (parent: Applier, settings?: Manifest): Applier => ({ ...by('Flux HelmRelease', settings), parent });

  test('it prunes', () => expect(answer([removed([claim()], release(flux()))])).toMatch(LOSS));

  test.each([
    ['it does not prune', release(flux({ prune: false })), 'prune: false'],
    [
      'the child has its mark',
      release(flux(), annotated({ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' })),
      'annotation prune: disabled',
    ],
  ])('%s', (_, child, reason) => {
    expect(answer([removed([claim()], child)])).toContain(`it stays: Flux does not delete HelmRelease app (${reason})`);
  });

  test('it prunes from this merge on', () => {
    const [before, after] = [flux({ prune: false }), flux()];
    expect(answer([removed([claim()], release(before)), unit([], [], before, after)])).toMatch(LOSS);
  });

  test('it is removed too, and orphans its objects', () => {
    const parent = { ...flux({ deletionPolicy: 'Orphan' }), isRemoved: true as const };
    expect(answer([removed([claim()], release(parent))])).toMatch(
      /it stays.*deletionPolicy: Orphan[^]*Exit 0: 1 object is removed/,
    );
  });

  test('it is renamed, so a child that stays is deleted and created again', () => {
    const text = answer([unit([claim()], [claim()], release({ ...flux(), isRemoved: true }), release(flux()))]);
    expect(text).toMatch(LOSS);
    expect(text).toContain('HelmRelease app is deleted with Kustomization root');
  });

  test('an applier that moves to another parent is a risk to data', () => {
    const child = by('Flux HelmRelease').object;
    expect(answer([unit([child], [], flux()), unit([], [child], by('Flux Kustomization'))])).toMatch(
      /if one tool prunes here before.*Flux uninstalls its release/,
    );
  });

  test('a removed applier whose objects were not read is a risk to data', () => {
    const child = by('Flux HelmRelease').object;
    expect(answer([unit([child], [], flux())])).toMatch(/^REMOVED +HelmRelease app[^]*They were not read/);
    expect(answer([unit([child], [], flux()), removed([], release(flux()))])).not.toContain('They were not read');
  });
});

describe('if the tool is not known', () => {
  test('a claim without a mark is lost', () => expect(answer([unit([claim()], [])])).toMatch(LOSS));

  test('a claim with a mark has a row for each tool, and the last line names the risk', () => {
    const text = answer([unit([claim(KEEP)], [])]);
    expect(text).toMatch(/Helm does not delete it.*\n +but +Argo CD and Flux do not read that, and would delete it/);
    expect(text).toContain('Exit 0: 1 object may lose data');
  });
});

describe('a claim that moves to another unit', () => {
  const move = (tool: Applier['tool']): string => answer([unit([claim()], [], by(tool)), unit([], [claim()], flux())]);

  test('is deleted by Helm', () => expect(move('Flux HelmRelease')).toMatch(LOSS));
  test('is at risk under Flux', () => expect(move('Flux Kustomization')).toContain('--accept data/moved'));
});

describe('objects of other units', () => {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } };
  const widgets = definition('example.com', 'Widget');
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'first' } };

  test('go with their Namespace, with the claims of sets', () => {
    const text = answer([unit([namespace], [], flux())], [claim(KEEP), set()]);
    expect(text).toMatch(
      /^DATA LOSS Namespace shop[^]*PVC data is deleted[^]*StatefulSet db: its PVCs data-db-0 to -1 are/,
    );
  });

  test('are not counted if the Namespace is also declared elsewhere, as for another cluster', () => {
    expect(answer([unit([namespace], [], flux())], [claim(), namespace])).toContain('Exit 0: 1 object may lose data');
  });

  test('go with their definition', () => {
    expect(answer([unit([widgets], [], flux())], [widget])).toMatch(
      /^BREAKS +CustomResourceDefinition[^]*Widget first[^]*Exit 1/,
    );
  });

  test('have no mark blamed that they lack', () => {
    expect(answer([unit([widgets], [], flux())], [widget])).not.toContain('does not prevent');
  });

  test('go with a definition that is installed again', () => {
    const renamed = by('Flux HelmRelease', { spec: { releaseName: 'other' } });
    expect(answer([unit([widgets], [widgets], by('Flux HelmRelease'), renamed)], [widget])).toMatch(
      /^BREAKS[^]*Widget first/,
    );
  });

  test('go with a definition that leaves its release for another unit', () => {
    expect(answer([unit([widgets], [], by('Helm')), unit([], [widgets], flux())], [widget])).toMatch(
      /^BREAKS[^]*Widget first/,
    );
  });

  test('stay with a definition that is kept', () => {
    expect(answer([unit([merged(widgets, { metadata: KEEP })], [], by('Helm'))], [widget])).toMatch(
      /it stays[^]*Exit 0: 1 object is removed/,
    );
  });
});

describe('a set that is uninstalled after a refused upgrade', () => {
  const remediates = by('Flux HelmRelease', {
    spec: { upgrade: { remediation: { retries: 3, strategy: 'uninstall' } } },
  });
  const grown = (spec?: Manifest): string => answer([unit([set(spec)], [set(spec, {}, '2Gi')], remediates)]);

  test('stops, and keeps its claims', () => {
    expect(grown()).toMatch(/^BREAKS[^]*Flux uninstalls release app[^]*data-db-0, data-db-1 stay at the old size/);
  });

  test('loses them under whenDeleted: Delete', () => {
    expect(grown({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } })).toMatch(/^DATA LOSS db/);
  });
});

test('force deletes the resource of an operator whose webhook refuses the change', () => {
  const cluster = (size: string): Manifest => ({
    apiVersion: 'postgresql.cnpg.io/v1',
    kind: 'Cluster',
    metadata: { name: 'db' },
    spec: { instances: 2, storage: { size } },
  });
  expect(answer([unit([cluster('2Gi')], [cluster('1Gi')], flux({ force: true }))])).toMatch(
    /^DATA LOSS Cluster db[^]*force: true[^]*db-1, db-2.* are deleted with their data/,
  );
});

test.each<[Applier['tool'] | undefined, Manifest, boolean, Manifest?]>([
  [undefined, { 'helm.sh/hook': 'post-install,post-upgrade' }, true],
  [undefined, { 'helm.sh/hook': 'pre-upgrade', 'helm.sh/hook-weight': '5' }, false],
  ['Argo CD', { 'helm.sh/hook': 'post-install' }, true],
  ['Argo CD', { 'argocd.argoproj.io/sync-wave': '1' }, true],
  ['Flux Kustomization', { 'argocd.argoproj.io/sync-wave': '1' }, false],
  ['Flux HelmRelease', { 'argocd.argoproj.io/sync-wave': '1' }, false],
  ['Flux HelmRelease', { 'helm.sh/hook': 'post-upgrade' }, true],
  ['Flux HelmRelease', { 'helm.sh/hook': 'post-upgrade' }, false, { spec: { upgrade: { disableWait: true } } }],
  ['Helm', { 'helm.sh/hook': 'post-upgrade' }, false],
  ['Helm', { 'helm.sh/hook': 'post-upgrade' }, true, { wait: true }],
])('under %s, pods that need a new ConfigMap with %j are stuck: %s', (...[tool, annotations, isStuck, settings]) => {
  const config = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', annotations } };
  const reading = set({}, { envFrom: [{ configMapRef: { name: 'settings' } }] });
  expect(answer([unit([set()], [reading, config], tool && by(tool, settings))]).startsWith('STUCK')).toBe(isStuck);
});

test.each<[Applier['tool'] | undefined, string]>([
  ['Flux HelmRelease', 'post-install'],
  ['Helm', 'pre-delete'],
  ['Argo CD', 'pre-delete'],
  [undefined, 'pre-delete'],
])('under %s, a Job that is a %s hook may change, because no upgrade runs it', (tool, hook) => {
  const job = (image: string): Manifest => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'check', annotations: { 'helm.sh/hook': hook } },
    spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'check', image }] } } },
  });
  expect(answer([unit([job('check:1')], [job('check:2')], tool && by(tool))])).toMatch(/^Exit 0/);
});

describe('pause and resume', () => {
  const commandsOf = (steps: ReturnType<typeof pauseSteps>): unknown[] =>
    steps.flatMap(({ commands, words }) => commands ?? words);

  test('name the parent first', () => {
    const release = { ...by('Flux HelmRelease'), parent: flux() };
    expect(commandsOf([...pauseSteps(release), ...resumeSteps(release)])).toEqual([
      'flux suspend kustomization root -n flux-system',
      'flux suspend helmrelease app -n shop',
      'flux resume kustomization root -n flux-system',
      'flux resume helmrelease app -n shop',
    ]);
  });

  test('refresh each Application before the first is resumed, because a parent resumes its child', () => {
    const child = applier('Argo CD', application('shop', ''), { parent: applier('Argo CD', application('root', '')) });
    expect(commandsOf(resumeSteps(child))).toEqual([
      expect.stringMatching(/annotate application.argoproj.io root .*refresh/),
      expect.stringMatching(/annotate application.argoproj.io shop .*refresh/),
      expect.stringMatching(/patch application.argoproj.io root /),
      expect.stringMatching(/patch application.argoproj.io shop /),
    ]);
  });

  test('leave an Application alone that is synced by hand', () => {
    const manual = applier('Argo CD', merged(application('shop', ''), { spec: { syncPolicy: null } }));
    expect(commandsOf([...pauseSteps(manual), ...resumeSteps(manual)])).toEqual([
      'sync Application shop, without Force',
    ]);
  });

  test('quote names', () => {
    expect(commandsOf(pauseSteps(applier('Flux Kustomization', kustomization('a $(b)', 'c;d'))))).toEqual([
      "flux suspend kustomization 'a $(b)' -n 'c;d'",
    ]);
  });
});

describe('nothing is said to stay in a Namespace that is deleted', () => {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } };
  const reinstalled = (objects: Manifest[]): PlanUnit =>
    unit(objects, objects, { ...flux(), isRemoved: true }, by('Flux Kustomization'));
  const changes: [string, PlanUnit][] = [
    ['a StatefulSet is installed again', reinstalled([set()])],
    ['a StatefulSet is removed', unit([set()], [], flux())],
    ['a StatefulSet is left running', unit([set()], [], flux({ prune: false }))],
    ['a StatefulSet is scaled down', unit([set()], [set({ replicas: 1 })], flux())],
    ['a PVC is kept', unit([claim(KEEP)], [], by('Flux HelmRelease'))],
  ];
  const STAYS = /\bstays?\b|runs on/;

  test('with the unit of the set', () => {
    const text = answer([reinstalled([namespace, set()])]);
    expect(text).toContain('data-db-0, data-db-1 are deleted with Namespace shop');
    expect(text).not.toMatch(STAYS);
  });

  test.each(changes)('by another unit, while %s', (_, change) => {
    for (const deletion of [unit([namespace], [], flux()), reinstalled([namespace])]) {
      const text = answer([change, deletion]);
      expect(text).toContain('deleted with Namespace shop');
      expect(text).not.toMatch(STAYS);
    }
  });

  test.each(changes)('unless that may be in another cluster, while %s', (_, change) => {
    expect(answer([change, unit([namespace], [], flux())], [namespace])).toMatch(STAYS);
  });
});
