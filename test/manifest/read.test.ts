import { STATEFUL_SET, file, read, told } from './files';
import { LIMITS } from '../../src/manifest/limits';
import { readManifests } from '../../src/manifest/read';

describe('documents', () => {
  it('reads several objects of several kinds in one file', () => {
    const result = read(
      `${STATEFUL_SET}---\n# empty\n---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\n--- # comment\napiVersion: v1\nkind: Secret\nmetadata: {name: s, namespace: prod}\n`,
    );
    expect(told(result)).toEqual([]);
    expect(result.objects).toBe(3);
    expect(result.manifests.statefulSets.map(({ name, namespace }) => [name, namespace])).toEqual([['web', 'default']]);
    expect(result.manifests.services.map(({ name }) => name)).toEqual(['web']);
    expect(result.manifests.others.map(({ kind, namespace }) => [kind, namespace])).toEqual([['Secret', 'prod']]);
  });

  it('reads JSON, a byte order mark and Windows line ends', () => {
    expect(read('\ufeff{"apiVersion":"v1","kind":"Service","metadata":{"name":"a"}}').manifests.services).toHaveLength(
      1,
    );
    const [set] = read(STATEFUL_SET.replaceAll('\n', '\r\n')).manifests.statefulSets;
    expect(set.at('spec', 'template', 'metadata')).toMatchObject({ line: 11, column: 5 });
  });

  it('sorts files by path', () => {
    const service = (name: string) => `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\n`;
    const { manifests } = readManifests([file('b.yaml', service('second')), file('a.yaml', service('first'))]);
    expect(manifests.services.map(({ name }) => name)).toEqual(['first', 'second']);
  });

  it('skips a document that it cannot read', () => {
    const result = read(`a: [\n---\n${STATEFUL_SET}`);
    expect(result.diagnostics).toHaveLength(1);
    expect(result.manifests.statefulSets).toHaveLength(1);
  });

  it('flattens lists, and gives the items of a typed list their type', () => {
    const result = read(
      'apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Service, metadata: {name: a}}\n- apiVersion: v1\n  kind: ServiceList\n  items:\n  - metadata: {name: b}\n',
    );
    expect(told(result)).toEqual([]);
    expect(result.manifests.services.map(({ name, at }) => [name, at('metadata', 'name').line, at().column])).toEqual([
      ['a', 4, 3],
      ['b', 8, 5],
    ]);
  });
});

// Goal: items are read the same one by one and as a whole list. Method: an anchor makes the reader parse the whole list.
describe('a list as kubectl prints it', () => {
  const itemsOf = (text: string) => text.replace(/^(?=.)/gm, '  ').replace(/^ {2}(?=apiVersion)/gm, '- ');
  const service = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: é\n  labels:\n    a: b\n';
  const others =
    'apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: ConfigMap\n  metadata: {}\n-\n- ~\n- text\n- a: 1\n';
  const list = (label: string) => `apiVersion: v1
# items below their key
items:
${itemsOf(`${STATEFUL_SET}${service}${others}apiVersion: v1\nkind: Pod\nmetadata:\n  name: web-0\n`)}kind: List
metadata:
  resourceVersion: ${label}
`;

  it('gives the same objects, locations and findings', () => {
    const [itemwise, whole] = ['""', '&anchor ""'].map((label) => {
      const { manifests, objects, ...result } = read(list(label));
      const places = Object.values(manifests)
        .flat()
        .map(({ at, apiVersion, kind, name, raw }) => [
          apiVersion,
          kind,
          name,
          at(),
          at('metadata', 'name'),
          at('metadata', 'labels', 'a'),
          at('spec', 'template'),
          raw,
        ]);
      // An empty item is located at its dash or on the line before.
      return { objects, places, found: told(result).map((line) => line.replace(/ \d+:\d+(?=.* empty)/, '')) };
    });
    expect(itemwise.places).toHaveLength(4);
    expect(itemwise.found).toHaveLength(4);
    expect(itemwise).toEqual(whole);
  });
});

