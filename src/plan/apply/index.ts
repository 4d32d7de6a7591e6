/**
 * Client-side `kubectl apply` of the new manifests to a cluster with the objects of the old ones. Returns the API
 * server's answer for each object, and the object that it stores. A refused object does not stop the others.
 */
import { type Pin, bound, pinOf, resetsClass, resizeError, withDefaultClass, withoutBinding } from './bound-claims';
import { type Schemas, customErrors } from './custom';
import { isEncrypted, otherErrors } from './other-kinds';
import { partnersOf } from './partners';
import { NoMergeKey, applyPatch, identical, isEmptyPatch } from './patch';
import { patched } from './patched';
import { type TakenClaim, takenClaim } from './taken-claims';
import { type Sender, sizeError } from './too-large';
import { webhookErrors } from './webhooks';
import type { AdmittedKind } from '../../admission/admit';
import { admit, defaulted, isAdmittedKind, isClusterScoped } from '../../admission/admit';
import type { ApiServer } from '../../admission/admitted';
import { decode } from '../../admission/codec';
import { isPlainKind } from '../../admission/plain-kinds';
import { minorOf } from '../../admission/profile';
import type { Sentence } from '../../manifest/diagnostic';
import { toValue } from '../../manifest/node';
import type { JsonObject, WrittenManifests, WrittenObject } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { isKind, isOwn } from '../../manifest/registered';
import { object, text, textIf } from '../../manifest/values';
import { readYaml } from '../../manifest/yaml';
import type { Outcome, PlanError } from '../report';

/** One object before and after. */
export interface Applied {
  /** The object in the old manifests and in the new ones. At least one is present. */
  readonly old?: WrittenObject;
  readonly new?: WrittenObject;
  /** The object in the cluster, with the API server's defaults. Absent for kinds that are not modelled. */
  readonly before?: JsonObject;
  readonly after?: JsonObject;
  /** The requested object with defaults, even if it is refused. */
  readonly asked?: JsonObject;
  readonly outcome: Outcome;
  readonly errors: readonly PlanError[];
  /** Present if all errors are about changes of immutable fields, so that a new object could have these values. */
  readonly changesImmutable?: true;
  /** Present for a custom resource whose definition is among the manifests. */
  readonly hasSchema?: true;
  /** Present for a claim that gets the name of the volume that it has, or may have. */
  readonly pins?: Pin;
  /** Present for a claim that only the new manifests have, and that this set has created from its claim template. */
  readonly madeBy?: WrittenObject;
  readonly warnings: readonly Sentence[];
}

/** Whether the object is a StatefulSet of Kubernetes, not of another API group. */
export const isSet = ({ old, new: written }: Applied): boolean => isKind((written ?? old)!, 'StatefulSet');

const allOf = (manifests: WrittenManifests): WrittenObject[] => Object.values(manifests).flat();

/** The key of an object, which is the same in all versions of its API. */
export function identityOf({ apiVersion, kind, namespace, name }: WrittenObject): string {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
  // kubectl ignores a namespace in the manifest of such a kind.
  return JSON.stringify([group, kind, hasNamespace(kind) ? namespace : '', name]);
}

export const hasNamespace = (kind: string): boolean =>
  isAdmittedKind(kind) ? !isClusterScoped(kind) : !['ClusterRole', 'ClusterRoleBinding'].includes(kind);

/** The API server, and the new objects whose API version it does not serve. */
export interface Server extends ApiServer, Sender {
  readonly unserved: ReadonlyMap<WrittenObject, PlanError>;
  /** @default - custom resources are not validated */
  readonly schemas?: Schemas;
}

interface Cluster extends Server {
  /** They decide which claims may grow. */
  readonly storageClasses: readonly WrittenObject[];
  /** The sets of the old manifests, which have created claims. */
  readonly runningSets: readonly WrittenObject[];
  /** The other objects of the old and the new manifests, among which are the volumes. */
  readonly others: readonly [old: readonly WrittenObject[], written: readonly WrittenObject[]];
}

