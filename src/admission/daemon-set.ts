/** DaemonSets: apps/validation/validation.go:ValidateDaemonSetSpec and ValidateDaemonSetUpdate. */
import { intOrPercentErrors, overflowErrors } from './budget';
import type { FieldError } from './field';
import { invalid, nonNegative, notSupported, required } from './field';
import { coreMetadataUpdateErrors, finalizersErrors, isSelectorUnusable, metadataErrors, selectorErrors } from './meta';
import { dnsSubdomain } from './names';
import { podTemplateErrors } from './pod';
import { daemonSetStrategyPrinted, intOrPercentPrinted, selectorPrinted } from './print';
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
import { fieldOf, number, object, objectIf, text } from './values';

export const daemonSetErrors = (set: JsonObject, profile: Profile): FieldError[] => [
  ...metadataErrors(object(set, 'metadata'), dnsSubdomain, profile),
  ...finalizersErrors(object(set, 'metadata')),
  ...specErrors(object(set, 'spec'), profile),
];

export const daemonSetUpdateErrors = (set: JsonObject, old: JsonObject, profile: Profile): FieldError[] => [
  ...coreMetadataUpdateErrors(object(set, 'metadata'), object(old, 'metadata'), profile),
  ...changedSelectorErrors(object(set, 'spec'), object(old, 'spec')),
  ...specErrors(object(set, 'spec'), profile),
];

function specErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const [selector, template] = [objectIf(spec, 'selector'), object(spec, 'template')];
  const isUsable = selector === undefined || !isSelectorUnusable(selector, profile);
  const isSelected = selector !== undefined && selectsTemplate(selector, template);
  return [
    ...selectorErrors(selector, 'spec.selector', profile),
    ...(isUsable && !isSelected ? [unselectedTemplate(template)] : []),
    ...(selector !== undefined && isEmptySelector(selector)
      ? [invalid('spec.selector', selectorPrinted(selector), 'empty selector is invalid for daemonset')]
      : []),
    ...podTemplateErrors(template, 'spec.template', profile),
    ...restartErrors(object(template, 'spec'), 'DaemonSet'),
    ...nonNegative('spec.minReadySeconds', number(spec, 'minReadySeconds')),
    ...strategyErrors(object(spec, 'updateStrategy')),
    ...nonNegative('spec.revisionHistoryLimit', number(spec, 'revisionHistoryLimit')),
  ];
}

function strategyErrors(strategy: JsonObject): FieldError[] {
  const [path, type] = ['spec.updateStrategy', text(strategy, 'type')];
  if (type === 'OnDelete') return [];
  if (type === 'RollingUpdate') return rollingUpdateErrors(object(strategy, 'rollingUpdate'), `${path}.rollingUpdate`);
  return [{ ...notSupported(path, type, ['RollingUpdate', 'OnDelete']), value: daemonSetStrategyPrinted(strategy) }];
}

function rollingUpdateErrors(block: JsonObject, path: string): FieldError[] {
  const names = ['maxUnavailable', 'maxSurge'];
  const [unavailable, surge] = names.map((name) => fieldOf(block, name) ?? 0);
  const errors = [intOrPercentErrors, overflowErrors].flatMap((errorsOf) =>
    names.flatMap((name) => errorsOf(fieldOf(block, name) ?? 0, `${path}.${name}`)),
  );
  if (isZero(unavailable) && isZero(surge)) {
    errors.push(required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
  } else if (!isZero(unavailable) && !isZero(surge)) {
    errors.push(
      invalid(`${path}.maxSurge`, intOrPercentPrinted(surge), 'may not be set when maxUnavailable is non-zero'),
    );
  }
  return errors;
}
