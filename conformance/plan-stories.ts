/**
 * Compares plans with stories: recorded sequences of commands on a real control plane (rollout-recording.ts). Each command
 * that changes a set at rest is planned, and the plan must predict the pods and claims until the next command.
 *
 * Skipped: changes of a set that is not at rest, changes to a template whose pods the recorder keeps unready, and changes
 * that the next command interrupts.
 */
import { versionFor } from './plan-changes';
import { type Difference, comparison } from './plan-comparison';
import type { Row } from './rollout-recording';
import { readStory } from './rollout-recording';
import type { Gates } from '../src/kubernetes/gates';
import { defaultGates } from '../src/kubernetes/gates';
import { versionIn } from '../src/kubernetes/version';
import type { JsonObject } from '../src/manifest/json';
import { readManifests } from '../src/manifest/read';
import { list, number, object, text } from '../src/admission/values';
import { plan } from '../src/plan';

/** A command with all changes until the next command that changes something. */
export interface Episode {
  readonly step: Row;
  readonly before: ReadonlyMap<string, JsonObject>;
  readonly rows: readonly Row[];
  /** The manifests of applied quotas, because recordings do not contain ResourceQuota objects. */
  readonly quotas: readonly string[];
}

/** The kinds of objects that affect a set. */
const PLANNED = [
  'StatefulSet',
  'Service',
  'PersistentVolumeClaim',
  'PodDisruptionBudget',
  'ResourceQuota',
  'LimitRange',
];

