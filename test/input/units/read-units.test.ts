import { kustomization, object, set } from './files';
import { copies, read, rendered, setsIn } from './read';

describe('plain manifests', () => {
  test('are one unit without a name, whatever their folders', () => {
    const units = read({
      'a/db.yaml': set('db'),
      'b/c/cache.yaml': set('cache'),
      'service.yaml': object('Service', 'db'),
    });
    expect(setsIn(units)).toEqual({ '(all)': ['db', 'cache'] });
    expect(units.units[0]).toMatchObject({ files: 3, objects: 3, diagnostics: [] });
  });

  test('are one unit per folder if a set is defined twice', () => {
    const units = read({
      'dev/db.yaml': set('db'),
      'dev/more/cache.yaml': set('cache'),
      'prod/db.yaml': set('db', 5),
      'other/web.yaml': set('web'),
    });
    expect(setsIn(units)).toEqual({ dev: ['db', 'cache'], prod: ['db'], other: ['web'] });
  });

  test('are one unit per file if a folder defines a set twice', () => {
    expect(setsIn(read({ 'db/v1.yaml': set('db'), 'db/v2.yaml': set('db') }))).toEqual({
      'db/v1.yaml': ['db'],
      'db/v2.yaml': ['db'],
    });
  });

  test('in the folder that the user named stay together, and a repeated object is reported', () => {
    const { units } = read({ 'dist/a.yaml': set('db'), 'dist/b.yaml': set('db') }, { named: ['dist'] });
    expect(units).toMatchObject([{ diagnostics: [{ rule: 'manifest/duplicate-object' }] }]);
  });

  test('stay together if only a Namespace is defined twice', () => {
    const files = {
      'a/db.yaml': set('db'),
      'a/namespace.yaml': object('Namespace', 'shop'),
      'b/cache.yaml': set('cache'),
      'b/namespace.yaml': object('Namespace', 'shop'),
    };
    expect(setsIn(read({ 'kustomization.yaml': kustomization(), ...files }))).toEqual({ a: ['db'], b: ['cache'] });
    expect(read(files).units).toMatchObject([{ diagnostics: [] }]);
    expect(read({ ...files, 'a/again.yaml': object('Namespace', 'shop') }).units).toMatchObject([
      { diagnostics: [{ rule: 'manifest/duplicate-object' }] },
    ]);
  });
});

describe('YAML that is not an object', () => {
  const others = {
    'values.yaml': 'replicas: 3\nautoscaling:\n  kind: StatefulSet\n',
    'grafana/datasource.yaml': 'apiVersion: 1\ndatasources: [{name: a, url: "{{ $labels.a }}"}]\n',
    'ci/workflow.yaml': 'on: push\njobs: {}\n',
    'settings.json': '{"a": {"apiVersion": "v1"}}',
  };

  test('is ignored and counted', () => {
    const units = read({ 'db.yaml': set('db'), ...others });
    expect(units).toMatchObject({ passedOver: 4, units: [{ diagnostics: [] }] });
  });

  test('is reported if the user named the file', () => {
    expect(read({ 'values.yaml': others['values.yaml'] }, { named: ['values.yaml'] }).units).toMatchObject([
      { diagnostics: [{ rule: 'manifest/not-an-object' }] },
    ]);
  });

  test.each([
    ['a set without an apiVersion', 'kind: StatefulSet\nmetadata: {name: db}\n', 'not-an-object'],
    ['an object that is indented', '  kind: StatefulSet\n  metadata: {name: db}\n', 'not-an-object'],
    ['broken YAML of an object', `${set('db')} x: [\n`, 'syntax'],
  ])('is distinguished from %s', (_name, text, rule) => {
    expect(read({ 'db.yaml': text, 'web.yaml': set('web') }).units[0].diagnostics).toMatchObject([
      { rule: `manifest/${rule}` },
    ]);
  });
});

