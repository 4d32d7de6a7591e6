/**
 * Compares the API server's answers that src/admission predicts with recorded answers of real servers.
 *
 *   npm run -s conformance -- verdicts conformance/verdicts
 *
 * Each line of a recording has a manifest or a patch, and the server's answer: HTTP code, reason, message, causes, warnings, and the object with its
 * defaults if it is valid. Names, times and addresses that the server generates are not compared.
 */
import { basename } from 'node:path';
import { BadInput, concluded, recordedLines, recordingFiles, runComparison } from './recordings';
import type { Update } from './verdict-bases';
import { baseOf } from './verdict-bases';
import { goValue, patched } from './verdict-patch';
import type { AdmittedKind, Verdict } from '../src/admission/admit';
import { admit, admitScale, invalidVerdict, isAdmittedKind } from '../src/admission/admit';
import { type Misfit, decode } from '../src/admission/codec';
import { invalid, quoted } from '../src/admission/field';
import { minorOf, profileOf } from '../src/admission/profile';
import { same } from '../src/manifest/compare';
import { isObject, type Json, type JsonObject } from '../src/manifest/json';

export interface Recorded {
  readonly id: number;
  readonly server: string;
  readonly what: string;
  readonly op: 'create' | 'update' | 'scale';
  readonly manifest?: JsonObject;
  /** For an update: the old object, if it was recorded. */
  readonly old?: JsonObject;
  readonly kind?: string;
  readonly base?: string;
  readonly patch?: JsonObject;
  readonly http: number;
  readonly reason?: string;
  readonly message?: string;
  readonly causes?: readonly { readonly field?: string; readonly reason: string; readonly message: string }[];
  readonly warnings?: readonly string[];
  readonly result?: JsonObject;
}

export interface Difference {
  readonly aspect: string;
  readonly theirs: string;
  readonly ours: string;
}

export interface Outcome {
  readonly recorded: Recorded;
  readonly differences: readonly Difference[];
}

const KINDS: { readonly [plural: string]: string } = {
  statefulsets: 'StatefulSet',
  pods: 'Pod',
  services: 'Service',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  poddisruptionbudgets: 'PodDisruptionBudget',
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  daemonsets: 'DaemonSet',
  jobs: 'Job',
  cronjobs: 'CronJob',
  persistentvolumes: 'PersistentVolume',
  storageclasses: 'StorageClass',
  namespaces: 'Namespace',
};
const SURROUNDINGS = { defaultStorageClass: 'standard' };

export function compareVerdicts(recordings: readonly Recorded[]): Outcome[] {
  const updates = recordings.filter(({ op }) => op === 'update').map(asUpdate);
  return recordings.map((recorded) => {
    const ours = verdictOf(recorded, updates);
    // A request that src/admission does not cover is a mismatch.
    if (typeof ours === 'string')
      return { recorded, differences: [{ aspect: 'verdict', theirs: String(recorded.http), ours: `none: ${ours}` }] };
    return { recorded, differences: differencesOf(recorded, ours) };
  });
}

function asUpdate({ base = '', kind = '', patch = {}, message, result }: Recorded): Update {
  return { base, kind, patch, message, result };
}

/** The predicted answer, or the reason if there is none. */
export function verdictOf(recorded: Recorded, updates: readonly Update[]): Verdict | string {
  const { op, server, manifest, base: name = '', patch = {} } = recorded;
  if (op === 'scale') return admitScale(server, name, Number(isObject(patch.spec) ? patch.spec.replicas : 0));
  const kind = manifest === undefined ? KINDS[recorded.kind ?? ''] : endpointOf(manifest);
  if (kind === undefined || !isAdmittedKind(kind)) return `kind ${recorded.kind ?? String(manifest?.kind)}`;
  if (recorded.old !== undefined)
    return admit(server, kind, inNamespace(manifest ?? {}), keptOf(server, kind, recorded.old));
  if (op === 'create') return admit(server, kind, inNamespace(manifest ?? {}), undefined, SURROUNDINGS);
  const base = baseOf(asUpdate(recorded), updates);
  if (base === undefined) return `base ${name}`;
  const object = patched(base, patch);
  const { misfit, unknown } = decode(object, kind, minorOf(server));
  const strict =
    unknown.length === 0
      ? undefined
      : `strict decoding error: ${unknown.map((path) => `unknown field ${quoted(path)}`).join(', ')}`;
  const wrong = misfit === undefined ? strict : unstructured(misfit);
  if (wrong !== undefined)
    return invalidVerdict('', '', [invalid('patch', goValue(patch), wrong)], profileOf(minorOf(server)));
  const given = isObject(object.metadata) ? object.metadata.name : undefined;
  if (given !== name)
    return badRequest(`the name of the object (${String(given)}) does not match the name on the URL (${name})`);
  return admit(server, kind, object, base, SURROUNDINGS);
}

