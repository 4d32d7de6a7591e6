import { Size, Testing } from 'cdk8s';
import { refusals } from './support';
import { Claim, Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import '../../src/jest';

function chartWith(props: Partial<StatefulDatabaseProps>) {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', {
    engine: Engine.postgresql({ version: '17', standalone: true }),
    replicas: 1,
    storage: Size.gibibytes(2),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  return chart;
}

function setOf(props: Partial<StatefulDatabaseProps>): any {
  const objects = Testing.synth(chartWith(props));
  expect(refusals('1.34', objects)).toEqual([]);
  return objects.find(({ kind }) => kind === 'StatefulSet').spec;
}

const zookeeper = { engine: Engine.zookeeper(), credentials: undefined };

test('a template without options changes nothing', () => expect(setOf({ claim: Claim.template() })).toEqual(setOf({})));

test('labels and annotations reach every claim of the engine', () => {
  const metadata = { labels: { 'velero.io/backup': 'enabled' }, annotations: { note: 'a b' } };
  expect(setOf({ ...zookeeper, claim: Claim.template(metadata) }).volumeClaimTemplates).toMatchObject([
    { metadata },
    { metadata },
  ]);
});

test.each([
  [Claim.existing('postgres-data'), { persistentVolumeClaim: { claimName: 'postgres-data' } }],
  [Claim.none(), { emptyDir: { sizeLimit: '2Gi' } }],
])('a volume of the pod takes the place of the template: %#', (claim, source) => {
  const { volumeClaimTemplates, template } = setOf({ claim, mayStartEmpty: true });
  expect(volumeClaimTemplates).toBeUndefined();
  expect(template.spec.volumes).toContainEqual({ name: 'data', ...source });
  expect(template.spec.containers).toEqual(setOf({ mayStartEmpty: true }).template.spec.containers);
});

test('a database on its claim and a cache without one are proved', () => {
  expect(chartWith({ claim: Claim.existing('postgres-data') })).toBeProved();
  expect(chartWith({ engine: Engine.valkey({ version: '9.1', sentinel: false }), claim: Claim.none() })).toBeProved();
});

test('the plan refuses labels for the claims of a database that runs, and says what to do', () => {
  const labelled = chartWith({ claim: Claim.template({ labels: { backup: 'nightly' } }) });
  expect(() => expect(labelled).toUpgradeSafelyFrom(chartWith({}))).toThrow(/REJECTED[^]*--cascade=orphan/);
});

test.each<[string, Partial<StatefulDatabaseProps>]>([
  [
    "3 servers share the PVC 'data'",
    { engine: Engine.postgresql({ version: '17' }), replicas: 3, claim: Claim.existing('data') },
  ],
  ["the engine has 2 PVCs (data, datalog), and 'data' is one", { ...zookeeper, claim: Claim.existing('data') }],
  ["the name of the PVC is 'A b'", { claim: Claim.existing('A b') }],
  ["the labels of the PVC['a'] is 'b c'", { claim: Claim.template({ labels: { a: 'b c' } }) }],
])('refuses: %s', (message, props) => expect(() => chartWith(props)).toThrow(message));
