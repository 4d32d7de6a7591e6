/** Goal: a reviewer can skip the scripts, and an operator can read them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart, ChartProps, Size, Testing, Yaml, YamlOutputType } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { commentedScripts } from '../../projenrc/scripts';
import { Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { SCRIPT_CODE } from '../../src/constructs/scripts/script-code';
import { deployment } from '../connections/clients';
import { snippet, textOf } from '../docs/manual';
import { VARIANTS } from '../engines/synthesized-scripts';

const DISABLED = { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };
const hasScript = (value: unknown): boolean => JSON.stringify(value).includes('From cdk8s-stateful');
const named = (objects: any[], name: string) => objects.find(({ metadata }) => metadata.name === name);
const podOf = ({ spec }: any) => (spec?.jobTemplate ?? { spec }).spec?.template;

function addShop(chart: Chart, props: Partial<StatefulDatabaseProps> = {}, application = chart): Chart {
  const engine = Engine.postgresql({ version: '17' });
  const required = { engine, replicas: 1, storage: Size.gibibytes(1) };
  const shop = new StatefulDatabase(chart, 'db', { ...required, ...props }).addDatabase('shop');
  const api = deployment(application);
  shop.connect(api);
  shop.migrate(api, { args: ['migrate'] });
  return chart;
}

const shop = (chartProps?: ChartProps, props?: Partial<StatefulDatabaseProps>): any[] =>
  Testing.synth(addShop(new Chart(Testing.app(), 'shop', chartProps), props));

/** Each file that a pod takes from a ConfigMap by its key is there. */
function expectMountable(objects: any[]): void {
  for (const { spec } of objects.map(podOf).filter(Boolean)) {
    const volume = spec.volumes?.find(({ name }: any) => name === 'database-scripts');
    const keys = volume ? Object.keys(named(objects, volume.configMap.name).data) : [];
    for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
      const paths = JSON.stringify({ ...container, volumeMounts: [] }).match(/(?<="\. )\/[^"]+/g) ?? [];
      for (const path of paths) {
        const { subPath } = container.volumeMounts.find(({ mountPath }: any) => mountPath === path);
        expect(volume.configMap.items).toContainEqual({ key: subPath, path: subPath });
        expect(keys).toContain(subPath);
      }
    }
  }
}

describe.each(VARIANTS.filter(({ name }) => name.endsWith('all features')))('$name', ({ objects }) => {
  // The application of some variants has a second database.
  const own = objects.filter(({ metadata }) => metadata.name.startsWith('db'));

  test('has scripts only in ConfigMaps, which come last', () => {
    const pods = own.map(podOf).filter(Boolean);
    const containers = pods.flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers]);
    expect(containers.filter(({ name }) => name !== 'database-ca-bundle').filter(hasScript)).toEqual([]);
    const first = own.findIndex((object) => object.kind === 'ConfigMap' && hasScript(object));
    expect(own.slice(first).filter((object) => object.kind !== 'ConfigMap' || !hasScript(object))).toEqual([]);
    expectMountable(own);
  });

  test('has each script once, with unbroken lines', () => {
    const files = own.flatMap(({ data = {} }) => Object.values<string>(data)).filter(hasScript);
    expect(new Set(files).size).toBe(files.length);
    expect(files.filter((text) => text.includes('$\\\n'))).toEqual([]);
  });

  // The annotation of a client-side apply has the whole object: TotalAnnotationSizeLimitB of apimachinery.
  test('fits a client-side apply', () => {
    for (const object of own) expect(JSON.stringify(object).length).toBeLessThan(256 * 1024);
  });
});

test('a script is in its ConfigMap as it is in the source', () => {
  const { data, metadata } = named(shop(), 'db-scripts');
  expect(data['shared-await-turn.sh']).toContain('${');
  expect(data['shared-record-migration.sh']).toContain(SCRIPT_CODE['shared/record-migration.sh']);
  expect(metadata.annotations).toEqual(DISABLED);
});

test('the package has each script under the name in its first line, with its parts and comments', () => {
  const commented = commentedScripts();
  expect(commented['shared/record-migration.sh']).toMatch(/^# \w+ .*\.$/m);
  for (const name of JSON.stringify(shop()).match(/(?<=src\/constructs\/engines\/)[\w./-]+/g)!) {
    const lines = SCRIPT_CODE[name as keyof typeof SCRIPT_CODE].split('\n');
    expect(lines.filter((line) => !commented[name].includes(line.trim()))).toEqual([]);
  }
});

test('a changed script replaces the pods that run it, and no others', () => {
  const code = SCRIPT_CODE as { [path: string]: string };
  const [before, original] = [shop(), code['shared/record-founding.sh']];
  code['shared/record-founding.sh'] += '\necho new';
  try {
    const changed = shop().filter((object, index) => JSON.stringify(object) !== JSON.stringify(before[index]));
    expect(changed.map(({ metadata }) => metadata.name)).toEqual([expect.stringMatching(/^db-record-/), 'db-scripts']);
    expect(named(before, changed[0].metadata.name)).toBeUndefined();
  } finally {
    code['shared/record-founding.sh'] = original;
  }
});

test.each<ChartProps>([{ namespace: 'shop-${STAGE}' }, { labels: { stage: '${STAGE}' } }])(
  'with %j, Flux has to read the ConfigMaps, and finds only that variable',
  (props) => {
    const objects = shop(props);
    expect(JSON.stringify(objects)).not.toContain('fluxcd.io/substitute');
    expect([...new Set(JSON.stringify(objects).match(/\$[{$]\w*/g))]).toEqual(['${STAGE']);
  },
);

test('a migration in another namespace has its scripts there', () => {
  const app = Testing.app();
  const preview = new Chart(app, 'preview', { namespace: 'preview' });
  const servers = Testing.synth(addShop(new Chart(app, 'shop', { namespace: 'shop' }), {}, preview));
  const objects = Testing.synth(preview);
  expectMountable(objects);
  expect(objects.at(-1).metadata.namespace).toBe('preview');
  expect(Object.keys(objects.at(-1).data)).toEqual(['shared-await-turn.sh', 'shared-record-migration.sh']);
  expect(named(servers, 'db-scripts').data).not.toHaveProperty(['shared-await-turn.sh']);
});

test('an app with a file for each object writes the same objects', () => {
  const app = new App({
    outdir: Testing.app().outdir,
    yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE,
  });
  addShop(new Chart(app, 'shop'));
  app.synth();
  const folder = join(app.outdir, 'shop');
  const written = readdirSync(folder).flatMap((file) => loadAll(readFileSync(join(folder, file), 'utf8')));
  expect(new Set(written)).toEqual(new Set(loadAll(Yaml.stringify(...shop()))));
});

test('the files that the manual marks as generated have all scripts but the SQL of the accounts', () => {
  const { outdir } = Testing.app();
  const inFolder = new Proxy(App, { construct: (_, [props]) => new App({ ...props, outdir }) });
  const code = snippet('how-to/update-the-library', 'new App');
  const app: App = new Function('App', 'YamlOutputType', `return ${code}`)(inFolder, YamlOutputType);
  addShop(new Chart(app, 'shop'), { name: 'orders' });
  app.synth();
  const marked = textOf('how-to/update-the-library').match(/[\w.-]+(?= linguist-generated)/g)!;
  const withScripts = readdirSync(outdir).filter((file) => hasScript(readFileSync(join(outdir, file), 'utf8')));
  expect(new Set(withScripts)).toEqual(new Set([...marked, 'ConfigMap.orders-accounts.k8s.yaml']));
});
