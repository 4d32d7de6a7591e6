/**
 * Measures how the time and memory of `prove` grow with the size of the input, for ordinary files and for 10 and 100 times as many objects.
 *
 *   npm run bench -- growth [KIND...]
 */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { costOf, withPackage } from './cost';
import { grouped, table } from './table';

const service = (name: string): string => `apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {clusterIP: None, selector: {app: ${name}}, ports: [{port: 80}]}
`;

const statefulSet = (name: string, replicas: number | string = 3): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ${name}}
spec:
  serviceName: ${name}
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: main
        image: registry.example/${name}:1.0
        readinessProbe: {tcpSocket: {port: 80}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

const many = (count: number, document: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => document(index));

/** A set with other documents in its file. */
const beside = (others: readonly string[]): string[] => [service('web'), statefulSet('web'), ...others];

interface Kind {
  readonly counts: readonly number[];
  readonly documents: (count: number) => readonly string[];
}

const KINDS: { readonly [kind: string]: Kind } = {
  'documents that are no objects': {
    counts: [1_000, 10_000, 100_000],
    documents: (count) => many(count, () => 'a: 1\n'),
  },
  'objects of other kinds': {
    counts: [100, 1_000, 10_000],
    documents: (count) =>
      beside(many(count, (i) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c${i}}\ndata: {a: b}\n`)),
  },
  'services': { counts: [100, 1_000, 10_000], documents: (count) => beside(many(count, (i) => service(`s${i}`))) },
  'sets': {
    counts: [10, 100, 1_000],
    documents: (count) => many(count, (i) => `${service(`web${i}`)}---\n${statefulSet(`web${i}`)}`),
  },
  'sets that are refused': {
    counts: [30, 300, 3_000],
    documents: (count) => many(count, (i) => statefulSet(`web${i}`, 'three')),
  },
  'sets without their Service': {
    counts: [10, 100, 1_000],
    documents: (count) => many(count, (i) => statefulSet(`web${i}`)),
  },
  'claims': {
    counts: [100, 1_000, 10_000],
    documents: (count) =>
      beside(
        many(
          count,
          (i) => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-web-${i}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`,
        ),
      ),
  },
  'nodes': {
    counts: [10, 100, 1_000],
    documents: (count) =>
      beside(
        many(
          count,
          (i) => `apiVersion: v1
kind: Node
metadata: {name: n${i}, labels: {kubernetes.io/hostname: n${i}, topology.kubernetes.io/zone: z${i % 3}}}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
`,
        ),
      ),
  },
};

/** All static rules, but only one scenario, because the time to explore does not depend on the size of a file. */
const ARGUMENTS = ['--no-cache', '--kubernetes', '1.34', '--workers', '1', '--scenario', 'bootstrap'];

withPackage((folder, program) => {
  const file = join(folder, 'manifests.yaml');
  const wanted = process.argv.slice(2);
  const rows = Object.entries(KINDS)
    .filter(([kind]) => wanted.length === 0 || wanted.includes(kind))
    .map(([kind, { counts, documents }]) => [
      kind,
      ...counts.flatMap((count) => {
        writeFileSync(file, documents(count).join('---\n'));
        const { seconds, megabytes } = costOf(folder, program, 'prove', ...ARGUMENTS, file);
        return [grouped(count), `${seconds.toFixed(1)} s, ${megabytes.toFixed(0)} MB`];
      }),
    ]);
  console.log(table([['what grows', ...['1', '10', '100'].flatMap((times) => [`${times} times`, 'cost'])], ...rows]));
});
