/**
 * Metadata, labels and selectors: apimachinery's pkg/api/validation/objectmeta.go and
 * pkg/apis/meta/v1/validation/validation.go.
 */
import type { FieldError } from './field';
import { forbidden, invalid, invalids, nameErrors, nonNegative, required, tooLong } from './field';
import { type NameRule, dnsLabel, labelValue, qualifiedName } from './names';
import { hasVariable } from './placeholder';
import type { Profile } from './profile';
import { same } from '../manifest/compare';
import type { JsonObject } from '../manifest/json';
import { fieldOf, list, number, objectIf, pairs, text, texts } from './values';

export const IMMUTABLE = 'field is immutable';
const STANDARD_FINALIZERS = new Set(['kubernetes', 'orphan', 'foregroundDeletion']);
/** schema.ParseGroupVersion. */
const VERSION = /^(?:[^/]*\/)?[^/]+$/;
const ANNOTATION_BYTES = 256 * 1024;

/** core/validation/validation.go:ValidateObjectMeta, for all kinds except PodDisruptionBudget. */
export function finalizersErrors(metadata: JsonObject): FieldError[] {
  return texts(metadata, 'finalizers').flatMap((each, index) =>
    each.includes('/') || STANDARD_FINALIZERS.has(each)
      ? []
      : [
          invalid(
            `metadata.finalizers[${index}]`,
            each,
            'name is neither a standard finalizer name nor is it fully qualified',
          ),
        ],
  );
}

/** A generateName may end in a dash, because the server adds a suffix (NameIsDNSLabel with prefix). */
const withSuffix = (name: string): string => (name.length > 1 && name.endsWith('-') ? `${name.slice(0, -1)}a` : name);

export function metadataErrors(metadata: JsonObject, rule: NameRule, profile: Profile): FieldError[] {
  const errors: FieldError[] = [];
  const [generateName, name, namespace] = [
    text(metadata, 'generateName'),
    text(metadata, 'name'),
    text(metadata, 'namespace'),
  ];
  if (generateName !== '') {
    errors.push(...nameErrors('metadata.generateName', generateName, (prefix) => rule(withSuffix(prefix))));
  }
  if (name !== '') errors.push(...nameErrors('metadata.name', name, rule));
  else if (generateName === '') errors.push(required('metadata.name', 'name or generateName is required'));
  if (namespace !== '') errors.push(...nameErrors('metadata.namespace', namespace, dnsLabel));
  errors.push(...nonNegative('metadata.generation', number(metadata, 'generation')));
  return [
    ...errors,
    ...labelledErrors(metadata, profile),
    ...texts(metadata, 'finalizers').flatMap((each) =>
      invalids('metadata.finalizers', each, qualifiedName(each, profile.minor)),
    ),
  ];
}

function labelledErrors(metadata: JsonObject, profile: Profile): FieldError[] {
  return [
    ...labelsErrors(metadata, 'labels', 'metadata.labels', profile),
    ...annotationsErrors(metadata, 'metadata.annotations', profile),
    ...list(metadata, 'ownerReferences').flatMap((owner, index) =>
      profile.requiresOwnerFields ? missingOfOwner(owner, index) : ownerErrors(owner, profile),
    ),
  ];
}

function ownerErrors(owner: JsonObject, { namesEmptyOwnerFields }: Profile): FieldError[] {
  const path = 'metadata.ownerReferences';
  const errors: FieldError[] = [];
  const apiVersion = text(owner, 'apiVersion');
  if (!VERSION.test(apiVersion)) errors.push(invalid(`${path}.apiVersion`, apiVersion, 'version must not be empty'));
  for (const name of ['kind', 'name', 'uid']) {
    if (text(owner, name) === '') {
      errors.push(invalid(`${path}.${name}`, '', `${namesEmptyOwnerFields ? `${name} ` : ''}must not be empty`));
    }
  }
  return errors;
}