/** The old object as the server stores it. */
function keptOf(server: string, kind: AdmittedKind, old: JsonObject): JsonObject {
  return admit(server, kind, inNamespace(old)).defaulted ?? {};
}

/** The kind of the endpoint for a manifest. A kind with wrong capitals was sent to the intended endpoint. */
function endpointOf(manifest: JsonObject | undefined): string | undefined {
  const given = String(manifest?.kind).toLowerCase();
  return Object.values(KINDS).find((kind) => kind.toLowerCase() === given);
}

/** For a patched object, apimachinery's unstructured converter gives a shorter message. */
function unstructured({ message, mistake }: Misfit): string {
  if (mistake?.kind !== 'type') return message;
  return `unrecognized type: ${mistake.wanted.startsWith('v1.') ? 'string' : mistake.wanted}`;
}

function badRequest(message: string): Verdict {
  return { code: 400, reason: 'BadRequest', message, causes: [], warnings: [] };
}

function inNamespace(manifest: JsonObject): JsonObject {
  const metadata = manifest.metadata ?? {};
  return isObject(metadata) ? { ...manifest, metadata: { namespace: 'verdicts', ...metadata } } : manifest;
}

function differencesOf(recorded: Recorded, ours: Verdict): Difference[] {
  const differences: Difference[] = [];
  const compare = (aspect: string, theirs: unknown, mine: unknown): void => {
    const [a, b] = [comparable(theirs), comparable(mine)];
    if (a !== b) differences.push({ aspect, theirs: a, ours: b });
  };
  compare('code', recorded.http, ours.code);
  compare('reason', recorded.reason ?? null, ours.reason ?? null);
  compare('message', recorded.message ?? null, ours.message ?? null);
  const causes = (of: Recorded['causes']): unknown =>
    (of ?? []).map(({ field, reason, message }) => ({ field, reason, message }));
  compare('causes', causes(recorded.causes), causes(ours.causes));
  compare(
    'warnings',
    recorded.warnings ?? [],
    ours.warnings.map((warning) => `299 - ${quoted(warning.message)}`),
  );
  // A count given by the subresource is answered with a Scale, which is not modelled.
  if (recorded.result !== undefined && recorded.op !== 'scale')
    differences.push(
      ...objectDifferences(masked(recorded.result, recorded), masked(ours.defaulted ?? {}, recorded), ''),
    );
  return differences;
}

/** The new value in a refusal of a changed pod template of a Job, which ours leaves out. */
const TEMPLATE =
  /(?<=spec\.template: Invalid value: |^Invalid value: )\{"(?:labels|annotations|Spec|name)".*?\}: (?=field is immutable)/g;

/**
 * The end of a refusal of changed fields. A server appends a diff of its internal Go types (from 1.32 or 1.34 on of their JSON, before as google/go-cmp prints
 * it); ours names the changed fields. Only the sentence before it is compared.
 */
const DIFF =
  /(?<=(?:spec is immutable after creation except|pod updates may not change fields other than|spec.persistentvolumesource is immutable after|Invalid value: field is immutable).*)(?:\n(?:[ \u00a0@+-].*\n)*| \(changed: .*?\))/g;

