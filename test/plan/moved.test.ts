/** Goal: a database that goes to another unit has one row, whose steps pass. */
import { answerOf, API, database, server, service } from './stage';
import type { Applier } from '../../src/manifest/applier';
import { planOfUnits } from '../../src/plan';
import { synthesized } from '../docs/program';
import { claim, deployment } from '../input/merge/repository';
import { applierOf, sideOf } from '../tools/versions';

const TOOLS = {
  'Argo CD': (prune: boolean) => ({ syncPolicy: { automated: { prune } } }),
  'Flux Kustomization': (prune: boolean) => ({ prune }),
};
type Tool = keyof typeof TOOLS;

const by = (tool: Tool, name: string, prunes = true): Applier =>
  applierOf(tool, name, { objects: [], settings: { spec: TOOLS[tool](prunes) } });

const PLAIN = [server('db', {}, {}, { replicas: 3 }), service('db')];
const OWN = synthesized(`${API} ${database('db')} db.addDatabase('shop').connect(api);`);

const moved = (objects: object[], old: Applier, receiver: Applier, written = objects) =>
  answerOf(
    planOfUnits([
      { name: 'old', before: sideOf(objects, old), after: sideOf([], old.isRemoved ? undefined : old) },
      { name: 'new', before: sideOf([], receiver), after: sideOf(written, receiver) },
    ]),
  );

describe.each(Object.keys(TOOLS) as Tool[])('%s', (tool) => {
  test.each([
    ['plain manifests', PLAIN],
    ['a StatefulDatabase', OWN],
  ])('%s get one warning, and none after the first step', (_, objects) => {
    const { rows, text } = moved(objects, by(tool, 'a'), by(tool, 'b'));
    expect(rows).toEqual(['WARNING db']);
    expect(text).toMatch(
      /db-0, db-1, db-2, all at once.*1\. in a merge of its own, write prune: false in \w+ a.*2\. merge the move/,
    );
    expect(moved(objects, by(tool, 'a', false), by(tool, 'b'))).toMatchObject({ exitCode: 0, rows: ['CHANGES db'] });
  });

  test('PVCs that go with the StatefulSet fail', () => {
    const deletes = server('db', {}, {}, { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } });
    expect(moved([deletes], by(tool, 'a'), by(tool, 'b'))).toMatchObject({
      rows: ['DATA LOSS db'],
      failing: ['db/moved'],
    });
  });

  test('a Deployment with its PVC fails', () => {
    const objects = [deployment('notes', 'notes:1', 'files'), claim('files')];
    expect(moved(objects, by(tool, 'a'), by(tool, 'b'))).toMatchObject({
      rows: ['DATA LOSS notes'],
      failing: ['notes/moved'],
    });
  });

  test('the first step does not count in the same merge', () => {
    const units = [
      { name: 'old', before: sideOf(PLAIN, by(tool, 'a')), after: sideOf([], by(tool, 'a', false)) },
      { name: 'new', before: sideOf([], by(tool, 'b')), after: sideOf(PLAIN, by(tool, 'b')) },
    ];
    expect(answerOf(planOfUnits(units)).rows).toEqual(['WARNING db']);
  });

  test('another cluster gets no data', () => {
    const spec = { destination: { server: 'https://other.example.com' }, kubeConfig: { secretRef: { name: 'other' } } };
    const receiver = applierOf(tool, 'b', { objects: [], settings: { spec } });
    expect(moved(PLAIN, by(tool, 'a'), receiver).failing).toEqual(['db/protection']);
  });

  test('a disposable unit takes no data without an acceptance', () => {
    const metadata = { annotations: { 'cdk8s-stateful/disposable': 'true' } };
    const receiver = applierOf(tool, 'b', { objects: [], settings: { metadata } });
    expect(moved(PLAIN, by(tool, 'a', false), receiver).failing).toEqual(['db/protection']);
  });

  test('an edit during the move is judged as an update', () => {
    const edited = [server('db', {}, {}, { replicas: 3, serviceName: 'other' }), service('db')];
    expect(moved(PLAIN, by(tool, 'a', false), by(tool, 'b'), edited).failing).toEqual(['db/rejected']);
  });
});

test('the removal of the old Kustomization in the same merge fails', () => {
  const tool = 'Flux Kustomization';
  expect(moved(PLAIN, { ...by(tool, 'a'), isRemoved: true }, by(tool, 'b'))).toMatchObject({
    rows: ['BREAKS db'],
    failing: ['db/moved'],
  });
});

test('a database fails also if only the next sync with pruning deletes it', () => {
  const applier = by('Argo CD', 'a', false);
  const plan = planOfUnits([{ before: sideOf(PLAIN, applier), after: sideOf([], applier) }]);
  expect(answerOf(plan).failing).toEqual(['db/protection']);
});
