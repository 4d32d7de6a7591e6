/** HorizontalPodAutoscalers: autoscaling/validation/validation.go. */
import type { FieldError } from './field';
import { forbidden, invalid, invalids, notSupported, required } from './field';
import { dnsLabel, pathSegment } from './names';
import type { Profile } from './profile';
import { same } from '../manifest/compare';
import type { JsonObject } from '../manifest/json';
import { quantityOf } from '../manifest/quantity';
import { list, number, numberIf, object, text, textIf } from './values';

/** @param autoscaler of autoscaling/v1 or v2 */
export function autoscalerErrors(autoscaler: JsonObject, old: JsonObject | undefined, profile: Profile): FieldError[] {
  const spec = object(autoscaler, 'spec');
  const [least, most] = [numberIf(spec, 'minReplicas') ?? 1, number(spec, 'maxReplicas')];
  // The feature gate HPAScaleToZero allows 0 with such a metric.
  const isFromOutside = list(spec, 'metrics').some(({ type }) => type === 'Object' || type === 'External');
  const lowest = isFromOutside ? 0 : 1;
  const target = object(spec, 'scaleTargetRef');
  const needsGroup = profile.minor >= 34 && !same(target, object(old ?? {}, 'spec').scaleTargetRef);
  return [
    ...(least < lowest ? [invalid('spec.minReplicas', least, `must be greater than or equal to ${lowest}`)] : []),
    ...(most < 1 ? [invalid('spec.maxReplicas', most, 'must be greater than 0')] : []),
    ...(most < least ? [invalid('spec.maxReplicas', most, 'must be greater than or equal to `minReplicas`')] : []),
    ...nameErrors(target, 'spec.scaleTargetRef', ['kind', 'name']),
    ...(needsGroup && target.kind !== 'ReplicationController' && !text(target, 'apiVersion').includes('/')
      ? [invalid('spec.scaleTargetRef.apiVersion', text(target, 'apiVersion'), 'apiVersion must specify API group')]
      : []),
    ...metricsOf(spec).flatMap((metric, index) => metricErrors(metric, `spec.metrics[${index}]`)),
    ...(least === 0 && !isFromOutside
      ? [
          forbidden(
            'spec.metrics',
            'must specify at least one Object or External metric to support scaling to zero replicas',
          ),
        ]
      : []),
    ...['scaleUp', 'scaleDown'].flatMap((way) =>
      rulesErrors(object(object(spec, 'behavior'), way), `spec.behavior.${way}`),
    ),
  ];
}

/** The server validates version 1 in the form of version 2 (autoscaling/v1/conversion.go). */
function metricsOf(spec: JsonObject): readonly JsonObject[] {
  const averageUtilization = numberIf(spec, 'targetCPUUtilizationPercentage');
  return averageUtilization === undefined
    ? list(spec, 'metrics')
    : [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } }];
}

const nameErrors = (of: JsonObject, at: string, fields: readonly string[], detail = ''): FieldError[] =>
  fields.flatMap((field) => {
    const [path, value] = [`${at}.${field}`, text(of, field)];
    return value === '' ? [required(path, detail)] : invalids(path, value, pathSegment(value));
  });

/** The types of metrics with their fields, in the order in which the server looks at them. */
const SOURCES = new Map([
  ['Object', 'object'],
  ['External', 'external'],
  ['Pods', 'pods'],
  ['Resource', 'resource'],
  ['ContainerResource', 'containerResource'],
]);

function metricErrors(metric: JsonObject, at: string): FieldError[] {
  const type = text(metric, 'type');
  const expected = SOURCES.get(type);
  const present = [...SOURCES.values()].filter((field) => metric[field] !== undefined);
  const unsupported = notSupported(`${at}.type`, type, [...SOURCES.keys()].sort());
  return [
    ...(type === '' ? [required(`${at}.type`, 'must specify a metric source type')] : []),
    ...(expected === undefined ? [unsupported] : []),
    ...present.slice(0, 1).flatMap((field) => sourceErrors(field, object(metric, field), `${at}.${field}`)),
    ...(expected !== undefined && !present.includes(expected)
      ? [required(`${at}.${expected}`, 'must populate information for the given metric source')]
      : []),
    ...(present.length > 1 ? present : [])
      .filter((field) => field !== expected)
      .map((field) => forbidden(`${at}.${field}`, 'must populate the given metric source only')),
  ];
}