describe('a list in JSON that is larger than a document may be', () => {
  const objects = [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'a', annotations: { odd: '}]"\\{[é𝄞' } },
      spec: { ports: [{ port: 80 }] },
    },
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'b' }, spec: { replicas: 'x'.repeat(300) } },
  ];
  const json = (items: readonly object[], indentation?: number) =>
    `${JSON.stringify({ apiVersion: 'v1', metadata: { finalizers: ['items'] }, items, kind: 'List' }, null, indentation)}\n`;
  const readWith = (text: string, bytesPerDocument: number) =>
    readManifests([file('a', text)], { ...LIMITS, bytesPerDocument });
  const seen = ({ manifests, diagnostics }: ReturnType<typeof readManifests>) => [
    diagnostics,
    Object.values(manifests)
      .flat()
      .map(({ raw, at }) => [raw, at('metadata', 'name'), at('spec')]),
  ];

  it.each([undefined, 2, 4])('is read item by item, with the same results: indented by %d', (indentation) => {
    const text = json(objects, indentation);
    const { length } = new TextEncoder().encode(text);
    expect(seen(readWith(text, length - 1))).toEqual(seen(readWith(text, length)));
    expect(told(readWith(text, length - 1))).toEqual([]);
  });

  it.each([
    ['with an additional comma', json(objects, 2).replace('    }\n  ],', '    },\n  ],')],
    ['without a comma', json(objects, 2).replace('    },\n    {', '    }\n    {')],
    ['cut off', json(objects, 2).slice(0, -5)],
    ['of another kind', json(objects, 2).replace('"List"', '"Other"')],
  ])('is refused %s', (_, text) => {
    expect(told(readWith(text, text.length - 1))).toEqual([
      `manifest/limit 1:1 the document is larger than ${text.length - 1} bytes`,
    ]);
  });
});

