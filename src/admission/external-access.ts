/**
 * Access to Services from outside of the cluster: core/validation/validation.go:validateService,
 * validateLoadBalancerClassField and ValidateEndpointIP.
 */
import type { FieldError } from './field';
import { forbidden, invalid, invalids } from './field';
import { cidr, ipAddress, qualifiedName } from './names';
import type { Profile } from './profile';
import { same } from '../manifest/compare';
import type { JsonObject } from '../manifest/json';
import type { Fields } from './values';
import { fieldOf, list, number, object, text, textIf, texts } from './values';

const ONLY_LOAD_BALANCERS = "may only be used when `type` is 'LoadBalancer'";

const isLoadBalancer = (spec: JsonObject): boolean => text(spec, 'type') === 'LoadBalancer';
const hasNodePorts = (spec: JsonObject): boolean => isLoadBalancer(spec) || text(spec, 'type') === 'NodePort';
/** pkg/api/service/util.go:ExternallyAccessible. */
const isExternallyAccessible = (spec: JsonObject): boolean =>
  hasNodePorts(spec) || (text(spec, 'type') === 'ClusterIP' && texts(spec, 'externalIPs').length > 0);
const hasHealthCheckPort = (spec: JsonObject): boolean =>
  isLoadBalancer(spec) && text(spec, 'externalTrafficPolicy') === 'Local';