describe('kustomizations', () => {
  const files = {
    'base/kustomization.yaml': kustomization('db.yaml'),
    'base/db.yaml': set('db'),
    'overlays/dev/kustomization.yaml': 'bases: [../../base]\npatches: [{path: patch.yaml}]\n',
    'overlays/dev/patch.yaml': set('db', 1),
    'overlays/prod/Kustomization': kustomization('../../base/'),
    'parts/kustomization.yml': `kind: Component\n${kustomization('cache.yaml')}`,
    'parts/cache.yaml': set('cache'),
  };
  const outputs = { 'overlays/dev': set('db', 1), 'overlays/prod': set('db') };

  test('are units unless another refers to them, and their files belong to no other unit', () => {
    expect(setsIn(read(files, { outputs }))).toEqual({ 'overlays/dev': ['db'], 'overlays/prod': ['db'] });
  });

  test('locate each field in the files: in a patch if that changes it', () => {
    const [
      {
        manifests: {
          statefulSets: [dev],
        },
      },
      {
        manifests: {
          statefulSets: [prod],
        },
      },
    ] = read(files, { outputs }).units;
    expect(dev.at('spec', 'replicas')).toEqual({ file: 'overlays/dev/patch.yaml', line: 5, column: 3 });
    expect(prod.at('spec', 'replicas')).toEqual({ file: 'base/db.yaml', line: 5, column: 3 });
    // A field that a patch only repeats is located in the base.
    expect(dev.at('metadata', 'name')).toMatchObject({ file: 'base/db.yaml', line: 3 });
  });

  test('that cannot be rendered are reported with the reason, and the others are read', () => {
    const units = read(files, { outputs: { 'overlays/prod': set('db') } });
    expect(setsIn(units)).toEqual({ 'overlays/prod': ['db'] });
    expect(units.leftOut).toMatchObject([
      {
        message: 'overlays/dev is not proved, because it cannot be rendered: it is broken',
        where: { file: 'overlays/dev/kustomization.yaml' },
      },
    ]);
  });

  test('without a StatefulSet are not rendered', () => {
    const definition = `${object('CustomResourceDefinition', 'dbs.example.com', 'apiextensions.k8s.io/v1')}spec: {description: A StatefulSet is made of it}\n`;
    read({
      'web/kustomization.yaml': kustomization('web.yaml', 'db.yaml'),
      'web/web.yaml': object('Service', 'web'),
      'web/db.yaml': definition,
    });
    expect(rendered).toEqual([]);
  });

  test.each([
    'https://example.com/db.yaml',
    'github.com/example/db?ref=v1',
    'git@example.com:team/db.git',
    'git::https://example.com/db',
    'ssh://git@example.com/db',
    'HTTPS://example.com/db.yaml',
    ' https://example.com/db.yaml',
  ])('that load %s, directly or not, are rendered from a copy without it', (remote) => {
    const { units } = read(
      {
        'base/kustomization.yaml': kustomization('db.yaml', remote),
        'base/db.yaml': set('db'),
        'prod/kustomization.yaml': kustomization('../base'),
      },
      { outputs: { prod: set('db') } },
    );
    expect(units[0].diagnostics).toMatchObject([
      {
        rule: 'manifest/left-out',
        message: `${remote.trim()} is left out, because nothing is fetched without --fetch`,
        where: { file: 'base/kustomization.yaml' },
      },
    ]);
    expect(Object.keys(copies[0]).sort()).toEqual([
      'base/db.yaml',
      'base/kustomization.yaml',
      'prod/kustomization.yaml',
    ]);
    expect(JSON.parse(copies[0]['base/kustomization.yaml']).resources).toEqual(['db.yaml']);
  });

  test('that load only remote files, through a folder outside, are not rendered', () => {
    const outside = { '../base/kustomization.yaml': kustomization('https://example.com/db.yaml') };
    expect(read({ 'prod/kustomization.yaml': kustomization('../../base') }, { outside }).leftOut).toMatchObject([
      { rule: 'manifest/left-out' },
    ]);
    expect(rendered).toEqual([]);
  });

  test.each([
    ['a patch', 'patches: [{path: https://example.com/patch.yaml}]\n', 'manifest/not-rendered'],
    ['a component', 'components: [https://example.com/ha]\n', 'manifest/not-rendered'],
    [
      'the content of a ConfigMap',
      'configMapGenerator: [{name: a, files: [b=https://example.com/b]}]\n',
      'manifest/left-out',
    ],
    ['a chart', 'helmCharts: [{name: redis, repo: oci://example.com/charts}]\n', 'manifest/left-out'],
  ])(
    'that load %s from elsewhere are rendered without it, and are not judged in full if it may change a set',
    (_name, text, rule) => {
      const { units } = read(
        { 'db/kustomization.yaml': text + kustomization('db.yaml'), 'db/db.yaml': set('db') },
        { outputs: { db: set('db') } },
      );
      expect(units[0].diagnostics).toMatchObject([{ rule }]);
      expect(JSON.stringify(copies)).not.toContain('example.com');
    },
  );

  test('that refer to each other in a circle are left to kustomize to refuse', () => {
    const circle = {
      'a/kustomization.yaml': kustomization('../b'),
      'b/kustomization.yaml': kustomization('../a', 'db.yaml'),
      'b/db.yaml': set('db'),
    };
    expect(read(circle).leftOut).toMatchObject([{ where: { file: 'a/kustomization.yaml' } }]);
  });
});

