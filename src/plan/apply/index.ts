/**
 * Client-side `kubectl apply` of the new manifests to a cluster with the objects of the old ones. Returns the API
 * server's answer for each object, and the object that it stores. A refused object does not stop the others.
 */
import type { Applied } from './applied';
import { bindClaim, pinOf, resetsClass, resizeError, withDefaultClass, withoutBinding } from './bound-claims';
import { customErrors, type Schemas } from './custom';
import { lastAppliedManifest, liveObject } from './live-object';
import { isEncrypted, otherErrors } from './other-kinds';
import { partnersOf } from './partners';
import { createPatch, isEmptyPatch, NoMergeKey } from './patch';
import { applyPatch } from './patched';
import { takenClaim } from './taken-claims';
import { type Sender, sizeError } from './too-large';
import { webhookErrors } from './webhooks';
import { admit, type AdmittedKind, defaulted, isAdmittedKind } from '../../admission/admit';
import type { ApiServer } from '../../admission/admitted';
import { decode } from '../../admission/codec';
import type { FieldCause } from '../../admission/field';
import { isPlainKind } from '../../admission/plain-kinds';
import { minorOf } from '../../admission/profile';
import { isExactlyEqual } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { allObjects, type WrittenManifests, type WrittenObject } from '../../manifest/objects';
import { isKind, isOwn } from '../../manifest/registered';
import type { PlanError } from '../report';

/** The API server, and the new objects whose API version it does not serve. */
export interface Server extends ApiServer, Sender {
  readonly unserved: ReadonlyMap<WrittenObject, PlanError>;
  /** @default - custom resources are not validated */
  readonly schemas?: Schemas;
}

interface ApplyContext extends Server {
  /** They decide which claims may grow. */
  readonly storageClasses: readonly WrittenObject[];
  /** The sets of the old manifests, which have created claims. */
  readonly runningSets: readonly WrittenObject[];
  readonly volumesBefore: readonly WrittenObject[];
  readonly volumesAfter: readonly WrittenObject[];
}

const persistentVolumes = ({ others }: WrittenManifests) =>
  others.filter((object) => isKind(object, 'PersistentVolume'));

export function applyManifests(
  oldManifests: WrittenManifests,
  newManifests: WrittenManifests,
  server: Server,
  drift: Drift,
): Applied[] {
  const context: ApplyContext = {
    ...server,
    storageClasses: newManifests.storageClasses,
    runningSets: oldManifests.statefulSets,
    volumesBefore: persistentVolumes(oldManifests),
    volumesAfter: persistentVolumes(newManifests),
  };
  const oldObjects = allObjects(oldManifests);
  const newObjects = allObjects(newManifests);
  const partners = partnersOf(oldObjects, newObjects);
  const results = newObjects.map((after): Applied => {
    const before = partners.get(after);
    const answer = answerTo(after, before, context, drift);
    return { before, after, ...refuseIfTooLarge(answer, after, before, server) };
  });
  const paired = new Set(partners.values());
  for (const before of oldObjects) {
    if (paired.has(before)) continue;
    const kind = admittedKindOf(before);
    const live = kind && isAlwaysRead(kind) ? liveObject(before, kind, server) : undefined;
    const stored = live && drift(before, live);
    results.push({ before, storedBefore: stored, storedAfter: stored, outcome: 'left', errors: [], warnings: [] });
  }
  return results;
}

/** @param stored the object in the cluster, which stays as it is */
const refusal = (errors: readonly PlanError[], stored?: JsonObject): ServerAnswer => ({
  storedBefore: stored,
  storedAfter: stored,
  outcome: 'refused',
  errors,
  warnings: [],
});

function refusalWithCauses(causes: readonly FieldCause[], stored?: JsonObject): ServerAnswer {
  const errors = causes.map(({ field, reason, message }) => ({ field, reason, message }));
  const isImmutable = causes.every(({ mistake }) => mistake?.kind === 'immutable');
  return { ...refusal(errors, stored), changesImmutable: isImmutable || undefined };
}

