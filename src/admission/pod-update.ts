/**
 * Valid changes of a pod: core/validation/validation.go:ValidatePodUpdate, with the default feature gates of a version.
 * (Up to 1.31, the gate InPlacePodVerticalScaling adds an exception.)
 *
 * The StatefulSet controller runs into this with a pod that it adopted: it tries to replace a volume with the claim
 * (stateful_set_utils.go:updateStorage), but the volumes of a pod are immutable. The API server refuses every attempt
 * (kubernetes#141876). cluster/identity.ts models this.
 */
import { isEqual } from './equality';
import type { FieldError } from './field';
import { forbidden, forbiddenChange, invalid, required } from './field';
import { coreMetadataUpdateErrors } from './meta';
import { imageSpaceErrors, metadataAndSpecErrors } from './pod';
import { qualityOf } from './pod-quality';
import { labelsPrinted, nodeTermPrinted, nodeTermsPrinted } from './print';
import type { Profile } from './profile';
import { tolerationsErrors } from './scheduling';
import { same } from '../manifest/compare';
import type { Json, JsonObject } from '../manifest/json';
import { fieldOf, list, numberIf, object, objectIf, pairs, text } from './values';

const MIRROR = 'kubernetes.io/config.mirror';
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const LONGEST_DEADLINE = 2 ** 31 - 1;

const EXCEPTIONS = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  // A negative value never occurs here: decoding replaces it with 1 (core/v1/conversion.go).
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
];
const GATED_EXCEPTIONS = [
  '`spec.schedulingGates` (only deletions of existing scheduling gates)',
  '`spec.nodeSelector` (only additions, and only while the pod has scheduling gates)',
  '`spec.affinity.nodeAffinity` (only while the pod has scheduling gates)',
];

export function podUpdateErrors(pod: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const [spec, before] = [object(pod, 'spec'), object(old, 'spec')];
  const errors = [
    ...coreMetadataUpdateErrors(object(pod, 'metadata'), object(old, 'metadata'), profile),
    ...metadataAndSpecErrors(pod, profile),
    ...annotationUpdateErrors(object(pod, 'metadata'), object(old, 'metadata')),
  ];
  for (const name of ['containers', 'initContainers']) {
    const containers = list(spec, name);
    if (containers.length !== list(before, name).length) {
      return [...errors, forbidden(`spec.${name}`, 'pod updates may not add or remove containers')];
    }
    errors.push(
      ...containers.flatMap((container, index) =>
        imageErrors(text(container, 'image'), `spec.${name}[${index}].image`),
      ),
    );
  }
  const wrongDeadline = deadlineErrors(
    numberIf(spec, 'activeDeadlineSeconds'),
    numberIf(before, 'activeDeadlineSeconds'),
  );
  errors.push(...wrongDeadline);
  if (wrongDeadline.length > 0 && numberIf(spec, 'activeDeadlineSeconds') !== undefined) return errors;
  errors.push(
    ...addedTolerationsErrors(list(spec, 'tolerations'), list(before, 'tolerations'), profile),
    ...addedGatesErrors(spec, before),
  );
  return isEqual(spec, before, 'PodSpec') ? errors : [...errors, ...changeErrors(pod, old, profile)];
}

/** ValidatePodSpecificAnnotationUpdates. */
function annotationUpdateErrors(metadata: JsonObject, old: JsonObject): FieldError[] {
  const [annotations, before] = [new Map(pairs(metadata, 'annotations')), new Map(pairs(old, 'annotations'))];
  const protectedKeyErrors = (key: string, doing: string): FieldError[] => {
    const at = `metadata.annotations[${key}]`;
    if (key.startsWith(APP_ARMOR)) return [forbidden(at, `may not ${doing} AppArmor annotations`)];
    return key === MIRROR ? [forbidden(at, `may not ${doing} mirror pod annotation`)] : [];
  };
  return [
    ...[...before]
      .filter(([key, value]) => annotations.get(key) !== value)
      .flatMap(([key]) => protectedKeyErrors(key, 'remove or update')),
    ...[...annotations.keys()].filter((key) => !before.has(key)).flatMap((key) => protectedKeyErrors(key, 'add')),
  ];
}

/** ValidateContainerUpdates. */
function imageErrors(image: string, at: string): FieldError[] {
  return image === '' ? [required(at)] : imageSpaceErrors(image, at);
}

/** activeDeadlineSeconds may be added to a pod that had none, and reduced. */
function deadlineErrors(deadline: number | undefined, before: number | undefined): FieldError[] {
  const at = 'spec.activeDeadlineSeconds';
  if (deadline === undefined) {
    return before === undefined
      ? []
      : [invalid(at, { json: 'null', go: '"null"' }, 'must not update from a positive integer to nil value')];
  }
  if (deadline < 0 || deadline > LONGEST_DEADLINE) {
    return [invalid(at, deadline, `must be between 0 and ${LONGEST_DEADLINE}, inclusive`)];
  }
  return before !== undefined && before < deadline
    ? [invalid(at, deadline, 'must be less than or equal to previous value')]
    : [];
}

