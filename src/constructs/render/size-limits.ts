/** Ends the synthesis for an object that `kubectl apply` cannot apply, or whose containers Linux cannot start. */
import type { ApiObject } from 'cdk8s';
import { mergePolicy } from './merged-peers';
import { thousands } from '../../base/format';
import type { Container } from '../../manifest/api/types';
import { annotationOf } from '../../manifest/metadata';
import { annotationBytes, appliedAnnotationBytes, byteLength, jsonBytes, MAX_SIZE } from '../../manifest/object-size';
import { allContainers, podSpec, rawPodTemplate } from '../../manifest/workloads';
import { refuse } from '../validation/refuse';

/** For the namespace, the labels and the annotations that a tool adds. */
const RESERVE = 1024;

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';

const isServerSide = (json: any): boolean =>
  /\b(?:ServerSideApply|Replace)=true\b/.test(annotationOf(json, SYNC_OPTIONS) ?? '');

const fitsAnnotation = (json: any): boolean => appliedAnnotationBytes(json) + RESERVE <= MAX_SIZE.annotations;

/** How the program gets a smaller object. */
function remedyFor({ kind, node }: ApiObject): string {
  if (kind === 'NetworkPolicy')
    return 'Name fewer clients: select their pods by a label that they share, or their namespace';
  if (node.scopes.some((scope) => scope.node.id === 'Accounts')) {
    return 'Spread the databases, roles and connections over several StatefulDatabases';
  }
  return kind === 'ConfigMap'
    ? 'Put large files into an image or into several ConfigMaps, and write fewer settings'
    : 'Move large values to files, and give it fewer variables and connections';
}

/** The bytes of a text after the kubelet has replaced each `$(NAME)`. */
const expandedBytes = (text: string, variables: ReadonlyMap<string, number>): number =>
  Array.from(text.matchAll(/\$\$|\$\(([\w.-]+)\)/g)).reduce(
    (sum, [written, name]) => sum - written.length + (variables.get(name) ?? (name ? written.length : 1)),
    byteLength(text),
  );

/** The texts that the kernel gets for the processes of a container, each with its bytes. */
function textsOfProcesses(container: Container): [what: string, bytes: number][] {
  const { env = [], command = [], args = [], lifecycle = {}, startupProbe, readinessProbe, livenessProbe } = container;
  const variables = new Map<string, number>();
  for (const { name, value = '' } of env) variables.set(name, expandedBytes(value, variables));
  const actions = [lifecycle.postStart, lifecycle.preStop, startupProbe, readinessProbe, livenessProbe];
  const words = [...command, ...args, ...actions.flatMap((action) => action?.exec?.command ?? [])];
  return [
    ...[...variables].map(([name, bytes]): [string, number] => [`the variable ${name}`, `${name}=`.length + bytes]),
    ...words.map((word): [string, number] => ['an argument', expandedBytes(word, variables)]),
  ];
}

function dataBytes({ kind, data = {}, binaryData = {}, stringData = {} }: any): number {
  if (kind !== 'ConfigMap' && kind !== 'Secret') return 0;
  const [texts, encoded] = kind === 'Secret' ? [stringData, data] : [data, binaryData];
  const sizes = Object.values(encoded ?? {}).map((value) => Buffer.byteLength(String(value), 'base64'));
  return sizes.reduce((sum, size) => sum + size, byteLength(Object.values(texts ?? {}).join('')));
}

/** An object below this size is far from each limit. */
const SURELY_SMALL = 16 * 1024;

/** @param json the rendered object. A NetworkPolicy that is too large is first made smaller, in place */
export function requireSize(object: ApiObject, json: any): void {
  const title = `the ${json.kind} ${json.metadata?.name}`;
  for (const container of allContainers(podSpec(json))) {
    const [what, bytes] = textsOfProcesses(container).find(([, size]) => size > MAX_SIZE.argument) ?? [];
    if (bytes === undefined) continue;
    refuse(
      object,
      `${what} of the container ${container.name} in ${title} has ${thousands(bytes)} bytes`,
      `Linux starts no program with more than ${thousands(MAX_SIZE.argument)} in one`,
      'Put a long text into a file, and mount it. If the library writes it, write fewer settings',
    );
  }
  if (JSON.stringify(json).length < SURELY_SMALL) return;
  if (json.kind === 'NetworkPolicy' && !fitsAnnotation(json)) mergePolicy(json.spec);
  const requireAtMost = (what: string, bytes: number, most: number, why: string): void => {
    if (bytes > most)
      refuse(object, `${what} ${thousands(bytes)} bytes`, `${why} ${thousands(most)}`, remedyFor(object));
  };
  requireAtMost(`the values of ${title} have`, dataBytes(json), MAX_SIZE.data, 'the API server takes');
  for (const annotated of [json, rawPodTemplate(json) ?? {}]) {
    requireAtMost(
      `annotations in ${title} have`,
      annotationBytes(annotated),
      MAX_SIZE.annotations,
      'the API server takes',
    );
  }
  requireAtMost(`${title} has`, jsonBytes(json) + RESERVE, MAX_SIZE.request, 'etcd takes');
  if (fitsAnnotation(json) || isServerSide(json)) return;
  refuse(
    object,
    `${title} needs ${thousands(appliedAnnotationBytes(json) + RESERVE)} bytes of annotations`,
    `kubectl apply copies it into one, and the API server takes ${thousands(MAX_SIZE.annotations)}`,
    `${remedyFor(object)}. If Helm, Flux or a server-side apply deploys it, say so on this construct: ` +
      `metadata.addAnnotation('${SYNC_OPTIONS}', 'ServerSideApply=true')`,
  );
}