describe('diagnostics', () => {
  it.each([
    ['hello\n', 'manifest/not-an-object 1:1 not a Kubernetes object: this is text'],
    ['- a\n', 'manifest/not-an-object 1:1 not a Kubernetes object: this is a list'],
    ['3\n', 'manifest/not-an-object 1:1 not a Kubernetes object: this is a number'],
    ['# c\nreplicas: 3\n', 'manifest/not-an-object 2:1 not a Kubernetes object: apiVersion not set, kind not set'],
    ['kind: Service\nmetadata: {name: a}\n', 'manifest/not-an-object 1:1 not a Kubernetes object: apiVersion not set'],
    ['apiVersion: v1\nmetadata: {name: a}\n', 'manifest/not-an-object 1:1 not a Kubernetes object: kind not set'],
    [
      'apiVersion: 1\nkind: Service\nmetadata: {name: a}\n',
      'manifest/not-an-object 1:1 not a Kubernetes object: apiVersion and kind must be strings',
    ],
    ['--- a: 1\n', 'manifest/separator 1:1 invalid Yaml document separator: a:'],
    [
      'apiVersion: v1\nkind: X\n...\nb: 1\n',
      'manifest/unread 4:1 what follows is not read: the document has already ended',
    ],
    [
      '  apiVersion: v1\n  kind: X\n b: 1\n',
      'manifest/unread 3:2 what follows is not read: the document has already ended',
    ],
    [
      'apiVersion: v1\nkind: Service\nmetadata: {name: a}\nkind: Pod\n',
      'manifest/duplicate-key 4:1 key "kind" already set in map',
    ],
    [
      'apiVersion: apps/v1beta1\nkind: StatefulSet\n',
      'manifest/removed-api 1:1 apps/v1beta1 StatefulSet is gone since Kubernetes 1.16',
    ],
    [
      'apiVersion: apps/v1beta2\nkind: StatefulSet\n',
      'manifest/removed-api 1:1 apps/v1beta2 StatefulSet is gone since Kubernetes 1.16',
    ],
    [
      'apiVersion: extensions/v1beta1\nkind: StatefulSet\n',
      'manifest/removed-api 1:1 extensions/v1beta1 StatefulSet is gone since Kubernetes 1.16',
    ],
    [
      'apiVersion: apps/v1\nkind: Statefulset\n',
      'manifest/unknown-kind 2:1 no kind "Statefulset" is registered for version "apps/v1"',
    ],
    [
      'apiVersion: v1\nkind: Service\nmetadata: {generateName: a-}\n',
      'manifest/generated-name 3:12 Service has a generateName, so its name is not known before it is created',
    ],
    [
      'apiVersion: v1\nkind: Service\nmetadata:\n  labels: {}\n',
      'rollout/admitted 3:1 Service "" is invalid: metadata.name: Required value: name or generateName is required',
    ],
    [
      'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {}\n',
      'rollout/admitted 3:1 StatefulSet.apps "" is invalid: metadata.name: Required value: name or generateName is required',
    ],
  ])('%j', (text, expected) => {
    expect(
      told(read(text)).filter((line) => !line.includes('"kind" already') || expected.includes('"kind" already')),
    ).toEqual([expected]);
  });

  it('distinguishes a template from a manifest that quotes one', () => {
    expect(told(read('apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}\n'))).toEqual([
      'manifest/template 4:9 this is a template, not a manifest',
    ]);
    expect(told(read('{{- if .Values.enabled }}\napiVersion: v1\n{{- end }}\n'))).toEqual([
      'manifest/template 1:1 this is a template, not a manifest',
    ]);
    expect(
      told(read('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: "{{ $labels.pod }}"}\n')),
    ).toEqual([]);
  });

  it.each([
    ['\u00a0', 'no-break space (U+00A0)'],
    ['\u2003', 'hidden character (U+2003)'],
  ])('names a space that hides the end of a key: %j', (space, name) => {
    const {
      diagnostics: [{ advice }],
    } = read(`apiVersion: v1\nkind: Service\nmetadata:\n  name:${space}a\n  labels: {}\n`);
    expect(advice).toBe(`write a space for the ${name} in line 4, column 8`);
  });

  it('distinguishes limits of this tool from mistakes that Kubernetes refuses', () => {
    const reasonOf = (text: string) => read(text).diagnostics[0].reason;
    expect(reasonOf(`apiVersion: v1\nkind: Service\nspec: ${'['.repeat(100)}\n`)).toMatch(/^input is bounded/);
    expect(reasonOf('apiVersion: v1\nkind: Service\nspec: [\n')).toBe('Kubernetes refuses the document too');
  });

  it('names the Markdown fence of a manifest that was copied from a web page', () => {
    const {
      diagnostics: [{ advice }],
    } = read(`\`\`\`yaml\n${STATEFUL_SET}\`\`\`\n`);
    expect(advice).toBe('leave out the lines with ```, which are Markdown');
  });

  it('names both locations of a repeated object', () => {
    const result = readManifests([file('a.yaml', STATEFUL_SET), file('b.yaml', `---\n${STATEFUL_SET}`)]);
    expect(result.diagnostics).toEqual([
      expect.objectContaining({
        rule: 'manifest/duplicate-object',
        message: 'StatefulSet default/web was already defined at a.yaml:4',
        where: { file: 'b.yaml', line: 5, column: 3 },
      }),
    ]);
    expect(result.manifests.statefulSets).toHaveLength(1);
  });

  it('locates bytes that are not UTF-8', () => {
    const bytes = Uint8Array.from([...new TextEncoder().encode('a: 1\nb: é€𝄞'), 0xc3, 0x28]);
    expect(told(readManifests([{ path: 'a', bytes }]))).toEqual(['manifest/encoding 2:8 invalid UTF-8 at byte 17']);
    expect(told(readManifests([{ path: 'a', bytes: Uint8Array.from([0x61, 0, 0x3a, 0]) }]))).toEqual([
      'manifest/syntax 1:2 control characters are not allowed',
    ]);
    expect(told(readManifests([{ path: 'a', bytes: Uint8Array.from([0xed, 0xa0, 0x80]) }]))).toEqual([
      'manifest/encoding 1:1 invalid UTF-8 at byte 0',
    ]);
  });
});