/** validateOnlyAddedTolerations. */
function addedTolerationsErrors(
  tolerations: readonly JsonObject[],
  before: readonly JsonObject[],
  profile: Profile,
): FieldError[] {
  const timeless = ({ tolerationSeconds: _, ...toleration }: JsonObject): JsonObject => toleration;
  const areKept = before.every((old) => tolerations.some((toleration) => same(timeless(toleration), timeless(old))));
  if (!areKept) {
    return [forbidden('spec.tolerations', 'existing toleration can not be modified except its tolerationSeconds')];
  }
  return tolerationsErrors(tolerations, 'spec.tolerations', profile);
}

/** validateOnlyDeletedSchedulingGates. */
function addedGatesErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const known = list(before, 'schedulingGates').map((gate) => text(gate, 'name'));
  return list(spec, 'schedulingGates')
    .map((gate) => text(gate, 'name'))
    .flatMap((name, index) =>
      known.includes(name)
        ? []
        : [
            forbidden(
              `spec.schedulingGates[${index}].name`,
              `only deletion is allowed, but found new scheduling gate '${name}'`,
            ),
          ],
    );
}

/** The errors of changed fields that may not change. */
function changeErrors(pod: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const [spec, before] = [object(pod, 'spec'), object(old, 'spec')];
  const errors: FieldError[] = [];
  const quality = text(object(old, 'status'), 'qosClass') || qualityOf(before);
  if (profile.keepsQualityOfService && quality !== qualityOf(spec)) {
    errors.push(invalid('metadata', text(object(old, 'status'), 'qosClass'), 'Pod QoS is immutable'));
  }
  const isGated = list(before, 'schedulingGates').length > 0;
  if (isGated) errors.push(...gatedErrors(spec, before));
  const kept = isGated ? withGatedFields(withMutableFields(spec, before), before) : withMutableFields(spec, before);
  if (isEqual(kept, before, 'PodSpec')) return errors;
  const exceptions = [...EXCEPTIONS, ...(profile.namesGatedFields ? GATED_EXCEPTIONS : [])].join(',');
  return [...errors, forbiddenChange(`pod updates may not change fields other than ${exceptions}`, before, kept)];
}

/** The new spec with the old values of fields that may change. */
function withMutableFields(spec: JsonObject, before: JsonObject): JsonObject {
  const images = (name: string): JsonObject[] =>
    list(spec, name).map((container, index) => ({ ...container, image: list(before, name)[index].image }));
  const { activeDeadlineSeconds, tolerations, schedulingGates } = before;
  return {
    ...spec,
    containers: images('containers'),
    initContainers: images('initContainers'),
    activeDeadlineSeconds,
    tolerations,
    schedulingGates,
  };
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

/**
 * A pod with scheduling gates may still narrow its node selector and node affinity (validateNodeAffinityMutation).
 */
function gatedErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const errors: FieldError[] = [];
  const isAddition = pairs(before, 'nodeSelector').every(
    ([key, value]) => fieldOf(object(spec, 'nodeSelector'), key) === value,
  );
  if (!isAddition) {
    errors.push(
      invalid(
        'spec.nodeSelector',
        labelsPrinted(spec, 'nodeSelector'),
        'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
      ),
    );
  }
  return [...errors, ...nodeAffinityErrors(termsOf(spec), termsOf(before))];
}

function termsOf(spec: JsonObject): readonly JsonObject[] {
  return list(object(object(object(spec, 'affinity'), 'nodeAffinity'), REQUIRED), 'nodeSelectorTerms');
}

function nodeAffinityErrors(terms: readonly JsonObject[], before: readonly JsonObject[]): FieldError[] {
  const at = `spec.affinity.nodeAffinity.${REQUIRED}.nodeSelectorTerms`;
  if (before.length === 0) return [];
  if (terms.length !== before.length) {
    return [
      invalid(at, nodeTermsPrinted(terms), 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'),
    ];
  }
  return terms.flatMap((term, index) =>
    isAdditionTo(term, before[index])
      ? []
      : [invalid(`${at}[${index}]`, nodeTermPrinted(term), 'only additions are allowed (no mutations or deletions)')],
  );
}

/**
 * validateNodeSelectorTermHasOnlyAdditions. Requirements are combined with AND, so more of them only narrow a term. A
 * term without requirements matches no node, so any requirement would widen it.
 */
function isAdditionTo(term: JsonObject, before: JsonObject): boolean {
  const names = ['matchExpressions', 'matchFields'];
  if (names.every((name) => list(before, name).length === 0)) {
    return names.every((name) => list(term, name).length === 0);
  }
  return names.every((name) =>
    same([...list(term, name).slice(0, list(before, name).length)], [...list(before, name)]),
  );
}

/** The spec with the old node selector and node affinity, whose changes have errors of their own. */
function withGatedFields(spec: JsonObject, before: JsonObject): JsonObject {
  return {
    ...spec,
    nodeSelector: before.nodeSelector,
    affinity: affinityOf(objectIf(spec, 'affinity'), objectIf(before, 'affinity')),
  };
}

function affinityOf(affinity: JsonObject | undefined, before: JsonObject | undefined): Json | undefined {
  const nodeAffinity = before?.nodeAffinity;
  if (same(affinity?.nodeAffinity, nodeAffinity)) return affinity;
  const others = affinity?.podAffinity ?? affinity?.podAntiAffinity;
  return before === undefined && others === undefined ? undefined : { ...affinity, nodeAffinity };
}