/** A value as text, without addresses in memory, which differ from run to run. */
function comparable(value: unknown): string {
  const text =
    JSON.stringify(value, (_, each: unknown) =>
      typeof each === 'string' ? each.replace(TEMPLATE, '').replace(DIFF, '') : each,
    ) ?? 'null';
  return text.replace(/\(0x[0-9a-f]+\)/g, '(0x0)');
}

const OF_THE_SERVER = ['uid', 'creationTimestamp', 'resourceVersion', 'managedFields'];

function masked(object: JsonObject, { manifest }: Recorded): JsonObject {
  const metadata = Object.fromEntries(
    Object.entries(isObject(object.metadata) ? object.metadata : {}).filter(
      ([name]) =>
        !OF_THE_SERVER.includes(name) &&
        !(name === 'name' && isObject(manifest?.metadata) && manifest.metadata.name === undefined),
    ),
  );
  // A count of the changes, which only old clients read.
  if (object.kind === 'DaemonSet') delete metadata.annotations;
  if (object.kind === 'PersistentVolume') return { ...object, metadata, status: null };
  return {
    ...object,
    metadata,
    ...(object.kind === 'Service' && { spec: withoutAllocated(object.spec, manifest?.spec) }),
  };
}

function withoutAllocated(spec: Json | undefined, written: Json | undefined): Json {
  if (!isObject(spec)) return {};
  const isAllocated = !(isObject(written) && written.clusterIP !== undefined) && spec.clusterIP !== 'None';
  const ports = Array.isArray(spec.ports)
    ? (spec.ports as JsonObject[]).map((port) => ({ ...port, nodePort: null }))
    : [];
  return { ...spec, ports, healthCheckNodePort: null, ...(isAllocated && { clusterIP: null, clusterIPs: null }) };
}

function objectDifferences(theirs: Json | undefined, ours: Json | undefined, path: string): Difference[] {
  if (isObject(theirs) && isObject(ours)) {
    return [...new Set([...Object.keys(theirs), ...Object.keys(ours)])].flatMap((name) =>
      objectDifferences(theirs[name], ours[name], `${path}.${name}`),
    );
  }
  // An empty value and an absent one differ.
  return same(theirs, ours) && JSON.stringify(theirs) === JSON.stringify(ours)
    ? []
    : arrayDifferences(theirs, ours, path);
}

function arrayDifferences(theirs: Json | undefined, ours: Json | undefined, path: string): Difference[] {
  if (Array.isArray(theirs) && Array.isArray(ours) && theirs.length === ours.length) {
    return theirs.flatMap((item, index) =>
      objectDifferences(item as Json, (ours as Json[])[index], `${path}[${index}]`),
    );
  }
  return [{ aspect: `result${path}`, theirs: comparable(theirs), ours: comparable(ours) }];
}

/** The recorded answers in a file or a folder. */
export const readVerdicts = (path: string): Recorded[] => recordingFiles([path]).flatMap(verdictsIn);

function verdictsIn(file: string): Recorded[] {
  return recordedLines<Recorded>(file).map((recorded, index) => {
    if (typeof recorded.server !== 'string' || typeof recorded.op !== 'string')
      throw new BadInput(`${file}: line ${index + 1} is not a verdict: it has no server or no op`);
    return recorded;
  });
}

const SHOWN = 20;

function compareFiles(files: readonly string[]): number {
  const outcomes = files.flatMap((file) =>
    compareVerdicts(verdictsIn(file)).map((outcome) => ({ ...outcome, file: basename(file) })),
  );
  const mismatches = outcomes.filter(({ differences }) => differences.length > 0);
  for (const { file, recorded, differences } of mismatches.slice(0, SHOWN)) {
    console.log(
      `${file} ${recorded.id} ${recorded.what}${differences.map(({ aspect, theirs, ours }) => `\n  ${aspect}\n    server: ${theirs}\n    we:     ${ours}`).join('')}`,
    );
  }
  return concluded(outcomes.length, mismatches.length);
}

if (require.main === module) runComparison(process.argv.slice(2), compareFiles);