describe('charts', () => {
  const chart = {
    'db/Chart.yaml': 'apiVersion: v2\nname: db\n',
    'db/values.yaml': 'replicas: 3\n',
    'db/templates/db.yaml': set('{{ .Release.Name }}', '{{ .Values.replicas }}'),
  };
  const output = `---\n# Source: db/templates/db.yaml\n${set('release-name')}`;

  test('are units, and their templates are not manifests', () => {
    const units = read(chart, { outputs: { db: output } });
    expect(setsIn(units)).toEqual({ db: ['release-name'] });
    expect(units.units[0].manifests.statefulSets[0].at('spec', 'replicas')).toEqual({
      file: 'db/templates/db.yaml',
      line: 5,
      column: 3,
    });
  });

  test('can have templates in other folders, and a template outside of charts is reported', () => {
    const template = set('{{ .name }}', '{{ .replicas }}');
    expect(setsIn(read({ ...chart, 'db/files/more.yaml': template }, { outputs: { db: output } }))).toEqual({
      db: ['release-name'],
    });
    const [{ diagnostics }] = read({ ...chart, 'jobs/more.yaml': template }, { outputs: { db: output } }).units;
    expect(diagnostics).toMatchObject([
      { rule: 'manifest/not-rendered', message: 'jobs/more.yaml is not proved, because it is a template' },
    ]);
  });

  test('in another chart, and library charts, are not units', () => {
    read({
      ...chart,
      'db/charts/sub/Chart.yaml': 'name: sub\n',
      'lib/Chart.yaml': 'name: lib\ntype: library\n',
      'lib/templates/x.yaml': 'kind: StatefulSet',
    });
    expect(rendered.map(({ folder }) => folder)).toEqual(['db']);
  });

  test('without a StatefulSet are not rendered, and their dependencies are named', () => {
    const web = { 'web/Chart.yaml': 'name: web\n', 'web/templates/web.yaml': object('Service', 'web') };
    read(web);
    expect(rendered).toEqual([]);
    const { leftOut } = read({ ...web, 'web/Chart.yaml': 'name: web\ndependencies: [{name: redis}]\n' });
    expect(rendered).toEqual([]);
    expect(leftOut).toMatchObject([{ rule: 'manifest/left-out', where: { file: 'web/Chart.yaml', line: 2 } }]);
  });

  test('get the values that an Application of Argo CD names', () => {
    const application = `${object('Application', 'shop', 'argoproj.io/v1alpha1')}spec:
  source: {path: db, helm: {valueFiles: [prod.yaml, $here/all.yaml], valuesObject: {a: 1}, parameters: [{name: b, value: 'c,d'}]}}
  destination: {namespace: shops}
`;
    expect(read({ ...chart, 'apps/shop.yaml': application }).leftOut[0].message).toContain(
      'its values file db/prod.yaml is not in this repository',
    );
    expect(rendered).toEqual([]);
    read({ ...chart, 'apps/shop.yaml': application, 'db/prod.yaml': 'a: 2\n', 'all.yaml': 'a: 3\n' });
    expect(rendered).toMatchObject([
      {
        release: 'shop',
        namespace: 'shops',
        values: ['db/prod.yaml', 'all.yaml', '.values/inline-0.yaml'],
        set: ['b=c\\,d'],
      },
    ]);
    expect(copies[0]['.values/inline-0.yaml']).toBe('{"a":1}');
  });
});