/** Ranges of addresses that cannot be reached from outside. */
const SPECIAL: readonly (readonly [RegExp, (ip: string) => string])[] = [
  [/^(?:0\.0\.0\.0|::)$/, (ip) => `may not be unspecified (${ip})`],
  [/^(?:127\.|::1$)/, () => 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  [/^(?:169\.254\.|fe[89ab][0-9a-f]:)/i, () => 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  [/^(?:224\.0\.0\.|ff02:)/i, () => 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
];

/** Addresses of the old object are not validated again. */
export function externalAddressErrors(spec: JsonObject, before: JsonObject): FieldError[] {
  const known = texts(before, 'externalIPs');
  return texts(spec, 'externalIPs').flatMap((ip, index) => {
    const wrong = known.includes(ip) ? [] : ipAddress(ip);
    const special = SPECIAL.filter(([range]) => range.test(ip)).map(([, message]) => message(ip));
    return invalids(`spec.externalIPs[${index}]`, ip, wrong.length > 0 ? wrong : special);
  });
}

export function loadBalancerErrors(spec: JsonObject, before: JsonObject, profile: Profile): FieldError[] {
  const errors = rangesErrors(spec, before, profile);
  if (!isLoadBalancer(spec) && fieldOf(spec, 'allocateLoadBalancerNodePorts') !== undefined) {
    errors.push(forbidden('spec.allocateLoadBalancerNodePorts', ONLY_LOAD_BALANCERS));
  }
  return [...errors, ...classErrors(spec, profile)];
}

function rangesErrors(spec: JsonObject, before: JsonObject, { namesWrongRanges }: Profile): FieldError[] {
  const path = 'spec.LoadBalancerSourceRanges';
  const ranges = texts(spec, 'loadBalancerSourceRanges');
  const errors = ranges.length > 0 && !isLoadBalancer(spec) ? [forbidden(path, ONLY_LOAD_BALANCERS)] : [];
  const known = texts(before, 'loadBalancerSourceRanges').map((range) => range.trim());
  const isWrong = (range: string): boolean => cidr(range.trim()).length > 0;
  if (!namesWrongRanges) {
    const advice = 'must be a list of IP ranges. For example, 10.240.0.0/24,10.250.0.0/24 ';
    return ranges.some(isWrong) ? [...errors, invalid(path, `[${ranges.join(' ')}]`, advice)] : errors;
  }
  return [
    ...errors,
    ...ranges
      .map((range) => range.trim())
      .flatMap((range, index) => (known.includes(range) ? [] : invalids(`${path}[${index}]`, range, cidr(range)))),
  ];
}

function classErrors(spec: JsonObject, { minor }: Profile): FieldError[] {
  const [path, name] = ['spec.loadBalancerClass', textIf(spec, 'loadBalancerClass')];
  if (name === undefined) return [];
  if (!isLoadBalancer(spec)) return [forbidden(path, ONLY_LOAD_BALANCERS)];
  return invalids(path, name, qualifiedName(name, minor));
}

/**
 * Changes that are refused while a Service stays a load balancer. The class is validated here, and again with the rest
 * of the spec.
 */
export function loadBalancerChangeErrors(spec: JsonObject, before: JsonObject, profile: Profile): FieldError[] {
  const name = textIf(spec, 'loadBalancerClass');
  const isOther = isLoadBalancer(spec) && isLoadBalancer(before) && name !== textIf(before, 'loadBalancerClass');
  const printed = name ?? { json: 'null', go: 'null' };
  const errors = isOther ? [invalid('spec.loadBalancerClass', printed, 'may not change once set')] : [];
  errors.push(...classErrors(spec, profile));
  const port = 'healthCheckNodePort';
  return hasHealthCheckPort(spec) && hasHealthCheckPort(before) && number(spec, port) !== number(before, port)
    ? [...errors, forbidden(`spec.${port}`, 'field is immutable', { kind: 'immutable' })]
    : errors;
}

/**
 * Keeps addresses and ports that the server allocated and the new object leaves out
 * (registry/core/service/storage/storage.go:patchAllocatedValues).
 */
export function withAllocated(service: JsonObject, old: JsonObject | undefined): JsonObject {
  const [spec, before] = [object(service, 'spec'), object(old ?? {}, 'spec')];
  if (old === undefined) return service;
  const kept: Fields = { ...spec } as Fields;
  if ([spec, before].every((each) => text(each, 'type') !== 'ExternalName')) {
    if (text(spec, 'clusterIP') === '') kept.clusterIP = text(before, 'clusterIP');
    if (texts(spec, 'clusterIPs').length === 0) kept.clusterIPs = [...texts(before, 'clusterIPs')];
  }
  if (hasNodePorts(spec) && hasNodePorts(before))
    kept.ports = withNodePorts(list(spec, 'ports'), list(before, 'ports'));
  if (hasHealthCheckPort(spec) && hasHealthCheckPort(before) && number(spec, 'healthCheckNodePort') === 0) {
    kept.healthCheckNodePort = number(before, 'healthCheckNodePort');
  }
  return { ...service, spec: kept };
}

function withNodePorts(ports: readonly JsonObject[], before: readonly JsonObject[]): JsonObject[] {
  const written = ports.map((port) => number(port, 'nodePort'));
  const free = new Map(before.map((port) => [text(port, 'name'), number(port, 'nodePort')]));
  return ports.map((port) => {
    const nodePort = free.get(text(port, 'name')) ?? 0;
    return number(port, 'nodePort') !== 0 || written.includes(nodePort) ? port : { ...port, nodePort };
  });
}

/** Fields that only some types of Services have. */
const TYPE_DEPENDENT: readonly (readonly [name: string, isUsed: (spec: JsonObject) => boolean])[] = [
  ...['clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy'].map(
    (name) => [name, (spec: JsonObject) => text(spec, 'type') !== 'ExternalName'] as const,
  ),
  ['healthCheckNodePort', hasHealthCheckPort],
  ['allocateLoadBalancerNodePorts', isLoadBalancer],
  ['loadBalancerClass', isLoadBalancer],
  ['externalTrafficPolicy', isExternallyAccessible],
];

/**
 * Removes fields that the new type of the Service does not have, unless the user changed them in the same update
 * (registry/core/service/strategy.go:dropTypeDependentFields).
 */
export function withoutFormerFields(service: JsonObject, old: JsonObject | undefined): JsonObject {
  const [spec, before] = [object(service, 'spec'), object(old ?? {}, 'spec')];
  if (old === undefined || text(spec, 'type') === text(before, 'type')) return service;
  const dropped = TYPE_DEPENDENT.filter(
    ([name, isUsed]) => isUsed(before) && !isUsed(spec) && same(fieldOf(spec, name), fieldOf(before, name)),
  ).map(([name]) => [name, undefined] as const);
  const known = list(before, 'ports').map((port) => number(port, 'nodePort'));
  const keepsPorts =
    hasNodePorts(spec) ||
    !hasNodePorts(before) ||
    list(spec, 'ports').some((port) => ![0, ...known].includes(number(port, 'nodePort')));
  const ports = keepsPorts ? {} : { ports: list(spec, 'ports').map((port) => ({ ...port, nodePort: undefined })) };
  return { ...service, spec: { ...spec, ...Object.fromEntries(dropped), ...ports } } as JsonObject;
}