function refuseIfTooLarge(
  answer: ServerAnswer,
  after: WrittenObject,
  before: WrittenObject | undefined,
  sender: Sender,
): ServerAnswer {
  if (answer.outcome !== 'created' && answer.outcome !== 'configured') return answer;
  const error = sizeError(after, before, sender);
  return error === undefined ? answer : refusal([error], answer.storedBefore);
}

/** The kind, if `admission` models the API server's answer to it completely. */
export const admittedKindOf = (object: WrittenObject): AdmittedKind | undefined =>
  isOwn(object) && isAdmittedKind(object.kind) ? object.kind : undefined;

/** Whether the server's answer and the effects of the object are known. */
export const isModelled = (object: WrittenObject): boolean =>
  admittedKindOf(object) !== undefined || (isPlainKind(object) && !isEncrypted(object));

/** Kinds of which the prover reads the object with its defaults, also if it does not change. */
const isAlwaysRead = (kind: AdmittedKind): boolean =>
  ['StatefulSet', 'Service', 'PersistentVolumeClaim', 'PodDisruptionBudget'].includes(kind);

type ServerAnswer = Omit<Applied, 'before' | 'after'>;

/** Adds known differences between the cluster and the old manifests, such as replicas that an autoscaler has set. */
export type Drift = (manifest: WrittenObject, stored: JsonObject) => JsonObject;

function answerTo(
  after: WrittenObject,
  before: WrittenObject | undefined,
  context: ApplyContext,
  drift: Drift,
): ServerAnswer {
  const kind = admittedKindOf(after);
  const notServed = context.unserved.get(after);
  if (notServed !== undefined) return refusal([notServed], before && kind && liveObject(before, kind, context));
  if (kind === undefined) return answerToOther(after, before, context);
  if (before === undefined) {
    if (kind === 'PersistentVolumeClaim') return answerToNewClaim(after, context);
    return answerToRequest(after.raw, kind, context);
  }
  if (!isAlwaysRead(kind) && isSameObject(after, before)) return UNCHANGED;
  const live = liveObject(before, kind, context);
  if (live === undefined) return answerToRequest(after.raw, kind, context);
  if (kind === 'PersistentVolumeClaim') return answerToClaim(after, before, live, context);
  return answerToUpdate(after, before, drift(before, live), kind, context);
}

/** A claim that has a volume may only grow. */
function answerToClaim(
  after: WrittenObject,
  before: WrittenObject,
  live: JsonObject,
  context: ApplyContext,
): ServerAnswer {
  const pins = pinOf(live, after, context.volumesBefore, context.volumesAfter);
  const withClass = resetsClass(before.raw, after.raw) ? withDefaultClass(live) : live;
  const bound = bindClaim(withClass, pins?.volume);
  const {
    storedAfter = bound,
    requested = bound,
    ...update
  } = answerToUpdate(after, before, bound, 'PersistentVolumeClaim', context);
  const answer: ServerAnswer = {
    ...update,
    storedBefore: live,
    storedAfter: withoutBinding(storedAfter, live),
    requested: withoutBinding(requested, live),
  };
  if (answer.outcome === 'refused') return answer;
  const error = resizeError(storedAfter, bound, context.storageClasses);
  if (error !== undefined) return { ...answer, storedAfter: live, outcome: 'refused', errors: [error] };
  return pins === undefined ? answer : { ...answer, outcome: 'configured', pins };
}

/** A claim that is new in the manifests exists already if a running set has created it from a template. */
function answerToNewClaim(claim: WrittenObject, context: ApplyContext): ServerAnswer {
  const taken = takenClaim(claim, context.runningSets);
  const live = taken && liveObject(taken.live, 'PersistentVolumeClaim', context);
  if (taken === undefined || live === undefined) return answerToRequest(claim.raw, 'PersistentVolumeClaim', context);
  return { ...answerToClaim(claim, taken.live, live, context), madeBy: taken.set };
}

