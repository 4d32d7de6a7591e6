/** Goal: each change of a program changes the complete overview, and no change of the library does. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { EXEMPT, OTHER_USES, USES, VALUES } from './api-samples';
import { manifestsOf, PRODUCTION, run } from './program';
import { overview } from '../../src/library';
import { PROPERTIES_ANNOTATION } from '../../src/manifest/annotations';
import { versionsOf } from '../edits/outcome';
import { OPTIONS, PROPERTIES } from '../edits/rows';
import { ENGINES } from '../engines';
import { changed } from '../plan/manifests';

const ofManifests = (text: string): string => overview(text.split('\n---\n').map((each) => JSON.parse(each)));
const overviews = new Map<string, string>();
function ofProgram(program: string): string {
  if (!overviews.has(program)) overviews.set(program, ofManifests(manifestsOf(program)));
  return overviews.get(program)!;
}

const SURFACE = readFileSync(join(__dirname, '../package/surface.txt'), 'utf8');
/** edits.test.ts checks that these have a row for each field. */
const WITH_ROWS = ['StatefulDatabaseProps', ...Object.values(OPTIONS).map(([struct]) => struct)];
const STRUCTS = [...SURFACE.matchAll(/^cdk8s-stateful: interface (\w+)/gm)]
  .map(([, struct]) => struct)
  .filter((struct) => !WITH_ROWS.includes(struct) && !(struct in EXEMPT));

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test('each struct of the API has a use, or a reason', () => expect(STRUCTS.sort()).toEqual(Object.keys(USES).sort()));

describe.each(Object.entries(USES))('%s', (struct, use) => {
  const fields = [...SURFACE.matchAll(new RegExp(`^cdk8s-stateful: ${struct} readonly (\\w+)\\??: (.*)`, 'gm'))]
    .map(([, field, type]) => [field, type.replace(/\{ \[.*\]: (.*); \}/, 'map of $1')])
    .filter(([field]) => !(`${struct}.${field}` in EXEMPT));

  test.each(fields)('%s: %s', (field, type) => {
    const value = VALUES[`${struct}.${field}`] ?? VALUES[field] ?? VALUES[type];
    expect(value).toBeDefined();
    const [without, sample] = ['', `${field}: ${value}`].map((text) =>
      (OTHER_USES[`${struct}.${field}`] ?? OTHER_USES[field] ?? use).replace('FIELD', text),
    );
    expect(ofProgram(sample) !== ofProgram(without)).toBe(true);
  });
});

/** `defaults` selects nothing, and PostgreSQL has no choice of the other two. */
const NOT_OF_POSTGRESQL = ['defaults', 'podManagementPolicy', 'zones'];
const PROPERTIES_TO_TRY: { readonly [engine: string]: readonly string[] | undefined } = {
  postgresql: Object.keys(PROPERTIES).filter((name) => !NOT_OF_POSTGRESQL.includes(name)),
  kafka: ['zones'],
  zookeeper: ['podManagementPolicy'],
};

describe.each(ENGINES)('$name', (engine) => {
  const options = Object.keys(OPTIONS[engine.name]![1]);
  const properties = PROPERTIES_TO_TRY[engine.name];

  test.each([...options, ...(properties ?? [])])('%s', (name) => {
    const pairs = versionsOf(engine, name)
      .slice(0, 2)
      .filter((pair) => !pair.includes(undefined));
    expect(pairs).not.toEqual([]);
    for (const [before, after] of pairs) {
      if (name !== 'name') expect(ofManifests(after!)).toMatch(new RegExp(`^  ${name}[.:]`, 'm'));
      expect(ofManifests(after!) !== ofManifests(before!)).toBe(true);
    }
  });
});

describe('the production example', () => {
  const reviewed = ofProgram(PRODUCTION);

  test('has at most 100 lines', () => expect(reviewed.split('\n').length).toBeLessThanOrEqual(100));

  test.each([
    [
      "ApiObject.of(orders).addJsonPatch(JsonPatch.remove('/spec/template/spec/containers/0/readinessProbe'))",
      'probes: [startup, liveness]',
    ],
    [
      "orders.addPooler().addJsonPatch(JsonPatch.add('/spec/minReadySeconds', 9))",
      'Deployment add /spec/minReadySeconds 9',
    ],
    ["orders.addPooler().metadata.addAnnotation('team', 'shop')", 'team: (text '],
    ["orders.workload.scheduling.attract(Node.labeled(NodeLabelQuery.is('pool', 'spot')))", 'values: [spot]'],
    [
      "orders.workload.containers[0].env.addVariable('TZ', EnvValue.fromValue('UTC'))",
      'workload.postgresql.env.TZ: UTC',
    ],
    [
      "orders.workload.containers[0].mount('/extra', Volume.fromEmptyDir(chart, 'extra', 'extra'))",
      'mount./extra: extra',
    ],
    ["orders.workload.podMetadata.addAnnotation('team', 'shop')", 'workload.podMetadata.team: (text '],
    ["orders.workload.addSidecar({ name: 'logs', image: 'logs:1' })", 'workload.logs: logs:1'],
    ["orders.accept('storage/kept', 'a copy for tests')", 'cdk8s-stateful/accept'],
  ])('shows %s', (edit, line) => {
    expect(reviewed).not.toContain(line);
    expect(ofProgram(PRODUCTION + edit)).toContain(line);
  });

  test('stays when the library changes its scripts, checksums, variables, rights and helper images', () => {
    const manifests = manifestsOf(`${PRODUCTION} orders.addPooler(); shop.migrate(api, { command: ['up'] });`);
    const edits: [RegExp, string][] = [
      [/From cdk8s-stateful,/g, '$& reworded,'],
      [/(?<=")[\da-f]{64}(?=")/g, 'f'.repeat(64)],
      [/(?<=[-_.])[\da-f]{8}(?=")(?<!api-.{8})/gi, '01234567'],
      [/"PRIMARY_CONNECTION"/g, '"OTHER_NAME"'],
      [/"verbs":\[/g, '$&"delete",'],
      [/curlimages\/curl:[\d.]+/g, 'curlimages/curl:99'],
      [/postgres-exporter:v/g, '$&9'],
    ];
    for (const [old] of edits) expect(manifests.match(old)).not.toBeNull();
    expect(ofManifests(edits.reduce((text, [old, next]) => text.replace(old, next), manifests))).toBe(
      ofManifests(manifests),
    );
  });

  test.each([
    ['replicas: 3', "replicas: 3, ofSubclass: 'hunter2'"],
    ["secretName: 'store'", "secretName: 'store', secretAccessKey: 'hunter2'"],
    ["'17'", "'17', parameters: { 'app.jwt_secret': 'hunter2', 'app.source': 'postgres://a:hunter2@b' }"],
    ['const shop', "orders.workload.containers[0].env.addVariable('SALT', EnvValue.fromValue('hunter2')); const shop"],
    [
      'const shop',
      "ApiObject.of(orders).addJsonPatch(JsonPatch.add('/spec/template/spec/containers/0/env/1/value', 'hunter2')); const shop",
    ],
    ['const shop', "new Secret(chart, 'own', { stringData: { a: 'hunter2' } }); const shop"],
    ['image:', "args: ['--password', 'hunter2'], envVariables: { API_KEY: EnvValue.fromValue('hunter2') }, image:"],
  ])('has no secret if %s becomes %s', (from, to) => {
    const program = changed(PRODUCTION, from, to);
    const set = run(program).objects.find(({ kind }) => kind === 'StatefulSet');
    expect(set.metadata.annotations[PROPERTIES_ANNOTATION] + ofProgram(program)).not.toContain('hunter2');
  });
});
