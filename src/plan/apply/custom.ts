/** The API server's answer to custom resources whose definition is among the manifests. */
import { schemaErrors, unknownFields } from '../../admission/custom-resource';
import { causeOf, type FieldError } from '../../admission/field';
import { minorOf, profileOf } from '../../admission/profile';
import { typed } from '../../manifest/api/typed';
import type { CustomResourceDefinitionSpec } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import type { PlanError } from '../report';
import { fieldSteps } from '../../manifest/field-path';
import { meant } from '../../manifest/nearest';
import { MASK } from '../../manifest/secrets/free-text';
import { isPublicValue } from '../../manifest/secrets/public-values';

const isDefinition = ({ kind, apiVersion }: WrittenObject): boolean =>
  kind === 'CustomResourceDefinition' && apiVersion === 'apiextensions.k8s.io/v1';

export const definedGroup = ({ name }: WrittenObject): string => name.slice(name.indexOf('.') + 1);

/** The schema of a custom resource in its version. Undefined if no definition is among the manifests. */
export type Schemas = (object: WrittenObject) => JsonObject | undefined;

/** The definitions of an API group. */
export type Definitions = (group: string) => readonly WrittenObject[];

/** The definitions among the objects come first. */
export function definitionsIn(objects: readonly WrittenObject[], elsewhere: Definitions = () => []): Definitions {
  const found = new Map<string, readonly WrittenObject[]>();
  const definitions = Map.groupBy(objects.filter(isDefinition), definedGroup);
  return (group) => {
    const all = found.get(group) ?? [
      ...(definitions.get(group) ?? []),
      ...elsewhere(group).filter((object) => isDefinition(object) && definedGroup(object) === group),
    ];
    found.set(group, all);
    return all;
  };
}

export const definitionSpec = ({ raw }: WrittenObject): CustomResourceDefinitionSpec =>
  typed(raw.spec, 'CustomResourceDefinitionSpec');

export function schemasIn(definitions: Definitions): Schemas {
  return ({ apiVersion, kind }) => {
    const [group, versionName] = apiVersion.split('/');
    const all = definitions(group);
    const definesKind = (crd: WrittenObject): boolean => definitionSpec(crd).names.kind === kind;
    // Definitions are long, so those that are named after the kind are parsed first, and the others only if needed.
    const likely = all.filter(({ name }) => name.startsWith(kind.toLowerCase().slice(0, -1))).filter(definesKind);
    const matching = likely.length > 0 ? likely : all.filter(definesKind);
    const versions = matching.flatMap((crd) => definitionSpec(crd).versions ?? []);
    const version = versions.find(({ name, served }) => name === versionName && served);
    return version && (version.schema?.openAPIV3Schema ?? {});
  };
}

/** Errors that the old object has too are tolerated (KEP 4008, CRD validation ratcheting). */
export function customErrors(
  after: WrittenObject,
  before: WrittenObject | undefined,
  schema: JsonObject,
  version: string,
): PlanError[] {
  const errorsOf = ({ raw }: WrittenObject, shown = (error: FieldError) => error): PlanError[] => [
    ...unknownFields(raw, schema).map((name) => ({
      field: '',
      reason: 'BadRequest',
      message: `strict decoding error: unknown field "${name}"`,
    })),
    ...schemaErrors(raw, schema).map((error) => {
      const { field, reason, message } = causeOf(shown(error), profileOf(minorOf(version)));
      return { field, reason, message };
    }),
  ];
  const known = new Set(
    before === undefined ? [] : errorsOf(before).map(({ field, message }) => `${field}: ${message}`),
  );
  const isNew = errorsOf(after).map(({ field, message }) => !known.has(`${field}: ${message}`));
  return errorsOf(after, withPublicValue).filter((_, index) => isNew[index]);
}

/** The server repeats a value that does not fit the schema. A misspelt choice, or the name of a type, is no secret. */
function withPublicValue(error: FieldError): FieldError {
  const { field, value, reason, mistake } = error;
  const path = fieldSteps(field).filter((step) => !/^\d+$/.test(step));
  const isPublic =
    reason === 'FieldValueTypeInvalid' ||
    (mistake?.kind === 'choice' && meant(mistake.written, mistake.supported) !== undefined) ||
    isPublicValue(path, value);
  return isPublic ? error : { ...error, value: MASK };
}