function sourceErrors(field: string, source: JsonObject, at: string): FieldError[] {
  const target = object(source, 'target');
  const has = (name: string): boolean => target[name] !== undefined;
  const errorIf = (isWrong: boolean, error: FieldError): FieldError[] => (isWrong ? [error] : []);
  const ofTarget = targetErrors(target, `${at}.target`);
  if (field === 'resource' || field === 'containerResource') {
    const [container, path] = [text(source, 'container'), `${at}.target.averageUtilization`];
    return [
      ...errorIf(text(source, 'name') === '', required(`${at}.name`, 'must specify a resource name')),
      ...(field === 'resource'
        ? []
        : container === ''
          ? [required(`${at}.container`, 'must specify a container')]
          : invalids(`${at}.container`, container, dnsLabel(container))),
      ...ofTarget,
      ...errorIf(
        !has('averageUtilization') && !has('averageValue'),
        required(path, 'must set either a target raw value or a target utilization'),
      ),
      ...errorIf(
        has('averageUtilization') && has('averageValue'),
        forbidden(`${at}.target.averageValue`, 'may not set both a target raw value and a target utilization'),
      ),
    ];
  }
  const needed =
    {
      object: 'must set either a target value or averageValue',
      external: 'must set either a target value for metric or a per-pod target',
    }[field] ?? 'must specify a positive target averageValue';
  return [
    ...(field === 'object'
      ? nameErrors(object(source, 'describedObject'), `${at}.describedObject`, ['kind', 'name'])
      : []),
    ...nameErrors(object(source, 'metric'), `${at}.metric`, ['name'], 'must specify a metric name'),
    ...ofTarget,
    ...errorIf(
      !has('averageValue') && (field === 'pods' || !has('value')),
      required(`${at}.target.averageValue`, needed),
    ),
    ...errorIf(
      field === 'external' && has('value') && has('averageValue'),
      forbidden(`${at}.target.value`, 'may not set both a target value for metric and a per-pod target'),
    ),
  ];
}

function targetErrors(target: JsonObject, at: string): FieldError[] {
  const [type, utilization] = [text(target, 'type'), numberIf(target, 'averageUtilization') ?? 1];
  return [
    ...(type === '' ? [required(`${at}.type`, 'must specify a metric target type')] : []),
    ...(['Utilization', 'Value', 'AverageValue'].includes(type)
      ? []
      : [invalid(`${at}.type`, type, 'must be either Utilization, Value, or AverageValue')]),
    ...['value', 'averageValue']
      .filter((field) => target[field] !== undefined && quantityOf(target[field]).nanos <= 0n)
      .map((field) => invalid(`${at}.${field}`, text(target, field), 'must be positive')),
    ...(utilization < 1 ? [invalid(`${at}.averageUtilization`, utilization, 'must be greater than 0')] : []),
  ];
}

const MOST_WINDOW = 3600;
const MOST_PERIOD = 1800;
const SELECTIONS = ['Disabled', 'Max', 'Min'];
const UNITS = ['Percent', 'Pods'];

function rulesErrors(rules: JsonObject, at: string): FieldError[] {
  const [window, selection] = [number(rules, 'stabilizationWindowSeconds'), textIf(rules, 'selectPolicy') ?? 'Max'];
  return [
    ...(window < 0
      ? [invalid(`${at}.stabilizationWindowSeconds`, window, 'must be greater than or equal to zero')]
      : []),
    ...atMost(`${at}.stabilizationWindowSeconds`, window, MOST_WINDOW),
    ...(SELECTIONS.includes(selection) ? [] : [notSupported(`${at}.selectPolicy`, selection, SELECTIONS)]),
    // Missing policies get defaults.
    ...(Array.isArray(rules.policies) && rules.policies.length === 0
      ? [required(`${at}.policies`, 'must specify at least one Policy')]
      : []),
    ...list(rules, 'policies').flatMap((policy, index) => policyErrors(policy, `${at}.policies[${index}]`)),
  ];
}

const atMost = (at: string, value: number, most: number): FieldError[] =>
  value > most ? [invalid(at, value, `must be less than or equal to ${most}`)] : [];

const policyErrors = (policy: JsonObject, at: string): FieldError[] => [
  ...(UNITS.includes(text(policy, 'type')) ? [] : [notSupported(`${at}.type`, text(policy, 'type'), UNITS)]),
  ...['value', 'periodSeconds']
    .filter((field) => number(policy, field) <= 0)
    .map((field) => invalid(`${at}.${field}`, number(policy, field), 'must be greater than zero')),
  ...atMost(`${at}.periodSeconds`, number(policy, 'periodSeconds'), MOST_PERIOD),
];
