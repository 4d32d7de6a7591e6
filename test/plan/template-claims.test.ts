/** A claim that the controller has created from a template, and that the new manifests have as an object. */
import { SET, changed, planOf, read } from './manifests';
import type { Applier } from '../../src/manifest/applier';
import { plan } from '../../src/plan';

const claim = (spec: string, name = 'data-db-0', metadata = ''): string =>
  `\n---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}${metadata}}, spec: {${spec}}}`;
const sized = (size: string, mode = 'ReadWriteOnce'): string =>
  `accessModes: [${mode}], resources: {requests: {storage: ${size}}}`;

function answerTo(added: string, old = SET) {
  const { objects, accepted, exitCode } = planOf(old, old + added);
  const { outcome, consequences = [] } = objects.find(({ kind }) => kind === 'PersistentVolumeClaim')!;
  const rows = consequences.flatMap(({ headline, details }) =>
    details.map(({ label, lines }) => `${headline} ${label}: ${lines.join('; ')}`),
  );
  return { outcome, rows: rows.join('\n'), accepted, exitCode };
}

const FAST = changed(SET, 'accessModes:', 'storageClassName: fast, accessModes:');

test.each([
  ['a smaller size', sized('1Gi'), /field can not be less than/],
  ['another access mode', sized('10Gi', 'ReadWriteMany'), /spec is immutable/],
  ['another class', `${sized('10Gi')}, storageClassName: slow`, /spec is immutable/],
])('the API server refuses %s', (_name, spec, error) => {
  const answer = answerTo(claim(spec), FAST);
  expect(answer).toMatchObject({
    outcome: 'refused',
    accepted: false,
    exitCode: 1,
    rows: expect.stringMatching(error),
  });
  expect(answer.rows).toContain('instead: StatefulSet db has created data-db-0 from its volumeClaimTemplate');
});

test('another row does not hide the refusal', () => {
  const volume =
    '\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteMany], nfs: {server: nas, path: /}}}';
  const answer = answerTo(claim(`${sized('1Gi')}, volumeName: disk`), SET + volume);
  expect(answer).toMatchObject({ outcome: 'refused', rows: expect.stringMatching(/^REJECTED/) });
});

test.each([
  ['without the class of the template', sized('20Gi'), FAST],
  ['with a class, which may be the default one', `${sized('20Gi')}, storageClassName: fast`, SET],
  ['with the name of its volume', `${sized('20Gi')}, volumeName: pvc-0a1b2c3d-0000`, SET],
])('a larger one grows %s', (_name, spec, old) => {
  expect(answerTo(claim(spec), old)).toMatchObject({
    exitCode: 0,
    rows: expect.stringContaining('CHANGES grows: from 10Gi to 20Gi'),
  });
});

test.each(['data-db-3', 'data-db-00', 'other-db-0'])('%s is a new claim', (name) => {
  expect(answerTo(claim(sized('1Gi'), name))).toMatchObject({ outcome: 'created', rows: '' });
});

test('a tool that forces a refused update deletes the data', () => {
  const forced = claim(sized('1Gi'), 'data-db-0', ', annotations: {kustomize.toolkit.fluxcd.io/force: enabled}');
  expect(answerTo(forced).rows).toContain('DATA LOSS data: data-db-0 is deleted with its data');
});

test.each<[Applier['tool'], Applier['object'], number]>([
  ['Helm', { name: 'db' }, 1],
  ['Helm', { name: 'db', takeOwnership: true }, 0],
  ['Flux HelmRelease', { spec: {} }, 0],
  ['Flux HelmRelease', { spec: { upgrade: { disableTakeOwnership: true } } }, 1],
  ['Argo CD', {}, 0],
])('%s with %j has the exit code %d', (tool, object, exitCode) => {
  const [old, written] = [SET, SET + claim(sized('20Gi'))].map((text) => ({
    ...read(text),
    applier: { tool, object, where: { file: 'tool.yaml', line: 1, column: 1 } },
  }));
  expect(plan(old, written).exitCode).toBe(exitCode);
});
