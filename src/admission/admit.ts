/**
 * The API server's answer to the creation or update of an object, for each version of Kubernetes. Checks that depend on
 * other objects in the cluster are left out.
 */
import { type Misfit, decode, encode } from './codec';
import { withDeclarativeErrors } from './declarative';
import { isEqualField } from './equality';
import type { FieldCause, FieldError, WrongField } from './field';
import { causeOf, causesText, distinctCauses, invalid } from './field';
import type { AdmittedKind, Rules, Surroundings } from './kinds';
import { RULES } from './kinds';
import { metadataErrors, metadataUpdateErrors } from './meta';
import { pathSegment } from './names';
import { hasVariable } from './placeholder';
import type { Profile } from './profile';
import { minorOf, profileOf } from './profile';
import type { Warning } from './warnings';
import type { Sentence } from '../manifest/diagnostic';
import type { Json, JsonObject } from '../manifest/json';
import { number, object, text } from './values';
import type { Fields } from './values';

export type { AdmittedKind, Surroundings } from './kinds';

export interface Verdict {
  /** 201 (created) or 200 (updated); 422 if the object is invalid, 400 if it cannot be decoded. */
  readonly code: number;
  readonly reason?: 'Invalid' | 'BadRequest';
  readonly message?: Sentence;
  /** The field that caused a 400, which the server does not list as a cause. Its path is empty if the kind is wrong. */
  readonly undecodable?: WrongField;
  readonly causes: readonly FieldCause[];
  readonly warnings: readonly Warning[];
  /** Fields that are invalid as they are written, but have a variable that a tool fills in. Absent if there is none. */
  readonly unvalidated?: readonly WrongField[];
  /**
   * The object as the server would store it, without names, times and addresses that it generates. Absent if the object
   * is refused.
   */
  readonly defaulted?: JsonObject;
}

export function isAdmittedKind(kind: string): kind is AdmittedKind {
  return Object.hasOwn(RULES, kind);
}

/** Whether the objects of the kind belong to no namespace. */
export const isClusterScoped = (kind: AdmittedKind): boolean => RULES[kind].isClusterScoped === true;

/** The kind with its group, as in error messages. */
export const qualifiedKind = (kind: AdmittedKind): string => RULES[kind].qualifiedKind;

/** The encoding that the server validates and compares. */
const IN_MEMORY = { emptyValues: true };

/**
 * The object with the defaults of the server, whether it is valid or not. Fields that the version does not know are
 * dropped.
 */
export function defaulted(
  version: string,
  kind: AdmittedKind,
  written: JsonObject,
  { gates }: Surroundings = {},
): JsonObject {
  const profile = profileOf(minorOf(version), gates);
  const filled = RULES[kind].fill(decode(written, kind, profile.minor).object, profile);
  const kept = prepared(filled, kind, profile, undefined);
  return withoutTopNull(encode(kept, kind, { nullTimestamps: profile.writesNullTimestamps }));
}

/**
 * Creates an object, or updates `old` to it.
 *
 * @param version such as `1.34` or `v1.35.4`
 */
export function admit(
  version: string,
  kind: AdmittedKind,
  written: JsonObject,
  old?: JsonObject,
  surroundings: Surroundings = {},
): Verdict {
  const profile = profileOf(minorOf(version), surroundings.gates);
  const rules = RULES[kind];
  const { object: decoded, misfit, unknown } = decode(written, kind, profile.minor);
  const refusal = decodingError(kind, rules, written, misfit, unknown, profile);
  if (refusal !== undefined) {
    return {
      code: 400,
      reason: 'BadRequest',
      message: refusal,
      undecodable: misfit ?? unknownField(unknown),
      causes: [],
      warnings: [],
    };
  }
  const before =
    old === undefined
      ? undefined
      : encode(rules.fill(decode(old, kind, profile.minor).object, profile), kind, IN_MEMORY);
  const given = rules.fill(decoded, profile, before);
  // Encode both sides, so that equal values compare as equal: `readOnly: false` equals a missing field.
  const filled = encode(
    prepared(before === undefined ? given : encode(given, kind, IN_MEMORY), kind, profile, before),
    kind,
    IN_MEMORY,
  );
  const found = before === undefined ? rules.errors(filled, profile) : updateErrors(rules, filled, before, profile);
  const all = profile.validatesDeclaratively ? withDeclarativeErrors(kind, found) : found;
  const errors = all.filter(({ value, mistake }) => mistake?.kind === 'immutable' || !hasVariable(value));
  const name = text(object(before ?? filled, 'metadata'), 'name');
  if (errors.length > 0) return invalidVerdict(rules.qualifiedKind, name, errors, profile);
  const kept = before === undefined ? rules.finish(filled, surroundings, profile) : filled;
  const warnings = rules.warnings(filled, profile, before);
  const stored = encode(kept, kind, { nullTimestamps: profile.writesNullTimestamps });
  const accepted = { code: before === undefined ? 201 : 200, causes: [], warnings, defaulted: withoutTopNull(stored) };
  return all.length === 0 ? accepted : { ...accepted, unvalidated: all };
}

