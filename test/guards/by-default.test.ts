/** Goal: a database has both guards without asking, and that fails nothing in a cluster without their policies. */
import { ApiObject, App, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { Namespace, PersistentVolumeClaim } from 'cdk8s-plus-28';
import { BOTH, database, guarded, sharedPolicies, textOf } from './program';
import { releasedGuards } from './releases';
import {
  AnyStatefulSet,
  Backups,
  Claim,
  ClaimRetention,
  Engine,
  GuardPolicies,
  InitialData,
  KubernetesVersion,
  StatefulDatabase,
  StatefulDatabaseProps,
  UpdateStrategy,
} from '../../src';
import { affectedBy } from '../../src/plan/report';
import { prove } from '../../src/prove';
import { planOf } from '../plan/manifests';
import { profile, read } from '../prove/manifests';

const KEPT = {
  'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
  'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
  'helm.sh/resource-policy': 'keep',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
};
const DISPOSABLE = { 'cdk8s-stateful/disposable': 'true' };

const ofKind = (objects: any[], wanted: string): any => objects.find(({ kind }) => kind === wanted);
const guardsIn = (objects: any[]): string[] => [
  ...(ofKind(objects, 'StatefulSet').metadata.labels?.['cdk8s-stateful/order-guard'] === 'true' ? ['order'] : []),
  ...objects.flatMap(({ metadata }) => metadata.annotations?.['cdk8s-stateful/protected-pvcs'] ?? []),
];

/** The objects of a database and of what `more` adds afterwards. */
function appWith(
  more: (chart: Chart, db: StatefulDatabase) => void,
  props: Partial<StatefulDatabaseProps> = {},
): any[] {
  const app = new App();
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const engine = Engine.postgresql({ version: '17' });
  more(chart, new StatefulDatabase(chart, 'db', { engine, replicas: 3, storage: Size.gibibytes(1), ...props }));
  return app.charts.flatMap((each) => Testing.synth(each));
}

const namespace = (annotations?: object) => (chart: Chart) =>
  new Namespace(new Chart(chart.node.root, 'platform'), 'it', { metadata: { name: 'shop', annotations } as any });

describe('the manifests', () => {
  test.each<[string, Partial<StatefulDatabaseProps>, string[]]>([
    ['no property', {}, ['order', 'data-db-*']],
    ['an old Kubernetes', { kubernetes: KubernetesVersion.of('1.29') }, ['order', 'data-db-*']],
    ['one guard that is asked for', { guards: { order: true, installedPolicies: true } }, ['order', 'data-db-*']],
    ['a preview', { guards: { deletionProtection: false } }, ['order']],
    ['no order', { guards: { order: false } }, ['data-db-*']],
    ['mayStartEmpty', { mayStartEmpty: true }, []],
    ['mayStartEmpty, with guards', { mayStartEmpty: true, guards: BOTH }, ['order', 'data-db-*']],
    ['no PVC', { claim: Claim.none() }, []],
    [
      'PVCs that go',
      { mayStartEmpty: false, persistentVolumeClaimRetentionPolicy: { whenDeleted: ClaimRetention.DELETE } },
      ['order'],
    ],
    ['Recreate', { updateStrategy: UpdateStrategy.recreate() }, ['data-db-*']],
  ])('with %s', (_, props, expected) => {
    const objects = database('shop', props);
    expect(guardsIn(objects)).toEqual(expected);
    expect(ofKind(objects, 'StatefulSet').spec.minReadySeconds).toBeUndefined();
  });

  test('a guard that is asked for still needs its policies', () => {
    expect(() => database('shop', { guards: { order: true } })).toThrow('GuardPolicies');
    expect(() => appWith((_, db) => AnyStatefulSet.require(db, { guards: { order: true } }))).toThrow('GuardPolicies');
  });

  test('a later call that asks for the guards adds no second marker', () => {
    const objects = appWith((chart, db) => {
      new GuardPolicies(chart, 'guards');
      AnyStatefulSet.require(db, { guards: { order: true, deletionProtection: true } });
    });
    expect(guardsIn(objects)).toEqual(['order', 'data-db-*']);
    expect(ofKind(objects, 'StatefulSet').metadata.annotations).not.toHaveProperty(['cdk8s-stateful/default-guards']);
  });

  test('tools keep its Namespace, also if that is created later in another chart, and keep their options', () => {
    expect(ofKind(appWith(namespace()), 'Namespace').metadata.annotations).toEqual(KEPT);
    const own = { 'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=confirm' };
    expect(ofKind(appWith(namespace(own)), 'Namespace').metadata.annotations).toEqual({
      ...KEPT,
      'argocd.argoproj.io/sync-options': 'ServerSideApply=true,Prune=confirm,Delete=false',
    });
  });

  test.each([{ mayStartEmpty: true }, { guards: { deletionProtection: false } }])('%j lets the Namespace go', (props) =>
    expect(ofKind(appWith(namespace(), props), 'Namespace').metadata.annotations).toBeUndefined(),
  );

  test('a disposable stage has no protection', () => {
    const objects = appWith(namespace(DISPOSABLE));
    expect([guardsIn(objects), ofKind(objects, 'Namespace').metadata.annotations]).toEqual([['order'], DISPOSABLE]);
    const own = appWith((chart, db) => {
      namespace()(chart);
      db.workload.metadata.addAnnotation('cdk8s-stateful/disposable', 'true');
    });
    expect([guardsIn(own), ofKind(own, 'Namespace').metadata.annotations]).toEqual([['order'], undefined]);
  });

  test('tools keep the PVC of its backups', () => {
    const claim = PersistentVolumeClaim.fromClaimName(Testing.chart(), 'dumps', 'dumps');
    const objects = appWith(
      (chart) => new PersistentVolumeClaim(chart, 'dumps', { metadata: { name: 'dumps' }, storage: Size.gibibytes(1) }),
      { backups: Backups.toClaim(claim) },
    );
    expect(ofKind(objects, 'PersistentVolumeClaim').metadata.annotations).toEqual(KEPT);
  });
});

describe('prove', () => {
  const findings = (objects: any[], options: object = {}): string[] =>
    prove(read(textOf(objects)), { guarantees: ['hygiene/guards'], ...options }).sets.flatMap(({ diagnostics }) =>
      diagnostics.map(({ severity }) => severity),
    );
  const DEFAULT = database('shop');
  const ASKED = database('shop', { guards: BOTH });
  const RELEASED = releasedGuards('1.7.0', 'shared');

  test.each<[string, any[], object, string[]]>([
    ['no policies', DEFAULT, {}, []],
    ['Kubernetes 1.29', DEFAULT, { kubernetes: '1.29' }, []],
    ['the policies', [...DEFAULT, ...sharedPolicies()], {}, []],
    ['their release in the profile', DEFAULT, profile('guardPolicies: 2.0.0'), []],
    ['the policies of 1.7.0', [...DEFAULT, ...RELEASED], {}, ['warning']],
    ['a profile without a release', DEFAULT, profile('guardPolicies: true'), ['warning']],
    ['guards that are asked for, and no policies', ASKED, {}, ['warning', 'warning']],
    ['guards that are asked for, on Kubernetes 1.29', ASKED, { kubernetes: '1.29' }, ['error', 'error']],
  ])('with %s', (_, objects, options, expected) => expect(findings(objects, options)).toEqual(expected));

  test('a patch that deletes PVCs beside the default marker fails only with the policies', () => {
    const retention = JsonPatch.add('/spec/persistentVolumeClaimRetentionPolicy', { whenScaled: 'Delete' });
    const objects = appWith((_, db) => ApiObject.of(db).addJsonPatch(retention));
    expect([findings(objects), findings([...objects, ...sharedPolicies()])]).toEqual([['warning'], ['error']]);
  });

  test('a stated guarantee counts on the guard only with the policies, and on their turns only from 2.0.0 on', () => {
    const stating = DEFAULT.map((object) => {
      if (object.kind !== 'StatefulSet') return object;
      const annotations = { ...object.metadata.annotations, 'cdk8s-stateful/guarantees': 'at least 2 ready' };
      return { ...object, metadata: { ...object.metadata, annotations } };
    });
    const answers = [[], RELEASED, sharedPolicies()].map((policies) => {
      const report = prove(read(textOf([...stating, ...policies])));
      return [report.exitCode, JSON.stringify(report).includes('one pod too many')];
    });
    expect(answers.map(([exitCode]) => exitCode)).toEqual([1, 0, 0]);
    expect(answers.slice(1).map(([, hasRace]) => hasRace)).toEqual([true, false]);
  });
});

describe('plan', () => {
  const failures = (old: any[], next: any[], options: object = {}): string[] =>
    affectedBy(planOf(textOf(old), textOf(next), options))
      .flatMap(({ consequences }) => consequences)
      .flatMap(({ rule, fails }) => (fails ? rule : []));
  const NEXT = guarded('shop');
  const WAITING = NEXT.map((each) =>
    each.kind === 'StatefulSet' ? { ...each, spec: { ...each.spec, minReadySeconds: 10 } } : each,
  );
  const RELEASED = releasedGuards('1.7.0', 'shared');

  test('minReadySeconds goes only when the cluster has the present policies', () => {
    expect(failures([...WAITING, ...RELEASED], [...NEXT, ...RELEASED])).toEqual(['guards']);
    expect(failures(WAITING, NEXT, profile('guardPolicies: true'))).toEqual(['guards']);
    expect(failures(WAITING, NEXT)).toEqual(['guards']);
    expect(failures([...WAITING, ...RELEASED], [...NEXT, ...sharedPolicies()])).toEqual([]);
    expect(failures(WAITING, NEXT, profile('guardPolicies: 2.0.0'))).toEqual([]);
  });

  test('a database that becomes a cache leaves its marker behind, and fails for its data', () => {
    const valkey = (configuration: Record<string, string>): any[] =>
      database('shop', { replicas: 1, engine: Engine.valkey({ version: '9.1', configuration }) });
    expect(failures(valkey({}), valkey({ 'maxmemory-policy': 'allkeys-lru' }))).not.toEqual([]);
  });

  test('a search engine can drop the PVC that it was restored from', () => {
    const claim = PersistentVolumeClaim.fromClaimName(Testing.chart(), 'dumps', 'dumps');
    const props = { engine: Engine.opensearch({ version: '3.3.2' }), tlsSecretName: 'certificate' };
    const restored = database('shop', { ...props, initialData: InitialData.fromBackupsInClaim(claim) });
    expect(guardsIn(restored)).toEqual(['order', 'data-db-* dumps']);
    expect(failures(restored, database('shop', props), profile('guardPolicies: 2.0.0'))).not.toContain('protected');
  });

  /** removals.suite.ts has these moves on a real control plane. */
  test.each([
    [5, 0, ['guards']],
    [4, 0, ['guards']],
    [3, 0, []],
    [0, 5, []],
  ])('the first ordinal moves from %d to %d', (from, to, expected) => {
    const [old, next] = [from, to].map((ordinalsStart) => guarded('shop', { ordinalsStart }));
    expect(failures(old, next).filter((rule) => rule === 'guards')).toEqual(expected);
  });
});
