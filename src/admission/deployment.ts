/**
 * Deployments and ReplicaSets: apps/validation/validation.go:ValidateDeploymentSpec, ValidateReplicaSetSpec and the
 * functions for updates.
 */
import { intOrPercentErrors, overflowErrors } from './budget';
import type { FieldError } from './field';
import { forbidden, invalid, nonNegative, notSupported, required } from './field';
import { coreMetadataUpdateErrors, finalizersErrors, isSelectorUnusable, metadataErrors, selectorErrors } from './meta';
import { dnsSubdomain } from './names';
import { podTemplateErrors } from './pod';
import { deploymentStrategyPrinted, intOrPercentPrinted, selectorPrinted } from './print';
import type { Profile } from './profile';
import {
  changedSelectorErrors,
  isEmptySelector,
  isZero,
  restartErrors,
  selectsTemplate,
  unselectedTemplate,
} from './selection';
import type { JsonObject } from '../manifest/json';
import { fieldOf, number, numberIf, object, objectIf, text } from './values';

export const deploymentErrors = (deployment: JsonObject, profile: Profile): FieldError[] => [
  ...metadataErrors(object(deployment, 'metadata'), dnsSubdomain, profile),
  ...finalizersErrors(object(deployment, 'metadata')),
  ...deploymentSpecErrors(object(deployment, 'spec'), profile),
];

export const deploymentUpdateErrors = (deployment: JsonObject, old: JsonObject, profile: Profile): FieldError[] => [
  ...coreMetadataUpdateErrors(object(deployment, 'metadata'), object(old, 'metadata'), profile),
  ...deploymentSpecErrors(object(deployment, 'spec'), profile),
  ...changedSelectorErrors(object(deployment, 'spec'), object(old, 'spec')),
];

export const replicaSetErrors = (set: JsonObject, profile: Profile): FieldError[] => [
  ...metadataErrors(object(set, 'metadata'), dnsSubdomain, profile),
  ...finalizersErrors(object(set, 'metadata')),
  ...replicaSetSpecErrors(object(set, 'spec'), profile),
];

export const replicaSetUpdateErrors = (set: JsonObject, old: JsonObject, profile: Profile): FieldError[] => [
  ...coreMetadataUpdateErrors(object(set, 'metadata'), object(old, 'metadata'), profile),
  ...replicaSetSpecErrors(object(set, 'spec'), profile),
  ...changedSelectorErrors(object(set, 'spec'), object(old, 'spec')),
];

function deploymentSpecErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const deadline = numberIf(spec, 'progressDeadlineSeconds');
  const errors = [
    ...nonNegative('spec.replicas', number(spec, 'replicas')),
    ...selectionErrors(spec, profile),
    ...strategyErrors(object(spec, 'strategy')),
    ...nonNegative('spec.minReadySeconds', number(spec, 'minReadySeconds')),
    ...nonNegative('spec.revisionHistoryLimit', number(spec, 'revisionHistoryLimit')),
  ];
  if (deadline === undefined) return errors;
  const at = 'spec.progressDeadlineSeconds';
  errors.push(...nonNegative(at, deadline));
  return deadline <= number(spec, 'minReadySeconds')
    ? [...errors, invalid(at, deadline, 'must be greater than minReadySeconds')]
    : errors;
}

const replicaSetSpecErrors = (spec: JsonObject, profile: Profile): FieldError[] => [
  ...nonNegative('spec.replicas', number(spec, 'replicas')),
  ...nonNegative('spec.minReadySeconds', number(spec, 'minReadySeconds')),
  ...selectionErrors(spec, profile),
];

function selectionErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const path = 'spec.selector';
  const selector = objectIf(spec, 'selector');
  const errors = selector === undefined ? [required(path)] : selectorErrors(selector, path, profile);
  // Upstream says "deployment" for ReplicaSets, too.
  if (selector !== undefined && isEmptySelector(selector)) {
    errors.push(invalid(path, selectorPrinted(selector), 'empty selector is invalid for deployment'));
  }
  if (selector !== undefined && isSelectorUnusable(selector, profile)) {
    return [...errors, invalid(path, selectorPrinted(selector), 'invalid label selector')];
  }
  const template = object(spec, 'template');
  // Without a selector, upstream's selector matches nothing, and counts as not empty.
  const isWrong = selector === undefined || (!isEmptySelector(selector) && !selectsTemplate(selector, template));
  return [
    ...errors,
    ...(isWrong ? [unselectedTemplate(template)] : []),
    ...podTemplateErrors(template, 'spec.template', profile),
    ...restartErrors(object(template, 'spec'), 'ReplicaSet'),
  ];
}

function strategyErrors(strategy: JsonObject): FieldError[] {
  const [path, type, block] = ['spec.strategy', text(strategy, 'type'), objectIf(strategy, 'rollingUpdate')];
  if (type === 'RollingUpdate') return rollingUpdateErrors(block ?? {}, `${path}.rollingUpdate`);
  if (type !== 'Recreate') {
    const supported = ['Recreate', 'RollingUpdate'];
    const mistake = { kind: 'choice', written: type, supported } as const;
    return [{ ...notSupported(path, type, supported), value: deploymentStrategyPrinted(strategy), mistake }];
  }
  return block === undefined
    ? []
    : [forbidden(`${path}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'")];
}

function rollingUpdateErrors(block: JsonObject, path: string): FieldError[] {
  const [unavailable, surge] = ['maxUnavailable', 'maxSurge'].map((name) => fieldOf(block, name) ?? 0);
  return [
    ...intOrPercentErrors(unavailable, `${path}.maxUnavailable`),
    ...intOrPercentErrors(surge, `${path}.maxSurge`),
    ...(isZero(unavailable) && isZero(surge)
      ? [invalid(`${path}.maxUnavailable`, intOrPercentPrinted(unavailable), 'may not be 0 when `maxSurge` is 0')]
      : []),
    ...overflowErrors(unavailable, `${path}.maxUnavailable`),
  ];
}
