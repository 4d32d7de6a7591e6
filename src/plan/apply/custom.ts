/** The API server's answer to custom resources whose definition is among the manifests. */
import { schemaErrors, unknownFields } from '../../admission/custom-resource';
import { causeOf } from '../../admission/field';
import { minorOf, profileOf } from '../../admission/profile';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { flag, list, object, text } from '../../manifest/values';
import type { PlanError } from '../report';

const groupOf = (apiVersion: string): string => apiVersion.split('/')[0];

const isDefinition = ({ kind, apiVersion }: WrittenObject): boolean =>
  kind === 'CustomResourceDefinition' && apiVersion === 'apiextensions.k8s.io/v1';

export const definedGroup = ({ name }: WrittenObject): string => name.slice(name.indexOf('.') + 1);

/** The schema of a custom resource in its version. Undefined if no definition is among the manifests. */
export type Schemas = (written: WrittenObject) => JsonObject | undefined;

/** The definitions of an API group. */
export type Definitions = (group: string) => readonly WrittenObject[];

/** The definitions among the objects come first. */
export function definitionsIn(objects: readonly WrittenObject[], elsewhere: Definitions = () => []): Definitions {
  const found = new Map<string, readonly WrittenObject[]>();
  const definitions = groupedBy(objects.filter(isDefinition), definedGroup);
  return (group) => {
    const all = found.get(group) ?? [
      ...(definitions.get(group) ?? []),
      ...elsewhere(group).filter((each) => isDefinition(each) && definedGroup(each) === group),
    ];
    found.set(group, all);
    return all;
  };
}

export function schemasIn(ofGroup: Definitions): Schemas {
  return ({ apiVersion, kind }) => {
    const all = ofGroup(groupOf(apiVersion));
    const defines = ({ raw }: WrittenObject): boolean => text(object(object(raw, 'spec'), 'names'), 'kind') === kind;
    // Definitions are long, so those that are named after the kind are parsed first, and the others only if needed.
    const likely = all.filter(({ name }) => name.startsWith(kind.toLowerCase().slice(0, -1))).filter(defines);
    const version = (likely.length > 0 ? likely : all.filter(defines))
      .flatMap(({ raw }) => list(object(raw, 'spec'), 'versions'))
      .find((each) => text(each, 'name') === apiVersion.split('/')[1] && flag(each, 'served'));
    return version && object(object(version, 'schema'), 'openAPIV3Schema');
  };
}

/** Errors that the old object has too are tolerated (KEP 4008, CRD validation ratcheting). */
export function customErrors(
  written: WrittenObject,
  old: WrittenObject | undefined,
  schema: JsonObject,
  version: string,
): PlanError[] {
  const errorsOf = ({ raw }: WrittenObject): PlanError[] => [
    ...unknownFields(raw, schema).map((name) => ({
      field: '',
      reason: 'BadRequest',
      message: `strict decoding error: unknown field "${name}"`,
    })),
    ...schemaErrors(raw, schema).map((error) => {
      const { field, reason, message } = causeOf(error, profileOf(minorOf(version)));
      return { field, reason, message };
    }),
  ];
  const known = new Set(old === undefined ? [] : errorsOf(old).map(({ field, message }) => `${field}: ${message}`));
  return errorsOf(written).filter(({ field, message }) => !known.has(`${field}: ${message}`));
}