// PowerShell writes UTF-16 with >. kubectl reads files with apimachinery's decoder, which gives these answers.
describe('UTF-16 with a byte order mark', () => {
  const bytes = (text: string) => new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le'));
  const swapped = (text: string) => new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le').swap16());

  it.each([
    ['little', bytes],
    ['big', swapped],
  ])('is read, %s end first', (_, encode) => {
    const result = readManifests([{ path: 'a', bytes: encode(STATEFUL_SET.replaceAll('\n', '\r\n')) }]);
    expect(told(result)).toEqual([]);
    expect(result.manifests.statefulSets.map(({ at }) => at('metadata', 'name').line)).toEqual([4]);
  });

  it('is read completely, although kubectl applies only the first document', () => {
    const service = 'apiVersion: v1\nkind: Service\nmetadata: {name: a}\n';
    const result = readManifests([{ path: 'a', bytes: bytes(`${STATEFUL_SET}---\n${service}`) }]);
    expect(told(result)).toEqual(['manifest/unread 18:1 kubectl applies nothing from here on: the file is UTF-16']);
    expect(result.manifests.statefulSets).toHaveLength(1);
    expect(result.manifests.services.map(({ at }) => at('metadata'))).toEqual([{ file: 'a', line: 21, column: 1 }]);
    expect(told(readManifests([{ path: 'a', bytes: bytes(`---\n${service}---\n# the end\n`) }]))).toEqual([]);
  });

  it('is refused if a character is cut off', () => {
    const half = readManifests([{ path: 'a', bytes: bytes('a: 1').subarray(0, 7) }]);
    expect(told(half)).toEqual(['manifest/encoding 1:1 invalid UTF-16']);
  });
});

