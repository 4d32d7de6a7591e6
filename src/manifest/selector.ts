import type { LabelSelector, LabelSelectorRequirement, StringMap } from './api/types';

type Labels = StringMap | undefined;

/**
 * Whether a label selector selects these labels. As in Kubernetes, no selector selects nothing and an empty one
 * everything (apimachinery, pkg/apis/meta/v1/helpers.go:LabelSelectorAsSelector).
 */
export function selects(selector: LabelSelector | undefined, labels: Labels): boolean {
  if (selector === undefined) return false;
  return (
    containsAll(labels, selector.matchLabels ?? {}) &&
    (selector.matchExpressions ?? []).every((expression) => holds(expression, labels))
  );
}

/**
 * Whether a Service's selector selects these labels. A Service without one selects nothing: its endpoints are written
 * by another controller.
 */
export function serviceSelects(selector: StringMap | undefined, labels: Labels): boolean {
  return selects(serviceSelector(selector), labels);
}

/** The selector of a Service as a LabelSelector. */
export const serviceSelector = (selector: StringMap | undefined): LabelSelector | undefined =>
  selector === undefined || Object.keys(selector).length === 0 ? undefined : { matchLabels: selector };

function containsAll(labels: Labels, wanted: StringMap): boolean {
  return Object.entries(wanted).every(([key, value]) => label(labels, key) === value);
}

function holds({ key, operator, values }: LabelSelectorRequirement, labels: Labels): boolean {
  const value = label(labels, key);
  const isListed = values?.some((candidate) => candidate === value) === true;
  switch (operator) {
    case 'In':
      return isListed;
    // A label that is absent is not in any list (apimachinery, pkg/labels/selector.go:Requirement.Matches).
    case 'NotIn':
      return !isListed;
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    default:
      return false;
  }
}

/** Labels may be an ordinary object: a key such as `constructor` must not find what the object inherits. */
function label(labels: Labels, key: string): string | undefined {
  return labels !== undefined && Object.hasOwn(labels, key) ? labels[key] : undefined;
}

/** The labels that a selector asks about. */
export const selectorKeys = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string[] => [
  ...Object.keys(matchLabels),
  ...matchExpressions.map(({ key }) => key),
];

/** The selector without its requirements for other labels than the kept ones. */
export function restrictSelector(selector: LabelSelector, keeps: (key: string) => boolean): LabelSelector {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return {
    matchLabels: Object.fromEntries(Object.entries(matchLabels).filter(([key]) => keeps(key))),
    matchExpressions: matchExpressions.filter(({ key }) => keeps(key)),
  };
}
