/** Goal: `prove` and `plan` speak for a database as the construct writes it, and not for one that is patched. */
import { ApiObject, Chart, JsonPatch, Size, Testing, Yaml } from 'cdk8s';
import { Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { prove } from '../../src/prove';
import { assurances, testedStart } from '../../src/report/prove/assurances';
import { text as reportText } from '../../src/report/prove/text';
import { planOf } from '../plan/manifests';
import { read } from '../prove/manifests';

const STARTED = 'PostgreSQL 17.12 has started from this construct';
const UNKNOWN = 'Whether the programs in the pods start is not known';

type Edit = (database: StatefulDatabase) => unknown;

function manifests(props: Partial<StatefulDatabaseProps>, edit?: Edit, name = 'db'): string {
  const chart = new Chart(Testing.app(), 'test', { namespace: 'shop' });
  const engine = Engine.postgresql({ version: '17' });
  const database = new StatefulDatabase(chart, name, {
    engine,
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    ...props,
  });
  edit?.(database);
  return Yaml.stringify(...Testing.synth(chart));
}

function said(text: string): string {
  const { sets } = prove(read(text), {});
  return [...testedStart(sets), assurances(sets)].join(' ');
}
const patch =
  (path: string, value: unknown): Edit =>
  ({ workload }) =>
    ApiObject.of(workload).addJsonPatch(JsonPatch.add(`/spec/template/spec/${path}`, value));
const otherScript: Edit = ({ node }) =>
  node
    .findAll()
    .filter((each) => each instanceof kplus.ConfigMap && 'patroni.sh' in each.data)
    .forEach((each) => ApiObject.of(each).addJsonPatch(JsonPatch.replace('/data/patroni.sh', 'exit 1')));

test.each<[string, string, Partial<StatefulDatabaseProps>, Edit?]>([
  ['as it is', STARTED, {}, undefined],
  [
    'with metrics, a certificate and a database',
    STARTED,
    { metrics: true, tlsSecretName: 'certificate' },
    (database) => database.addDatabase('shop'),
  ],
  ['of another minor release', STARTED, { engine: Engine.postgresql({ version: '17.9-trixie' }) }, undefined],
  ['with a patch of its placement', STARTED, {}, patch('tolerations', [{ operator: 'Exists' }])],
  ['of a series that has not run', UNKNOWN, { engine: Engine.postgresql({ version: '16' }) }, undefined],
  ['in an image of its own', UNKNOWN, { image: 'example.com/postgres:17' }, undefined],
  ['with a patched variable', UNKNOWN, {}, patch('containers/0/env/-', { name: 'PGTZ', value: 'UTC' })],
  ['with a patched script', UNKNOWN, {}, otherScript],
])('a database %s', (_, sentence, props, edit) => {
  const text = said(manifests(props, edit));
  expect([STARTED, UNKNOWN].filter((each) => text.includes(each))).toEqual([sentence]);
});

test('beside a started database, the set whose start is not known is named', () => {
  const text = said(`${manifests({})}---\n${manifests({ image: 'example.com/postgres:17' }, undefined, 'other')}`);
  expect(text).toContain(STARTED);
  expect(text).toContain('Whether the programs in other start is not known');
});

test.each(['ghcr.io/immich-app/postgres:17', 'postgis/postgis:17-3.5'])(
  'the data are on the claim, also with the image %s',
  (image) => {
    const printed = reportText(prove(read(manifests({ image })), {}));
    expect(printed).toContain('each pod gets its own PVC back');
    expect(said(manifests({ image }))).not.toMatch(/PVCs|volume/);
  },
);

test('plan knows the effect of the files that the servers apply, and not that of a setting', () => {
  const unknown = (written: string) =>
    planOf(
      manifests({}, (database) => database.addDatabase('shop')),
      written,
    ).sets[0].unknownForData;
  expect(
    unknown(manifests({ replicas: 2 }, (database) => ['shop', 'stock'].map((name) => database.addDatabase(name)))),
  ).toBeUndefined();
  expect(
    unknown(
      manifests({
        engine: Engine.postgresql({ version: '17', parameters: { shared_preload_libraries: 'auto_explain' } }),
      }),
    ),
  ).toContain('parameters');
});
