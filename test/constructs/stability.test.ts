import { join } from 'path';
import { ApiObject, Chart, Size, Testing, Yaml } from 'cdk8s';
import { Construct } from 'constructs';
import { VERSIONS, refusals, withWeb } from './support';
import { AntiAffinity, ClaimRetention, ReadinessModel, StatefulWorkload, UpdateStrategy } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { frozenObjects } from '../released/frozen';

/**
 * Moves in the construct tree, new ids and upgrades must not change the identity of a set: the names of its objects, and the fields that the API
 * server does not let change. Under another name, an object would start without its data.
 */

const LABELS = { app: 'shop', tier: 'data' };

/** A workload with all of its optional objects. */
function everything(scope: Construct, id = 'db', claims = ['data', 'wal']): StatefulWorkload {
  const workload = new StatefulWorkload(scope, id, {
    name: 'shop-db',
    replicas: 3,
    matchLabels: LABELS,
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
    updateStrategy: UpdateStrategy.rollingUpdate({ partition: 1 }),
    persistentVolumeClaimRetentionPolicy: { whenDeleted: ClaimRetention.RETAIN, whenScaled: ClaimRetention.RETAIN },
    antiAffinity: AntiAffinity.REQUIRED.also(AntiAffinity.preferredBy(kplus.Topology.ZONE)),
    topologySpreadConstraints: [{ topology: kplus.Topology.ZONE }],
    clients: [kplus.Pods.select(scope, `${id}-clients`, { labels: { role: 'client' } })],
    readinessModel: ReadinessModel.SELF,
  });
  const container = workload.addContainer({ image: 'shop-db:1.0', ports: [{ number: 5432, name: 'sql' }] });
  for (const name of claims)
    container.mount(`/${name}`, workload.addClaim(name, { storage: Size.gibibytes(10), storageClassName: 'fast' }));
  container.mount('/etc/shop-db', workload.addConfigurationFiles('settings', { 'shop.conf': 'mode = fast\n' }));
  workload.addSidecar({ name: 'metrics', image: 'exporter:1.0' });
  workload.accept('order/update', 'Parallel was chosen on purpose');
  return workload;
}

/** A chart with another naming scheme, as a later release of cdk8s might have. */
class OtherNames extends Chart {
  public generateObjectName(object: ApiObject): string {
    return `other-${object.node.addr}`;
  }
}

const currentObjects = () => {
  const chart = new Chart(Testing.app(), 'shop');
  everything(chart);
  return Testing.synth(chart);
};

test.each<[string, () => Chart, (chart: Chart) => void]>([
  [
    'moved into another construct',
    () => new Chart(Testing.app(), 'shop'),
    (chart) => everything(new Construct(new Construct(chart, 'backend'), 'storage')),
  ],
  ['moved to another chart', () => new Chart(Testing.app(), 'back-office'), everything],
  ['moved to a chart in a chart', () => new Chart(new Chart(Testing.app(), 'outer'), 'inner'), everything],
  ['given another id', () => new Chart(Testing.app(), 'shop'), (chart) => everything(chart, 'Database')],
  [
    'given its claims in another order',
    () => new Chart(Testing.app(), 'shop'),
    (chart) => everything(chart, 'db', ['wal', 'data']),
  ],
  [
    'in a chart without hashes in its names',
    () => new Chart(Testing.app(), 'shop', { disableResourceNameHashes: true }),
    everything,
  ],
  ['named by another release of cdk8s', () => new OtherNames(Testing.app(), 'shop'), everything],
])('a workload that is %s synthesizes the same objects', (change, makeChart, fill) => {
  const chart = makeChart();
  fill(chart);
  const [before, after] = [currentObjects(), Testing.synth(chart)];
  // Volume mounts keep the order of the calls, so this change rolls the pods, but their identity must stay.
  if (change.startsWith('given its claims')) expect(identities(after)).toEqual(identities(before));
  else expect(after).toEqual(before);
});

test('an isolated workload synthesizes the same objects after a move', () => {
  const synthesized = (scopeOf: (chart: Chart) => Construct) => {
    const chart = Testing.chart();
    withWeb(scopeOf(chart), { isolate: true });
    return Testing.synth(chart);
  };
  expect(synthesized((chart) => new Construct(chart, 'deep'))).toEqual(synthesized((chart) => chart));
});

test('two workloads with different names share no object names', () => {
  const chart = Testing.chart();
  withWeb(chart, { name: 'one' }, 'a');
  withWeb(chart, { name: 'two' }, 'b');
  const names = Testing.synth(chart).map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  expect(new Set(names).size).toBe(names.length);
  expect(Yaml.stringify(...Testing.synth(chart))).not.toContain('cdk8s.io/metadata.addr');
});

interface Identity {
  readonly object: string;
  readonly fixed: unknown;
}

/**
 * The fields that an update must not change: those in apps/validation/validation.go:ValidateStatefulSetUpdate, and pod
 * selectors.
 */
function identities(objects: readonly any[]): Identity[] {
  return objects
    .map(({ apiVersion, kind, metadata, spec = {} }) => {
      const { serviceName, podManagementPolicy, selector, podSelector, clusterIP } = spec;
      // The API server gives each template this type, whether it is written or not.
      const type = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
      const volumeClaimTemplates = spec.volumeClaimTemplates?.map((template: object) => ({ ...type, ...template }));
      return {
        object: `${apiVersion} ${kind} ${metadata.name}`,
        fixed: { serviceName, podManagementPolicy, selector, volumeClaimTemplates, podSelector, clusterIP },
      };
    })
    .sort((a, b) => (a.object < b.object ? -1 : 1));
}

describe('upgrades', () => {
  /** Manifests of earlier releases. Never rewrite these files: add one for each new release. */
  const RELEASES = ['0.0.0', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0'];
  const released = (release: string) => frozenObjects(join(__dirname, 'testdata', `released-${release}.yaml.gz`));

  test.each(RELEASES)('the objects of release %s still exist, with the same selectors and claims', (release) => {
    expect(identities(currentObjects())).toEqual(identities(released(release)));
  });

  test.each(RELEASES.flatMap((release) => VERSIONS.map((version) => [release, version])))(
    'the objects of release %s can be updated to the current ones on Kubernetes %s',
    (release, version) => {
      expect(refusals(version, currentObjects(), released(release))).toEqual([]);
    },
  );

  test('these tests would notice another claim size', () => {
    const grown = JSON.parse(JSON.stringify(released(RELEASES[0])).replace('"storage":"10Gi"', '"storage":"20Gi"'));
    expect(identities(currentObjects())).not.toEqual(identities(grown));
    expect(refusals('1.34', currentObjects(), grown).join()).toContain(
      'updates to statefulset spec for fields other than',
    );
  });
});