export function applied(old: WrittenManifests, written: WrittenManifests, asked: Server, live: Live): Applied[] {
  const { storageClasses } = written;
  const others = [old.others, written.others] as const;
  const server = { ...asked, storageClasses, runningSets: old.statefulSets, others };
  const partners = partnersOf(allOf(old), allOf(written), identityOf);
  const results = allOf(written).map((each): Applied => {
    const previous = partners.get(each);
    return {
      ...(previous === undefined ? {} : { old: previous }),
      new: each,
      ...ifSmall(answerTo(each, previous, server, live), each, previous, server),
    };
  });
  const paired = new Set(partners.values());
  const left = allOf(old)
    .filter((each) => !paired.has(each))
    .map((each): Applied => {
      const kind = admittedKindOf(each);
      const found = kind && isAlwaysRead(kind) ? existing(each, kind, server) : undefined;
      const kept = found && live(each, found);
      return {
        old: each,
        ...(kept === undefined ? {} : { before: kept, after: kept }),
        outcome: 'left',
        errors: [],
        warnings: [],
      };
    });
  return [...results, ...left];
}

function ifSmall(answer: Answer, written: WrittenObject, old: WrittenObject | undefined, sender: Sender): Answer {
  const isSent = answer.outcome === 'created' || answer.outcome === 'configured';
  const error = isSent ? sizeError(written, old, sender) : undefined;
  if (error === undefined) return answer;
  const { before } = answer;
  return { ...(before && { before, after: before }), outcome: 'refused', errors: [error], warnings: [] };
}

/** The kind, if `admission` models the API server's answer to it completely. */
const admittedKindOf = (written: WrittenObject): AdmittedKind | undefined =>
  isOwn(written) && isAdmittedKind(written.kind) ? written.kind : undefined;

/** Whether the server's answer and the effects of the object are known. */
export const isModelled = (written: WrittenObject): boolean =>
  admittedKindOf(written) !== undefined || (isPlainKind(written) && !isEncrypted(written));

/** Kinds of which the prover reads the object with its defaults, also if it does not change. */
const isAlwaysRead = (kind: AdmittedKind): boolean =>
  ['StatefulSet', 'Service', 'PersistentVolumeClaim', 'PodDisruptionBudget'].includes(kind);

type Answer = Omit<Applied, 'old' | 'new'>;

/** Adds known differences between the cluster and the old manifests, such as replicas that an autoscaler has set. */
export type Live = (of: WrittenObject, kept: JsonObject) => JsonObject;

function answerTo(written: WrittenObject, old: WrittenObject | undefined, server: Cluster, live: Live): Answer {
  const kind = admittedKindOf(written);
  const notServed = server.unserved.get(written);
  if (notServed !== undefined) return unservedAnswer(old, kind, notServed, server);
  if (kind === undefined) return answerToOther(written, old, server);
  if (old !== undefined && !isAlwaysRead(kind) && isSameObject(written, old)) return UNCHANGED;
  const taken = !old && kind === 'PersistentVolumeClaim' ? takenClaim(written, server.runningSets) : undefined;
  if (taken !== undefined) return answerToTaken(written, taken, server);
  const found = old && existing(old, kind, server);
  if (old === undefined || found === undefined) return answerToAsked(written.raw, kind, server);
  if (kind === 'PersistentVolumeClaim') return answerToClaim(written, old, found, server);
  return answerToUpdate(written, old, live(old, found), kind, server);
}

/** A claim that has a volume may only grow. */
function answerToClaim(written: WrittenObject, old: WrittenObject, found: JsonObject, server: Cluster): Answer {
  const pins = pinOf(found, written, ...server.others);
  const before = bound(resetsClass(old.raw, written.raw) ? withDefaultClass(found) : found, pins?.volume);
  const answer = answerToUpdate(written, old, before, 'PersistentVolumeClaim', server);
  const unbound = (claim: JsonObject | undefined): JsonObject => withoutBinding(claim ?? before, found);
  const error = answer.outcome === 'configured' && resizeError(answer.after!, before, server.storageClasses);
  return {
    ...answer,
    before: found,
    after: error ? found : unbound(answer.after),
    asked: unbound(answer.asked),
    ...(error && { outcome: 'refused', errors: [error] }),
    ...(pins && !error && answer.outcome !== 'refused' && { outcome: 'configured', pins }),
  };
}

