import { diagnosticsOf } from './sound';

/** The parts of a set called db, each as YAML in flow style without its braces. */
export interface Parts {
  readonly replicas?: number;
  readonly container?: string;
  /** The mounts, by default the claim data at /data. */
  readonly mounts?: string;
  readonly pod?: string;
  /** Beside the labels of the pod. */
  readonly podMetadata?: string;
  readonly metadata?: string;
  readonly claim?: string;
  /** Other objects, each with its braces. */
  readonly objects?: readonly string[];
}

export function server(image: string, parts: Parts = {}): string {
  const {
    replicas = 1,
    container = '',
    mounts = '{name: data, mountPath: /data}',
    pod = '',
    podMetadata = '',
    metadata = '',
    objects = [],
  } = parts;
  const { claim = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}' } = parts;
  return `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, ${metadata}}
spec:
  replicas: ${replicas}
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}, ${podMetadata}}
    spec: {containers: [{name: db, image: "${image}", volumeMounts: [${mounts}], ${container}}], ${pod}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {${claim}}}]
${objects.map((each) => `---\n${each}\n`).join('')}`;
}

/** An object of the core group, unless the kind begins with its apiVersion. */
export function other(kind: string, name: string, rest = '', metadata = ''): string {
  const [last, apiVersion = 'v1'] = kind.split(' ').reverse();
  return `{apiVersion: ${apiVersion}, kind: ${last}, metadata: {name: ${name}, ${metadata}}, ${rest}}`;
}

/** Variables as a field of a container. */
export const env = (values: { readonly [name: string]: string }): string =>
  `env: ${JSON.stringify(Object.entries(values).map(([name, value]) => ({ name, value })))}`;

/** The parts for a file that is mounted from a ConfigMap, beside the claim. */
export const withFile = (folder: string, name: string, text: string, data = '/data'): Parts => ({
  mounts: `{name: data, mountPath: ${data}}, {name: files, mountPath: ${folder}}`,
  pod: 'volumes: [{name: files, configMap: {name: files}}]',
  objects: [other('ConfigMap', 'files', `data: {${name}: ${JSON.stringify(text)}}`)],
});

/** The findings of a rule on the set: `severity message`. */
export const saidBy =
  (rule: string) =>
  (image: string, parts: Parts = {}): string[] =>
    diagnosticsOf(server(image, parts))
      .filter((each) => each.rule === rule)
      .map(({ severity, message }) => `${severity} ${message}`);

/** Expects one finding, with this severity at its beginning and these words in it. */
export const one = (severity: string, words: string) => [
  expect.stringMatching(new RegExp(`^${severity} .*${words.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')}`)),
];
