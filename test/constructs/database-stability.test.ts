import { join } from 'node:path';
import { App, Chart, Size, Testing } from 'cdk8s';
import { Construct } from 'constructs';
import { frozenObjects } from '../released/frozen';
import { withoutPath } from './support';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';

/**
 * Changes of user code must not lose data. Pods find their claims by name, Services find pods by label, and the API server refuses a new selector or
 * claim template for an existing set. So none of these may depend on the path or id of the construct, or on the version of this library.
 *
 * stability.test.ts tests the same for a StatefulWorkload alone. `npm run suite -- package/plus` tests other versions of cdk8s,
 * constructs and cdk8s-plus.
 */
const DATABASES: [string, StatefulDatabaseProps][] = [
  [
    'postgresql',
    {
      engine: Engine.postgresql({ version: '17' }),
      replicas: 3,
      storage: Size.gibibytes(10),
      credentials: Credentials.fromSecretName('passwords'),
    },
  ],
  ['zookeeper', { engine: Engine.zookeeper(), replicas: 3, tls: false, storage: Size.gibibytes(10) }],
];

function database(scope: Construct, id: string, props: StatefulDatabaseProps): void {
  new StatefulDatabase(scope, id, props);
}

/** All objects that a chart synthesizes. */
function synthesized(fill: (chart: Chart) => void, chart = new Chart(Testing.app(), 'shop')): any[] {
  fill(chart);
  return withoutPath(Testing.synth(chart));
}

/** A chart at another path, in an app with other constructs. */
function elsewhere(): Chart {
  const app = new App();
  new Chart(app, 'other');
  return new Chart(new Construct(new Construct(app, 'production'), 'europe'), 'storage');
}

describe.each(DATABASES)('all objects of %s stay the same', (_, props) => {
  const before = synthesized((chart) => database(chart, 'db', props));

  test('if it is moved to another chart, below other constructs', () => {
    expect(synthesized((chart) => database(new Construct(chart, 'deep'), 'db', props), elsewhere())).toEqual(before);
  });

  test('if its id changes but its name is given', () => {
    expect(synthesized((chart) => database(chart, 'Renamed', { ...props, name: 'db' }))).toEqual(before);
  });

  test('if another database is added before it', () => {
    const names = new Set(before.map((object) => object.metadata.name));
    const beside = synthesized((chart) => {
      database(chart, 'another', props);
      database(chart, 'db', props);
    });
    expect(beside.filter((object) => names.has(object.metadata.name))).toEqual(before);
  });
});

test('a database with another id and no name shares no objects or claims with the first', () => {
  const [, props] = DATABASES[0];
  const identity = (id: string) => synthesized((chart) => database(chart, id, props)).flatMap(lasting);
  expect(identity('db').filter((line) => identity('other').includes(line))).toEqual([]);
});

/**
 * Fields that can be changed in an existing StatefulSet: pkg/apis/apps/validation/validation.go,
 * ValidateStatefulSetUpdate, v1.28
 */
const CHANGEABLE = [
  'replicas',
  'template',
  'updateStrategy',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
  'ordinals',
];

/** The parts of an object whose change would lose data, pods or clients, one per line. */
function lasting(object: any): string[] {
  const {
    kind,
    metadata: { name },
    spec,
  } = object;
  const line = (field: string, value: unknown) => `${kind} ${name}: ${field} ${JSON.stringify(value)}`;
  if (kind === 'StatefulSet') {
    const fixed = Object.entries(spec).filter(
      ([field]) => !CHANGEABLE.includes(field) && field !== 'volumeClaimTemplates',
    );
    const claims = (spec.volumeClaimTemplates ?? []).map((claim: any) =>
      line('claims', [claim.metadata.name, claim.spec.accessModes, claim.spec.volumeMode]),
    );
    return [
      ...fixed.map(([field, value]) => line(field, value)),
      ...claims,
      line('pods', spec.template.metadata.labels),
    ];
  }
  if (kind === 'Service')
    return [
      line('selector', spec.selector),
      line('clusterIP', spec.clusterIP),
      line(
        'ports',
        spec.ports.map(({ port }: any) => port),
      ),
    ];
  return spec?.selector ? [line('selector', spec.selector)] : [`${kind} ${name.replace(/-[\da-f]{8}$/, '')}`];
}

// Existing clusters have these objects. If a line changes, the API server refuses the upgrade, or the upgrade starts with empty claims.
test.each(DATABASES)('the names, selectors and claims of %s match those of release 1.7.0', (name, props) => {
  const released = frozenObjects(join(__dirname, `testdata/${name}-1.7.0.yaml.gz`));
  const present = synthesized((chart) => database(chart, 'db', props)).flatMap(lasting);
  // Each database has gained the marker of its guard, and the Deployment that issues its certificate.
  const isKept = (line: string) => !/^\w+ db-(deletion-protection|accounts)\b/.test(line);
  expect(present.filter(isKept)).toEqual(released.flatMap(lasting).filter(isKept));
  expect(present).toEqual(expect.arrayContaining(released.flatMap(lasting)));
});