// Groups without a dot belong to Kubernetes, so a kind that resembles one of theirs is misspelt. Others may belong to other programs.
describe('types that do not exist', () => {
  const adviceOf = (apiVersion: string, kind: string) => {
    const { diagnostics } = read(`apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: a\n`);
    return diagnostics.map(({ rule, where, advice }) => [rule, where?.line, advice]);
  };

  it.each([
    ['apps/v1', 'StatefullSet', 2, 'write kind: StatefulSet'],
    ['apps/v1', 'StatefulSets', 2, 'write kind: StatefulSet'],
    ['apps/v1', 'statefulset', 2, 'write kind: StatefulSet'],
    ['v1', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['apps', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['app/v1', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['extensions/v1', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['v1', 'StatefullSet', 2, 'write apiVersion: apps/v1 and kind: StatefulSet'],
    ['v1', 'Servce', 2, 'write kind: Service'],
    ['apps/v1', 'Service', 1, 'write apiVersion: v1'],
    ['storage.k8s.io/v1', 'Storageclass', 2, 'write kind: StorageClass'],
    ['core/v1', 'Services', 2, 'write apiVersion: v1 and kind: Service'],
    ['v1', 'PodDisruptionBudget', 1, 'write apiVersion: policy/v1'],
    ['policy/v2', 'PodDisruptionBudget', 1, 'write apiVersion: policy/v1'],
    ['apps/v1', 'PersistentVolumeClaims', 2, 'write apiVersion: v1 and kind: PersistentVolumeClaim'],
    ['v1', 'NetworkPolicy', 1, 'write apiVersion: networking.k8s.io/v1'],
    ['apps/v1', 'STS', 2, 'write kind: StatefulSet'],
    ['v1', 'Ｓｅｒｖｉｃｅ', 2, 'write kind: Service'],
    ['v1', 'pvc', 2, 'write kind: PersistentVolumeClaim'],
    ['apps.k8s.io/v1', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['k8s.io/apps/v1', 'StatefulSet', 1, 'write apiVersion: apps/v1'],
    ['batch/v1', 'Workflow', 2, 'write one of its kinds: CronJob, Job'],
  ])('%s %s', (apiVersion, kind, line, advice) => {
    expect(adviceOf(apiVersion, kind)).toEqual([['manifest/unknown-kind', line, advice]]);
  });

  it.each([
    ['v1', 'Config'],
    ['v1', 'Template'],
    ['v1', 'Role'],
    ['v1', 'DeploymentConfig'],
    ['skaffold/v4beta6', 'Config'],
    ['extensions/v1beta1', 'Ingress'],
    ['extensions/v1beta1', 'Deployment'],
    ['batch/v1beta1', 'CronJob'],
    ['apps.kruise.io/v1beta1', 'StatefulSet'],
    ['apps.kruise.io/v1beta1', 'StatefullSet'],
    ['serving.knative.dev/v1', 'Service'],
    ['networking.k8s.io/v1beta1', 'Ingress'],
    ['events.k8s.io/v1', 'Event'],
    ['apps/v1', 'DeploymentList'],
    ['constructor', 'constructor'],
  ])('%s %s may exist', (apiVersion, kind) => {
    expect(adviceOf(apiVersion, kind)).toEqual([]);
  });
});

describe('locations of fields', () => {
  const text = `apiVersion: apps/v1
kind: StatefulSet
metadata: &metadata
  name: web
  labels: &labels {app: web,
    tier: "a b"}
spec:
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      containers:
      - &one
        name: one
        image: |
          nginx
      - <<: *one
        name: two
`;
  const [set] = read(text).manifests.statefulSets;

  it.each<[(string | number)[], number, number]>([
    [[], 1, 1],
    [['metadata', 'name'], 4, 3],
    [['metadata', 'labels', 'tier'], 6, 5],
    [['spec', 'template', 'spec', 'containers', 0], 14, 9],
    [['spec', 'template', 'spec', 'containers', 0, 'image'], 15, 9],
    [['spec', 'template', 'spec', 'containers', 1, 'name'], 18, 9],
    // A merged field is written at the anchor.
    [['spec', 'template', 'spec', 'containers', 1, 'image'], 15, 9],
    // A field that is not written has the location of its parent.
    [['spec', 'template', 'spec', 'containers', 7, 'image'], 12, 7],
    [['spec', 'replicas'], 7, 1],
    [['metadata', 'name', 'first'], 4, 3],
    [['spec', 'selector', 'matchLabels', 'app'], 5, 20],
  ])('%j is at %d:%d', (path, line, column) => {
    expect(set.at(...path)).toEqual({ file: 'app.yaml', line, column });
  });
});

// Goal: the set gets the defaults of the old API server (apps/v1beta1/defaults.go), and with the advice a new one accepts it.
describe('a StatefulSet of a removed version', () => {
  const old = STATEFUL_SET.replace('apps/v1', 'apps/v1beta1');
  const readOld = (text: string) => {
    const { removed = [], manifests, diagnostics } = read(text);
    expect(manifests.statefulSets).toEqual([]);
    return { ...removed[0], spec: removed[0].object.raw.spec, advice: diagnostics.map(({ advice }) => advice) };
  };

  it('selects by the labels of its template if it has no selector', () => {
    const { object, apiVersion, since, spec, advice } = readOld(
      old.replace('  selector:\n    matchLabels:\n      app: web\n', ''),
    );
    expect([object.apiVersion, object.name, apiVersion, since]).toEqual(['apps/v1', 'web', 'apps/v1beta1', '1.16']);
    expect(spec).toMatchObject({ serviceName: 'web', selector: { matchLabels: { app: 'web' } } });
    expect(advice).toEqual(['write apiVersion: apps/v1, and selector: {matchLabels: {app: "web"}}']);
  });

  it('keeps its selector', () => {
    const { spec, advice } = readOld(old.replace('      app: web\n  template', '      app: other\n  template'));
    expect(spec).toMatchObject({ selector: { matchLabels: { app: 'other' } } });
    expect(advice).toEqual(['write apiVersion: apps/v1']);
  });

  it('has no selector if its template has no labels either', () => {
    const { spec, advice } = readOld(
      'apiVersion: apps/v1beta1\nkind: StatefulSet\nmetadata: {name: web}\nspec: {template: {spec: {}}}\n',
    );
    expect(spec).toEqual({ template: { spec: {} } });
    expect(advice).toEqual(['write apiVersion: apps/v1']);
  });
});

test('a long separator is shortened in the message', () => {
  const separator = (length: number) => told(read(`--- ${'x'.repeat(length)}\n`))[0].replace(/.*separator: /, '');
  expect([separator(40), separator(41)]).toEqual(['x'.repeat(40), `${'x'.repeat(37)}...`]);
});

test('objects without a name are not duplicates of each other', () => {
  const widget = 'apiVersion: example.org/v1\nkind: Widget\nspec: {items: []}\n';
  expect(told(read(`${widget}---\n${widget}`))).toEqual([]);
});