function answerToUpdate(
  after: WrittenObject,
  before: WrittenObject,
  live: JsonObject,
  kind: AdmittedKind,
  server: ApiServer,
): ServerAnswer {
  const lastApplied = withoutToleratedFields(lastAppliedManifest(before.raw), before.raw, kind, server);
  const manifest = withoutToleratedFields(after.raw, before.raw, kind, server);
  try {
    const patch = createPatch(lastApplied, manifest, live, kind);
    if (isEmptyPatch(patch)) return { ...UNCHANGED, storedBefore: live, storedAfter: live, requested: live };
    return answerToRequest(applyPatch(live, patch), kind, server, live);
  } catch (error) {
    if (!(error instanceof NoMergeKey)) throw error;
    return refusal([{ field: '', reason: 'NoMergeKey', message: error.message }], live);
  }
}

/** @param request the new object, or the patched one for an update */
function answerToRequest(
  request: JsonObject,
  kind: AdmittedKind,
  { version, gates }: ApiServer,
  storedBefore?: JsonObject,
): ServerAnswer {
  const verdict = admit(version, kind, request, storedBefore, { gates });
  const { causes, reason = '', message = '', undecodable, defaulted: storedAfter } = verdict;
  const warnings = verdict.warnings.map((warning) => warning.message);
  if (storedAfter !== undefined) {
    const outcome = storedBefore === undefined ? 'created' : 'configured';
    return { storedBefore, storedAfter, requested: storedAfter, outcome, errors: [], warnings };
  }
  const requested = defaulted(version, kind, request, { gates });
  if (undecodable === undefined) return { ...refusalWithCauses(causes, storedBefore), requested, warnings };
  return { ...refusal([{ field: undecodable.field, reason, message }], storedBefore), requested, warnings };
}

/** If the old manifest has the same unknown fields, the user's tool drops them: it does not validate strictly. */
function withoutToleratedFields(
  manifest: JsonObject,
  oldManifest: JsonObject,
  kind: AdmittedKind,
  { version }: ApiServer,
): JsonObject {
  const { object, unknown } = decode(manifest, kind, minorOf(version));
  if (unknown.length === 0) return manifest;
  const tolerated = decode(oldManifest, kind, minorOf(version)).unknown;
  return unknown.every((path) => tolerated.includes(path)) ? object : manifest;
}

/** For kinds without defaults here: checks whether the object changes, and validates it if its kind is known. */
function answerToOther(after: WrittenObject, before: WrittenObject | undefined, server: Server): ServerAnswer {
  if (before !== undefined && isSameObject(after, before)) return UNCHANGED;
  const causes = isPlainKind(after) ? otherErrors(after, before, server) : [];
  if (causes.length > 0) return refusalWithCauses(causes);

  // Definitions take long to parse, and say nothing about labels, which a new version of a chart changes everywhere.
  const isValidated = !isOwn(after) && !isEncrypted(after) && !changesOnlyMetadata(after, before);
  const schema = isValidated ? server.schemas?.(after) : undefined;
  const errors = schema === undefined ? [] : customErrors(after, before, schema, server.version);
  if (errors.length > 0) return { ...refusal(errors), hasSchema: true };

  // Validating webhooks see only objects that fit the schema.
  const denials = webhookErrors(after, before);
  if (denials.length > 0) return { ...refusal(denials), changesImmutable: true };
  const outcome = before === undefined ? 'created' : 'configured';
  return { outcome, errors: [], warnings: [], hasSchema: schema && true };
}

const changesOnlyMetadata = ({ raw }: WrittenObject, before: WrittenObject | undefined): boolean =>
  before !== undefined && isExactlyEqual({ ...before.raw, metadata: null }, { ...raw, metadata: null });

const UNCHANGED: ServerAnswer = { outcome: 'unchanged', errors: [], warnings: [] };

const isSameObject = (after: WrittenObject, before: WrittenObject): boolean =>
  hasSameText(after, before) || isExactlyEqual(before.raw, after.raw);

/** A shortcut, because most objects are the same on both sides, and parsing them takes long. */
function hasSameText({ source }: WrittenObject, { source: before }: WrittenObject): boolean {
  if (source === undefined || before === undefined || source.column !== before.column) return false;
  return source.bytes.length === before.bytes.length && source.bytes.every((byte, at) => byte === before.bytes[at]);
}
