/** Admits all objects of the manifests: each gets its defaults or its errors. */
import type { AdmittedKind, Verdict } from './admit';
import { admit, defaulted, isAdmittedKind, qualifiedKind } from './admit';
import { adviceOn } from './advice';
import { type Misfit, decode, encode } from './codec';
import { type WrongField, distinctCauses } from './field';
import type { Gates } from '../kubernetes/gates';
import type { Diagnostic, Location } from '../manifest/diagnostic';
import { setFieldSteps, fieldSteps } from '../manifest/field-path';
import { invalid, refused, unvalidated, warned } from '../manifest/findings';
import type { JsonObject } from '../manifest/json';
import type { ManifestObject, Manifests, WrittenManifests, WrittenObject } from '../manifest/objects';
import type { Fields } from './values';
import { fieldOf, list, object, text } from './values';

export interface ApiServer {
  /** Such as `1.34.4`. */
  readonly version: string;
  readonly gates: Gates;
}

/** An object that the server refuses, with its errors. */
export interface Refusal {
  readonly object: WrittenObject;
  readonly diagnostics: readonly Diagnostic[];
}

export interface Admitted {
  /**
   * The accepted objects with their defaults. Refused objects other than StatefulSets are included too, as far as they
   * can be decoded: findings about a set should hold once its refused Service is corrected, and must not report that
   * Service as missing.
   */
  readonly manifests: Manifests;
  readonly refusals: readonly Refusal[];
}

/** Admits every object. Kinds that are not modelled are returned unchanged. */
export function admitted(written: WrittenManifests, server: ApiServer): Admitted {
  const refusals: Refusal[] = [];
  const admitAll = <T>(objects: readonly WrittenObject[]): ManifestObject<T>[] =>
    objects.flatMap((each) => {
      const { object: kept, errors, warnings } = answerTo(each, server);
      if (kept !== undefined) return [{ ...each, object: kept as T, warnings }];
      refusals.push({ object: each, diagnostics: errors });
      return each.kind === 'StatefulSet' ? [] : [{ ...each, object: decodable(each, server) as T, warnings: [] }];
    });
  const manifests = {
    statefulSets: admitAll(written.statefulSets),
    services: admitAll(written.services),
    claims: admitAll(written.claims),
    storageClasses: admitAll(written.storageClasses),
    disruptionBudgets: admitAll(written.disruptionBudgets),
    autoscalers: admitAll(written.autoscalers),
    others: written.others,
  } as Manifests;
  return { manifests, refusals };
}

/** The fields of a refused object that can be decoded. */
const decodable = ({ kind, raw }: WrittenObject, { version, gates }: ApiServer): object =>
  isAdmittedKind(kind) ? defaulted(version, kind, raw, { gates }) : readPartly(kind, raw).object;

interface Answer {
  /** The object with its defaults. Absent if it is refused. */
  readonly object?: object;
  readonly errors: readonly Diagnostic[];
  readonly warnings: readonly Diagnostic[];
}

function answerTo(written: WrittenObject, { version, gates }: ApiServer): Answer {
  const { apiVersion, kind, raw, at } = written;
  if (!isAdmittedKind(kind)) {
    const { object: read, misfit } = readPartly(kind, raw);
    if (misfit === undefined) return { object: read, errors: [], warnings: [] };
    const message = `${kind} in version "${apiVersion.split('/').pop()}" cannot be handled as a ${kind}: ${misfit.message}`;
    const error = withAdvice(written, misfit, fieldSteps(misfit.field), (where) => refused(message, where));
    return { errors: [error], warnings: [] };
  }
  const verdict = admit(version, kind, raw, undefined, { gates });
  const pathTo = (field: string) =>
    kind === 'StatefulSet' ? setFieldSteps(field, claimTemplatesOf(raw)) : fieldSteps(field);
  const warnings = verdict.warnings.map(({ field, message }) => warned(message, at(...pathTo(field))));
  // A selector and the labels that it selects often have the same value.
  for (const [value, [{ field }]] of Map.groupBy(verdict.unvalidated ?? [], (wrong) => String(wrong.value))) {
    warnings.push(unvalidated(`${kind} ${written.name}`, value, at(...pathTo(field))));
  }
  return {
    object: verdict.defaulted,
    errors: errorsOf(verdict, kind, written, pathTo),
    warnings,
  };
}

type Path = readonly (string | number)[];

/** The diagnostic at the wrong field. Advice on the mistake, if there is any, replaces the general one. */
function withAdvice(
  { kind, raw, at }: WrittenObject,
  { value, mistake }: WrongField,
  path: Path,
  create: (where: Location) => Diagnostic,
): Diagnostic {
  const advice = adviceOn({ kind, raw, path, value, mistake });
  return { ...create(at(...path)), ...(advice === undefined ? {} : { advice }) };
}

function errorsOf(
  { message = '', undecodable, causes }: Verdict,
  kind: AdmittedKind,
  written: WrittenObject,
  pathTo: (field: string) => Path,
): Diagnostic[] {
  if (undecodable !== undefined) {
    return [withAdvice(written, undecodable, pathTo(undecodable.field), (where) => refused(message, where))];
  }
  const qualified = qualifiedKind(kind);
  // One diagnostic for each distinct cause, because each has its own location.
  return [...distinctCauses(causes)].map(([words, cause]) =>
    withAdvice(written, cause, pathTo(cause.field), (where) => invalid(qualified, written.name, words, where)),
  );
}

function claimTemplatesOf(set: JsonObject): string[] {
  return list(object(set, 'spec'), 'volumeClaimTemplates').map((claim) => text(object(claim, 'metadata'), 'name'));
}

/**
 * Decodes HorizontalPodAutoscalers, of which only a few fields are read, and sets their defaults
 * (pkg/apis/autoscaling/v2/defaults.go). The values are not validated.
 */
function readPartly(kind: string, written: JsonObject): { readonly object: JsonObject; readonly misfit?: Misfit } {
  // Any minor version: these fields have not changed since 1.28.
  const { object: decoded, misfit } = decode(written, kind, 28);
  return { object: encode(filledAutoscaler(decoded), kind, {}), misfit };
}

/** SetDefaults_HorizontalPodAutoscaler. */
function filledAutoscaler(of: JsonObject): JsonObject {
  const spec = object(of, 'spec');
  return { ...of, spec: { ...spec, minReplicas: fieldOf(spec, 'minReplicas') ?? 1 } as Fields };
}
