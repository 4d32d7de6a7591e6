/** Goal: a stage that is declared disposable closes with one line, and nothing else does. */
import { answer, answerOf, API, client, database, program, server, service } from './stage';
import { planOfUnits } from '../../src/plan';
import { claim, deployment, resource, yaml } from '../input/merge/repository';
import { applierOf, sideOf } from '../tools/versions';

const DECLARED = { annotations: { 'cdk8s-stateful/disposable': 'true' } };
const STAYS = resource('v1', 'ConfigMap', 'settings', {}, { namespace: 'other' });
const namespace = (metadata: object = {}) => resource('v1', 'Namespace', 'default', {}, metadata);
const STAGE = [server('db'), service('db'), client('db'), deployment('photos', 'photos:1', 'photos'), claim('photos')];
const closes = (...objects: object[]) => answer(yaml(STAYS, ...objects), yaml(STAYS));
const PREVIEW = "replicas: 1, mayStartEmpty: true, engine: Engine.postgresql({ version: '17', standalone: true })";
const NAMESPACE = "new Namespace(chart, 'namespace', { metadata: { name: 'shop' } });";

test('by the annotation of its Namespace', () => {
  expect(closes(namespace(DECLARED), ...STAGE)).toMatchObject({ exitCode: 0, rows: ['REMOVED default'] });
  expect(closes(namespace(), ...STAGE).exitCode).toBe(1);
  expect(closes(namespace({ annotations: { 'cdk8s-stateful/disposable': 'false' } }), ...STAGE).exitCode).toBe(1);
});

test('by the annotation of its Kustomization', () => {
  const [declared, other] = [DECLARED, {}].map((metadata) => {
    const applier = applierOf('Flux Kustomization', 'preview', { objects: [], settings: { metadata } });
    return answerOf(planOfUnits([{ before: sideOf(STAGE, { ...applier, isRemoved: true }), after: sideOf([]) }]));
  });
  expect(declared).toMatchObject({ exitCode: 0, rows: ['REMOVED db'] });
  expect(other.exitCode).toBe(1);
});

test('by mayStartEmpty of databases without backups', () => {
  const stage = (props: string) =>
    program(NAMESPACE, API, database('db', props), "db.addDatabase('shop').connect(api);");
  expect(answer(stage(PREVIEW) + `---\n${yaml(STAYS)}`, yaml(STAYS))).toMatchObject({
    exitCode: 0,
    rows: ['REMOVED shop'],
  });
  expect(answer(stage(`${PREVIEW}, backups: Backups.toBucket(bucket)`), yaml(STAYS)).exitCode).toBe(1);
});

test('a PVC that is not declared still fails, with the way to declare it', () => {
  const { rows, text } = closes(namespace(), server('db', {}, DECLARED), ...STAGE.slice(1));
  expect(rows.filter((row) => row.startsWith('DATA LOSS'))).toEqual(['DATA LOSS default']);
  expect(text).toContain('photos is deleted');
  expect(text).toContain("merge the annotation cdk8s-stateful/disposable: 'true' for the Namespace first");
});

test('a client in another stage still fails', () => {
  const outside = { ...client('db.default.svc'), metadata: { name: 'api', namespace: 'other' } };
  expect(answer(yaml(namespace(DECLARED), server('db'), service('db'), outside), yaml(outside)).exitCode).toBe(1);
});

test.each<[string, object[], object[], string[]]>([
  ['a Namespace', [namespace(), ...STAGE], [namespace(DECLARED), ...STAGE], ['default/protection']],
  ['a StatefulSet', [server('db')], [server('db', {}, DECLARED)], ['db/protection']],
  ['a new stage', [STAYS], [STAYS, namespace(DECLARED), ...STAGE], []],
])('the declaration of %s', (_, old, written, failing) => {
  expect(answer(yaml(...old), yaml(...written)).failing).toEqual(failing);
});

test.each([
  ['stays', [namespace(DECLARED)]],
  ['goes', []],
])('the Namespace of another overlay, which %s, does not cover production', (_, remaining) => {
  const units = [
    { name: 'dev', before: sideOf([namespace(DECLARED), server('db')]), after: sideOf(remaining) },
    { name: 'prod', before: sideOf([server('db')]), after: sideOf([]) },
  ];
  expect(planOfUnits(units).sets.map(({ consequences }) => consequences.some(({ fails }) => fails))).toEqual([
    false,
    true,
  ]);
});

test('the Namespace of another unit covers the objects that are deleted with it', () => {
  const units = [[namespace(DECLARED)], STAGE].map((objects, name) => ({
    name: `${name}`,
    before: sideOf(objects),
    after: sideOf([]),
  }));
  expect(planOfUnits(units).exitCode).toBe(0);
});