const unknownField = ([field]: readonly string[]): WrongField =>
  field === undefined ? { field: '' } : { field, mistake: { kind: 'unknown-field' } };

/**
 * registry/rest/update.go:BeforeUpdate validates the metadata first. Most kinds validate them again, which repeats the
 * errors.
 */
function updateErrors(rules: Rules, filled: JsonObject, before: JsonObject, profile: Profile): FieldError[] {
  const [metadata, old] = [object(filled, 'metadata'), object(before, 'metadata')];
  return [
    ...metadataErrors(metadata, pathSegment, profile),
    ...metadataUpdateErrors(metadata, old, profile),
    ...rules.updateErrors(filled, before, profile),
  ];
}

/** Changes the number of replicas through the subresource `scale`. */
export function admitScale(version: string, name: string, replicas: number): Verdict {
  if (replicas >= 0) return { code: 200, causes: [], warnings: [] };
  const error = invalid('spec.replicas', replicas, 'must be greater than or equal to 0');
  return invalidVerdict('Scale.autoscaling', name, [error], profileOf(minorOf(version)));
}

/**
 * apimachinery, api/errors/errors.go:NewInvalid. The message contains equal errors once; the causes contain all of
 * them.
 */
export function invalidVerdict(kind: string, name: string, errors: readonly FieldError[], profile: Profile): Verdict {
  const all = errors.map((error) => causeOf(error, profile));
  const causes = profile.mergesEqualErrors ? [...distinctCauses(all).values()] : all;
  const message = `${kind} "${name}" is invalid: ${causesText(all)}`;
  return { code: 422, reason: 'Invalid', message, causes, warnings: [] };
}

/** Error messages contain this line number of the server's scheme.go. */
const SCHEME_LINE = (minor: number): number => (minor >= 34 ? 111 : 100);

function decodingError(
  kind: string,
  { apiVersion }: Rules,
  written: JsonObject,
  misfit: Misfit | undefined,
  unknown: readonly string[],
  { minor }: Profile,
): string | undefined {
  const [given, version] = [text(written, 'kind'), text(written, 'apiVersion')];
  const start = `${given === '' ? kind : given} in version "${(version === '' ? apiVersion : version).split('/').pop()}" cannot be handled as a ${kind}: `;
  if (given !== '' && given !== kind) {
    return `${start}no kind "${given}" is registered for version "${version}" in scheme "pkg/runtime/scheme.go:${SCHEME_LINE(minor)}"`;
  }
  if (misfit !== undefined) return start + misfit.message;
  if (unknown.length > 0) {
    return `${start}strict decoding error: ${unknown.map((path) => `unknown field ${JSON.stringify(path)}`).join(', ')}`;
  }
  return undefined;
}

/**
 * The status belongs to controllers, and the generation counts changes of the spec (PrepareForCreate,
 * PrepareForUpdate).
 */
function prepared(of: JsonObject, kind: AdmittedKind, profile: Profile, old: JsonObject | undefined): JsonObject {
  const { countsGenerations, apiVersion } = RULES[kind];
  const written = object(of, 'metadata');
  const metadata: Fields = {
    ...written,
    namespace: text(written, 'namespace') || text(object(old ?? {}, 'metadata'), 'namespace') || 'default',
  } as Fields;
  if (isClusterScoped(kind)) delete metadata.namespace;
  const before = old === undefined ? 0 : number(object(old, 'metadata'), 'generation');
  const isChanged = old === undefined || !isEqualField(of, old, kind, 'spec');
  if (countsGenerations(profile)) metadata.generation = isChanged ? before + 1 : before;
  if (old === undefined) delete metadata.uid;
  const status: Json = old === undefined ? initialStatus(apiVersion, of) : object(old, 'status');
  return { ...of, metadata, status };
}

function initialStatus(apiVersion: string, of: JsonObject): JsonObject {
  return apiVersion === 'v1' && text(object(of, 'status'), 'phase') !== '' ? { phase: 'Pending' } : {};
}

/** Removes the creation time of the object itself, which the server sets. */
function withoutTopNull(of: JsonObject): JsonObject {
  const metadata = { ...object(of, 'metadata') } as Fields;
  if (metadata.creationTimestamp === null) delete metadata.creationTimestamp;
  return { ...of, metadata };
}