describe('a folder that Flux applies', () => {
  const flux = (path: string, more = '') =>
    `${object('Kustomization', 'x', 'kustomize.toolkit.fluxcd.io/v1')}spec: {path: ${path}${more}}\n`;

  test('is a unit, even if it is a plain folder or part of another kustomization', () => {
    const units = read(
      {
        'clusters/a.yaml': flux('./apps/db'),
        'clusters/b.yaml': flux('./base'),
        'apps/db/db.yaml': set('db'),
        'web.yaml': set('web'),
        'base/kustomization.yaml': kustomization('c.yaml'),
        'base/c.yaml': set('c'),
        'all/kustomization.yaml': kustomization('../base'),
      },
      { outputs: { base: set('c'), all: set('c') } },
    );
    expect(setsIn(units)).toEqual({ '.': ['web'], 'apps/db': ['db'], 'base': ['c'], 'all': ['c'] });
  });

  test('gets the values of variables, or their defaults, or their names', () => {
    const files = { 'db/db.yaml': `${set('${APP}-db', '${REPLICAS:=5}')}  serviceName: \${SERVICE_NAME}\n` };
    const { units } = read({
      'clusters/a.yaml': flux('db', ', postBuild: {substitute: {APP: shop}}'),
      ...files,
      'web.yaml': set('web'),
    });
    expect(units[1].manifests.statefulSets[0].raw).toMatchObject({
      metadata: { name: 'shop-db' },
      spec: { replicas: 5, serviceName: 'service-name' },
    });
  });
});

test.each(['${REPLICAS}', '$REPLICAS'])(
  'a set whose number is a variable without value is left out: %s',
  (replicas) => {
    const { units, leftOut } = read({ 'db.yaml': set('db', replicas) });
    expect(units).toEqual([]);
    expect(leftOut).toMatchObject([
      {
        message: 'db.yaml is not proved, because the variable REPLICAS has no value in these files',
        advice: expect.stringMatching(/^write a default, such as \$\{REPLICAS:=3\}, or fill it in first: envsubst /),
      },
    ]);
  },
);

test('a file with such a number is left out, and the others of its unit are read', () => {
  const { units, leftOut } = read({ 'db.yaml': set('db', '${REPLICAS}'), 'web.yaml': set('web') });
  expect(units.flatMap(({ manifests }) => manifests.statefulSets.map(({ name }) => name))).toEqual(['web']);
  expect(leftOut.map(({ where }) => where?.file)).toEqual(['db.yaml']);
});

test('a text field with a variable without value gets its name', () => {
  const { units } = read({ 'db.yaml': `${set('db')}  serviceName: "$SERVICE_NAME" # theirs\n` });
  expect(units[0].manifests.statefulSets[0].raw).toMatchObject({ spec: { serviceName: 'service-name' } });
});

test('a variable in a file of a ConfigMap stays for the server that expands it', () => {
  const file = 'server_name: $POD_NAME\nnode.name: ${HOSTNAME}\n';
  const configMap = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\ndata:\n  file: |\n${file.replace(/^./gm, '    $&')}  mode: $MODE\n`;
  const [{ manifests }] = read({ 'db.yaml': `${set('db')}---\n${configMap}` }).units;
  expect(manifests.others[0].raw.data).toEqual({ file, mode: 'mode' });
});

test('variables of scripts are not replaced', () => {
  const script = `${set('db')}  template: {spec: {containers: [{name: a, args: ['echo \${A:=b}'], env: [{name: B, value: '\${C:-d}'}]}]}}\n  more:\n    value: $D\n`;
  expect(JSON.stringify(read({ 'db.yaml': script }).units[0].manifests.statefulSets[0].raw)).toMatch(
    /\$\{A:=b\}.*\$\{C:-d\}.*\$D/,
  );
});