/** The errors of an owner reference from 1.37 on. */
function missingOfOwner(owner: JsonObject, index: number): FieldError[] {
  const path = `metadata.ownerReferences[${index}]`;
  const apiVersion = text(owner, 'apiVersion');
  return [
    ...(apiVersion !== '' && !VERSION.test(apiVersion)
      ? [invalid(`${path}.apiVersion`, apiVersion, 'must be <group>/<version> or <version>')]
      : []),
    ...['apiVersion', 'kind', 'name', 'uid']
      .filter((name) => text(owner, name) === '')
      .map((name) => required(`${path}.${name}`, 'must not be empty')),
  ];
}

/**
 * The second validation of the metadata, for all kinds except PodDisruptionBudget:
 * core/validation/validation.go:ValidateObjectMetaUpdate.
 */
export function coreMetadataUpdateErrors(metadata: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  return [...metadataUpdateErrors(metadata, old, profile), ...finalizersErrors(metadata)];
}

/** ValidateObjectMetaUpdate. */
export function metadataUpdateErrors(metadata: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const errors: FieldError[] = [];
  if (objectIf(old, 'deletionTimestamp') !== undefined || text(old, 'deletionTimestamp') !== '') {
    const added = texts(metadata, 'finalizers')
      .filter((each) => !texts(old, 'finalizers').includes(each))
      .sort();
    const addedText = `[]string{${added.map((each) => JSON.stringify(each)).join(', ')}}`;
    const message = `no new finalizers can be added if the object is being deleted, found new finalizers ${addedText}`;
    if (added.length > 0) errors.push(forbidden('metadata.finalizers', message));
  }
  for (const name of ['name', 'namespace', 'uid', 'creationTimestamp', 'deletionTimestamp'] as const) {
    if (!same(fieldOf(metadata, name), fieldOf(old, name))) {
      errors.push(invalid(`metadata.${name}`, text(metadata, name), IMMUTABLE, { kind: 'immutable' }));
    }
  }
  return [...errors, ...labelledErrors(metadata, profile)];
}

export function labelsErrors(of: JsonObject, name: string, path: string, { minor }: Profile): FieldError[] {
  return pairs(of, name).flatMap(([key, value]) => [
    ...invalids(path, key, qualifiedName(key, minor)),
    ...invalids(path, value, labelValue(value, minor)),
  ]);
}

export function annotationsErrors(metadata: JsonObject, path: string, { minor }: Profile): FieldError[] {
  const annotations = pairs(metadata, 'annotations');
  const errors = annotations.flatMap(([key]) => invalids(path, key, qualifiedName(key.toLowerCase(), minor)));
  const size = annotations.reduce((sum, [key, value]) => sum + new TextEncoder().encode(key + value).length, 0);
  return size > ANNOTATION_BYTES ? [...errors, tooLong(path, ANNOTATION_BYTES)] : errors;
}

export function selectorErrors(selector: JsonObject | undefined, path: string, profile: Profile): FieldError[] {
  if (selector === undefined) return [];
  const expressions = list(selector, 'matchExpressions').flatMap((each, index) =>
    requirementErrors(each, `${path}.matchExpressions[${index}]`, profile),
  );
  return [...labelsErrors(selector, 'matchLabels', `${path}.matchLabels`, profile), ...expressions];
}

function requirementErrors(requirement: JsonObject, path: string, { minor }: Profile): FieldError[] {
  const [operator, values, key] = [
    text(requirement, 'operator'),
    texts(requirement, 'values'),
    text(requirement, 'key'),
  ];
  const errors: FieldError[] = [];
  if (operator === 'In' || operator === 'NotIn') {
    if (values.length === 0) {
      errors.push(required(`${path}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
    }
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length > 0) {
      errors.push(forbidden(`${path}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"));
    }
  } else {
    errors.push(invalid(`${path}.operator`, operator, 'not a valid selector operator'));
  }
  errors.push(...invalids(`${path}.key`, key, qualifiedName(key, minor)));
  return [
    ...errors,
    ...values.flatMap((value, index) => invalids(`${path}.values[${index}]`, value, labelValue(value, minor))),
  ];
}

/**
 * Whether metav1.LabelSelectorAsSelector fails for this selector: labels.NewRequirement checks keys, operators and
 * values.
 */
export function isSelectorUnusable(selector: JsonObject, profile: Profile): boolean {
  return selectorErrors(selector, '', profile).some(({ value }) => !hasVariable(value));
}