function answerToTaken(written: WrittenObject, { set, live }: TakenClaim, server: Cluster): Answer {
  const found = existing(live, 'PersistentVolumeClaim', server);
  if (found === undefined) return answerToAsked(written.raw, 'PersistentVolumeClaim', server);
  return { ...answerToClaim(written, live, found, server), madeBy: set };
}

function answerToUpdate(
  written: WrittenObject,
  old: WrittenObject,
  before: JsonObject,
  kind: AdmittedKind,
  server: ApiServer,
): Answer {
  const lastApplied = lenient(lastAppliedIn(old.raw), old.raw, kind, server);
  const asked = askedFor(lastApplied, lenient(written.raw, old.raw, kind, server), before, kind);
  if (asked instanceof NoMergeKey) {
    const errors = [{ field: '', reason: 'NoMergeKey', message: asked.message }];
    return { before, after: before, outcome: 'refused', errors, warnings: [] };
  }
  if (asked === undefined) {
    return { before, after: before, asked: before, outcome: 'unchanged', errors: [], warnings: [] };
  }
  return answerToAsked(asked, kind, server, before);
}

/** @param asked the new object, or the patched one for an update */
function answerToAsked(
  asked: JsonObject,
  kind: AdmittedKind,
  { version, gates }: ApiServer,
  before?: JsonObject,
): Answer {
  const verdict = admit(version, kind, asked, before, { gates });
  const { causes, reason = '', message = '', undecodable, defaulted: after } = verdict;
  const warnings = verdict.warnings.map((warning) => warning.message);
  const known = before === undefined ? {} : { before };
  if (after !== undefined) {
    return {
      ...known,
      after,
      asked: after,
      outcome: before === undefined ? 'created' : 'configured',
      errors: [],
      warnings,
    };
  }
  const errors =
    undecodable === undefined
      ? causes.map((cause) => ({ field: cause.field, reason: cause.reason, message: cause.message }))
      : [{ field: undecodable.field, reason, message }];
  const isImmutable = undecodable === undefined && causes.every(({ mistake }) => mistake?.kind === 'immutable');
  return {
    ...known,
    ...(before === undefined ? {} : { after: before }),
    asked: defaulted(version, kind, asked, { gates }),
    outcome: 'refused',
    errors,
    ...(isImmutable && { changesImmutable: true }),
    warnings,
  };
}