/** Commands that change nothing. */
const READ_ONLY = /^(?:\(|kubectl (?:get|describe|rollout (?:status|history)|events|logs) )/;

export const keyOf = ({ kind, name }: Row): string => `${kind}/${name}`;

/** Applies one recorded change to the objects. */
export function keepChange(objects: Map<string, JsonObject>, row: Row): void {
  if (row.type === 'DELETED' || row.obj === undefined) objects.delete(keyOf(row));
  else objects.set(keyOf(row), row.obj);
}

export function episodesOf(rows: readonly Row[]): Episode[] {
  const objects = new Map<string, JsonObject>();
  const episodes: (Episode & { rows: Row[] })[] = [];
  let quotas: string[] = [];
  for (const row of rows) {
    if (row.type === 'STEP') {
      if (!READ_ONLY.test(row.cmd ?? '')) episodes.push({ step: row, before: new Map(objects), rows: [], quotas });
      if (/kind: ResourceQuota/.test(row.manifest ?? '')) quotas = [...quotas, row.manifest!];
      if (/^kubectl delete quota/.test(row.cmd ?? '')) quotas = [];
      continue;
    }
    episodes.at(-1)?.rows.push(row);
    keepChange(objects, row);
  }
  return episodes;
}

/** Whether every pod is ready at the revision of the spec, and the controller has seen the spec. */
function isAtRest(set: JsonObject): boolean {
  const [spec, status] = [object(set, 'spec'), object(set, 'status')];
  const replicas = number(spec, 'replicas');
  return (
    ['replicas', 'readyReplicas', 'updatedReplicas'].every((count) => number(status, count) === replicas) &&
    number(status, 'observedGeneration') === number(object(set, 'metadata'), 'generation') &&
    text(status, 'currentRevision') === text(status, 'updateRevision')
  );
}

/** The recorder's kubelets keep pods with these images and annotations from becoming ready. */
const isKeptUnready = (set: JsonObject): boolean => /:(?:broken|crash)|lab\//.test(JSON.stringify(object(set, 'spec')));

/** Whether a finalizer of the recorder prevents the deletion of a claim. */
const hasHeldClaim = (rows: ReadonlyMap<string, JsonObject>): boolean =>
  [...rows].some(
    ([key, { metadata }]) =>
      key.startsWith('PersistentVolumeClaim/') && /example\.com\//.test(JSON.stringify(metadata)),
  );

export function compareStory(file: string): { readonly compared: number; readonly differences: readonly Difference[] } {
  const { name, version, rows } = readStory(file);
  const compared = episodesOf(rows).flatMap((episode) => compareEpisode(episode, version) ?? []);
  return {
    compared: compared.length,
    differences: compared.flatMap(({ differences }, index) =>
      differences.map((each) => ({ ...each, what: `${name} #${index} ${compared[index].command}` })),
    ),
  };
}

interface Compared {
  readonly command: string;
  readonly differences: readonly Omit<Difference, 'what'>[];
}

function compareEpisode({ step, before, rows, quotas }: Episode, version: string): Compared | undefined {
  const specs = rows.filter(({ kind, obj }) => kind === 'StatefulSet' && obj !== undefined);
  const [first, last] = [specs[0], specs.at(-1)];
  if (first?.obj === undefined || last?.obj === undefined || last.type === 'DELETED') return undefined;
  const old = before.get(keyOf(first));
  const isChange =
    number(object(first.obj, 'metadata'), 'generation') !== number(object(old ?? {}, 'metadata'), 'generation');
  if (
    !isChange ||
    (old !== undefined && !isAtRest(old)) ||
    isKeptUnready(first.obj) ||
    hasHeldClaim(before) ||
    !isQuiet(rows)
  ) {
    return undefined;
  }
  const others = [...before].filter(
    ([key]) => PLANNED.some((kind) => key.startsWith(`${kind}/`)) && key !== keyOf(first),
  );
  const read = (set: JsonObject | undefined) => {
    const items = [...others.map(([, each]) => each), ...(set === undefined ? [] : [set])].map(written);
    const texts = [JSON.stringify({ apiVersion: 'v1', kind: 'List', items }), ...quotas];
    return readManifests(texts.map((each, index) => ({ path: `${index}.yaml`, bytes: Buffer.from(each) })));
  };
  const options = {
    kubernetes: versionFor(version),
    featureGates: { ...(old && gatesOf(old, version)), ...gatesOf(first.obj, version) },
  };
  const ours = plan(read(old), read(first.obj), options).sets.find(({ name }) => name === first.name)!;
  const { compare, differences } = comparison();
  const order = (names: readonly string[]): readonly string[] => (ours.unordered ? [...names].sort() : names);
  const status = object(last.obj, 'status');
  compare('deleted', order(deletedIn(rows, before)), order(ours.deleted));
  compare('created', order(namesOf(rows, 'Pod', 'ADDED')), order(ours.created));
  compare('claims created', namesOf(rows, 'PersistentVolumeClaim', 'ADDED').sort(), [...ours.claims.created].sort());
  compare('claims deleted', namesOf(rows, 'PersistentVolumeClaim', 'DELETED').sort(), [...ours.claims.deleted].sort());
  compare(
    'revisions',
    { current: text(status, 'currentRevision'), update: text(status, 'updateRevision') },
    ours.revisions,
  );
  compare('end', isSettled(last.obj) ? 'settled' : 'stuck', ours.end);
  return { command: step.cmd ?? '', differences };
}

/** The gates that the recorded cluster had on: with the gate off, the API server drops the field. */
function gatesOf(set: JsonObject, version: string): Gates {
  const strategy = object(object(set, 'spec'), 'updateStrategy');
  const gates: Gates = {
    ...(object(strategy, 'rollingUpdate').maxUnavailable !== undefined && { MaxUnavailableStatefulSet: true }),
    ...(text(strategy, 'type') === 'Recreate' && { StatefulSetRecreateStrategy: true }),
  };
  const known = defaultGates(versionIn(versionFor(version))!);
  return Object.fromEntries(Object.entries(gates).filter(([gate]) => gate in known));
}

/** Whether the recording went on until nothing changed any more. */
function isQuiet(rows: readonly Row[]): boolean {
  const last = rows.filter(({ kind }) => kind === 'Pod' || kind === 'StatefulSet').at(-1);
  const pods = new Map(rows.filter(({ kind }) => kind === 'Pod').map((row) => [row.name, row]));
  const set = rows.filter(({ kind }) => kind === 'StatefulSet').at(-1)?.obj ?? {};
  if (number(object(set, 'status'), 'availableReplicas') < number(object(set, 'status'), 'readyReplicas')) return false;
  const isOver = [...pods.values()].every(({ type, obj = {} }) => type === 'DELETED' || isReady(obj));
  return last !== undefined && (isOver || rows.at(-1)!.t - last.t > 5);
}

const isReady = (pod: JsonObject): boolean =>
  object(pod, 'metadata').deletionTimestamp === undefined &&
  list(object(pod, 'status'), 'conditions').some(
    (condition) => condition.type === 'Ready' && condition.status === 'True',
  );

export function isSettled(set: JsonObject): boolean {
  const [spec, status] = [object(set, 'spec'), object(set, 'status')];
  return (
    number(status, 'readyReplicas') === number(spec, 'replicas') &&
    number(status, 'replicas') === number(spec, 'replicas')
  );
}

const namesOf = (rows: readonly Row[], kind: string, type: Row['type']): string[] =>
  rows.filter((row) => row.kind === kind && row.type === type).map(({ name }) => name);

/** The deleted pods in the order of the delete requests, which come before the pods are gone. */
function deletedIn(rows: readonly Row[], before: ReadonlyMap<string, JsonObject>): string[] {
  const going = new Set(
    [...before]
      .filter(([, { metadata }]) => JSON.stringify(metadata).includes('deletionTimestamp'))
      .map(([key]) => key),
  );
  return rows.flatMap((row) => {
    if (row.kind !== 'Pod') return [];
    const isGoing = row.type === 'DELETED' || object(row.obj ?? {}, 'metadata').deletionTimestamp !== undefined;
    if (!isGoing) going.delete(keyOf(row));
    if (!isGoing || going.has(keyOf(row))) return [];
    going.add(keyOf(row));
    return [row.name];
  });
}

export const API_VERSIONS: { readonly [kind: string]: string } = {
  StatefulSet: 'apps/v1',
  ControllerRevision: 'apps/v1',
  PodDisruptionBudget: 'policy/v1',
  EndpointSlice: 'discovery.k8s.io/v1',
};

/** The object as a user would write it: without status and the server's metadata. */
function written(of: JsonObject): JsonObject {
  const { name, labels, annotations } = object(of, 'metadata');
  const kind = text(of, 'kind');
  return {
    apiVersion: API_VERSIONS[kind] ?? 'v1',
    kind,
    metadata: { name, labels, annotations },
    spec: of.spec,
  };
}
