import { snippets, textOf } from './manual';
import { ENGINES } from '../../src/images';
import { isImageOf } from '../../src/images/reference';
import { READINESS_MODELS, readinessOf } from '../../src/subject/readiness';
import { admittedBy } from '../prove/manifests';

/** Goal: the table has the model that the prover infers from each probe. Method: put each probe into a manifest. */
const page = textOf('reference/readiness');

const cellsOf = (line: string): string[] =>
  line
    .replace(/\\\|/g, '\0')
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.replace(/\0/g, '|').trim());
const codes = (cell: string): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, code]) => code);
const [models, engines] = [...page.matchAll(/(?:^\|.*\n)+/gm)].map(([table]) =>
  table.trimEnd().split('\n').map(cellsOf),
);

function probe(code: string): string {
  if (code.startsWith('/')) return `{httpGet: {path: '${code}', port: 8080}}`;
  if (code.startsWith('tcp ')) return `{tcpSocket: {port: ${code.slice('tcp '.length)}}}`;
  return `{exec: {command: [sh, -c, '${code}']}}`;
}

/** The claim turns NATS into JetStream, and the variable makes a Kafka broker a controller too. */
const inferred = (image: string, code: string): string =>
  readinessOf(
    admittedBy(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  selector: {matchLabels: {app: db}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: ${image}, env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}], readinessProbe: ${probe(code)}}]
`).statefulSets[0],
  ).text.split(' ')[0];

const [[, ...columns], , ...rows] = engines;
const cases = rows.flatMap(([image, ...cells]) =>
  codes(image.split(',').slice(0, 2).join().replace(/-js/, '')).flatMap((name) =>
    cells.flatMap((cell, column) => codes(cell).map((code) => ({ name, code, model: codes(columns[column])[0] }))),
  ),
);

test.each(cases)('$name with $code is $model', ({ name, code, model }) => expect(inferred(name, code)).toBe(model));

test('each command of the page is one of these probes', () => {
  expect(cases.map(({ code }) => code)).toEqual(
    expect.arrayContaining(snippets('reference/readiness', 'inline').map(({ text }) => text)),
  );
});

test('the page has all models and all engines', () => {
  expect(models.slice(2).map(([name]) => codes(name)[0])).toEqual([...READINESS_MODELS, 'primary']);
  const images = rows.flatMap(([image]) => codes(image));
  // Other images with Galera are known for their quorum only.
  expect(
    ENGINES.filter(
      ({ name, probes, imageNames }) =>
        probes !== undefined && name !== 'galera' && !images.some((image) => isImageOf(image, imageNames)),
    ).map(({ name }) => name),
  ).toEqual([]);
  expect(cases.length).toBeGreaterThan(30);
});