function unservedAnswer(
  old: WrittenObject | undefined,
  kind: AdmittedKind | undefined,
  error: PlanError,
  server: Cluster,
): Answer {
  const before = old && kind && existing(old, kind, server);
  return { ...(before && { before, after: before }), outcome: 'refused', errors: [error], warnings: [] };
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * The manifest that was applied last. Output of `kubectl get` has it in an annotation, unless another tool created the
 * object: then it is empty, so apply removes no fields. A manifest from a file is itself the one that was applied.
 */
function lastAppliedIn(raw: JsonObject): JsonObject {
  const metadata = object(raw, 'metadata');
  const kept = textIf(object(metadata, 'annotations'), LAST_APPLIED);
  if (kept === undefined) return metadata.uid === undefined ? raw : {};
  const document = readYaml(kept);
  const manifest = document.problem === undefined && document.node !== undefined ? toValue(document.node) : null;
  return isObject(manifest) ? manifest : raw;
}

/** The live object with the changes of the new manifest. Undefined if there are none. */
function askedFor(
  old: JsonObject,
  written: JsonObject,
  live: JsonObject,
  kind: AdmittedKind,
): JsonObject | NoMergeKey | undefined {
  try {
    const patch = applyPatch(old, written, live, kind);
    return isEmptyPatch(patch) ? undefined : patched(live, patch);
  } catch (error) {
    if (error instanceof NoMergeKey) return error;
    throw error;
  }
}

/** The old manifests may have been applied to a server of this version. Later ones refuse more, but keep objects. */
const EARLIEST = '1.28';

/**
 * The old object in the cluster, if any server accepts it. Fields that the API server does not know were dropped when
 * it was applied.
 */
function existing({ raw }: WrittenObject, kind: AdmittedKind, { version, gates }: ApiServer): JsonObject | undefined {
  const { object: known, misfit } = decode(raw, kind, minorOf(version));
  if (misfit !== undefined) return undefined;
  const isTaken =
    admit(version, kind, known, undefined, { gates }).defaulted !== undefined ||
    admit(EARLIEST, kind, known).defaulted !== undefined;
  return isTaken ? withAddress(defaulted(version, kind, known, { gates }), kind) : undefined;
}

/** If the old manifest has the same unknown fields, the user's tool drops them: it does not validate strictly. */
function lenient(written: JsonObject, old: JsonObject, kind: AdmittedKind, { version }: ApiServer): JsonObject {
  const [now, before] = [written, old].map((each) => decode(each, kind, minorOf(version)));
  return now.unknown.length > 0 && now.unknown.every((path) => before.unknown.includes(path)) ? now.object : written;
}

/** Any address is fine, because only its presence matters. */
const ADDRESS = '10.96.0.10';

function withAddress(kept: JsonObject, kind: AdmittedKind): JsonObject {
  const spec = object(kept, 'spec');
  if (kind !== 'Service' || text(spec, 'clusterIP') !== '' || text(spec, 'type') === 'ExternalName') return kept;
  return { ...kept, spec: { ...spec, clusterIP: ADDRESS, clusterIPs: [ADDRESS] } };
}

/** For kinds without defaults here: checks whether the object changes, and validates it if its kind is known. */
function answerToOther(written: WrittenObject, old: WrittenObject | undefined, server: Server): Answer {
  if (old !== undefined && isSameObject(written, old)) return UNCHANGED;
  // Definitions take long to parse, and say nothing about labels, which a new version of a chart changes everywhere.
  const isValidated = !isOwn(written) && !isEncrypted(written) && !changesOnlyMetadata(written, old);
  const schema = isValidated ? server.schemas?.(written) : undefined;
  const causes = isPlainKind(written) ? otherErrors(written, old, server) : [];
  const errors =
    schema === undefined
      ? causes.map(({ field, reason, message }) => ({ field, reason, message }))
      : customErrors(written, old, schema, server.version);
  // Validating webhooks see only objects that fit the schema.
  const denials = errors.length > 0 ? [] : webhookErrors(written, old);
  if (denials.length > 0) return { outcome: 'refused', errors: denials, warnings: [], changesImmutable: true };
  return {
    outcome: errors.length > 0 ? 'refused' : old === undefined ? 'created' : 'configured',
    errors,
    warnings: [],
    ...(schema && { hasSchema: true }),
    ...(causes.length > 0 &&
      causes.every(({ mistake }) => mistake?.kind === 'immutable') && { changesImmutable: true }),
  };
}

const changesOnlyMetadata = ({ raw }: WrittenObject, old: WrittenObject | undefined): boolean =>
  old !== undefined && identical({ ...old.raw, metadata: null }, { ...raw, metadata: null });

const UNCHANGED: Answer = { outcome: 'unchanged', errors: [], warnings: [] };

const isSameObject = (written: WrittenObject, old: WrittenObject): boolean =>
  hasSameText(written, old) || identical(old.raw, written.raw);

/** A shortcut, because most objects are the same on both sides, and parsing them takes long. */
function hasSameText({ source }: WrittenObject, { source: before }: WrittenObject): boolean {
  if (source === undefined || before === undefined || source.column !== before.column) return false;
  return source.bytes.length === before.bytes.length && source.bytes.every((byte, at) => byte === before.bytes[at]);
}
